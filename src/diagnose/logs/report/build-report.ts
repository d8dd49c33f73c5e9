/**
 * Builds the report on a set of logs: who was the leader when, why each leadership ended, what went wrong, and what
 * remains unclear.
 */

import { type CheckedRecordedRuns, checkRecordedRuns } from '../analysis/check-recorded-runs';
import { separateDuplicateServerIds } from '../analysis/duplicate-server-ids';
import { NOTICEABLE_OUTAGE_MS } from '../analysis/leadership-periods';
import { isStepDown, type LoggedEvent, UNKNOWN_LOG_WRITER } from '../analysis/logged-event';
import { type LoggedEventOrder, orderLoggedEvents } from '../analysis/order-logged-events';
import { isUnknownWriterId, logStreamKey, ServerIdentities } from '../analysis/server-identities';
import { findFailedContacts, summarizeTroubles, troublesByServer } from '../analysis/server-troubles';
import { type LoggedRaftGroup, splitIntoRaftGroups } from '../analysis/split-raft-groups';
import type { LogFactCollector } from '../parse/log-facts';
import type { LogFileReader, ParsedLogFile } from '../parse/log-reader';
import type { LogTimestamp } from '../parse/timestamps';
import { isFatalError, warningsNearLeaderChanges } from '../parse/warning-collector';
import { type LogFilePosition, logFilePositionOf, toEvidenceLines } from './evidence-lines';
import { type ReportFinding, reportFindings } from './findings';
import { buildRaftGroupReport, logTimeSpan, type RaftGroupReport, raftGroupSafetyVerdicts } from './group-report';
import { isTransientNotice, type ReportedNotice, reportNotices } from './notices';
import { strayStepDowns } from './step-downs';
import { detectFileKind } from './unsupported-files';
import { unusedEvents } from './unused-events';

export interface LogReport {
  readonly files: readonly ParsedLogFile[];
  /** Empty if the logs show nothing about Raft. The findings still include their errors. */
  readonly groups: readonly RaftGroupReport[];
  readonly findings: readonly ReportFinding[];
  readonly first: number | null;
  readonly last: number | null;
  /** The files' time zone as an offset from UTC in milliseconds, or 0 if it's unknown or their zones differ. */
  readonly zone: number;
  /** The part of the date that the timestamps are missing. It's `nothing` if any file has full dates. */
  readonly lacks: LogTimestamp['lacks'];
  /** Servers whose logs aren't among the files. It's empty unless it's known which server wrote each log. */
  readonly silent: readonly string[];
  /** Servers that are named after their files, because no line shows their IDs. */
  readonly unnamed: readonly string[];
  /** Servers that led a one-server group and later deleted it. The report leaves those groups out. */
  readonly ledAlone: readonly string[];
  /** The events that were recognized but that the report doesn't account for (see `unusedEvents`). */
  readonly unused: readonly LoggedEvent[];
  /** Whether lines from several servers are mixed together, and some of them don't say which server wrote them. */
  readonly isMixed: boolean;
  /**
   * Whether the report assumes that a single server wrote all the unattributed lines in the only log. Excerpts from
   * several servers, pasted in chronological order, would look the same.
   */
  readonly assumesOneWriter: boolean;
}

/** Timestamps smaller than this are relative to the start of a recording, and aren't dates. */
const YEAR_MS = 31_536_000_000;

