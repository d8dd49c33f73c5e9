/** Narrates elections, and servers that keep starting them even though a majority can communicate. */

import { isMember, type ServerId, type Term } from '../../engine/cluster-model';
import { isOptionOn } from '../../engine/protocols/raft/effective-options';
import type { RaftOptions } from '../../engine/raft';
import { isUpToDate } from '../../engine/raft/log';
import { isLinkCut, isSlow, latencyAcross, type Microseconds } from '../../engine/sim';
import { actionsOfType } from '../../engine/trace/actions-of-type';
import type { Frame, ServerView } from '../../engine/trace/frame-types';
import { ableLeaderOf, hasMajority, isUp, reachesMajority, talksTo } from '../../engine/trace/reach';
import { hasAvailability, outageAt } from '../../engine/trace/service-record';
import { clusterAt, transitionAt, transitionsBetween } from '../../engine/trace/trace-operations';
import type { RaftTrace, Trace } from '../../engine/trace/trace-types';
import type { Situation, SituationOf } from '../../i18n/situation-text-params';
import { frameBeforeSpan } from './per-action';

/** The period in which each server was last the leader, newest term first. */
export const lastReigns = ({ spans }: Trace, { time }: Frame) =>
  spans
    .flatMap((own) => own.findLast(({ role, from }) => role === 'leader' && from <= time) ?? [])
    .sort((a, b) => b.term - a.term);

/**
 * The period in which a server first took a role in its current term. Pausing and resuming it start later periods.
 * Undefined if the server never had that role in this term, or began the run with it.
 */
export function firstSpan({ spans }: Trace, { id, term }: ServerView, role: ServerView['role']) {
  const own = spans[id - 1];
  const isIt = (at: number) => own[at]?.role === role && own[at].term === term;
  let at = own.findLastIndex((_, i) => isIt(i));
  while (isIt(at - 1)) at--;
  return at > 0 ? own[at] : undefined;
}

/**
 * The newest leader, if its latest change of state was to step down because of a higher term. `by` sent the message
 * that caused this.
 */
function lastDeposed(trace: Trace, frame: Frame) {
  const [reign] = lastReigns(trace, frame);
  const next = reign && trace.spans[reign.server - 1].findLast(({ from }) => from <= frame.time);
  if (next === undefined || next.from !== reign.to || next.term <= reign.term) return undefined;
  return {
    leader: reign.server,
    by: transitionAt(trace, next.from)?.flight?.packet.from,
    at: next.from,
    term: next.term,
  };
}

/** A server that keeps deposing leaders, or tries to. */
export const troublemaker = (trace: Trace, frame: Frame): SituationOf<'removed' | 'deaf'> | null =>
  removedServer(trace, frame) ?? deafServer(frame);

const protectsLeader = ({ options }: Frame): boolean => Boolean(options.preVote || options.stickyLeader);

const isHeard = ({ servers, network }: Frame, { id }: ServerView): boolean =>
  servers.some((other) => other.id !== id && isUp(other) && !isLinkCut(network, id, other.id));

function removedServer(trace: Trace, frame: Frame): SituationOf<'removed'> | null {
  const change = actionsOfType(trace.run, 'changeMembers').findLast(({ at }) => at <= frame.time);
  if (change === undefined || protectsLeader(frame)) return null;
  const newest = frame.servers.reduce((a, b) => (b.commitIndex > a.commitIndex ? b : a));
  if (newest.configurationIndex > newest.commitIndex) return null;
  const removed = frame.servers.find(
    (one) =>
      isUp(one) &&
      one.role !== 'leader' &&
      isHeard(frame, one) &&
      (isMember(one.configuration, one.id)
        ? one.configurationIndex < newest.configurationIndex
        : one.commitIndex < one.configurationIndex) &&
      !isMember(newest.configuration, one.id) &&
      trace.spans[one.id - 1].some(({ role, from }) => role === 'candidate' && from > change.at && from <= frame.time),
  );
  if (removed === undefined) return null;
  const last = lastDeposed(trace, frame);
  const deposed = last?.by === removed.id ? last.leader : undefined;
  return {
    type: 'removed',
    server: removed.id,
    deposed,
    hasEntry: !isMember(removed.configuration, removed.id),
    replayWith: 'stickyLeader',
  };
}

function deafServer(frame: Frame): SituationOf<'deaf'> | null {
  const up = frame.servers.filter(isUp);
  const deaf = up.find(
    (one) =>
      one.role.endsWith('candidate') &&
      !reachesMajority(frame, one) &&
      isHeard(frame, one) &&
      up.every((other) => other === one || isLinkCut(frame.network, other.id, one.id)),
  );
  if (deaf === undefined) return null;
  return { type: 'deaf', server: deaf.id, replayWith: protectsLeader(frame) ? undefined : 'noPreVote' };
}

