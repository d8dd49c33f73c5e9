import { isMember } from '../cluster-model';
import type { Action } from '../sim';
import type { Frame } from './frame-types';
import { hasMajority, isUp, leaderOrCandidate, leadersOf } from './reach';

/**
 * The classic partition, which leaves the leader in a minority. The leader keeps as many of its neighbors as the other
 * side can spare while still having a majority of running servers. Without a leader, a candidate or another server
 * takes its place.
 */
export function minorityPartition(frame: Frame): Extract<Action, { type: 'partition' }> {
  const { servers } = frame;
  const leader = leadersOf(frame)[0] ?? servers[leaderOrCandidate(frame) - 1];
  const minority = [leader.id];
  // With consecutive servers, a single line across the ring separates the two sides.
  const direction = leader.id * 2 > servers.length + 1 ? -1 : 1;
  for (let next = leader.id + direction; isMember(leader.configuration, next); next += direction) {
    if (!hasMajority(frame, leader, (other) => isUp(other) && other.id !== next && !minority.includes(other.id))) break;
    minority.push(next);
  }
  return { type: 'partition', groups: [minority.sort((a, b) => a - b)] };
}
