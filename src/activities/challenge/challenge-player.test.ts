import { describe, expect, it } from 'vitest';
import { type ChallengeInstance, challengeInstanceOf, findChallenge } from '../../content/challenges';
import type { AppStore } from '../../store';
import { createFakeEnvironment } from '../../store/fake-environment';
import { type ChallengePlayer, createChallengePlayer, playbackRateForRange } from './challenge-player';

let page: ReturnType<typeof createFakeEnvironment>['page'];

/** Advances the clock, at 60 frames a second. */
async function pass(milliseconds: number): Promise<void> {
  for (const end = page.now + milliseconds; page.now < end; ) page.pass(1000 / 60);
  await Promise.resolve();
}

async function findSituation(id: string, variant = 1): Promise<ChallengeInstance> {
  const challenge = await findChallenge(id)?.load();
  if (challenge === undefined) throw new Error('the challenge has gone');
  return challengeInstanceOf(challenge, variant);
}

let store: AppStore;
let player: ChallengePlayer;
let situation: ChallengeInstance;

async function begin(id: string, variant = 1, reduced = false): Promise<void> {
  situation = await findSituation(id, variant);
  ({ page, store } = createFakeEnvironment({ hash: '#servers=3&seed=1&t=1', reduced }));
  // The monitor loads asynchronously.
  await new Promise((done) => setTimeout(done));
  player = createChallengePlayer(store, situation);
}

describe('a challenge', () => {
  it('is frozen, gets locked, plays to the decisive moment and pauses there', async () => {
    await begin('short-log');
    expect([player.phase(), store.time()]).toEqual(['predict', situation.instant]);
    player.run();
    expect(player.phase()).toBe('predict');
    player.lock();
    player.unlock();
    player.lock();
    await pass(3000);
    expect([player.phase(), store.time()]).toEqual(['locked', situation.instant]);
    player.run();
    await pass(500);
    expect(player.phase()).toBe('running');
    expect(store.time()).toBeGreaterThan(situation.instant);
    expect(store.time()).toBeLessThan(situation.play.until);
    await pass(8000);
    expect([player.phase(), store.time()]).toEqual(['revealed', situation.play.until]);
    expect(store.getState().playback.playing).toBe(false);
  });

  it('jumps there when asked again, and with reduced motion', async () => {
    await begin('short-log');
    player.lock();
    player.run();
    player.run();
    expect([player.phase(), store.time()]).toEqual(['revealed', situation.play.until]);
    await begin('near-tie', 1, true);
    player.lock();
    player.run();
    expect([player.phase(), store.time()]).toEqual(['revealed', situation.play.until]);
  });

  it('reveals the past, and only the part of the future already seen', async () => {
    await begin('short-log');
    player.look(100_000);
    expect(store.time()).toBe(100_000);
    player.look(situation.instant + 50_000);
    expect(store.time()).toBe(situation.instant);
    player.look(5);
    player.lock();
    player.run();
    expect(store.time()).toBe(situation.instant);
    player.run();
    player.look(situation.play.until - 10);
    expect(store.time()).toBe(situation.play.until - 10);
  });

  it('continues past a violation when a rule is switched off', async () => {
    await begin('figure-8', 3);
    expect(situation.ask).toBe('off');
    player.lock();
    player.run();
    await pass(9000);
    expect([player.phase(), store.time()]).toEqual(['revealed', situation.play.until]);
  });

  it('plays how a choice can happen in a separate run', async () => {
    await begin('possible-followers');
    player.lock();
    player.run();
    expect(player.stretch()).toBe(situation.play);
    player.run();
    const made = situation.parts[0].choices.flatMap((choice) => (choice.type === 'log' && choice.made) || []);
    player.watch(made.at(-1));
    await pass(9000);
    expect([player.phase(), store.time()]).toEqual(['revealed', made.at(-1)?.until]);
    expect(store.getState().session.run).toBe(made.at(-1)?.run);
  });

  it('asks again, while it plays and after the outcome', async () => {
    await begin('short-log');
    for (const wait of [500, 8000]) {
      player.lock();
      player.run();
      await pass(wait);
      player.unlock();
      await pass(3000);
      expect([player.phase(), store.time()]).toEqual(['predict', situation.instant]);
    }
  });

  it('stops when disposed', async () => {
    await begin('short-log');
    player.lock();
    player.run();
    player.dispose();
    await pass(9000);
    expect(player.phase()).toBe('running');
    expect(store.getState().playback.playing).toBe(false);
  });
});

it('every part takes a second or a few, whatever its length', () => {
  for (const length of [500, 20_000, 150_000, 10_000_000]) {
    const real = length / 1000 / playbackRateForRange(length);
    expect(real).toBeGreaterThanOrEqual(1499);
    expect(real).toBeLessThanOrEqual(7001);
  }
});
