/** Topics of transitions, their order of importance, and how long they remain the headline. */
import type { RuleId } from '../../raft';
import type { ActionType, Microseconds } from '../../sim';

/** The topics for recordings. They name what changed, because a recording doesn't say which rules fired. */
export type RecordingExplanationTopic =
  | 'sawLeader'
  | 'sawCandidate'
  | 'sawPreCandidate'
  | 'sawStepDown'
  | 'sawTruncate'
  | 'sawCommit'
  | 'sawVote'
  | 'sawAppend'
  | 'sawTerm'
  | 'sawSnapshot'
  | 'sawCrash'
  | 'sawRestart'
  | 'sawReceive'
  | 'sawTick';

/** The topics for events that aren't rules. Restarts aren't here, because they fire a rule. */
type EventTopic =
  | RecordingExplanationTopic
  | Exclude<ActionType, 'restart' | 'inGroup'>
  /** An election timer expired. */
  | 'electionTimer'
  | 'lose'
  | 'wait'
  | 'diskWrite'
  | 'clientAsks'
  | 'clientRetries'
  | 'clientGivesUp'
  | 'clientDone'
  /** The operation failed, as when a compare-and-swap finds a different value. */
  | 'clientRefused'
  | 'clientRedirected'
  | 'clientIgnores'
  /** A leader answered a read that bypasses the log without confirming its leadership. */
  | 'answersUnchecked'
  /** A pre-vote request from an older term got no response, because that rule is turned off. */
  | 'dropsPreVote'
  /**
   * The last response that a leader received from a server before it lost its majority. Used only in chains of causes.
   */
  | 'lastAnswer'
  /** The last message from the leader before a server's timer expired. Used only in chains of causes. */
  | 'lastHeard'
  /** A disk write during which the leader couldn't send anything. Used only in chains of causes. */
  | 'slowWrite'
  | 'quiet';

export type ExplanationTopic = RuleId | EventTopic;

/** If several rules fire in one step, the first one in this list is the topic. */
export const EXPLANATION_TOPIC_PRIORITY: readonly RuleId[] = [
  'overruled',
  'winElection',
  'quorumLost',
  'leaveCluster',
  'rollBackConfiguration',
  'leaderStepsDown',
  'truncateConflict',
  'leaveJoint',
  'beginJoint',
  'changeMember',
  'caughtUp',
  'giveUpCatchUp',
  'cancelCatchUp',
  'installSnapshot',
  'electAtOnce',
  'yieldToPriority',
  'beginTransfer',
  'sendTimeoutNow',
  'takeSnapshot',
  'commitByCounting',
  'yieldToLeader',
  'failConsistencyCheck',
  'refuseStaleLog',
  'refuseSecondVote',
  'refuseOlderTerm',
  'electAgain',
  'beginElection',
  'askPreVote',
  'grantVote',
  'grantVoteAgain',
  'refusePreVote',
  'grantPreVote',
  'ignoreWhileLed',
  'countVote',
  'countPreVote',
  'countRefusal',
  'abandonTransfer',
  'refuseSecondChange',
  'refuseEarlyChange',
  'catchUp',
  'nextRound',
  'holdBackOldTerm',
  'acceptCommand',
  'holdForTransfer',
  'jumpBack',
  'stepBack',
  'adoptConfiguration',
  'keepAfterSnapshot',
  'ignoreOldSnapshot',
  'serveRead',
  'readByLease',
  'readStale',
  'followerRead',
  'abandonRead',
  'sendReadIndex',
  'readAwaitsOwnTerm',
  'beginRead',
  'awaitRead',
  'noteReadIndex',
  'askReadIndex',
  'sendSnapshot',
  'appendEntries',
  'redirectClient',
  'awaitCommand',
  'adoptNewerTerm',
  'keepEntries',
  'followCommit',
  'advanceMatch',
  'respondAfterApply',
  'applyCommitted',
  'commitEarlier',
  'appendNoop',
  'initLeader',
  'heartbeatsWait',
  'heartbeat',
  'sendEntries',
  'ignoreLateVote',
  'ignoreOlderResponse',
  'ignoreStaleResponse',
  'acceptHeartbeat',
  'stayQuiet',
  'resetTimerByVote',
  'resetTimerByLeader',
  'restartFromDisk',
  'persistBeforeSend',
];

/**
 * How long, in virtual time, a topic remains the headline while less important ones follow. `mostNotableTransition`
 * skips the topics that aren't listed.
 */
