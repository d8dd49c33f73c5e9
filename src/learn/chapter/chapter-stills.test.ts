import { expect, test } from 'vitest';
import { LAPTOP_STAGE, PHONE_STAGE, stillsOfChapter } from '../../testing/chapter-films';
import { findCoveredMarks } from '../../testing/find-covered-marks';

async function wordsAt(chapter: string, cue: string): Promise<string[]> {
  const still = (await stillsOfChapter(chapter, 'en')).find(({ id }) => id === cue);
  return (
    still?.marks.flatMap((mark) => (mark.type === 'text' ? mark.text : mark.type === 'card' ? mark.card.title : [])) ??
    []
  );
}

test('the check finds a word that is covered, and one that is cut off', async () => {
  const [{ marks }] = await stillsOfChapter('log-replication', 'en');
  const server = marks.filter(({ key }) => key === 'server 1')[0];
  const moved = (x: number) => marks.map((mark) => (mark.key === 'state 1' ? { ...mark, x, y: server.y } : mark));
  expect(findCoveredMarks(moved(server.x), LAPTOP_STAGE)).toEqual(['state 1 covers server 1']);
  expect(findCoveredMarks(moved(10), LAPTOP_STAGE)).toEqual(['state 1 is cut off']);
});

test('a step draws its claim in place of the latest verdict', async () => {
  expect(await wordsAt('election-restriction', 'wins')).toEqual(
    expect.arrayContaining(['copies of entry 3', 'voted for S3', 'S2, S3: in both']),
  );
  expect(await wordsAt('earlier-terms', 'd')).toContain('S5 ends in term 3 > 2');
  const few = (await wordsAt('partition', 'few')).join(' | ');
  expect(few).toMatch(/2 of 5, no majority/);
  expect(few).toMatch(/Majority side, 3 of 5/);
  expect(few).not.toMatch(/stores/);
});

test('followers name their leader, and say what they do not know yet', async () => {
  const words = await wordsAt('log-replication', 'learn');
  expect(words.filter((text) => text === 'follows S1')).toHaveLength(4);
  expect(words.filter((text) => text === 'doesn’t know it’s committed')).toHaveLength(3);
  expect(await wordsAt('log-replication', 'same')).not.toContain('doesn’t know it’s committed');
});

async function envelopesAt(chapter: string, cue: string): Promise<string[]> {
  const still = (await stillsOfChapter(chapter, 'en')).find(({ id }) => id === cue);
  return (still?.marks ?? []).flatMap((mark) =>
    mark.type === 'envelope' ? [...mark.lines, ...mark.entries.map(({ label }) => label)].join(', ') : [],
  );
}

/** Of a broadcast, one envelope has words, and lies on top. */
const toFour = (words: string) => ['', '', '', words];

test('entries and heartbeats travel in the same envelope', async () => {
  expect(await envelopesAt('log-replication', 'send')).toEqual(toFour('after entry 1, x←1'));
  expect(await envelopesAt('log-replication', 'tell')).toEqual(toFour('heartbeat, commit 2'));
});

test.each([
  ['two-phase-commit', 'ask', toFour('can you commit?, x=5')],
  ['paxos', 'report', ['', '', 'I promise 25, but have accepted, x=5']],
  ['paxos', 'adopt', toFour('accept?, x=5')],
  ['zab', 'share', ['take my history, x=5']],
  ['viewstamped-replication', 'logs', ['', 'my log, for view 1, x=5']],
  ['staying-calm', 'would', toFour('would you vote for S5?, pre-vote for term 2')],
  ['staying-calm', 'begin', ['TimeoutNow, start an election']],
])('the messages of %s/%s say what they ask or carry', async (chapter, cue, said) => {
  expect(await envelopesAt(chapter, cue)).toEqual(said);
});

test.each([
  ['en', 'old+new'],
  ['zh-CN', '新+旧'],
] as const)('in %s, a joint entry keeps its words on a phone', async (language, label) => {
  const stills = await stillsOfChapter('members', language, PHONE_STAGE);
  const { marks = [] } = stills.find(({ id }) => id === 'joint-half') ?? {};
  expect(marks.find((mark) => mark.type === 'entry' && mark.cell === '1 3')).toMatchObject({ label });
});

test('a client stands on the side of the server that it asks', async () => {
  const { marks = [] } = (await stillsOfChapter('reads', 'en')).find(({ id }) => id === 'leased') ?? {};
  const [wall] = marks.flatMap((mark) => (mark.type === 'walls' ? mark.walls.rails : []));
  expect(marks.find(({ type }) => type === 'client')?.y).toBeLessThan(wall.from.y);
});

test.each([
  ['paxos', 'rivals', []],
  ['viewstamped-replication', 'kept', ['tally 2 copies 1']],
])('at %s/%s, no tally of an earlier round is left', async (chapter, cue, tallies) => {
  const { marks = [] } = (await stillsOfChapter(chapter, 'en')).find(({ id }) => id === cue) ?? {};
  expect(marks.flatMap(({ type, key }) => (type === 'tally' ? key : []))).toEqual(tallies);
});

