/** Elections, and why they fail or come again and again although a majority can talk. */
import { isMember } from '../../engine/cluster-model';
import type { RaftOptions } from '../../engine/raft';
import { isUpToDate } from '../../engine/raft/log';
import { type Action, defaultRunConfig, isLinkCut, type Microseconds } from '../../engine/sim';
import { actionsOfType } from '../../engine/trace/actions-of-type';
import type { Frame, ServerView } from '../../engine/trace/frame-types';
import { ableLeaderOf, hasMajority, isUp, leadersOf, reachesMajority, talksTo } from '../../engine/trace/reach';
import type { Trace } from '../../engine/trace/trace-types';
import type { Situation } from '../../i18n/situation-text-params';
import { causeOfElection, deposedBy, failureOf, isSlow, spansIn } from './election-causes';

/** A server that keeps deposing leaders, or tries to. */
export const troublemaker = (trace: Trace, frame: Frame): Situation | null =>
  removedServer(trace, frame) ?? deafServer(frame);

const turnOn = ({ options }: Frame, option: 'preVote' | 'stickyLeader'): Action => ({
  type: 'setOptions',
  options: { ...options, [option]: true } as RaftOptions,
});

const isBehind = ({ log }: ServerView, other: ServerView): boolean => !isUpToDate(log.term, log.index, other.log);

const protectsLeader = ({ options }: Frame): boolean => Boolean(options.preVote || options.stickyLeader);

const isHeard = ({ servers, network }: Frame, { id }: ServerView): boolean =>
  servers.some((other) => other.id !== id && isUp(other) && !isLinkCut(network, id, other.id));

function removedServer(trace: Trace, frame: Frame): Situation | null {
  const { spans, run } = trace;
  const change = actionsOfType(run, 'changeMembers').findLast(({ at }) => at <= frame.time);
  const newest = frame.servers.reduce((a, b) => (b.commitIndex > a.commitIndex ? b : a));
  if (change === undefined || protectsLeader(frame) || newest.configurationIndex > newest.commitIndex) return null;
  const removed = frame.servers.find(
    (one) =>
      isUp(one) &&
      isHeard(frame, one) &&
      isMember(one.configuration, one.id) &&
      one.configurationIndex < newest.configurationIndex &&
      !isMember(newest.configuration, one.id) &&
      spans[one.id - 1].some(({ role, from }) => role === 'candidate' && from > change.at && from <= frame.time),
  );
  if (removed === undefined) return null;
  const deposed = deposedBy(trace, frame, removed.id);
  return { type: 'removed', server: removed.id, deposed, remedy: turnOn(frame, 'stickyLeader') };
}

function deafServer(frame: Frame): Situation | null {
  const up = frame.servers.filter(isUp);
  const deaf = up.find(
    (one) =>
      one.membership === 'voter' &&
      one.role !== 'leader' &&
      !reachesMajority(frame, one) &&
      isHeard(frame, one) &&
      up.every((other) => other === one || isLinkCut(frame.network, other.id, one.id)),
  );
  if (deaf === undefined) return null;
  return { type: 'deaf', server: deaf.id, remedy: protectsLeader(frame) ? undefined : turnOn(frame, 'preVote') };
}

/** The only pair of running servers that cannot talk. */
export function brokenLink(frame: Frame): Situation | null {
  const up = frame.servers.filter(isUp).map(({ id }) => id);
  const cuts = up.flatMap((from) =>
    up.filter((to) => to !== from && isLinkCut(frame.network, from, to)).map((to) => ({ from, to })),
  );
  if (new Set(cuts.flatMap(({ from, to }) => [from, to])).size !== 2) return null;
  const unled = cuts.find(({ from }) => from === leadersOf(frame)[0]?.id)?.to ?? null;
  return { type: 'brokenLink', ...cuts[0], isOneWay: cuts.length === 1, unled };
}

