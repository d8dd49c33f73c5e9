import { useState } from 'react';
import { byTour, minutesOf, type TourPart } from '../../activities/chapter/tour-parts';
import { TEACH_PAGE_TEXTS, useTexts } from '../../i18n';
import { browserStorage, saveToStorage } from '../../store/browser-storage';
import { chapterAddress } from '../../store/route';
import { Checkbox } from '../../ui';
import { PartOutlets } from './PartOutlets';

/** The selection is kept in sessionStorage, so that it is still there after a look at the handout. */
const KEY = 'raftarium.ticked-parts';

/** The parts of the tours, with checkboxes to choose some for a lecture, handout or embed. */
export function PartList({ parts }: { readonly parts: readonly TourPart[] }) {
  const texts = useTexts(TEACH_PAGE_TEXTS);
  const [keys, setKeys] = useState(() => browserStorage('sessionStorage')?.getItem(KEY)?.split(' ') ?? []);
  const ticked = parts.filter(({ key }) => keys.includes(key));
  const tick = (some: readonly TourPart[], isOn: boolean) => {
    const next = parts.filter((part) => (some.includes(part) ? isOn : ticked.includes(part))).map(({ key }) => key);
    setKeys(next);
    saveToStorage('sessionStorage', KEY, next.join(' '));
  };
  const name = ticked.length === 1 ? ticked[0].title : texts.lectureOf(minutesOf(ticked));
  return (
    <section className="parts">
      <h2>{texts.parts}</h2>
      <div className="parts__tours">
        {byTour(parts).map((ofTour) => (
          <div key={ofTour[0].tour.id}>
            <div className="parts__row parts__tour">
              <Checkbox
                label={ofTour[0].tour.title}
                checked={ofTour.every((part) => ticked.includes(part))}
                onChange={(isOn) => tick(ofTour, isOn)}
              />
              <span>{texts.minutes(minutesOf(ofTour))}</span>
            </div>
            <ul className="ruled">
              {ofTour.map((part) => (
                <li key={part.key} className="parts__row">
                  <Checkbox
                    label={part.title}
                    checked={ticked.includes(part)}
                    onChange={(isOn) => tick([part], isOn)}
                  />
                  <a href={chapterAddress({ chapter: part.tour.id, stepId: part.id })} title={texts.readOf(part.title)}>
                    {part.section}
                  </a>
                  <span>{texts.minutes(part.minutes)}</span>
                </li>
              ))}
            </ul>
          </div>
        ))}
      </div>
      <div className="parts__chosen flow">
        <strong role="status">
          {ticked.length === 0 ? texts.tickSome : texts.ticked(ticked.length, minutesOf(ticked))}
        </strong>
        <PartOutlets name={name} parts={ticked} />
      </div>
    </section>
  );
}
