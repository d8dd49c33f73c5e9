import { expect, test } from 'vitest';
import type { Mark } from '../../picture/marks/mark-types';
import type { Step } from '../../steps/step';
import { planAnimation } from '../../steps/step-animation';
import {
  CORE_CHAPTER_IDS,
  filmOf,
  LAPTOP_STAGE,
  motionFaultsOfChapter,
  stepsOfChapter,
} from '../../testing/pictures/chapter-films';
import { type Film, findMotionFaults } from '../../testing/pictures/find-motion-faults';
import { IS_FULL_TEST, sampleUnlessFull } from '../../testing/seeded-sample';

test.runIf(IS_FULL_TEST).each(CORE_CHAPTER_IDS)('every step of %s can be followed frame by frame', async (id) => {
  expect(await motionFaultsOfChapter(id, LAPTOP_STAGE, planAnimation)).toEqual([]);
});

test('an election, a copy, a commit and a deletion of the tour can be followed frame by frame', async () => {
  const moves = ['asks', 'wins', 'replicate', 'committed', 'overwritten'];
  expect((await stepsOfChapter('tour')).map(({ id }) => id)).toEqual(expect.arrayContaining(moves));
  expect(await motionFaultsOfChapter('tour', LAPTOP_STAGE, planAnimation, moves)).toEqual([]);
});

test.each(sampleUnlessFull(['log-replication', 'partition'], 1))(
  'a frame of %s does not depend on the frames before it',
  async (id) => {
    const steps = await stepsOfChapter(id);
    for (const [i, step] of sampleUnlessFull([...steps.slice(1).entries()], 2)) {
      const animation = planAnimation(steps[i], step);
      const played = filmOf(animation, steps, LAPTOP_STAGE);
      for (let frame = 0; frame * 20 < animation.duration; frame++) {
        const marks = played(frame * 20);
        if (frame % 17 !== 16) continue;
        // A copy of the run gets a new trace, so nothing is cached for it.
        const run = { ...step.run };
        const copies = steps.map((other) => (other.run === step.run ? { ...other, run } : other));
        const alone = filmOf({ ...animation, from: copies[i], to: copies[i + 1] }, copies, LAPTOP_STAGE);
        expect(marks, `${step.id} at ${frame * 20} ms`).toEqual(alone(frame * 20));
      }
    }
  },
);

test('heartbeats are slow enough to be followed where a step is about them', async () => {
  const steps = await stepsOfChapter('log-replication');
  const at = steps.findIndex(({ id }) => id === 'pulse');
  const durationOf = (about: Step['about']) => planAnimation(steps[at - 1], { ...steps[at], about }).duration;
  expect(durationOf({ heartbeats: true })).toBeGreaterThan(durationOf({}) + 500);
});

const squeezed = (mark: Mark): Mark => (mark.type === 'entry' ? { ...mark, width: 14 } : mark);

test.each<[string, (mark: Mark) => Mark[]]>([
  ['tally 1 copies 2 is in both stills, but not between them', (mark) => (mark.type === 'strip' ? [] : [mark])],
  ['server 2 jumps', (mark) => [mark.key === 'server 2' ? { ...mark, x: mark.x + 40 } : mark]],
  ['x←1 travels, but cannot be read', (mark) => [squeezed(mark)]],
])('the check finds that %s', async (fault, spoil) => {
  const steps = await stepsOfChapter('log-replication');
  const at = steps.findIndex(({ id }) => id === 'check');
  const animation = planAnimation(steps[at - 1], steps[at]);
  const film = filmOf(animation, steps, LAPTOP_STAGE);
  const spoilt: Film = (elapsed) => (elapsed > 600 && elapsed < 700 ? film(elapsed).flatMap(spoil) : film(elapsed));
  expect(findMotionFaults(spoilt, animation.duration, LAPTOP_STAGE)).toEqual([fault]);
});
