import { expect, test } from 'vitest';
import { searchPuzzle } from '../../engine/board/search/board-tasks';
import { boardTexts } from '../../i18n/en/board/board';
import { runGeneratorToEnd } from '../../lab/run-generator-task';
import { puzzleIn } from '../../testing/board-games';
import { checkInWords } from './puzzle-check-words';

const { check } = boardTexts;

const TASK = 'servers 3\n> Win.\ngoal election-safety\n> So.\n';
const BROKEN = `without one-vote-per-term\n${TASK}`;
const LONG = `${BROKEN}S1 times out, only to S2\nS1 sends heartbeats, only to S2\nS3 times out, only to S2`;

test.each([
  [BROKEN, 500, false, check.fewest(2)],
  [`${BROKEN}S1 times out, only to S2`, 500, true, check.fewest(2)],
  [LONG, 500, false, `${check.fewest(2)} ${check.longer(3)}`],
  [LONG, 7, false, `${check.onlyOwn(3)} ${check.noShorter} ${check.covered(1)}`],
  [TASK, 500, false, `${check.notFound} ${check.covered(4)}`],
])('the editor says what the search has found: %#', (text, positions, hasFailedSolution, words) => {
  const puzzle = puzzleIn(text);
  const result = runGeneratorToEnd(searchPuzzle, { text: puzzle.head, bounds: { positions, moves: 20 } });
  expect([puzzle.hasFailedSolution, checkInWords(puzzle, result, boardTexts)]).toEqual([hasFailedSolution, words]);
});
