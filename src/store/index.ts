export { protocolSupportsAction } from '../engine/trace/supported-actions';
export { browserAnimationFrames } from '../steps/animation-clock';
export { defaultRequestReceiver, requestByHand, unusedNumber, valuesWrittenIn } from '../steps/requests-by-hand';
export { latestViolationAt, latestViolationOf, type SafetyStatus, violationsOf } from '../steps/safety-status';
export { createAppStore } from './address/create-app-store';
export * from './app-state';
export { type AppStore, createAppStoreWithEnvironment } from './app-store';
export { browserEnvironment, importLinkCodec } from './browser-environment';
export {
  LECTURE_COMMANDS,
  type LectureCommandId,
  lectureCommandForKey,
  SINGLE_CLUSTER_ONLY_COMMAND_IDS,
} from './commands/lecture-commands';
export {
  commandSuitsProtocol,
  UI_COMMAND_REGISTRY,
  type UiCommandId,
  uiCommandById,
  uiCommandLabel,
  uiCommandsInGroup,
} from './commands/registry';
export { uiCommandForKey } from './commands/shortcuts';
export {
  type LectureControls,
  UI_COMMAND_GROUPS,
  type UiCommandContext,
  type UiCommandTexts,
} from './commands/ui-command';
export type { ResolvedScenario, StoreEnvironment } from './environment-types';
export type { LinkCodec } from './link-codec-type';
export {
  createNewClusterRun,
  DEFAULT_CLIENT_INTERVAL,
  type NewClusterOptions,
  SERVER_COUNT_RANGE,
} from './new-cluster-run';
export { lastActionOutcomeTime } from './playback/last-action-outcome-time';
export { isClimaxTaskPending } from './playback/playback';
export { seekSynchronously } from './playback/seek-synchronously';
export type { RaftGroupState } from './raft-groups';
export { recordingMistakes } from './session-actions';
export {
  StoreProvider,
  useAppState,
  useAppStore,
  useFrameSelector,
  useLatestViolation,
  useSafetyStatus,
  useSettledFrame,
  useThrottledSnapshot,
  useViolationToExplain,
} from './store-hooks';
export { hasRunningLeader } from './store-internals';
