import { expect, test } from 'vitest';
import { compileLesson } from '../../engine/scenario-text';
import { stepsOfFigure } from '../../figure/figure-content';
import { loadAllTextsSync } from '../../i18n/all-texts-eager';
import { stillOfStep } from '../../steps/step-stage';
import { stagePicture } from '../stage/stage-picture';

/** The term labels of these logs, each as its server, index, and term. */
function termLabelsOf(...logs: string[]): string[] {
  const compiled = compileLesson(logs.map((log, i) => `S${i + 1}: ${log}`).join('\n'));
  if (!compiled.ok) throw new Error(JSON.stringify(compiled.error));
  const steps = stepsOfFigure(compiled.value);
  const { trace, time } = stillOfStep(steps[0], steps);
  const options = { size: { width: 1200, height: 700 }, texts: loadAllTextsSync('en').stage };
  const { marks } = stagePicture({ trace, time, view: { arrangement: 'rows' } }, null, options);
  return marks.flatMap(({ key }) => /^term cell (.*)/.exec(key)?.[1] ?? []);
}

test('rows with the same terms share their labels', () => {
  expect(termLabelsOf('1:x←a 2:x←b 3:x←c', '1:x←a 2:x←b 3:x←c', '1:x←a 2:x←b')).toEqual(['1 1 1', '1 2 2', '1 3 3']);
});

test('entries below another term’s label get their own, even past a shorter row', () => {
  expect(termLabelsOf('1:x←a 2:x←b 3:x←c', '1:x←a 2:x←b 2:x←d', '1:x←a')).toContain('2 2 2');
  expect(termLabelsOf('1:x←a 2:x←b 3:x←c', '1:x←a 2:x←b', '1:x←a 2:x←b 2:x←d')).toContain('3 2 2');
});
