/** Pictures that once denied their words. */
import { expect, test } from 'vitest';
import { compileLesson } from '../../engine/scenario-text';
import { frameAt } from '../../engine/trace/frame-at';
import { loadAllTextsSync } from '../../i18n/all-texts-eager';
import { boxOfMark } from '../../picture/marks/mark-box';
import { boxesOverlap } from '../../picture/primitives/geometry';
import { describeInLines } from '../../picture/stage/describe-marks';
import { stagePicture } from '../../picture/stage/stage-picture';
import { stepsOfLesson } from '../../steps/scenario-steps';
import { stillOfStep } from '../../steps/step-stage';
import { LAPTOP_STAGE, stillsOfTour, wordsOf } from '../../testing/pictures/chapter-films';
import { writeHandleBox } from '../board/write-handle-box';

const { stage: texts } = loadAllTextsSync('en');

test('a leader’s count says that it counts confirmations', async () => {
  const still = (await stillsOfTour('tour')).find(({ id }) => id.endsWith('confirm'));
  expect(wordsOf(still?.marks ?? [])).toContain('acknowledged tea to S1');
});

test('a leader’s + covers no word at its log', async () => {
  let words = 0;
  for (const { id, moment } of await stillsOfTour('tour')) {
    const picture = stagePicture(moment, null, { texts, size: LAPTOP_STAGE });
    const boxes = picture.marks.flatMap((mark) => (/^beat committed/.test(mark.key) && boxOfMark(mark)) || []);
    const leaders = frameAt(moment.trace, moment.time).servers.filter(({ role }) => role === 'leader');
    words += boxes.length;
    for (const leader of leaders) {
      const handle = writeHandleBox(picture, leader.id, leader.log.index);
      expect(
        boxes.filter((box) => boxesOverlap(box, handle)),
        id,
      ).toEqual([]);
    }
  }
  expect(words).toBeGreaterThan(0);
});

test('a wiped copy is lost only if it was the last one', () => {
  const endOf = (...lines: string[]) => {
    const lesson = compileLesson(['S1: 1 |', 'S2: 1 |', 'S3: 1 |', '> Gone.', ...lines].join('\n'));
    const steps = lesson.ok ? stepsOfLesson(lesson.value) : [];
    return describeInLines(stillOfStep(steps[steps.length - 1], steps), { texts }).join(' ');
  };
  expect(endOf('wipe S2')).toContain('deleted');
  expect(endOf('wipe S2')).not.toContain(texts.verdicts.lost);
  expect(endOf('wipe S1', 'wipe S2', 'wipe S3')).toContain(texts.verdicts.lost);
});
