import { isMember, type ServerId } from '../../engine/cluster-model';
import type { Frame } from '../../engine/trace/frame-types';
import { ableLeaderOf, isUp, leadersOf, talksTo } from '../../engine/trace/reach';
import { transitionsBetween } from '../../engine/trace/trace-operations';
import type { Trace } from '../../engine/trace/trace-types';
import { entryAtIndex } from '../../picture/logs/log-lookup';
import type { StageView } from '../../picture/stage/stage-view';
import { holds } from '../../steps/narration/writes';

/** In ordinary replication, a follower lags behind a commit by fewer flights than this. */
const USUAL_LAG = 3;

/** Whose nextIndex and matchIndex to draw: all followers of a selected leader, or else the ones that are catching up. */
export function trackedFollowers(trace: Trace, frame: Frame, selected: ServerId | null): StageView['tracked'] {
  const leader = leadersOf(frame).find(({ id }) => id === selected) ?? ableLeaderOf(frame);
  if (leader?.nextIndex == null) return undefined;
  const all = frame.servers.filter(({ id }) => id !== leader.id && isMember(leader.configuration, id));
  if (leader.id === selected) return { leader: leader.id, followers: all.map(({ id }) => id) };
  const lag = USUAL_LAG * frame.network.quality.latency.max;
  const recent = transitionsBetween(trace, Math.max(0, frame.time - 2 * lag), frame.time);
  const stateOf = (id: ServerId, ago: number) =>
    recent.find(({ server, at, before }) => server === id && before !== null && at > frame.time - ago)?.before;
  const goal = entryAtIndex(leader.log, stateOf(leader.id, 2 * lag)?.commitIndex ?? leader.commitIndex);
  if (goal === null) return undefined;
  // Looking at a slightly older log keeps the pointers up until the acknowledgment has moved them.
  const followers = all
    .filter(
      (one) => isUp(one) && talksTo(frame, leader.id, one.id) && !holds(stateOf(one.id, lag)?.log ?? one.log, goal),
    )
    .map(({ id }) => id);
  return followers.length === 0 ? undefined : { leader: leader.id, followers };
}
