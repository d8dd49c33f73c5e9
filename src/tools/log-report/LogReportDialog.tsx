import { useState } from 'react';
import {
  groupFindingsByHeading,
  isFatalFinding,
  leadershipAsFinding,
  mergeWarningsByMessage,
  type QuotedLogLine,
  type RaftGroupReport,
  type ReportFinding,
  reportCaveats,
} from '../../diagnose/logs';
import { formatLogTimestamp, LOG_REPORT_TEXTS, type LogReportTexts, useTexts } from '../../i18n';
import { type OpenedLogReport, useAppStore } from '../../store';
import { Button, Dialog, SelectField } from '../../ui';
import { CopyText } from '../../views/CopyLink';
import { bugOfMistake } from '../../views/why/bug-of-mistake';
import { exampleScenarioFor } from '../../views/why/example-scenarios';
import { groupSummary, reportToMarkdown } from './markdown';
import { readQuotedLines, showFindingOnStage } from './read-logs';
import './report.css';

/** Shows the findings in log files, each with its lines and its time. */
export function LogReportDialog({ opened }: { readonly opened: OpenedLogReport }) {
  const store = useAppStore();
  const words = useTexts(LOG_REPORT_TEXTS);
  const { report } = opened;
  const [chosen, setChosen] = useState(0);
  const group = report.groups.at(chosen) ?? report.groups.at(0);
  const leaderships = group?.leaderships ?? [];
  const caveats = reportCaveats(report);
  const isOne = report.groups.length < 2;
  const { notable, warnings } = groupFindingsByHeading(
    mergeWarningsByMessage(report.findings).filter((one) => isOne || one.group === null || one.group === group?.name),
  );
  const close = () => store.showReport({ ...opened, isOpen: false });
  return (
    <Dialog title={words.page.title} closeLabel={words.page.close} onClose={close} shape="wide">
      <div className="report">
        {group && <p>{groupSummary(report, group, words)}</p>}
        <p className="quiet">{words.page.here}</p>
        <div className="report__tools">
          {isOne ? null : (
            <SelectField
              label={words.page.group}
              value={chosen}
              choices={report.groups.map(({ name, program }, i) => ({ value: i, label: name ?? program }))}
              onChange={setChosen}
            />
          )}
          <CopyText
            text={words.page.copy}
            copied={words.page.copied}
            content={() => reportToMarkdown(report, group, words)}
          />
        </div>
        {notable.length === 0 ? null : <h3>{words.page.findings}</h3>}
        <Rows opened={opened} group={group} words={words} findings={notable} />
        {leaderships.length === 0 ? null : <h3>{words.page.leaders}</h3>}
        <Rows
          opened={opened}
          group={group}
          words={words}
          findings={leaderships.map(leadershipAsFinding)}
          times={leaderships.map(({ at }) => at)}
        />
        {warnings.length === 0 ? null : <h3>{words.page.warnings}</h3>}
        <Rows opened={opened} group={group} words={words} findings={warnings} />
        {caveats.length === 0 ? null : <h3>{words.page.open}</h3>}
        <ul>
          {caveats.map((remark) => (
            <li key={words.open(remark)}>{words.open(remark)}</li>
          ))}
        </ul>
      </div>
    </Dialog>
  );
}

interface RowsProps {
  readonly opened: OpenedLogReport;
  readonly group: RaftGroupReport | undefined;
  readonly words: LogReportTexts;
  readonly findings: readonly ReportFinding[];
  /** The time to show for each finding instead of its own. A leader's term is listed by its start, not its end. */
  readonly times?: readonly (number | null)[];
}

/** How many findings to show at first. The rest are shown on request. */
const INITIAL_FINDINGS = 50;

function Rows({ findings, times, ...rest }: RowsProps) {
  const [most, setMost] = useState(INITIAL_FINDINGS);
  return (
    <>
      <ol className="report__rows stack">
        {findings.slice(0, most).map((finding, i) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: reports are immutable, and sentences may repeat.
          <Row key={`${rest.group?.name} ${i}`} finding={finding} began={times?.[i] ?? finding.at} {...rest} />
        ))}
      </ol>
      {findings.length > most ? (
        <Button onClick={() => setMost(most + 10 * INITIAL_FINDINGS)}>
          {rest.words.page.more(findings.length - most)}
        </Button>
      ) : null}
    </>
  );
}

interface RowProps extends Omit<RowsProps, 'findings' | 'times'> {
  readonly finding: ReportFinding;
  readonly began: number | null;
}

function Row({ finding, began, opened, group, words }: RowProps) {
  const store = useAppStore();
  const [lines, setLines] = useState<readonly QuotedLogLine[]>([]);
  const [isVague, setVague] = useState(!group?.happenings.some((run) => run.length > 0));
  const { file, line } = finding;
  const example = exampleScenarioFor(finding);
  const bug = finding.type === 'mistake' ? bugOfMistake(finding.mistake) : null;
  // The stage doesn't draw fatal errors, so it would show a healthy server.
  const moment = isFatalFinding(finding) ? null : (finding.at ?? began);
  const time = formatLogTimestamp(opened.report, began);
  const look = () => {
    if (lines.length > 0) setLines([]);
    else readQuotedLines(opened.files, finding.proof).then(setLines, () => setLines([]));
  };
  const show = () => {
    if (group === undefined) return;
    const used = new Set(group.happenings.flat().map((event) => event.file));
    const names = opened.report.files.filter((_, i) => used.has(i)).map(({ name }) => name);
    const name = (names.length > 3 ? [...names.slice(0, 3), '…'] : names).join(', ');
    const isShown = showFindingOnStage(store, group, { file, line, at: moment }, name);
    setVague(!isShown);
    if (isShown) store.showReport({ ...opened, isOpen: false });
  };
  return (
    <li>
      <p className={finding.type === 'warning' && finding.severity !== 'fatal' ? 'report__warning' : undefined}>
        {time === '' ? null : <time>{time}</time>}{' '}
        {words.finding(finding.type === 'warning' ? { ...finding, text: finding.message } : finding)}
      </p>
      <div className="report__ways">
        <Button aria-expanded={lines.length > 0} onClick={look}>
          {words.page.proof(finding.proof.length)}
        </Button>
        {moment === null || isVague ? null : <Button onClick={show}>{words.page.stage}</Button>}
        {example === null ? null : (
          <a className="report__example" href={bug ?? `#scenario=${example}`} target="_blank" rel="noreferrer">
            {finding.type === 'clock' || finding.type === 'drift'
              ? words.page.clocks
              : words.page[bug ? 'realBug' : 'example']}
          </a>
        )}
      </div>
      {lines.length === 0 ? null : (
        // biome-ignore lint/a11y/noNoninteractiveTabindex: scrollable content must be reachable by keyboard.
        <pre translate="no" className="report__lines" tabIndex={0}>
          {lines.map((one) => (
            <span key={`${one.file} ${one.line}`}>
              <b>{words.page.line(opened.report.files[one.file].name, one.line)}</b> {one.text}
            </span>
          ))}
        </pre>
      )}
    </li>
  );
}
