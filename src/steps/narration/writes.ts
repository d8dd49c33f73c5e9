/** Finds what to narrate about writes: the progress of the reader's requests, and entries that were lost. */
import { type Entry, entriesBetween, type Log, type Operation, type ServerId } from '../../engine/cluster-model';
import { type Action, allMessagesInFlight, type Microseconds } from '../../engine/sim';
import { formatOperation } from '../../engine/sim/operation-text';
import { actionsOfType } from '../../engine/trace/actions-of-type';
import type { Frame, ServerView } from '../../engine/trace/frame-types';
import { logIndexOfOperation } from '../../engine/trace/operation-index';
import { ableLeaderOf, hasMajority, isUp, leadersOf, reachesMajority, talksTo } from '../../engine/trace/reach';
import { clusterAt, transitionAt, transitionsBetween } from '../../engine/trace/trace-operations';
import type { Trace } from '../../engine/trace/trace-types';
import type { Situation } from '../../i18n/situation-text-params';
import { committedEntries, isContradicted } from '../../picture/logs/committed-entries';
import { entryAtIndex, lastMatchingIndex } from '../../picture/logs/log-lookup';
import { requestByHand } from '../requests-by-hand';
import { frameBeforeSpan, perAction } from './per-action';

export const holds = (log: Log, { index, term }: Pick<Entry, 'index' | 'term'>): boolean =>
  index <= log.index && (entryAtIndex(log, index)?.term ?? term) === term;

/**
 * A committed entry that the newest leader lacks, although it was elected later. A lost write is preferred to a lost
 * no-op.
 */
export function lostCommitAt(trace: Trace, frame: Frame): { readonly entry: Entry; readonly leader: ServerId } | null {
  const [leader] = leadersOf(frame);
  if (leader === undefined) return null;
  const lost: Entry[] = [];
  for (const last of committedEntries(trace, frame).filter(({ term }) => term < leader.term)) {
    for (let entry: Entry | null = last; entry !== null && !holds(leader.log, entry); entry = entry.previous)
      lost.push(entry);
  }
  // With a rule off, a follower can treat an entry as committed although no leader ever committed it.
  const earlier = committedEntries(trace, { ...frame, servers: [] });
  const real = lost.filter((one) => !isContradicted(earlier, frame, one));
  const entry = real.find(({ command }) => command.type === 'client') ?? real[0];
  return entry === undefined ? null : { entry, leader: leader.id };
}

/** Actions that only advance an existing request. */
const HELPING: readonly string[] = ['retryRequest', 'deliver'];

const invocationOf = perAction((trace, { at }) => transitionAt(trace, at)?.events.find((one) => one.type === 'invoke'));

/** The latest manually sent request. `write` is null for a read. */
export function latestRequest(trace: Trace, { time, clients }: Frame) {
  const request = actionsOfType(trace.run, 'clientRequest').findLast(({ at }) => at <= time);
  const asked = request && invocationOf(trace, request);
  if (request === undefined || asked === undefined) return null;
  const operation = asked.operation as Operation;
  const { pending, recent } = clients[asked.client - 1];
  const isIt = ({ serial }: { readonly serial: number }) => serial === asked.serial;
  return {
    request,
    operation,
    client: asked.client,
    write: isRead(operation) ? null : formatOperation(operation),
    open: pending.find(isIt),
    done: recent.find(isIt),
    isLastAction:
      request === trace.run.actions.findLast(({ at, action }) => at <= time && !HELPING.includes(action.type)),
  };
}

const isRead = ({ type }: Operation): boolean => type === 'get' || type === 'read';

