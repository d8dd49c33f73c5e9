/** Finds what to narrate about writes: the progress of the reader's requests, and entries that were lost. */

import { type Entry, entriesBetween, type Log, type Operation, type ServerId } from '../../engine/cluster-model';
import { highestValueOnQuorum } from '../../engine/raft';
import {
  type Action,
  allMessagesInFlight,
  latencyAcross,
  MILLISECOND,
  type Microseconds,
  movesOf,
} from '../../engine/sim';
import { formatOperation, isReadOperation } from '../../engine/sim/operation-text';
import { actionsOfType } from '../../engine/trace/actions-of-type';
import type { Frame, ServerView } from '../../engine/trace/frame-types';
import { logIndexOfOperation } from '../../engine/trace/operation-index';
import { ableLeaderOf, hasMajority, isUp, leadersOf, reachesMajority, talksTo } from '../../engine/trace/reach';
import { clusterAt, transitionAt, transitionByNumber, transitionsBetween } from '../../engine/trace/trace-operations';
import type { RaftTrace, Trace, WriteRecord } from '../../engine/trace/trace-types';
import type { Situation, SituationOf } from '../../i18n/situation-text-params';
import { committedEntries, isContradicted } from '../../picture/logs/committed-entries';
import { entryAtIndex, lastMatchingIndex } from '../../picture/logs/log-lookup';
import { requestByHand } from '../requests-by-hand';
import { commitAcrossSites } from './across-sites';
import { type ActionKind, followsRules, frameBeforeSpan, perAction } from './per-action';

export const holds = (log: Log, { index, term }: Pick<Entry, 'index' | 'term'>): boolean =>
  index <= log.index && (entryAtIndex(log, index)?.term ?? term) === term;

export const writeOf = ({ command }: Entry): string | null =>
  command.type === 'client' ? formatOperation(command.operation) : null;

/**
 * A committed entry that the newest leader is missing, even though it was elected later. A lost write is preferred to a
 * lost no-op.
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

/** A request still counts as the last action if only these moves follow it. */
const HELPING: readonly ActionKind[] = ['retryRequest', 'deliver'];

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
    serial: asked.serial,
    write: isReadOperation(operation) ? null : formatOperation(operation),
    open: pending.find(isIt),
    done: recent.find(isIt),
    isLastAction: movesOf(trace.run).every(
      ({ at, actions: [{ action }] }) => at <= request.at || at > time || HELPING.includes(action.type),
    ),
  };
}

/** The reader's latest write, while it's in progress or has just finished. */
export function writeUnderWay(trace: Trace, frame: Frame, since: Microseconds): Situation | null {
  const latest = latestRequest(trace, frame);
  if (latest?.write == null) return null;
  const { request, client, write, open, done, isLastAction } = latest;
  const isDone = done?.status === 'ok' && done.finishedAt >= since && isLastAction;
  const server = isDone ? done.target : open?.target;
  if (server === undefined) return null;
  const receiver = frame.servers[server - 1];
  if (!isDone && (receiver.role !== 'leader' || !isUp(receiver))) return null;
  const index = isDone ? done.index : logIndexOfOperation(receiver.log, client, latest.serial);
  const entry = entryAtIndex(receiver.log, index);
  const isOnMajority = entry !== null && hasMajority(frame, receiver, ({ log }) => holds(log, entry));
  if (!isDone && (index === 0 || entry?.term !== receiver.term)) {
    const isFlying = allMessagesInFlight(clusterAt(trace as RaftTrace, frame.time)).some(
      ({ packet }) =>
        packet.type === 'ClientRequest' &&
        packet.from === client &&
        packet.to === server &&
        packet.command.serial === latest.serial,
    );
    return isFlying ? { type: 'sending', write, server } : null;
  }
  const isByRules = followsRules(trace, frame);
  if (isDone || index <= receiver.commitIndex) {
    const record = trace.writes.findLast((one) => one.index === index && one.term === entry?.term);
    const timed = record && timingOf(trace as RaftTrace, frame, server, record, request.at);
    return { type: 'committed', write, server, isByRules: isByRules && isOnMajority, ...timed };
  }
  if (receiver === ableLeaderOf(frame)) return { type: 'copying', write, server };
  const isNews = isLastAction && request.at + latencyAcross(frame.network).max >= since;
  const isRetried = frame.servers.some(
    ({ log }) => logIndexOfOperation(log, client, latest.serial) > 0 && entry !== null && !holds(log, entry),
  );
  const isStuck = isByRules && !isOnMajority && !isRetried && !reachesMajority(frame, receiver);
  return isNews && isStuck ? { type: 'stuck', write, server } : null;
}

/** A disk write that takes this long is worth naming. By default, one takes about a millisecond. */
const SLOW_WRITE = 10 * MILLISECOND;

