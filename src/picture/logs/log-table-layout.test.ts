import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { appendToLog, EMPTY_LOG, entryAt, type Log } from '../../engine/cluster-model';
import { createRaftRun, defaultRunConfig } from '../../engine/sim';
import { frameAt } from '../../engine/trace/frame-at';
import { createTrace } from '../../engine/trace/trace-operations';
import { leaderWhoseIndexesAreShown } from '../primitives/geometry';
import { logCommandLabel } from './entry-labels';
import { lastMatchingIndex } from './log-lookup';
import {
  columnEntries,
  commitIndexLinePath,
  deletedEntryOpacity,
  firstDivergingIndex,
  type LogColumn,
  logColumns,
  logColumnX,
  logIndexCenterX,
  logIndexRightEdgeX,
  logIndexToKeepVisible,
  logRowY,
  logTableLayout,
  longestLogIndex,
  maxLogScrollIndex,
} from './log-table-layout';

const log = (...terms: number[]): Log =>
  terms.reduce((made, term) => appendToLog(made, term, { type: 'noop' }), EMPTY_LOG);

const extent = fc
  .record({
    last: fc.nat(100_000),
    room: fc.integer({ min: 3, max: 40 }),
    start: fc.option(fc.integer({ min: -5, max: 100_010 })),
    keep: fc.nat(100_000),
    floor: fc.oneof(fc.constant(1), fc.integer({ min: 1, max: 100_000 })),
    focus: fc.option(fc.tuple(fc.integer({ min: 1, max: 100_000 }), fc.nat(50))),
  })
  .map(({ focus, ...rest }) => ({
    ...rest,
    keep: Math.min(rest.keep, rest.last),
    floor: Math.max(1, Math.min(rest.floor, rest.last)),
    focus:
      focus === null || focus[0] > rest.last ? null : { from: focus[0], to: Math.min(rest.last, focus[0] + focus[1]) },
  }));

const bounds = (column: LogColumn): [number, number] =>
  column.type === 'gap' ? [column.from, column.to] : [column.index, column.index];

describe('columns', () => {
  test('cover every index once, from the first one held to the slot after the longest log', () => {
    fc.assert(
      fc.property(extent, (one) => {
        const columns = logColumns(one);
        let next = one.floor;
        for (const column of columns) {
          const [from, to] = bounds(column);
          expect(from).toBe(next);
          expect(to).toBeGreaterThanOrEqual(from);
          next = to + 1;
        }
        expect(next).toBeGreaterThan(one.last + 1);
      }),
    );
  });

  test('are limited by the width', () => {
    fc.assert(
      fc.property(extent, (one) => {
        expect(logColumns(one).length).toBeLessThanOrEqual(one.room);
      }),
    );
  });

  test('show the last entry, unless another one has to stay visible', () => {
    fc.assert(
      fc.property(extent, (one) => {
        const columns = logColumns({ ...one, start: null, keep: 0 });
        expect(columns.at(-1)?.type).toBe('entry');
      }),
    );
  });

  test("keep the leader's entries visible if another log is far longer", () => {
    expect(logColumns({ last: 60, room: 8, start: null, keep: 20, focus: null })).toEqual([
      { type: 'gap', from: 1, to: 19 },
      ...[20, 21, 22, 23, 24, 25].map((index) => ({ type: 'entry', index })),
      { type: 'gap', from: 26, to: 61 },
    ]);
  });

  test('show an early difference separately from the end', () => {
    const columns = logColumns({ last: 100, room: 8, start: null, keep: 99, focus: { from: 5, to: 6 } });
    expect(columns.map(bounds)).toEqual([
      [1, 3],
      [4, 4],
      [5, 5],
      [6, 6],
      [7, 98],
      [99, 99],
      [100, 100],
      [101, 101],
    ]);
  });

  test('start where the reader scrolled to', () => {
    fc.assert(
      fc.property(extent, (one) => {
        const start = Math.max(one.floor, one.start ?? 1);
        fc.pre(one.last + 1 > one.room && start < maxLogScrollIndex(one.last, one.room));
        expect(logColumns({ ...one, start })).toContainEqual({ type: 'entry', index: start });
      }),
    );
  });

  test('leave empty slots after short logs', () => {
    const columns = logColumns({ last: 2, room: 5, start: null, keep: 0, focus: null });
    expect(columns.map(bounds)).toEqual([1, 2, 3, 4, 5].map((i) => [i, i]));
  });
});

