import { describe, expect, test } from 'vitest';
import { loadTour } from '../activities/chapter/load-lesson';
import { PROOF, PROOF_WAYS, type ProofWay } from '../content/proof';
import { frameAt } from '../engine/trace/frame-at';
import { leadersOf } from '../engine/trace/reach';
import { entryAtIndex } from '../picture/logs/log-lookup';
import { filmOf, PHONE_STAGE, stillsOfChapter, wordsOf } from '../testing/pictures/chapter-films';
import { findMotionFaults } from '../testing/pictures/find-motion-faults';
import { isWayList, withWaysInOrder } from './proof-steps';
import { createStandalonePlayback } from './standalone-playback';
import { planAnimation } from './step-animation';
import { createStepPlayer } from './step-player';
import { traceOfStep } from './step-stage';
import { stepsBehindTurn, stepsInTurn } from './turns';

const tour = await loadTour('en', PROOF.tour);
const proofIn = (picked: readonly ProofWay[]) => withWaysInOrder(tour.steps, picked).filter(({ proof }) => proof);
const stepNamed = (name: string) => tour.steps.find(({ id }) => id === name) ?? expect.fail(name);

const ordersOf = (ways: readonly ProofWay[]): ProofWay[][] =>
  ways.length === 0
    ? [[]]
    : ways.flatMap((way) => ordersOf(ways.filter((one) => one !== way)).map((rest) => [way, ...rest]));

test('in any order, the overlap comes first, and the list appears only at the start and when a way is crossed off', () => {
  for (const picked of ordersOf(PROOF_WAYS)) {
    const steps = proofIn(picked);
    const order = ['avoid' as const, ...picked.filter((way) => way !== 'avoid')];
    expect(steps.map(({ id }) => id)).toEqual([
      ...PROOF.opening,
      ...order.flatMap((way) => PROOF.ways[way]),
      PROOF.cases,
      ...PROOF.conclusion,
    ]);
    expect(steps.flatMap(({ id, proof }) => (proof?.failed ? [[id, proof.failed]] : []))).toEqual([
      ['assumption', []],
      ...order.map((way, i) => [PROOF.ways[way].at(-1), order.slice(0, i + 1)]),
      [PROOF.cases, order],
    ]);
  }
});

test('the reader answers one question in each way', () => {
  const steps = proofIn([]);
  expect(steps.flatMap(({ question }, i) => (question ? steps[i + 1].proof?.way : []))).toEqual(PROOF_WAYS);
});

test('a wrong answer doesn’t cross its way off', () => {
  const steps = proofIn([]);
  const outcomes = steps.flatMap((_, i) => stepsBehindTurn(steps, i));
  expect(outcomes.map(({ index, turn }) => stepsInTurn(steps, turn)[index].proof)).toEqual([{ way: 'upToDate' }]);
});

test('the stage leaves its last line empty wherever the list can extend into it', async () => {
  const stills = await stillsOfChapter(PROOF.tour, 'en', PHONE_STAGE);
  const listed = proofIn([]).flatMap(({ id, proof }) => (proof?.failed ? id : []));
  const withNote = stills.filter(({ marks }) => marks.some(({ y }) => y > PHONE_STAGE.height - 30)).map(({ id }) => id);
  expect(withNote).toContain('fails');
  expect(withNote.filter((id) => listed.includes(id))).toEqual([]);
});

test('a saved order with an unknown way is ignored', () => {
  expect([['delete'], ['bribe'], 'delete'].map(isWayList)).toEqual([true, false, false]);
});

describe.each(PROOF_WAYS.slice(1))('the way “%s”', (way) => {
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

test('a leader is missing the entry only where the entry isn’t committed', () => {
  const without = proofIn([]).flatMap((step) => {
    const frame = frameAt(traceOfStep(step), step.time);
    const isMissing = leadersOf(frame).some(({ log }) => entryAtIndex(log, 2)?.term !== 2);
    return isMissing ? [[step.id, Math.max(...frame.servers.map(({ commitIndex }) => commitIndex))]] : [];
  });
  expect(without).toEqual(PROOF.ways.early.map((name) => [name, 1]));
});

test.each(['overlap', 'fails', 'no-first'])('at %s, a phone labels the losing S4 as a candidate', async (name) => {
  const stills = await stillsOfChapter(PROOF.tour, 'en', { width: 390, height: 387 });
  expect(wordsOf(stills.find(({ id }) => id === name)!.marks)).toEqual(expect.arrayContaining(['Leader', 'Candidate']));
});
