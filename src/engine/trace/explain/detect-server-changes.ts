/** What a transition changed in a server. */
import { type Entry, entriesBetween, entryAt, type Log, type LogIndex, type ServerId } from '../../cluster-model';
import type { AnyProtocolTypes, AnyServerSummary, AnyTransition, ClientRequest, TransitionEvent } from '../../sim';

type ReturnEvent = Extract<TransitionEvent<AnyProtocolTypes>, { readonly type: 'return' }>;

/** The parts of a transition that `clientRequestUpdate` needs, in any protocol. */
interface RequestStep {
  readonly kind: AnyTransition['kind'];
  readonly events: readonly { readonly type: string }[];
}

/** The outcome of a client's request or, with the status `again`, a retry. */
export type ClientRequestUpdate = Pick<ReturnEvent, 'client' | 'serial' | 'operation' | 'value'> & {
  readonly status: ReturnEvent['status'] | 'again';
  readonly to?: ServerId;
};

/** A server's state before and after a transition. */
type Change = Pick<AnyTransition, 'before' | 'after'>;

const leads = (server: Change['after']): boolean => server?.role === 'leader' || server?.isAppointed === true;

const serves = (server: AnyServerSummary): boolean => leads(server) && server.isElect !== true;

/** Whether a server became the leader and now accepts requests. */
export function becameLeader({ before, after }: Change): boolean {
  return before !== null && after !== null && !serves(before) && serves(after);
}

/** Whether a server won an election. In Zab, it doesn't accept requests until later. */
export const wonElection = ({ before, after }: Change): boolean => before !== null && !leads(before) && leads(after);

/** Whether a leader stepped down. A crash does not count. */
export function leaderSteppedDown({ before, after }: Change): boolean {
  return leads(before) && after !== null && !leads(after) && after.status !== 'crashed';
}

/** Whether the server acted as the leader. One that commits its own removal steps down in the same transition. */
export const actsAsLeader = ({ before, after }: Change): boolean =>
  after?.role === 'leader' || (before?.role === 'leader' && before.currentTerm === after?.currentTerm);

/** How far commitIndex advanced, or null. */
export function commitIndexAdvance({ before, after }: Change): { from: LogIndex; to: LogIndex } | null {
  const from = before?.commitIndex ?? 0;
  const to = after?.commitIndex ?? 0;
  return before === null || to <= from ? null : { from, to };
}

/** The entries removed from the log and the last index kept, or null if none were removed. */
export function truncatedEntriesOf({
  before,
  after,
}: Record<keyof Change, Pick<AnyServerSummary, 'log'> | null>): { kept: LogIndex; lost: readonly Entry[] } | null {
  if (before?.log === undefined || after?.log === undefined || before.log === after.log) return null;
  const kept = commonIndex(before.log, after.log);
  return kept === before.log.index ? null : { kept, lost: entriesBetween(before.log, kept + 1, before.log.index) };
}

/** The indexes added to the log, or null. */
export function appendedIndexRange({ before, after }: Change): { from: LogIndex; to: LogIndex } | null {
  if (before?.log === undefined || after?.log === undefined || before.log === after.log) return null;
  const kept = commonIndex(before.log, after.log);
  return kept === after.log.index ? null : { from: kept + 1, to: after.log.index };
}

/** The last index at which both logs have the same entry. */
function commonIndex(before: Log, after: Log): LogIndex {
  const kept = entryAt(after, before.index);
  if (kept === before) return before.index;
  // A recorded log may start at a later index. Entries that we don't know about don't count as lost.
  if (kept === null && before.index <= after.index) return before.index;
  let low = 0;
  let high = Math.min(before.index, after.index);
  while (low < high) {
    const middle = (low + high + 1) >> 1;
    if (entryAt(before, middle) === entryAt(after, middle)) low = middle;
    else high = middle - 1;
  }
  return low;
}

/** Whether the server became a candidate, or started a new election while it was one. */
export function startedElection({ before, after }: Change): boolean {
  if (before === null || after?.role !== 'candidate') return false;
  return before.role !== 'candidate' || after.currentTerm > before.currentTerm;
}

/**
 * Whether the server has a new snapshot. One with an unknown term doesn't count, because it only marks where the known
 * part of the log begins.
 */
export function hasNewSnapshot({ before, after }: Change): boolean {
  const last = after?.snapshot?.last;
  return before !== null && last !== undefined && last.term > 0 && last.index > (before.snapshot?.last.index ?? 0);
}

/** The outcome of a client's request, or its retry after a timeout. Null for any other transition. */
export function clientRequestUpdate({ kind, events }: RequestStep): ClientRequestUpdate | null {
  const all = events as AnyTransition['events'];
  const answer = all.find((event) => event.type === 'return');
  if (answer !== undefined) return answer;
  if (kind !== 'client' || all.some(({ type }) => type === 'invoke')) return null;
  const sent = all.find((event) => event.type === 'send')?.flight.packet as ClientRequest<AnyProtocolTypes> | undefined;
  if (sent === undefined) return null;
  const { client, serial, operation } = sent.command;
  return { status: 'again', client, serial, operation, value: null, to: sent.to };
}

/**
 * Whether a leader, candidate or proposer reached a decision. Raft's commits are left out, because they're too
 * frequent.
 */
export function reachedQuorumDecision({ events, before, after }: Change & Pick<AnyTransition, 'events'>): boolean {
  const counts = after?.role === 'candidate' || after?.role === 'leader' || before?.isProposing === true;
  return counts && events.some(({ type }) => type === 'decide');
}
