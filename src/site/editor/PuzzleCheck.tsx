/** Tells the author of a puzzle whether it can be won, and in how few moves. */
import { useMemo } from 'react';
import { useBoardTask } from '../../activities/board/useBoardTask';
import { runFieldOf } from '../../activities/editor/useEditorText';
import { formatMoves, MAX_MOVES, puzzleOf } from '../../engine/board';
import type { Lesson } from '../../engine/scenario-text';
import { BOARD_TEXTS, useTexts } from '../../i18n';
import { checkInWords } from './puzzle-check-words';

/** Limits the search to a few seconds. An author is willing to wait longer than a player. */
const BOUNDS = { positions: 150_000, moves: MAX_MOVES };
/** The delay before a search starts, because every keystroke changes the text. */
const WAIT_MS = 300;

export function PuzzleCheck({ lesson }: { readonly lesson: Lesson }) {
  const texts = useTexts(BOARD_TEXTS);
  const puzzle = useMemo(() => puzzleOf(lesson, 'en'), [lesson]);
  // The search gets only the puzzle's setup and goal, so editing the solution doesn't restart it.
  const { output, hasFailed } = useBoardTask('searchPuzzle', puzzle && { text: puzzle.head, bounds: BOUNDS }, WAIT_MS);
  if (puzzle === null) return null;
  return (
    <p className="story-editor__notes" role="status">
      {puzzle.hasFailedSolution && `${texts.check.fails} `}
      {hasFailed ? texts.failed : output ? checkInWords(puzzle, output, texts) : texts.check.searching}{' '}
      {output?.way && (
        <a href={`#puzzle=own&${runFieldOf(lesson, true)}&moves=${formatMoves(output.way)}`}>{texts.check.show}</a>
      )}
    </p>
  );
}