export function buildLogReport({ evidence, files }: LogFileReader): LogReport {
  const names = files.map(({ name }) => name);
  separateDuplicateServerIds(evidence, names);
  const servers = new ServerIdentities(evidence, names);
  const order = orderLoggedEvents(evidence, servers);
  const troubles = troublesByServer(evidence, servers, order);
  const failedContacts = findFailedContacts(evidence, servers, order);
  const sharedFiles = new Set(evidence.sections.flatMap(({ file }, i, all) => (all[i - 1]?.file === file ? file : [])));
  const logsEnd = (known: readonly LoggedEvent[]): LogFilePosition | null =>
    [...new Set(known.flatMap(({ section }) => section ?? []))]
      .flatMap((section) => {
        // The newest line of a file may be from another server, with another clock.
        const { latest } = !evidence.isInOrder && sharedFiles.has(section.file) ? section : files[section.file];
        return latest === null ? [] : { file: section.file, line: latest.line, at: order.timeOf(section, latest.at) };
      })
      .sort((a, b) => b.at - a.at)[0] ?? null;
  const found = [
    ...recordedGroups(files, servers),
    ...splitIntoRaftGroups(order.happenings, evidence, servers).map((group) =>
      buildRaftGroupReport(group, servers, raftGroupSafetyVerdicts(group, servers), {
        troubles,
        failedContacts,
        logsEnd,
      }),
    ),
  ]
    .filter(hasReportableEvents)
    .sort((a, b) => b.leaderships.length - a.leaderships.length);
  const notices = reportNotices(
    { evidence, files },
    servers,
    order,
    found.some(({ leaderships }) => leaderships.length > 0),
  );
  const unused = unusedEvents(order.happenings, found);
  const stepDowns = strayStepDowns(unused, evidence, servers, order);
  const remarks = [...notices, ...stepDowns];
  const hasOnlyFatalErrors =
    found.length === 0 && remarks.length === 0 && files.some(({ warnings }) => warnings.all.some(isFatalError));
  const lines = hasOnlyFatalErrors ? recognizedLines(order, servers) : remarks;
  const groups = found.length > 0 ? found : placeholderGroups(lines, servers);
  const times = groups.flatMap(({ first, last }) => (first === null || last === null ? [] : [first, last]));
  const writers = [
    ...order.happenings.flatMap(({ writer }) => (writer === UNKNOWN_LOG_WRITER ? [] : writer)),
    ...evidence.sections.flatMap((section) => [...section.writers.values()].flatMap((ids) => [...ids])),
  ];
  const written = new Set(writers.map((server) => servers.name(server)));
  const noticers = [...evidence.notices.values()]
    .flatMap((notice) => (notice.server === null ? (servers.writerOfNotice(notice) ?? []) : []))
    .filter((writer) => notices.some(({ server }) => server === servers.name(writer)));
  const unnamed = [
    ...new Set([...writers, ...noticers].filter(isUnknownWriterId).map((server) => servers.name(server))),
  ];
  const timed = evidence.sections.filter(({ first }) => first !== null);
  const stamps =
    timed.length > 0 ? timed : files.flatMap(({ latest, recorded }) => (recorded ? [] : (latest?.stamp ?? [])));
  const zones = new Set(stamps.map(({ zone }) => zone));
  const isMixed = evidence.facts.some(
    (fact) => (fact.server ?? servers.writer(fact.section, fact.program, fact.group, fact)) === null,
  );
  // A log in which nothing was recognized could be from any server.
  const recognized = new Set(evidence.facts.map(({ section }) => logStreamKey(section)));
  const areWritersKnown =
    !isMixed &&
    unnamed.length === 0 &&
    new Set(evidence.facts.map(({ section }) => section.file)).size === files.length &&
    evidence.sections.every((section) => section.from === null || recognized.has(logStreamKey(section)));
  const lacks = stamps.some((one) => one.lacks === 'nothing')
    ? 'nothing'
    : (stamps[0]?.lacks ?? (times.every((time) => time < YEAR_MS) ? 'date' : 'nothing'));
  const concluded = reportFindings(groups, summarizeTroubles(evidence, servers, order));
  const stated = notices.map((one) => ({ type: 'notice', group: null, ...one }) as const);
  const cited = new Set(notices.flatMap(({ proof }) => proof.map(({ file, line }) => `${file} ${line}`)));
  return {
    files,
    groups,
    findings: [
      ...stated.filter(({ notice }) => !isTransientNotice(notice)),
      ...stepDowns.map((one) => ({ type: 'steppedDown', ...one }) as const),
      ...concluded,
      ...stated.filter((one) => isTransientNotice(one.notice) && !repeatsOutage(one, concluded)),
      ...clocksOf(order, servers, evidence),
      ...warningsOf(files, groups, evidence, order),
    ],
    ...logTimeSpan(times),
    zone: zones.size === 1 ? ([...zones][0] ?? 0) : 0,
    lacks,
    silent: [...new Set(groups.flatMap(({ program, servers: all }) => (program === 'trace' ? [] : all)))].filter(
      (name) => areWritersKnown && !written.has(name),
    ),
    unnamed,
    ledAlone: order.ledAlone.map((server) => servers.name(server)),
    unused: unused.filter((one) => !isStepDown(one) && !cited.has(`${one.file} ${one.line}`)),
    isMixed,
    assumesOneWriter:
      (recognized.size === 1 || (files.length === 1 && noticers.length > 0)) &&
      evidence.sections.every((section) => section.from === null && !servers.pasted.has(section)) &&
      (noticers.length > 0 ||
        evidence.facts.some(({ server }) => server === null) ||
        evidence.sections.some((section) => section.names.size + section.totals.size > 0)),
  };
}

