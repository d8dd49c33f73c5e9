import { beforeEach, describe, expect, it } from 'vitest';
import { stepOfLocated } from '../activities/chapter/chapter-steps';
import { CHAPTERS, type Chapter, findChapter, type LocatedStep, locateSteps } from '../content/chapters';
import type { AnyRun } from '../engine/sim';
import type { AppStore } from '../store';
import { storePlayback } from '../store/playback/store-playback';
import { createFakeEnvironment } from '../testing/fake-environment';
import { createStandalonePlayback } from './standalone-playback';
import { narratedStepIndex } from './step';
import { planAnimation, sampleAnimation } from './step-animation';
import { createStepPlayer, pressNext, type StepPlayer, type StepPlayerOptions } from './step-player';

let page: ReturnType<typeof createFakeEnvironment>['page'];

/** Advances the clock, at 60 frames a second. */
function pass(milliseconds: number): void {
  for (const end = page.now + milliseconds; page.now < end;) page.pass(1000 / 60);
}

const createChapterPlayer = (
  store: AppStore,
  told: Chapter,
  steps: readonly LocatedStep[],
  options?: StepPlayerOptions,
) =>
  createStepPlayer(
    storePlayback(store),
    steps.map((step) => stepOfLocated(told, step)),
    options,
  );

const entry = findChapter('election-restriction');
if (entry === null) throw new Error('the chapter has gone');
const { chapter } = await entry.load();
const found = locateSteps(chapter);
const positions: readonly LocatedStep[] = found.ok ? found.value : [];

let store: AppStore;
let player: StepPlayer;

const isRuleOff = ({ config }: AnyRun) => config.options.off.length > 0;

function begin(reduced = false): void {
  ({ page, store } = createFakeEnvironment({ hash: '#servers=3&seed=1&t=1', reduced }));
  player = createChapterPlayer(store, chapter, positions);
}

beforeEach(() => begin());

describe('next', () => {
  it('plays to the next step and pauses exactly there', () => {
    expect([store.time(), player.position()]).toEqual([positions[0].time, { index: 0, goal: null }]);
    player.next();
    pass(800);
    expect(player.position()).toEqual({ index: 0, goal: 1 });
    expect(store.time()).toBeGreaterThan(positions[0].time);
    expect(store.time()).toBeLessThan(positions[1].time);
    pass(6000);
    expect([store.time(), player.position()]).toEqual([positions[1].time, { index: 1, goal: null }]);
    expect(store.getState().playback.playing).toBe(false);
  });

  it('is two steps on when pressed twice', () => {
    player.next();
    player.next();
    expect([store.time(), player.position()]).toEqual([positions[1].time, { index: 1, goal: 2 }]);
    pass(6000);
    expect([store.time(), player.position()]).toEqual([positions[2].time, { index: 2, goal: null }]);
    for (let i = 0; i < 2 * positions.length; i++) player.next();
    expect(player.position().index).toBe(positions.length - 1);
    expect(player.next()).toBe(false);
  });

  it('only finishes the animation when a reader presses during it', () => {
    pressNext(player);
    expect(pressNext(player)).toBe(true);
    pass(6000);
    expect([store.time(), player.position()]).toEqual([positions[1].time, { index: 1, goal: null }]);
  });

  it('jumps there with reduced motion', () => {
    begin(true);
    player.next();
    expect([store.time(), player.position()]).toEqual([positions[1].time, { index: 1, goal: null }]);
  });
});

