/** On a phone, a test question's pictures show what the question and its answer rely on, in the tours' notation. */
import { range } from 'd3';
import { describe, expect, test } from 'vitest';
import { challengeInstanceOf, findChallenge } from '../../content/challenges';
import { slowVotesChallenge } from '../../content/challenges/kinds/remedies';
import { CORE_CHALLENGE_IDS } from '../../content/core-topics';
import { frameAt } from '../../engine/trace/frame-at';
import { createTrace } from '../../engine/trace/trace-operations';
import { CHALLENGE_LIST_TEXTS } from '../../i18n';
import { loadAllTextsSync } from '../../i18n/all-texts-eager';
import type { Mark } from '../../picture/marks/mark-types';
import { recentHistory } from '../../picture/stage/scene/recent-history';
import { stagePicture } from '../../picture/stage/stage-picture';
import { stillOfStep, traceOfStep } from '../../steps/step-stage';
import { wordsOf } from '../../testing/pictures/chapter-films';
import { runsOf } from '../../testing/seeded-sample';
import { selfTest } from '../progress/self-test';
import { outcomeSteps, questionStep } from './challenge-steps';
import { createChallengeTextFormatter, wordsOfValues } from './challenge-text-formatter';
import { loadChallenge } from './load-challenge';

const texts = loadAllTextsSync('en');
const contents = await CHALLENGE_LIST_TEXTS.load('en');
const SIZE = { width: 390, height: 380 };

/** These ask about a table of logs, which replaces the stage. */
const WITHOUT_STAGE = ['legal-logs', 'possible-followers'];

interface Shown {
  readonly text: string;
  readonly marks: readonly Mark[];
}

async function questionAndAnswerOf(id: string, variant: number): Promise<readonly [Shown, Shown]> {
  const { challenge, words } = await loadChallenge(findChallenge(id) ?? expect.fail(id), 'en');
  const situation = challengeInstanceOf(challenge, variant);
  const posed = { ...challenge, situation };
  const steps = [questionStep(posed), outcomeSteps(posed, situation.play)[1]];
  const values = wordsOfValues(steps[0], contents);
  const wording = createChallengeTextFormatter(situation, words, contents, texts, values);
  const [asked, answered] = steps.map((step) => {
    const still = stillOfStep(step, steps);
    const view = { ...still.view, words: values };
    return stagePicture({ ...still, view }, null, { size: SIZE, texts: texts.stage }).marks;
  });
  const parts = situation.parts.flatMap((part) => [wording.part(part), ...part.choices.map(wording.choice)]);
  return [
    { text: [wording.question, ...parts].join(' | '), marks: asked },
    { text: wording.fill(words.why[situation.outcome]), marks: answered },
  ];
}

const KEY_NOTATION = /\b[xyz]\b/;
const PARTITION = /network splits|partition|cut off|\bsides?\b/;
const IN_FLIGHT = /in flight|delayed request that|before any vote gets back/;

/** @param earlier the question's picture, which the reader has also seen by the time of the answer */
function gapsIn({ text, marks }: Shown, earlier: readonly Mark[] = []): string[] {
  const drawn = wordsOf(marks).join(' | ');
  const servers = marks.flatMap((mark) => (mark.type === 'server' ? mark.name : []));
  const seen = [...earlier, ...marks];
  // A wrong choice may name a word that isn't in the cluster.
  const quoted = text.split(' | ')[0].match(/(?<=“)[^”]+/g) ?? [];
  return [
    KEY_NOTATION.test(`${text} ${drawn}`) && 'uses keys, which no tour teaches',
    drawn.includes(texts.stage.standing.spare) && 'shows a spare',
    PARTITION.test(text) && !seen.some(({ key }) => key.startsWith('cut')) && 'draws no partition',
    marks.some(({ key }) => key.startsWith('link')) &&
      earlier.length === 0 &&
      !/link|reach|cut/.test(text) &&
      'has an unexplained broken link',
    IN_FLIGHT.test(text) && !marks.some(({ flight }) => flight !== undefined) && 'draws no message',
    ...(text.match(/S\d/g) ?? []).map((name) => !servers.includes(name) && `doesn’t draw ${name}`),
    ...quoted.map((word) => !wordsOf(seen).join().includes(word) && `doesn’t draw “${word}”`),
  ].flatMap((gap) => (gap ? `${gap}: ${text} [${drawn}]` : []));
}

describe.each(CORE_CHALLENGE_IDS.filter((id) => !WITHOUT_STAGE.includes(id)))('%s', (id) => {
  const inFirstTest = selfTest(0, {}).flatMap((item) => (item.id === id ? item.variant : []));
  test.each([...inFirstTest, ...range(1, runsOf(8) + 1)])('variant %i has no gaps', async (variant) => {
    const [question, answer] = await questionAndAnswerOf(id, variant);
    expect([...gapsIn(question), ...gapsIn(answer, question.marks)]).toEqual([]);
    const [before, after] = [question, answer].map(({ marks }) => marks.some(({ key }) => key.startsWith('cut')));
    if (before && !after) expect(question.text).toContain('heals');
  });
});

