import { cross, range, sum } from 'd3';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { compileScenario } from '../../engine/scenario-text';
import { createTrace } from '../../engine/trace/trace-operations';
import { loadAllTextsSync } from '../../i18n/all-texts-eager';
import { wordsOf } from '../../testing/pictures/chapter-films';
import { en } from '../../testing/wording';
import type { Mark } from '../marks/mark-types';
import { distance, pointOnCurve } from '../primitives/geometry';
import { columnSpans } from '../table/column-spans';
import { shareAtCut } from './network/network-marks';
import { sideOfDrawnLine } from './pointer/usePartitionGesture';
import { stagePicture } from './stage-picture';
import type { StageView } from './stage-view';

const texts = loadAllTextsSync('en').stage;
const PHONE = { width: 374, height: 400 };
const LAPTOP = { width: 1200, height: 520 };
const EVERYWHERE = cross([PHONE, LAPTOP], ['ring', 'rows'] as const, (size, arrangement) => ({ size, arrangement }));

/** The picture of a scenario at its end. */
function stageOf(lines: readonly string[], view: StageView, size = LAPTOP) {
  const compiled = compileScenario(lines.join('\n'));
  if (!compiled.ok) throw new Error(JSON.stringify(compiled.error));
  const { run, end } = compiled.value;
  const moment = { trace: createTrace(run), time: end, view };
  return { ...stagePicture(moment, null, { size, texts }), moment };
}

const cellsOf = (marks: readonly Mark[]) => marks.flatMap((mark) => (mark.type === 'entry' && mark.cell ? mark : []));

test('columns cover each index once, stay in their room, and keep the most important wide', async () => {
  const logs = fc
    .integer({ min: 1, max: 400 })
    .chain((last) => fc.tuple(fc.constant(last), fc.integer({ min: 1, max: last })));
  await fc.assert(
    fc.property(
      logs,
      fc.integer({ min: 20, max: 50 }),
      fc.integer({ min: 300, max: 900 }),
      ([last, named], wide, room) => {
        const spans = columnSpans({
          first: 1,
          last,
          kept: [last, named],
          widthOf: () => wide,
          room,
          spare: 30,
          usual: 60,
          narrow: 18,
        });
        expect(spans.flatMap(({ from, to }) => range(from, to + 1))).toEqual(range(1, last + 2));
        expect(sum(spans, ({ width }) => width)).toBeLessThan(room + 0.1);
        expect(spans.flatMap(({ from, isWide }) => (isWide ? from : []))).toEqual(
          expect.arrayContaining([last, named]),
        );
      },
    ),
  );
});

test.each(EVERYWHERE)('long logs keep where they part, their ends and the named entry: %j', ({ size, arrangement }) => {
  const long = `1 1 ${'2 '.repeat(38)}`;
  const subject = { cells: [{ servers: [2], from: 9, to: 9 }] };
  const { marks } = stageOf(['S1: 1 1 1 1', `S2: ${long}`, `S3: ${long}`], { arrangement, subject }, size);
  const legible = cellsOf(marks).flatMap(({ cell, label, count }) => (count === 1 && label !== '' ? cell : []));
  expect(legible).toEqual(expect.arrayContaining(['1 3', '2 3', '2 9', '2 40']));
  expect(sum(cellsOf(marks), ({ count }) => count)).toBe(84);
  expect(marks).toContainEqual(expect.objectContaining({ type: 'text', text: '9' }));
});

test.each(['strawberries', '草莓奶油蛋糕'])(
  'on a phone, rows show %s and four more words, and each term once',
  (tea) => {
    const log = '1:x←tea 1:x←milk 2:x←cake 2:x←jam 3:x←figs';
    const view: StageView = { arrangement: 'rows', entries: 5, words: { tea }, without: ['keys', 'values', 'tallies'] };
    const { marks } = stageOf(
      [1, 2, 3].map((id) => `S${id}: ${log}`),
      view,
      PHONE,
    );
    expect(wordsOf(cellsOf(marks).slice(0, 5))).toEqual([tea, 'milk', 'cake', 'jam', 'figs']);
    expect(wordsOf(marks.filter(({ key }) => key.startsWith('term cell 1 '))).map((text) => text.at(-1))).toEqual([
      '1',
      '2',
      '3',
    ]);
  },
);

test('a server shows the values that were written last', () => {
  const writes = ['x←1', 'y←2', 'z←3', 'w←4', 'x←5'].map((write) => `write ${write} at S1`);
  const { marks } = stageOf(['servers 5', 'elect S1', ...writes], { arrangement: 'ring' });
  expect(wordsOf(marks.filter(({ key }) => key.startsWith('value 1'))).sort()).toEqual(['w = 4', 'x = 5', 'z = 3']);
});

test('logs never move a server of a ring', () => {
  const placesOf = (log: string) =>
    stageOf(
      range(1, 6).map((id) => `S${id}: ${log}`),
      { arrangement: 'ring' },
    ).layout.seats.map(({ x, y }) => [x, y]);
  expect(placesOf('1:x←Donaudampfschiff '.repeat(30))).toEqual(placesOf(''));
});

