import { expect, test, vi } from 'vitest';
import type { LivenessRule } from '../../engine/raft';
import { measureRuleCost, runGeneratorToEnd } from '../../lab';
import { createMainThreadWorkerPort, createWorkerPool, type WorkerPort } from '../../workers';
import { createRuleCostStore, type RuleCostState, type RuleCostStore } from './rule-cost-store';

const RULE = 'removeSelfEarly';
const localPool = async () => createWorkerPool(1, createMainThreadWorkerPort);

function until(measurer: RuleCostStore, rule: LivenessRule, phase: RuleCostState['phase']): Promise<RuleCostState> {
  return new Promise((resolve) => {
    const end = measurer.subscribe(() => {
      const state = measurer.state(rule);
      if (state.phase !== phase) return;
      end();
      resolve(state);
    });
  });
}

test('measures on request and stores the result', async () => {
  const measurer = createRuleCostStore(localPool);
  expect(measurer.state(RULE)).toEqual({ phase: 'idle' });
  measurer.start(RULE);
  expect(measurer.state(RULE)).toMatchObject({ phase: 'measuring' });
  const done = { phase: 'done', comparison: runGeneratorToEnd(measureRuleCost, { rule: RULE }) };
  expect(await until(measurer, RULE, 'done')).toEqual(done);
  measurer.close();
  measurer.start(RULE);
  expect(measurer.state(RULE)).toEqual(done);
});

test('can be stopped while measuring, and restarted', async () => {
  const measurer = createRuleCostStore(localPool);
  measurer.start(RULE);
  measurer.close();
  expect(measurer.state(RULE)).toEqual({ phase: 'idle' });
  measurer.start(RULE);
  expect(await until(measurer, RULE, 'done')).toMatchObject({ phase: 'done' });
});

test('reports why it failed, and retries', async () => {
  let isBroken = true;
  const measurer = createRuleCostStore(async () =>
    createWorkerPool(1, (): WorkerPort => {
      if (isBroken) throw new Error('no workers here');
      return createMainThreadWorkerPort();
    }),
  );
  measurer.start(RULE);
  expect(await until(measurer, RULE, 'failed')).toEqual({ phase: 'failed', reason: 'no workers here' });
  isBroken = false;
  measurer.start(RULE);
  expect(await until(measurer, RULE, 'done')).toMatchObject({ phase: 'done' });
});

test('a failure stops the workers, and leaves no other measurement waiting for them', async () => {
  const pool = await localPool();
  const close = vi.spyOn(pool, 'close');
  vi.spyOn(pool, 'start').mockImplementationOnce(() => {
    throw new Error('no workers here');
  });
  const measurer = createRuleCostStore(async () => pool);
  measurer.start(RULE);
  measurer.start('noPreVote');
  await until(measurer, RULE, 'failed');
  await vi.waitFor(() => expect(close).toHaveBeenCalledOnce());
  expect(measurer.state('noPreVote')).toEqual({ phase: 'idle' });
});