test.each([
  ['four-or-five', 99, '3 of 6'],
  ['first-candidate', 98, '1 of 5'],
  ['figure-8', 98, '2 of 5'],
  ['safe-read', 99, '3 of 5'],
  ['joint-majority', 99, '2 of 3'],
])('the answer to %s.%i shows the tally that decides it', async (id, variant, tally) => {
  const [, { marks }] = await questionAndAnswerOf(id, variant);
  expect(wordsOf(marks).join(' | ')).toContain(tally);
});

test.each([
  ['long-log', 98, 'vote', 1],
  ['healing', 98, 'pie', 3],
  ['figure-8', 97, 'cake', 4],
  ['slow-votes', 99, 'times out', 1],
])('the answer to %s.%i shows “%s” %i times, and no tally', async (id, variant, label, count) => {
  const [, { marks }] = await questionAndAnswerOf(id, variant);
  expect(wordsOf(marks).filter((words) => words.includes(label))).toHaveLength(count);
  expect(wordsOf(marks).join(' | ')).not.toMatch(/\d of \d/);
});

test.each([58, 94])('joint-majority.%i names the side with a majority, despite split votes', async (variant) => {
  const [, { text }] = await questionAndAnswerOf('joint-majority', variant);
  expect(text).toContain('Only S1, S2, and S4 can commit');
});

test.each(range(1, 4))('figure-8.%i tells the future only after it has asked about the present', async (variant) => {
  const [{ text }] = await questionAndAnswerOf('figure-8', variant);
  expect(text.split(' | ').slice(0, 2).join()).not.toContain('crashes');
  expect(text).toContain('crashes');
});

test.each([
  [99, 'RequestVote'],
  [97, 'RequestVoteResponse'],
])('the answer to slow-votes.%i shows just the two late messages, each a %s', (variant, type) => {
  const situation = challengeInstanceOf(slowVotesChallenge, variant);
  const [, step] = outcomeSteps({ ...slowVotesChallenge, situation }, situation.play);
  const { marks } = stagePicture(stillOfStep(step, [step]), null, { size: SIZE, texts: texts.stage });
  const drawn = recentHistory(traceOfStep(step), step.time).journeys.filter(({ flight }) =>
    marks.some((mark) => mark.flight === flight.key),
  );
  expect(drawn.map(({ flight }) => flight.packet)).toMatchObject(Array(2).fill({ type, term: 1 }));
});

test.each(['same-number', 'twice'])('in the answer to %s, every running server holds the final value', async (id) => {
  const { challenge } = await loadChallenge(findChallenge(id) ?? expect.fail(id), 'en');
  for (const variant of range(1, runsOf(8) + 1)) {
    const { run, play, parts } = challengeInstanceOf(challenge, variant);
    const right = parts[0].choices[parts[0].answer[0]];
    const running = frameAt(createTrace(run), play.until).servers.filter(({ status }) => status === 'up');
    const held = new Set(running.map(({ values }) => `x=${values.get('x')}`));
    expect([...held]).toEqual(['text' in right ? right.text : `x=${'value' in right && right.value}`]);
  }
});

test.each(['twice', 'stale-read'])('the next test has another answer to %s', async (id) => {
  const { challenge } = await loadChallenge(findChallenge(id) ?? expect.fail(id), 'en');
  const answers = range(12).map((number) => {
    const [{ variant }] = selfTest(number, {}).filter((item) => item.id === id);
    const [{ choices, answer }] = challengeInstanceOf(challenge, variant).parts;
    return JSON.stringify(choices[answer[0]]);
  });
  expect(answers.filter((answer, i) => answer === answers[i - 1])).toEqual([]);
});

test('the check notices each kind of gap', () => {
  const text = 'S1 is cut off while x←1 and “tea” are in flight.';
  expect(gapsIn({ text, marks: [] })).toHaveLength(5);
});

test.each([1, 2, 3])('variant %i of minority-leader shows no earlier write as done', async (variant) => {
  const challenge = (await findChallenge('minority-leader')?.load()) ?? expect.fail();
  const step = questionStep({ ...challenge, situation: challengeInstanceOf(challenge, variant) });
  const { marks } = stagePicture(stillOfStep(step, [step]), null, { size: SIZE, texts: texts.stage });
  const said = marks.flatMap((mark) => (mark.type === 'text' ? mark.text : []));
  expect(said).toContain(`${texts.stage.verdicts.client} 1`);
  expect(said.join()).not.toContain('✓');
});
