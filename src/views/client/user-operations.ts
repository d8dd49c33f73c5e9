/** The operations that the user requested, with their outcomes. They stay visible among automatic ones. */

import type { Entry } from '../../engine/cluster-model';
import { MILLISECOND, type Microseconds } from '../../engine/sim';
import { actionsOfType } from '../../engine/trace/actions-of-type';
import type { Frame } from '../../engine/trace/frame-types';
import { logIndexOfOperation } from '../../engine/trace/operation-index';
import { clusterAt, transitionAt, transitionsBetween } from '../../engine/trace/trace-operations';
import type { Trace } from '../../engine/trace/trace-types';
import { finishedOperationRow, latestOperations, type OperationRow } from './latest-operations';

/** The user's latest requests, followed by the ones that clients sent automatically. */
export function shownOperations(trace: Trace, frame: Frame, count: number): OperationRow[] {
  const own = userOperations(trace, frame, count);
  const keys = own.map(({ key }) => key);
  const others = latestOperations(frame, count).filter(({ key }) => !keys.includes(key));
  // One row is reserved for automatic operations, to show that clients keep sending.
  const kept = own.slice(-Math.max(1, count - Math.min(1, others.length)));
  return [...kept, ...others.slice(others.length - Math.max(0, count - kept.length))];
}

/** The user's latest operations, found through the run's `clientRequest` actions. */
export function userOperations(trace: Trace, frame: Frame, count: number): OperationRow[] {
  const asked = actionsOfType(trace.run, 'clientRequest').filter(({ at }) => at <= frame.time);
  if (asked.length === 0) return [];
  const rows = latestOperations(frame, Number.POSITIVE_INFINITY);
  return asked.slice(-count).flatMap(({ at, action: { client } }) => {
    const serial = serialOf(trace, at, client);
    // A stopped client sends nothing, and searching for the outcome would scan the whole trace on each render.
    if (serial === 0) return [];
    const row = rows.find(({ key }) => key === `${client} ${serial}`) ?? endOf(trace, frame, at, client, serial);
    return row === null ? [] : [row.outcome === 'unknown' ? withFate(trace, frame, at, client, serial, row) : row];
  });
}

function serialOf(trace: Trace, at: Microseconds, client: number): number {
  const events = transitionAt(trace, at)?.events ?? [];
  const invoked = events.find((event) => event.type === 'invoke' && event.client === client);
  return invoked?.type === 'invoke' ? invoked.serial : 0;
}

/** Outcomes that the client no longer stores, cached per trace. */
const ends = new WeakMap<Trace, Map<string, OperationRow>>();
const STRETCH = 250 * MILLISECOND;

function endOf(trace: Trace, frame: Frame, at: Microseconds, client: number, serial: number): OperationRow | null {
  const known = ends.get(trace) ?? new Map<string, OperationRow>();
  ends.set(trace, known);
  const key = `${client} ${serial}`;
  const found = known.get(key);
  if (found !== undefined) return found;
  for (let from = at; from < frame.time; from += STRETCH) {
    const end = transitionsBetween(trace, from, Math.min(from + STRETCH, frame.time)).find(({ events }) =>
      events.some((event) => event.type === 'return' && event.client === client && event.serial === serial),
    );
    if (end === undefined) continue;
    const { recent } = clusterAt(trace, end.at).clients[client - 1];
    const finished = recent.find((one) => one.serial === serial);
    if (finished === undefined) return null;
    const row = finishedOperationRow(client, finished);
    known.set(key, row);
    return row;
  }
  return null;
}

/** Works out whether an operation was committed or deleted after its client gave up. */
function withFate(
  trace: Trace,
  { servers }: Frame,
  at: Microseconds,
  client: number,
  serial: number,
  row: OperationRow,
): OperationRow {
  const holders = servers.flatMap(({ log, commitIndex }) => {
    const index = logIndexOfOperation(log, client, serial);
    return index === 0 ? [] : [{ index, isCommitted: index <= commitIndex }];
  });
  const committed = holders.find(({ isCommitted }) => isCommitted);
  if (committed !== undefined) return { ...row, outcome: 'unheard', index: committed.index };
  // The entry may still be in a log or a snapshot, so its fate is open.
  if (holders.length > 0 || servers.some(({ base }) => base > 0)) return row;
  const isOwn = (log: Entry | undefined) =>
    log?.command.type === 'client' && log.command.client === client && log.command.serial === serial;
  const wasStored = transitionsBetween(trace, at, at + row.age).some(({ after }) => isOwn(after?.log));
  return wasStored ? { ...row, outcome: 'deleted' } : row;
}
