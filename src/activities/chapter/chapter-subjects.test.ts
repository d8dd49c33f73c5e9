import { range } from 'd3';
import { expect, test } from 'vitest';
import { type TimedAction, toRecordedActions } from '../../content/scenarios/scenario-builders';
import { act } from '../../content/vocabulary';
import { type AnyRun, MILLISECOND } from '../../engine/sim';
import { createTrace } from '../../engine/trace/trace-operations';
import { LANGUAGES, type Language, loadTexts } from '../../i18n';
import type { Mark } from '../../picture/marks/mark-types';
import { boxAround, boxesOverlap, estimateTextWidth } from '../../picture/primitives/geometry';
import { stagePicture } from '../../picture/stage/stage-picture';
import { mainPathOf } from '../../steps/parts';
import { stepToTakeOver } from '../../steps/step';
import { stillOfStep } from '../../steps/step-stage';
import {
  LAPTOP_STAGE,
  PHONE_STAGE,
  stepsOfChapter,
  stillOfChapter,
  stillsOfSteps,
  wholeStateAt,
  wordsOf,
} from '../../testing/pictures/chapter-films';
import { findFalseCounts } from '../../testing/pictures/find-false-counts';
import { en, facts, verdictOf } from '../../testing/wording';

async function marksAt(address: string, about = {}): Promise<readonly Mark[]> {
  const [chapter, step] = address.split('/');
  return (await stillOfChapter(chapter, step, about)).marks;
}

const card = en.decisionCard;
const [oldConfig, newConfig] = card.halves;

test.each([
  ['reads/index-yes', [card.stillLeader(1), `${card.ofAll(3, 5)}: ${card.majority(true)}`]],
  ['reads/index-note', ['commitIndex = 3']],
  ['reads/index-yes', ['lastApplied = 3']],
  ['reads/cut-few', [card.stillLeader(1), `${card.ofAll(2, 5)}: ${card.majority(false)}`]],
  ['reads/lease-few', [card.stillLeader(1), `${card.ofAll(2, 5)}: ${card.majority(false)}`]],
  ['reads/lease-over', [card.lease(null)]],
  ['reads/old', [card.clientResult('ok', 'milk')]],
  ['reads/off-broken', [`✕ ${card.clientResult('ok', 'milk')}`, card.insteadOf('tea')]],
  ['reads/cut-done', [card.clientResult('ok', 'tea')]],
  ['snapshots/take', [card.snapshot({ index: 6, term: 1 })]],
  ['snapshots/late', [verdictOf(3, facts({ type: 'install' }), 'no', 1)]],
  ['members/joint-half', [oldConfig, card.ofAll(1, 3), card.majority(false)]],
  ['members/joint-half', [newConfig, card.ofAll(2, 3), card.majority(true)]],
  ['members/one-entry', [card.change.add([4])]],
  ['members/slow-behind', [card.round(1)]],
  ['members/slow', ['slow']],
  ['members/wait-second', ['leaving']],
  ['members/early-commit', ['removed']],
  ['members/wait-second', [card.reason({ type: 'changeOpen' }, null)]],
  ['replacing-servers/fails', [card.running, `${card.ofAll(2, 4)}: ${card.majority(false)}`]],
  ['replacing-servers/strangers', [card.variables.titles.configuration, 'S1', 'S1 S2', 'S1 S2 S3']],
  ['staying-calm/never', [card.priority(0)]],
  ['lost-quorum/lacks', [card.lost]],
  ['slow-disks/waits', [card.stuck(true, 4)]],
  ['what-clients-do/numbered', ['+1 #1', '+1 #1']],
  ['what-clients-do/once', [card.skipped]],
  ['consistency-check/step', [card.progress(5, 6, 0)]],
])('%s says %j', async (step, words) => {
  expect(wordsOf(await marksAt(step)).join(' | ')).toContain(words.join(' | '));
});

test('a lease runs out before any follower would vote', async () => {
  const [lease, ...followers] = (await marksAt('reads/leased')).flatMap((mark) =>
    mark.type === 'rim' && mark.key.startsWith('lease') ? mark.fraction : [],
  );
  expect(followers).toHaveLength(4);
  expect(lease).toBeGreaterThan(0);
  expect(lease).toBeLessThan(Math.min(...followers));
});

