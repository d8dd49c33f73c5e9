/** The small piece of bad luck that a near miss adds to a run, and how it differs from what really happened. */
import { entriesBetween, type Log, type ServerId } from '../../cluster-model';
import { isUpToDate } from '../../raft/log';
import { formatLinkTime, parseLinkTime } from '../../share/link-time-format';
import { type Action, lastActionTime, MILLISECOND, type Microseconds, type Run } from '../../sim';
import { frameAt } from '../frame-at';
import { ableLeaderOf, isUp, leadersOf, reachesMajority, talksTo } from '../reach';
import { clusterAt, extendTrace, transitionBefore, transitionsBetween } from '../trace-operations';
import type { RaftTrace, Trace } from '../trace-types';
import { aftermathOf, timeoutAt } from './replay';
import { type OtherRun, withSharedActions } from './shared-actions';

const MISHAP_TYPES = ['timeout', 'write', 'restart'] as const;

/** The server's election timer runs out, a client sends it a write, or it restarts. */
export interface Mishap {
  readonly type: (typeof MISHAP_TYPES)[number];
  readonly server: ServerId;
  readonly at: Microseconds;
}

/** The value of a link's `luck` field, such as `w4at500-t2at912.5`. */
export const formatLuck = (mishaps: readonly Mishap[]): string =>
  mishaps.map(({ type, server, at }) => `${type[0]}${server}at${formatLinkTime(at)}`).join('-');

export function parseLuck(text: string): Mishap[] | null {
  const mishaps: Mishap[] = [];
  for (const part of text.split('-')) {
    const [, letter, server, time = ''] = /^(.)([1-9])at(.+)$/.exec(part) ?? [];
    const at = parseLinkTime(time);
    const type = MISHAP_TYPES.find((one) => one[0] === letter);
    if (type === undefined || at === null || at <= (mishaps.at(-1)?.at ?? 0)) return null;
    mishaps.push({ type, server: Number(server), at });
  }
  return mishaps;
}

/** A write gets a value that the reader's own writes don't have, so that the captions can tell them apart. */
export function unluckyWrite({ actions }: Run) {
  const used = actions.flatMap(({ action }) =>
    action.type === 'clientRequest' && action.operation.type === 'put' ? action.operation.value : [],
  );
  let number = 1;
  while (used.includes(String(number))) number++;
  return { type: 'put', key: 'x', value: String(number) } as const;
}

/** The run with the mishaps added. The reader's later actions still happen. */
export function withBadLuck(trace: RaftTrace, mishaps: readonly Mishap[]): OtherRun {
  const { run } = trace;
  const added = mishaps.map(({ type, server, at }): { at: Microseconds; action: Action } => ({
    at,
    action:
      type === 'write'
        ? { type: 'clientRequest', client: 1, operation: unluckyWrite(run), to: server, once: true }
        : { type: type === 'timeout' ? 'expireTimer' : type, server },
  }));
  const all = [...run.actions, ...added].sort((a, b) => a.at - b.at);
  const next = all.indexOf(added[0]) + 1;
  return withSharedActions({ ...run, actions: all.slice(0, next) }, all.slice(next), run, trace, true);
}

/** The facts of each kind of near miss. In each, `server` is the one that has the bad luck. */
export interface LuckFacts {
  /** `rival` timed out while `left` remained on the server's timer. With bad luck, they time out together. */
  tie: { readonly rival: ServerId; readonly left: Microseconds; readonly hasWon: boolean };
  /** The server had fallen behind, and caught up before its timer ran out. With bad luck, it times out first. */
  behind: { readonly timeouts: number };
  /** The server missed nothing while it was away. With bad luck, it misses a write and times out when it's back. */
  absent: { readonly timeouts: number };
  /** The server stayed down. With bad luck, it restarts and times out, and first misses a write if it isn't behind. */
  down: { readonly timeouts: number; readonly missesWrite: boolean };
  /** The server was a leader without a majority, and got no writes. With bad luck, it gets one. */
  cutOff: object;
  /** `leader` was cut off too briefly for anyone to time out. With bad luck, the server and `rival` both do. */
  blip: { readonly rival: ServerId; readonly leader: ServerId };
}

export type LuckStory = {
  [Type in keyof LuckFacts]: { readonly type: Type; readonly server: ServerId } & LuckFacts[Type];
}[keyof LuckFacts];

/** The rule that each kind of bad luck puts to the test. */
export const TESTED_RULES = {
  tie: 'voteTwice',
  behind: 'noElectionRestriction',
  absent: 'noElectionRestriction',
  down: 'noElectionRestriction',
  cutOff: 'countSentAsAcked',
  blip: 'voteTwice',
} as const satisfies Record<LuckStory['type'], string>;

export type TestedRule = (typeof TESTED_RULES)[LuckStory['type']];

