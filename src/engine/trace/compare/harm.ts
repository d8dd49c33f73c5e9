/** Finds what goes wrong in a run, in terms of its writes, its leaders, and its clients. */
import { type Entry, entryAt, type Log, type LogIndex, type ServerId, type Term } from '../../cluster-model';
import { isSameCommand, type ProofStep, type Violation } from '../../invariants/safety-property';
import { lastActionTime, type Microseconds } from '../../sim';
import { formatOperation, isReadOperation } from '../../sim/operation-text';
import { frameAt } from '../frame-at';
import { ableLeaderOf } from '../reach';
import { clusterAt, transitionAt, transitionsBetween } from '../trace-operations';
import type { RaftTrace, Trace } from '../trace-types';
import { violationsOf } from '../trace-violations';
import { aftermathOf, replay, timeoutAt } from './replay';

/** A client's request. `text` is its notation, such as x←1. */
export interface RequestName {
  readonly client: number;
  readonly serial: number;
  readonly text: string;
}

/** The facts of each kind of harm. A null `write` stands for an entry that isn't a client's write, such as a no-op. */
export interface HarmFacts {
  /** A leader committed the write, and no server has it anymore. `isByHand` is false for an automatic client's write. */
  lostWrite: { readonly write: RequestName; readonly isByHand: boolean; readonly index: LogIndex; readonly term: Term };
  twoLeaders: { readonly servers: readonly ServerId[]; readonly term: Term };
  /** A leader doesn't have an entry that was committed in an earlier term. */
  missingEntry: { readonly leader: ServerId; readonly index: LogIndex; readonly write: string | null };
  /** Two entries were applied at one index. `other` is null if the same server applied both, or if that's unknown. */
  differentCommands: {
    readonly index: LogIndex;
    readonly server: ServerId;
    readonly write: string | null;
    readonly other: ServerId | null;
    readonly otherWrite: string | null;
  };
  /** Two logs have an entry with the same index and term, but aren't identical up through it. */
  differentLogs: { readonly servers: readonly ServerId[]; readonly index: LogIndex; readonly term: Term };
  leaderLosesEntries: { readonly leader: ServerId };
  /**
   * No order of the clients' operations explains this answer. For a read, `operation` is just its key. A null `value`
   * means that the key was empty.
   */
  wrongAnswer: {
    readonly request: RequestName;
    readonly operation: string;
    readonly isRead: boolean;
    readonly value: string | null;
  };
  /** `by` started a term that made a working leader step down, while `survivor` stayed the leader of the other run. */
  deposed: { readonly leader: ServerId; readonly by: ServerId; readonly survivor: ServerId };
}

export type RaftHarm = {
  [Type in keyof HarmFacts]: { readonly type: Type; readonly at: Microseconds } & HarmFacts[Type];
}[keyof HarmFacts];

/** Other protocols have their own safety properties, so their harm is just the violation. */
export type RunHarm =
  | RaftHarm
  | { readonly type: 'violation'; readonly at: Microseconds; readonly violation: Violation<string> };

/**
 * The most tangible consequence of the first safety violation between two times, or null if there's no violation. The
 * trace must have a safety monitor.
 */
export function findHarm(trace: Trace, from: Microseconds, until: Microseconds): RunHarm | null {
  const reached = replay(trace, from, until);
  const first = violationsOf(trace).find(({ at }) => at >= from && at <= reached);
  if (first === undefined) return null;
  if (!trace.kit.hasListing) return { type: 'violation', at: first.at, violation: first };
  const raft = trace as RaftTrace;
  if (first.property === 'electionSafety') return harmOf(raft, first);
  const end = replay(trace, from, Math.max(first.at, lastActionTime(trace.run)) + aftermathOf(trace));
  const applied = violationsOf(trace).find(
    ({ property, at, servers }) =>
      property === 'stateMachineSafety' && at >= from && at <= end && servers[0] !== servers[1],
  );
  return lostWrite(raft, from, end) ?? harmOf(raft, applied ?? first);
}

function writeOf({ command }: Entry): RequestName | null {
  if (command.type !== 'client' || isReadOperation(command.operation)) return null;
  return { client: command.client, serial: command.serial, text: formatOperation(command.operation) };
}

/** Whether a log has the write at any index, since a client's retry can put it back at another one. */
export function hasWrite(log: Log, { client, serial, text }: RequestName): boolean {
  for (let entry: Entry | null = log; entry !== null; entry = entry.previous) {
    const { command } = entry;
    if (command.type === 'client' && command.client === client && command.serial === serial)
      return formatOperation(command.operation) === text;
  }
  return false;
}

function holds(log: Log, entry: Entry): boolean {
  const present = entryAt(log, entry.index);
  return present?.term === entry.term && isSameCommand(present.command, entry.command);
}

function deletedEntries(before: Log, after: Log): Entry[] {
  const deleted: Entry[] = [];
  for (let entry = before; entry.previous !== null && !holds(after, entry); entry = entry.previous) deleted.push(entry);
  return deleted.reverse();
}

