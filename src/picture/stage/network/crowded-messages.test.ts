import { expect, test } from 'vitest';
import { defaultRunConfig, SECOND } from '../../../engine/sim';
import { frameAt } from '../../../engine/trace/frame-at';
import { loadAllTextsSync } from '../../../i18n/all-texts-eager';
import { ledTrace } from '../../../testing/runs/led-trace';
import { detailAt } from '../scene/effects';
import { stagePicture } from '../stage-picture';

const quality = { ...defaultRunConfig().network, latency: { min: SECOND, max: 2 * SECOND } };
const trace = ledTrace([200, { type: 'setNetwork', quality }]);
const moment = { trace, time: 3 * SECOND, view: { arrangement: 'ring' } } as const;

test('the level of detail follows the current latency', () => {
  expect([0, moment.time].map((time) => detailAt(trace, time, 1))).toEqual(['states', 'messages']);
});

test('a crowd of messages has no labels, and is thinned out only while it moves', () => {
  const options = { size: { width: 960, height: 560 }, texts: loadAllTextsSync('en').stage };
  const [paused, playing] = [null, { from: moment, lead: 1, settle: 0 }].map((animation) =>
    stagePicture(moment, animation, options).marks.filter(({ message }) => message !== undefined),
  );
  expect(paused).toHaveLength(frameAt(trace, moment.time).messages.length);
  expect(paused.every((mark) => mark.type === 'pill' && mark.lines.length === 0)).toBe(true);
  expect(playing.length).toBeGreaterThan(20);
  expect(playing.length).toBeLessThan(paused.length / 2);
});

test('on a lossy network, a loss stays marked until about the next heartbeat', () => {
  const lossy = ledTrace([200, { type: 'setNetwork', quality: { ...defaultRunConfig().network, loss: 1_000_000 } }]);
  const options = { size: { width: 960, height: 560 }, texts: loadAllTextsSync('en').stage };
  for (const time of [300_000, 320_000, 340_000]) {
    const { marks } = stagePicture({ ...moment, trace: lossy, time }, null, options);
    expect(marks.filter(({ key }) => key.startsWith('lost ')).length).toBeGreaterThanOrEqual(4);
  }
});
