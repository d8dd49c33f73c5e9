/**
 * How leadership stays stable or moves: PreVote, CheckQuorum, transfers, priorities (D§3.10, D§4.2.3, D§6.2, D§9.6).
 */
import { MILLISECOND } from '../../engine/sim';
import { act } from '../vocabulary';
import { randomTimeoutConfig, type Scenario, scriptedRun, type TimedAction } from './scenario-builders';

/** S5 is cut off for a while and returns. */
const away: readonly TimedAction[] = [
  [20, act.expireTimer(1)],
  [120, act.put('x', '1')],
  [150, act.isolate(5)],
  [1000, act.rejoin(5)],
  [1001, act.expireTimer(5)],
];

export const noPreVoteScenario: Scenario = {
  id: 'isolated-returns',
  topic: 'calm',
  about: 'A server that was cut off kept raising its term; when it returns, a healthy leader must step down.',
  run: scriptedRun(61, randomTimeoutConfig(), away),
  until: 1500 * MILLISECOND,
};

export const preVoteScenario: Scenario = {
  id: 'prevote',
  topic: 'calm',
  about: 'The same with PreVote: the server that was cut off asks first, is refused, and returns without harm.',
  run: scriptedRun(61, randomTimeoutConfig(5, { preVote: true }), away),
  until: 1500 * MILLISECOND,
};

export const removedServerScenario: Scenario = {
  id: 'removed-server',
  topic: 'members',
  about:
    'A removed server never hears of its removal and asks for votes again and again; who hears the leader ignores it.',
  run: scriptedRun(62, randomTimeoutConfig(4, { stickyLeader: true }), [
    [20, act.expireTimer(1)],
    [150, act.changeMembers(1, [1, 2, 3])],
  ]),
  until: 900 * MILLISECOND,
};

export const checkQuorumScenario: Scenario = {
  id: 'check-quorum',
  topic: 'calm',
  about: 'A leader can send but hears nobody: with CheckQuorum it steps down, and a leader that hears is elected.',
  run: scriptedRun(63, randomTimeoutConfig(3, { checkQuorum: true }), [
    [20, act.expireTimer(1)],
    [120, act.put('x', '1')],
    [200, act.cut(2, 1)],
    [200, act.cut(3, 1)],
    [900, act.heal()],
  ]),
  until: 1200 * MILLISECOND,
};

export const leadershipTransferScenario: Scenario = {
  id: 'transfer',
  topic: 'calm',
  about:
    'The leader hands over: the other server gets all entries, is told to start an election, and wins without waiting.',
  run: scriptedRun(64, randomTimeoutConfig(), [
    [20, act.expireTimer(1)],
    [120, act.put('x', '1')],
    [200, act.transferLeadership(1, 3)],
    [205, act.put('y', '2', { to: 1 })],
  ]),
  until: 550 * MILLISECOND,
};

export const failedTransferScenario: Scenario = {
  id: 'transfer-fails',
  topic: 'calm',
  about: 'The server that was to take over cannot be reached; after an election timeout the leader goes on.',
  run: scriptedRun(65, randomTimeoutConfig(), [
    [20, act.expireTimer(1)],
    [150, act.isolate(3)],
    [160, act.put('x', '1')],
    [200, act.transferLeadership(1, 3)],
    [210, act.put('y', '2', { to: 1 })],
  ]),
  until: 600 * MILLISECOND,
};

export const prioritiesScenario: Scenario = {
  id: 'priorities',
  topic: 'calm',
  about: 'S3 is wanted as leader and S5 never: whoever wins hands over to S3 once it has all entries.',
  run: scriptedRun(66, randomTimeoutConfig(5, { priorities: [1, 1, 2, 1, 0] }), [
    [20, act.expireTimer(1)],
    [200, act.put('x', '1')],
  ]),
  until: 700 * MILLISECOND,
};

export const STABLE_LEADERSHIP_SCENARIOS: readonly Scenario[] = [
  noPreVoteScenario,
  preVoteScenario,
  removedServerScenario,
  checkQuorumScenario,
  leadershipTransferScenario,
  failedTransferScenario,
  prioritiesScenario,
];
