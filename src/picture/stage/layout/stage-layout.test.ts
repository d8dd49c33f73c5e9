import { cross, range } from 'd3';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { compileScenario } from '../../../engine/scenario-text';
import { createTrace } from '../../../engine/trace/trace-operations';
import { loadAllTextsSync } from '../../../i18n/all-texts-eager';
import { findCoveredMarks } from '../../../testing/pictures/find-covered-marks';
import { distance, pointOnCurve, type Size } from '../../primitives/geometry';
import { stagePicture } from '../stage-picture';
import type { StageView } from '../stage-view';

const WORDS = ['x←1', 'y←22', 'z←tea', 'x←Donaudampfschiff', 'y←给小明转账一百元'];

/** From a phone to a wide screen. A larger stage is magnified. */
const size = fc.oneof(
  fc.record({ width: fc.integer({ min: 340, max: 440 }), height: fc.integer({ min: 380, max: 640 }) }),
  fc.record({ width: fc.integer({ min: 640, max: 1400 }), height: fc.integer({ min: 290, max: 700 }) }),
);

/** A random cluster, which may have diverging logs, a partition, and writes or elections in progress. */
const cluster = fc.integer({ min: 3, max: 9 }).chain((servers) => {
  const server = fc.integer({ min: 1, max: servers });
  return fc.record({
    logs: fc.array(fc.integer({ min: 0, max: 40 }), { minLength: servers, maxLength: servers }),
    longest: fc.constantFrom(1, 3, 7, 40),
    word: fc.constantFrom(...WORDS),
    sides: fc.array(fc.constantFrom(0, 0, 1, 1, 2), { minLength: servers, maxLength: servers }),
    isCut: fc.boolean(),
    leader: server,
    clients: fc.constantFrom(0, 1, 1, 2),
    candidates: fc.uniqueArray(server, { maxLength: 3 }),
    /** The number of clients that write continuously. */
    load: fc.constantFrom(0, 0, 0, 0, 3, 9),
    after: fc.integer({ min: 0, max: 60 }),
  });
});

type Cluster = typeof cluster extends fc.Arbitrary<infer Value> ? Value : never;

function textOf({ logs, longest, word, sides, isCut, leader, clients, candidates }: Cluster): string {
  const ids = range(1, logs.length + 1);
  const entry = (index: number) => `${1 + Math.floor((index * 3) / (longest + 1))}:${index % 2 ? word : 'x←1'}`;
  const rowOf = (id: number) =>
    range(id === leader ? longest : logs[id - 1] % (longest + 1))
      .map(entry)
      .join(' ');
  const groups = [0, 1, 2]
    .map((side) => ids.filter((id) => sides[id - 1] === side).map((id) => `S${id}`))
    .filter(({ length }) => length > 0);
  return [
    ...ids.map((id) => `S${id}: ${rowOf(id)}`),
    `elect S${leader}`,
    ...(isCut && groups.length > 1 ? [`cut ${groups.map((group) => group.join(' ')).join(' | ')}`] : []),
    ...range(1, clients + 1).map((id) => `write ${word} at S${leader}, from client ${id}, until sent`),
    ...candidates.filter((id) => id !== leader).map((id) => `S${id} times out, until sent`),
  ].join('\n');
}

function pictureOf(text: string, { after = 0, load = 0 }, view: StageView, size: Size, language: 'en' | 'zh-CN') {
  const compiled = compileScenario(text);
  if (!compiled.ok) throw new Error(`${JSON.stringify(compiled.error)} in\n${text}`);
  const { run, end } = compiled.value;
  const clients = load === 0 ? run.config.clients : { ...run.config.clients, count: load, interval: 80_000 };
  const moment = { trace: createTrace({ ...run, config: { ...run.config, clients } }), time: end + after * 1000, view };
  return stagePicture(moment, null, { size, texts: loadAllTextsSync(language).stage });
}

const view = fc.constantFrom<StageView>(
  { arrangement: 'ring' },
  { arrangement: 'rows' },
  { arrangement: 'ring', without: ['logs'] },
  { arrangement: 'rows', subject: {}, entries: 8 },
);

