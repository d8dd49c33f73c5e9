/** Rules that don't affect safety. Without them, time is lost or no leader is elected. */
import type { LivenessRule, RaftOptions } from '../../../engine/raft';
import { MILLISECOND, type RunConfig } from '../../../engine/sim';
import { act } from '../../vocabulary';
import { randomTimeoutConfig, type Scenario } from '../scenario-builders';
import { timedCounterexample } from './counterexample-builder';

const without = (rule: LivenessRule, servers: number, options: Partial<RaftOptions> = {}): RunConfig =>
  randomTimeoutConfig(servers, { ...options, off: [rule] });

const noPreVote = timedCounterexample(
  'noPreVote',
  null,
  'S5 is cut off and raises its term again and again; when it returns, a healthy leader falls.',
  without('noPreVote', 5, { preVote: true, stickyLeader: true }),
  2300,
  [20, act.expireTimer(1)],
  [120, act.put('x', '1')],
  [150, act.isolate(5)],
  [1750, act.rejoin(5)],
);

const preVoteIgnoresLowerTerm = timedCounterexample(
  'preVoteIgnoresLowerTerm',
  null,
  'S3 comes back from term 1, the leader crashes: S1 does not answer S3, and does not count what S3 answers.',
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
const timerOnAnyRpc = timedCounterexample(
  'timerOnAnyRpc',
  null,
  'Two candidates that lack entries cannot win, but each of their requests starts the timers of all others anew.',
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
const noCheckQuorum = timedCounterexample(
  'noCheckQuorum',
  null,
  'The leader can send but hears nobody: its heartbeats keep the others quiet, and nothing is committed.',
  { ...deaf, clients: { ...deaf.clients, patience: 100_000 * MILLISECOND } },
  1200,
  [20, act.expireTimer(1)],
  [120, act.put('x', '1')],
  [200, act.cut(2, 1)],
  [201, act.cut(3, 1)],
  [240, act.put('x', '2')],
);

const removeSelfEarly = timedCounterexample(
  'removeSelfEarly',
  null,
  'S1 removes itself and leaves at once; the message with the change is lost, and S2 waits for S1’s vote for ever.',
  { ...without('removeSelfEarly', 3), voters: 2 },
  1300,
  [20, act.expireTimer(1)],
  [120, act.put('x', '1')],
  [250, act.cut(1, 2)],
  [260, act.changeMembers(1, [2])],
  [300, act.repair(1, 2)],
);

const termAndLength = timedCounterexample(
  'termAndLength',
  null,
  'S1 has the longer log and S3 the later last term. Each refuses the other, so without S2 nobody is elected.',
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