describe('back', () => {
  it('rewinds in under a second, under the sentence that it goes to', () => {
    player.goTo(3);
    player.back();
    expect(narratedStepIndex(player.position())).toBe(2);
    const times = Array.from({ length: 58 }, () => {
      pass(1);
      return store.time();
    });
    expect(times).toEqual(times.toSorted((a, b) => b - a));
    expect(new Set(times).size).toBeGreaterThan(20);
    expect(player.position()).toEqual({ index: 2, goal: null });
    expect(player.progress.getSnapshot()).toEqual({ time: positions[2].time, motion: null });
  });

  it('returns to the previous step, then to earlier ones', () => {
    player.goTo(3);
    player.next();
    pass(200);
    player.back();
    expect([store.time(), player.position()]).toEqual([positions[3].time, { index: 3, goal: null }]);
    player.back();
    player.back();
    expect([store.time(), player.position().index]).toEqual([positions[2].time, 2]);
    pass(5000);
    expect(store.time()).toBe(positions[1].time);
    for (let i = 0; i < 4; i++) player.back();
    expect(player.position().index).toBe(0);
  });

  it('is not needed to see a step again', () => {
    player.goTo(3);
    player.again();
    expect([store.time(), player.position()]).toEqual([positions[2].time, { index: 2, goal: 3 }]);
    pass(6000);
    expect([store.time(), player.position()]).toEqual([positions[3].time, { index: 3, goal: null }]);
  });
});

describe('with a rule switched off and a violation on the way', async () => {
  const chapters = await Promise.all(CHAPTERS.map(async (entry) => (await entry.load()).chapter));
  const breaking = chapters.filter(({ acts }) =>
    acts.some(({ scenario }) => scenario.id !== null && isRuleOff(scenario.run)),
  );

  it.each(breaking.map((told) => [told.id, told] as const))('every step of %s reaches its step', async (_, told) => {
    const moments = locateSteps(told);
    if (!moments.ok) throw new Error(moments.error);
    // The monitor loads asynchronously.
    await Promise.resolve();
    const all = moments.value;
    const reader = createChapterPlayer(store, told, all);
    let broken = 0;
    for (const [i, { act }] of all.entries()) {
      if (i === 0 || !isRuleOff(told.acts[act].scenario.run)) continue;
      reader.goTo(i - 1);
      reader.next();
      pass(11_000);
      expect([i, reader.position(), store.time()]).toEqual([i, { index: i, goal: null }, all[i].time]);
      broken += store.safety(store.time())?.violations.length ?? 0;
    }
    expect(broken).toBeGreaterThan(0);
    reader.dispose();
  });
});

it('reopens its run after the store has shown another', () => {
  player.goTo(4);
  store.newCluster(3, 7);
  player.goTo(5);
  expect(store.time()).toBe(positions[5].time);
  expect(store.frame().servers).toHaveLength(5);
});

it('selects what the step is about', () => {
  player.retell(player.steps.with(1, { ...player.steps[1], point: () => ({ type: 'server', id: 4 }) }));
  player.goTo(1);
  expect(store.getState().view.selection).toEqual({ type: 'server', id: 4 });
});

it('notifies listeners until it is disposed', () => {
  let told = 0;
  const stop = player.subscribe(() => told++);
  player.goTo(2);
  stop();
  player.goTo(3);
  expect(told).toBe(1);
  player.next();
  player.dispose();
  pass(8000);
  expect(store.getState().playback.playing).toBe(false);
});

/** The phases that the player reports during the next animation, each listed once. */
function phasesOf(watched: StepPlayer): string[] {
  const phases = new Set<string>();
  watched.progress.subscribe(() => {
    const { time, motion } = watched.progress.getSnapshot();
    const at = watched.steps.findIndex((step) => step.time === time && step.run === (motion?.to.run ?? step.run));
    const phase = motion === null ? 'hold' : motion.lead < 1 ? 'lead' : motion.settle > 0 ? 'settle' : null;
    if (phase !== null) phases.add(`${phase} at ${at}`);
    else if (at < 0) phases.add('motion');
  });
  watched.next();
  pass(9000);
  return [...phases];
}

const PHASES = ['lead at 0', 'motion', 'settle at 1', 'hold at 1'];

it('has one order: lead, motion, settle, hold; then it asks for no frames', () => {
  expect(phasesOf(player)).toEqual(PHASES);
  expect(page.pending()).toBe(0);
});

