import type { ServerId } from '../../../engine/cluster-model';
import type { Frame, ServerView } from '../../../engine/trace/frame-types';
import { leaderWhoseIndexesAreShown } from '../../primitives/geometry';
import {
  type JointConfigurationHalf,
  jointConfigurationHalfOf,
  type MembershipStatus,
  membershipStatusOf,
} from './membership-status';

/** A server, with its membership as the rest of the cluster sees it. */
export interface StageServerState extends Omit<ServerView, 'membership'> {
  readonly membership: MembershipStatus;
  /** Which halves of the leader's joint configuration include this server. */
  readonly half: JointConfigurationHalf;
  /** The target of its leadership transfer, or null. */
  readonly handsOverTo: ServerId | null;
}

export function stageServerStateOf(view: ServerView, frame: Frame): StageServerState {
  const leader = leaderWhoseIndexesAreShown(frame.servers, null);
  return {
    ...view,
    membership: membershipStatusOf(view, leader, frame),
    half: leader === null ? null : jointConfigurationHalfOf(leader.configuration, view.id),
    handsOverTo: view.leaderActivity?.transferTo ?? null,
    waiting: view.status === 'paused' ? view.waiting : 0,
  };
}

/** A server's own membership, except that it's a voter as soon as the leader counts it. */
export const countedMembershipOf = (view: ServerView, frame: Frame): ServerView['membership'] =>
  stageServerStateOf(view, frame).membership === 'voter' ? 'voter' : view.membership;
