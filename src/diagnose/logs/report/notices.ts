/**
 * Reports notices, which are lines that aren't tied to a term, such as one that says a peer has a different cluster ID.
 */
import { groupBy } from '../../../engine/utils';
import { UNKNOWN_LOG_WRITER } from '../analysis/logged-event';
import type { LoggedEventOrder } from '../analysis/order-logged-events';
import type { ServerIdentities } from '../analysis/server-identities';
import type { LogFactCollector, LoggingProgram, NoticeKind } from '../parse/log-facts';
import { type EvidenceLines, type LogFilePosition, toEvidenceLines } from './evidence-lines';

export interface ReportedNotice extends LogFilePosition {
  readonly notice: NoticeKind;
  readonly program: LoggingProgram;
  /** The server that logged the notice, or an empty string if that's unknown. */
  readonly server: string;
  /** The server that the notice mentions, as it's written in the log. */
  readonly other: string | null;
  readonly times: number;
  readonly proof: EvidenceLines;
}

/**
 * @param hasLeaders whether any leader is known. If so, only `otherCluster` is reported, because new servers often log
 * that they have no peers.
 */
export function reportNotices(
  { notices }: LogFactCollector,
  servers: ServerIdentities,
  { timeOf }: LoggedEventOrder,
  hasLeaders: boolean,
): ReportedNotice[] {
  const all = [...notices.values()]
    .filter(({ kind }) => kind === 'otherCluster' || !hasLeaders)
    .map(({ kind, program, section, other, at, times, lines, lastLine }) => ({
      notice: kind,
      program,
      server: servers.name(servers.writer(section, program, null, { line: lines[0], lastLine }) ?? UNKNOWN_LOG_WRITER),
      other,
      file: section.file,
      line: lines[0],
      at: at === null ? null : timeOf(section, at),
      times,
      proof: lines.map((line) => ({ file: section.file, line })),
    }));
  return [...groupBy(all, ({ notice, server, other }) => `${notice} ${server} ${other}`).values()].map((same) => ({
    ...same[0],
    times: same.reduce((sum, { times }) => sum + times, 0),
    proof: toEvidenceLines(same[0], ...same.flatMap(({ proof }) => proof)),
  }));
}
