import { byTour, TOUR_PARTS } from '../../activities/chapter/tour-parts';
import { SUMMARY_TEXTS, useLocalizedResource, useTexts } from '../../i18n';
import { chapterAddress } from '../../store/route';

/** Where the paper says what each part of the tours shows. */
export function SummaryParts() {
  const words = useTexts(SUMMARY_TEXTS);
  const parts = useLocalizedResource(TOUR_PARTS).data ?? [];
  return (
    <section id="line-paper" className="summary-part summary__paper">
      <h2>{words.inThePaper}</h2>
      <ul className="summary__glossary">
        {byTour(parts).map((ofTour) => (
          <li key={ofTour[0].tour.id}>
            <strong>{ofTour[0].tour.title}</strong>
            <ul>
              {ofTour.map(({ key, id, tour, title, section }) => (
                <li key={key} className="summary-line">
                  <a href={chapterAddress({ chapter: tour.id, stepId: id })}>{title}</a> {section}
                </li>
              ))}
            </ul>
          </li>
        ))}
      </ul>
    </section>
  );
}
