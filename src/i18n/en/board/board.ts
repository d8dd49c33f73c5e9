/** Around the board of a puzzle. */
import type { ServerAction } from '../../../engine/scenario-text';
import { commonPhrases } from '../core/common-phrases';
import { dareTexts } from './dare';
import { moveTexts } from './moves';

const { list, number, capital } = commonPhrases;

const moves = (count: number): string => `${number(count)} ${count === 1 ? 'move' : 'moves'}`;

const TAPS = { restart: 'restart it', read: 'read from it', wipe: 'wipe its disk' };

export const boardTexts = {
  ...moveTexts,
  dare: dareTexts,
  title: 'Puzzles',
  notRaft: 'Not Raft',
  firstGesture: (from: string, to: string): string => `Drag from ${from} to ${to}, or tap one and then the other.`,
  gesture: (canWrite: boolean, actions: readonly ServerAction[]): string =>
    [
      'Drag from one server to another to let them talk.',
      canWrite && 'Press + to write.',
      actions.length > 0 && `Tap a server to ${list(actions.map((action) => TAPS[action])).replace(' and ', ' or ')}.`,
    ]
      .filter(Boolean)
      .join(' '),
  yourMoves: 'Your moves',
  count: (count: number): string => `${count} ${count === 1 ? 'move' : 'moves'}`,
  undo: 'Undo',
  hint: 'Hint',
  nextHint: 'Next hint',
  startOver: 'Start over',
  tryMove: (move: string): string => `Try this: ${move}.`,
  searching: 'Searching…',
  failed: 'The search could not be loaded.',
  distance: (count: number): string => `From here, you can win in ${moves(count)}.`,
  /** @param covered 0 if the search can rule nothing out */
  noWin: (covered: number): string =>
    covered === 0 ? 'We found no win from here.' : `From here, there is no win within ${moves(covered)}.`,
  backTo: (count: number): string => (count === 0 ? 'Back to the start' : `Back to move ${count}`),
  full: (most: number): string => `That is ${most} moves, and the board takes no more.`,
  /** @param fewest null if no solution is known */
  score: (count: number, fewest: number | null): string => {
    if (fewest === null) return `You took ${moves(count)}.`;
    if (count > fewest) return `You took ${moves(count)}. It can be done in ${number(fewest)}.`;
    return `${capital(moves(count))}: ${count < fewest ? 'fewer than we knew!' : 'we know no shorter way.'}`;
  },
  tryAgain: 'Try again',
  byTheRules: 'Now by Raft’s rules',
  pick: 'With the rule on, which of your moves is the first to go differently?',
  picked: (own: number, right: number): string =>
    own === right ? `Right: move ${right}.` : `You chose move ${own}, but it is move ${right}.`,
  seeInTour: 'See it in the tour',
  nextPuzzle: 'Next puzzle',
  playAgain: 'Play again',
  saveMoves: 'Save your moves as text',
  openInEditor: 'Open in the editor',
  openInFreePlay: 'Open in free play',
  listed: (number: number, title: string, isSolved: boolean): string =>
    `${number}. ${title}${isSolved ? ' (solved)' : ''}`,
  /** What the editor tells the author of a puzzle. */
  check: {
    searching: 'Searching for a win…',
    fewest: (count: number): string => `The puzzle can be won in ${moves(count)}, and no fewer.`,
    won: (count: number): string => `The puzzle can be won in ${moves(count)}.`,
    longer: (count: number): string => `Your solution takes ${number(count)}.`,
    onlyOwn: (count: number): string => `Your solution wins in ${moves(count)}.`,
    noShorter: 'A shorter win was not found.',
    notFound: 'A win was not found.',
    covered: (count: number): string => `There is none within ${moves(count)}.`,
    fails: 'Your solution does not win by the moves of the board.',
    show: 'Show that game',
  },
  noPuzzle: 'There is no such puzzle. These are the ones that we have:',
  cutShort: (count: number): string => `Move ${count} of the link cannot be made, so the game stops before it.`,
};
