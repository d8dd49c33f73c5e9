/** All facts that texts can use. 0, an empty list and '' mean "not applicable". */

import type { Configuration, Operation, Role, ServerId, Term } from '../../cluster-model';
import type { DecisionAnswer, RuleSwitch } from '../../raft';
import type {
  AnyCluster,
  AnyTransition,
  DurationRange,
  LinkQuality,
  MessageLossReason,
  Microseconds,
  Packet,
  ProbabilityPpm,
  Timing,
} from '../../sim';
import { formatOperation } from '../../sim/operation-text';
import { clientRequestUpdate } from './detect-server-changes';

export interface TransitionFacts {
  /** The server that acts, or that an action applies to. For a message that's lost or has to wait, it's the sender. */
  readonly server: ServerId;
  /** The server at the other end of the message or link. */
  readonly other: ServerId;
  /** The servers that `server` sends messages to. */
  readonly others: readonly ServerId[];
  /** The server's term after the transition, and before it. */
  readonly term: Term;
  readonly oldTerm: Term;
  /** The term of the message or, depending on the topic, of an entry, such as the one that was just committed. */
  readonly otherTerm: Term;
  /** The term for which a pre-vote is asked. */
  readonly nextTerm: Term;
  /** The index of the entry concerned. If there are several, `index` is the last and `from` is the first. */
  readonly index: number;
  readonly from: number;
  readonly count: number;
  readonly majority: number;
  /**
   * How many servers vote, which is the length of `voters`. For a transition without a server, it's the number of
   * hosts.
   */
  readonly servers: number;
  /** The servers that the topic is about, such as those that voted for this one, store the entry, or have responded. */
  readonly members: readonly ServerId[];
  /**
   * The configuration that the server uses for majorities, or that a change introduces. If it's joint, this is the old
   * half.
   */
  readonly voters: readonly ServerId[];
  /** The new half of a joint configuration. `count` and `majority` refer to the old half. */
  readonly nextVoters: readonly ServerId[];
  readonly nextCount: number;
  readonly nextMajority: number;
  readonly oldVoters: readonly ServerId[];
  /** The new servers that catch up before they can vote. `round` is the current round of catching up. */
  readonly newcomers: readonly ServerId[];
  readonly round: number;
  /** The names of the two sites whose round trip or links change. */
  readonly site: string;
  readonly otherSite: string;
  readonly hasSites: boolean;
  /** The server that leadership is transferred to. */
  readonly target: ServerId;
  /** The priorities of the target and of the server itself. */
  readonly priority: number;
  readonly ownPriority: number;
  /** The index of the last entry in the server's snapshot. */
  readonly base: number;
  readonly votedFor: ServerId;
  readonly leader: ServerId;
  /** The role before the transition, and after it. */
  readonly role: Role;
  readonly newRole: Role;
  /**
   * The last entry of the candidate's log. After a conflict hint, `lastIndex` is instead the end of a follower's log
   * that's too short.
   */
  readonly lastIndex: number;
  readonly lastTerm: Term;
  /**
   * The last entry of the server's own log. For a consistency check, `ownTerm` is instead the term of its entry at the
   * requested index, or -1 if it has none.
   */
  readonly ownIndex: number;
  readonly ownTerm: Term;
  readonly client: number;
  /** An operation of a client, such as x←7. */
  readonly command: string;
  /** Whether the operation that a client starts or finishes is an increment, such as x++. */
  readonly isIncrement: boolean;
  /** Whether an action on a link completes the same change in both directions. */
  readonly isBothWays: boolean;
  /** The key of a read. For a read through the log, it's set only in the client's own transitions. */
  readonly key: string;
  readonly message: Packet['type'];
  /**
   * Whether the message is an AppendEntries without entries. For the `heartbeat` topic, it's whether none of the
   * messages sent has entries.
   */
  readonly heartbeat: boolean;
  readonly reason: MessageLossReason;
  readonly because: RuleReason;
  readonly broken: DisabledRuleEffect;
  /** Whether the reader makes some decisions in this run, so that Raft's rules don't predict what comes next. */
  readonly hasDecisions: boolean;
  /** The decision that went against Raft's rules. */
  readonly decision: DecisionAnswer | null;
  readonly changes: readonly OptionChange[];
  /** The values that an action set. `latency` is a disk's latency or an election timeout. */
  readonly quality: LinkQuality;
  readonly timing: Timing;
  /** Whether a move leaves the cluster with etcd's timing, PreVote, and CheckQuorum. */
  readonly isEtcd: boolean;
  /** Whether the action's move also sets other disks or round trips. */
  readonly isOneOfSeveral: boolean;
  readonly unchanged: readonly Setting[];
  readonly latency: DurationRange;
  readonly interval: Microseconds;
  readonly rate: ProbabilityPpm;
  readonly groups: readonly (readonly ServerId[])[];
}

export type Setting = keyof LinkQuality | 'timeouts' | 'heartbeat';

