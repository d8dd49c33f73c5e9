/**
 * Reads that bypass the log (D§6.4). A leader stamps its requests with its clock, and responses repeat the stamp. The
 * latest stamp that a majority has answered is a time at which it was certainly still the leader. Both ReadIndex and
 * leases rely on that time.
 */
import type { ClientCommand } from './command';
import type { ServerId } from './configuration';
import type { EffectSink } from './effects';
import type { ReadIndex, ReadIndexResponse } from './message';
import { isRuleDisabled, type RaftOptions } from './options';
import { lastQuorumConfirmedStamp, sendHeartbeats } from './send-entries';
import { type FollowerRead, hasCommittedOwnTerm, type PendingRead, type RaftServer } from './server';

/** The index of a read that arrived before the leader knew which entries are committed. */
const UNKNOWN = -1;

/** Largest clock drift that a lease tolerates, as a fraction. */
const DRIFT = 0.1;

/**
 * A follower waits this many minimum election timeouts for a ReadIndex. With the default timing, that's as long as a
 * client waits for an answer.
 */
const ABANDON_AFTER_TIMEOUTS = 20;

export function handleRead(server: RaftServer, command: ClientCommand, out: EffectSink): void {
  const mode = command.operation.type === 'read' ? command.operation.mode : 'readIndex';
  if (mode === 'stale') {
    out.rule('readStale');
    out.respond({ type: 'read', command });
  } else if (server.role === 'follower' && server.options.followerReads && server.leader !== null) {
    askReadIndex(server, server.leader, command, out);
  } else if (server.role !== 'leader') {
    out.rule('redirectClient');
    out.respond({ type: 'redirect', command, leader: server.leader });
  } else if (isRuleDisabled(server.options, 'readLocal')) {
    out.respond({ type: 'read', command });
  } else if (mode === 'lease' && hasLease(server)) {
    out.rule('readByLease');
    out.respond({ type: 'read', command });
  } else {
    queueRead(server, command, out);
  }
}

/** Queues the read until a new round of heartbeats confirms the leader (D§6.4). */
function queueRead(server: RaftServer, command: ClientCommand, out: EffectSink): void {
  const waiting = server.reads.some((read) => 'command' in read && isSame(read.command, command));
  if (waiting) {
    out.rule('awaitRead');
    return;
  }
  out.rule('beginRead');
  confirmFor(server, { command }, out);
}

function confirmFor(
  server: RaftServer,
  read: Pick<PendingRead, 'command'> | Pick<FollowerRead, 'request'>,
  out: EffectSink,
): void {
  if (!knowsCommitted(server)) out.rule('readAwaitsOwnTerm');
  sendHeartbeats(server, out);
  server.reads.push({ ...read, index: knowsCommitted(server) ? server.commitIndex : UNKNOWN, stamp: server.stamp });
  answerLeaderReads(server, out);
}

// Reads that followers answer: the leader says how far they must have applied the log (end of D§6.4).

function askReadIndex(server: RaftServer, leader: ServerId, command: ClientCommand, out: EffectSink): void {
  out.rule('askReadIndex');
  const { client, serial, oldest } = command;
  const isOver = (read: RaftServer['reads'][number]) =>
    'command' in read &&
    read.command.client === client &&
    (read.command.serial < oldest || isSame(read.command, command));
  server.reads = [...server.reads.filter((read) => !isOver(read)), { command, index: UNKNOWN, stamp: server.clock }];
  out.send({ type: 'ReadIndex', id: 0, from: server.id, to: leader, term: server.currentTerm, client, serial });
}

export function handleReadIndex(server: RaftServer, request: ReadIndex, out: EffectSink): void {
  if (server.role !== 'leader') return;
  out.rule('noteReadIndex');
  confirmFor(server, { request }, out);
}

export function handleReadIndexResponse(server: RaftServer, response: ReadIndexResponse, out: EffectSink): void {
  const { readIndex: index } = response;
  const isAwaited = (read: RaftServer['reads'][number]) =>
    'command' in read && read.index === UNKNOWN && isSame(read.command, response);
  if (server.role === 'leader' || !server.reads.some(isAwaited)) {
    out.rule('ignoreStaleResponse');
    return;
  }
  server.reads = server.reads.map((read) => (isAwaited(read) ? { ...read, index } : read));
  answerFollowerReads(server, out);
}

/**
 * Drops the reads whose ReadIndex never came, because the request or its response was lost. The follower doesn't ask
 * again, since retrying is the client's job.
 */