/** How long a write took to commit, and what it waited for on the way to the acknowledgment that decided it. */
function timingOf(trace: RaftTrace, { time }: Frame, leader: ServerId, record: WriteRecord, askedAt: Microseconds) {
  const { index, appendedAt, commit } = record;
  if (commit === null || commit.at > time) return null;
  const { at, by } = commit;
  const slowDisks = new Set<ServerId>();
  let isQueued = false;
  for (let step = transitionAt(trace, at); step !== null && step.at > appendedAt;) {
    const { kind, server } = step;
    const cause = transitionByNumber(trace, step.cause);
    if (kind === 'diskWrite' && server !== null && step.at - Math.max(appendedAt, cause?.at ?? 0) >= SLOW_WRITE)
      slowDisks.add(server);
    if (server === leader && by !== null && step.at < at) {
      const sent = clusterAt(trace, step.at - 1).hosts[leader - 1].server.sentIndex[by];
      isQueued ||= 0 < sent && sent < index;
    }
    // A timer's cause only set it, so the write wasn't waiting for that.
    step = kind === 'deliver' || kind === 'diskWrite' ? cause : null;
  }
  const isRetry = (transitionAt(trace, appendedAt)?.flight?.sentAt ?? 0) > askedAt;
  return {
    took: at - appendedAt,
    by,
    decidedAt: at,
    ...(isRetry && { waited: at - askedAt }),
    ...(slowDisks.size > 0 && { slowDisks: [...slowDisks].sort() }),
    ...(isQueued && { isQueued }),
    sites: commitAcrossSites(trace, leader, index, appendedAt, commit) ?? undefined,
  };
}

/** The reader's latest request, while its client is waiting for a server that isn't a running leader or rejected it. */
export function openRequest(trace: Trace, frame: Frame): SituationOf<'unanswered'> | null {
  const latest = latestRequest(trace, frame);
  if (latest?.open === undefined) return null;
  const { client, write, open } = latest;
  // Under a steady load, the client has moved on to newer requests.
  if (frame.clients[client - 1].serial > open.serial || frame.clients[client - 1].crashed) return null;
  const { id: server, role, status } = frame.servers[open.target - 1];
  const arrival = (open.once ? transitionsBetween(trace as RaftTrace, open.invokedAt, frame.time) : []).findLast(
    ({ kind, flight }) =>
      kind === 'deliver' && flight?.packet.type === 'ClientRequest' && flight.packet.from === client,
  );
  const metTransfer = arrival?.server === server && arrival.rules.includes('holdForTransfer');
  if (role === 'leader' && status === 'up' && !metTransfer) return null;
  const isCommitted =
    write !== null && committedEntries(trace, frame).some((log) => logIndexOfOperation(log, client, open.serial) > 0);
  const waiting = {
    type: 'unanswered',
    write,
    server,
    status,
    isCommitted,
    ...(metTransfer && { metTransfer }),
  } as const;
  if (!open.once && !(open.pinned && status !== 'up')) return waiting;
  const leader = ableLeaderOf(frame);
  if (metTransfer && (leader === undefined || leader.leaderActivity?.transferTo)) return waiting;
  return leader === undefined ? null : { ...waiting, remedy: { type: 'retryRequest', client, to: leader.id } };
}

/**
 * Finds a write that was ordered in the log after the same client's newer write to the same key, if either finished
 * since `since`.
 */
export function lateWrite({ clients, servers }: Frame, since: Microseconds): Situation | null {
  for (const { id, recent } of clients) {
    const writes = recent
      .map((one) => ({ ...one, operation: one.operation as Operation }))
      .filter(({ status, operation }) => status === 'ok' && !isReadOperation(operation))
      .sort((a, b) => a.index - b.index);
    const late = writes.at(-1);
    const overtaker = writes.findLast(
      (one) => late && one.serial > late.serial && one.operation.key === late.operation.key,
    );
    if (!late || !overtaker || Math.max(late.finishedAt, overtaker.finishedAt) < since) continue;
    // A retry can put a second copy in the log, but only the first one takes effect.
    const earlier = entryAtIndex(servers[overtaker.target - 1].log, overtaker.index);
    if (earlier !== null && logIndexOfOperation(earlier, id, late.serial) === 0)
      return { type: 'lateWrite', write: formatOperation(late.operation), after: formatOperation(overtaker.operation) };
  }
  return null;
}

/** The servers whose log has an entry with this index and term. */
export const holdersOf = ({ servers }: Frame, { index, term }: Entry): ServerView[] =>
  servers.filter(({ log }) => entryAtIndex(log, index)?.term === term);

