/** Why an election began or failed. Each cause is read from the instant at which it acted, not from the present. */
import { greatest } from 'd3';
import type { ServerId, Term } from '../../engine/cluster-model';
import { isUpToDate } from '../../engine/raft/log';
import { isServerToServerPacket, type Microseconds } from '../../engine/sim';
import type { Frame } from '../../engine/trace/frame-types';
import { ableLeaderOf, hasMajority, isUp, reachesMajority, talksTo } from '../../engine/trace/reach';
import { transitionAt, transitionsBetween } from '../../engine/trace/trace-operations';
import type { ServerRolePeriod, Trace } from '../../engine/trace/trace-types';
import type { ElectionCause, Situation } from '../../i18n/situation-text-params';
import { frameBeforeSpan } from './per-action';

/** A timeout that's short but not rare. In a very wide range, hardly any server draws the minimum. */
export const shortTimeoutOf = ({ timing }: Frame): Microseconds => Math.max(timing.electionMin, timing.electionMax / 4);

/** Whether an average round trip takes longer than a short timeout. */
export function isSlow(frame: Frame): boolean {
  const { min, max } = frame.network.quality.latency;
  return min + max >= shortTimeoutOf(frame);
}

export const losesEverything = ({ network }: Frame): boolean =>
  [network.quality, ...Object.values(network.links)].every((link) => link == null || link.loss === 1_000_000);

/** Those who have had a role in a term, in order of time. */
export const spansIn = ({ spans }: Trace, { time }: Frame, role: ServerRolePeriod['role'], term: Term) =>
  spans
    .flatMap((own) => own.filter((one) => one.role === role && one.term === term))
    .filter(({ status, from }) => status === 'up' && from <= time)
    .sort((a, b) => a.from - b.from);

function couldWin(trace: Trace, candidacy: ServerRolePeriod): boolean {
  const then = frameBeforeSpan(trace, candidacy);
  const server = then.servers[candidacy.server - 1];
  return server !== undefined && reachesMajority(then, server);
}

/** The messages between servers that were lost by chance or by hand. */
const lostBetween = (trace: Trace, from: Microseconds, to: Microseconds) =>
  transitionsBetween(trace, Math.max(0, from), to)
    .flatMap(({ events }) => events)
    .flatMap((event) =>
      event.type === 'lose' && ['loss', 'dropped'].includes(event.reason) && isServerToServerPacket(event.flight.packet)
        ? [event.flight.packet]
        : [],
    );

/** Why nobody has won a term; null if somebody has, or if the candidates were simply cut off or behind. */
export function failureOf(trace: Trace, frame: Frame, term: Term): 'split' | 'slow' | 'lostVotes' | null {
  if (spansIn(trace, frame, 'leader', term).length > 0) return null;
  const able = spansIn(trace, frame, 'candidate', term).filter((one) => couldWin(trace, one));
  if (able.length === 0) return null;
  const { from } = able[0];
  const then = frameBeforeSpan(trace, able[0]);
  if (losesEverything(then)) return 'lostVotes';
  if (isSlow(then) || isSlow(frame)) return isSlow(then) && isSlow(frame) ? 'slow' : null;
  const counted = Math.min(frame.time, from + then.timing.electionMin);
  const isVote = (mark: string) => mark === 'vote' || mark === 'granted';
  // With enough rivals, who vote for themselves, nobody would have won without the loss either.
  const hasVotersEnough = ({ server }: ServerRolePeriod) => {
    const own = then.servers[server - 1];
    return (
      own !== undefined && hasMajority(then, own, ({ id }) => id === server || able.every((one) => one.server !== id))
    );
  };
  const isVoteLost = lostBetween(trace, from, counted).some((one) => isVote(trace.kit.appearanceOf(one).mark));
  if (isVoteLost && able.some(hasVotersEnough)) return 'lostVotes';
  const isDisturbed = trace.run.actions.some(
    ({ at, action }) => from < at && at <= counted && action.type !== 'clientRequest' && action.type !== 'expireTimer',
  );
  // Candidates whose logs are behind would have lost without a rival, too.
  const isElectable = ({ server }: ServerRolePeriod) => {
    const own = then.servers[server - 1];
    return own !== undefined && hasMajority(then, own, ({ log }) => isUpToDate(own.log.term, own.log.index, log));
  };
  return able.length > 1 && able.some(isElectable) && !isDisturbed ? 'split' : null;
}

