import { cross, range } from 'd3';
import { expect, test } from 'vitest';
import { compileScenario } from '../../../engine/scenario-text';
import { createTrace } from '../../../engine/trace/trace-operations';
import { loadAllTextsSync } from '../../../i18n/all-texts-eager';
import { boxOfMark } from '../../marks/mark-box';
import { overlapDepth } from '../../primitives/geometry';
import { stagePicture } from '../stage-picture';

const texts = loadAllTextsSync('en').stage;
const NAMES = ['Virginia', 'Ohio', 'Oregon', 'Ireland', 'Tokyo'];

function marksOf(text: string, arrangement: 'ring' | 'rows', width: number, height: number) {
  const compiled = compileScenario(text);
  if (!compiled.ok) throw new Error(JSON.stringify(compiled.error));
  const { run, end } = compiled.value;
  const view = { arrangement, look: 'sandbox' } as const;
  return stagePicture({ trace: createTrace(run), time: end, view }, null, { size: { width, height }, texts }).marks;
}

function overlapsAmong(marks: ReturnType<typeof marksOf>, keys: RegExp): string[] {
  const labels = marks.filter((mark) => mark.type === 'text' && mark.text !== '' && keys.test(mark.key));
  return cross(labels, labels)
    .filter(([a, b]) => a.key < b.key && overlapDepth(boxOfMark(a)!, boxOfMark(b)!) > 0)
    .map(([a, b]) => `${a.key} / ${b.key}`);
}

const SIZES = [
  [390, 424],
  [960, 500],
] as const;

test.each([
  [3, 2],
  [2, 2, 1],
  [1, 1, 1],
  [3, 3, 3],
  [2, 2, 2, 1],
  [2, 2, 2, 2, 1],
])('sites of %i, %i, … servers are all named, and nothing is red or overlaps', (...sizes) => {
  const homes = sizes.flatMap((count, site) => range(count).map(() => site));
  const text = [
    `servers ${homes.length}`,
    ...sizes.map(
      (_, site) => `site ${NAMES[site]}: ${homes.flatMap((home, i) => (home === site ? `S${i + 1}` : [])).join(' ')}`,
    ),
    ...cross(range(sizes.length), range(sizes.length)).flatMap(([a, b]) =>
      a < b ? `round trip ${NAMES[a]} ${NAMES[b]} ${20 * (a + b)} ms` : [],
    ),
    'elect S1',
  ].join('\n');
  for (const [arrangement, [width, height]] of cross(['ring', 'rows'] as const, SIZES)) {
    const marks = marksOf(text, arrangement, width, height);
    const names = marks.flatMap((mark) => (mark.type === 'text' && /^site/.test(mark.key) ? mark.text : []));
    expect(names.sort()).toEqual(NAMES.slice(0, sizes.length).sort());
    expect(marks.filter((mark) => 'look' in mark && /fault|broken/.test(mark.look))).toEqual([]);
    expect(overlapsAmong(marks, /^(site|round trip)/)).toEqual([]);
  }
});

test('the labels of slow links never overlap', () => {
  for (const [arrangement, [width, height]] of cross(['ring', 'rows'] as const, SIZES)) {
    const marks = marksOf('servers 5\ndelay S1 S2 S3 S4 S5 90 ms\nelect S1', arrangement, width, height);
    expect(marks.some(({ key }) => key.endsWith('slow label'))).toBe(true);
    expect(overlapsAmong(marks, /slow label$/)).toEqual([]);
  }
});
