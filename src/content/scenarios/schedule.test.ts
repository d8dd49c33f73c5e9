import { describe, expect, test } from 'vitest';
import { MILLISECOND } from '../../engine/sim';
import { act } from '../vocabulary';
import {
  type CounterexampleStep,
  clientWriteStep,
  countCounterexampleSteps,
  counterexampleStepsToActions,
  deliverAppendEntriesStep,
  deliverRequestVoteStep,
  electionTimeoutStep,
  extraActionStep,
  heartbeatTimeoutStep,
  restartServerStep,
} from './shortest/counterexample-steps';

const VOTERS = [1, 2, 3];
const actions = (...steps: CounterexampleStep[]) =>
  counterexampleStepsToActions(steps, VOTERS).map(({ action }) => action);

describe('a schedule', () => {
  test('counts an RPC once for each receiver, and nothing that is not a step', () => {
    expect(
      countCounterexampleSteps([
        electionTimeoutStep(1, 2),
        deliverRequestVoteStep(1, 2, 3),
        heartbeatTimeoutStep(1),
        deliverAppendEntriesStep(1, 2),
        extraActionStep(act.linkLatency(1, 2, 5)),
        restartServerStep(3),
      ]),
    ).toBe(6);
  });

  test('changes the network only when necessary', () => {
    expect(
      actions(
        electionTimeoutStep(1),
        deliverRequestVoteStep(1, 2, 3),
        clientWriteStep(1, '1'),
        deliverAppendEntriesStep(1, 2, 3),
      ),
    ).toEqual([act.expireTimer(1), act.put('x', '1', { to: 1 })]);
  });

  test('lets a server reach exactly the receivers of its RPCs', () => {
    expect(actions(electionTimeoutStep(1), deliverRequestVoteStep(1, 3))).toEqual([
      act.partition([1, 3], [2]),
      act.expireTimer(1),
    ]);
    expect(actions(clientWriteStep(1, '1'))).toEqual([act.partition([1], [2, 3]), act.put('x', '1', { to: 1 })]);
  });

  test('reconnects the network when all servers must be reached', () => {
    expect(
      actions(
        electionTimeoutStep(1),
        deliverRequestVoteStep(1, 3),
        electionTimeoutStep(2),
        deliverRequestVoteStep(2, 1, 3),
      ),
    ).toEqual([act.partition([1, 3], [2]), act.expireTimer(1), act.heal(), act.expireTimer(2)]);
  });

  test('treats a held link as not reaching its receiver yet', () => {
    const hold = { type: 'hold', from: 1, to: 2 } as const;
    expect(actions(extraActionStep(hold), electionTimeoutStep(1), deliverRequestVoteStep(1, 3))).toEqual([
      hold,
      act.expireTimer(1),
    ]);
  });

  test('leaves time between actions, and keeps their order', () => {
    const times = counterexampleStepsToActions(
      [
        electionTimeoutStep(1, 2),
        deliverRequestVoteStep(1, 2),
        deliverRequestVoteStep(2, 1),
        restartServerStep(1),
        electionTimeoutStep(3),
      ],
      VOTERS,
    ).map(({ at }) => at);
    expect(times).toEqual(times.toSorted((a, b) => a - b));
    expect(new Set(times).size).toBe(times.length);
    expect(times[0]).toBeGreaterThanOrEqual(50 * MILLISECOND);
  });

  test('inserts actions with a fixed time without affecting the others', () => {
    const plain = counterexampleStepsToActions(
      [
        electionTimeoutStep(1),
        deliverRequestVoteStep(1, 2, 3),
        electionTimeoutStep(2),
        deliverRequestVoteStep(2, 1, 3),
      ],
      VOTERS,
    );
    const more = counterexampleStepsToActions(
      [
        electionTimeoutStep(1),
        deliverRequestVoteStep(1, 2, 3),
        extraActionStep(act.heal(), 40),
        electionTimeoutStep(2),
        deliverRequestVoteStep(2, 1, 3),
      ],
      VOTERS,
    );
    expect(more).toEqual([
      plain[0],
      { at: plain[0].at + 40 * MILLISECOND, action: act.heal(), by: 'script' },
      plain[1],
    ]);
  });

  test('rejects an RPC that nothing makes its server send', () => {
    expect(() => actions(electionTimeoutStep(1), deliverRequestVoteStep(2, 1))).toThrow(/makes its server send/);
  });
});
