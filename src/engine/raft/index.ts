export { believesLeaderExists, initLeaderState } from './become-leader';
export { type ClientCommand, type Command, type Operation, READ_MODES, type ReadMode } from './command';
export * from './configuration';
export * from './decision-functions';
export { decidePersistedState } from './decision-override';
export type { ClientReply, DecisionOverride, EffectSink, RaftTimer, ServerEffect, ServerInput } from './effects';
export { LIVENESS_RULES, type LivenessRule, mayLoseWritesWithout } from './liveness-rules';
export * from './log';
export { cancelsCatchUp, isMembershipChanging } from './membership';
export * from './message';
export {
  defaultRaftOptions,
  isRuleDisabled,
  priorityOf,
  type RaftOptions,
  RULE_SWITCHES,
  type RuleSwitch,
} from './options';
export { changeServerSettings, hasLease, leaseLeft } from './reads';
export { RAFT_RULES, RULE_IDS, type RuleId } from './rule-catalog';
export { lastQuorumConfirmedStamp } from './send-entries';
export * from './server';
export type { LoggedConfiguration, Snapshot } from './snapshot-types';
export { handleClientRequest, receiveMessage, type ServerStepResult, stepServer, stepServerInPlace } from './step';
