import { max, sum } from 'd3';
import { expect, test } from 'vitest';
import { decodeAnyRun, encodeAnyRun } from '../../engine/protocols/run-link';
import { createLecture, encodeLecture } from '../../engine/share/lecture-file';
import { PREVIEW_EVENTS, SECOND, withBookmarks } from '../../engine/sim';
import { loadAllTextsSync } from '../../i18n/all-texts-eager';
import { transitionsPerTurn } from '../../testing/runs/count-transitions';
import { testRun } from '../../testing/runs/simulator-test-helpers';
import { en } from '../../testing/wording';
import { parseLectureAddress } from '../lecture-address';
import { stillOfSlide } from '../PrintedStepPicture';
import { loadLecturePlan } from './load-plan';
import { printablePlanOf } from './printable-plan';

const LATE = 900 * SECOND;
const TEN_DAYS = 864_000 * SECOND;

const linkWith = (...times: number[]) =>
  encodeAnyRun(
    withBookmarks(
      testRun(),
      times.map((at) => ({ at, name: 'Later', caption: '', notes: 'Mine' })),
    ),
  );

async function printableStepsAt(hash: string) {
  const loaded = await loadLecturePlan(parseLectureAddress(hash)!, loadAllTextsSync('en'), { decodeRun: decodeAnyRun });
  return (await printablePlanOf(loaded!.plan, 'en')).steps;
}

test.each([
  ['bookmarks', `#lecture=own&run=${linkWith(SECOND, LATE)}`],
  ['key moments', `#lecture=own&run=${linkWith()}&t=${LATE / 1000}`],
  [
    'saved steps',
    `#lecture=named&steps=${encodeLecture(createLecture('', [{ type: 'run', run: linkWith(), at: LATE }]))}`,
  ],
])('a long run’s %s are simulated in slices', async (_, hash) => {
  const counts = await transitionsPerTurn(async () => {
    const steps = await printableStepsAt(hash);
    for (const step of steps) expect(stillOfSlide(step, steps).trace.horizon).toBeGreaterThanOrEqual(step.time);
  });
  expect(sum(counts)).toBeGreaterThan(1.5 * PREVIEW_EVENTS);
  // Laying out a step reads the start of its run once more.
  expect(max(counts)).toBeLessThan(1.5 * PREVIEW_EVENTS);
});

test('a step beyond the budget says so instead of showing an earlier moment, and keeps its notes', async () => {
  const [near, far] = await printableStepsAt(`#lecture=own&run=${linkWith(SECOND, TEN_DAYS)}`);
  expect([near.heading, far.heading, far.notes]).toEqual([undefined, en.lecture.missing.overBudget, 'Mine']);
});