/**
 * Whether a candidate's votes so far, plus any it could get from servers that pass `mayVote`, make a majority. By
 * default, those are the servers that it can reach now.
 */
const canWinWith = (
  { spans }: Trace,
  frame: Frame,
  candidate: ServerView,
  mayVote = (voter: ServerView) => isUp(voter) && talksTo(frame, candidate.id, voter.id),
): boolean =>
  hasMajority(frame, candidate, (voter) => {
    const vote = candidate.votes?.[voter.id - 1];
    if (voter.id === candidate.id) return true;
    if (candidate.role === 'candidate' && (vote === 'granted' || vote === 'granting')) return true;
    if (hasVoted(voter, candidate.term)) return voter.votedFor === candidate.id;
    // A voter that has moved on has forgotten its vote in this term, which may have gone to this candidate.
    if (voter.term > candidate.term)
      return spans[voter.id - 1].some(({ role, term }) => role === 'follower' && term === candidate.term);
    return mayVote(voter);
  });

const hasVoted = (voter: ServerView, term: Term): boolean => voter.term === term && voter.votedFor !== null;

/** Whether enough votes have been cast to elect one candidate, but they went to several and none of them can win. */
function isSplit(trace: Trace, frame: Frame, term: Term): boolean {
  const spanAs = (role: string, id: ServerId) =>
    trace.spans[id - 1].find((one) => one.role === role && one.term === term && one.from <= frame.time);
  const rivals = frame.servers.filter(({ id }) => spanAs('candidate', id));
  const isVoter = (one: ServerView) => isUp(one) && hasVoted(frame.servers[one.id - 1], term);
  // If no candidate could reach enough voters when it asked, the election failed for that reason.
  const askedMajority = ({ id }: ServerView) => {
    const candidacy = spanAs('candidate', id);
    const then = candidacy && frameBeforeSpan(trace, candidacy);
    return then !== undefined && reachesMajority(then, then.servers[id - 1], isVoter);
  };
  return (
    frame.options.off.length === 0 &&
    // With slow messages, every server times out before a request arrives, and a tie is only the symptom.
    !isSlow(frame) &&
    rivals.length > 1 &&
    rivals.some((one) => reachesMajority(frame, one, isVoter) && askedMajority(one)) &&
    rivals.every((one) => !spanAs('leader', one.id) && !canWinWith(trace, frame, { ...one, term }))
  );
}

/** Whether the vote in the term before was split when this server became a candidate. */
function followsTie(trace: Trace, server: ServerView): boolean {
  const candidacy = firstSpan(trace, server, 'candidate');
  return candidacy !== undefined && isSplit(trace, frameBeforeSpan(trace, candidacy), server.term - 1);
}

/** When a candidate was first denied a vote because of its log, if its log is all that keeps it from winning. */
function refusalOfStaleLog(trace: Trace, frame: Frame, stale: ServerView, since: Microseconds) {
  const { id, term, log } = stale;
  // A server that's down or cut off counts too, because it may come back before the term ends.
  const accepts = (voter: ServerView) => isUpToDate(log.term, log.index, voter.log);
  if (frame.options.off.length > 0 || !canWinWith(trace, frame, stale) || canWinWith(trace, frame, stale, accepts))
    return undefined;
  return transitionsBetween(trace, since, frame.time).find(
    ({ rules, flight, after }) =>
      rules.includes('refuseStaleLog') && flight?.packet.from === id && after?.currentTerm === term,
  )?.at;
}

/** Whether Sticky leader protects the working leader from this server, which a committed change has removed. */
export function isShutOut(frame: Frame, { id }: ServerView): boolean {
  const leader = isOptionOn(frame.options as RaftOptions, 'stickyLeader') ? ableLeaderOf(frame) : undefined;
  return leader !== undefined && leader.configurationIndex <= leader.commitIndex && !isMember(leader.configuration, id);
}

/**
 * The election in the newest term among the servers that can reach a majority. Null if there's none, or if a working
 * leader's term is at least that high.
 */
