import { findPuzzle, UNWINNABLE_PUZZLE } from '../../content/puzzles';
import { type Puzzle, puzzleOfText } from '../../engine/board';
import type { PuzzleTexts } from '../../i18n';

/** Returns null if no built-in puzzle has this ID. */
export function builtInPuzzle(id: string, texts: PuzzleTexts, language: string): Puzzle | null {
  const entry = findPuzzle(id);
  const puzzle = entry && puzzleOfText(texts[entry.id], language);
  const isUnwinnable = id === UNWINNABLE_PUZZLE.id;
  return (
    puzzle && {
      ...puzzle,
      chapter: isUnwinnable ? UNWINNABLE_PUZZLE.proof : (entry?.taughtAt ?? null),
      isBuiltIn: true,
      isUnwinnable,
    }
  );
}
