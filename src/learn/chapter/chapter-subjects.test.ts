import { expect, test } from 'vitest';
import type { Mark } from '../../picture/stage/marks';
import { LAPTOP_STAGE, stillsOfChapter } from '../../testing/chapter-films';
import { findFalseCounts } from '../../testing/find-false-counts';

async function marksAt(step: string, about = {}): Promise<readonly Mark[]> {
  const [chapter, cue] = step.split('/');
  return (await stillsOfChapter(chapter, 'en', LAPTOP_STAGE, about)).find(({ id }) => id === cue)?.marks ?? [];
}

function wordsOf(mark: Mark): readonly string[] {
  if (mark.type === 'card') return [mark.card.title, mark.card.reason];
  if (mark.type === 'entry') return [mark.termText, mark.label];
  return mark.type === 'text' ? [mark.text] : mark.type === 'envelope' ? mark.lines : [];
}

test.each([
  ['reads/index-yes', 'still leader? yes, 3 of 5'],
  ['reads/cut-few', 'still leader? 2 of 5'],
  ['reads/lease-over', 'no lease'],
  ['reads/old', 'S1 answers the read'],
  ['reads/off-broken', '✕ reads 1 | but x = 2'],
  ['reads/cut-done', 'x? | reads 2'],
  ['snapshots/take', 'snapshot to 6, term 1 | x = 5'],
  ['snapshots/late', 'S3 does not need S1’s snapshot'],
  ['members/joint-half', 'old members | confirmed entry 3: S1 | 1 of 3, no majority'],
  ['members/joint-half', 'new members | confirmed entry 3: S4 S5 | 2 of 3, a majority'],
  ['members/one-entry', 'add S4'],
  ['members/wait-second', 'the last one is not committed'],
  ['replacing-servers/fails', 'running: S1 S2 | 2 of 4, no majority'],
  ['slow-disks/waits', '4 heartbeats wait'],
  ['what-clients-do/numbered', 'x++ #1 | term 1 | x++ #1'],
  ['what-clients-do/once', 'skipped'],
  ['consistency-check/step', 'nextIndex 6'],
])('%s says "%s"', async (step, words) => {
  expect((await marksAt(step)).flatMap(wordsOf).join(' | ')).toContain(words);
});

test('a lease runs out before any follower would vote', async () => {
  const [lease, ...followers] = (await marksAt('reads/leased')).flatMap((mark) =>
    mark.type === 'path' && mark.look === 'gauge' ? Number(mark.d.split('H')[1]) : [],
  );
  expect(followers).toHaveLength(4);
  expect(lease).toBeGreaterThan(0);
  expect(lease).toBeLessThan(Math.min(...followers));
});

test('the value that a sentence is about stands out', async () => {
  const stressed = (await marksAt('lost-quorum/lacks')).filter(
    (mark) => mark.key.startsWith('value') && mark.type === 'text' && mark.look === 'strong',
  );
  expect(stressed.flatMap(wordsOf)).toEqual(['x = 1']);
});

test.each(['earlier-terms/d-all', 'repairing-logs/f'])('in %s, deleted entries stay in their columns', async (step) => {
  const marks = await marksAt(step);
  const deleted = marks.filter((mark) => mark.type === 'entry' && mark.look === 'deleted');
  expect(deleted.length).toBeGreaterThan(1);
  for (const { key, x } of deleted)
    expect(x, key).toBe(marks.find((mark) => mark.key === `index ${key.split(' ')[2]}`)?.x);
});

test('the check finds a count that belongs to another entry than the one it stands beside', async () => {
  const marks = await marksAt('members/joint-begin', { claim: undefined });
  expect(marks.flatMap(wordsOf)).toContain('1 of 3 and 0 of 3, needs 2 and 2');
  expect(findFalseCounts(marks)).toEqual([]);
  const all = (mark: Mark): Mark =>
    mark.type === 'tally'
      ? { ...mark, rows: mark.rows.map((row) => ({ ...row, votes: row.votes.map(() => 'granted') })) }
      : mark;
  expect(findFalseCounts(marks.map(all))).toEqual(
    [2, 3, 4, 5].map((id) => `S1 counts S${id} for entry 3, which it lacks`),
  );
  const earlier = marks.map((mark) => ({ ...mark, key: mark.key.replace('copies 3', 'copies 2') }));
  expect(findFalseCounts(earlier)).toEqual(['S1 counts entry 2 beside entry 3, and does not say so']);
});