/** The first committed write whose last copy is deleted, and that isn't back by `end`. */
function lostWrite(trace: RaftTrace, from: Microseconds, end: Microseconds): RaftHarm | null {
  const serversAt = (time: Microseconds) => clusterAt(trace, time).hosts.map(({ server }) => server);
  const finalLogs = serversAt(end).map(({ log }) => log);
  const start = Math.max(0, from - 1);
  const logs = serversAt(start).map(({ log }) => log);
  /** The last entry that each leader committed in each of its terms. */
  const committed = new Map<string, Log | null>(
    serversAt(start).map(({ id, log, commitIndex }) => [`${id}`, entryAt(log, commitIndex)]),
  );
  for (const { at, server, before, after } of transitionsBetween(trace, start, end)) {
    if (server === null || before === null || after === null) continue;
    logs[server - 1] = after.log;
    if (after.role === 'leader' && after.commitIndex > before.commitIndex)
      committed.set(`${server} ${after.currentTerm}`, entryAt(after.log, after.commitIndex));
    for (const entry of deletedEntries(before.log, after.log)) {
      const write = writeOf(entry);
      if (write === null || ![...committed.values()].some((log) => log !== null && holds(log, entry))) continue;
      if ([...logs, ...finalLogs].some((log) => hasWrite(log, write))) continue;
      return { type: 'lostWrite', at, write, isByHand: isByHand(trace, write), index: entry.index, term: entry.term };
    }
  }
  return null;
}

/** Whether one of the run's actions sent the write. */
export const isByHand = (trace: RaftTrace, { client, serial }: RequestName): boolean =>
  trace.run.actions.some(
    ({ at, action }) =>
      action.type === 'clientRequest' &&
      action.client === client &&
      at <= trace.horizon &&
      transitionAt(trace, at)?.events.some((event) => event.type === 'invoke' && event.serial === serial),
  );

function harmOf(trace: RaftTrace, { property, at, servers, proof }: Violation<string>): RaftHarm {
  const steps = proof.filter(({ role }) => role !== 'wiped');
  const { server, term, index, entryTerm, operation, value } = steps[steps.length - 1];
  const writeIn = (step: ProofStep | undefined): string | null => {
    const log = step?.server ? clusterAt(trace, step.at).hosts[step.server - 1].server.log : null;
    const entry = log && entryAt(log, index);
    return (entry && writeOf(entry)?.text) ?? null;
  };
  switch (property) {
    case 'electionSafety':
      return { type: 'twoLeaders', at, servers: servers.toSorted(), term };
    case 'leaderCompleteness':
      return {
        type: 'missingEntry',
        at,
        leader: servers[1],
        index,
        write: writeIn(steps.find(({ role }) => role === 'committed')),
      };
    case 'stateMachineSafety': {
      const sides = steps.map((step) => ({ server: step.server ?? 0, write: writeIn(step) }));
      // A write says more than a no-op, so it comes first.
      const [one, other] = sides[0].write === null ? sides.toReversed() : sides;
      const isTwo = other !== undefined && other.server !== one.server;
      const otherWrite = other === undefined || other.write === one.write ? null : other.write;
      return { type: 'differentCommands', at, index, ...one, other: isTwo ? other.server : null, otherWrite };
    }
    case 'logMatching':
      return { type: 'differentLogs', at, servers: [...new Set(servers)], index, term: entryTerm };
    case 'leaderAppendOnly':
      return { type: 'leaderLosesEntries', at, leader: server ?? servers[0] };
    default: {
      const isRead = operation !== null && isReadOperation(operation);
      const text = operation === null ? '' : isRead ? operation.key : formatOperation(operation);
      const { client = 0, serial = 0 } = transitionAt(trace, at)?.events.find((event) => event.type === 'return') ?? {};
      const request = { client, serial, text: operation === null ? '' : formatOperation(operation) };
      return { type: 'wrongAnswer', at, request, operation: text, isRead, value };
    }
  }
}

/**
 * The first time that a working leader is forced to step down in one run while the other run keeps its leader. That's
 * the harm that PreVote and Sticky leader prevent.
 */
export function findDisruption(trace: Trace, other: Trace, from: Microseconds, until: Microseconds): RunHarm | null {
  const reached = Math.min(replay(trace, from, until), replay(other, from, until));
  const periods = trace.spans.flat();
  const ended = periods.filter(({ role, to }) => role === 'leader' && to >= from && to <= reached);
  for (const { server: leader, term, to: at } of ended.sort((a, b) => a.to - b.to)) {
    const { after, flight } = transitionAt(trace, at) ?? {};
    const newTerm = after?.currentTerm ?? 0;
    const candidates = periods.filter((one) => one.role === 'candidate' && one.term === newTerm && one.from < at);
    const by = (candidates.find(({ server }) => server === flight?.packet.from) ?? candidates[0])?.server;
    const isReplaced = periods.some((one) => one.role === 'leader' && one.term > term && one.from < at);
    if (newTerm <= term || by === undefined || isReplaced) continue;
    const survivor = ableLeaderOf(frameAt(other, at));
    if (survivor === undefined) continue;
    const later = at + timeoutAt(other, at);
    const { term: laterTerm } = frameAt(other, later).servers[survivor.id - 1];
    if (laterTerm === survivor.term) return { type: 'deposed', at, leader, by, survivor: survivor.id };
  }
  return null;
}
