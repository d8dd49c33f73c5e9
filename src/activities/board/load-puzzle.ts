import { findPuzzle } from '../../content/puzzles';
import { type Puzzle, puzzleOf } from '../../engine/board';
import { compileLesson } from '../../engine/scenario-text/compile/compile-scenario';
import type { PuzzleTexts } from '../../i18n';

/** Null if the text has a fault, or no goal. */
export function puzzleOfText(text: string, language: string): Puzzle | null {
  const lesson = compileLesson(text);
  return lesson.ok ? puzzleOf(lesson.value, language) : null;
}

/** Null if there is no such puzzle. */
export function builtInPuzzle(id: string, texts: PuzzleTexts, language: string): Puzzle | null {
  const entry = findPuzzle(id);
  const puzzle = entry && puzzleOfText(texts[entry.id], language);
  return puzzle && { ...puzzle, chapter: entry?.taughtAt ?? null };
}
