/** Finds the step-downs that end no listed leadership. One of them is often the cause of everything else in the logs. */
import { groupBy } from '../../../engine/utils';
import { isStepDown, type LoggedEvent, UNKNOWN_LOG_WRITER } from '../analysis/logged-event';
import type { LoggedEventOrder } from '../analysis/order-logged-events';
import type { ServerIdentities } from '../analysis/server-identities';
import { type LogFactCollector, type LoggingProgram, REQUEST_RETRY_WINDOW_MS } from '../parse/log-facts';
import { type EvidenceLines, type LogFilePosition, logFilePositionOf, toEvidenceLines } from './evidence-lines';

export interface ReportedStepDown extends LogFilePosition {
  readonly program: LoggingProgram;
  readonly group: string | null;
  /** Empty if the logs don't say which server stepped down. */
  readonly server: string;
  /** If `server` is empty, the only server that the lines from that time name as the leader. */
  readonly suspect: string | null;
  readonly hasLostQuorum: boolean;
  readonly times: number;
  readonly proof: EvidenceLines;
}

/** @param unused the events that the rest of the report doesn't account for */
export function strayStepDowns(
  unused: readonly LoggedEvent[],
  { facts }: LogFactCollector,
  servers: ServerIdentities,
  { happenings, timeOf }: LoggedEventOrder,
): ReportedStepDown[] {
  const nameless = facts
    .filter(
      (one) => isStepDown(one) && (one.server ?? servers.writer(one.section, one.program, one.group, one)) === null,
    )
    .map(({ section, at, ...fact }) => ({
      ...fact,
      file: section.file,
      at: at === null ? null : timeOf(section, at),
      server: UNKNOWN_LOG_WRITER,
    }));
  const found = [...unused.filter(isStepDown), ...nameless].map((one) => {
    const witness = one.server === UNKNOWN_LOG_WRITER ? lostLeaderNear(one, happenings) : undefined;
    return { ...one, witness, suspect: witness ? servers.name(witness.server) : null };
  });
  const alike = groupBy(found, ({ group, kind, server, suspect }) => `${group} ${kind} ${server} ${suspect}`);
  return [...alike.values()].map(([first, ...rest]) => ({
    ...logFilePositionOf(first),
    program: first.program,
    group: first.group,
    server: first.server && servers.name(first.server),
    suspect: first.suspect,
    hasLostQuorum: first.kind === 'lostQuorum',
    // A ticket may quote the same line twice.
    times: new Set([first, ...rest].map(({ at, line }) => at ?? line)).size,
    proof: toEvidenceLines(first, first.witness, ...rest),
  }));
}

/** A line in which a server loses its leader around this time, unless other lines from then name another leader. */
function lostLeaderNear({ at, group }: Pick<LoggedEvent, 'at' | 'group'>, all: readonly LoggedEvent[]) {
  const near = all.filter(
    (one) =>
      one.group === group &&
      (one.kind === 'lostLeader' || one.kind === 'leads') &&
      one.server !== UNKNOWN_LOG_WRITER &&
      Math.abs((one.at ?? 0) - (at ?? 0)) <= REQUEST_RETRY_WINDOW_MS,
  );
  return near.every(({ server }) => server === near[0].server)
    ? near.find(({ kind }) => kind === 'lostLeader')
    : undefined;
}
