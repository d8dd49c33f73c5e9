import { expect, test } from 'vitest';
import { moveTexts } from '../../i18n/en/board/moves';
import { puzzleTexts } from '../../i18n/en/board/puzzles';
import { puzzleIn } from '../../testing/board-games';
import { replay } from '.';

test('the board counts each vote once, and only the copies that were confirmed to this leader', () => {
  const puzzle = puzzleIn(puzzleTexts['figure-8-five']);
  const said = replay(puzzle, puzzle.solution ?? []).map(({ outcome }) => moveTexts.outcome(outcome));
  const counts = said.flatMap((sentence) => /\d of the .*|It has confirmed .*/.exec(sentence)?.[0] ?? []);
  expect(new Set(counts)).toEqual(
    new Set([
      '2 of the 3 votes it needs.',
      'It has confirmed only two of five replicas in this term, so it can’t commit.',
    ]),
  );
});
