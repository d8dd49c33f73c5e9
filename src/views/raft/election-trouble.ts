/** Why elections fail, or come again and again, although a majority can talk. */
import { isMember } from '../../engine/cluster-model';
import { isUpToDate } from '../../engine/raft/log';
import { isLinkCut, type Microseconds } from '../../engine/sim';
import type { Frame, ServerView } from '../../engine/trace/frame-types';
import type { Trace } from '../../engine/trace/trace-types';
import type { Situation } from '../../i18n/situation-text-params';
import { hasMajority, isUp, leadersOf, reachesMajority, talksTo } from './reach';

/** A lasting cause comes before the single elections that it spoils. */
export const electionTrouble = (trace: Trace, frame: Frame, since: Microseconds): Situation | null =>
  removedServer(trace, frame) ??
  deafServer(frame) ??
  brokenLink(frame) ??
  staleCandidate(frame) ??
  splitVote(trace, frame, since);

const isBehind = ({ log }: ServerView, other: ServerView): boolean => !isUpToDate(log.term, log.index, other.log);

const protectsLeader = ({ options }: Frame): boolean => Boolean(options.preVote || options.stickyLeader);

const isHeard = ({ servers, network }: Frame, { id }: ServerView): boolean =>
  servers.some((other) => other.id !== id && isUp(other) && !isLinkCut(network, id, other.id));

function removedServer({ spans, run }: Trace, frame: Frame): Situation | null {
  const change = run.actions.findLast(({ at, action }) => at <= frame.time && action.type === 'changeMembers');
  const newest = frame.servers.reduce((a, b) => (b.commitIndex > a.commitIndex ? b : a));
  if (change === undefined || protectsLeader(frame) || newest.configurationIndex > newest.commitIndex) return null;
  const removed = frame.servers.find(
    (one) =>
      isUp(one) &&
      isHeard(frame, one) &&
      one.configurationIndex < newest.configurationIndex &&
      !isMember(newest.configuration, one.id) &&
      spans[one.id - 1].some(({ role, from }) => role === 'candidate' && from > change.at && from <= frame.time),
  );
  return removed === undefined ? null : { type: 'removed', server: removed.id };
}

function deafServer(frame: Frame): Situation | null {
  const up = frame.servers.filter(isUp);
  const deaf = up.find(
    (one) =>
      one.membership === 'voter' &&
      !reachesMajority(frame, one) &&
      isHeard(frame, one) &&
      up.every((other) => other === one || isLinkCut(frame.network, other.id, one.id)),
  );
  return deaf === undefined ? null : { type: 'deaf', server: deaf.id, disrupts: !protectsLeader(frame) };
}

/** The only pair of running servers that cannot talk. */
function brokenLink(frame: Frame): Situation | null {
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

function staleCandidate(frame: Frame): Situation | null {
  const stale = frame.servers.find(
    (one) =>
      one.role === 'candidate' &&
      reachesMajority(frame, one) &&
      one.votes?.some((vote) => vote === 'refusing' || vote === 'refused') &&
      !canWinWith(frame, one, (voter) => !isBehind(one, voter)),
  );
  if (stale === undefined) return null;
  const ahead = frame.servers.filter(
    (one) => isUp(one) && isMember(stale.configuration, one.id) && isBehind(stale, one),
  );
  return { type: 'staleCandidate', server: stale.id, term: stale.term, ahead: ahead.map(({ id }) => id) };
}

/** The latest term since an instant in which several servers stood and none can win, unless two leaders came after it. */
function splitVote(trace: Trace, frame: Frame, since: Microseconds): Situation | null {
  const spans = trace.spans.flat().filter(({ from, status }) => from <= frame.time && status === 'up');
  const stood = spans.filter(
    ({ role, from, server }) =>
      role === 'candidate' && from >= since && reachesMajority(frame, frame.servers[server - 1]),
  );
  for (const term of [...new Set(stood.map((span) => span.term))].sort((a, b) => b - a)) {
    const candidates = [...new Set(stood.filter((span) => span.term === term).map(({ server }) => server))];
    const [won, ...others] = spans.filter((span) => span.role === 'leader' && span.term >= term);
    if (others.some((other) => other.term !== won.term)) return null;
    if (candidates.length < 2 || won?.term === term) continue;
    const standing = frame.servers.filter((one) => one.role === 'candidate' && one.term === term);
    const isUndecided = (voter: ServerView) => voter.term < term || (voter.term === term && voter.votedFor === null);
    if (standing.some((one) => canWinWith(frame, one, isUndecided))) continue;
    const isOver = won !== undefined || candidates.some((id) => !standing.includes(frame.servers[id - 1]));
    const winner = won === undefined ? null : { id: won.server, term: won.term };
    return { type: 'splitVote', isOver, term, candidates, winner };
  }
  return null;
}
