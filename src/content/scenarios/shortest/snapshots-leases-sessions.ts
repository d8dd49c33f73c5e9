/** Runs that break the rules of snapshots, leases, sessions and matchIndex. No shortest schedule is known for these. */
import { MILLISECOND } from '../../../engine/sim';
import { act } from '../../vocabulary';
import type { Scenario } from '../scenario-builders';
import { timedCounterexample, timerlessConfig } from './counterexample-builder';

const snapshotRules = timedCounterexample(
  'snapshotRules',
  'logMatching',
  'S3 has two entries that were never committed, and is sent a snapshot in place of the first: it keeps the second.',
  timerlessConfig('snapshotRules', { servers: 5 }),
  850,
  [100, act.expireTimer(4)],
  [200, act.partition([1, 2, 5], [3, 4])],
  [220, act.put('x', '1', { to: 4 })],
  [320, act.put('x', '2', { to: 4 })],
  [420, act.expireTimer(1)],
  [540, act.put('x', '3', { to: 1 })],
  [640, act.compactLog(1)],
  [720, act.partition([1, 2, 3, 5], [4])],
  [750, act.expireTimer(1)],
);

/** S1's clock runs 9 percent slow, so its lease of 1.3 seconds lasts 1.43. */
const slow = timerlessConfig('leaseDrift', { options: { noop: true, stickyLeader: true } });
const leaseDrift = timedCounterexample(
  'leaseDrift',
  'linearizability',
  'S1’s clock is slow: it answers by its lease when S2 leads already and has written a newer value.',
  {
    ...slow,
    timing: { ...slow.timing, electionMin: 1300 * MILLISECOND },
    network: { ...slow.network, latency: { min: 10 * MILLISECOND, max: 10 * MILLISECOND } },
  },
  1700,
  [20, { type: 'setClock', server: 1, rate: 910_000, offset: 0 }],
  [100, act.expireTimer(1)],
  [200, act.put('x', '1', { to: 1 })],
  [260, act.partition([1], [2, 3])],
  [1512, act.expireTimer(2)],
  [1536, act.put('x', '2', { to: 2 })],
  [1600, act.read('x', 'lease', { to: 1 })],
);

const retrying = timerlessConfig('noDedup', { options: { noop: true } });
const noDedup = timedCounterexample(
  'noDedup',
  'linearizability',
  'The leader crashes before it answers; the client asks again, and one is added twice.',
  { ...retrying, clients: { ...retrying.clients, timeout: 300 * MILLISECOND } },
  700,
  [100, act.expireTimer(1)],
  [220, act.increment('x')],
  [278, act.crash(1)],
  [360, act.expireTimer(2)],
);

const matchWholeLog = timedCounterexample(
  'matchWholeLog',
  'leaderCompleteness',
  'S1 answers a heartbeat with the end of its own log. S2 takes that for a copy of its entry, and commits it alone.',
  timerlessConfig('matchWholeLog', {
    initial: [[1], [], []].map((log) => ({ currentTerm: 1, votedFor: 1, log })),
  }),
  650,
  [60, { type: 'hold', from: 1, to: 2 }],
  [100, act.expireTimer(2)],
  [220, act.cut(2, 1)],
  [222, act.cut(2, 3)],
  [250, act.put('x', '1', { to: 2 })],
  [290, { type: 'release', from: 1, to: 2 }],
  [450, act.crash(2)],
  [550, act.expireTimer(1)],
);

export const snapshotLeaseSessionCounterexamples: readonly Scenario[] = [
  snapshotRules,
  leaseDrift,
  noDedup,
  matchWholeLog,
];
