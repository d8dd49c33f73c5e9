import type { CoursePart } from '../../content/course';
import { isInFigure2, SUMMARY_PARTS, type SummaryPartId } from '../../content/summary/summary-lines';
import { SUMMARY_TEXTS, TOUR_TEXTS, useTexts } from '../../i18n';
import { summaryAddress } from '../../store/route';

/** How many preceding summary lines are shown as context for a rule. */
const NEIGHBOURS = 3;

/** Shows where the rule that was just taught fits into the one-page summary of Raft. */
export function PartRule({ line }: Required<Pick<CoursePart, 'line'>>) {
  const summary = useTexts(SUMMARY_TEXTS);
  const { pages } = useTexts();
  const { figure2 } = useTexts(TOUR_TEXTS);
  const sections = Object.keys(SUMMARY_PARTS) as SummaryPartId[];
  const section = sections.find((one) => SUMMARY_PARTS[one].some(({ id }) => id === line)) ?? sections[0];
  const ids = SUMMARY_PARTS[section].map(({ id }) => id);
  return (
    <div className="part-rule">
      <p className="row apart">
        <strong>{summary.parts[section]}</strong>
        <a href={summaryAddress(line)}>{isInFigure2(section) ? figure2 : pages.summary}</a>
      </p>
      <ul>
        {ids
          .slice(0, ids.indexOf(line))
          .slice(-NEIGHBOURS)
          .map((id) => (
            <li key={id}>{summary.lines[id].name}</li>
          ))}
      </ul>
      <h2>{summary.lines[line].name}</h2>
    </div>
  );
}
