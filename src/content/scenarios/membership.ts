/** Membership changes: single-server changes (D§4.1), joint consensus (§6), and catching up (D§4.2.1). */
import { MILLISECOND, type RunConfig } from '../../engine/sim';
import { act } from '../vocabulary';
import { randomTimeoutConfig, type Scenario, scriptedRun } from './scenario-builders';

/** A cluster of `servers` in which S1 to S`voters` vote at first. */
const withVoters = (servers: number, voters: number): RunConfig => ({ ...randomTimeoutConfig(servers), voters });

export const addAServerScenario: Scenario = {
  id: 'add-server',
  topic: 'members',
  about: 'A fourth server is added: it catches up as a learner, then one entry makes it a voter.',
  run: scriptedRun(41, randomTimeoutConfig(3), [
    [20, act.expireTimer(1)],
    [120, act.put('x', '1')],
    [180, act.put('y', '2')],
    [300, act.addServer()],
    [350, act.changeMembers(1, [1, 2, 3, 4])],
    [600, act.put('z', '3')],
  ]),
  until: 750 * MILLISECOND,
};

export const slowNewcomerScenario: Scenario = {
  id: 'slow-newcomer',
  topic: 'members',
  about: 'A newcomer on a slow link never catches up while the client writes on; after ten rounds it is given up.',
  run: scriptedRun(
    42,
    {
      ...randomTimeoutConfig(3),
      clients: { ...randomTimeoutConfig().clients, interval: 120 * MILLISECOND },
    },
    [
      [20, act.expireTimer(1)],
      [150, act.addServer()],
      [160, act.linkLatency(1, 4, 160), 'setUp'],
      [161, act.linkLatency(4, 1, 80), 'setUp'],
      [200, act.changeMembers(1, [1, 2, 3, 4])],
    ],
  ),
  until: 2900 * MILLISECOND,
};

const removeLeader: Scenario = {
  id: 'remove-leader',
  topic: 'members',
  about: 'The leader removes itself: it leads until the others have committed the change, then leaves.',
  run: scriptedRun(43, randomTimeoutConfig(4), [
    [20, act.expireTimer(1)],
    [120, act.put('x', '1')],
    [200, act.changeMembers(1, [2, 3, 4])],
    [700, act.put('y', '2', { to: 2 })],
  ]),
  until: 900 * MILLISECOND,
};

export const jointConsensusScenario: Scenario = {
  id: 'joint-consensus',
  topic: 'members',
  about: 'Two of three servers are replaced at once: while Cold and Cnew are joint, majorities of both decide.',
  run: scriptedRun(44, withVoters(5, 3), [
    [20, act.expireTimer(1)],
    [120, act.put('x', '1')],
    [200, act.changeMembers(1, [3, 4, 5], true)],
    [700, act.put('y', '2', { to: 4 })],
  ]),
  until: 850 * MILLISECOND,
};

export const deferredMembershipChangesScenario: Scenario = {
  id: 'changes-wait',
  topic: 'members',
  about: 'A leader changes members neither before it has committed an entry of its term nor twice at once.',
  run: scriptedRun(45, withVoters(5, 4), [
    [20, act.expireTimer(1)],
    [62, act.changeMembers(1, [1, 2, 3])],
    [200, act.changeMembers(1, [1, 2, 3])],
    [201, act.changeMembers(1, [1, 2, 3, 5])],
  ]),
  until: 350 * MILLISECOND,
};

const changeRolledBack: Scenario = {
  id: 'change-rolled-back',
  topic: 'members',
  about: 'A leader that is cut off begins a change nobody else hears of; the next leader deletes it, and it is undone.',
  run: scriptedRun(46, randomTimeoutConfig(), [
    [20, act.expireTimer(1)],
    [150, act.isolate(1)],
    [160, act.changeMembers(1, [1, 2, 3, 4])],
    [200, act.expireTimer(2)],
    [300, act.put('x', '2', { to: 2 })],
    [450, act.rejoin(1)],
    [460, act.heal()],
  ]),
  until: 700 * MILLISECOND,
};

// For the chapter on membership changes: what goes wrong without each rule.

export const abruptMembershipChangeScenario: Scenario = {
  id: 'config-jump',
  about: 'Three voters become five in one step: the old three elect a leader, and in the same term so do the new five.',
  run: scriptedRun(
    47,
    {
      ...randomTimeoutConfig(5, { off: ['configJump'] }),
      voters: 3,
      clients: { ...randomTimeoutConfig().clients, count: 2 },
    },
    [
      [20, act.expireTimer(3)],
      [120, act.changeMembers(3, [1, 2, 3, 4, 5])],
      [140, act.partition([1, 2], [3, 4, 5])],
      [205, act.expireTimer(1)],
      [207, act.expireTimer(4)],
      [290, act.put('x', '1', { to: 1 })],
      [292, act.put('x', '2', { client: 2, to: 4 })],
    ],
  ),
  until: 420 * MILLISECOND,
};

export const earlyMembershipChangeScenario: Scenario = {
  id: 'early-change',
  about: 'A new leader changes the members before it has committed anything, and an older change overtakes it.',
  run: scriptedRun(48, { ...randomTimeoutConfig(5, { off: ['configBeforeNoop'] }), voters: 4 }, [
    [20, act.expireTimer(1)],
    [120, act.changeMembers(1, [1, 2, 3, 4, 5])],
    [140, act.partition([1, 5], [2, 3, 4])],
    [240, act.expireTimer(2)],
    [290, act.partition([1, 4, 5], [2, 3])],
    [295, act.changeMembers(2, [2, 3, 4])],
    [420, act.expireTimer(1)],
    [560, act.heal()],
  ]),
  until: 760 * MILLISECOND,
};

export const MEMBERSHIP_SCENARIOS: readonly Scenario[] = [
  addAServerScenario,
  slowNewcomerScenario,
  removeLeader,
  jointConsensusScenario,
  deferredMembershipChangesScenario,
  changeRolledBack,
  abruptMembershipChangeScenario,
  earlyMembershipChangeScenario,
];
