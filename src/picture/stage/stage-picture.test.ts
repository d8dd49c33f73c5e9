import { cross, pairs, range, sum } from 'd3';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { compileScenario } from '../../engine/scenario-text';
import { createTrace } from '../../engine/trace/trace-operations';
import { loadAllTextsSync } from '../../i18n/all-texts-eager';
import { boxesOverlap, distance, type Point, pointOnCurve, sideOfLine } from '../primitives/geometry';
import { boxAround } from '../primitives/label-placer';
import { cellTexts } from './cell-texts';
import { foldColumns } from './fold-columns';
import type { Mark } from './marks';
import { linkBetween } from './network-marks';
import { crosses, meetsWall } from './partition-walls';
import { stagePicture } from './stage-picture';
import type { StageView } from './stage-view';

const texts = loadAllTextsSync('en').stage;
const PHONE = { width: 390, height: 334 };
const LAPTOP = { width: 780, height: 560 };
const EVERYWHERE = [PHONE, LAPTOP].flatMap((size) =>
  (['ring', 'rows'] as const).map((arrangement) => ({ size, arrangement })),
);

/** The picture of a scenario at an instant; by default at its end. */
function stageOf(lines: readonly string[], view: StageView, size = LAPTOP) {
  const compiled = compileScenario(lines.join('\n'));
  if (!compiled.ok) throw new Error(JSON.stringify(compiled.error));
  const { run, end } = compiled.value;
  const trace = createTrace(run);
  const at = (time: number) => stagePicture({ trace, time, view }, null, { size, texts });
  return { ...at(end), at, end };
}

const cellsOf = (marks: readonly Mark[]) => marks.flatMap((mark) => (mark.type === 'entry' && mark.cell ? mark : []));

test('folded columns cover each index once, fill their room, and show the most important', () => {
  const columns = fc
    .integer({ min: 1, max: 40 })
    .chain((last) => fc.shuffledSubarray(range(1, last + 1), { minLength: last }));
  fc.assert(
    fc.property(columns, fc.integer({ min: 2, max: 12 }), fc.integer({ min: 20, max: 70 }), (order, slots, wide) => {
      const needs = order.map((column, i) => ({ column, wide, narrow: 20, isKept: i < 2 }));
      const spans = foldColumns(needs, { first: 1, last: order.length, slots, width: slots * 50, spare: 0 });
      expect(spans.flatMap(({ from, to }) => range(from, to + 1))).toEqual(range(1, Math.max(order.length, slots) + 1));
      expect(sum(spans, ({ width }) => width)).toBeCloseTo(slots * 50);
      expect(spans.flatMap(({ from, isFolded }) => (isFolded ? [] : from))).toEqual(
        expect.arrayContaining(order.slice(0, 2)),
      );
    }),
  );
});

test.each(EVERYWHERE)('long logs keep where they part, their ends and the named entry: %j', ({ size, arrangement }) => {
  const long = `1 1 ${'2 '.repeat(18)}`;
  const subject = { cells: [{ servers: [2], from: 9, to: 9 }] };
  const { marks } = stageOf(['S1: 1 1 1 1', `S2: ${long}`, `S3: ${long}`], { arrangement, subject }, size);
  expect(cellsOf(marks).map(({ cell }) => cell)).toEqual(expect.arrayContaining(['1 3', '1 4', '2 3', '2 9', '2 20']));
  expect(marks).toContainEqual(expect.objectContaining({ type: 'text', text: '9' }));
});

test.each(['strawberries', '草莓奶油蛋糕'])('on a phone, rows show %s and four more words with their terms', (tea) => {
  const log = '1:x←tea 1:x←milk 2:x←cake 2:x←jam 3:x←figs';
  const view: StageView = { arrangement: 'rows', entries: 5, words: { tea }, without: ['keys'] };
  const { marks } = stageOf(
    [1, 2, 3].map((id) => `S${id}: ${log}`),
    view,
    PHONE,
  );
  const said = cellsOf(marks).map((cell) =>
    cellTexts(cell)
      .map(({ text }) => text.replace('term ', ''))
      .join(' '),
  );
  expect(said.slice(0, 5)).toEqual([`1 ${tea}`, '1 milk', '2 cake', '2 jam', '3 figs']);
});

test.each([PHONE, LAPTOP])('a server shows the values that were written last: %j', (size) => {
  const writes = ['x←1', 'y←2', 'z←3', 'w←4', 'x←5'].map((write) => `write ${write} at S1`);
  const { marks } = stageOf(['servers 5', 'elect S1', ...writes], { arrangement: 'ring' }, size);
  const values = marks.flatMap((mark) => (mark.type === 'text' && mark.key.startsWith('value 1') ? mark.text : []));
  expect(values.sort()).toEqual(['w = 4', 'x = 5', 'z = 3']);
  if (size === LAPTOP) expect(marks).toContainEqual(expect.objectContaining({ key: 'state 1', text: 'Leader' }));
});

const FULL_LOGS = range(1, 6).map((id) => `S${id}: 1:x←1 1:y←2 1:z←3`);

