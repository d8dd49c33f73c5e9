import { expect, test } from 'vitest';
import { decodeRun } from '../../engine/share/run-link';
import { type Action, MILLISECOND as MS, type Run, SECOND, withActions } from '../../engine/sim';
import { frameAt } from '../../engine/trace/frame-at';
import { ableLeaderOf } from '../../engine/trace/reach';
import { createTrace } from '../../engine/trace/trace-operations';
import { falseClauses } from '../../testing/narration/claims';
import { HARD_CASES } from '../../testing/narration/hard-cases';
import { historyOf } from '../../testing/narration/history';
import { narrationAt } from '../../testing/narration/read-along';
import { ledTrace } from '../../testing/runs/led-trace';

/** With Sticky leader, S4 removes S5 at 1 s, and tries to add it again at 4 s. */
const decoded = decodeRun('AQBU_gMVT6fUz17j1N8AvWs');
const ADDED_AGAIN = (decoded.ok ? decoded.value : expect.fail()) as Run;

const then = (run: Run, at: number, action: Action): Run => withActions(run, [{ at, action }]);
const leaderAt = (run: Run, time: number) => ableLeaderOf(frameAt(createTrace(run), time)) ?? expect.fail();
const addS5 = (run: Run, at: number, joint = false): Run =>
  then(run, at, { type: 'changeMembers', server: leaderAt(run, at).id, voters: [1, 2, 3, 4, 5], joint });

/** The narration, once its claims have been checked. */
function toldAt(run: Run, time: number) {
  const told = narrationAt(createTrace(run), time);
  expect(falseClauses(told, historyOf(run, time)(time))).toEqual([]);
  return told;
}

const withPreVote = (at: number): Run => then(ADDED_AGAIN, at, toldAt(ADDED_AGAIN, at).remedy ?? expect.fail());

test.each([4040, 4230, 6002])('the cause and the offer are there at %i ms', (at) => {
  const { says, remedy } = toldAt(ADDED_AGAIN, at * MS);
  expect(says).toBe(
    'S5 kept timing out after its removal. Its higher term forced S4 to step down, so S5 wasn’t added.',
  );
  expect(remedy).toEqual({ type: 'setOptions', options: { ...ADDED_AGAIN.config.options, preVote: true } });
});

test('if PreVote comes before the term has risen again, the next attempt succeeds', () => {
  const run = withPreVote(4050 * MS);
  expect(toldAt(run, 6 * SECOND)).toMatchObject({ situation: { outlook: 'ready' }, remedy: undefined });
  expect(leaderAt(addS5(run, 6 * SECOND), 7 * SECOND).configuration.voters).toContain(5);
});

test.each([false, true])(
  'if PreVote comes later, it takes two attempts, as the reader is told (joint: %s)',
  (joint) => {
    const run = withPreVote(6002 * MS);
    for (const time of [6002 * MS, 7 * SECOND])
      expect(toldAt(run, time)).toMatchObject({ situation: { outlook: 'stillAhead' }, remedy: undefined });
    const once = addS5(run, 7 * SECOND, joint);
    expect(leaderAt(once, 9 * SECOND).configuration.voters).not.toContain(5);
    expect(toldAt(once, 9 * SECOND)).toMatchObject({ situation: { outlook: 'ready' }, remedy: undefined });
    expect(leaderAt(addS5(once, 9 * SECOND, joint), 10 * SECOND).configuration.voters).toContain(5);
  },
);

test('without Sticky leader, a removed server that was cut off drops the change too', () => {
  const { run } = ledTrace(
    [100, { type: 'isolate', server: 5 }],
    [110, { type: 'changeMembers', server: 1, voters: [1, 2, 3, 4], joint: false }],
    [1000, { type: 'changeMembers', server: 1, voters: [1, 2, 3, 4, 5], joint: false }],
    [1010, { type: 'rejoin', server: 5 }],
  );
  expect(toldAt(run as Run, 1150 * MS)).toMatchObject({
    situation: { type: 'changeDropped', server: 5, leader: 1, isRemoved: true },
    remedy: { options: { preVote: true, stickyLeader: false } },
  });
});

test.each([
  ['it’s already on', HARD_CASES.aheadBeforeRemoval, 270],
  ['the newcomer got its term from another leader', HARD_CASES.addedByOldLeader, 320],
])('PreVote isn’t offered if %s', (_, actions, at) => {
  const told = toldAt(ledTrace(...actions).run as Run, at * MS);
  expect(told).toMatchObject({ situation: { type: 'changeDropped' }, remedy: undefined });
});

test('another move ends the sentence', () => {
  const run = then(ADDED_AGAIN, 5 * SECOND, { type: 'crash', server: 1 });
  expect(toldAt(run, 6 * SECOND).situation.type).toBe('away');
});
