import { expect, test } from 'vitest';
import { compileLesson } from '../../engine/scenario-text';
import { stepsOfFigure } from '../../figure/figure-content';
import { loadAllTextsSync } from '../../i18n/all-texts-eager';
import { stillOfStep } from '../../steps/step-stage';
import { boxOfMark } from '../marks/mark-box';
import { crownHeight } from '../marks/sizes';
import { stagePicture } from '../stage/stage-picture';

/** The marks of a scenario's last step, in rows. */
function marksOf(lines: readonly string[], size = { width: 1200, height: 700 }) {
  const compiled = compileLesson(lines.join('\n'));
  if (!compiled.ok) throw new Error(JSON.stringify(compiled.error));
  const steps = stepsOfFigure(compiled.value);
  const { trace, time, view } = stillOfStep(steps[steps.length - 1], steps);
  const options = { size, texts: loadAllTextsSync('en').stage };
  return stagePicture({ trace, time, view: { ...view, arrangement: 'rows' } }, null, options).marks;
}

/** The term labels of these logs, each as its server, index, and term. */
const termLabelsOf = (...logs: string[]): string[] =>
  marksOf(logs.map((log, i) => `S${i + 1}: ${log}`)).flatMap(({ key }) => /^term cell (.*)/.exec(key)?.[1] ?? []);

test('rows with the same terms share their labels', () => {
  expect(termLabelsOf('1:x←a 2:x←b 3:x←c', '1:x←a 2:x←b 3:x←c', '1:x←a 2:x←b')).toEqual(['1 1 1', '1 2 2', '1 3 3']);
});

test('entries below another term’s label get their own, even past a shorter row', () => {
  expect(termLabelsOf('1:x←a 2:x←b 3:x←c', '1:x←a 2:x←b 2:x←d', '1:x←a')).toContain('2 2 2');
  expect(termLabelsOf('1:x←a 2:x←b 3:x←c', '1:x←a 2:x←b', '1:x←a 2:x←b 2:x←d')).toContain('3 2 2');
});

test('the label of a lost entry keeps clear of the next row’s crown', () => {
  const story = ['S1: 1 2 |', 'S2: 1 2', 'S3: 1 3', 'crash S1', 'elect S3', '> Repair.', 'S3 sends heartbeats'];
  const marks = marksOf(story, { width: 358, height: 232 });
  const label = marks.find(({ key }) => key === 'deleted 2') ?? expect.fail();
  const leader = marks.filter((mark) => mark.type === 'server').find(({ look }) => look === 'leader') ?? expect.fail();
  expect(label).toMatchObject({ text: 'committed but lost' });
  expect(boxOfMark(label)?.x).toBeGreaterThan(leader.x + crownHeight(leader.r) / 2);
});

test('a deleted entry without a command goes by its term', () => {
  const marks = marksOf(['S1: 3', 'S2: 3 3 4', 'S3: 3 3 5', '> Repair.', 'S3 times out'], { width: 358, height: 210 });
  expect(marks.find(({ key }) => key === 'deleted 2')).toMatchObject({ text: expect.stringContaining('4') });
});

test('an entry that a caption names twice is outlined once', () => {
  const marks = marksOf(['S1: 1', 'S2: 1', 'S3:', '> Both have entry 1, and entry 1 is safe.']);
  expect(marks.flatMap(({ key }) => (key.startsWith('named ') ? key : []))).toEqual(['named 1 1 1', 'named 2 1 1']);
});
