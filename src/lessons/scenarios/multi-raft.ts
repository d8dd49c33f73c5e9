/** For the chapter on several groups. */
import { createRaftRun, MILLISECOND } from '../../engine/sim';
import {
  clientPutAction,
  crashAction,
  expireTimerAction,
  inRaftGroupAction,
  randomTimeoutConfig,
  restartAction,
  type Scenario,
  toRecordedActions,
  transferLeadershipAction,
} from './scenario-builders';

export const multiRaftScenario: Scenario = {
  id: 'many-groups',
  about: 'Three groups on five servers: each with its own leader and log; one is handed over, one loses its leader.',
  run: {
    ...createRaftRun(8, { ...randomTimeoutConfig(), groups: 3 }),
    actions: toRecordedActions(
      [20, expireTimerAction(1)],
      [25, inRaftGroupAction(2, expireTimerAction(2))],
      [30, inRaftGroupAction(3, expireTimerAction(2))],
      [130, clientPutAction('x', '1', 1)],
      [170, inRaftGroupAction(2, clientPutAction('x', '7', 2))],
      [280, inRaftGroupAction(3, transferLeadershipAction(2, 4))],
      [400, crashAction(2)],
      [430, clientPutAction('y', '2', 1)],
      [760, restartAction(2)],
    ),
  },
  until: 950 * MILLISECOND,
};

const multiRaft: Scenario = {
  id: 'multi-raft',
  topic: 'groups',
  about: 'Three groups on five servers; S2 leads two of them, and its crash starts two elections.',
  run: {
    ...createRaftRun(3, { ...randomTimeoutConfig(), groups: 3 }),
    actions: toRecordedActions(
      [20, expireTimerAction(1)],
      [40, inRaftGroupAction(2, expireTimerAction(2))],
      [60, inRaftGroupAction(3, expireTimerAction(2))],
      [150, clientPutAction('x', '1')],
      [300, crashAction(2)],
      [700, restartAction(2)],
    ),
  },
  until: 900 * MILLISECOND,
};

export const MULTI_RAFT_SCENARIOS: readonly Scenario[] = [multiRaft, multiRaftScenario];
