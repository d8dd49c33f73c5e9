import type { CoursePart } from '../../content/course';
import { isInFigure2, SUMMARY_PARTS, type SummaryPartId } from '../../content/summary/summary-lines';
import { SUMMARY_TEXTS, TOUR_TEXTS, useTexts } from '../../i18n';
import { summaryAddress } from '../../store/route';

/** Shows where the rule that was just taught fits into the one-page summary of Raft. */
export function PartRule({ line }: Required<Pick<CoursePart, 'line'>>) {
  const summary = useTexts(SUMMARY_TEXTS);
  const { pages } = useTexts();
  const { figure2 } = useTexts(TOUR_TEXTS);
  const sections = Object.keys(SUMMARY_PARTS) as SummaryPartId[];
  const section = sections.find((one) => SUMMARY_PARTS[one].some(({ id }) => id === line)) ?? sections[0];
  return (
    <div className="part-rule">
      <p className="row apart">
        <strong>{summary.parts[section]}</strong>
        <a href={summaryAddress(line)}>{isInFigure2(section) ? figure2 : pages.summary}</a>
      </p>
      <h2>{summary.lines[line].name}</h2>
    </div>
  );
}
