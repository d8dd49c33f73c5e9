/** Generates a variation (a "case") of a tour question or a puzzle, for when it comes up again in practice. */
import { ruleOfExercise } from '../../content/practice-rules';
import { findPuzzle } from '../../content/puzzles';
import { type Puzzle, puzzleOfText } from '../../engine/board';
import { compileLesson } from '../../engine/scenario-text';
import { joinExcerpts } from '../../engine/scenario-text/excerpt';
import { type Language, PROGRESS_TEXTS, PUZZLE_TEXTS } from '../../i18n';
import { stepsOfLesson } from '../../steps/scenario-steps';
import { plainSentence, type Step } from '../../steps/step';
import { COMPILED_TOURS } from '../chapter/load-lesson';
import type { CourseExercise } from '../progress/exercises';
import { otherCaseOf } from './other-case';

/**
 * Loads a variation of a tour question, along with its answer.
 * @param number which variation, starting at 1
 */
export async function loadTurnCase(language: Language, { id, key }: CourseExercise, number: number) {
  const [textId, stepId] = id.split('/');
  const [{ text, scenes }, words] = await Promise.all([
    COMPILED_TOURS.load(language, textId),
    PROGRESS_TEXTS.load(language),
  ]);
  const all = scenes.flatMap(({ steps }) => steps);
  const index = all.findIndex(({ name }) => name === stepId);
  const steps = all.slice(index, index + 2).map(({ line }) => line);
  const lesson = compileLesson(otherCaseOf(joinExcerpts(stepId, [{ text, steps }]), number, language));
  if (!lesson.ok) throw new Error(`Line ${lesson.error.line} of case ${number} of ${id} is faulty.`);
  const [asked, answer] = stepsOfLesson(lesson.value, { hasHues: true })
    .slice(-2)
    .map((step): Step => ({ ...step, invites: undefined, usualWord: undefined }));
  const rule = ruleOfExercise(key);
  const options = rule?.cases[id];
  const shared = rule && words.cases[rule.id];
  return [options && shared ? inSharedWords(asked, options, shared, words.yesAndNo) : asked, answer];
}

/**
 * Rewrites a question in the Yes/No wording shared by the practice questions for its rule. `chosen` holds the indexes
 * of the original options that become Yes and No.
 */
function inSharedWords(
  step: Step,
  chosen: readonly number[],
  [says, asks]: readonly string[],
  labels: readonly string[],
): Step {
  const { options = [], turn } = step.question ?? {};
  const detours = chosen.flatMap((option, i) => (turn?.detours[option] ? [[i, turn.detours[option]]] : []));
  return {
    ...step,
    sentence: plainSentence(says),
    question: {
      sentence: plainSentence(asks),
      options: chosen.map((option, i) => ({ ...plainSentence(labels[i]), correct: options[option].correct })),
      turn: { detours: Object.fromEntries(detours) },
    },
  };
}

/** @param number which variation, starting at 1 */
export async function loadPuzzleCase(language: Language, { id }: CourseExercise, number: number): Promise<Puzzle> {
  const entry = findPuzzle(id);
  const text = entry && (await PUZZLE_TEXTS.load(language))[entry.id];
  const puzzle = text && puzzleOfText(otherCaseOf(text, number, language), language);
  if (!puzzle) throw new Error(`Case ${number} of the puzzle ${id} is faulty.`);
  return puzzle;
}