/** Whether another finding already says how long this server was without a leader. */
const repeatsOutage = ({ notice, server }: ReportedNotice, findings: readonly ReportFinding[]): boolean =>
  notice === 'noLeader' &&
  findings.some((one) => one.type === 'searched' && one.server === server && one.lasted !== null);

/** Whether a group is worth reporting: it is a recording, or it has a leader, an election, a removal or lost data. */
const hasReportableEvents = ({
  program,
  leaderships,
  elections,
  searches,
  removals,
  losses,
}: RaftGroupReport): boolean =>
  program === 'trace' || leaderships.length + elections + searches.length + removals.length + losses.length > 0;

type RecognizedLine = Pick<ReportedNotice, 'program' | 'server' | 'at'>;

function recognizedLines({ happenings }: LoggedEventOrder, servers: ServerIdentities): RecognizedLine[] {
  return happenings.map(({ program, writer, at }) => ({
    program,
    server: writer === UNKNOWN_LOG_WRITER ? '' : servers.name(writer),
    at,
  }));
}

/** Builds a placeholder group for logs that have only notices, step-downs, or fatal errors to report. */
function placeholderGroups(lines: readonly RecognizedLine[], servers: ServerIdentities): RaftGroupReport[] {
  if (lines.length === 0) return [];
  const writers = [...new Set(lines.flatMap(({ server }) => server || []))];
  const group = { program: lines[0].program, name: null, runs: [[]], isCounted: false, servers: writers };
  const span = logTimeSpan(lines.flatMap(({ at }) => at ?? []));
  const report = buildRaftGroupReport(group, servers, { broken: [], mistakes: [], unclear: [] });
  return [{ ...report, ...span, logsEnd: span.last }];
}

function recordedGroups(files: readonly ParsedLogFile[], servers: ServerIdentities): RaftGroupReport[] {
  const judged = files.flatMap(({ recorded }, file) => {
    const runs = (recorded?.runs ?? []).flatMap((run) => (run.ok ? [run.recording] : []));
    return runs.length === 0 ? [] : [{ ...checkRecordedRuns(runs, file), name: files[file].name }];
  });
  const whole = joinPerServerRecordings(judged);
  if (whole !== null) {
    const own = raftGroupSafetyVerdicts(whole, servers);
    const broken = [...judged.flatMap((one) => one.broken), ...own.broken];
    const mistakes = judged.flatMap((one) => one.mistakes);
    return [buildRaftGroupReport(whole, servers, { broken, mistakes, unclear: own.unclear })];
  }
  return judged.map(({ group, broken, mistakes, name }) => {
    const named = judged.length > 1 ? { ...group, name } : group;
    return buildRaftGroupReport(named, servers, { broken, mistakes, unclear: [] });
  });
}

/**
 * Merges the recordings from a cluster in which each server wrote its own file. Returns null if they don't fit
 * together.
 */