test('no cut crosses a server or a word, and no two standing marks overlap', async () => {
  await fc.assert(
    fc.property(cluster, view, size, fc.constantFrom('en', 'zh-CN'), (one, view, size, language) => {
      expect(findCoveredMarks(pictureOf(textOf(one), one, view, size, language))).toEqual([]);
    }),
    { numRuns: process.env.RAFTARIUM_FULL ? 2000 : 80 },
  );
});

test('the cut around one of nine servers keeps clear of its crown', () => {
  const text = 'servers 9\nelect S4\ncut S4 | S1 S2 S3 S5 S6 S7 S8 S9';
  const picture = pictureOf(text, {}, { arrangement: 'ring', without: ['logs'] }, { width: 640, height: 290 }, 'en');
  expect(findCoveredMarks(picture)).toEqual([]);
});

test('on a phone, a cut fits between a candidate’s crown and the server above it', () => {
  const text = 'servers 9\nS1: 1\nelect S1\ncut S3 S6 | S2\nS2 times out, until sent';
  expect(findCoveredMarks(pictureOf(text, {}, { arrangement: 'ring' }, { width: 340, height: 380 }, 'en'))).toEqual([]);
});

test.each([
  ['a client’s label', 700, 'servers 8\nS1: 1:x←1\nelect S1\nwrite x←1 at S1, until sent\nS8 times out, until sent'],
  [
    'the leader’s label',
    340,
    'S1: / S2: / S3: / S4: 1 / S5: 1 / S6: 1 / S7: 1 / S8: / S9: 1\nelect S6\ncut S1 S3 S4 S6 | S8 S9\nS2 times out, until sent',
  ],
])('in a small ring, a candidate’s tally stays clear of %s', (_, width, text) => {
  expect(findCoveredMarks(pictureOf(text, {}, { arrangement: 'ring' }, { width, height: 380 }, 'en'))).toEqual([]);
});

test('in a ring of eight, the bottom server’s label stays clear of its neighbor’s', () => {
  const text = 'servers 8\nS6: 1\nelect S6\nwrite x←1 at S6, until sent\nS5 times out, until sent';
  const picture = pictureOf(text, {}, { arrangement: 'ring' }, { width: 738, height: 405 }, 'zh-CN');
  expect(findCoveredMarks(picture)).toEqual([]);
});

test('in a ring of up to seven, the way of a client passes between the servers', async () => {
  const counts = fc.record({ servers: fc.integer({ min: 3, max: 7 }), clients: fc.integer({ min: 1, max: 2 }) });
  await fc.assert(
    fc.property(counts, size, ({ servers, clients }, size) => {
      const writes = range(1, clients + 1).map((id) => `write x←1, from client ${id}`);
      const text = [`servers ${servers}`, 'elect S1', ...writes].join('\n');
      const { layout } = pictureOf(text, {}, { arrangement: 'ring' }, size, 'en');
      const crossed = cross(layout.clients, layout.seating).flatMap(([client, id]) => {
        const way = layout.wayOfClient(client, id, true);
        const points = range(0, 1, 0.02).map((t) => pointOnCurve(way, t));
        const isCrossed = (other: number) =>
          points.some((at) => distance(at, layout.seats[other - 1]) < layout.r * 0.7);
        return layout.seating.filter(isCrossed).map((other) => `S${other} on the way to S${id}`);
      });
      expect(crossed).toEqual([]);
    }),
    { numRuns: process.env.RAFTARIUM_FULL ? 1000 : 60 },
  );
});

test('the check finds a cut through a server, and a word on another', () => {
  const picture = pictureOf(
    'servers 5\nelect S1\ncut S1 S2 | S3 S4 S5',
    {},
    { arrangement: 'ring' },
    { width: 900, height: 500 },
    'en',
  );
  const [s1, , s3] = picture.layout.seats;
  expect(findCoveredMarks(picture)).toEqual([]);
  expect(findCoveredMarks({ ...picture, cuts: [{ a: s1, control: s1, b: s1 }] })).toEqual(['a cut crosses server 1']);
  const marks = picture.marks.map((mark) => (mark.key === 'state 1' ? { ...mark, x: s3.x, y: s3.y } : mark));
  expect(findCoveredMarks({ ...picture, marks })).toEqual(['state 1 covers server 3']);
});
