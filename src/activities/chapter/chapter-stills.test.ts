import { groups } from 'd3';
import { expect, test } from 'vitest';
import {
  PHONE_STAGE,
  stillOfChapter,
  stillsOfChapter,
  wholeStateAt,
  wordsOf,
} from '../../testing/pictures/chapter-films';
import { findHiddenLabels } from '../../testing/pictures/find-covered-marks';
import { findMiscounts } from '../../testing/pictures/find-miscounts';
import { en, verdictOf } from '../../testing/wording';

const card = en.decisionCard;

const marksAt = async (...step: Parameters<typeof stillOfChapter>) => (await stillOfChapter(...step)).marks;
const wordsAt = async (chapter: string, step: string) => wordsOf(await marksAt(chapter, step));

test('a step draws its claim in place of the latest verdict', async () => {
  expect(await wordsAt('election-restriction', 'wins')).toEqual(
    expect.arrayContaining([card.hold(card.entries(3, 3)), card.votedFor(3), card.inBothMajorities([2, 3])]),
  );
  const compared = await marksAt('earlier-terms', 'd', { claim: { type: 'lastEntries', server: 5, others: [2] } });
  expect(wordsOf(compared)).toContain(card.comparison(5, 2, 'term', '3 > 2'));
  const few = (await wordsAt('partition', 'few')).join(' | ');
  expect(few).toContain(`${card.ofAll(2, 5)} | ${card.majority(false)}`);
  expect(few).not.toMatch(/stores/);
});

test('a committed entry is solid everywhere, and the bars show which servers know that', async () => {
  const barsAt = async (step: string) =>
    (await marksAt('log-replication', step)).flatMap((mark) => (mark.type === 'commitBar' ? mark.to : [])).sort();
  const marks = await marksAt('log-replication', 'learn');
  expect(marks.flatMap((mark) => (mark.type === 'entry' && mark.cell ? mark.solid : []))).toEqual(Array(10).fill(1));
  expect(await barsAt('learn')).toEqual([1, 1, 1, 2, 2]);
  expect(wordsOf(marks).filter((text) => text === 'commitIndex = 1')).toHaveLength(3);
  expect(new Set(await barsAt('same')).size).toBe(1);
});

/** The text on each message between servers, sorted so that unlabeled messages come first. */
async function messagesAt(chapter: string, step: string, about = {}): Promise<string[]> {
  const parts = (await marksAt(chapter, step, about)).filter(
    ({ key, type }) => /^(message|carried|check) /.test(key) && type !== 'box',
  );
  const messages = groups(parts, ({ key }) => key.split(' ')[1]);
  return messages.map(([, marks]) => wordsOf(marks).join(', ')).sort();
}

/** The texts of a broadcast in which only one of the four messages is labeled. */
const toFour = (words: string) => ['', '', '', words];

test('in rows, an entry travels to each follower over its column, after the check', async () => {
  expect(await messagesAt('log-replication', 'send')).toEqual([
    `${card.asks(en.stage.chip(1))}, x←1`,
    'x←1',
    'x←1',
    'x←1',
  ]);
  const marks = await marksAt('log-replication', 'send');
  const columns = marks.flatMap(({ key, x }) => (key === 'index 2' || key.startsWith('carried') ? Math.round(x) : []));
  expect(new Set(columns).size).toBe(1);
  expect(await messagesAt('log-replication', 'tell')).toEqual(toFour(`${card.isHeartbeat}, ${en.stage.commit(2)}`));
});

const LABELS = { ...card.messageLabels, ...en.protocolStage.messageLabels };
const labelOf = (kind: string, ...numbers: number[]) => LABELS[kind](numbers).join(', ');

test.each([
  ['two-phase-commit', 'ask', toFour(`${labelOf('canCommit')}, x=5`)],
  ['paxos', 'report', ['', '', `${labelOf('promiseWith', 25, 11)}, x=5`]],
  ['paxos', 'adopt', toFour(`${labelOf('accept')}, x=5`)],
  ['zab', 'share', [`${labelOf('history')}, x=5`]],
  ['viewstamped-replication', 'logs', ['', `${labelOf('logForView', 1)}, x=5`]],
  ['staying-calm', 'would', toFour(labelOf('preVote', 5, 2))],
  ['staying-calm', 'begin', [labelOf('timeoutNow')]],
])('the messages of %s/%s say what they ask or carry', async (chapter, stepId, said) => {
  expect(await messagesAt(chapter, stepId)).toEqual(said);
});

