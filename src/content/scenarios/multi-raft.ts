import { MILLISECOND } from '../../engine/sim';
import { act } from '../vocabulary';
import { randomTimeoutConfig, type Scenario, scriptedRun } from './scenario-builders';

export const manyGroupsScenario: Scenario = {
  id: 'many-groups',
  about: 'Three groups on five servers: each with its own leader and log; one is handed over, one loses its leader.',
  run: scriptedRun(8, { ...randomTimeoutConfig(), groups: 3 }, [
    [20, act.expireTimer(1)],
    [25, act.inGroup(2, act.expireTimer(2))],
    [30, act.inGroup(3, act.expireTimer(2))],
    [130, act.put('x', '1', { to: 1 })],
    [170, act.inGroup(2, act.put('x', '7', { to: 2 }))],
    [280, act.inGroup(3, act.transferLeadership(2, 4))],
    [400, act.crash(2)],
    [430, act.put('y', '2', { to: 1 })],
    [760, act.restart(2)],
  ]),
  until: 950 * MILLISECOND,
};

const multiRaft: Scenario = {
  id: 'multi-raft',
  topic: 'groups',
  about: 'Three groups on five servers; S2 leads two of them, and its crash starts two elections.',
  run: scriptedRun(3, { ...randomTimeoutConfig(), groups: 3 }, [
    [20, act.expireTimer(1)],
    [40, act.inGroup(2, act.expireTimer(2))],
    [60, act.inGroup(3, act.expireTimer(2))],
    [150, act.put('x', '1')],
    [300, act.crash(2)],
    [700, act.restart(2)],
  ]),
  until: 900 * MILLISECOND,
};

export const MULTI_RAFT_SCENARIOS: readonly Scenario[] = [multiRaft, manyGroupsScenario];
