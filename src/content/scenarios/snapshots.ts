/** Log compaction: §7, D§5. */
import { MILLISECOND } from '../../engine/sim';
import { act } from '../vocabulary';
import { randomTimeoutConfig, type Scenario, scriptedRun, type TimedAction } from './scenario-builders';

const writes = (from: number, every: number, count: number, to: number | null = null): TimedAction[] =>
  Array.from({ length: count }, (_, i) => [from + every * i, act.put('xyz'[i % 3], String(i + 1), { to })]);

const snapshot: Scenario = {
  id: 'snapshot',
  topic: 'snapshots',
  about: 'Each server by itself replaces four applied entries by a snapshot; its log begins after them.',
  run: scriptedRun(51, randomTimeoutConfig(3, { snapshotEvery: 4 }), [[20, act.expireTimer(1)], ...writes(100, 60, 6)]),
  until: 600 * MILLISECOND,
};

export const installSnapshotScenario: Scenario = {
  id: 'install-snapshot',
  topic: 'snapshots',
  about: 'A follower was down while the leader dropped the entries that it lacks: it is sent the snapshot instead.',
  run: scriptedRun(52, randomTimeoutConfig(3), [
    [20, act.expireTimer(1)],
    [90, act.crash(3)],
    ...writes(120, 60, 5),
    [450, act.compactLog(1)],
    [500, act.restart(3)],
    [700, act.put('x', '9')],
  ]),
  until: 850 * MILLISECOND,
};

const keptTail: Scenario = {
  id: 'snapshot-keeps-tail',
  topic: 'snapshots',
  about: 'A follower gets a snapshot of entries that its log holds: what follows them in its log stays.',
  run: scriptedRun(53, randomTimeoutConfig(3), [
    [20, act.expireTimer(1)],
    [100, act.cut(3, 1)],
    ...writes(120, 40, 4),
    [300, act.compactLog(1)],
    [301, act.crash(3)],
    [305, act.put('x', '9')],
    [320, act.restart(3)],
    [480, act.heal()],
  ]),
  until: 650 * MILLISECOND,
};

// For the chapter on snapshots: logs grow, and each server discards the start of its own.

export const logsGrowScenario: Scenario = {
  id: 'logs-grow',
  about: 'The same key written again and again: the log grows, the state does not; each server takes its snapshot.',
  run: scriptedRun(54, randomTimeoutConfig(3, { snapshotEvery: 6 }), [
    [20, act.expireTimer(1)],
    ...[1, 2, 3, 4, 5].map((n) => [20 + 90 * n, act.put('x', String(n), { to: 1 })] as const),
    [620, act.put('x', '6', { to: 1 })],
    [720, act.crash(2)],
    [760, act.restart(2)],
  ]),
  until: 900 * MILLISECOND,
};

export const entryAfterSnapshotKeptScenario: Scenario = {
  id: 'tail-stays',
  about: 'A follower restarts and gets a snapshot of entries that its log holds; the entry after them stays.',
  run: scriptedRun(53, randomTimeoutConfig(3), [
    [20, act.expireTimer(1)],
    [100, act.cut(3, 1)],
    ...[1, 2, 3, 4].map((n) => [80 + 40 * n, act.put('x', String(n), { to: 1 })] as const),
    [285, act.compactLog(1)],
    [301, act.crash(3)],
    [320, act.restart(3)],
    [450, act.heal()],
  ]),
  until: 650 * MILLISECOND,
};

export const SNAPSHOT_SCENARIOS: readonly Scenario[] = [
  snapshot,
  installSnapshotScenario,
  keptTail,
  logsGrowScenario,
  entryAfterSnapshotKeptScenario,
];
