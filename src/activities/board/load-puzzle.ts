import { DARE, findPuzzle } from '../../content/puzzles';
import { type Puzzle, puzzleOfText } from '../../engine/board';
import type { PuzzleTexts } from '../../i18n';

/** Returns null if no built-in puzzle has this ID. */
export function builtInPuzzle(id: string, texts: PuzzleTexts, language: string): Puzzle | null {
  const entry = findPuzzle(id);
  const puzzle = entry && puzzleOfText(texts[entry.id], language);
  const isDare = id === DARE.id;
  return puzzle && { ...puzzle, chapter: isDare ? DARE.proof : (entry?.taughtAt ?? null), isBuiltIn: true, isDare };
}
