/** Formats the report as Markdown, to paste into an incident report, for example. */
import {
  groupFindingsByHeading,
  isFatalFinding,
  type LogReport,
  leadershipAsFinding,
  type RaftGroupReport,
  type ReportFinding,
  reportCaveats,
} from '../../diagnose/logs';
import { formatLogTimestamp, type LogReportTexts } from '../../i18n';

export const groupSummary = (report: LogReport, group: RaftGroupReport, words: LogReportTexts): string =>
  words.page.about(group.servers, formatLogTimestamp(report, group.first), formatLogTimestamp(report, group.logsEnd));

export function reportToMarkdown(report: LogReport, group: RaftGroupReport | undefined, words: LogReportTexts): string {
  const { files, findings, groups } = report;
  const sentence = (finding: ReportFinding): string => {
    // Quote a log's text as code, so that it isn't interpreted as Markdown.
    const quoted =
      finding.type === 'warning' ? { ...finding, text: `\`${finding.text.replaceAll('`', "'")}\`` } : finding;
    const lines = finding.proof.map(({ file, line }) => words.page.line(files[file].name, line));
    const time = isFatalFinding(finding) ? formatLogTimestamp(report, finding.at) : '';
    return `${time} ${words.finding(quoted)} (${lines.join('; ')})`.trim();
  };
  const isOf = (name: string | null) => groups.length < 2 || name === null || name === group?.name;
  const { notable, warnings } = groupFindingsByHeading(findings.filter((one) => isOf(one.group)));
  const section = (title: string, lines: readonly string[]): string[] =>
    lines.length === 0 ? [] : ['', `### ${title}`, '', ...lines.map((line) => `- ${line}`)];
  return [
    `## ${words.page.title}${group?.name ? ` – ${group.name}` : ''}`,
    ...(group ? ['', groupSummary(report, group, words)] : []),
    ...section(words.page.findings, notable.map(sentence)),
    ...section(
      words.page.leaders,
      (group?.leaderships ?? []).map((one) =>
        `${formatLogTimestamp(report, one.at)} ${sentence(leadershipAsFinding(one))}`.trim(),
      ),
    ),
    ...section(words.page.warnings, warnings.map(sentence)),
    ...section(
      words.page.open,
      reportCaveats(report).map((one) => words.open(one)),
    ),
    '',
  ].join('\n');
}
