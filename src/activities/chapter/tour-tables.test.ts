/** What the log table must get right in the steps where Raft gets hard. */
import { describe, expect, test } from 'vitest';
import { keyOfTarget } from '../../engine/trace/step-subject';
import type { Mark } from '../../picture/marks/mark-types';
import { crownHeight } from '../../picture/marks/sizes';
import { distance } from '../../picture/primitives/geometry';
import { targetsOfMark } from '../../picture/stage/points/targets';
import { withRules } from '../../steps/parts';
import { viewOfStep } from '../../steps/step-stage';
import {
  LAPTOP_STAGE,
  PHONE_STAGE,
  stepsOfChapter,
  stillOfChapter,
  wordsOf,
} from '../../testing/pictures/chapter-films';

const matching = (marks: readonly Mark[], pattern: RegExp) => marks.filter(({ key }) => pattern.test(key));

function spanOf(marks: readonly Mark[], pattern: RegExp) {
  const [mark] = matching(marks, pattern);
  if (mark === undefined || !('width' in mark)) return expect.fail(`no mark matches ${pattern}`);
  return { left: mark.x - mark.width / 2, right: mark.x + mark.width / 2, width: mark.width };
}

describe.each([LAPTOP_STAGE, PHONE_STAGE])('at a width of $width', (size) => {
  const marksAt = async (tour: string, step: string) => (await stillOfChapter(tour, step, {}, size)).marks;

  test('a bar ends at its commitIndex, and covers no entry at 0', async () => {
    const marks = await marksAt('tour-2', 'commit-index');
    const { left, right } = spanOf(marks, /^cell 1 1 /);
    const ends = marks.flatMap((mark) => (mark.type === 'commitBar' ? mark.x + mark.width : []));
    expect(ends).toEqual([right, left, left].map((x) => expect.closeTo(x)));
  });

  test('a crash does not make a committed entry look uncommitted', async () => {
    expect(matching(await marksAt('tour-2', 'successor'), /^cell 1 /)).toMatchObject([{ solid: 1 }, { solid: 0 }]);
  });

  test.each([
    ['longest-harm', /^cell [13] 2 1$/],
    ['appended', /^cell 1 2 1$/],
  ])('at %s, an entry that no leader committed stays dashed', async (step, cells) => {
    expect(
      new Set(matching(await marksAt('tour-2', step), cells).map((mark) => 'solid' in mark && mark.solid)),
    ).toEqual(new Set([0]));
  });

  test('a question about committing shows neither the commit nor what other servers know', async () => {
    const marks = await marksAt('tour-2', 'turn-commit');
    expect(marks.filter(({ type }) => type === 'commitBar')).toMatchObject([{ server: 1, to: 1 }]);
    expect(matching(marks, /^cell 1 2 /)).toMatchObject([{ solid: 0 }]);
  });

  test('each vote is on the row of its voter', async () => {
    const marks = await marksAt('tour-3', 'old-list');
    const votes = marks.flatMap((mark) => (mark.type === 'strip' ? mark.seats.map(({ y }) => mark.y + y) : []));
    expect(votes).toEqual(matching(marks, /^server [123]$/).map(({ y }) => expect.closeTo(y)));
  });

  test('the row that two majorities share is highlighted', async () => {
    const marks = await marksAt('tour-2', 'overlap');
    expect(matching(marks, /^shared row/)).toMatchObject([{ y: matching(marks, /^server 3$/)[0].y }]);
  });

  test.each([
    ['tour', 'only-one', ['yes yes open', 'open supposed supposed']],
    ['tour', 'never', ['yes yes open', 'open supposed supposed']],
    ['45-minutes-core', 'tour-wins', ['yes yes open', 'open yes yes']],
  ])('%s/%s frames S2 in two majorities and fills only the real seats', async (story, step, votes) => {
    const marks = await marksAt(story, step);
    expect(marks.filter(({ flight }) => flight !== undefined)).toEqual([]);
    const strips = marks.filter((mark) => mark.type === 'strip');
    expect(strips.map(({ seats }) => seats.map(({ vote }) => vote).join(' '))).toEqual(votes);
    for (const { x, seats } of strips) expect(matching(marks, /^shared/)).toMatchObject([{ x: x + seats[1].x }]);
  });

  test('the story of an unchecked commit stops on a request with one entry and a higher leaderCommit', async () => {
    const marks = await marksAt('failure-commit-no-min', 'line');
    expect(wordsOf(marks.filter(({ flight }) => flight !== undefined))).toEqual(['jam', expect.stringMatching(/ 2$/)]);
  });

  test.each([
    ['client-told', /✓ done/],
    ['client-misled', /done but lost/],
    ['checks-term-safe', /waiting/],
    ['client-waits', /waiting/],
    ['protected', /✓ done/],
  ])('at %s in the story of an old entry, the client shows %s', async (step, status) => {
    const marks = await marksAt('failure-commit-old-term', step);
    expect(wordsOf(matching(marks, /^(result|request) 1\b/)).join(' ')).toMatch(status);
  });

  test('a vote request outlines the two last entries', async () => {
    const marks = await marksAt('tour-2', 'request-vote');
    const outlined = matching(marks, /^check \d+ outline/).map(({ key }) => key.split(' ').slice(3, 5).join('/'));
    expect(outlined.sort()).toEqual(['1/3', '3/2']);
  });

  test('a request leaves nextIndex readable, and asks about the entry before it', async () => {
    const marks = await marksAt('tour-2', 'steps-back');
    expect(matching(marks, /^progress 1 /)).toMatchObject([{ opacity: 1 }]);
    expect(matching(marks, /^check \d+$/)[0].x).toBeLessThan(spanOf(marks, /^cell 1 1 /).right);
  });

  test.each([
    ['tour-2', 'entry-term'],
    ['tour-2', 'tells-apart'],
    ['tour-2', 'through-later'],
    ['tour-3', 'at-once'],
  ])('at %s/%s, the last row and the space for its tallies are about centered', async (tour, step) => {
    const { marks, layout, viewBox } = await stillOfChapter(tour, step, {}, size);
    const { x, y } = layout.seats[layout.seating.length - 1];
    const right = Math.max(...marks.map((mark) => (mark.y === y && 'width' in mark ? mark.x + mark.width / 2 : 0)));
    const reserved = layout.logs?.table?.strips?.width ?? 0;
    expect(((x - layout.r + right + reserved) / 2 - viewBox.x) / viewBox.width).toBeCloseTo(0.5, 0.9);
  });

  test('a label stays in the column of its entry', async () => {
    const marks = await marksAt('tour-2', 'index');
    expect(matching(marks, /^change /)).toMatchObject([{ x: matching(marks, /^cell 1 1 /)[0].x }]);
  });

  test('a joint entry keeps its words while it commits', async () => {
    expect(matching(await marksAt('tour-3', 'joint-commits'), /^cell 1 2 /)).toMatchObject([
      { label: expect.stringMatching(/./) },
    ]);
  });

  test('both AppendEntries requests show the consistency check', async () => {
    expect(matching(await marksAt('tour-2', 'append-entries'), /^check \d+$/)).toHaveLength(2);
  });

  test('a stale read shows which client asked and which server answered', async () => {
    const marks = await marksAt('tour-3', 'stale');
    expect(matching(marks, /^client name 2/)).toHaveLength(1);
    expect(marks.flatMap(targetsOfMark).map(keyOfTarget)).toContain('server 2 to client 2');
  });

  test('two clients of the top server are equally close to it', async () => {
    const { clients, seats } = (await stillOfChapter('tour-3', 'no-answer', {}, size)).layout;
    expect(distance(clients[1], seats[0])).toBeCloseTo(distance(clients[0], seats[0]));
  });

  test('an arrow from above stops before the crown', async () => {
    const { layout } = await stillOfChapter('tour-2', 'two-leaders', {}, size);
    expect(distance(layout.wayBetween(1, 3).b, layout.seats[2])).toBeGreaterThan(layout.r + crownHeight(layout.r));
  });

  test('a snapshot of three entries is wider than one and narrower than two', async () => {
    const marks = await marksAt('tour-3', 'snapshot');
    expect(spanOf(marks, /^snapshot 2 3$/).width).toBeGreaterThan(1.3 * spanOf(marks, /^cell 1 3 /).width);
    expect(spanOf(marks, /^snapshot 2 3$/).width).toBeLessThan(2 * spanOf(marks, /^cell 1 3 /).width);
  });

  test('a snapshot leaves from its block in the leader’s log', async () => {
    const marks = await marksAt('tour-3', 'install');
    const { x } = matching(marks, /^snapshot 1 3$/)[0];
    expect(marks.filter((mark) => mark.type === 'pill' && mark.look === 'snapshot')).toMatchObject([
      { x: expect.closeTo(x) },
    ]);
  });

  test('a step without a tally draws nothing in its place, and its logs stay wide', async () => {
    const marks = await marksAt('tour-2', 'own-term');
    expect(matching(marks, /^row 1 slot/)).toHaveLength(1);
    expect(spanOf(marks, /^row 1 slot/).right - spanOf(marks, /^cell 1 1 /).left).toBeGreaterThan(size.width * 0.4);
  });

  test('only the server with the old word is marked as disagreeing', async () => {
    expect(matching(await marksAt('tour', 'disagree'), /^harm value/)).toMatchObject([{ key: 'harm value 1' }]);
    expect(matching(await marksAt('tour', 'misses'), /^harm/)).toEqual([]);
  });
});

test('one server becomes three without starting a new example', async () => {
  const steps = await stepsOfChapter('tour');
  const noticeAt = (name: string) => viewOfStep(steps.find(({ id }) => id === name) ?? expect.fail(), steps).notice;
  expect(['copies', 'raft'].map(noticeAt)).toEqual([undefined, 'newExample']);
});

test('a part closes with the picture of its rule, not with its last quiz', async () => {
  const steps = withRules(await stepsOfChapter('tour-2'));
  const [closing, shown] = ['append-closing', 'log-matching'].map(
    (name) => steps.find(({ id }) => id === name) ?? expect.fail(),
  );
  expect(closing.run).toBe(shown.run);
  expect(closing.time).toBe(shown.time);
});

test('tightly packed rows get one label for a duplicate command, below the last row', async () => {
  const { marks } = await stillOfChapter('tour-3', 'twice', {}, { width: 420, height: 220 });
  expect(matching(marks, /^skipped/)).toMatchObject([{ key: 'skipped 3 3' }]);
});
