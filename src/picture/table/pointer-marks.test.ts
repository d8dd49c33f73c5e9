import { assert, expect, test } from 'vitest';
import { decodeRun } from '../../engine/share/run-link';
import { createTrace } from '../../engine/trace/trace-operations';
import { loadAllTextsSync } from '../../i18n/all-texts-eager';
import { stagePicture } from '../stage/stage-picture';

test.each([1, 3])('with S%i selected, a short label stands beside the marker that it names', (pointers) => {
  const run = decodeRun('AeKxjlDQyTU5AN4XGXAFS-CZknef4wFFKnr_jARzgiu_AGzN');
  assert(run.ok);
  const view = { arrangement: 'rows', look: 'projector', pointers } as const;
  const options = { size: { width: 640, height: 280 }, texts: loadAllTextsSync('en').stage };
  const { marks } = stagePicture({ trace: createTrace(run.value), time: 1_500_000, view }, null, options);
  const label = marks.find(({ key }) => key.startsWith('progress 1 '));
  assert(label?.type === 'text');
  const [nearest] = marks
    .filter(({ key }) => /^(next|match)Index 1 /.test(key))
    .sort((a, b) => Math.abs(a.x - label.x) - Math.abs(b.x - label.x));
  expect(label.text.split(' ')[0]).toBe(nearest.key.split(' ')[0]);
});
