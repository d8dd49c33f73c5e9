/** Each label and tally belongs to the right thing, and to the right step. */
import { expect, test } from 'vitest';
import { compileLesson, type Lesson } from '../../engine/scenario-text';
import { createTrace } from '../../engine/trace/trace-operations';
import { stepsOfFigure } from '../../figure/figure-content';
import { loadAllTextsSync } from '../../i18n/all-texts-eager';
import { stillOfStep } from '../../steps/step-stage';
import { wordsOf } from '../../testing/pictures/chapter-films';
import { findFalseArrows } from '../../testing/pictures/find-false-arrows';
import { boxOfMark } from '../marks/mark-box';
import { type Box, boxesOverlap, type Size } from '../primitives/geometry';
import type { LookName } from './looks';
import { stagePicture } from './stage-picture';

const [english, chinese] = (['en', 'zh-CN'] as const).map((language) => loadAllTextsSync(language).stage);

const lessonOf = (lines: string) => (compileLesson(lines.replaceAll('; ', '\n')) as { value: Lesson }).value;

function lastPicture(lines: string, size: Size = { width: 680, height: 400 }, texts = english) {
  const steps = stepsOfFigure(lessonOf(lines));
  const moment = stillOfStep(steps[steps.length - 1], steps);
  return { moment, ...stagePicture(moment, null, { size, texts }) };
}

test.each([english, chinese])('a win and a commit in one row never overlap', (texts) => {
  const { marks } = lastPicture(
    'servers 5; figure rows; > A.; S3 times out; write x=1',
    { width: 800, height: 340 },
    texts,
  );
  const boxes = marks.filter(({ key }) => /^change \w+ 3 \d+$/.test(key)).map(boxOfMark) as Box[];
  expect(wordsOf(marks)).toContain(texts.verdicts.changes.committed);
  expect(boxes.slice(1).filter((box) => boxesOverlap(box, boxes[0]))).toEqual([]);
});

test.each(['cut S1', 'crash S3'])('the last step’s majority is gone after “%s”', (fault) => {
  const story = 'servers 3; elect S1; > A.; write x=1; > B.';
  const hasTally = (lines: string) => wordsOf(lastPicture(lines).marks).some((word) => word.includes('3 of 3'));
  expect([hasTally(story), hasTally(`${story}; ${fault}`)]).toEqual([true, false]);
});

test('in rows, the client’s arrow goes around a partition', () => {
  const { moment, ...picture } = lastPicture('servers 3; figure rows; elect S1; cut S1; > A.; write x=1 at S1');
  expect(
    picture.marks.some(
      (mark) => mark.type === 'path' && mark.ways?.[0].type === 'arrow' && mark.ways[0].from.type === 'client',
    ),
  ).toBe(true);
  expect(findFalseArrows(moment, picture, moment.view.playedFrom ?? 0)).toEqual([]);
});

test('a label leaves the crosses readable', () => {
  const { marks } = lastPicture('servers 3; elect S1; > A.; write x=1, replies lost; point at S3 "Mine"');
  expect(marks.filter(({ key }) => key.endsWith(' cross')).map(({ opacity }) => opacity)).toEqual([0.85, 0.85]);
});

test.each<[LookName, 'ring' | 'rows', number, number]>([
  ['projector', 'rows', 640, 230],
  ['sandbox', 'ring', 520, 460],
  ['sandbox', 'rows', 760, 480],
])('an overwrite names its server in the %s’s %s', (look, arrangement, width, height) => {
  const [{ run, end }] = lessonOf(
    'servers 5; with no-op; S1 times out; cut S1; write x=jam at S1; S2 times out; heal; S2 sends heartbeats',
  ).scenes;
  const moment = { trace: createTrace(run), time: end, view: { arrangement, look } };
  const { marks } = stagePicture(moment, null, { size: { width, height }, texts: english });
  expect(wordsOf(marks)).toContain('deleted from S1');
});

test('“committed but deleted” names its entry if others were deleted too', () => {
  const { marks } = lastPicture(
    'S1: 1:x←milk 1:x←jam |, leader, term 3; S2: 1 1 |; S3: 1 | 1 2:x←cake; > A.; S3 keeps up to entry 1; write x←tea at S1',
    { width: 1200, height: 480 },
  );
  expect(wordsOf(marks).filter((word) => word.includes('committed but'))).toEqual(['x←jam: committed but deleted']);
});