export function abandonFollowerReads(server: RaftServer, out: EffectSink): void {
  const oldest = server.clock - ABANDON_AFTER_TIMEOUTS * server.electionMin;
  const remaining = server.reads.filter(({ index, stamp }) => index !== UNKNOWN || stamp > oldest);
  if (remaining.length === server.reads.length) return;
  out.rule('abandonRead');
  server.reads = remaining;
}

/** Answers a follower's reads whose index is applied. */
export function answerFollowerReads(server: RaftServer, out: EffectSink): void {
  const isReady = ({ index }: { readonly index: number }) => index !== UNKNOWN && index <= server.lastApplied;
  const ready = server.reads.filter(isReady);
  if (ready.length === 0) return;
  server.reads = server.reads.filter((read) => !isReady(read));
  out.rule('followerRead');
  for (const read of ready) if ('command' in read) out.respond({ type: 'read', command: read.command });
}

/**
 * A new leader has all committed entries, but knows which they are only after committing one of its own (§8, D§6.4).
 */
function knowsCommitted(server: RaftServer): boolean {
  return hasCommittedOwnTerm(server) || isRuleDisabled(server.options, 'readNoNoop');
}

/** Answers the reads confirmed by a majority whose index is applied. */
export function answerLeaderReads(server: RaftServer, out: EffectSink): void {
  if (server.reads.length === 0) return;
  if (knowsCommitted(server)) server.reads = server.reads.map((read) => withIndex(read, server.commitIndex));
  const confirmed = lastQuorumConfirmedStamp(server);
  const waiting: RaftServer['reads'] = [];
  for (const read of server.reads) {
    if (read.index === UNKNOWN || read.stamp > confirmed || read.index > server.lastApplied) {
      waiting.push(read);
    } else if ('command' in read) {
      out.rule('serveRead');
      out.respond({ type: 'read', command: read.command });
    } else {
      out.rule('sendReadIndex');
      const { id: re, from: to, client, serial } = read.request;
      const { id: from, currentTerm: term } = server;
      out.send({ type: 'ReadIndexResponse', id: 0, from, to, term, client, serial, readIndex: read.index, re });
    }
  }
  server.reads = waiting;
}

const withIndex = <Read extends { readonly index: number }>(read: Read, index: number): Read =>
  read.index === UNKNOWN ? { ...read, index } : read;

/**
 * Whether the leader may answer reads without asking a majority (D§6.4.1).
 *
 * No other server can win before the voters that responded are free to vote again, minus clock drift. This requires
 * voters that ignore vote requests while a leader is alive. A leadership transfer ends the lease; once TimeoutNow was
 * sent it ends for the whole term, because that server's vote requests are not ignored, however late they come.
 *
 * @param clock the server's own clock, in microseconds
 */
export const hasLease = (server: RaftServer, clock = server.clock): boolean => leaseLeft(server, clock) > 0;

/** For how much longer, by the server's own clock; 0 or less if it has no lease. */
export function leaseLeft(server: RaftServer, clock: number): number {
  const { options, electionMin, transfer, toldToStand } = server;
  if (!options.stickyLeader || !knowsCommitted(server)) return 0;
  const careless = isRuleDisabled(options, 'leaseDrift');
  if ((transfer !== null || toldToStand) && !careless) return 0;
  const length = careless ? electionMin : electionMin * (1 - DRIFT);
  const confirmed = lastQuorumConfirmedStamp(server);
  return confirmed >= server.leaseFrom ? length - (clock - confirmed) : 0;
}

/**
 * Changes options and the minimum election timeout of a running server. Voters acknowledged the leader under the old
 * settings, so if they have to wait longer from now on, a lease needs new responses (D§6.4.1).
 *
 * @param electionMin in microseconds
 * @param clock the server's own clock, in microseconds
 */
export function changeServerSettings(
  server: RaftServer,
  options: RaftOptions,
  electionMin: number,
  clock: number,
): void {
  const held = server.options.stickyLeader && !isRuleDisabled(server.options, 'noPreVote');
  if (!held || electionMin > server.electionMin) server.leaseFrom = Math.max(clock, server.stamp + 1);
  server.options = options;
  server.electionMin = electionMin;
}

type ReadName = Pick<ClientCommand, 'client' | 'serial'>;

const isSame = (one: ReadName, other: ReadName): boolean => one.client === other.client && one.serial === other.serial;