export const TOPIC_HOLD_DURATIONS: { readonly [T in ExplanationTopic]?: Microseconds } = {
  winElection: 150_000,
  quorumLost: 150_000,
  leaveCluster: 150_000,
  leaderStepsDown: 150_000,
  rollBackConfiguration: 150_000,
  leaveJoint: 150_000,
  beginJoint: 150_000,
  changeMember: 150_000,
  giveUpCatchUp: 150_000,
  cancelCatchUp: 150_000,
  installSnapshot: 100_000,
  electAtOnce: 100_000,
  yieldToPriority: 100_000,
  beginTransfer: 100_000,
  sendTimeoutNow: 60_000,
  abandonTransfer: 100_000,
  takeSnapshot: 60_000,
  refuseSecondChange: 100_000,
  refuseEarlyChange: 100_000,
  catchUp: 100_000,
  nextRound: 60_000,
  truncateConflict: 150_000,
  beginElection: 100_000,
  electAgain: 100_000,
  askPreVote: 60_000,
  crash: 120_000,
  wipe: 150_000,
  askVote: 100_000,
  restartFromDisk: 100_000,
  pause: 100_000,
  resume: 100_000,
  expireTimer: 0,
  partition: 150_000,
  isolate: 150_000,
  rejoin: 100_000,
  cut: 100_000,
  repair: 100_000,
  heal: 60_000,
  hold: 100_000,
  release: 100_000,
  setClock: 100_000,
  setDisk: 100_000,
  setNetwork: 100_000,
  setLink: 100_000,
  resetLink: 0,
  setRoundTrip: 100_000,
  resetTimeout: 0,
  setClientTimeout: 0,
  awaitHeartbeats: 0,
  talk: 0,
  submit: 0,
  letRun: 0,
  lead: 0,
  setClients: 100_000,
  setTiming: 100_000,
  setElectionTimeout: 100_000,
  setElectionMin: 100_000,
  retryRequest: 100_000,
  alignTimers: 100_000,
  spreadTimers: 100_000,
  setOptions: 150_000,
  crashClient: 100_000,
  restartClient: 100_000,
  addServer: 100_000,
  changeMembers: 100_000,
  transfer: 100_000,
  compact: 60_000,
  answersUnchecked: 60_000,
  dropsPreVote: 40_000,
  drop: 60_000,
  duplicate: 60_000,
  deliver: 0,
  clientRequest: 10_000,
  commitByCounting: 80_000,
  yieldToLeader: 80_000,
  failConsistencyCheck: 60_000,
  overruled: 80_000,
  refuseStaleLog: 60_000,
  refuseSecondVote: 60_000,
  refuseOlderTerm: 60_000,
  holdBackOldTerm: 80_000,
  ignoreWhileLed: 60_000,
  refusePreVote: 40_000,
  grantVote: 40_000,
  grantPreVote: 20_000,
  adoptConfiguration: 40_000,
  holdForTransfer: 20_000,
  readAwaitsOwnTerm: 40_000,
  serveRead: 40_000,
  readByLease: 40_000,
  readStale: 40_000,
  beginRead: 10_000,
  awaitRead: 10_000,
  followerRead: 40_000,
  abandonRead: 40_000,
  sendReadIndex: 20_000,
  noteReadIndex: 10_000,
  askReadIndex: 10_000,
  heartbeatsWait: 10_000,
  sendSnapshot: 20_000,
  ignoreOldSnapshot: 20_000,
  countRefusal: 20_000,
  acceptCommand: 40_000,
  jumpBack: 20_000,
  stepBack: 20_000,
  redirectClient: 20_000,
  adoptNewerTerm: 20_000,
  clientGivesUp: 60_000,
  clientRefused: 60_000,
  sawLeader: 150_000,
  sawCandidate: 100_000,
  sawPreCandidate: 60_000,
  sawStepDown: 150_000,
  sawTruncate: 150_000,
  sawCommit: 80_000,
  sawVote: 40_000,
  sawAppend: 40_000,
  sawTerm: 20_000,
  sawSnapshot: 60_000,
  sawCrash: 120_000,
  sawRestart: 100_000,
  appendEntries: 0,
  // The duration is negative because this is routine, and should be the headline only if there's nothing else to say.
  keepEntries: -300_000,
  countVote: 0,
  countPreVote: 0,
};