/** Detects Figure 8(c), where a majority has acknowledged an entry that's too old for the leader to commit. */
export function heldBack(trace: Trace, frame: Frame): SituationOf<'heldBack'> | null {
  const leader = ableLeaderOf(frame);
  if (leader === undefined || !followsRules(trace, frame)) return null;
  const { id, log, matchIndex, commitIndex, configuration } = leader;
  const index = highestValueOnQuorum(configuration, matchIndex ?? [], false);
  const entry = index > commitIndex ? entryAtIndex(log, index) : null;
  if (entry === null || entry.term === leader.term) return null;
  if (committedEntries(trace, frame).some((last) => holds(last, entry))) return null;
  const count = { copies: holdersOf(frame, entry).length, all: frame.servers.length };
  return {
    type: 'heldBack',
    write: writeOf(entry),
    index,
    term: entry.term,
    leader: { id, term: leader.term },
    ...count,
  };
}

/**
 * Detects the situation in the paper's Figure 8, where a leader was elected without an entry that a majority stored. It
 * lasts until just after the entry is gone from the servers that the leader can reach.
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
  if (entry === undefined || committedEntries(trace, frame).some((last) => holds(last, entry))) return null;
  const isLeft = holdersOf(frame, entry).some((one) => isUp(one) && talksTo(frame, one.id, leader.id));
  if (!isLeft && !wasOverwritten(trace, entry, since, frame.time)) return null;
  return { type: 'overwriting', write: writeOf(entry), index: entry.index, leader: leader.id };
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

/** The entries overwritten on any server since the given time, with when and in which term that happened. */
const overwrittenSince = (trace: Trace, since: Microseconds, time: Microseconds) =>
  transitionsBetween(trace, since, time).flatMap(({ at, kind, before, after }) => {
    // A crash also loses entries that weren't on disk yet, but nobody overwrote those.
    if (kind !== 'deliver' || !before?.log || !after?.log || holds(after.log, before.log)) return [];
    const entries = entriesBetween(before.log, lastMatchingIndex(before.log, after.log) + 1, before.log.index);
    return entries.map((entry) => ({ entry, term: after.currentTerm, at }));
  });

/**
 * The writes that have been overwritten since a given time and can never commit. An automatic client's write is
 * mentioned only if a retry has brought it back.
 */
export function lostWrite(trace: Trace, frame: Frame, since: Microseconds): Situation | null {
  const copies = overwrittenSince(trace, since, frame.time).flatMap(({ entry, term, at }) => {
    const { command, index } = entry;
    const [author, by] = [entry.term, term].map((one) => leaderOfTerm(trace, one));
    if (command.type !== 'client' || isReadOperation(command.operation) || author === undefined || by === undefined)
      return [];
    const rulesOut = (last: Entry) => !holds(last, entry) && (last.index >= index || last.term > entry.term);
    if (holds(frame.servers[author - 1].log, entry) || !committedEntries(trace, frame).some(rulesOut)) return [];
    const { client, serial } = command;
    const isBack = frame.servers.some(({ log }) => indexOfRequest(log, client, serial, entry) > 0);
    // A retry can be overwritten although the first copy survives.
    if (!isBack && logIndexOfOperation(frame.servers[by - 1].log, client, serial) > 0) return [];
    return isBack || isByHand(trace, frame, client, serial) ? { ...command, entry, author, by, term, at, isBack } : [];
  });
  const lost = [...new Map(copies.map((one) => [`${one.client} ${one.serial}`, one])).values()];
  if (lost.length === 0) return null;
  const { client, serial, operation, entry, author, by, term, at: decidedAt } = lost[lost.length - 1];
  const together = lost.filter((one) => one.by === by && one.entry.term === entry.term);
  const writes = together.map((one) => formatOperation(one.operation));
  const retried = writes.filter((_, i) => together[i].isBack);
  const remedy = retried.length === 0 ? sendAgain(trace, frame, client, serial, operation) : undefined;
  // If the first leader after the entry's term overwrote it, only a minority can have stored it. A later leader can
  // overwrite an entry that a majority stored (Figure 8).
  const isMinority = trace.spans.every((own) =>
    own.every((one) => one.role !== 'leader' || one.from > frame.time || one.term <= entry.term || one.term === term),
  );
  return { type: 'lostWrite', writes, retried, author, by, term, isMinority, remedy, decidedAt };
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

/** The index of a request's entry from a later term than `lost`, or 0 if none is found. */
function indexOfRequest(log: Entry, client: number, serial: number, lost: Entry): number {
  let entry = entryAtIndex(log, Math.min(log.index, lost.index + LOOK_BACK));
  for (; entry !== null && entry.term > lost.term; entry = entry.previous) {
    const { command } = entry;
    if (command.type === 'client' && command.client === client && command.serial === serial) return entry.index;
  }
  return 0;
}
