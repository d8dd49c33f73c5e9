import { describe, expect, test } from 'vitest';
import { type Advice, type BoardMove, parseMoves, positionOf } from '../../engine/board';
import { boardTexts as texts } from '../../i18n/en/board/board';
import { puzzleTexts as en } from '../../i18n/en/board/puzzles';
import { play, puzzleIn } from '../../testing/board-games';
import { facts } from '../../testing/wording';
import { needsAdvice } from './hints';
import { openPuzzle, type PuzzleAction, puzzleReducer } from './puzzle-state';
import { asideOf, gestureInWords, movesShown, sentenceOf } from './puzzle-words';
import { againstRaft } from './unwinnable/against-raft';

const parsed = (moves: string) => parseMoves(moves) as BoardMove[];

describe('the hints', () => {
  function begin() {
    let state = openPuzzle(puzzleIn(en['old-leader']), parsed('32-13'));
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
    const [first, second] = parsed('w1-12');
    expect([ask(), ask()]).toEqual(state().puzzle.task.hints);
    expect([ask(), answer({ type: 'way', moves: [first, second] }), ask()]).toEqual([
      texts.searching,
      texts.distance(2),
      texts.tryMove(texts.actions.write(1), ''),
    ]);
    expect([act({ type: 'move', move: first }), ask()]).toEqual([
      texts.distance(1),
      texts.tryMove(texts.talk('send', 1, 2, 1), ''),
    ]);
    act({ type: 'move', move: parsed('31')[0] });
    expect([state().hint, ask(), needsAdvice(state())]).toEqual([null, texts.searching, true]);
  });

  test('say how far no win lies, try again after a failure, and drop an answer about an earlier position', () => {
    const { act, ask, answer, state } = begin();
    const { game } = state();
    const none = { type: 'none', covered: 6, back: 1 } as const;
    for (let i = 0; i < 3; i++) ask();
    expect([answer(null), ask(), answer(none)]).toEqual([texts.failed, texts.searching, texts.noWin(6)]);
    act({ type: 'back', moves: 1 });
    act({ type: 'advice', game, advice: none });
    expect(state().advice).toBeNull();
  });
});

test('a hint says why a move helps even though it will be rejected', () => {
  const state = openPuzzle(puzzleIn(en['figure-8']), parsed('w1-32-w3'));
  const hint = { type: 'move', move: parsed('12')[0] } as const;
  expect(asideOf({ ...state, hint }, null, true, texts)).toContain(texts.learnsTerm('S1', 'S2', 2));
});

test('the preview names the term, also between two taps', () => {
  const puzzle = puzzleIn(en['forgotten-vote']);
  const { hosts } = positionOf(puzzle, play(puzzle, '12-32-c2'));
  const preview = (from: number, to: number | null) => gestureInWords({ from, to }, hosts, texts);
  expect([preview(3, null), preview(3, 2), preview(3, 1), preview(2, null)]).toEqual([
    texts.whom.ask(3, 1, [1]),
    texts.talk('stand', 3, 2, 2),
    texts.talk('ask', 3, 1, 1),
    texts.whom.stand(2, 2),
  ]);
});

const alreadyVoted = (to: number) =>
  texts.outcome({ type: 'noVote', from: 3, to, term: 1, refusal: { type: 'voted', candidate: 1 } });

test.each([
  ['forgotten-vote', '12-32-c1-31', true, 4, alreadyVoted(1)],
  ['two-votes', '', false, 2, alreadyVoted(2)],
  ['wiped-disk', 'w1-13-d3-23', true, 4, texts.harm(facts({ type: 'lost', word: 'tea' }))],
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
