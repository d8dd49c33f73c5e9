import { useRef } from 'react';
import { partsOfTour } from '../../content/course';
import { TOURS } from '../../content/tours/catalog';
import { CHAPTER_LIST_TEXTS, createLazyCache, SUMMARY_TEXTS, useLocalizedResource, useTexts } from '../../i18n';
import { LOOKUP, stepAddress } from '../../store/route';
import { titleOfPart } from '../../store/texts/part-title';
import { useIsSeen } from '../../ui/useIsSeen';

const PARTS = createLazyCache(async (language) =>
  (await import('../../activities/chapter/tour-parts')).TOUR_PARTS.load(language),
);

/** Maps each part of the course to its section in the Raft paper. The data loads when the list scrolls into view. */
export function SummaryParts() {
  const { language } = useTexts();
  const words = useTexts(SUMMARY_TEXTS);
  const tours = useTexts(CHAPTER_LIST_TEXTS);
  const box = useRef<HTMLElement>(null);
  const loaded = useLocalizedResource(useIsSeen(box) ? PARTS : null).data;
  return (
    <section ref={box} id="line-paper" className="summary-part summary__paper">
      <h2>{words.inThePaper}</h2>
      <ul className="summary__glossary">
        {TOURS.map(({ id }) => (
          <li key={id}>
            <strong>{tours[id].title}</strong>
            <ul>
              {partsOfTour(id).map((part) => (
                <li key={part.key} className="summary-line">
                  <a href={stepAddress(part.key, LOOKUP)}>{titleOfPart(part, language)}</a>{' '}
                  {loaded?.find(({ key }) => key === part.key)?.section}
                </li>
              ))}
            </ul>
          </li>
        ))}
      </ul>
    </section>
  );
}