function joinPerServerRecordings(judged: readonly CheckedRecordedRuns[]): LoggedRaftGroup | null {
  const groups = judged.map(({ group }) => group);
  const writers = groups.flatMap(({ runs }) => [...new Set(runs.flat().map(({ server }) => server))]);
  const isOne =
    groups.length > 1 &&
    new Set(writers).size === writers.length &&
    groups.every(({ runs, servers }) => runs.length === 1 && servers.join('\n') === groups[0].servers.join('\n'));
  if (!isOne) return null;
  const all = groups.flatMap(({ runs }) => runs[0]).sort((a, b) => (a.at ?? 0) - (b.at ?? 0));
  return { ...groups[0], runs: [all.map((one, place) => ({ ...one, place }))] };
}

function warningsOf(
  files: readonly ParsedLogFile[],
  groups: readonly RaftGroupReport[],
  evidence: LogFactCollector,
  order: LoggedEventOrder,
): ReportFinding[] {
  const changes = groups.flatMap(({ leaderships, searches }) => [
    ...leaderships.flatMap(({ end, until }) => (end === 'open' ? [] : (until ?? []))),
    // A quick, successful election, such as a cluster's first, is no reason to show warnings.
    ...searches.flatMap(({ at, isWon, lasted }) => (isWon && (lasted ?? 0) < NOTICEABLE_OUTAGE_MS ? [] : (at ?? []))),
  ]);
  const read = files.flatMap(({ name, warnings, latest, raftLines }, file) => {
    const section = raftLines > 0 ? evidence.sections.find((one) => one.file === file) : undefined;
    if (section !== undefined)
      return [{ file, name, warnings: warnings.all, end: latest, timeOf: (at: number) => order.timeOf(section, at) }];
    // A server that fails to start logs no Raft events, and panics are often saved to a file of their own.
    const errors = warnings.all.filter(({ severity }) => severity !== 'warning');
    const isFromServer = errors.length > 0 && ['noElection', 'quiet'].includes(detectFileKind(files[file]).type);
    return [
      {
        file,
        name,
        warnings: isFromServer ? errors : errors.filter(isFatalError),
        end: latest,
        timeOf: (at: number) => at,
      },
    ];
  });
  return warningsNearLeaderChanges(read, changes).map((one) => ({ type: 'warning', group: null, ...one }));
}

/** The findings about clocks: first the skew that the order of events proves, then the drift that servers measured. */
function clocksOf(
  { clocks, timeOf }: LoggedEventOrder,
  servers: ServerIdentities,
  { drifts }: LogFactCollector,
): Extract<ReportFinding, { type: 'clock' | 'drift' }>[] {
  const wrong = clocks.map(
    ({ server, other, by, isZone, effect, cause }) =>
      ({
        type: 'clock',
        server: servers.name(server),
        other: servers.name(other),
        by,
        isZone,
        group: null,
        ...logFilePositionOf(effect),
        proof: toEvidenceLines(effect, cause),
      }) as const,
  );
  const reported = new Set(wrong.map(({ server }) => server));
  const pairs = new Map<string, Extract<ReportFinding, { type: 'drift' }>>();
  for (const { program, section, other, times, worst, line, lines, lastLine, at } of drifts.values()) {
    const writer = servers.writer(section, program, null, { line: lines[0], lastLine });
    if (writer === null) continue;
    const pair = [servers.name(writer), servers.name(other)] as const;
    if (pair.some((name) => reported.has(name))) continue;
    const key = [...pair].sort().join('\n');
    const known = pairs.get(key);
    const place = { group: null, file: section.file, line, at: timeOf(section, at) };
    const own = { type: 'drift', server: pair[0], other: pair[1], times, worst, ...place } as const;
    const greater = known !== undefined && known.worst > worst ? known : own;
    const proof = toEvidenceLines(
      greater,
      ...(known?.proof ?? []),
      ...lines.map((one) => ({ file: section.file, line: one })),
    );
    pairs.set(key, { ...greater, times: times + (known?.times ?? 0), proof });
  }
  return [...wrong, ...pairs.values()];
}
