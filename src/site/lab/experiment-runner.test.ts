import { afterEach, expect, it, vi } from 'vitest';
import { type Experiment, experimentSeriesOf, runTrial } from '../../lab';
import { createWorkerPool, type WorkerPool, type WorkerPort } from '../../workers';
import { createMainThreadWorkerPort } from '../../workers/main-thread-port';
import { createExperimentRunner, type ExperimentRunner } from './experiment-runner';
import { experimentPreset } from './lab-address';

const FIGURE_16 = experimentPreset('figure-16') as Experiment;
const SMALL: Experiment = { ...FIGURE_16, trials: 12, variants: FIGURE_16.variants.slice(3, 5) };

class Memory {
  readonly items = new Map<string, string>();
  getItem = (key: string) => this.items.get(key) ?? null;
  setItem = (key: string, value: string) => void this.items.set(key, value);
}

const DENIED = {
  getItem: () => {
    throw new Error('denied');
  },
  setItem: () => {
    throw new Error('denied');
  },
};

const pools: WorkerPool[] = [];

function local(spawn: () => WorkerPort = createMainThreadWorkerPort): () => Promise<WorkerPool> {
  return async () => {
    const pool = createWorkerPool(2, spawn);
    pools.push(pool);
    return pool;
  };
}

afterEach(() => {
  for (const pool of pools.splice(0)) pool.close();
});

const isDone = (runner: ExperimentRunner) => vi.waitFor(() => expect(runner.getState().status).toBe('done'), 20_000);

const expected = experimentSeriesOf(SMALL).map((line) =>
  Array.from({ length: 12 }, (_, trial) => runTrial(SMALL, line, trial)),
);

it('runs all trials, with the same results as in sequence', async () => {
  const runner = createExperimentRunner(SMALL, local(), new Memory());
  expect(runner.getState()).toMatchObject({ status: 'idle', done: 0, total: 24 });
  runner.run();
  await isDone(runner);
  expect(runner.getState().results).toEqual(expected);
});

it('repeats the trials of a worker that crashed', async () => {
  let spawned = 0;
  const mortal = (): WorkerPort => {
    const port = createMainThreadWorkerPort();
    if (spawned++ > 0) return port;
    let die: (reason: string) => void = () => undefined;
    return {
      ...port,
      listen: (_, end) => {
        die = end;
      },
      post: () => void setTimeout(() => die('killed'), 0),
    };
  };
  const runner = createExperimentRunner(SMALL, local(mortal), new Memory());
  runner.run();
  await isDone(runner);
  expect(spawned).toBeGreaterThan(1);
  expect(runner.getState().results).toEqual(expected);
});

it('reports that no worker is available, and recovers when there is one', async () => {
  let isOpen = false;
  const pool = async () => {
    if (!isOpen) throw new Error('no worker here');
    return local()();
  };
  const runner = createExperimentRunner(SMALL, pool, new Memory());
  runner.run();
  await vi.waitFor(
    () => expect(runner.getState()).toMatchObject({ status: 'broken', error: 'no worker here' }),
    20_000,
  );
  isOpen = true;
  runner.run();
  await isDone(runner);
});

it('can pause, resume and cancel without losing results', async () => {
  const long = { ...SMALL, trials: 4000 };
  const runner = createExperimentRunner(long, local(), new Memory());
  runner.run();
  await vi.waitFor(() => expect(runner.getState().done).toBeGreaterThan(0), 20_000);
  runner.pause();
  expect(runner.getState().status).toBe('paused');
  const { done } = runner.getState();
  runner.run();
  await vi.waitFor(() => expect(runner.getState().done).toBeGreaterThan(done), 20_000);
  runner.cancel();
  const left = runner.getState();
  expect(left.status).toBe('idle');
  expect(left.done).toBeGreaterThan(done);
});

it('restores saved results and continues from there', async () => {
  const store = new Memory();
  const first = createExperimentRunner({ ...SMALL, trials: 4000 }, local(), store);
  first.run();
  await vi.waitFor(() => expect(first.getState().done).toBeGreaterThan(0), 20_000);
  first.pause();
  const again = createExperimentRunner({ ...SMALL, trials: 4000 }, local(), store);
  expect(again.getState()).toMatchObject({ status: 'idle', wasKept: true });
  expect(again.getState().done).toBeGreaterThan(0);
  expect(again.getState().results[0][0]).toEqual(expected[0][0]);
  again.clear();
  expect(createExperimentRunner({ ...SMALL, trials: 4000 }, local(), store).getState()).toMatchObject({
    done: 0,
    wasKept: false,
  });
});

it('shows a complete saved experiment', async () => {
  const store = new Memory();
  const first = createExperimentRunner(SMALL, local(), store);
  first.run();
  await isDone(first);
  const again = createExperimentRunner(SMALL, local(), store).getState();
  expect(again).toMatchObject({ status: 'done', wasKept: false });
  expect(again.results).toEqual(expected);
});

it('remembers why trials were left out', async () => {
  const store = new Memory();
  const restless = { ...SMALL, settings: { ...SMALL.settings, heartbeat: 10_000 } };
  const first = createExperimentRunner(restless, local(), store);
  first.run();
  await isDone(first);
  const { results } = createExperimentRunner(restless, local(), store).getState();
  expect(results[0][0].leftOut).toBe('earlyElection');
  expect(results).toEqual(first.getState().results);
});

it('works with storage that is blocked, broken or full', async () => {
  const odd = new Memory();
  odd.setItem('raftarium.lab', '{"version":1,"kept":[{"address":"#lab=figure-16","lines":[["x"]]},7]}');
  const broken = new Memory();
  broken.setItem('raftarium.lab', '{');
  for (const store of [DENIED, null, odd, broken]) {
    const runner = createExperimentRunner(SMALL, local(), store);
    expect(runner.getState().done).toBe(0);
    runner.run();
    await isDone(runner);
  }
});

it('switches to another experiment', async () => {
  const runner = createExperimentRunner(SMALL, local(), new Memory());
  runner.run();
  runner.open({ ...SMALL, trials: 6 });
  expect(runner.getState()).toMatchObject({ status: 'idle', done: 0, total: 12 });
  runner.run();
  await isDone(runner);
  expect(runner.getState().results).toEqual(expected.map((outcomes) => outcomes.slice(0, 6)));
});
