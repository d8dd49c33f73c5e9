import { describe, expect, test } from 'vitest';
import {
  type JudgedLevelDecision,
  judgedLevelDecisions,
  type LevelAnswers,
  nextPendingLevelDecision,
  withLevelAnswer,
} from '../../content/levels/judge-decisions';
import { LEVELS } from '../../content/levels/levels';
import { consequenceOfMistake } from '../../content/levels/mistake-consequences';
import { EXPLANATION_TEXTS, LANGUAGES, LEVEL_TEXTS } from '../../i18n';
import { loadAllTextsSync } from '../../i18n/all-texts-eager';
import { en, exactly } from '../../testing/wording';
import {
  decisionAnswerText,
  decisionPromptContent,
  decisionReasonText,
  judgedDecisionText,
  mistakeConsequenceText,
} from './decision-texts';

/** Longer sentences would not fit beside the stage. */
const MOST = 170;

describe.each(LANGUAGES)('%s', (language) => {
  test.each(LEVELS)('$id has words for every question, answer and mistake', async (level) => {
    const words = await LEVEL_TEXTS.load(language);
    const why = await EXPLANATION_TEXTS.load(language);
    const texts = loadAllTextsSync(language);
    const said: string[] = [words.titles[level.id], words.goals[level.id], words.learnt[level.id]];
    for (let answers: LevelAnswers = []; ;) {
      const due = nextPendingLevelDecision(level, answers);
      if (due === null) break;
      const { question, head, rows, note } = decisionPromptContent(due, words, texts);
      const choices = due.choices.map((choice) => decisionAnswerText(due, choice, words));
      expect(new Set(choices).size).toBe(choices.length);
      said.push(question, ...(head ?? []).slice(1), ...rows.flatMap(([name]) => name), ...choices);
      if (note !== null) said.push(note);
      for (const choice of due.choices) {
        const after = withLevelAnswer(answers, due, choice);
        const made = judgedLevelDecisions(level, after)[answers.length];
        said.push(judgedDecisionText(made, words), decisionReasonText(made, words, why));
        if (!made.isRight) said.push(mistakeConsequenceText(consequenceOfMistake(level, after), made, words));
      }
      answers = withLevelAnswer(answers, due, due.raftAnswer.answer);
    }
    for (const text of said) {
      expect(text).toBeTruthy();
      expect(text).not.toMatch(/undefined|null|NaN/);
      expect(text.length, text).toBeLessThanOrEqual(MOST);
    }
  });

  test('a leader reads who has confirmed an entry, which more servers may store', async () => {
    const level = LEVELS.find(({ id }) => id === 'commit');
    const due = level && nextPendingLevelDecision(level, []);
    const asked = due && decisionPromptContent(due, await LEVEL_TEXTS.load(language), loadAllTextsSync(language));
    expect(asked?.head?.at(-1)).toMatch(language === 'zh-CN' ? /确认/ : exactly(en.levels.facts.confirmed));
  });

  test('whoever waits after a split vote hears why not', async () => {
    const due = { raftAnswer: { rule: 'electAgain' }, server: { configuration: { next: null } } };
    const made = { due, answer: false, isRight: false } as unknown as JudgedLevelDecision;
    const why = await EXPLANATION_TEXTS.load(language);
    expect(decisionReasonText(made, await LEVEL_TEXTS.load(language), why)).toBe(why.rules.electAgain.neutral);
  });
});