describe('entries of columns', () => {
  test('are those of the log, and null after its end', () => {
    fc.assert(
      fc.property(extent, fc.nat(300), (one, length) => {
        let made = EMPTY_LOG;
        for (let i = 1; i <= length; i++) made = appendToLog(made, 1 + (i >> 3), { type: 'noop' });
        const columns = logColumns({ ...one, last: Math.max(length, Math.min(one.last, 400)), focus: null, keep: 0 });
        columnEntries(made, columns).forEach((entry, i) => {
          const column = columns[i];
          const expected = column.type === 'gap' || column.index > length ? null : entryAt(made, column.index);
          expect(entry).toBe(expected);
        });
      }),
      { numRuns: 40 },
    );
  });

  test('two logs agree up to the first different term', () => {
    expect(lastMatchingIndex(log(1, 1, 2), log(1, 1, 2))).toBe(3);
    expect(lastMatchingIndex(log(1, 1, 2), log(1, 1, 3, 3))).toBe(2);
    expect(lastMatchingIndex(log(1, 1), log(1, 1, 3, 3))).toBe(2);
    expect(lastMatchingIndex(log(1), log(2))).toBe(0);
  });
});

describe('layout', () => {
  const layouts = fc.record({
    width: fc.integer({ min: 280, max: 1000 }),
    height: fc.integer({ min: 210, max: 700 }),
    servers: fc.integer({ min: 3, max: 9 }),
    compact: fc.boolean(),
  });

  test('keeps rows and columns inside and apart', () => {
    fc.assert(
      fc.property(layouts, ({ width, height, servers, compact }) => {
        const layout = logTableLayout(width, height, servers, compact);
        expect(layout.cellWidth).toBeLessThan(layout.pitch);
        expect(layout.cellHeight).toBeLessThan(layout.rowPitch);
        expect(logColumnX(layout, layout.room - 1) + layout.cellWidth).toBeLessThanOrEqual(width);
        expect(logRowY(layout, servers - 1) + layout.rowPitch).toBeLessThanOrEqual(height + 1);
      }),
    );
  });

  test('puts the term above the command if there is height, and only terms where commands have no room', () => {
    expect(logTableLayout(388, 300, 5, false).style).toBe('stacked');
    expect(logTableLayout(388, 230, 9, false).style).toBe('inline');
    expect(logTableLayout(358, 190, 5, true)).toMatchObject({ style: 'inline', room: 6 });
    expect(logTableLayout(300, 190, 5, true).style).toBe('number');
    for (const pledged of ['promised', 'its epoch', '已承诺', '所在纪元']) {
      const { style, cellWidth } = logTableLayout(358, 190, 5, true, 0, true, pledged);
      expect(style, pledged).toBe('inline');
      expect(cellWidth, pledged).toBeGreaterThanOrEqual(logTableLayout(358, 190, 5, true, 0, true).cellWidth);
    }
    // A question about a log needs all of it.
    expect(logTableLayout(358, 190, 5, true, 6)).toMatchObject({ style: 'inline', room: 6 });
    expect(logTableLayout(358, 190, 5, true, 9)).toMatchObject({ style: 'number', room: 9 });
    expect(logTableLayout(388, 300, 5, false).room).toBe(7);
  });

  test('puts indexes in their columns or gaps, and nowhere beyond the end', () => {
    const layout = logTableLayout(388, 300, 5, false);
    const columns = logColumns({ last: 30, room: layout.room, start: null, keep: 0, focus: null });
    expect(logIndexCenterX(layout, columns, 30)).toBe(logColumnX(layout, 5) + layout.cellWidth / 2);
    expect(logIndexCenterX(layout, columns, 3)).toBe(logColumnX(layout, 0) + layout.cellWidth / 2);
    expect(logIndexCenterX(layout, columns, 99)).toBeNull();
    expect(logIndexRightEdgeX(layout, columns, 0)).toBeLessThan(layout.left);
    expect(logIndexRightEdgeX(layout, columns, 30)).toBeGreaterThan(logColumnX(layout, 5) + layout.cellWidth);
    expect(logIndexRightEdgeX(layout, columns, 30)).toBeLessThan(logColumnX(layout, 6));
    expect(logIndexRightEdgeX(layout, columns, 2)).toBe(logColumnX(layout, 0) + 3);
  });

  test('draws one stepped line, interrupted by partitions and crashed servers', () => {
    const layout = logTableLayout(388, 300, 4, false);
    const count = (path: string, letter: string) => path.split(letter).length - 1;
    const whole = commitIndexLinePath(layout, [100, 100, 150, 150], [false, false, false, false]);
    expect(count(whole, 'M')).toBe(1);
    expect(count(whole, 'H')).toBe(3);
    expect(count(commitIndexLinePath(layout, [100, 100, 150, 150], [false, true, false, false]), 'M')).toBe(2);
    expect(count(commitIndexLinePath(layout, [100, null, 150, 150], [false, false, false, false]), 'M')).toBe(2);
  });
});