test.each([
  ['en', card.change.joint()],
  ['zh-CN', '新+旧'],
] as const)('in %s, a joint entry keeps its words on a phone', async (language, label) => {
  const stills = await stillsOfChapter('members', language, PHONE_STAGE);
  const { marks = [] } = stills.find(({ id }) => id === 'joint-half') ?? {};
  expect(marks.find((mark) => mark.type === 'entry' && mark.cell === '1 3')).toMatchObject({ label });
});

test.each([
  ['zab', 'meanwhile'],
  ['viewstamped-replication', 'told'],
  ['members', 'jump-entry'],
  ['tour', 'asks'],
])('on a phone, %s/%s hides no word', async (chapter, stepId) => {
  const { marks } = await stillOfChapter(chapter, stepId, {}, PHONE_STAGE);
  expect(findHiddenLabels(marks)).toEqual([]);
});

test('the check of hidden words notices a message on a server, and a caption that is cut short', async () => {
  const { marks, layout } = await stillOfChapter('paxos', 'prepare');
  const { x, y } = layout.seats[1];
  const spoilt = marks.map((mark) =>
    mark.type === 'pill' ? { ...mark, x, y } : mark.key === 'state 1' ? { ...mark, text: 'asks…' } : mark,
  );
  expect(findHiddenLabels(spoilt)).toEqual(['a message hides server 2', '"asks…" is cut short']);
});

test('a client stands on the side of the server that it asks', async () => {
  const { layout, cuts } = await stillOfChapter('partition', 'asks-too');
  expect(layout.clients.map(({ y }) => y < cuts[0].a.y)).toEqual([true, false]);
});

test.each([
  ['paxos', 'rivals', []],
  ['repairing-logs', 'refused', []],
  ['election-restriction', 'result', ['tally 1 votes']],
])('at %s/%s, no tally of an earlier round is left', async (chapter, stepId, tallies) => {
  const marks = await marksAt(chapter, stepId);
  expect(marks.flatMap(({ type, key }) => (type === 'strip' ? key.split(' @')[0] : []))).toEqual(tallies);
});

test.each([
  ['zab', 'crash', 1],
  ['zab', 'alone', 0],
  ['viewstamped-replication', 'in-memory', 0],
  ['viewstamped-replication', 'crash', 1],
  ['viewstamped-replication', 'logs', 1],
  ['two-phase-commit', 'crash', 0],
])('at %s/%s, every copy of the write has solid %i', async (chapter, stepId, solid) => {
  const marks = await wholeStateAt(chapter, stepId);
  const entries = marks.filter((mark) => mark.type === 'entry');
  expect(new Set(entries.filter(({ label }) => label === 'x=5').map((entry) => entry.solid))).toEqual(new Set([solid]));
});

test.each([
  ['staying-calm', 'hold', verdictOf(1, { type: 'redirect', leader: null })],
  ['staying-calm', 'abandon', verdictOf(1, { type: 'handOver', heir: null })],
  ['staying-calm', 'never', verdictOf(5, { type: 'abstain' })],
  ['two-phase-commit', 'torn', verdictOf(4, { type: 'transaction' }, 'no')],
])('the verdict at %s/%s is its subject: %s', async (chapter, stepId, verdict) => {
  expect((await wordsAt(chapter, stepId)).join(' ')).toContain(verdict);
});

test.each(['leader-crashes/some-twice', 'reads/lease', 'members/joint-half', 'staying-calm/deposed'])(
  '%s has no timer, commit bar, old vote, or verdict, because it isn’t about them',
  async (address) => {
    const [chapter, stepId] = address.split('/');
    const marks = await marksAt(chapter, stepId);
    expect(marks.filter(({ key }) => /^(timer|commit|verdict)/.test(key)).map(({ key }) => key)).toEqual([]);
    expect(wordsOf(marks).join()).not.toContain('voted');
  },
);

