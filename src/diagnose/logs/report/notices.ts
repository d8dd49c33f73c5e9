/** Reports notices, which are lines that state a problem outright, such as a peer that can't be reached. */
import { groupBy } from '../../../engine/utils';
import { NOTICEABLE_OUTAGE_MS } from '../analysis/leadership-periods';
import { UNKNOWN_LOG_WRITER } from '../analysis/logged-event';
import type { LoggedEventOrder } from '../analysis/order-logged-events';
import type { ServerIdentities } from '../analysis/server-identities';
import { type LoggingProgram, type LogNotice, type NoticeKind, REQUEST_RETRY_WINDOW_MS } from '../parse/log-facts';
import type { LogFileReader } from '../parse/log-reader';
import { type EvidenceLines, type LogFilePosition, limitEvidenceLines, toEvidenceLines } from './evidence-lines';
import { logTimeSpan } from './group-report';

export interface ReportedNotice extends LogFilePosition {
  readonly notice: NoticeKind;
  readonly program: LoggingProgram;
  /** The server that logged the notice, or an empty string if that's unknown. */
  readonly server: string;
  /** The server that the notice mentions. Only a peer that can't be reached gets its display name. */
  readonly other: string | null;
  readonly term: number | null;
  /** The network error, in the log's own words. */
  readonly error: string | null;
  readonly times: number;
  /** The time from the first line to the last, or null if it's under a second. The problem may have come and gone. */
  readonly over: number | null;
  readonly proof: EvidenceLines;
}

/** Whether a healthy cluster logs this notice too, briefly, while a server starts or a leader is elected. */
export const isTransientNotice = (kind: NoticeKind): boolean => kind === 'cannotReach' || kind === 'noLeader';

/**
 * @param hasLeaders whether any leader is known. If so, most notices are dropped, because new servers often log that
 * they have no peers. A transient notice is kept if it lasts, or if the log ends with it.
 */
export function reportNotices(
  { evidence, files }: Pick<LogFileReader, 'evidence' | 'files'>,
  servers: ServerIdentities,
  { timeOf, happenings }: LoggedEventOrder,
  hasLeaders: boolean,
): ReportedNotice[] {
  const lastElection = happenings.findLast(({ kind }) => kind === 'led' || kind === 'heard')?.at ?? 0;
  const standsOut = ({ kind, section, bursts }: LogNotice): boolean => {
    if (kind === 'otherCluster' || !hasLeaders) return true;
    const endsLog = (at: number) =>
      timeOf(section, at) > lastElection && (files[section.file].latest?.at ?? at) - at <= REQUEST_RETRY_WINDOW_MS;
    return isTransientNotice(kind) && bursts.some(({ from, to }) => to - from >= NOTICEABLE_OUTAGE_MS || endsLog(to));
  };
  const writerOf = (notice: LogNotice) => servers.name(servers.writerOfNotice(notice) ?? UNKNOWN_LOG_WRITER);
  const otherOf = ({ kind, other }: LogNotice) =>
    kind === 'cannotReach' && other !== null ? servers.name(other) : other;
  const alike = groupBy([...evidence.notices.values()], (one) => `${one.kind} ${writerOf(one)} ${otherOf(one)}`);
  return [...alike.values()]
    .filter((same) => same.some(standsOut))
    .map((same) => {
      const [{ kind, program, section, term, at, lines }] = same;
      const { first, last } = logTimeSpan(
        same.flatMap((one) =>
          one.bursts.flatMap(({ from, to }) => [from, to].map((time) => timeOf(one.section, time))),
        ),
      );
      const over = (last ?? 0) - (first ?? 0);
      const position = { file: section.file, line: lines[0], at: at === null ? null : timeOf(section, at) };
      const cited = limitEvidenceLines(same).flatMap((one) =>
        [one.lastLine, ...one.lines].map((line) => ({ file: one.section.file, line })),
      );
      return {
        ...position,
        notice: kind,
        program,
        server: writerOf(same[0]),
        other: otherOf(same[0]),
        term: same.every((one) => one.term === term) ? term : null,
        error: same.find(({ error }) => error !== null)?.error ?? null,
        times: same.reduce((sum, { times }) => sum + times, 0),
        over: over < 1000 ? null : over,
        proof: toEvidenceLines(position, ...cited),
      };
    });
}
