import { expect, test } from 'vitest';
import { searchPuzzle } from '../../engine/board/search/board-tasks';
import { boardTexts } from '../../i18n/en/board/board';
import { runGeneratorToEnd } from '../../lab/run-generator-task';
import { puzzleIn } from '../../testing/board-games';
import { checkInWords } from './puzzle-check-words';

const TASK = 'servers 3\n> Win.\ngoal election-safety\n> So.\n';
const BROKEN = `without one-vote-per-term\n${TASK}`;
const LONG = `${BROKEN}S1 times out, only to S2\nS1 sends heartbeats, only to S2\nS3 times out, only to S2`;

test.each([
  [BROKEN, 500, false, 'The shortest possible solution takes two moves.'],
  [`${BROKEN}S1 times out, only to S2`, 500, true, 'The shortest possible solution takes two moves.'],
  [LONG, 500, false, 'The shortest possible solution takes two moves. Your solution takes three.'],
  [
    LONG,
    7,
    false,
    'Your solution wins in three moves. The search didn’t find a shorter one. It can’t be solved within one move.',
  ],
  [TASK, 500, false, 'The search didn’t find a solution. It can’t be solved within four moves.'],
])('the editor says what the search has found: %#', (text, positions, hasFailedSolution, words) => {
  const puzzle = puzzleIn(text);
  const result = runGeneratorToEnd(searchPuzzle, { text: puzzle.head, bounds: { positions, moves: 20 } });
  expect([puzzle.hasFailedSolution, checkInWords(puzzle, result, boardTexts)]).toEqual([hasFailedSolution, words]);
});