/** Whether the votes that it has been given, and those of the voters that `mayVote`, are a majority. */
const canWinWith = (frame: Frame, candidate: ServerView, mayVote: (voter: ServerView) => boolean): boolean =>
  hasMajority(frame, candidate, (voter) => {
    const vote = candidate.votes?.[voter.id - 1];
    if (vote === 'granted' || vote === 'granting') return true;
    if (voter.term === candidate.term && voter.votedFor === candidate.id) return true;
    return isUp(voter) && talksTo(frame, candidate.id, voter.id) && mayVote(voter);
  });

function staleCandidate(trace: Trace, frame: Frame, stale: ServerView): Situation | null {
  const isRefused = stale.votes?.some((vote) => vote === 'refusing' || vote === 'refused');
  if (!isRefused || canWinWith(frame, stale, (voter) => !isBehind(stale, voter))) return null;
  const ahead = frame.servers.filter(
    (one) => isUp(one) && isMember(stale.configuration, one.id) && isBehind(stale, one),
  );
  const { id: server, term } = stale;
  return {
    type: 'staleCandidate',
    server,
    term,
    ahead: ahead.map(({ id }) => id),
    deposed: deposedBy(trace, frame, server),
  };
}

/** The election in the newest term, among servers that reach a majority and have no newer leader. */
export function election(trace: Trace, frame: Frame): Situation | null {
  const led = ableLeaderOf(frame)?.term ?? -1;
  const able = frame.servers.filter((one) => reachesMajority(frame, one));
  const term = Math.max(...able.map((one) => one.term));
  const asking = (role: ServerView['role']) =>
    able.filter((one) => one.role === role && one.term > led && one.term === term);
  const isPreVote = asking('candidate').length === 0;
  const standing = asking(isPreVote ? 'precandidate' : 'candidate');
  if (standing.length === 0) return null;
  const candidates = standing.map(({ id }) => id);
  const cause = isPreVote ? null : causeOfElection(trace, frame, term);
  if (cause === 'slow' && led < 0) return { type: 'tooSlow', remedy: usualNetwork(frame) };
  if (!isPreVote && frame.options.off.length === 0) {
    const stale = standing.length === 1 ? staleCandidate(trace, frame, standing[0]) : null;
    if (stale !== null) return stale;
    const isUndecided = (voter: ServerView) => voter.term < term || (voter.term === term && voter.votedFor === null);
    const isOpen = standing.some((one) => canWinWith(frame, one, isUndecided));
    if (standing.length > 1 && !isOpen && failureOf(trace, frame, term) === 'split')
      return { type: 'splitVote', term, candidates };
  }
  const deposed = cause === null && !isPreVote ? deposedBy(trace, frame, candidates[0]) : undefined;
  // That the leader has crashed since then matters more than why the election began.
  const [before] = cause === null ? [] : spansIn(trace, frame, 'leader', term - 1);
  const fallen = before && frame.servers[before.server - 1].status === 'crashed' ? before.server : undefined;
  return { type: 'election', candidates, term, isPreVote, cause: cause === 'slow' ? null : cause, deposed, fallen };
}

/** Gives messages their usual speed back, unless the timeouts are too short for that, too. */
export function usualNetwork(frame: Frame): Action | undefined {
  const quality = { ...frame.network.quality, latency: defaultRunConfig().network.latency };
  return isSlow({ ...frame, network: { ...frame.network, quality } }) ? undefined : { type: 'setNetwork', quality };
}

/** The situation if a server has become leader, or has stepped down, since an instant. */
export function newCrown(trace: Trace, frame: Frame, since: Microseconds): Situation | null {
  const leader = ableLeaderOf(frame);
  for (const server of frame.servers.filter(isUp)) {
    const spans = trace.spans[server.id - 1];
    const at = spans.findLastIndex(({ from }) => from <= frame.time);
    const before = spans[at - 1];
    if (before === undefined || spans[at].from < since || before.status !== 'up') continue;
    if (before.role === 'leader' && server.term > before.term)
      return { type: 'deposed', server: server.id, term: server.term };
    if (server === leader && before.role !== 'leader') {
      const { id, term } = leader;
      return { type: 'elected', leader: { id, term }, isAfterTie: failureOf(trace, frame, term - 1) === 'split' };
    }
  }
  return null;
}
