/** Replays a run to find the harm that a reader would notice most. */

import { type Entry, entryAt, type Log } from '../../cluster-model';
import type { Violation } from '../../invariants/safety-property';
import { lastActionTime, type Microseconds } from '../../sim';
import { formatOperation, isReadOperation } from '../../sim/operation-text';
import { actionsOfType } from '../actions-of-type';
import { frameAt } from '../frame-at';
import { deletedEntries, harmOf, holdsEntry, type RaftHarm, type RequestName, type RunHarm } from '../harm';
import { ableLeaderOf } from '../reach';
import { clusterAt, transitionAt, transitionsBetween } from '../trace-operations';
import type { RaftTrace, Trace } from '../trace-types';
import { violationsOf } from '../trace-violations';
import { aftermathOf, replay, timeoutAt } from './replay';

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
  if (first.property === 'electionSafety') return namedHarm(raft, first);
  const end = replay(trace, from, Math.max(first.at, lastActionTime(trace.run)) + aftermathOf(trace));
  const applied = violationsOf(trace).find(
    ({ property, at, servers }) =>
      property === 'stateMachineSafety' && at >= from && at <= end && servers[0] !== servers[1],
  );
  return lostWrite(raft, from, end) ?? namedHarm(raft, applied ?? first);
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
      if (write === null || ![...committed.values()].some((log) => log !== null && holdsEntry(log, entry))) continue;
      if ([...logs, ...finalLogs].some((log) => hasWrite(log, write))) continue;
      return { type: 'lostWrite', at, write, isByHand: isByHand(trace, write), index: entry.index, term: entry.term };
    }
  }
  return null;
}

/** Whether one of the run's actions sent the write. */
export const isByHand = (trace: RaftTrace, { client, serial }: RequestName): boolean =>
  actionsOfType(trace.run, 'clientRequest').some(
    ({ at, action }) =>
      action.client === client &&
      at <= trace.horizon &&
      transitionAt(trace, at)?.events.some((event) => event.type === 'invoke' && event.serial === serial),
  );

function namedHarm(trace: RaftTrace, violation: Violation<string>): RunHarm {
  const harm = harmOf(violation, ({ server, at, index }) => {
    const entry = server === null ? null : entryAt(clusterAt(trace, at).hosts[server - 1].server.log, index);
    return (entry && writeOf(entry)?.text) ?? null;
  });
  // A violation of linearizability names only clients.
  const answerer = transitionAt(trace, violation.at)?.flight?.packet.from;
  return harm.type === 'wrongAnswer' && answerer ? { ...harm, servers: [answerer] } : harm;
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
