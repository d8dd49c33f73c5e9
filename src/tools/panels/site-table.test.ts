import { expect, test } from 'vitest';
import { frameAt } from '../../engine/trace/frame-at';
import { createTrace } from '../../engine/trace/trace-operations';
import { loadAllTextsSync } from '../../i18n/all-texts-eager';
import { createNewClusterRun } from '../../store/new-cluster-run';
import { readSiteRows, rowsOfCluster, rowsOfPreset, type SiteRow, withoutRow } from './site-table';

const { app } = loadAllTextsSync('en');
const words = app.newCluster;

const ROWS: SiteRow[] = [
  { name: 'Dublin', size: 2, trips: [] },
  { name: 'London', size: 1, trips: ['11'] },
  { name: 'East US 2', size: 2, trips: ['38', '27.5'] },
];

const faultWith = (at: number, part: Partial<SiteRow>) =>
  readSiteRows(ROWS.with(at, { ...ROWS[at], ...part }), app).fault;

test('the table becomes a cluster, which fills in the same table', () => {
  const { fault, ...layout } = readSiteRows(ROWS, app);
  expect(fault).toBeNull();
  expect(layout.sites?.map(({ servers }) => servers)).toEqual([[1, 2], [3], [4, 5]]);
  expect(layout.roundTrips).toContainEqual({ one: 1, other: 2, time: { min: 27_500, max: 27_500 } });
  expect(rowsOfCluster(frameAt(createTrace(createNewClusterRun(5, 1, () => 1, layout)), 0))).toEqual(ROWS);
});

test('removing a site keeps the round trips between the others', () => {
  expect(withoutRow(ROWS, 0).map(({ trips }) => trips)).toEqual([[], ['27.5']]);
  expect(withoutRow(ROWS, 1).map(({ trips }) => trips)).toEqual([[], ['38']]);
});

test.each(['dublin', 'S3', 'leader', 'a: b', 'x'.repeat(33)])('“%s” is refused as a name', (name) => {
  expect(faultWith(1, { name })).toBe(words.nameFault(name, 32));
});

test('a missing name, a missing round trip, and too many servers are each named', () => {
  expect(faultWith(1, { name: ' ' })).toBe(words.unnamed(2));
  expect(faultWith(1, { trips: [''] })).toContain('Dublin–London');
  expect(faultWith(1, { size: 6 })).toBe(words.sizeFault(3, 9));
});

const EXAMPLES = ['Virginia', 'Ohio', 'Oregon'];

test('a preset changes the sizes, and keeps the names and round trips that were typed', () => {
  expect(rowsOfPreset('3+2', EXAMPLES, ROWS)).toEqual([
    { name: 'Dublin', size: 3, trips: [] },
    { name: 'London', size: 2, trips: ['11'] },
  ]);
});

test('a preset fills the blanks with examples that aren’t taken, at their own distances', () => {
  const typed = [
    { name: '', size: 1, trips: [] },
    { name: 'Oregon', size: 1, trips: [''] },
  ];
  expect(rowsOfPreset('2+2+1', EXAMPLES, typed)).toEqual([
    { name: 'Virginia', size: 2, trips: [] },
    { name: 'Oregon', size: 2, trips: ['70'] },
    { name: 'Ohio', size: 1, trips: ['12', '50'] },
  ]);
});
