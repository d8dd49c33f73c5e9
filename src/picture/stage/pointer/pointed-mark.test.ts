import { expect, test } from 'vitest';
import { type Action, createRaftRun, MILLISECOND, withRecordedAction } from '../../../engine/sim';
import { createTrace } from '../../../engine/trace/trace-operations';
import { loadAllTextsSync } from '../../../i18n/all-texts-eager';
import { stagePicture } from '../stage-picture';
import { markAt } from './pointed-mark';

const ACTIONS: readonly (readonly [number, Action])[] = [
  [20, { type: 'expireTimer', server: 1 }],
  [100, { type: 'clientRequest', client: 1, operation: { type: 'put', key: 'x', value: '8' }, to: 1 }],
  [250, { type: 'compact', server: 2 }],
  [251, { type: 'partition', groups: [[4, 5]] }],
  [252, { type: 'cut', from: 1, to: 3 }],
  [253, { type: 'expireTimer', server: 4 }],
];

test('each kind of mark is found by pointing at it', () => {
  const run = ACTIONS.reduce(
    (run, [at, action]) => withRecordedAction(run, at * MILLISECOND, action),
    createRaftRun(3),
  );
  const moment = { trace: createTrace(run), time: 259 * MILLISECOND, view: { arrangement: 'ring' } } as const;
  const size = { width: 960, height: 560 };
  const { marks } = stagePicture(moment, null, { size, texts: loadAllTextsSync('en').stage });
  const found = [];
  for (let x = 0; x < size.width; x += 16)
    for (let y = 0; y < size.height; y += 16) found.push(markAt(marks, { x, y }));
  for (const mark of [
    { type: 'server', id: 3 },
    { type: 'timer', server: 3 },
    { type: 'crown', server: 1 },
    { type: 'entries', server: 1, from: 2, count: 1 },
    { type: 'snapshot', server: 2 },
    { type: 'values', server: 1 },
    { type: 'client', id: 1 },
    { type: 'link', from: 1, to: 3 },
    { type: 'cut' },
    expect.objectContaining({ type: 'strip', key: expect.stringMatching(/^tally 4 votes/) }),
    { type: 'message', key: expect.any(Number) },
    null,
  ])
    expect(found).toContainEqual(mark);
});