test('a hue is a term, unless the lesson hides terms', () => {
  const lines = ['servers 5', 'elect S1', 'cut S1 S2 | S3 S4 S5', 'elect S4'];
  const huesOf = (view: StageView) =>
    stageOf(lines, view).marks.flatMap((mark) => (mark.type === 'server' && mark.look === 'leader' ? mark.term : []));
  expect(huesOf({ arrangement: 'ring' })).toEqual([1, 2]);
  expect(huesOf({ arrangement: 'ring', without: ['terms'] })).toEqual([1, 1]);
});

test('all timers have one scale', () => {
  const { marks } = stageOf(['servers 3', 'timeout S1 150 ms', 'timeout S2 225 ms', 'timeout S3 300 ms', 'wait 1 ms'], {
    arrangement: 'ring',
  });
  const fractions = marks.flatMap((mark) => (mark.type === 'rim' ? mark.fraction : []));
  for (const [i, expected] of [0.5, 0.75, 1].entries()) expect(fractions[i]).toBeCloseTo(expected, 1);
});

test.each([PHONE, LAPTOP])('a cut lies between all servers that it parts, and no others: %j', (size) => {
  for (const side of [[1], [3], [1, 2], [5, 1], [3, 4], [1, 3], [2, 4]]) {
    const others = range(1, 6).filter((id) => !side.includes(id));
    const cut = `cut S${side.join(' S')} | S${others.join(' S')}`;
    const { layout, cuts } = stageOf(['servers 5', cut], { arrangement: 'ring' }, size);
    const meets = ([from, to]: number[]) => from !== to && shareAtCut(layout.wayBetween(from, to), cuts) !== null;
    expect(cuts, cut).toHaveLength(1);
    expect(cross(side, others).every(meets), cut).toBe(true);
    expect([...cross(side, side), ...cross(others, others)].filter(meets), cut).toEqual([]);
  }
});

test.each([5, 7, 9])('in a ring of %i, messages pass between the servers', (servers) => {
  for (const size of [PHONE, LAPTOP]) {
    const { layout } = stageOf([`servers ${servers}`], { arrangement: 'ring' }, size);
    const ways = cross(layout.seating, layout.seating).flatMap(([from, to]) =>
      from === to ? [] : layout.wayBetween(from, to),
    );
    const points = ways.flatMap((way) => range(0, 1, 0.05).map((t) => pointOnCurve(way, t)));
    expect(points.filter((point) => layout.seats.some((seat) => distance(seat, point) < layout.r))).toEqual([]);
  }
});

test.each([PHONE, LAPTOP, { width: 600, height: 900 }])(
  'a focus draws only its servers, whatever the room: %j',
  (size) => {
    const { marks } = stageOf(['servers 3'], { arrangement: 'rows', subject: {}, focus: { servers: [1, 2] } }, size);
    expect(marks.flatMap((mark) => (mark.type === 'server' ? mark.id : []))).toEqual([1, 2]);
  },
);

test('another cluster is never a blend', () => {
  const from = stageOf(['S1: 1 1', 'S2: 1 1', 'S3: 1'], { arrangement: 'rows' }).moment;
  const to = stageOf(['S1: 2', 'S2: 2', 'S3: 2'], { arrangement: 'rows', notice: 'newExample' }).moment;
  const frames = range(0, 1, 0.02).map((lead) => {
    const { marks } = stagePicture(to, { from, lead, settle: 0, isNewCluster: true }, { size: LAPTOP, texts });
    return [...new Set(cellsOf(marks).map(({ term }) => term))].join() || wordsOf(marks).join();
  });
  expect([...new Set(frames)].filter(Boolean)).toEqual(['1', en.decisionCard.notices.newExample, '2']);
});

test('a link has one mark, whether it is cut one way or both', () => {
  const { marks } = stageOf(['servers 3', 'cut S1 to S2', 'cut S2 to S1', 'cut S3 to S1'], { arrangement: 'ring' });
  expect(marks.flatMap((mark) => (mark.type === 'path' && mark.look === 'broken-link' ? mark.key : []))).toEqual([
    'link 1 2',
    'link 3 1',
  ]);
});

test('a loop cuts off what it circles, and a line what lies beyond it', () => {
  const { seats, r } = stageOf(['servers 5'], { arrangement: 'ring' }).layout;
  const loop = range(0, 5.6, 0.3).map((angle) => ({
    x: seats[2].x + 1.5 * r * Math.cos(angle),
    y: seats[2].y + 1.5 * r * Math.sin(angle),
  }));
  const sidesOf = (line: typeof loop) => seats.map((seat) => sideOfDrawnLine(line)?.(seat));
  expect(sidesOf(loop)).toEqual([false, false, true, false, false]);
  const x = (seats[0].x + seats[2].x) / 2;
  expect(
    sidesOf([
      { x, y: 400 },
      { x: x + 9, y: 200 },
      { x, y: 0 },
    ]),
  ).toEqual([false, true, true, false, false]);
  expect(sideOfDrawnLine([seats[0], seats[0]])).toBeNull();
});
