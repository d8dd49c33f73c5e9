import { expect, test } from 'vitest';
import { findLevel, LEVELS } from '../../content/levels/levels';
import type { AppStore } from '../../store';
import { createFakeEnvironment } from '../../testing/fake-environment';
import { createLevelPlayer, type LevelPlayer } from './level-player';
import { clusterStep } from './level-steps';

let page: ReturnType<typeof createFakeEnvironment>['page'];
let store: AppStore;
let player: LevelPlayer;

/** Advances the clock, at 60 frames a second. */
function pass(milliseconds: number): void {
  for (const end = page.now + milliseconds; page.now < end;) page.pass(1000 / 60);
}

async function begin(reduced = false): Promise<void> {
  ({ page, store } = createFakeEnvironment({ hash: '#servers=3&seed=1&t=1', reduced }));
  // The safety monitor loads asynchronously.
  await new Promise((done) => setTimeout(done));
  const level = findLevel('second-candidate');
  if (level === null) throw new Error('the level has gone');
  player = createLevelPlayer(store, level);
}

const leaders = () => store.getState().session.trace.marks.filter(({ type }) => type === 'leader').length;

test('the play stops at each decision, and after a mistake where the harm is', async () => {
  await begin();
  expect(player.state().phase).toBe('running');
  pass(7500);
  const { phase, due } = player.state();
  expect([phase, due?.decision, store.time()]).toEqual(['predict', 'grantVote', (due?.at ?? 0) - 1]);
  // Seeking stops before the open decision, since the picture would give the answer away.
  expect(player.seenUntil()).toBe((due?.at ?? 0) - 1);
  player.decide(true);
  pass(7500);
  expect(player.state()).toMatchObject({ phase: 'predict', made: [{ isRight: true }] });
  player.decide(true);
  pass(7500);
  expect(player.state()).toMatchObject({ phase: 'revealed', consequence: { type: 'broken' } });
  expect([leaders(), store.getState().playback.playing]).toEqual([2, false]);
});

test('a decision taken back is due again, and the run is the one from before', async () => {
  await begin(true);
  const { run } = player.state();
  player.decide(true);
  player.decide(true);
  player.takeBack();
  expect(player.state()).toMatchObject({ phase: 'predict', due: { decision: 'grantVote' }, made: [{ answer: true }] });
  player.decide(false);
  expect(player.state()).toMatchObject({ phase: 'revealed', consequence: null });
  expect(leaders()).toBe(1);
  player.takeBack();
  player.takeBack();
  expect(player.state().run).toEqual(run);
});

test.each(LEVELS)('in $id, no two writes are drawn as the same word', (level) => {
  const values = clusterStep(level, level.run, level.until).run.actions.flatMap(({ action }) =>
    action.type === 'clientRequest' && action.operation.type === 'put' ? action.operation.value : [],
  );
  expect(values).toEqual([...new Set(values)]);
});