/** The reads chapter after the reader takes over a step and acts on S1, at every 10 ms of the next half second. */
async function afterActing(stepId: string, language: Language, ...actions: readonly TimedAction[]) {
  const steps = await stepsOfChapter('reads', language);
  const step = steps.find(({ id }) => id === stepId) ?? expect.fail(stepId);
  const { run, time } = stepToTakeOver(steps, step);
  const own = toRecordedActions(...actions).map((one) => ({ ...one, at: time + one.at }));
  const trace = createTrace({ ...run, actions: [...run.actions.filter(({ at }) => at <= time), ...own] } as AnyRun);
  const view = { arrangement: 'ring', without: ['logs'] } as const;
  const options = { size: PHONE_STAGE, texts: (await loadTexts(language)).stage };
  return range(time, time + 500 * MILLISECOND, 10 * MILLISECOND).flatMap(
    (at) => stagePicture({ trace, time: at, view }, null, options).marks,
  );
}

const slowClock = (rate: number): TimedAction => [0, { type: 'setClock', server: 1, rate, offset: 0 }];

test('in the task about leases, only a slow clock makes the lease outlast the election', async () => {
  const isRed = (mark: Mark) => mark.type === 'text' && mark.look === 'fault' && mark.key.startsWith('waits 1');
  expect((await afterActing('lease', 'en')).some(isRed)).toBe(false);
  expect((await afterActing('lease', 'en', slowClock(100_000))).some(isRed)).toBe(true);
});

test.each(LANGUAGES)('in %s, an isolated leader’s lease isn’t cut short on a phone', async (language) => {
  const read: TimedAction = [80, act.read('x', 'lease', { to: 1 })];
  const marks = await afterActing('index-yes', language, slowClock(500_000), read, [170, act.isolate(1)]);
  expect(wordsOf(marks).filter((text) => text.endsWith('…'))).toEqual([]);
});

test('in a partition, the follower that won’t vote is one that the lease depends on', async () => {
  const labeled = (await marksAt('reads/leased')).flatMap(({ key }) => /^waits (\d)/.exec(key)?.[1] ?? []);
  expect([...new Set(labeled)]).toEqual(['1', '3']);
});

test.each([
  ['viewstamped-replication/logs', [2]],
  ['zab/better', [2, 3]],
])('in %s, a server that backs another gets no crown', async (step, crowned) => {
  const servers = (await marksAt(step)).filter((mark) => mark.type === 'server');
  expect(servers.filter(({ look }) => look !== 'follower').map(({ id }) => id)).toEqual(crowned);
});

test('a no-op that a step has shown stays for the rest of its scene', async () => {
  const cellsAt = async (step: string) => (await marksAt(step)).filter(({ type }) => type === 'entry').length;
  expect(await cellsAt('leader-crashes/some-twice')).toBe((await cellsAt('leader-crashes/some-commit')) + 1);
});

test('a reply shows which server sent it, even if the step before it was skipped', async () => {
  const steps = mainPathOf(await stepsOfChapter('reads'));
  const [{ marks }] = await stillsOfSteps(steps, 'en', LAPTOP_STAGE, {}, 'old-told');
  expect(marks.map(({ key }) => key)).toContain('reply 1 from 1');
});

test('a double vote turns red only when it has elected two leaders', async () => {
  const votesAt = async (step: string) =>
    (await wholeStateAt('cluster-size', step, { claim: undefined })).flatMap((mark) =>
      mark.type === 'strip' ? mark.seats.map(({ vote }) => vote) : [],
    );
  expect(await votesAt('first')).not.toContain('twice');
  expect(await votesAt('liar')).toContain('twice');
});

