/** Measures how long the puzzle board takes to compute a move before drawing it, and to find a hint. */
import { median } from 'd3';
import { builtInPuzzle } from '../activities/board/load-puzzle';
import { openPuzzle, puzzleReducer } from '../activities/board/puzzle-state';
import { movesOfGame, parseMoves, replay, winOf } from '../engine/board';
import { adviseOnPuzzle } from '../engine/board/search/board-tasks';
import { puzzleTexts } from '../i18n/en/board/puzzles';
import { runGeneratorToEnd } from '../lab';

/** A game in which five servers write, replicate, and change their leader twice. */
const NINETEEN_MOVES = 'w1-12-13-w1-14-15-42-43-w4-41-45-w4-43-32-35-w3-31-32-w3';
const REPEATS = 9;

/** The median time for the game's twentieth move, in milliseconds. */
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

/**
 * The moves to play before asking for a hint, from none to a few detours. After the last sequence, the Figure 8 puzzle
 * has no win within the search's limit.
 */
const OPENINGS = ['', '21-32', 'w1-12-13', 'w1-12-21-32-32'];

/** The slowest hint in the winnable built-in puzzles of up to four servers, in milliseconds of processor time. */
export function slowestHintMs(): number {
  const puzzles = Object.keys(puzzleTexts).flatMap((id) => builtInPuzzle(id, puzzleTexts, 'en') ?? []);
  const times = puzzles
    .filter(({ start, isUnwinnable }) => start.hosts.length <= 4 && !isUnwinnable)
    .flatMap((puzzle) =>
      OPENINGS.map((opening) => {
        const game = replay(puzzle, parseMoves(opening));
        if (winOf(puzzle, game) !== null) return 0;
        const started = process.cpuUsage();
        runGeneratorToEnd(adviseOnPuzzle, { text: puzzle.lesson.text, moves: movesOfGame(game) });
        const { user, system } = process.cpuUsage(started);
        return (user + system) / 1000;
      }),
    );
  return Math.round(Math.max(...times));
}
