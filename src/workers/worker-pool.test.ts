import { expect, test } from 'vitest';
import { defaultRaftOptions } from '../engine/raft';
import { SECOND } from '../engine/sim';
import { type FuzzInput, fuzzUntilViolation, runGeneratorToEnd } from '../lab';
import { createWorkerPool, JobCanceledError, type WorkerPort, type WorkerRequest, type WorkerResponse } from '.';
import { createMainThreadWorkerPort } from './main-thread-port';

const options = defaultRaftOptions();
const trials = (seed: number, changes: Partial<FuzzInput> = {}): FuzzInput => ({
  seed,
  runs: 3,
  servers: 3,
  length: 2 * SECOND,
  options,
  wide: false,
  ...changes,
});
const INPUTS = [1, 10, 20, 30, 40].map((seed) => trials(seed));
const OUTPUTS = INPUTS.map((input) => runGeneratorToEnd(fuzzUntilViolation, input));

/** A worker on this thread that dies instead of sending its response number `diesWith`, counting from 1. */
function mortalPort(diesWith: number): WorkerPort {
  const port = createMainThreadWorkerPort();
  let answers = 0;
  return {
    ...port,
    listen(hear, die) {
      port.listen((message: WorkerResponse) => {
        if (++answers < diesWith) return hear(message);
        port.end();
        die('the worker died');
      }, die);
    },
  };
}

test.each([1, 2, 4])('%i workers return the outputs in the order of the inputs', async (size) => {
  const pool = createWorkerPool(size, createMainThreadWorkerPort);
  const ended: number[] = [];
  const job = pool.start('tryRuns', INPUTS, { done: (_, share) => ended.push(share) });
  expect(await job.result).toEqual(OUTPUTS);
  expect(ended.toSorted()).toEqual([0, 1, 2, 3, 4]);
  pool.close();
});

test('a job without parts finishes at once', async () => {
  expect(await createWorkerPool(2, createMainThreadWorkerPort).start('tryRuns', []).result).toEqual([]);
});

test('the pool creates no more workers than allowed, and reuses them', async () => {
  let made = 0;
  const pool = createWorkerPool(2, () => {
    made++;
    return createMainThreadWorkerPort();
  });
  await pool.start('tryRuns', INPUTS).result;
  await pool.start('tryRuns', INPUTS).result;
  expect(made).toBe(2);
});

test('a failed worker is replaced, and its part is done again', async () => {
  let made = 0;
  const pool = createWorkerPool(2, () => mortalPort(made++ < 3 ? 1 : Number.POSITIVE_INFINITY));
  expect(await pool.start('tryRuns', INPUTS).result).toEqual(OUTPUTS);
  expect(made).toBe(5);
});

test('a part that crashes every worker fails with the last reason', async () => {
  let made = 0;
  const pool = createWorkerPool(1, () => {
    made++;
    return mortalPort(1);
  });
  await expect(pool.start('tryRuns', [trials(1)]).result).rejects.toThrow('the worker died');
  expect(made).toBe(3);
});

test('a task that throws rejects, and the pool continues', async () => {
  const pool = createWorkerPool(1, createMainThreadWorkerPort);
  const bad = trials(1, { options: null as never });
  await expect(pool.start('tryRuns', [bad, trials(1)]).result).rejects.toThrow(/null/);
  expect(await pool.start('tryRuns', INPUTS).result).toEqual(OUTPUTS);
});

test('if no worker can be created, the job rejects with the reason', async () => {
  const pool = createWorkerPool(2, () => {
    throw new Error('no threads here');
  });
  await expect(pool.start('tryRuns', INPUTS).result).rejects.toThrow('no threads here');
});

test('cancelling rejects at once and stops all callbacks', async () => {
  let heard = 0;
  const pool = createWorkerPool(2, createMainThreadWorkerPort);
  const job = pool.start('tryRuns', INPUTS, { watch: () => heard++, done: () => heard++ });
  job.cancel();
  await expect(job.result).rejects.toThrow(JobCanceledError);
  expect(await pool.start('tryRuns', INPUTS).result).toEqual(OUTPUTS);
  expect(heard).toBe(0);
});

test('a paused job gives its worker no work until it is resumed', async () => {
  const posted: WorkerRequest[] = [];
  let say: (message: WorkerResponse) => void = () => {};
  const pool = createWorkerPool(1, () => ({
    post: (message) => posted.push(message),
    listen: (hear) => {
      say = hear;
    },
    end: () => {},
  }));
  const types = () => posted.map(({ type }) => type);
  const job = pool.start('tryRuns', INPUTS.slice(0, 2));
  expect(types()).toEqual(['begin', 'go']);
  const { share } = posted[0];
  job.pause();
  say({ type: 'progress', share, progress: 1 });
  expect(types()).toEqual(['begin', 'go']);
  job.resume();
  expect(types()).toEqual(['begin', 'go', 'go']);
  job.pause();
  say({ type: 'done', share, output: OUTPUTS[0] });
  expect(posted).toHaveLength(3);
  job.resume();
  expect(types()).toEqual(['begin', 'go', 'go', 'begin', 'go']);
  say({ type: 'progress', share, progress: 'of a share that is over' });
  expect(posted).toHaveLength(5);
  say({ type: 'done', share: posted[3].share, output: OUTPUTS[1] });
  expect(await job.result).toEqual(OUTPUTS.slice(0, 2));
});

test('once a part is enough, later ones are dropped, whichever finishes first', async () => {
  const off = { ...options, off: ['voteTwice'] as const };
  const inputs = [trials(1), trials(1, { options: off, servers: 5, length: 60 * SECOND }), trials(50, { runs: 4000 })];
  const enough = ({ finding }: { finding: unknown }) => finding !== null;
  for (const size of [1, 3]) {
    const pool = createWorkerPool(size, createMainThreadWorkerPort);
    const found = await pool.start('tryRuns', inputs, { enough }).result;
    expect(found.map(({ finding }) => finding !== null)).toEqual([false, true]);
    pool.close();
  }
});
