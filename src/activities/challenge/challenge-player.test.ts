import { expect, test } from 'vitest';
import { challengeInstanceOf, findChallenge } from '../../content/challenges';
import { createFakeEnvironment } from '../../testing/fake-environment';
import { withDistinctValues } from '../exercise/distinct-values';
import { createChallengePlayer } from './challenge-player';

async function begin(id: string, variant = 1, reduced = false) {
  const challenge = await findChallenge(id)?.load();
  if (challenge === undefined) throw new Error('the challenge has gone');
  const situation = challengeInstanceOf(challenge, variant);
  const { page, store } = createFakeEnvironment({ hash: '#servers=3&seed=1&t=1', reduced });
  // The safety monitor loads asynchronously.
  await new Promise((done) => setTimeout(done));
  const player = createChallengePlayer(store, { ...challenge, situation });
  /** Advances the clock, at 60 frames a second. */
  const pass = (milliseconds: number) => {
    for (const end = page.now + milliseconds; page.now < end;) page.pass(1000 / 60);
  };
  return { situation, store, player, pass, now: () => [player.state().phase, store.time()] };
}

test('a challenge stands still until it is watched, plays to the decisive moment, and pauses there', async () => {
  const { situation, store, player, pass, now } = await begin('short-log');
  expect(now()).toEqual(['predict', situation.instant]);
  player.lock();
  pass(3000);
  expect(now()).toEqual(['locked', situation.instant]);
  expect(player.seenUntil()).toBe(situation.instant);
  player.watch();
  pass(1000);
  expect(player.state().phase).toBe('running');
  expect(store.time()).toBeGreaterThan(situation.instant);
  pass(7000);
  expect(now()).toEqual(['revealed', situation.play.until]);
  expect(player.seenUntil()).toBe(situation.play.until);
  expect(store.getState().playback.playing).toBe(false);
});

test('it jumps there when skipped, and with reduced motion', async () => {
  for (const reduced of [false, true]) {
    const { situation, player, now } = await begin('short-log', 1, reduced);
    player.watch();
    if (!reduced) player.skip();
    expect(now()).toEqual(['revealed', situation.play.until]);
  }
});

test.each([
  ['figure-8', 3],
  ['slow-heartbeats', 1],
])('%s.%i plays past a violation or through many elections within seconds', async (id, variant) => {
  const { situation, player, pass, now } = await begin(id, variant);
  player.watch();
  pass(7500);
  expect(now()).toEqual(['revealed', situation.play.until]);
});

test('it plays how a choice can happen in a separate run', async () => {
  const { situation, store, player, pass, now } = await begin('possible-followers');
  const made = situation.parts[0].choices.flatMap((choice) => (choice.type === 'log' && choice.made) || []).at(-1);
  player.watch(made);
  pass(7500);
  expect(now()).toEqual(['revealed', made?.until]);
  expect(store.getState().session.run).toBe(made && withDistinctValues(made.run));
});

test('it asks again, while it plays and after the outcome, and stops when disposed', async () => {
  const { situation, store, player, pass, now } = await begin('short-log');
  for (const wait of [1000, 7500]) {
    player.watch();
    pass(wait);
    player.ask();
    pass(3000);
    expect(now()).toEqual(['predict', situation.instant]);
  }
  player.watch();
  player.dispose();
  pass(7500);
  expect([player.state().phase, store.getState().playback.playing]).toEqual(['running', false]);
});