test.each([PHONE, LAPTOP])('a wall leaves each log with its server, and each side its links: %j', (size) => {
  for (const side of [[1], [2], [3], [4], [5], [1, 2], [2, 3], [3, 4], [4, 5], [5, 1]]) {
    const others = range(1, 6).filter((id) => !side.includes(id));
    const cut = `cut S${side.join(' S')} | S${others.join(' S')}`;
    const { layout, walls, marks } = stageOf([...FULL_LOGS, cut], { arrangement: 'ring' }, size);
    const toCells = cellsOf(marks).map((mark) => [mark, layout.seats[Number(mark.cell?.[0]) - 1]]);
    const links = cross(others, others).flatMap(([from, to]) =>
      from === to ? [] : linkBetween(layout, from, to, walls.rails),
    );
    const steps = links.flatMap((link) => pairs(range(0, 1, 0.1).map((t) => pointOnCurve(link, t))));
    expect(
      [...toCells, ...steps].filter(([a, b]) => meetsWall(layout, walls, a, b)),
      cut,
    ).toEqual([]);
  }
});

test.each([1, 2, 4])('in a ring, the envelopes of S%i hide no entry', (id) => {
  const { at, end } = stageOf(
    [...FULL_LOGS, `elect S${id}`, `write x←4 at S${id}, until S${id} hears`],
    { arrangement: 'ring' },
    PHONE,
  );
  const hidden = range(end + 1000, end + 10_000, 2000).flatMap((time) =>
    at(time).marks.flatMap((mark, i, marks) =>
      mark.type === 'envelope'
        ? cellsOf(marks.slice(0, i)).some((cell) =>
            boxesOverlap(boxAround(cell, cell.width - 12, 20), boxAround(mark, mark.width, mark.height)),
          )
        : [],
    ),
  );
  expect(new Set(hidden)).toEqual(new Set([false]));
});

test.each(EVERYWHERE)('a closed wall opens for a client: %j', ({ size, arrangement }) => {
  const lines = ['servers 5', 'elect S4', 'cut S2 S4 | S1 S3 S5', 'write x←1 at S4, until S4 hears'];
  const { at, end } = stageOf(lines, { arrangement }, size);
  const isOpen = (time: number) => at(time).marks.some(({ key }) => key.startsWith('door'));
  expect([end - 3000, end + 10_000].map(isOpen)).toEqual([true, false]);
});

test.each([5, 7, 9])('in a ring of %i, messages pass between the servers', (servers) => {
  for (const size of [PHONE, LAPTOP]) {
    const { layout } = stageOf([`servers ${servers}`], { arrangement: 'ring' }, size);
    const ids = range(1, servers + 1);
    const ways = ids.flatMap((from) => ids.flatMap((to) => (from === to ? [] : linkBetween(layout, from, to))));
    const points = ways.flatMap((way) => range(0, 1, 0.05).map((t) => pointOnCurve(way, t)));
    expect(points.filter((point) => layout.seats.some((seat) => distance(seat, point) < layout.r))).toEqual([]);
  }
});

test.each(EVERYWHERE)('clients’ messages go around a wall: %j', ({ size, arrangement }) => {
  for (const [cut, leader] of [
    ['S1 S2 | S3 S4 S5', 1],
    ['S1 S2 | S3 S4 S5', 4],
    ['S1 S5 | S2 S3 S4', 3],
    ['S1 S2 S5 | S3 S4', 3],
  ] as const) {
    // In rows the other cuts close their walls, and leave no way around.
    if (arrangement === 'rows' && !cut.startsWith('S1 S2 |')) continue;
    const { at, end, walls } = stageOf(
      ['servers 5', `elect S${leader}`, `cut ${cut}`, `write x←1 at S${leader}, until S${leader} hears`],
      { arrangement },
      size,
    );
    const way = range(Math.max(0, end - 20_000), end, 500).flatMap((time) =>
      at(time).marks.filter(({ key }) => key.startsWith('request on')),
    );
    expect(way.length).toBeGreaterThan(5);
    expect(
      way.slice(1).filter((point, i) => walls.rails.some(({ from, to }) => crosses(from, to, way[i], point))),
      `${cut} ${leader}`,
    ).toEqual([]);
  }
});

test.each(EVERYWHERE)('in a story, each client stands on the side of its server: %j', ({ size, arrangement }) => {
  const lines = [
    'servers 5',
    'elect S1',
    'cut S1 S2 | S3 S4 S5',
    'elect S4',
    'write x←1 at S4',
    'write x←2 at S1, from client 2',
  ];
  const { layout, walls } = stageOf(lines, { arrangement, subject: {} }, size);
  const sideOf = (point: Point) => Math.sign(sideOfLine(walls.rails[0].from, walls.rails[0].to, point));
  expect(layout.clients.map(sideOf)).toEqual([layout.seats[3], layout.seats[0]].map(sideOf));
});

test('a link has one mark, whether it is cut one way or both', () => {
  const { walls } = stageOf(['servers 3', 'cut S1 to S2', 'cut S2 to S1', 'cut S3 to S1'], { arrangement: 'ring' });
  expect(walls.cuts).toMatchObject([
    { from: 1, to: 2, isMutual: true },
    { from: 3, to: 1, isMutual: false },
  ]);
});