/** What the reader's run did instead of the mishaps, or null if they don't make up a near miss of this run. */
export function storyOf(trace: RaftTrace, mishaps: readonly Mishap[]): LuckStory | null {
  const { actions, config } = trace.run;
  const [first, last] = [mishaps[0], mishaps[mishaps.length - 1]];
  const isFree = ({ at }: Mishap) => actions.every((one) => one.at !== at);
  if ((config.groups ?? 1) > 1 || last.at > endOf(trace)) return null;
  if (!mishaps.every((one) => isFree(one) && one.server <= clusterAt(trace, one.at).hosts.length)) return null;
  const timeouts = mishaps.slice(first.type === 'write' ? 1 : 0);
  if (mishaps.some(({ type }) => type === 'restart')) return downOf(trace, first, timeouts);
  if (timeouts.length === 0) return isCutOffAndIdle(trace, first) ? { type: 'cutOff', server: first.server } : null;
  if (mishaps.length === 2 && first.type === 'timeout' && first.server !== last.server)
    return blipOf(trace, first, last);
  const { server, at } = timeouts[0];
  if (timeouts.length > 2 || timeouts.some((one) => one.type !== 'timeout' || one.server !== server)) return null;
  const { status, electionAt } = clusterAt(trace, at - 1).hosts[server - 1];
  if (status !== 'up') return null;
  const facts = { server, timeouts: timeouts.length };
  if (first.type === 'write') return missedNothing(trace, first, timeouts[0]) ? { type: 'absent', ...facts } : null;
  const rival = transitionBefore(trace, at);
  const isTie = mishaps.length === 1 && rival?.kind === 'electionTimeout' && at - rival.at < MILLISECOND;
  if (!isTie) return catchesUpInTime(trace, first) ? { type: 'behind', ...facts } : null;
  if (rival.server === null || rival.server === server || !Number.isFinite(electionAt)) return null;
  const hasWon = transitionsBetween(trace, at, at + timeoutAt(trace, at)).some(
    ({ server: id, after }) =>
      id === rival.server && after?.role === 'leader' && after.currentTerm === rival.after?.currentTerm,
  );
  return { type: 'tie', server, rival: rival.server, left: electionAt - rival.at, hasWon };
}

function downOf(trace: RaftTrace, first: Mishap, [restart, ...timeouts]: readonly Mishap[]): LuckStory | null {
  const { server } = restart;
  const isOwnTimeout = (one: Mishap) => one.type === 'timeout' && one.server === server;
  if (restart.type !== 'restart' || ![1, 2].includes(timeouts.length) || !timeouts.every(isOwnTimeout)) return null;
  const { status, server: state } = clusterAt(trace, first.at).hosts[server - 1];
  if (status !== 'crashed' || first.at < lastActionTime(trace.run)) return null;
  const missesWrite = first.type === 'write';
  const fits = missesWrite
    ? ableLeaderOf(frameAt(trace, first.at))?.id === first.server
    : !isLevelAt(trace, state.log, first.at);
  return fits ? { type: 'down', server, timeouts: timeouts.length, missesWrite } : null;
}

/** Whether a log is as up to date as every server's. */
const isLevelAt = (trace: RaftTrace, { term, index }: Log, time: Microseconds): boolean =>
  clusterAt(trace, time).hosts.every(({ server }) => isUpToDate(term, index, server.log));

function blipOf(trace: RaftTrace, first: Mishap, second: Mishap): LuckStory | null {
  const frame = frameAt(trace, first.at);
  const [leader] = leadersOf(frame);
  const isFollower = ({ server }: Mishap) => isUp(frame.servers[server - 1]) && server !== leader?.id;
  const isTogether = second.type === 'timeout' && second.at - first.at < MILLISECOND;
  if (!leader || reachesMajority(frame, leader) || !isTogether || ![first, second].every(isFollower)) return null;
  const since = trace.run.actions.findLast(({ at }) => at < first.at)?.at ?? 0;
  const back = trace.run.actions.find(({ at }) => at > first.at && ableLeaderOf(frameAt(trace, at))?.id === leader.id);
  if (!back || transitionsBetween(trace, since, back.at).some(({ kind }) => kind === 'electionTimeout')) return null;
  return { type: 'blip', server: second.server, rival: first.server, leader: leader.id };
}

function endOf(trace: RaftTrace): Microseconds {
  extendTrace(trace, lastActionTime(trace.run));
  return lastActionTime(trace.run) + aftermathOf(trace as Trace);
}

function isCutOffAndIdle(trace: RaftTrace, { server, at }: Mishap): boolean {
  const frame = frameAt(trace, at);
  const leader = frame.servers[server - 1];
  if (leader.role !== 'leader' || !isUp(leader) || reachesMajority(frame, leader)) return false;
  const later = transitionsBetween(trace, at, endOf(trace));
  const { log } =
    later.findLast(({ after }) => after?.role === 'leader' && after.currentTerm === leader.term)?.after ?? leader;
  return entriesBetween(log, leader.commitIndex + 1, log.index).every(({ command }) => command.type !== 'client');
}

function catchesUpInTime(trace: RaftTrace, timeout: Mishap): boolean {
  const logs = clusterAt(trace, timeout.at - 1).hosts.map(({ server }) => server.log);
  const hasCaughtUp = ({ term, index }: Log) => logs.every((log) => isUpToDate(term, index, log));
  const next = transitionsBetween(trace, timeout.at, endOf(trace)).find(
    ({ server, kind, after }) =>
      server === timeout.server && after !== null && (kind === 'electionTimeout' || hasCaughtUp(after.log)),
  );
  return !hasCaughtUp(logs[timeout.server - 1]) && next?.kind === 'deliver';
}

/** An entry that's still on its way to the server hasn't been missed, unless an earlier copy was lost. */
function missedNothing(trace: RaftTrace, write: Mishap, { server, at }: Mishap): boolean {
  const frame = frameAt(trace, write.at);
  const absent = frame.servers[server - 1];
  const isAway = !isUp(absent) || !(talksTo(frame, write.server, server) || reachesMajority(frame, absent));
  const { log } = absent;
  const next = transitionsBetween(trace, write.at, endOf(trace)).find(
    ({ flight }) =>
      flight?.packet.type === 'AppendEntries' && flight.packet.to === server && flight.packet.entries.length > 0,
  );
  const isOnItsWay =
    next?.after && next.at > at && isLevelAt(trace, log, write.at) && isLevelAt(trace, next.after.log, at - 1);
  return isAway && (isLevelAt(trace, log, at - 1) || Boolean(isOnItsWay)) && ableLeaderOf(frame)?.id === write.server;
}
