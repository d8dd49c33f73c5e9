/** One client increments a key, and another reads it. */

import type { Operation, ReadMode } from '../../../engine/cluster-model';
import { createRaftCluster, createRaftRun, MILLISECOND, type RecordedAction } from '../../../engine/sim';
import { seededRandomBetween } from '../../../engine/utils';
import type { ExperimentSettings } from '../experiment-parameters';
import { WARM_UP_TIME } from '../measures/clients';
import { secondsToMicroseconds, type TrialSetup, trialConfig } from '../trial-setup';

/**
 * The ways to read, which go either through the log (§8) or around it (§6.4 of the dissertation). The `reads` setting
 * is an index into this list.
 */
const READ_STRATEGIES = ['log', 'readIndex', 'lease', 'stale'] as const satisfies readonly ('log' | ReadMode)[];

/** A random stream that the simulation does not use. */
const READ_STREAM = 83;

const WRITE_EVERY = 20 * MILLISECOND;
const READ_EVERY = 10 * MILLISECOND;

export const readLoadTrialSetup: TrialSetup = {
  parameters: [
    'servers',
    'reads',
    'heartbeat',
    'latency',
    'jitter',
    'loss',
    'diskMin',
    'diskMax',
    'electionMin',
    'electionMax',
    'length',
  ],
  prepare(settings) {
    const config = trialConfig(settings);
    // Leases require voters that ignore vote requests while a leader is alive.
    const options = { ...config.options, stickyLeader: READ_STRATEGIES[settings.reads] === 'lease' };
    const clients = { ...config.clients, count: 2 };
    return (seed) => {
      const actions = actionsOf(settings, seed);
      const run = { ...createRaftRun(seed, { ...config, options, clients }), actions };
      return { run, cluster: createRaftCluster(run), limit: secondsToMicroseconds(settings.length) };
    };
  },
};

function actionsOf(settings: ExperimentSettings, seed: number): RecordedAction[] {
  const end = secondsToMicroseconds(settings.length);
  const mode = READ_STRATEGIES[settings.reads];
  const read: Operation = mode === 'log' ? { type: 'get', key: 'x' } : { type: 'read', key: 'x', mode };
  const actions: RecordedAction[] = [{ at: 1, action: { type: 'expireTimer', server: 1 } }];
  for (let n = 0; WARM_UP_TIME / 2 + n * READ_EVERY < end; n++) {
    const start = WARM_UP_TIME / 2 + n * READ_EVERY;
    if ((n * READ_EVERY) % WRITE_EVERY === 0)
      actions.push({ at: start, action: ask(1, { type: 'inc', key: 'x' }, null) });
    // Any server answers stale reads; only the leader answers the others.
    const to = mode === 'stale' ? seededRandomBetween(seed, READ_STREAM, 2 * n, 1, settings.servers) : null;
    const at = start + seededRandomBetween(seed, READ_STREAM, 2 * n + 1, 1, READ_EVERY - 1);
    actions.push({ at, action: ask(2, read, to) });
  }
  return actions;
}

function ask(client: number, operation: Operation, to: number | null) {
  return { type: 'clientRequest', client, operation, to } as const;
}