it('has a lead and a settle between two runs', () => {
  const [one, other] = player.steps;
  const { store: own, page: its } = createFakeEnvironment({ hash: '#servers=3&seed=1&t=1' });
  page = its;
  const two = createStepPlayer(storePlayback(own), [one, { ...other, run: { ...other.run, seed: 5 } }]);
  expect(phasesOf(two)).toEqual(['lead at 1', 'settle at 1', 'hold at 1']);
  expect(own.getState().session.run.seed).toBe(5);
});

it('shows what sampling the animation gives', () => {
  const animation = planAnimation(player.steps[0], player.steps[1]);
  player.next();
  for (let elapsed = 50; elapsed < animation.arrival; elapsed += 50) {
    page.pass(50);
    expect(player.progress.getSnapshot()).toEqual(sampleAnimation(animation, elapsed));
    expect(store.time()).toBe(sampleAnimation(animation, elapsed).time);
  }
});

it('goes on after a pause, and forgets its request on arrival', () => {
  player.next();
  pass(800);
  store.pause();
  const paused = store.time();
  pass(3000);
  expect(store.time()).toBe(paused);
  store.play();
  pass(6000);
  expect(player.position()).toEqual({ index: 1, goal: null });
  store.play();
  pass(500);
  expect(store.time()).toBeGreaterThan(positions[1].time);
});

it('makes the animation of another window, and leaves the arrival to it', () => {
  const follower = createChapterPlayer(store, chapter, positions, { drivesPlayback: () => false });
  follower.follow({ index: 0, goal: 1 });
  expect(store.getState().playback.playing).toBe(false);
  store.play();
  pass(200);
  expect(follower.progress.getSnapshot().motion?.lead).toBeCloseTo(0.5, 1);
  pass(6000);
  expect(follower.position()).toEqual({ index: 0, goal: 1 });
  expect(store.time()).toBe(positions[1].time);
  store.pause();
  follower.follow({ index: 1, goal: null });
  const { arrival, settling, duration } = planAnimation(follower.steps[0], follower.steps[1]);
  pass((settling + duration) / 2 - arrival);
  expect(follower.progress.getSnapshot().motion?.settle).toBeCloseTo(0.5, 1);
});

it('arrives without frames when a window that only follows has played there', () => {
  const hidden = createChapterPlayer(store, chapter, positions, { drivesPlayback: () => false });
  page.setHidden(true);
  hidden.next();
  store.seek(positions[1].time);
  store.stopIfArrived();
  expect([hidden.position(), store.getState().playback.playing]).toEqual([{ index: 1, goal: null }, false]);
});

it('plays without a store', () => {
  const { steps } = player;
  const fake = createFakeEnvironment({ hash: '#servers=3&seed=1&t=1' });
  fake.store.dispose();
  page = fake.page;
  const playback = createStandalonePlayback(steps[0], fake.environment);
  const figure = createStepPlayer(playback, steps);
  expect(phasesOf(figure)).toEqual(PHASES);
  player.goTo(1);
  expect(playback.frames.current().servers).toEqual(store.frame().servers);
  figure.back();
  pass(1000);
  expect([playback.frames.current().time, playback.isPlaying(), page.pending()]).toEqual([positions[0].time, false, 0]);
});

it('shows the group that a step is about, from the start of the step', async () => {
  const entry = findChapter('many-groups');
  if (entry === null) throw new Error('the chapter has gone');
  const told = (await entry.load()).chapter;
  const moments = locateSteps(told);
  if (!moments.ok) throw new Error(moments.error);
  const groups = createChapterPlayer(store, told, moments.value, { first: 1 });
  const shown = () => store.getState().session.group;
  expect(shown()).toBe(1);
  groups.next();
  expect([groups.position(), shown()]).toEqual([{ index: 1, goal: 2 }, 2]);
  groups.back();
  expect(shown()).toBe(1);
  groups.goTo(4);
  expect([store.time(), shown()]).toEqual([moments.value[4].time, 3]);
  expect(store.frame().servers[3].role).toBe('leader');
});