test('entries that depose a leader do not bounce off it', async () => {
  expect(await messagesAt('partition', 'refuse')).toContain(card.newerTerm(2));
  expect(await messagesAt('partition', 'gone')).not.toContain(`${card.noop}, x←9`);
});

test('a request that is sent again says so', async () => {
  expect(await messagesAt('partition', 'many', { messages: true })).toContain(card.again('x←7'));
});

test('what a crashed leader had committed stays solid', async () => {
  const still = (await stillsOfChapter('earlier-terms', 'en')).find(({ id }) => id === 'e-safe');
  const solid = still?.marks.flatMap((mark) =>
    mark.type === 'entry' && mark.cell?.endsWith(' 2') ? `${mark.cell}: ${mark.solid}` : [],
  );
  expect(solid).toEqual(['1 2: 1', '2 2: 1', '3 2: 1', '5 2: 0']);
});

test('a step rests without the messages that it is not about', async () => {
  const isBetweenServers = (words: string) => words !== card.clientResult('ok', null);
  expect((await messagesAt('log-replication', 'commit')).filter(isBetweenServers)).toHaveLength(0);
  expect((await messagesAt('log-replication', 'commit', { messages: true })).filter(isBetweenServers)).toHaveLength(2);
  expect(await messagesAt('earlier-terms', 'd-gone')).toEqual([]);
});

test('several groups stand side by side, each with its leader and its own keys', async () => {
  const still = (await stillsOfChapter('many-groups', 'en')).find(({ id }) => id === 'spread');
  const leaders = still?.marks.flatMap((mark) => (mark.type === 'server' && mark.look === 'leader' ? mark.name : []));
  expect(leaders).toEqual(['S1', 'S2', 'S4']);
  expect(await wordsAt('many-groups', 'spread')).toEqual(expect.arrayContaining(['keys a/…', 'keys b/…']));
});

test('a side that lies between the servers of another is seated apart, behind one cut', async () => {
  const { layout, cuts } = await stillOfChapter('cluster-size', 'forgotten');
  expect(layout.seating).toEqual([1, 3, 2]);
  expect(cuts).toHaveLength(1);
});

test('what a leader committed as it removed itself stays solid', async () => {
  const { marks = [] } = (await stillsOfChapter('tour-3', 'en')).find(({ id }) => id === 'end') ?? {};
  expect(marks.find((mark) => mark.type === 'entry' && mark.cell === '3 2')).toMatchObject({ solid: 1 });
});

test('the check of sentences notices a wrong count', async () => {
  const { sentence, marks } = await stillOfChapter('log-replication', 'commit');
  expect(findMiscounts(sentence, 'en', marks)).toEqual([]);
  const wrong = 'That makes it five. S1 knows of two copies, two of five, and needs four.';
  expect(findMiscounts(wrong, 'en', marks)).toHaveLength(4);
  expect(findMiscounts('已有两份，是五个节点中的两个，需要四个。', 'zh-CN', marks)).toHaveLength(3);
});

test('a step about a denied vote draws the refusal and its reason', async () => {
  const { marks } = await stillOfChapter('replacing-servers', 'behind');
  const verdict = marks.flatMap((mark) => (mark.type === 'text' && mark.key.startsWith('verdict') ? mark.text : []));
  expect(verdict.join(' ')).toMatch(/S2.*S3.*log/);
});

test.each([
  ['only-one', '对手需要的票'],
  ['confirm', '已确认收到茶'],
  ['refused', 'S3 的日志到条目 1，我的到条目 2'],
  ['refused', '（你）'],
])('on a phone, the Chinese tour’s step %s has the whole label “%s”', async (stepId, label) => {
  const [{ marks }] = await stillsOfChapter('tour', 'zh-CN', PHONE_STAGE, {}, stepId);
  expect(marks.flatMap((mark) => (mark.type === 'text' ? mark.text : []))).toContain(label);
});

test.each(['vote', 'better'])('zab/%s shows the histories that the servers compare', async (step) => {
  expect((await wordsAt('zab', step)).filter((text) => text === 'x=5')).toHaveLength(4);
});
