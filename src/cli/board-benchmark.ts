/** How long the board takes to answer a move, which is all that it computes before it draws, and to find a hint. */
import { median } from 'd3';
import { builtInPuzzle } from '../activities/board/load-puzzle';
import { openPuzzle, puzzleReducer } from '../activities/board/puzzle-state';
import { movesOf, parseMoves, replay, winOf } from '../engine/board';
import { adviseOnPuzzle } from '../engine/board/search/board-tasks';
import { puzzleTexts } from '../i18n/en/board/puzzles';
import { runGeneratorToEnd } from '../lab';

/** Five servers that write, copy, and change their leader twice. */
const NINETEEN_MOVES = 'w1-12-13-w1-14-15-42-43-w4-41-45-w4-43-32-35-w3-31-32-w3';
const REPEATS = 9;

/** The median, in milliseconds. */
export function twentiethMoveMs(): number {
  const puzzle = builtInPuzzle('figure-8-five', puzzleTexts, 'en');
  const state = puzzle && openPuzzle(puzzle, parseMoves(NINETEEN_MOVES));
  if (state?.game.length !== 19) throw new Error('The benchmark game could not be played.');
  const times = Array.from({ length: REPEATS }, () => {
    const started = performance.now();
    puzzleReducer(state, { type: 'move', move: { type: 'talk', from: 3, to: 4 } });
    return performance.now() - started;
  });
  return Math.round((median(times) ?? 0) * 10) / 10;
}

/** The start, and detours. After the last, Figure 8 has no win within the bound. */
const OPENINGS = ['', '21-32', 'w1-12-13', 'w1-12-21-32-32'];

/** The slowest hint in the built-in puzzles of three and four servers, in milliseconds of processor time. */
export function slowestHintMs(): number {
  const puzzles = Object.keys(puzzleTexts).flatMap((id) => builtInPuzzle(id, puzzleTexts, 'en') ?? []);
  const times = puzzles
    .filter(({ start, isDare }) => start.hosts.length <= 4 && !isDare)
    .flatMap((puzzle) =>
      OPENINGS.map((opening) => {
        const game = replay(puzzle, parseMoves(opening));
        if (winOf(puzzle, game) !== null) return 0;
        const started = process.cpuUsage();
        runGeneratorToEnd(adviseOnPuzzle, { text: puzzle.lesson.text, moves: movesOf(game) });
        const { user, system } = process.cpuUsage(started);
        return (user + system) / 1000;
      }),
    );
  return Math.round(Math.max(...times));
}