describe('what servers know', () => {
  const frame = frameAt(
    createTrace(
      createRaftRun(3, { ...defaultRunConfig(3), clients: { ...defaultRunConfig(3).clients, interval: 30_000 } }),
    ),
    900_000,
  );

  test('shows the view of the selected leader, else that of the leader of the highest term', () => {
    const leader = frame.servers.find(({ role }) => role === 'leader')!;
    expect(leaderWhoseIndexesAreShown(frame.servers, null)).toBe(leader);
    const old = { ...frame.servers.find((server) => server !== leader)!, role: 'leader' as const, term: 0 };
    const two = frame.servers.map((server) => (server.id === old.id ? old : server));
    expect(leaderWhoseIndexesAreShown(two, null)).toBe(leader);
    expect(leaderWhoseIndexesAreShown(two, old.id)).toBe(old);
    expect(leaderWhoseIndexesAreShown([], null)).toBeNull();
  });

  test('finds no difference in a calm cluster', () => {
    expect(firstDivergingIndex(frame.servers)).toBeNull();
    expect(longestLogIndex(frame)).toBeGreaterThan(5);
    expect(logIndexToKeepVisible(frame.servers, 7)).toBeLessThanOrEqual(longestLogIndex(frame));
  });

  test('finds the first entry that the leader does not have', () => {
    const [first, ...others] = frame.servers.map((server) => ({ ...server, log: log(1, 1, 1, 3, 3) }));
    expect(firstDivergingIndex([{ ...first, role: 'follower', log: log(1, 1, 2, 2) }, ...others])).toEqual({
      from: 3,
      to: 4,
    });
  });
});

test('commands are short', () => {
  const client = { type: 'client', client: 1, serial: 1, oldest: 1 } as const;
  expect(logCommandLabel({ type: 'noop' }, 'no-op')).toBe('no-op');
  expect(logCommandLabel({ ...client, operation: { type: 'put', key: 'x', value: '1' } }, '')).toBe('x←1');
  expect(logCommandLabel({ ...client, operation: { type: 'append', key: 'x', value: '1' } }, '')).toBe('x+=1');
  expect(logCommandLabel({ ...client, operation: { type: 'get', key: 'x' } }, '')).toBe('x?');
});

test('lost entries fade', () => {
  expect(deletedEntryOpacity(0)).toBe(1);
  expect(deletedEntryOpacity(100_000)).toBe(0.5);
  expect(deletedEntryOpacity(900_000)).toBe(0);
});

test('a small table has wider cells for long numbers, unless that leaves too few columns', () => {
  expect(logTableLayout(610, 160, 5, true).cellWidth).toBeLessThan(52);
  expect(logTableLayout(610, 160, 5, true, 0, true).cellWidth).toBeGreaterThanOrEqual(52);
  expect(logTableLayout(358, 160, 5, true, 0, true)).toEqual(logTableLayout(358, 160, 5, true));
});
