import { useState } from 'react';
import { byTour, minutesOf, TOUR_PARTS, type TourPart } from '../../activities/chapter/tour-parts';
import { PUZZLES, puzzleTitleOf } from '../../content/puzzles';
import { PUZZLE_TEXTS, TEACH_PAGE_TEXTS, useTexts } from '../../i18n';
import { loadText, storeText } from '../../store/browser-storage';
import { chapterAddress } from '../../store/route';
import { Checkbox } from '../../ui';
import { PUZZLE_MINUTES } from './chosen-parts';
import { PartOutlets } from './PartOutlets';

/** The selection is kept in sessionStorage, so that it is still there after a look at the handout. */
const KEY = 'raftarium.ticked-parts';

/** The parts of the tours and the puzzles, with checkboxes to choose some for a lecture, handout or embed. */
export function PartList() {
  const parts = useTexts(TOUR_PARTS);
  const texts = useTexts(TEACH_PAGE_TEXTS);
  const [keys, setKeys] = useState(() => loadText(KEY, 'sessionStorage')?.split(' ') ?? []);
  const ticked = parts.filter(({ key }) => keys.includes(key));
  const puzzleTexts = useTexts(PUZZLE_TEXTS);
  const puzzles = PUZZLES.map(({ id }) => id).filter((id) => keys.includes(id));
  const tickKeys = (some: readonly string[], isOn: boolean) => {
    const next = [...keys.filter((key) => !some.includes(key)), ...(isOn ? some : [])];
    setKeys(next);
    storeText(KEY, next.join(' '), 'sessionStorage');
  };
  const tick = (some: readonly TourPart[], isOn: boolean) =>
    tickKeys(
      some.map(({ key }) => key),
      isOn,
    );
  const titles = [...ticked.map(({ title }) => title), ...puzzles.map((id) => puzzleTitleOf(puzzleTexts[id]))];
  const minutes = minutesOf(ticked) + PUZZLE_MINUTES * puzzles.length;
  const name = titles.length === 1 ? titles[0] : texts.lectureOf(minutes);
  return (
    <section className="parts">
      <p className="quiet">{texts.partsAbout}</p>
      <div className="parts__tours">
        {byTour(parts).map((ofTour) => (
          <div key={ofTour[0].tour.id}>
            <div className="parts__row parts__tour">
              <Checkbox
                label={ofTour[0].tour.title}
                checked={ofTour.every((part) => ticked.includes(part))}
                onChange={(isOn) => tick(ofTour, isOn)}
              />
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
      <fieldset className="parts__puzzles flow">
        <legend>{texts.puzzles(PUZZLE_MINUTES)}</legend>
        {PUZZLES.map(({ id }) => (
          <Checkbox
            key={id}
            label={puzzleTitleOf(puzzleTexts[id])}
            checked={puzzles.includes(id)}
            onChange={(isOn) => tickKeys([id], isOn)}
          />
        ))}
      </fieldset>
      <div className="parts__chosen flow">
        <strong role="status">{titles.length === 0 ? texts.tickSome : texts.ticked(titles.length, minutes)}</strong>
        <PartOutlets name={name} parts={ticked} puzzles={puzzles} />
      </div>
    </section>
  );
}
