import { expect, test, vi } from 'vitest';
import { findViolations } from '../../engine/invariants/safety-monitor';
import { createMainThreadWorkerPort, createWorkerPool, type WorkerPort } from '../../workers';
import { createViolationSearchStore, type ViolationSearchState, type ViolationSearchStore } from './search-store';

const makePool = () => createWorkerPool(1, createMainThreadWorkerPort);

/** A clock that advances on each call, so that no progress report is skipped. */
function impatientClock(): () => number {
  let time = 0;
  return () => {
    time += 200;
    return time;
  };
}

function until(
  hunter: ViolationSearchStore,
  isIt: (state: ViolationSearchState) => boolean,
): Promise<ViolationSearchState> {
  return new Promise((resolve) => {
    const look = () => {
      if (isIt(hunter.state())) resolve(hunter.state());
    };
    hunter.subscribe(look);
    look();
  });
}

test('a search reports progress, shrinks its result and finishes with it', async () => {
  const pool = makePool();
  const close = vi.spyOn(pool, 'close');
  const hunter = createViolationSearchStore(() => pool, impatientClock());
  const phases = new Set<string>();
  hunter.subscribe(() => phases.add(hunter.state().phase));
  hunter.start({ protocol: 'raft', off: ['noElectionRestriction'], seed: 1 });
  const end = await until(hunter, ({ phase }) => phase === 'found');
  expect([...phases]).toEqual(['hunting', 'shrinking', 'found']);
  if (end.phase !== 'found') return;
  const { run, violation } = end.finding;
  expect(findViolations(run, violation.at)).toEqual([violation]);
  expect(run.actions.length).toBeLessThan(10);
  expect(close).toHaveBeenCalledOnce();
  expect(hunter.searched()).toMatchObject({ protocol: 'raft', off: ['noElectionRestriction'] });
});

test('pausing freezes the numbers, resuming continues them', async () => {
  const hunter = createViolationSearchStore(makePool, impatientClock());
  hunter.start({ protocol: 'raft', off: ['noPreVote'], seed: 1 });
  const moving = await until(hunter, (state) => state.phase === 'hunting' && state.moves > 0);
  hunter.pause();
  expect(hunter.state()).toMatchObject({ phase: 'paused' });
  const held = hunter.state();
  await new Promise((resolve) => setTimeout(resolve, 100));
  expect(hunter.state()).toBe(held);
  hunter.resume();
  const moves = moving.phase === 'hunting' ? moving.moves : 0;
  await until(hunter, (state) => state.phase === 'hunting' && state.moves > moves);
  hunter.cancel();
});

test('a canceled search reports nothing more', async () => {
  const hunter = createViolationSearchStore(makePool, impatientClock());
  hunter.start({ protocol: 'raft', off: ['noPreVote'], seed: 1 });
  await until(hunter, (state) => state.phase === 'hunting' && state.moves > 0);
  hunter.cancel();
  expect(hunter.state()).toEqual({ phase: 'idle' });
  await new Promise((resolve) => setTimeout(resolve, 100));
  expect(hunter.state()).toEqual({ phase: 'idle' });
});

test('a search fails with the reason when workers are unavailable', async () => {
  const hunter = createViolationSearchStore(() =>
    createWorkerPool(1, (): WorkerPort => {
      throw new Error('no workers here');
    }),
  );
  hunter.start({ protocol: 'raft', off: ['voteTwice'], seed: 1 });
  expect(await until(hunter, ({ phase }) => phase === 'failed')).toEqual({
    phase: 'failed',
    reason: 'no workers here',
  });
});
