/** Rules that do not affect safety: without them time is lost, or no leader is elected. */
import type { LivenessRule, Options } from '../../../engine/raft';
import { createRaftRun, MILLISECOND, type RunConfig } from '../../../engine/sim';
import {
  changeMembers,
  clientPut,
  crash,
  cutLink,
  expireTimer,
  isolate,
  randomTimeoutConfig,
  rejoin,
  repairLink,
  type Scenario,
  type TimedAction,
  timedActions,
  transferLeadership,
} from '../scenario-builders';

/** The effect of the rule starts with the last action. */
function livenessCounterexample(
  rule: LivenessRule,
  about: string,
  seed: number,
  config: RunConfig,
  until: number,
  ...steps: readonly TimedAction[]
): Scenario {
  const actions = timedActions(...steps);
  return {
    id: `break-${rule}`,
    about,
    run: { ...createRaftRun(seed, config), actions },
    until: until * MILLISECOND,
    breaking: { rule, property: null, steps: actions.length, shortest: null },
  };
}

const without = (rule: LivenessRule, servers: number, options: Partial<Options> = {}): RunConfig =>
  randomTimeoutConfig(servers, { ...options, off: [rule] });

const noPreVote = livenessCounterexample(
  'noPreVote',
  'S5 is cut off and raises its term again and again; when it returns, a healthy leader falls.',
  1,
  without('noPreVote', 5, { preVote: true, stickyLeader: true }),
  2300,
  [20, expireTimer(1)],
  [120, clientPut('x', '1')],
  [150, isolate(5)],
  [1750, rejoin(5)],
);

const preVoteIgnoresLowerTerm = livenessCounterexample(
  'preVoteIgnoresLowerTerm',
  'S3 comes back from term 1, the leader crashes: S1 does not answer S3, and does not count what S3 answers.',
  1,
  without('preVoteIgnoresLowerTerm', 3, { preVote: true }),
  1800,
  [20, expireTimer(1)],
  [150, isolate(3)],
  [200, transferLeadership(1, 2)],
  [350, transferLeadership(2, 1)],
  [500, transferLeadership(1, 2)],
  [700, rejoin(3)],
  [701, crash(2)],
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
  [0.001, crash(1)],
);

const deaf = without('noCheckQuorum', 3, { checkQuorum: true, preVote: true, stickyLeader: true });
const noCheckQuorum = livenessCounterexample(
  'noCheckQuorum',
  'The leader can send but hears nobody: its heartbeats keep the others quiet, and nothing is committed.',
  1,
  { ...deaf, clients: { ...deaf.clients, patience: 100_000 * MILLISECOND } },
  1200,
  [20, expireTimer(1)],
  [120, clientPut('x', '1')],
  [200, cutLink(2, 1)],
  [201, cutLink(3, 1)],
  [240, clientPut('x', '2')],
);

const removeSelfEarly = livenessCounterexample(
  'removeSelfEarly',
  'S1 removes itself and leaves at once; the message with the change is lost, and S2 waits for S1’s vote for ever.',
  1,
  { ...without('removeSelfEarly', 3), voters: 2 },
  1300,
  [20, expireTimer(1)],
  [120, clientPut('x', '1')],
  [250, cutLink(1, 2)],
  [260, changeMembers(1, [2])],
  [300, repairLink(1, 2)],
);

export const livenessCounterexamples: readonly Scenario[] = [
  noPreVote,
  preVoteIgnoresLowerTerm,
  timerOnAnyRpc,
  noCheckQuorum,
  removeSelfEarly,
];
