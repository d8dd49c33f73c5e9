/** Makes the case in which a turn or a puzzle returns. */
import { findPuzzle } from '../../content/puzzles';
import type { Puzzle } from '../../engine/board';
import { compileLesson } from '../../engine/scenario-text';
import { joinExcerpts } from '../../engine/scenario-text/excerpt';
import { type Language, PUZZLE_TEXTS } from '../../i18n';
import { stepsOfLesson, type TextStep } from '../../steps/scenario-steps';
import { puzzleOfText } from '../board/load-puzzle';
import { STORY_CACHE } from '../chapter/load-story';
import type { Exercise } from '../progress/path';
import { otherCaseOf } from './other-case';

/** The question and its answer. @param number of the case, from 1 */
export async function loadTurnCase(language: Language, { id, part }: Exercise, number: number) {
  const tour = await STORY_CACHE.load(language, part.tour);
  const all = (tour?.steps ?? []) as readonly TextStep[];
  const index = all.findIndex((step) => step.id === id);
  const steps = all.slice(index, index + 2).flatMap(({ line }) => line ?? []);
  const text = tour?.lesson?.text ?? '';
  const lesson = compileLesson(otherCaseOf(joinExcerpts(id, [{ text, steps }]), number, language));
  if (!lesson.ok) throw new Error(`Line ${lesson.error.line} of case ${number} of ${id} is faulty.`);
  const told: readonly TextStep[] = stepsOfLesson(lesson.value).slice(-2);
  return told.map((step) => ({ ...step, invites: undefined, usualWord: undefined }));
}

/** @param number of the case, from 1 */
export async function loadPuzzleCase(language: Language, { id }: Exercise, number: number): Promise<Puzzle> {
  const entry = findPuzzle(id);
  const text = entry && (await PUZZLE_TEXTS.load(language))[entry.id];
  const puzzle = text && puzzleOfText(otherCaseOf(text, number, language), language);
  if (!puzzle) throw new Error(`Case ${number} of the puzzle ${id} is faulty.`);
  return puzzle;
}
