import type { Role, ServerId, Term } from '../../../engine/cluster-model';
import type { VoteTallyRow } from '../../../engine/trace/decision-evidence';
import type { Frame, ServerStateLabel, ServerView } from '../../../engine/trace/frame-types';
import {
  type JointConfigurationHalf,
  jointConfigurationHalfOf,
  type MembershipStatus,
  membershipStatusOf,
  voteTallyRowsOf,
} from './membership-status';

export interface StageServerState {
  readonly id: ServerId;
  readonly role: Role;
  readonly status: ServerView['status'];
  readonly term: Term;
  readonly votedFor: ServerId | null;
  readonly membership: MembershipStatus;
  /** Which halves of the leader's joint configuration include this server. */
  readonly half: JointConfigurationHalf;
  /**
   * The server's vote tally, with one row per configuration in which it needs a majority. For a leader in joint
   * consensus, it counts the replicas of the joint configuration entry instead. Null if there's no tally to show.
   */
  readonly ballots: readonly VoteTallyRow[] | null;
  /** The target of its leadership transfer, or null. */
  readonly handsOverTo: ServerId | null;
  readonly isolated: boolean;
  /** How many messages a paused server hasn't handled yet. */
  readonly waiting: number;
  readonly stateLabel: ServerStateLabel;
}

export function stageServerStateOf(view: ServerView, leader: ServerView | null, frame: Frame): StageServerState {
  const { id, role, status, term, votedFor, isolated } = view;
  return {
    id,
    role,
    status,
    term,
    votedFor,
    membership: membershipStatusOf(view, leader, frame),
    half: leader === null ? null : jointConfigurationHalfOf(leader.configuration, view.id),
    ballots: voteTallyRowsOf(view, frame),
    handsOverTo: view.leaderActivity?.transferTo ?? null,
    isolated,
    waiting: waitingAt(view),
    stateLabel: view.stateLabel,
  };
}

function waitingAt(view: ServerView): number {
  return view.status === 'paused' ? view.waiting : 0;
}
