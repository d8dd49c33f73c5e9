import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { PUZZLES } from '../../../content/puzzles';
import { puzzleTexts as en } from '../../../i18n/en/board/puzzles';
import { runGeneratorToEnd } from '../../../lab/run-generator-task';
import { movesIn, play, puzzleIn } from '../../../testing/board-games';
import { IS_FULL_TEST, sampleUnlessFull, TEST_SEED } from '../../../testing/seeded-sample';
import { entriesBetween } from '../../cluster-model';
import type { ServerHost } from '../../sim';
import { type BoardMove, formatMoves, type Game, gameAfter, movesOfGame, positionOf, replay, winOf } from '..';
import { recast } from '../board-move';
import { adviseOnPuzzle, searchPuzzle } from './board-tasks';
import { PositionKeys } from './position-key';
import { quickMove } from './quick-move';
import { isMirrored, type QuickPosition, quickPositionAt } from './quick-position';

const search = (text: string, moves: number, positions = 50_000) =>
  runGeneratorToEnd(searchPuzzle, { text, bounds: { moves, positions } });
const advise = (text: string, moves: string) =>
  runGeneratorToEnd(adviseOnPuzzle, { text, moves: movesOfGame(play(puzzleIn(text), moves)) });

/** The search writes different values than the board does, so values are compared by order of first appearance. */
function stateOf(hosts: readonly ServerHost[]) {
  const words: string[] = [];
  const numberOf = (word: string) => (words.includes(word) ? words.indexOf(word) : words.push(word) - 1);
  return hosts.map(({ status, server, durable }) => ({
    standing: [status, server.role, server.currentTerm, server.votedFor, server.commitIndex, server.reads.length],
    disk: [durable.currentTerm, durable.votedFor, durable.log.index],
    known: [server.votesGranted, server.votesRefused, server.nextIndex, server.matchIndex],
    log: entriesBetween(server.log, 1, server.log.index).map(({ term, command }) => [
      term,
      numberOf(JSON.stringify(command)),
    ]),
  }));
}

const taskOf = (text: string) => puzzleIn(text).head;
const withRuleOn = (text: string) => text.replace(/^without .*\n/m, '');
const withAllMoves = (text: string) =>
  text.replace(/^allow .*\n/m, '').replace(/^goal .*$/m, 'goal anything\nallow restart read wipe');

const ODD_TABLES = [
  'S1: 1 1 | 1, leader, term 2\nS2: 1 |, down\nS3: 1 1\nS4: 1\ncut S1 S2 S3 | S4',
  'without last-term-comparison\nS1: 1 1 1\nS2: 1 2 |\nS3: 1 2 |',
  'with no-op\nwithout own-term-rule\nservers 3',
  'S1: 1 1 |, leader\nS2:\nS3: 1\nsnapshot S1',
].map((table) => `${table}\n> Win.\ngoal anything\nallow restart read wipe`);

describe('search and board agree move by move, with each rule off and on', () => {
  const tasks = PUZZLES.map(({ id }) => taskOf(en[id]));
  const texts = [...tasks, ...tasks.map(withRuleOn), ...tasks.map(withAllMoves), ...ODD_TABLES];
  const picks = fc.array(fc.nat(), { minLength: 12, maxLength: 24 });
  test.each(
    sampleUnlessFull(
      texts.map((text, i) => [i, text] as const),
      2,
    ),
  )('in puzzle %i', async (i, text) => {
    const puzzle = puzzleIn(text);
    await fc.assert(
      fc.property(picks, fc.nat(6), (numbers, begun) => {
        let game: Game = [];
        let state = quickPositionAt(puzzle.start, puzzle.goal);
        expect(isMirrored(state.origin)).toBe(true);
        for (const number of numbers) {
          // Restart the search state in the middle of the game, as a hint does.
          if (game.length === begun) state = quickPositionAt(positionOf(puzzle, game), puzzle.goal);
          const moves = movesIn(puzzle, game);
          const move = moves[number % moves.length];
          const before = stateOf(state.hosts);
          const [longer, after] = [gameAfter(puzzle, game, move), quickMove(state, move)];
          const told = `${text}\n${formatMoves([...movesOfGame(game), move])}`;
          expect(stateOf(state.hosts), told).toEqual(before);
          expect(after && [after.isWon, stateOf(after.hosts)], told).toEqual(
            longer && [winOf(puzzle, longer) !== null, stateOf(positionOf(puzzle, longer).hosts)],
          );
          if (after?.isWon) break;
          [game, state] = [longer ?? game, after ?? state];
        }
      }),
      { seed: TEST_SEED + i, numRuns: IS_FULL_TEST ? 20 : 1 },
    );
  });
});

