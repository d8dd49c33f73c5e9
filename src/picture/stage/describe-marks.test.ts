import { expect, test } from 'vitest';
import { compileLesson } from '../../engine/scenario-text';
import { stepsOfFigure } from '../../figure/figure-content';
import { loadAllTextsSync } from '../../i18n/all-texts-eager';
import { stillOfStep } from '../../steps/step-stage';
import { describeInLines, describeMarks } from './describe-marks';
import type { StageMoment, StageView } from './stage-view';

const { stage: texts } = loadAllTextsSync('en');

/** The end of a scenario, as the sandbox shows it. */
function endOf(lines: readonly string[], view?: Partial<StageView>): StageMoment {
  const compiled = compileLesson(lines.join('\n'));
  if (!compiled.ok) throw new Error(JSON.stringify(compiled.error));
  const steps = stepsOfFigure(compiled.value);
  const { trace, time } = stillOfStep(steps[steps.length - 1], steps);
  return { trace, time, view: { arrangement: 'ring', ...view } };
}

const SPLIT = ['servers 5', 'elect S5', 'cut S1 S2 S3 | S4 S5', 'elect S2'];

test('a description starts with the leaders and their sides', () => {
  expect(describeInLines(endOf(SPLIT), { texts })[0]).toBe(
    'There are two leaders. S2 is the leader in term 2, with S1 and S3 on its side. S5 is the leader in term 1, with S4 on its side. The network is partitioned, with S1, S2, and S3 on one side and S4 and S5 on the other.',
  );
  expect(describeInLines(endOf(SPLIT), { texts: loadAllTextsSync('zh-CN').stage })[0]).toBe(
    '现在有两个领导者。S2 是任期 2 的领导者，和它同一侧的有 S1 和 S3。S5 是任期 1 的领导者，和它同一侧的有 S4。网络已分区，一侧是 S1、S2 和 S3，另一侧是 S4 和 S5。',
  );
});

test('a description gives away nothing that the picture leaves out', () => {
  const said = (view: Partial<StageView>) => describeMarks(endOf(SPLIT, view), { texts }).situation.join();
  expect(said({ without: ['terms'] })).not.toContain('term');
  expect(said({ without: ['roles'] })).not.toContain('leader');
});

test('a tally says who counts and whether that is enough', () => {
  const { subject } = describeMarks(endOf(['servers 3', 'crash S1', 'crash S3', 'S2 times out']), { texts });
  expect(subject).toContain('S2 has only its own vote. That’s 1 of 3, which is not a majority.');
});

test.each([
  [12, false],
  [20, true],
])('a log of %i entries is called abridged: %s', (length, isAbridged) => {
  const moment = endOf([1, 2, 3].map((id) => `S${id}: ${Array(length).fill(1).join(' ')}`));
  const table = describeMarks(moment, { texts });
  expect([table.isAbridged, table.indexes.length < length]).toEqual([isAbridged, isAbridged]);
  expect(describeInLines(moment, { texts }).join().includes('Leaving out older entries')).toBe(isAbridged);
});