/** Why a rule applied, where there are several possible reasons. */
export type RuleReason =
  | ''
  /**
   * An election was started by the timer, by the user expiring the timer, or by pre-votes from a majority. After a
   * leadership transfer, the reason is 'leader'.
   */
  | 'timer'
  | 'forced'
  | 'preVotes'
  /** A pre-vote was denied because of a current leader, a stale log, or a term that's over. */
  | 'leader'
  | 'log'
  | 'term'
  /** After a denied vote, the remaining servers are too few for a majority. */
  | 'lost'
  /**
   * An election is repeated because too few servers are reachable. If too many have newer logs, the reason is 'log'.
   */
  | 'minority'
  /** An election is repeated because the servers' timeouts differ by less than a message's latency. */
  | 'tie'
  /**
   * A server doesn't start an election because its priority is 0, or because it isn't a voter. 'priority' is also the
   * reason when a leader yields to a server with a higher priority.
   */
  | 'priority'
  | 'member'
  /** A change is rejected because new servers are catching up, or the configuration is joint or uncommitted. */
  | 'catchUp'
  | 'joint'
  | 'pending'
  /** A request has no effect because the server is down, isn't the leader, or has nothing to do. */
  | 'down'
  | 'notLeader'
  | 'idle'
  /** A client retries the same server because the user chose it, so it only switches on a redirect. */
  | 'named';

/**
 * The disabled rule that may have changed the outcome, so that the usual explanation doesn't apply, or '' if there's
 * none.
 */
export type DisabledRuleEffect = '' | RuleSwitch;

export type PartialTransitionFacts = { -readonly [Name in keyof TransitionFacts]?: TransitionFacts[Name] };

const NO_TIME: DurationRange = { min: 0, max: 0 };

export const EMPTY_TRANSITION_FACTS: TransitionFacts = {
  server: 0,
  other: 0,
  others: [],
  term: 0,
  oldTerm: 0,
  otherTerm: 0,
  nextTerm: 0,
  index: 0,
  from: 0,
  count: 0,
  majority: 0,
  servers: 0,
  members: [],
  voters: [],
  nextVoters: [],
  nextCount: 0,
  nextMajority: 0,
  oldVoters: [],
  newcomers: [],
  site: '',
  otherSite: '',
  hasSites: false,
  round: 0,
  target: 0,
  priority: 0,
  ownPriority: 0,
  base: 0,
  votedFor: 0,
  leader: 0,
  role: 'follower',
  newRole: 'follower',
  lastIndex: 0,
  lastTerm: 0,
  ownIndex: 0,
  ownTerm: 0,
  client: 0,
  command: '',
  isIncrement: false,
  isBothWays: false,
  key: '',
  message: 'AppendEntries',
  heartbeat: false,
  reason: 'loss',
  because: '',
  broken: '',
  hasDecisions: false,
  decision: null,
  changes: [],
  quality: { latency: NO_TIME, shape: 'uniform', loss: 0, duplication: 0 },
  timing: { electionMin: 0, electionMax: 0, heartbeat: 0 },
  isEtcd: false,
  isOneOfSeveral: false,
  unchanged: [],
  latency: NO_TIME,
  interval: 0,
  rate: 0,
  groups: [],
};

/** The voters by which a server counts majorities. */
export function voterFactsOf({ voters, next }: Configuration): PartialTransitionFacts {
  return { voters, nextVoters: next ?? [], servers: voters.length };
}

/** Whether the user chose this request's server, so that the client retries there. */
export function isServerChosenByUser({ clients }: Pick<AnyCluster, 'clients'>, step: AnyTransition): boolean {
  const serial = clientRequestUpdate(step)?.serial;
  return clients.some(
    ({ id, pending }) => id === step.client && pending.some((one) => one.serial === serial && one.pinned),
  );
}

/** An operation as explanations show it, which is without the mode of a read. */
export function describeOperation(operation: Operation): string {
  if (operation.type === 'append') return `${operation.key}+${operation.value}`;
  return operation.type === 'read' ? `${operation.key}?` : formatOperation(operation);
}

/** A rule that was turned off or on, or an option with a new value. */
export type OptionChange =
  | { readonly type: 'rule'; readonly rule: RuleSwitch; readonly on: boolean }
  | { readonly type: 'flag'; readonly flag: BooleanOption; readonly on: boolean }
  | { readonly type: 'number'; readonly option: 'batchMax' | 'snapshotEvery'; readonly value: number }
  | { readonly type: 'priorities'; readonly values: readonly number[] };

export type BooleanOption = (typeof BOOLEAN_OPTIONS)[number];

export const BOOLEAN_OPTIONS = [
  'noop',
  'conflictHint',
  'pipeline',
  'preVote',
  'checkQuorum',
  'stickyLeader',
  'heartbeatsWait',
  'followerReads',
  'retryLookup',
] as const;