test.each([
  ['zab', 'crash', 1],
  ['zab', 'alone', 0],
  ['viewstamped-replication', 'in-memory', 0],
  ['viewstamped-replication', 'crash', 1],
  ['viewstamped-replication', 'logs', 1],
  ['two-phase-commit', 'crash', 0],
])('at %s/%s, every copy of the write has solid %i', async (chapter, cue, solid) => {
  const { marks = [] } = (await stillsOfChapter(chapter, 'en')).find(({ id }) => id === cue) ?? {};
  const entries = marks.flatMap((mark) =>
    mark.type === 'envelope' ? mark.entries : mark.type === 'entry' ? mark : [],
  );
  expect(new Set(entries.filter(({ label }) => label === 'x=5').map((entry) => entry.solid))).toEqual(new Set([solid]));
});

test.each([
  ['staying-calm', 'deposed', 'S1 steps down'],
  ['staying-calm', 'hold', 'S1 turns the client away'],
  ['staying-calm', 'abandon', 'S1 gives up the handover'],
  ['staying-calm', 'wanted', 'S1 hands over to S3'],
  ['staying-calm', 'never', 'S5 starts no election'],
  ['paxos', 'adopt', 'S5 proposes x=5, not its own x=7'],
  ['two-phase-commit', 'recover', 'S1 calls it off'],
  ['two-phase-commit', 'torn', 'S4 calls it off'],
])('the verdict at %s/%s is its subject: %s', async (chapter, cue, verdict) => {
  expect((await wordsAt(chapter, cue)).join(' ')).toContain(verdict);
});

test('entries that depose a leader do not bounce off it', async () => {
  expect(await envelopesAt('partition', 'refuse')).toContain('no: term 2');
  expect(await envelopesAt('partition', 'gone')).not.toContain('no-op, x←9');
});

test('a request that its leader is still working on takes no second slot', async () => {
  const still = (await stillsOfChapter('partition', 'en', LAPTOP_STAGE, { messages: true })).find(
    ({ id }) => id === 'many',
  );
  const [again, leader] = [/^request on its way/, /^server 1$/].map((key) =>
    still?.marks.find((mark) => key.test(mark.key)),
  );
  expect(again).toMatchObject({ label: 'x←7 again' });
  expect(again?.x).toBeLessThan(leader?.x ?? 0);
});

test('what a crashed leader had committed stays solid', async () => {
  const still = (await stillsOfChapter('earlier-terms', 'en')).find(({ id }) => id === 'e-safe');
  const solid = still?.marks.flatMap((mark) =>
    mark.type === 'entry' && mark.cell?.endsWith(' 2') ? `${mark.cell}: ${mark.solid}` : [],
  );
  expect(solid).toEqual(['1 2: 1', '2 2: 1', '3 2: 1', '5 2: 0']);
});

test('a step rests without the messages that it is not about', async () => {
  const travelling = async (chapter: string, cue: string, about = {}) =>
    (await stillsOfChapter(chapter, 'en', LAPTOP_STAGE, about))
      .find(({ id }) => id === cue)
      ?.marks.filter(({ type }) => type === 'pip' || type === 'envelope' || type === 'glyph').length;
  expect(await travelling('log-replication', 'commit')).toBe(0);
  expect(await travelling('log-replication', 'commit', { messages: true })).toBe(2);
  expect(await travelling('earlier-terms', 'd-gone')).toBe(0);
});

test('several groups stand side by side, each with its leader and its own keys', async () => {
  const still = (await stillsOfChapter('many-groups', 'en')).find(({ id }) => id === 'spread');
  const leaders = still?.marks.flatMap((mark) => (mark.type === 'server' && mark.role === 'leader' ? mark.name : []));
  expect(leaders).toEqual(['S1', 'S2', 'S4']);
  expect(await wordsAt('many-groups', 'spread')).toEqual(expect.arrayContaining(['a/x = 1', 'b/x = 7']));
});

test('a wall parts neither servers that hear each other, nor a client from a server', async () => {
  const { marks = [] } = (await stillsOfChapter('cluster-size', 'en')).find(({ id }) => id === 'forgotten') ?? {};
  const ends = marks.flatMap((mark) =>
    mark.type === 'walls' ? mark.walls.rails.flatMap(({ from, to }) => [from, to]) : [],
  );
  const [[left, right], [top, bottom]] = [ends.map(({ x }) => x), ends.map(({ y }) => y)].map((all) => [
    Math.min(...all),
    Math.max(...all),
  ]);
  const walledIn = marks.filter(
    ({ type, x, y }) => /server|client/.test(type) && left < x && x < right && top < y && y < bottom,
  );
  expect(walledIn.map(({ key }) => key)).toEqual(['server 2']);
  expect(right).toBeLessThan(LAPTOP_STAGE.width);
});

test('what a leader committed as it removed itself stays solid', async () => {
  const { marks = [] } = (await stillsOfChapter('tour-3', 'en')).find(({ id }) => id === 'end') ?? {};
  expect(marks.find((mark) => mark.type === 'entry' && mark.cell === '3 2')).toMatchObject({ solid: 1 });
});
