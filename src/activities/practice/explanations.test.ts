/** Practice rewords a tour's question but keeps its explanation, so the two can end up disagreeing. */
import { cross, range } from 'd3';
import { expect, test } from 'vitest';
import { PRACTICE_RULES } from '../../content/practice-rules';
import { LANGUAGES, type Language } from '../../i18n';
import { stepsOfLesson } from '../../steps/scenario-steps';
import { expectGolden } from '../../testing/golden';
import { sampleUnlessFull } from '../../testing/seeded-sample';
import { findUnmentionedEvents } from '../../testing/teaching/find-unmentioned-events';
import { type PlayedStep, playedStepsOf } from '../../testing/teaching/played-steps';
import { eventsDuring, listEvents } from '../../testing/teaching/step-events';
import { COMPILED_TOURS } from '../chapter/load-lesson';
import { COURSE_EXERCISES } from '../progress/exercises';
import { loadTurnCase } from './load-case';

type Wordings = readonly [yes: RegExp, no: RegExp];

const VOTE: Wordings = [/you vote yes|你投[给了]/i, /you vote no|you turn \w+ down|你拒绝|不投/i];
const COMMIT: Wordings = [/you commit|你才?提交/i, /you wait|你先等/i];
const ACCEPT: Wordings = [/you accept|you append|你收下/i, /you reject|你拒绝了/i];

/** How an explanation says Yes or No to its rule's shared question, in English or Chinese. */
const ANSWERS: Readonly<Record<string, Wordings>> = {
  'one-vote': VOTE,
  'log-behind': VOTE,
  'last-term': VOTE,
  majority: COMMIT,
  'own-term': COMMIT,
  members: COMMIT,
  'newer-term': ACCEPT,
  check: ACCEPT,
  conflict: [/you delete|你删掉/i, /you keep|不用删/i],
  'disk-first': [/you persist|持久化/i, /right away|马上回复/i],
  retry: [/you apply|你应用/i, /you skip|你跳过/i],
  read: [/you return|你回复/i, /you check first|你先/i],
  snapshot: [/you can replace|你可以/i, /stays in the log|留在了日志/i],
};

const stepsOf = async (language: Language, lesson: string) =>
  stepsOfLesson(await COMPILED_TOURS.load(language, lesson));

async function originalOf(language: Language, turn: string) {
  const [lesson, name] = turn.split('/');
  const steps = await stepsOf(language, lesson);
  const index = steps.findIndex(({ id }) => id === name);
  return steps.slice(index, index + 2);
}

test.each(['en', 'zh-CN'])(
  'in %s, each explanation states the right answer and not the other one',
  async (language) => {
    for (const { id, cases } of PRACTICE_RULES)
      for (const [turn, options] of Object.entries(cases)) {
        const [{ question }, { sentence }] = await originalOf(language, turn);
        const stated = ANSWERS[id].map((wording) => wording.test(sentence.text));
        const advice = `Say ${ANSWERS[id].join(' for Yes or ')} for No, or add your wording to ANSWERS`;
        expect(stated, `${turn}: ${sentence.text}\n${advice}`).toEqual(
          options.map((i) => question?.options[i].correct),
        );
      }
  },
);

test.each(LANGUAGES)('in %s, the questions that no tour asks keep their events and mention them', async (language) => {
  const steps = playedStepsOf(await stepsOf(language, 'practice'));
  expect(steps.flatMap((step) => findUnmentionedEvents(step, language))).toEqual([]);
  expectGolden('events/practice', listEvents(steps));
});

/** Variants 1 to 4 of each question, in every language. */
const VARIANTS = cross(
  COURSE_EXERCISES.filter(({ kind }) => kind === 'turn'),
  cross(LANGUAGES, range(1, 5)),
  (turn, [language, number]) => ({ ...turn, language, number }),
);

/**
 * A step's events, sorted and without server names, because reordering the rows renumbers the servers and reorders
 * simultaneous events.
 */
const outlineOf = (step: PlayedStep): string =>
  eventsDuring(step)
    .map(({ kind, detail }) => `${kind} ${detail.replace(/S\d/, 'a server')}`)
    .sort()
    .join(', ');

test.each(sampleUnlessFull(VARIANTS, 4))(
  'variant $number of $id in $language has the original’s events',
  async (one) => {
    const originals = playedStepsOf(await originalOf(one.language, one.id))
      .slice(1)
      .map(outlineOf);
    for (const outcome of playedStepsOf(await loadTurnCase(one.language, one, one.number)).slice(1)) {
      expect(originals).toContain(outlineOf(outcome));
      expect(findUnmentionedEvents(outcome, one.language)).toEqual([]);
    }
  },
);
