/** Rules that don't affect safety. Without them, time is lost or no leader is elected. */
import type { LivenessRule, RaftOptions } from '../../../engine/raft';
import { createRaftRun, MILLISECOND, type RunConfig } from '../../../engine/sim';
import { act } from '../../vocabulary';
import { randomTimeoutConfig, type Scenario, type TimedAction, toRecordedActions } from '../scenario-builders';

/** Builds a scenario that shows, after its last action, what goes wrong without the rule. */
function livenessCounterexample(
  rule: LivenessRule,
  about: string,
  seed: number,
  config: RunConfig,
  until: number,
  ...steps: readonly TimedAction[]
): Scenario {
  const actions = toRecordedActions(...steps);
  return {
    id: `break-${rule}`,
    about,
    run: { ...createRaftRun(seed, config), actions },
    until: until * MILLISECOND,
    breaking: { rule, property: null, steps: actions.length, shortest: null },
  };
}

const without = (rule: LivenessRule, servers: number, options: Partial<RaftOptions> = {}): RunConfig =>
  randomTimeoutConfig(servers, { ...options, off: [rule] });

const noPreVote = livenessCounterexample(
  'noPreVote',
  'S5 is cut off and raises its term again and again; when it returns, a healthy leader falls.',
  1,
  without('noPreVote', 5, { preVote: true, stickyLeader: true }),
  2300,
  [20, act.expireTimer(1)],
  [120, act.put('x', '1')],
  [150, act.isolate(5)],
  [1750, act.rejoin(5)],
);

const preVoteIgnoresLowerTerm = livenessCounterexample(
  'preVoteIgnoresLowerTerm',
  'S3 comes back from term 1, the leader crashes: S1 does not answer S3, and does not count what S3 answers.',
  1,
  without('preVoteIgnoresLowerTerm', 3, { preVote: true }),
  1800,
  [20, act.expireTimer(1)],
  [150, act.isolate(3)],
  [200, act.transferLeadership(1, 2)],
  [350, act.transferLeadership(2, 1)],
  [500, act.transferLeadership(1, 2)],
  [700, act.rejoin(3)],
  [701, act.crash(2)],
);

/** Figure 16: the leader crashed, all timers started together, and two of the other four servers have shorter logs. */
const figure16 = without('timerOnAnyRpc', 5);
const timerOnAnyRpc = livenessCounterexample(
  'timerOnAnyRpc',
  'Two candidates that lack entries cannot win, but each of their requests starts the timers of all others anew.',
  1,
  {
    ...figure16,
    timing: { electionMin: 150 * MILLISECOND, electionMax: 155 * MILLISECOND, heartbeat: 75 * MILLISECOND },
    network: { ...figure16.network, latency: { min: 500, max: 2500 } },
    initial: [2, 2, 2, 1, 1].map((entries) => ({ currentTerm: 1, votedFor: 1, log: [1, 1].slice(0, entries) })),
  },
  1000,
  [0.001, act.crash(1)],
);

const deaf = without('noCheckQuorum', 3, { checkQuorum: true, preVote: true, stickyLeader: true });
const noCheckQuorum = livenessCounterexample(
  'noCheckQuorum',
  'The leader can send but hears nobody: its heartbeats keep the others quiet, and nothing is committed.',
  1,
  { ...deaf, clients: { ...deaf.clients, patience: 100_000 * MILLISECOND } },
  1200,
  [20, act.expireTimer(1)],
  [120, act.put('x', '1')],
  [200, act.cut(2, 1)],
  [201, act.cut(3, 1)],
  [240, act.put('x', '2')],
);

const removeSelfEarly = livenessCounterexample(
  'removeSelfEarly',
  'S1 removes itself and leaves at once; the message with the change is lost, and S2 waits for S1’s vote for ever.',
  1,
  { ...without('removeSelfEarly', 3), voters: 2 },
  1300,
  [20, act.expireTimer(1)],
  [120, act.put('x', '1')],
  [250, act.cut(1, 2)],
  [260, act.changeMembers(1, [2])],
  [300, act.repair(1, 2)],
);

const termAndLength = livenessCounterexample(
  'termAndLength',
  'S1 has the longer log and S3 the later last term. Each refuses the other, so without S2 nobody is elected.',
  1,
  {
    ...without('termAndLength', 3),
    initial: [
      { currentTerm: 2, votedFor: null, log: [1, 1, 1] },
      { currentTerm: 2, votedFor: 2, log: [1, 2] },
      { currentTerm: 2, votedFor: 2, log: [1, 2] },
    ],
  },
  1300,
  [0.001, act.crash(2)],
);

export const livenessCounterexamples: readonly Scenario[] = [
  noPreVote,
  preVoteIgnoresLowerTerm,
  timerOnAnyRpc,
  noCheckQuorum,
  removeSelfEarly,
  termAndLength,
];
