/** The texts that surround a puzzle's board. */
import type { ServerAction } from '../../../engine/scenario-text';
import { anyOf, commonPhrases } from '../core/common-phrases';
import { moveTexts } from './moves';
import { unwinnableTexts } from './unwinnable';

const { number, capital } = commonPhrases;

const moves = (count: number): string => `${number(count)} ${count === 1 ? 'move' : 'moves'}`;

const TAPS = { restart: 'restart it', read: 'read from it', wipe: 'wipe its disk' };

export const boardTexts = {
  ...moveTexts,
  unwinnable: unwinnableTexts,
  title: 'Break it yourself',
  notRaft: 'Not Raft',
  firstGesture: (from: string, to: string): string => `Drag from ${from} to ${to}, or tap one and then the other.`,
  gesture: (canWrite: boolean, actions: readonly ServerAction[]): string =>
    [
      'Drag from one server to another to send a message.',
      canWrite && 'Press + to send a write.',
      actions.length > 0 && `Tap a server to ${anyOf(actions.map((action) => TAPS[action]))}.`,
    ]
      .filter(Boolean)
      .join(' '),
  yourMoves: 'Your moves',
  count: (count: number): string => `${count} ${count === 1 ? 'move' : 'moves'}`,
  undo: 'Undo',
  hint: 'Hint',
  nextHint: 'Next hint',
  startOver: 'Start over',
  tryMove: (move: string, purpose: string): string => `Try this: ${move}. ${purpose}`.trim(),
  learnsTerm: (from: string, to: string, term: number): string =>
    `${to} will reject it, but that’s how ${from} learns about term ${term}. Then ${from} can run in term ${term + 1}.`,
  raisesTerm: (to: string, term: number): string =>
    `${to} will vote no, but both servers end up in term ${term}, so the next election gets a higher term.`,
  searching: 'Searching…',
  failed: 'Couldn’t load the solver.',
  distance: (count: number): string => `From here, you can win in ${moves(count)}.`,
  /** @param covered how many moves deep the search has ruled out a win, which may be 0 */
  noWin: (covered: number): string =>
    covered === 0
      ? 'The search didn’t find a way to win from here.'
      : `From here, you can’t win within ${moves(covered)}.`,
  backTo: (count: number): string => (count === 0 ? 'Back to the start' : `Back to move ${count}`),
  full: (most: number): string => `You’ve reached the limit of ${most} moves.`,
  /** @param fewest null if no solution is known */
  score: (count: number, fewest: number | null): string => {
    if (fewest === null) return `You solved it in ${moves(count)}.`;
    if (count > fewest) return `You solved it in ${moves(count)}. It can be done in ${number(fewest)}.`;
    return `${capital(moves(count))}. ${count < fewest ? 'That beats our best solution!' : 'That matches our best solution.'}`;
  },
  tryAgain: 'Try again',
  byTheRules: 'Replay with the rule on',
  pick: 'With the rule on, which of your moves is the first to turn out differently?',
  picked: (own: number, right: number): string =>
    own === right ? `That’s right, it’s move ${right}.` : `You chose move ${own}, but it’s move ${right}.`,
  seeInTour: 'See it in the tour',
  playAgain: 'Play again',
  saveMoves: 'Save your moves as text',
  openInEditor: 'Open in the editor',
  openInFreePlay: 'Open in the sandbox',
  /** What the editor tells the author of a puzzle. */
  check: {
    searching: 'Searching for a solution…',
    fewest: (count: number): string => `The shortest possible solution takes ${moves(count)}.`,
    won: (count: number): string => `The puzzle can be solved in ${moves(count)}.`,
    longer: (count: number): string => `Your solution takes ${number(count)}.`,
    onlyOwn: (count: number): string => `Your solution wins in ${moves(count)}.`,
    noShorter: 'The search didn’t find a shorter one.',
    notFound: 'The search didn’t find a solution.',
    covered: (count: number): string => `It can’t be solved within ${moves(count)}.`,
    fails: 'Your solution doesn’t reach the goal using the moves this board allows.',
    show: 'Show that solution',
  },
  cutShort: (count: number): string => `Move ${count} in this link isn’t legal, so the game stops just before it.`,
};