/** The reader's latest write, while it's in progress or has just finished. */
export function writeUnderWay(trace: Trace, frame: Frame, since: Microseconds): Situation | null {
  const latest = latestRequest(trace, frame);
  if (latest?.write == null) return null;
  const { request, client, write, open, done, isLastAction } = latest;
  const isByRules = frame.options.off.length === 0 && frame.wiped.length === 0;
  if (done?.status === 'ok' && done.finishedAt >= since && isLastAction)
    return { type: 'committed', write, server: done.target, isByRules };
  const receiver = open && frame.servers[open.target - 1];
  if (open === undefined || receiver?.role !== 'leader' || !isUp(receiver)) return null;
  const server = receiver.id;
  const index = logIndexOfOperation(receiver.log, client, open.serial);
  if (index === 0) {
    const isFlying = allMessagesInFlight(clusterAt(trace, frame.time)).some(
      ({ packet }) => packet.type === 'ClientRequest' && packet.from === client && packet.to === server,
    );
    return isFlying ? { type: 'sending', write, server } : null;
  }
  if (index <= receiver.commitIndex) return { type: 'committed', write, server, isByRules };
  if (receiver === ableLeaderOf(frame)) return { type: 'copying', write, server };
  if (request.at + frame.network.quality.latency.max < since || !isLastAction) return null;
  return { type: isByRules && !reachesMajority(frame, receiver) ? 'stuck' : 'copying', write, server };
}

/** The reader's latest request, while its client waits for a server that does not lead. */
export function openRequest(trace: Trace, frame: Frame): Situation | null {
  const latest = latestRequest(trace, frame);
  if (latest?.open === undefined) return null;
  const { client, write, open } = latest;
  // Under a steady load, the client has moved on to newer requests.
  if (frame.clients[client - 1].serial > open.serial) return null;
  const leader = ableLeaderOf(frame);
  const receiver = frame.servers[open.target - 1];
  if (receiver.role === 'leader' && isUp(receiver)) return null;
  const isDown = !isUp(receiver);
  if (!open.once && !(open.pinned && isDown)) return { type: 'seeksLeader', write };
  if (leader === undefined) return null;
  const remedy = { type: 'retryRequest', client, to: leader.id } as const;
  return { type: 'unanswered', write, server: open.target, isDown, remedy };
}

/** Finds a write that was ordered in the log after a newer one to the same key, if either finished since `since`. */
export function lateWrite({ clients }: Frame, since: Microseconds): Situation | null {
  for (const { recent } of clients) {
    const writes = recent
      .map((one) => ({ ...one, operation: one.operation as Operation }))
      .filter(({ status, operation }) => status === 'ok' && !isRead(operation))
      .sort((a, b) => a.index - b.index);
    const late = writes.at(-1);
    const overtaker = writes.findLast(
      (one) => late && one.serial > late.serial && one.operation.key === late.operation.key,
    );
    if (late !== undefined && overtaker !== undefined && Math.max(late.finishedAt, overtaker.finishedAt) >= since)
      return { type: 'lateWrite', write: formatOperation(late.operation), after: formatOperation(overtaker.operation) };
  }
  return null;
}

/** The servers whose log has an entry with this index and term. */
export const holdersOf = ({ servers }: Frame, { index, term }: Entry): ServerView[] =>
  servers.filter(({ log }) => entryAtIndex(log, index)?.term === term);

/**
 * Detects the situation in the paper's Figure 8, where a leader was elected without an entry that a majority stored. It
 * lasts until the entry is gone from the logs.
 */
export function overwriting(trace: Trace, frame: Frame, since: Microseconds): Situation | null {
  const leader = ableLeaderOf(frame);
  const reign = leader && trace.spans[leader.id - 1].findLast(({ from }) => from <= frame.time);
  if (leader === undefined || reign === undefined || reign.from === 0) return null;
  const then = frameBeforeSpan(trace, reign);
  const own = then.servers[leader.id - 1];
  const doomed = then.servers
    .flatMap(({ log }) => [1, 2].flatMap((next) => entryAtIndex(log, lastMatchingIndex(own.log, log) + next) ?? []))
    .filter((one) => !holds(own.log, one) && hasMajority(then, own, (other) => holdersOf(then, one).includes(other)));
  const entry = doomed.find(({ command }) => command.type === 'client') ?? doomed[0];
  if (entry === undefined) return null;
  const isLeft = holdersOf(frame, entry).some((one) => isUp(one) && talksTo(frame, one.id, leader.id));
  if (!isLeft && !wasOverwritten(trace, entry, since, frame.time)) return null;
  const write = entry.command.type === 'client' ? formatOperation(entry.command.operation) : null;
  return { type: 'overwriting', write, index: entry.index, leader: leader.id };
}

