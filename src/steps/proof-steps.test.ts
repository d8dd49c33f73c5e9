import { describe, expect, test } from 'vitest';
import { loadTour } from '../activities/chapter/load-lesson';
import { PROOF, PROOF_WAYS, type ProofWay } from '../content/proof';
import { frameAt } from '../engine/trace/frame-at';
import { leadersOf } from '../engine/trace/reach';
import { filmOf, PHONE_STAGE, stillsOfChapter, wordsOf } from '../testing/pictures/chapter-films';
import { findMotionFaults } from '../testing/pictures/find-motion-faults';
import { leadersWithEntry } from '../views/proof/proof-leaders';
import { isWayList, openWaysOf, withWaysInOrder } from './proof-steps';
import { createStandalonePlayback } from './standalone-playback';
import { stepsWithWord } from './step';
import { planAnimation } from './step-animation';
import { createStepPlayer } from './step-player';
import { traceOfStep } from './step-stage';

const tour = await loadTour('en', PROOF.tour);
const proofIn = (picked: readonly ProofWay[]) => withWaysInOrder(tour.steps, picked).filter(({ proof }) => proof);
const stepNamed = (name: string) => tour.steps.find(({ id }) => id === name) ?? expect.fail(name);

const ordersOf = (ways: readonly ProofWay[]): ProofWay[][] =>
  ways.length === 0
    ? [[]]
    : ways.flatMap((way) => ordersOf(ways.filter((one) => one !== way)).map((rest) => [way, ...rest]));

test('in any order, a way is crossed off at its last step, and only then can the reader pick another', () => {
  for (const order of ordersOf(PROOF_WAYS)) {
    const steps = proofIn(order);
    expect(steps.map(({ id }) => id)).toEqual([
      PROOF.dare,
      PROOF.assumption,
      ...order.flatMap((way) => PROOF.ways[way]),
      PROOF.cases,
      ...PROOF.conclusion,
    ]);
    const choices = steps.flatMap(({ id, proof }) => (openWaysOf(proof!).length > 0 ? [[id, proof!.failed]] : []));
    const ends = [PROOF.assumption, ...order.slice(0, 3).map((way) => PROOF.ways[way].at(-1))];
    expect(choices).toEqual(ends.map((id, i) => [id, order.slice(0, i)]));
    expect(steps.at(-1)?.proof?.failed).toEqual(order);
  }
});

test('a saved order with an unknown way is ignored', () => {
  expect([['delete'], ['bribe'], 'delete'].map(isWayList)).toEqual([true, false, false]);
});

test('the list’s case is how S4’s last term compares with S3’s', () => {
  for (const [name, lastTerm, difference] of [
    ['fails', undefined, -1],
    ['winner', 'same', 0],
    ['passed-on', 'higher', 1],
  ] as const) {
    const step = stepNamed(name);
    const [, , voter, candidate] = frameAt(traceOfStep(step), step.time).servers;
    expect([step.proof?.lastTerm, candidate.log.term - voter.log.term]).toEqual([lastTerm, difference]);
  }
});

test('the list uses the reader’s word', () => {
  expect(new Set(stepsWithWord(tour, 'figs').flatMap(({ proof }) => proof?.word ?? []))).toEqual(new Set(['figs']));
});

describe.each(PROOF_WAYS)('the way “%s”', (way) => {
  const first = stepNamed(PROOF.ways[way][0]);
  const steps = proofIn([way === 'delete' ? 'early' : 'delete', way]);
  const index = steps.findIndex(({ id }) => id === first.id);

  test('plays from the start of its scene, whichever way came before it', () => {
    const playback = createStandalonePlayback(steps[0], {
      requestFrame: () => 0,
      cancelFrame: () => {},
      now: () => 0,
      onVisibility: () => () => {},
      isHidden: () => false,
      prefersReducedMotion: () => false,
    });
    const player = createStepPlayer(playback, steps, { first: index - 1 });
    player.next();
    expect(player.position().goal).toBe(index);
    const { servers } = playback.frames.current();
    expect(servers.map(({ term, status }) => [term, status])).toEqual(Array(5).fill([2, 'up']));
    player.dispose();
  });

  test('goes back to that start without a jump', () => {
    const animation = planAnimation(steps[index - 1], steps[index]);
    expect(findMotionFaults(filmOf(animation, steps, PHONE_STAGE), animation.duration, PHONE_STAGE)).toEqual([]);
  });
});

test('each step changes the marks on the stage', async () => {
  const stills = await stillsOfChapter(PROOF.tour, 'en', PHONE_STAGE);
  const [first, last] = ['completeness', 'leader-completeness'].map((name) =>
    stills.findIndex(({ id }) => id === name),
  );
  const pictures = stills.slice(first, last + 1).map(({ marks }) => marks.map(({ key }) => key).join());
  expect(new Set(pictures).size).toBe(17);
});

test.each(['en', 'zh-CN'] as const)('in %s, a phone has room for every remark and its reason', async (language) => {
  const { steps } = await loadTour(language, PROOF.tour);
  const stills = await stillsOfChapter(PROOF.tour, language, PHONE_STAGE);
  for (const name of Object.keys(PROOF.remarks)) {
    const { text, reason } = steps.find(({ id }) => id === name)?.picture?.remark ?? expect.fail(name);
    expect(wordsOf(stills.find(({ id }) => id === name)!.marks), name).toEqual(expect.arrayContaining([text, reason]));
  }
});

test('the list names every leader so far, except the one that won before the entry committed', () => {
  const namesAt = (name: string) => leadersWithEntry(stepNamed(name), stepNamed(name).time).map((one) => one.name);
  expect(['assumption', 'voter', 'still-has', 'leader-completeness'].map(namesAt)).toEqual([
    ['S1'],
    ['S1'],
    ['S1', 'S2'],
    ['S1', 'S2', 'S4'],
  ]);
  const without = proofIn([]).filter((step) =>
    leadersOf(frameAt(traceOfStep(step), step.time)).some(({ name }) => !namesAt(step.id).includes(name)),
  );
  expect(without.map(({ id }) => id)).toEqual(PROOF.ways.early);
});