describe('the key of a position', () => {
  const after = (start: QuickPosition, moves: readonly BoardMove[]) =>
    moves.reduce((state, move) => quickMove(state, move) ?? state, start);
  const keysOf = (text: string, ...games: string[]) => {
    const puzzle = puzzleIn(text);
    const start = quickPositionAt(puzzle.start, puzzle.goal);
    const keys = new PositionKeys(start.origin);
    return new Set(games.map((moves) => keys.keyOf(after(start, movesOfGame(play(puzzle, moves))), []))).size;
  };

  test('does not depend on the names of the servers, unless a cut tells them apart', () => {
    const moves = movesOfGame(play(puzzleIn(en.raft), '12-w1-13-32-c2'));
    const renamed = formatMoves(moves.map((move) => recast(move, [3, 1, 2])));
    expect(keysOf(en.raft, formatMoves(moves), renamed)).toBe(1);
    expect(keysOf(en.raft.replace('servers 3', 'servers 3\ncut S1 S2 | S3'), 'c1-13', 'c1-31')).toBe(2);
  });

  test('holds who has led, and what was committed, although the servers have forgotten it', () => {
    expect(keysOf(en['forgotten-vote'], '12-c1-c2', '21-c1-c2', '12-c1-c2-c3')).toBe(1);
    expect(keysOf(en['forgotten-vote'], '12-13-c1-c2-c3', '12-13-c3-c1-c2', '12-32-c1-c2-c3')).toBe(1);
    expect(keysOf(en['forgotten-vote'], '12-31-c1-c2', '12-13-c2-c3')).toBe(2);
    expect(keysOf(en['wiped-disk'], 'w1-12-d2', 'w1-d2')).toBe(2);
  });
});

test('what the table has committed can be lost', () => {
  const text = 'without last-term-comparison\nS1: 1 1 1\nS2: 1 2 |\nS3: 1 2 |\n> Win.\ngoal leader-completeness';
  expect(formatMoves(search(text, 3).way ?? [])).toMatch(/^12(-12)?$/);
});

describe.each(PUZZLES.filter(({ id }) => id !== 'raft' && id !== 'figure-8-five'))('the puzzle $id', ({ id }) => {
  test('is won by the search in as many moves as its solution, and in no fewer', () => {
    const puzzle = puzzleIn(en[id]);
    const fewest = puzzle.solution?.length ?? 0;
    const { way, covered } = search(puzzle.head, fewest);
    expect([way?.length, covered]).toEqual([fewest, fewest - 1]);
    expect(winOf(puzzle, replay(puzzle, way ?? []))?.property).toBe(puzzle.goal);
  });
});

test('the search says how far it has come, and finds nothing in Raft', () => {
  expect(search(en.raft, 2)).toEqual({ counts: [1, 8], covered: 2, way: null });
  expect(search(en.raft, 9, 1000)).toMatchObject({ covered: 4, way: null });
});

test('where clocks matter, the search rules nothing out', () => {
  expect(search(en.raft.replace('servers 3', 'servers 3\nwith pre-vote'), 2)).toMatchObject({ covered: 0, way: null });
});

test('a way that fails on the board is not offered', () => {
  const text = taskOf(en['two-votes']).replace('servers 3', 'servers 3\nS2 refuses the vote');
  const { way } = search(text, 2);
  expect(way).toBeNull();
});

describe('a hint', () => {
  test.each([
    ['old-leader', '32-13', 2],
    ['anybody-leads', 'w1-12-13', 3],
    ['forgotten-vote', '12-32-c2-32', 3],
  ] as const)('in %s after %s starts from the player’s position', (id, moves, fewest) => {
    const puzzle = puzzleIn(en[id]);
    const advice = advise(puzzle.head, moves);
    const way = advice.type === 'way' ? advice.moves : [];
    expect(way).toHaveLength(fewest);
    expect(winOf(puzzle, replay(puzzle, way, play(puzzle, moves)))).not.toBeNull();
  });
});

test.each(['matchIndex', 'nextIndex'] as const)(
  'positions that differ only in a leader’s %s have different keys',
  (field) => {
    const { start, goal } = puzzleIn('S1: 1 1, leader\nS2: 1 1\nS3: 1 1\n> Win.\ngoal anything');
    const position = quickPositionAt(start, goal);
    const keys = new PositionKeys(position.origin);
    const [leader, ...followers] = position.hosts;
    const keyWith = (index: number) => {
      const server = { ...leader.server, [field]: leader.server[field].with(2, index) };
      return keys.keyOf({ ...position, hosts: [{ ...leader, server }, ...followers] }, []);
    };
    expect(keyWith(1)).toBe(keyWith(1));
    expect(keyWith(1)).not.toBe(keyWith(2));
  },
);

test.each([
  ['12', '32'],
  ['13', '23'],
  ['21', '31'],
  ['23', '13'],
  ['31', '21'],
  ['32', '12'],
])('after %s, the suggested move asks the same voter, as the written hint says', (played, suggested) => {
  const advice = advise(en['two-votes'], played);
  expect(advice.type === 'way' && formatMoves(advice.moves)).toBe(suggested);
});
