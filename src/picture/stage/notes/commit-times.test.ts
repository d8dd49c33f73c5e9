import { cross } from 'd3';
import { expect, test } from 'vitest';
import { draw } from '../../../draw';
import { stepsOfFigure } from '../../../figure/figure-content';
import { threeSites } from '../../../figure/live-cluster';
import { stillOfStep } from '../../../steps/step-stage';
import { lessonOrThrow } from '../../../testing/runs/scenario-helpers';
import { en } from '../../../testing/wording';
import { stagePicture } from '../stage-picture';

const SITES = threeSites(['Virginia', 'Ohio', 'Oregon']).replace('as ring', '');
const STORY =
  'elect S1\n> One.\nwrite x=1\n> Two.\ncrash Ohio\n> Three.\nwrite x=2\n> Four.\nisolate Oregon\nwrite x=3';

function timesIn(text: string, width = 680) {
  const steps = stepsOfFigure(lessonOrThrow(text));
  return steps.slice(-4).map((step) =>
    stagePicture(stillOfStep(step, steps), null, { size: { width, height: 400 }, texts: en.stage })
      .marks.flatMap((mark) => (mark.type === 'text' && mark.text.includes('committed in') ? mark.text : []))
      .join()
      .replaceAll('\u00a0', ' '),
  );
}

test.each(cross(['ring', 'rows'], [360, 680]))('a step says how long its commit took: %s, %i px', (layout, width) => {
  const times = timesIn(`${SITES}\nas ${layout}\n${STORY}`, width);
  expect(times).toEqual(['x←1 committed in 12 ms', '', 'x←2 committed in 70 ms', '']);
});

test('so does an image of one step', () => {
  expect(draw(`${SITES}\n${STORY}`, { step: 3 })).toMatch(/committed in 70/);
});

test('a lesson without sites doesn’t', () => {
  expect(timesIn(`servers 5\n${STORY.replace('Ohio', 'S3 S4').replace('Oregon', 'S5')}`).join('')).toBe('');
});
