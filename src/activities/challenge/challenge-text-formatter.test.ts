import { expect, test } from 'vitest';
import { CHALLENGES, challengeInstanceOf } from '../../content/challenges';
import { actionsOfType } from '../../engine/trace/actions-of-type';
import { frameAt } from '../../engine/trace/frame-at';
import { createTrace } from '../../engine/trace/trace-operations';
import { CHALLENGE_LIST_TEXTS, loadChallengeTexts } from '../../i18n';
import { loadAllTextsSync } from '../../i18n/all-texts-eager';
import { ANY, en, endingWith, matching, startingWith } from '../../testing/wording';
import { createChallengeTextFormatter, firstSentenceOf } from './challenge-text-formatter';

test.each([
  ['all-at-once', 'en', startingWith(`${en.challenges.topics['viewstamped-replication']}: `)],
  ['who-leads', 'zh-CN', /^ZAB：/],
  ['short-log', 'en', startingWith(en.electionsChallenges['short-log'].ask.ask.replace('{leader}', `S${ANY}`))],
])('the question %s in %s names its protocol unless that is Raft', async (id, language, beginning) => {
  const [entry] = CHALLENGES.filter((one) => one.id === id);
  const situation = challengeInstanceOf(await entry.load(), 1);
  const words = (await loadChallengeTexts(language, entry.topic))[id];
  const contents = await CHALLENGE_LIST_TEXTS.load(language);
  expect(createChallengeTextFormatter(situation, words, contents, loadAllTextsSync(language)).question).toMatch(
    beginning,
  );
});

const { lease, leaseEarly, expiredEarly } = en.partitionsChallenges['stale-read'].ask;

test.each([
  ['silent-leader', 1, endingWith(en.challenges.conditions.noNoop)],
  ['silent-leader', 2, endingWith(en.commitsChallenges['silent-leader'].ask.noop)],
  ['everybody-off', 2, endingWith(en.challenges.conditions.noNoop)],
  ['stale-read', 4, endingWith(lease)],
  ['stale-read', 95, endingWith(leaseEarly)],
  ['stale-read', 90, endingWith(expiredEarly)],
  ['near-tie', 1, matching(en.challenges.conditions.luck)],
  ['deposed-leader', 1, matching(en.commitsChallenges['deposed-leader'].ask.ask.replace('{replies}', '2'))],
])('%s.%i states what the answer depends on', async (id, variant, stated) => {
  const [entry] = CHALLENGES.filter((one) => one.id === id);
  const situation = challengeInstanceOf(await entry.load(), variant);
  const words = (await loadChallengeTexts('en', entry.topic))[id];
  const contents = await CHALLENGE_LIST_TEXTS.load('en');
  expect(createChallengeTextFormatter(situation, words, contents, loadAllTextsSync('en')).question).toMatch(stated);
});

test.each([
  ['It took 1.5 s. S2 won. S3 lost.', 'It took 1.5 s.'],
  ['S2 当选。S3 落选。', 'S2 当选。'],
  ['S2 won.', 'S2 won.'],
])('the first sentence of "%s" is "%s"', (text, first) => {
  expect(firstSentenceOf(text)).toBe(first);
});

test.each(CHALLENGES)('$id says so if a server that’s drawn crashed is going to restart', async (entry) => {
  const words = (await loadChallengeTexts('en', entry.topic))[entry.id];
  const contents = await CHALLENGE_LIST_TEXTS.load('en');
  for (const variant of [1, 2, 3]) {
    const situation = challengeInstanceOf(await entry.load(), variant);
    const { run, instant, play } = situation;
    const restarting = actionsOfType(play.run, 'restart').filter(({ at }) => instant < at && at <= play.until);
    const isDown = (id: number) => frameAt(createTrace(run), instant).servers[id - 1].status === 'crashed';
    if (!restarting.some(({ action }) => isDown(action.server))) continue;
    const { question, part } = createChallengeTextFormatter(situation, words, contents, loadAllTextsSync('en'));
    expect([question, ...situation.parts.map(part)].join()).toMatch(/restart/);
  }
});
