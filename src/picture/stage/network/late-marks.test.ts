import { expect, test } from 'vitest';
import { notesOfLesson } from '../../../engine/scenario-text';
import { decodeRun, encodeRun } from '../../../engine/share/run-link';
import { type Run, SECOND } from '../../../engine/sim';
import { createTrace } from '../../../engine/trace/trace-operations';
import { stepsOfFigure } from '../../../figure/figure-content';
import { loadAllTextsSync } from '../../../i18n/all-texts-eager';
import { stillOfStep } from '../../../steps/step-stage';
import { lessonOrThrow } from '../../../testing/runs/scenario-helpers';
import type { Mark } from '../../marks/mark-types';
import { targetsOfMark } from '../points/targets';
import { stagePicture } from '../stage-picture';

const options = { size: { width: 680, height: 400 }, texts: loadAllTextsSync('en').stage };
const lessonOf = (lines: string) => lessonOrThrow(`servers A B C; ${lines}`.replaceAll('; ', '\n'));

function lastMoment(lines: string) {
  const steps = stepsOfFigure(lessonOf(lines));
  return stillOfStep(steps[steps.length - 1], steps);
}

const marksOf = (moment: ReturnType<typeof lastMoment>) =>
  stagePicture(moment, null, options).marks.filter(({ opacity }) => opacity > 0.1);
const tagsIn = (marks: readonly Mark[]) =>
  marks.flatMap((mark) => (mark.type === 'pill' && mark.key.startsWith('late ') ? mark.lines : []));
const linksIn = (marks: readonly Mark[]) => marks.flatMap(({ key }) => (/^link \d \d$/.test(key) ? key : []));

const WRITE = 'elect A; > 1; write x=1 at A, held for B';
const VOTE = '> 1; A times out, sent only to B, held for A';

test.each([
  [WRITE, 'A → B', 'delayed'],
  [`${WRITE}; > 2; write x=2 at A`, 'A → B', 'delayed'],
  [`${WRITE}; > 2; wait 2 s`, 'A → B', 'delayed'],
  [`${WRITE}; > 2; write x=2 at A, held for B`, 'A → B', '2 delayed'],
  [`${WRITE}; > 2; release`, 'A → B', 'arrived late'],
  [`${WRITE}; > 2; write x=2 at A; > 3; release`, 'A → B', 'late, nothing new'],
  [`${WRITE}; > 2; elect C; > 3; release`, 'A → B', 'late, rejected'],
  ['elect A; > 1; A sends heartbeats, sent only to B, held for A', 'B → A', 'delayed'],
  [VOTE, 'B → A', 'delayed'],
  [`${VOTE}; > 2; release`, 'B → A', 'arrived late'],
  [`${VOTE}; > 2; A times out, not sent; > 3; release`, 'B → A', 'late, ignored'],
])('“%s” labels the message and leaves its link alone', (lines, ends, word) => {
  const [rows, ring] = ['rows', 'ring'].map((layout) => marksOf(lastMoment(`as ${layout}; ${lines}`)));
  expect([tagsIn(rows), tagsIn(ring)]).toEqual([[`${ends}: ${word}`], [word]]);
  expect(linksIn([...rows, ...ring])).toEqual([]);
});

test('a late message is gone in the step after it arrives', () =>
  expect(tagsIn(marksOf(lastMoment(`${WRITE}; > 2; release; > 3; crash C`)))).toEqual([]));

test.each(['elect A; > 1; hold A to B; write x=1 at A', `${WRITE}; > 2; hold A to B`])('“%s” marks the link', (lines) =>
  expect(linksIn(marksOf(lastMoment(lines)))).toEqual(['link 1 2']),
);

test('a link’s replay marks the link only once the script has ended and other messages wait too', () => {
  const [{ run, end }] = lessonOf(`${WRITE}; write x=2 at A`).scenes;
  const trace = createTrace((decodeRun(encodeRun(run)) as { value: Run }).value);
  const at = (time: number) => marksOf({ trace, time, view: { arrangement: 'ring' } });
  expect([tagsIn(at(end)), linksIn(at(end))]).toEqual([['delayed'], []]);
  expect(linksIn(at(end + SECOND / 10))).toEqual(['link 1 2']);
});

test.each([
  ['A to B', undefined],
  ['held A to B', true],
])('“point at %s” picks its own message where one overtakes another', (target, isLate) => {
  const lines = `${WRITE}; > 2; write x=2 at A; point at ${target} "This one"`;
  const strong = marksOf(lastMoment(lines))
    .filter(({ opacity }) => opacity === 1)
    .flatMap(targetsOfMark);
  expect(strong.flatMap((one) => (one.type === 'arrow' ? [one.isLate] : []))).toEqual([isLate]);
  expect(notesOfLesson(lessonOf(lines), {})).toEqual([]);
});

test.each(['point at held A to C', '指向 扣住的 A 到 C'])('“%s” gets a note if no such message is held', (line) =>
  expect(notesOfLesson(lessonOf(`${WRITE}; ${line}`), {}).map(({ type }) => type)).toEqual(['noSuchArrow']),
);