export function election(trace: Trace, frame: Frame): Situation | null {
  if (!frame.servers.some(({ role }) => role.endsWith('candidate'))) return null;
  const able = frame.servers.filter((one) => reachesMajority(frame, one) && !isShutOut(frame, one));
  const term = Math.max(...able.map((one) => one.term));
  const asking = able.filter((one) => one.role.endsWith('candidate') && one.term === term);
  if (asking.length === 0 || term <= (ableLeaderOf(frame)?.term ?? -1)) return null;
  const isPreVote = asking.every((one) => one.role === 'precandidate');
  const role = isPreVote ? 'precandidate' : 'candidate';
  const standing = frame.servers.filter((one) => isUp(one) && one.role === role && one.term === term);
  const candidates = standing.map(({ id }) => id);
  const beganAt = ({ id }: ServerView) => trace.spans[id - 1].findLast(({ from }) => from <= frame.time)?.from ?? 0;
  const [first] = asking.filter((one) => one.role === role).sort((a, b) => beganAt(a) - beganAt(b));
  const decidedAt = firstSpan(trace, first, role)?.from ?? beganAt(first);
  if (isPreVote) return { type: 'preVote', candidates, decidedAt: beganAt(first) };
  if (isSplit(trace, frame, term)) return { type: 'splitVote', term };
  const last = lastDeposed(trace, frame);
  const deposed = last?.term === term ? last.leader : undefined;
  const refusedAt = standing.length === 1 ? refusalOfStaleLog(trace, frame, first, decidedAt) : undefined;
  if (refusedAt !== undefined) return { type: 'staleCandidate', server: first.id, term, deposed, decidedAt: refusedAt };
  const isOver = (one: ServerView) =>
    one.writing === null && frame.time - beganAt(one) > 3 * latencyAcross(frame.network).max;
  if (standing.every(isOver)) return { type: 'awaitingVotes', candidates, term };
  return { type: 'election', candidates, term, deposed, isAfterTie: followsTie(trace, first), decidedAt };
}

/**
 * Detects that a follower has come back with a higher term than the leader's. This is narrated until the next election.
 *
 * @param before the cluster just before the reader's last action
 */
export function disruption(trace: Trace, frame: Frame, before: Frame): Situation | null {
  const leader = ableLeaderOf(before);
  if (leader === undefined) return null;
  const isInTouch = (one: Frame, id: ServerId) => isUp(one.servers[id - 1]) && talksTo(one, id, leader.id);
  const back = before.servers
    .filter(({ id, term }) => term > leader.term && !isInTouch(before, id) && isInTouch(frame, id))
    .map(({ id }) => id)
    .filter((id) => isMember(leader.configuration, id));
  if (back.length === 0) return null;
  if (ableLeaderOf(frame)?.term === leader.term)
    return { type: 'returning', server: back[0], term: frame.servers[back[0] - 1].term, leader: leader.id };
  const last = lastDeposed(trace, frame);
  const server = back.find((id) => id === last?.by);
  if (server === undefined || last?.leader !== leader.id) return null;
  const isSameReign = lastReigns(trace, frame)[0].term === leader.term;
  const replayWith = isOptionOn(frame.options as RaftOptions, 'preVote') ? undefined : 'noPreVote';
  return isSameReign ? { type: 'disrupted', server, leader: leader.id, decidedAt: last.at, replayWith } : null;
}

/**
 * The latest running server to become the working leader, or to step down because of a higher term, if that happened at
 * or after `since`.
 */
export function newCrown(trace: Trace, frame: Frame, since: Microseconds): Situation | null {
  let latest: Situation | null = null;
  for (const server of frame.servers.filter(isUp)) {
    const { id, term } = server;
    const spans = trace.spans[id - 1];
    const at = spans.findLastIndex(({ from }) => from <= frame.time);
    const [before, decidedAt] = [spans[at - 1], spans[at].from];
    if (before?.status !== 'up' || decidedAt < (latest?.decidedAt ?? since)) continue;
    if (before.role === 'leader' && term > before.term) latest = { type: 'deposed', server: id, term, decidedAt };
    else if (before.role !== 'leader' && server === ableLeaderOf(frame))
      latest = { type: 'elected', leader: { id, term }, isAfterTie: followsTie(trace, server), decidedAt };
  }
  return latest;
}

/** The end of the latest outage, if it ended at or after `since`. */
export function recovery(trace: Trace, frame: Frame, since: Microseconds): Situation | null {
  const { from = 0, before, after } = (hasAvailability(trace) && outageAt(trace, frame.time)) || {};
  if (!before || !after?.leader || after.from < since) return null;
  const leader = frame.servers[after.leader - 1];
  if (leader !== ableLeaderOf(frame) || leader.term !== after.term) return null;
  const isNew = after.term > before.term;
  const isAfterTie = isNew && followsTie(trace, leader);
  const decidedAt = isNew ? firstSpan(trace, leader, 'leader')?.from : undefined;
  // A leader counts as available during a transfer, although it rejects writes.
  const wasHandingOver =
    before.leader && clusterAt(trace as RaftTrace, from - 1).hosts[before.leader - 1].server.transfer;
  const lately = wasHandingOver ? transitionsBetween(trace, from - 2 * frame.timing.electionMax, from) : [];
  const began = lately.findLast(({ server, rules }) => server === before.leader && rules.includes('beginTransfer'));
  const lengths = { length: after.from - from, ...(began && { withTransfer: after.from - began.at }) };
  return { type: 'recovered', leader: leader.id, isNew, ...lengths, isAfterTie, decidedAt };
}
