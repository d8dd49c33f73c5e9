/** Log compaction: §7, D§5. */
import { createRaftRun, MILLISECOND } from '../../engine/sim';
import {
  clientPutAction,
  compactLogAction,
  crashAction,
  cutOneWayAction,
  expireTimerAction,
  healAction,
  randomTimeoutConfig,
  restartAction,
  type Scenario,
  type TimedAction,
  toRecordedActions,
} from './scenario-builders';

const writes = (from: number, every: number, count: number, to: number | null = null): TimedAction[] =>
  Array.from({ length: count }, (_, i) => [from + every * i, clientPutAction('xyz'[i % 3], String(i + 1), to)]);

const snapshot: Scenario = {
  id: 'snapshot',
  topic: 'snapshots',
  about: 'Each server by itself replaces four applied entries by a snapshot; its log begins after them.',
  run: {
    ...createRaftRun(51, randomTimeoutConfig(3, { snapshotEvery: 4 })),
    actions: toRecordedActions([20, expireTimerAction(1)], ...writes(100, 60, 6)),
  },
  until: 600 * MILLISECOND,
};

export const installSnapshotScenario: Scenario = {
  id: 'install-snapshot',
  topic: 'snapshots',
  about: 'A follower was down while the leader dropped the entries that it lacks: it is sent the snapshot instead.',
  run: {
    ...createRaftRun(52, randomTimeoutConfig(3)),
    actions: toRecordedActions(
      [20, expireTimerAction(1)],
      [90, crashAction(3)],
      ...writes(120, 60, 5),
      [450, compactLogAction(1)],
      [500, restartAction(3)],
      [700, clientPutAction('x', '9')],
    ),
  },
  until: 850 * MILLISECOND,
};

const keptTail: Scenario = {
  id: 'snapshot-keeps-tail',
  topic: 'snapshots',
  about: 'A follower gets a snapshot of entries that its log holds: what follows them in its log stays.',
  run: {
    ...createRaftRun(53, randomTimeoutConfig(3)),
    actions: toRecordedActions(
      [20, expireTimerAction(1)],
      [100, cutOneWayAction(3, 1)],
      ...writes(120, 40, 4),
      [300, compactLogAction(1)],
      [301, crashAction(3)],
      [305, clientPutAction('x', '9')],
      [320, restartAction(3)],
      [480, healAction()],
    ),
  },
  until: 650 * MILLISECOND,
};

// For the chapter on snapshots: logs grow, and each server discards the start of its own.

export const logsGrowScenario: Scenario = {
  id: 'logs-grow',
  about: 'The same key written again and again: the log grows, the state does not; each server takes its snapshot.',
  run: {
    ...createRaftRun(54, randomTimeoutConfig(3, { snapshotEvery: 6 })),
    actions: toRecordedActions(
      [20, expireTimerAction(1)],
      ...[1, 2, 3, 4, 5].map((n) => [20 + 90 * n, clientPutAction('x', String(n), 1)] as const),
      [620, clientPutAction('x', '6', 1)],
      [720, crashAction(2)],
      [760, restartAction(2)],
    ),
  },
  until: 900 * MILLISECOND,
};

export const entryAfterSnapshotKeptScenario: Scenario = {
  id: 'tail-stays',
  about: 'A follower restarts and gets a snapshot of entries that its log holds; the entry after them stays.',
  run: {
    ...createRaftRun(53, randomTimeoutConfig(3)),
    actions: toRecordedActions(
      [20, expireTimerAction(1)],
      [100, cutOneWayAction(3, 1)],
      ...[1, 2, 3, 4].map((n) => [80 + 40 * n, clientPutAction('x', String(n), 1)] as const),
      [285, compactLogAction(1)],
      [301, crashAction(3)],
      [320, restartAction(3)],
      [450, healAction()],
    ),
  },
  until: 650 * MILLISECOND,
};

export const SNAPSHOT_SCENARIOS: readonly Scenario[] = [
  snapshot,
  installSnapshotScenario,
  keptTail,
  logsGrowScenario,
  entryAfterSnapshotKeptScenario,
];
