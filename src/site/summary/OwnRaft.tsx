import { REAL_BUGS } from '../../content/faq/bugs';
import { SUMMARY_TEXTS, useTexts } from '../../i18n';
import { useBugTitles } from './useBugTitles';

/** The last section of the summary, for a reader who is about to implement Raft. */
export function OwnRaft() {
  const { own } = useTexts(SUMMARY_TEXTS);
  const titles = useBugTitles();
  return (
    <section id="line-own" className="summary-part summary__own">
      <h2>{own.title}</h2>
      <ul>
        <li className="summary-line">
          <a href="#write">{own.write}</a> {own.writeSays}
        </li>
        <li className="summary-line">
          <a href="#question=debug-lab">{own.debug}</a> {own.debugSays}
        </li>
      </ul>
      <h3 className="summary-line">{own.bugs}</h3>
      <ul className="summary__glossary">
        {REAL_BUGS.map(({ id, project, year }) => (
          <li key={id} className="summary-line">
            {titles && <a href={`#question=${id}`}>{titles[id].ask}</a>} ({project}, {year})
          </li>
        ))}
      </ul>
    </section>
  );
}
