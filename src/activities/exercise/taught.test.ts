/** Checks that a tour's main challenges use only what has been taught by the end of that tour. */
import { describe, expect, test } from 'vitest';
import { challengeInstanceOf, findChallenge } from '../../content/challenges';
import type { SavedAnswers } from '../../content/challenges/challenge-progress';
import { GLOSSARY_TERMS } from '../../content/faq/glossary';
import { allLevelDecisions } from '../../content/levels/judge-decisions';
import type { LevelId } from '../../content/levels/level-ids';
import { findLevel } from '../../content/levels/levels';
import { TOURS } from '../../content/tours/catalog';
import { CHALLENGE_LIST_TEXTS, LEVEL_TEXTS } from '../../i18n';
import { loadAllTextsSync } from '../../i18n/all-texts-eager';
import { stagePicture } from '../../picture/stage/stage-picture';
import type { Step } from '../../steps/step';
import { stillOfStep } from '../../steps/step-stage';
import { outcomeSteps, questionStep } from '../challenge/challenge-steps';
import { createChallengeTextFormatter } from '../challenge/challenge-text-formatter';
import { loadChallenge } from '../challenge/load-challenge';
import { decisionAnswerText, decisionPromptContent, undrawnFactsOf } from '../level/decision-texts';
import { clusterStep, decisionStep } from '../level/level-steps';
import { variantToPractice } from '../progress/self-test';

const texts = loadAllTextsSync('en');

/** Patterns for the glossary terms that can't be found by searching for their IDs. */
const FORMS: Readonly<Record<string, string>> = {
  'no-op': 'no-op|empty entr',
  index: 'index|entry\\s\\d',
  'voted-for': 'votedFor',
};
const IN_NO_TOUR = ['lease', 'pre-vote', 'check-quorum'];

/** The terms in a text that aren't taught until after this tour, if at all. */
function untaughtIn(text: string, tour: string): string[] {
  const place = (id: string) => TOURS.findIndex((one) => one.id === id);
  const later = Object.keys(GLOSSARY_TERMS).filter((term) => place(GLOSSARY_TERMS[term].chapter) > place(tour));
  return [...later, ...IN_NO_TOUR].filter((term) =>
    new RegExp(`\\b(${FORMS[term] ?? term.replaceAll('-', '[- ]?')})`, 'i').test(text),
  );
}

function wordsDrawnIn(steps: readonly Step[]): string[] {
  const options = { size: { width: 1200, height: 500 }, texts: texts.stage };
  return steps
    .flatMap((step) => stagePicture(stillOfStep(step, steps), null, options).marks)
    .flatMap((mark) =>
      mark.type === 'text' ? mark.text : mark.type === 'entry' ? mark.label : mark.type === 'pill' ? mark.lines : [],
    );
}

/**
 * The question, choices, and explanation of a challenge's first three practice variants, and the text in their
 * pictures.
 */
async function wordsOfChallenge(id: string): Promise<string> {
  const entry = findChallenge(id);
  if (entry === null) throw new Error(`there is no challenge ${id}`);
  const { challenge, words } = await loadChallenge(entry, 'en');
  const contents = await CHALLENGE_LIST_TEXTS.load('en');
  const answers: Record<string, SavedAnswers[string]> = {};
  return Array.from({ length: 3 }, () => {
    const variant = variantToPractice(id, answers);
    answers[`${id}.${variant}`] = { right: true, confidence: 'fair', times: 1 };
    const situation = challengeInstanceOf(challenge, variant);
    const posed = { ...challenge, situation };
    const wording = createChallengeTextFormatter(situation, words, contents, texts);
    return [
      wording.question,
      ...situation.parts.flatMap((part) => [wording.part(part), ...part.choices.map(wording.choice)]),
      wording.fill(words.why[situation.outcome]),
      ...wordsDrawnIn([questionStep(posed), outcomeSteps(posed, situation.play)[1]]),
    ].join('\n');
  }).join('\n');
}

async function wordsOfLevel(id: LevelId): Promise<string> {
  const level = findLevel(id);
  if (level === null) throw new Error(`there is no level ${id}`);
  const words = await LEVEL_TEXTS.load('en');
  const decisions = allLevelDecisions(level);
  const steps = [
    ...decisions.map((due) => decisionStep(level, level.run, due)),
    clusterStep(level, level.run, level.until),
  ];
  return [
    words.goals[id],
    words.learnt[id],
    ...decisions.flatMap((due) => [
      decisionPromptContent(due, words, texts).question,
      ...undrawnFactsOf(due, words),
      ...due.choices.map((choice) => decisionAnswerText(due, choice, words)),
    ]),
    ...wordsDrawnIn(steps),
  ].join('\n');
}

/** The challenges and levels that were made for the readers of each tour. */
const TOUR_EXERCISES: Readonly<Record<string, { challenges: readonly string[]; levels: readonly LevelId[] }>> = {
  tour: { challenges: ['first-candidate', 'whose-answer', 'healing'], levels: ['first-vote', 'own-election'] },
  'tour-2': { challenges: ['wrong-next-index', 'long-log', 'figure-8'], levels: ['conflicting-entries', 'stale-log'] },
  'tour-3': {
    challenges: ['twice', 'stale-read', 'safe-read', 'slow-votes', 'snapshot-gap', 'joint-majority'],
    levels: [],
  },
};

describe.each(TOURS)('$id', ({ id: tour }) => {
  const { challenges, levels } = TOUR_EXERCISES[tour];
  test('teaches all that its exercises say and draw', async () => {
    for (const id of challenges) expect(untaughtIn(await wordsOfChallenge(id), tour), id).toEqual([]);
    for (const id of levels) expect(untaughtIn(await wordsOfLevel(id), tour), id).toEqual([]);
  });
});

test('the check notices a word in a sentence, and an entry in a picture', async () => {
  expect(untaughtIn(await wordsOfChallenge('wrong-next-index'), 'tour')).toContain('next-index');
  expect(untaughtIn(await wordsOfLevel('stale-log'), 'tour')).toContain('no-op');
});