const wasOverwritten = (trace: Trace, entry: Entry, since: Microseconds, time: Microseconds): boolean =>
  transitionsBetween(trace, since, time).some(
    ({ before, after }) => before?.log && after?.log && holds(before.log, entry) && !holds(after.log, entry),
  );

function isByHand(trace: Trace, { time }: Frame, client: number, serial: number): boolean {
  return actionsOfType(trace.run, 'clientRequest').some((one) => {
    const asked = one.at <= time ? invocationOf(trace, one) : undefined;
    return asked?.client === client && asked.serial === serial;
  });
}

const leaderOfTerm = ({ spans }: Trace, term: number) =>
  spans.flat().find((one) => one.role === 'leader' && one.term === term)?.server;

/** The entries overwritten on any server since the given time, each with the term of the leader that overwrote it. */
const overwrittenSince = (trace: Trace, since: Microseconds, time: Microseconds) =>
  transitionsBetween(trace, since, time).flatMap(({ before, after }) => {
    if (!before?.log || !after?.log || holds(after.log, before.log)) return [];
    const entries = entriesBetween(before.log, lastMatchingIndex(before.log, after.log) + 1, before.log.index);
    return entries.map((entry) => ({ entry, term: after.currentTerm }));
  });

/**
 * The writes that have been overwritten since an instant and can never commit. An automatic client's write is mentioned
 * only if a retry has brought it back.
 */
export function lostWrite(trace: Trace, frame: Frame, since: Microseconds): Situation | null {
  const copies = overwrittenSince(trace, since, frame.time).flatMap(({ entry, term }) => {
    const { command, index } = entry;
    const [author, by] = [entry.term, term].map((one) => leaderOfTerm(trace, one));
    if (command.type !== 'client' || isRead(command.operation) || author === undefined || by === undefined) return [];
    const rulesOut = (last: Entry) => !holds(last, entry) && (last.index >= index || last.term > entry.term);
    if (holds(frame.servers[author - 1].log, entry) || !committedEntries(trace, frame).some(rulesOut)) return [];
    const { client, serial, operation } = command;
    const isBack = frame.servers.some(({ log }) => indexOfRequest(log, client, serial, entry) > 0);
    return isBack || isByHand(trace, frame, client, serial) ? { client, serial, operation, by, isBack } : [];
  });
  const lost = [...new Map(copies.map((one) => [`${one.client} ${one.serial}`, one])).values()];
  if (lost.length === 0) return null;
  const { client, serial, operation, by } = lost[lost.length - 1];
  const writes = lost.map((one) => formatOperation(one.operation));
  const retried = writes.filter((_, i) => lost[i].isBack);
  const remedy = retried.length === 0 ? sendAgain(trace, frame, client, serial, operation) : undefined;
  return { type: 'lostWrite', writes, retried, by, remedy };
}

/** The action that resends a lost write. Undefined if there's no working leader or the client will retry by itself. */
function sendAgain(
  trace: Trace,
  frame: Frame,
  client: number,
  serial: number,
  operation: Operation,
): Action | undefined {
  const leader = ableLeaderOf(frame);
  const open = frame.clients[client - 1].pending.find((one) => one.serial === serial);
  if (leader === undefined || (open !== undefined && !open.once)) return undefined;
  return requestByHand(trace, frame, client, operation, leader.id);
}

/** How many entries are searched for a request that its client has sent again. */
const LOOK_BACK = 200;

/** The index of a request's entry from a later term than `lost`, or 0 if the log has none. */
function indexOfRequest(log: Entry, client: number, serial: number, lost: Entry): number {
  let entry = entryAtIndex(log, Math.min(log.index, lost.index + LOOK_BACK));
  for (; entry !== null && entry.term > lost.term; entry = entry.previous) {
    const { command } = entry;
    if (command.type === 'client' && command.client === client && command.serial === serial) return entry.index;
  }
  return 0;
}
