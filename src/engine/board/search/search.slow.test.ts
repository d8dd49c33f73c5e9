import { expect, test } from 'vitest';
import { PUZZLES } from '../../../content/puzzles';
import { puzzleTexts as en } from '../../../i18n/en/board/puzzles';
import { runGeneratorToEnd } from '../../../lab/run-generator-task';
import { movesIn, play, puzzleIn } from '../../../testing/board-games';
import { TEST_SEED } from '../../../testing/seeded-sample';
import { seededRandom } from '../../utils';
import { formatMoves, type Game, gameAfter, movesOfGame, type Puzzle, positionOf, replay, winOf } from '..';
import { adviseOnPuzzle } from './board-tasks';
import { quickMove } from './quick-move';
import { type QuickPosition, quickPositionAt } from './quick-position';
import { everyMove } from './shortest-win';

const advise = ({ lesson }: Puzzle, game: Game) =>
  runGeneratorToEnd(adviseOnPuzzle, { text: lesson.text, moves: movesOfGame(game) });

/** Tries every game without deduplicating positions, so that a key collision can't hide a win. */
function winsWithin(puzzle: Puzzle, game: Game, moves: number): boolean {
  const start = quickPositionAt(positionOf(puzzle, game), puzzle.goal);
  const all = everyMove(start, puzzle.task.allows ?? []);
  const wiped = game.filter(({ move }) => move.type === 'wipe').length;
  const wins = (state: QuickPosition, left: number): boolean =>
    left > 0 &&
    all.some((move) => {
      const after = move.type === 'wipe' && state.wipes + wiped > 0 ? null : quickMove(state, move);
      return after !== null && (after.isWon || wins(after, left - 1));
    });
  return wins(start, moves);
}

test('from 100 random positions, the hints win in as many moves as they say, and miss no shorter win', () => {
  const small = PUZZLES.map(({ id }) => puzzleIn(en[id])).filter((one) => one.solution && one.start.hosts.length < 5);
  let won = 0;
  for (let i = 0; i < 100; i++) {
    const puzzle = small[i % small.length];
    let game: Game = [];
    for (let draw = 0; draw <= seededRandom(TEST_SEED, i, 99) % 6; draw++) {
      const moves = movesIn(puzzle, game);
      const longer = gameAfter(puzzle, game, moves[seededRandom(TEST_SEED, i, draw) % moves.length]) ?? game;
      if (winOf(puzzle, longer) === null) game = longer;
    }
    const told = `${puzzle.lesson.title}: ${formatMoves(movesOfGame(game))}`;
    let advice = advise(puzzle, game);
    const noWinWithin = advice.type === 'way' ? advice.moves.length - 1 : advice.covered;
    expect(winsWithin(puzzle, game, Math.min(noWinWithin, 4)), told).toBe(false);
    if (advice.type === 'none') {
      expect(advice.back, told).toBeLessThan(game.length);
      game = game.slice(0, advice.back ?? 0);
      advice = advise(puzzle, game);
    } else won++;
    // Ask for a new hint after each move.
    for (let left = advice.type === 'way' ? advice.moves.length : 0; left > 0 && advice.type === 'way'; left--) {
      expect(advice.moves.length, told).toBeLessThanOrEqual(left);
      game = gameAfter(puzzle, game, advice.moves[0]) ?? game;
      if (winOf(puzzle, game) !== null) break;
      advice = advise(puzzle, game);
    }
    expect(winOf(puzzle, game), told).not.toBeNull();
  }
  expect(won).toBeGreaterThan(80);
}, 600_000);

test.each([5, 7, 9])(
  'with %i servers, a hint comes from the solution, or leads back to it',
  (count) => {
    const ids = Array.from({ length: count }, (_, i) => i + 1);
    const half = (count - 1) / 2;
    const [left, right] = [ids.slice(1, half), ids.slice(half + 1, -1)];
    const middle = half + 1;
    const votes = (from: number, voters: number[]) => [...voters, middle].map((to) => `${from}${to}`);
    const table = ['without own-term-rule', 'S1: 1 |, leader', ...ids.slice(1).map((id) => `S${id}: 1 |`)];
    const task = puzzleIn([...table, '> Win.', 'goal leader-completeness'].join('\n'));
    const moves = ['w1', ...votes(count, right), `w${count}`, `1${middle}`, ...votes(1, left)];
    moves.push(...left.map((to) => `1${to}`), `${count}${middle}`, ...votes(count, right));
    const lines = play(task, moves.join('-')).flatMap((move) => move.lines);
    const puzzle = puzzleIn([task.head, '> So.', ...lines].join('\n'));
    const begun = play(puzzle, `w1-2${count}`);
    const advice = advise(puzzle, begun);
    expect(advice.type === 'way' && winOf(puzzle, replay(puzzle, advice.moves, begun))?.property).toBe(puzzle.goal);
    const spread = play(puzzle, ['w1', ...ids.slice(1).map((id) => `1${id}`)].join('-'));
    const last = advise(puzzle, spread);
    const game = last.type === 'none' ? spread.slice(0, last.back ?? 0) : spread;
    expect(advise(puzzle, game).type).toBe('way');
  },
  120_000,
);
