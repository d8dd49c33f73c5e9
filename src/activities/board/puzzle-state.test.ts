import { describe, expect, test } from 'vitest';
import { type Advice, type BoardMove, parseMoves, positionOf } from '../../engine/board';
import { boardTexts as texts } from '../../i18n/en/board/board';
import { puzzleTexts as en } from '../../i18n/en/board/puzzles';
import { play, puzzleIn } from '../../testing/board-games';
import { againstRaft } from './dare/against-raft';
import { needsAdvice } from './hints';
import { openPuzzle, type PuzzleAction, puzzleReducer } from './puzzle-state';
import { asideOf, gestureInWords, movesShown, sentenceOf } from './puzzle-words';

const movesOf = (moves: string) => parseMoves(moves) as BoardMove[];

describe('the hints', () => {
  function begin() {
    let state = openPuzzle(puzzleIn(en['old-leader']), movesOf('32-13'));
    const act = (action: PuzzleAction) => {
      state = puzzleReducer(state, action);
      return asideOf(state, null, true, texts);
    };
    return {
      act,
      ask: () => act({ type: 'hint' }),
      answer: (advice: Advice | null) => act({ type: 'advice', game: state.game, advice }),
      state: () => state,
    };
  }

  test('give the question, the idea, the distance, and a move, then count down as the player follows them', () => {
    const { act, ask, answer, state } = begin();
    const [first, second] = movesOf('w1-12');
    expect([ask(), ask()]).toEqual(state().puzzle.task.hints);
    expect([ask(), answer({ type: 'way', moves: [first, second] }), ask()]).toEqual([
      'Searching…',
      'From here, you can win in two moves.',
      'Try this: Write to S1.',
    ]);
    expect([act({ type: 'move', move: first }), ask()]).toEqual([
      'From here, you can win in one move.',
      'Try this: S1, the leader in term 1, sends its log to S2.',
    ]);
    act({ type: 'move', move: movesOf('31')[0] });
    expect([state().hint, ask(), needsAdvice(state())]).toEqual([null, 'Searching…', true]);
  });

  test('say how far no win lies, try again after a failure, and drop an answer about an earlier position', () => {
    const { act, ask, answer, state } = begin();
    const { game } = state();
    const none = { type: 'none', covered: 6, back: 1 } as const;
    for (let i = 0; i < 3; i++) ask();
    expect([answer(null), ask(), answer(none)]).toEqual([
      'Couldn’t load the solver.',
      'Searching…',
      'From here, you can’t win within six moves.',
    ]);
    act({ type: 'back', moves: 1 });
    act({ type: 'advice', game, advice: none });
    expect(state().advice).toBeNull();
  });
});

test('a hint says why a move helps even though it will be rejected', () => {
  const state = openPuzzle(puzzleIn(en['figure-8']), movesOf('w1-32-w3'));
  const hint = { type: 'move', move: movesOf('12')[0] } as const;
  expect(asideOf({ ...state, hint }, null, true, texts)).toContain(texts.learnsTerm('S1', 'S2', 2));
});

test('the preview names the term, also between two taps', () => {
  const puzzle = puzzleIn(en['forgotten-vote']);
  const { hosts } = positionOf(puzzle, play(puzzle, '12-32-c2'));
  const preview = (from: number, to: number | null) => gestureInWords({ from, to }, hosts, texts);
  expect([preview(3, null), preview(3, 2), preview(3, 1), preview(2, null)]).toEqual([
    'S3 can still ask S1 in term 1. Asking any other server starts term 2.',
    'S3 starts term 2 and asks S2 for its vote',
    'S3 also asks S1 for its vote in term 1',
    'S2 starts term 2. Which server should it ask for a vote?',
  ]);
});

test.each([
  ['forgotten-vote', '12-32-c1-31', true, 4, 'S3 runs in term 1, but S1 votes no because it already voted for S1.'],
  ['two-votes', '', false, 2, 'S3 runs in term 1, but S2 votes no because it already voted for S1.'],
  ['wiped-disk', 'w1-13-d3-23', true, 4, '“tea” was committed, but now it’s lost.'],
] as const)('against real Raft, %s with the moves "%s" plays to its end', (id, moves, isOwn, count, end) => {
  const replayed = againstRaft(puzzleIn(en[id]), parseMoves(moves));
  const { state } = replayed;
  const place = { index: state.clip.steps.length - 1, isOver: true };
  expect([replayed.isOwn, movesShown(state, place, texts).length, sentenceOf(state, place, texts).text]).toEqual([
    isOwn,
    count,
    end,
  ]);
  expect(movesShown(state, { index: 0, isOver: false }, texts)).toEqual([]);
});