test('on a phone, the label of a log’s last entry keeps clear of the edge', async () => {
  const steps = await stepsOfChapter('members');
  const [inRows, last] = steps.filter(({ id }) => id === 'slow-round' || id === 'slow');
  const step = { ...last, picture: inRows.picture, about: { ...last.about, cells: undefined, catchUp: false } };
  const { stage: texts } = await loadTexts('en');
  const { marks, viewBox } = stagePicture(stillOfStep(step, [inRows, step]), null, { size: PHONE_STAGE, texts });
  const label = marks.find(({ key }) => key.startsWith('change committed'));
  if (label?.type !== 'text') return expect.fail('there is no label');
  expect(viewBox.x + viewBox.width - label.x - estimateTextWidth(label.text, label.font) / 2).toBeGreaterThan(6);
});

test.each(['earlier-terms/d-all', 'tour-2/conflict', 'tour-2/figure-8'])(
  'in %s, deleted entries stay in sight',
  async (step) => {
    const entries = (await marksAt(step)).filter((mark) => mark.type === 'entry');
    const deleted = entries.filter(({ look }) => look === 'deleted' || look === 'lost');
    expect(deleted.length).toBeGreaterThan(0);
    for (const mark of deleted) {
      const covers = entries.filter((other) =>
        boxesOverlap(boxAround(mark, mark.width, mark.height), boxAround(other, other.width, other.height)),
      );
      expect(covers).toEqual([mark]);
      expect(mark.label, mark.key).not.toBe('');
    }
  },
);

test('where deleted entries have no room, they are listed, unless the step is about their server', async () => {
  const marks = await marksAt('repairing-logs/f');
  expect(marks.filter((mark) => mark.type === 'entry' && mark.look === 'deleted' && mark.opacity > 0)).toHaveLength(8);
  expect(wordsOf(await marksAt('repairing-logs/f', { servers: [] }))).toContain('2, 2, 2, 3, 3, 3, 3, 3: deleted');
});

test('only the loss of a committed entry is named as harm', async () => {
  expect(wordsOf(await marksAt('tour-2/figure-8'))).toContain(en.decisionCard.lost);
  expect(wordsOf(await marksAt('tour-2/conflict'))).not.toContain(en.decisionCard.lost);
});

test('the check finds a count that belongs to another entry than the one it stands beside', async () => {
  const marks = await wholeStateAt('members', 'joint-begin', { claim: undefined });
  expect(wordsOf(marks).join(' | ')).toMatch(/old config \| 1 of 3 .* new config \| 0 of 3/);
  expect(findFalseCounts(marks)).toEqual([]);
  const all = (mark: Mark): Mark =>
    mark.type === 'strip' ? { ...mark, seats: mark.seats.map((seat) => ({ ...seat, vote: 'yes' })) } : mark;
  expect(findFalseCounts(marks.map(all))).toEqual(
    [2, 3, 4, 5].map((id) => `S1 counts S${id} for entry 3, which it lacks`),
  );
  const earlier = marks.map((mark) => ({ ...mark, key: mark.key.replace('copies 3', 'copies 2') }));
  expect(findFalseCounts(earlier)).toEqual(['S1 counts entry 2, which is not its last, and does not say so']);
});

test('the serial numbers of a command and its retry are on the same row', async () => {
  const serials = (await marksAt('leader-crashes/some-once')).flatMap((mark) =>
    mark.type === 'text' && mark.text === '#2' ? mark.y : [],
  );
  expect(serials).toEqual([serials[0], serials[0]]);
});

test('a Zab leader that’s syncing its followers shows their epoch', async () => {
  const leaders = (await marksAt('zab/share')).filter((mark) => mark.type === 'server' && mark.look === 'leader');
  expect(leaders).toMatchObject([{ id: 3, termNumber: '2' }]);
});

test('a client is labeled as waiting, unless its reply is on the way', async () => {
  expect(wordsOf(await marksAt('replacing-servers/stuck'))).toContain(card.clientWaits);
  expect(wordsOf(await marksAt('staying-calm/lose'))).toContain(card.clientWaits);
  expect(wordsOf(await marksAt('what-clients-do/lost'))).toContain(card.clientWaits);
  expect(wordsOf(await marksAt('replacing-servers/goes-on'))).not.toContain(card.clientWaits);
});
