export { believesLeaderExists, initLeaderState } from './become-leader';
export { type ClientCommand, type Command, isBlankCommand, type Operation, READ_MODES, type ReadMode } from './command';
export {
  type Configuration,
  configurationOf,
  EMPTY_CONFIGURATION,
  highestValueOnQuorum,
  isMember,
  isQuorum,
  majoritySize,
  membersOf,
  type ServerId,
} from './configuration';
export {
  type AnswerWithRule,
  type DecisionAnswer,
  type DecisionAnswerOf,
  type DecisionId,
  type DecisionMessage,
  isCandidateUpToDate,
} from './decision-functions';
export { decidePersistedState } from './decision-override';
export type { ClientReply, DecisionOverride, EffectSink, RaftTimer, ServerEffect, ServerInput } from './effects';
export { LIVENESS_RULES, type LivenessRule, mayLoseWritesWithout } from './liveness-rules';
export {
  appendToLog,
  EMPTY_LOG,
  type Entry,
  entriesBetween,
  entryAt,
  isUpToDate,
  type Log,
  type LogIndex,
  type Term,
  termAt,
  truncateFrom,
} from './log';
export { isMembershipChanging } from './membership';
export {
  type AppendEntries,
  type AppendEntriesResponse,
  isHeartbeat,
  MESSAGE_TYPES,
  type Message,
  type MessageSymbol,
  type MessageType,
  messageInfoOf,
  type PreVoteResponse,
  type RequestVote,
  type RequestVoteResponse,
  responseSuccessOrNull,
} from './message';
export { defaultRaftOptions, isRuleDisabled, type RaftOptions, RULE_SWITCHES, type RuleSwitch } from './options';
export { changeServerSettings, hasLease, leaseLeft } from './reads';
export { RAFT_RULES, RULE_IDS, type RuleId } from './rule-catalog';
export { lastQuorumConfirmedStamp } from './send-entries';
export {
  bootServer,
  cloneServer,
  type LearnerCatchUp,
  mayStartElection,
  type PersistentState,
  persistentStateOf,
  type RaftServer,
  type Role,
  refreshConfiguration,
  restartFromDisk,
  snapshotLastIndex,
} from './server';
export type { LoggedConfiguration, Snapshot } from './snapshot-types';
export { handleClientRequest, receiveMessage, type ServerStepResult, stepServer, stepServerInPlace } from './step';
