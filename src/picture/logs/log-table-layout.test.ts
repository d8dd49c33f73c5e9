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
  firstDivergingIndex,
  type LogColumn,
  logColumns,
  logIndexCenterX,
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
    hasLongNumbers: fc.boolean(),
    widest: fc.nat(200),
    used: fc.nat(30),
  });

  test('keeps rows and columns inside and apart', () => {
    fc.assert(
      fc.property(layouts, (needs) => {
        const layout = logTableLayout(needs);
        expect(layout.cellWidth).toBeLessThan(layout.pitch);
        expect(layout.cellHeight).toBeLessThan(layout.rowPitch);
        expect(layout.left + (layout.room - 1) * layout.pitch + layout.cellWidth).toBeLessThanOrEqual(needs.width);
        expect(logRowY(layout, needs.servers)).toBeLessThanOrEqual(needs.height + 1);
      }),
    );
  });

  const phone = { width: 358, height: 190, servers: 5 };

  test('shows only terms where commands have no room', () => {
    expect(logTableLayout(phone)).toMatchObject({ hasCommands: true, room: 6 });
    expect(logTableLayout({ ...phone, width: 300 }).hasCommands).toBe(false);
    for (const promiseHeading of ['promised', 'its epoch', '已承诺', '所在纪元'])
      expect(logTableLayout({ ...phone, hasLongNumbers: true, promiseHeading }).hasCommands, promiseHeading).toBe(true);
  });

  test('has wider cells for long numbers, unless that leaves too few columns', () => {
    const wide = { ...phone, width: 610 };
    expect(logTableLayout({ ...wide, hasLongNumbers: true }).cellWidth).toBeGreaterThan(logTableLayout(wide).cellWidth);
    expect(logTableLayout({ ...phone, hasLongNumbers: true })).toEqual(logTableLayout(phone));
  });

  test('puts indexes in their columns or gaps, and nowhere beyond the end', () => {
    const layout = logTableLayout(phone);
    const columns = logColumns({ last: 30, room: layout.room, start: null, keep: 0, focus: null });
    const first = layout.left + layout.cellWidth / 2;
    expect(logIndexCenterX(layout, columns, 30)).toBe(first + 4 * layout.pitch);
    expect(logIndexCenterX(layout, columns, 3)).toBe(first);
    expect(logIndexCenterX(layout, columns, 99)).toBeNull();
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