/** Why the first candidate of a term timed out although there was a leader, or else why the term before failed. */
export function causeOfElection(trace: Trace, frame: Frame, term: Term): ElectionCause | 'slow' | null {
  const first = spansIn(trace, frame, 'candidate', term).find((one) => couldWin(trace, one));
  if (first === undefined) return null;
  const then = frameBeforeSpan(trace, first);
  const leader = ableLeaderOf(then);
  if (leader === undefined) return failureOf(trace, frame, term - 1);
  if (transitionAt(trace, first.from)?.kind !== 'electionTimeout' || leader.term !== term - 1) return null;
  if (!talksTo(then, leader.id, first.server)) return talksTo(frame, leader.id, first.server) ? null : 'cutLink';
  const lost = lostBetween(trace, first.from - then.timing.electionMax, first.from);
  if (lost.some(({ from, to }) => from === leader.id && to === first.server)) return 'lostHeartbeats';
  const longestGap = then.network.quality.latency.max + then.timing.heartbeat;
  return longestGap > then.timing.electionMin ? 'lateHeartbeats' : null;
}

/** The last leader, if it has stepped down for an election that a server began, in the term that it is still in. */
export function deposedBy(trace: Trace, frame: Frame, server: ServerId): ServerId | undefined {
  const reigns = trace.spans.flat().filter(({ role, from }) => role === 'leader' && from <= frame.time);
  const last = greatest(reigns.toReversed(), ({ term }) => term);
  const next = last && trace.spans[last.server - 1].find(({ from }) => from > last.from && from <= frame.time);
  if (last === undefined || next?.status !== 'up' || next.term <= last.term || last.server === server) return undefined;
  const isNews = isUp(frame.servers[last.server - 1]) && frame.servers[last.server - 1].term === next.term;
  return isNews && spansIn(trace, frame, 'candidate', next.term)[0]?.server === server ? last.server : undefined;
}

/** Whether a server got to a term by elections that it held while it was cut off from a working leader. */
function climbedAlone(trace: Trace, { time }: Frame, server: ServerId, term: Term): boolean {
  const stood = trace.spans[server - 1].filter(
    (one) => one.role === 'candidate' && one.from <= time && (one.term === term || one.term === term - 1),
  );
  return (
    stood.at(-1)?.term === term &&
    stood.some((one) => !couldWin(trace, one) && ableLeaderOf(frameBeforeSpan(trace, one)) !== undefined)
  );
}

/** A follower is back from behind a cut, and its term deposes the leader. Told until the next election. */
export function disruption(trace: Trace, frame: Frame): Situation | null {
  const term = Math.max(...frame.servers.filter(isUp).map((one) => one.term));
  const leader = ableLeaderOf(frame);
  if (spansIn(trace, frame, 'leader', term).length > 0) return null;
  const back = frame.servers.find(
    (one) => one.term === term && reachesMajority(frame, one) && climbedAlone(trace, frame, one.id, term),
  );
  if (back === undefined) return null;
  if (leader !== undefined)
    return talksTo(frame, back.id, leader.id) ? { type: 'returning', server: back.id, term, leader: leader.id } : null;
  const deposed = frame.servers.find(({ id }) => {
    const [before, now] = trace.spans[id - 1].filter(({ from }) => from <= frame.time).slice(-2);
    if (now?.term !== term || now.status !== 'up' || before.role !== 'leader' || before.status !== 'up') return false;
    const then = frameBeforeSpan(trace, now);
    return reachesMajority(then, then.servers[id - 1]);
  });
  return deposed === undefined ? null : { type: 'disrupted', server: back.id, leader: deposed.id };
}
