/** Lists all the puzzles from easiest to hardest, with a check mark on the ones that the reader has solved. */
import './puzzle-row.css';
import { PUZZLES, puzzleTitleOf } from '../../content/puzzles';
import { PROGRESS_TEXTS, PUZZLE_TEXTS, useTexts } from '../../i18n';
import { puzzleAddress } from '../../store/route';
import { Icon } from '../../ui';
import { useProgressValue } from './progress-store';
import { solvedPuzzles } from './solved-puzzles';

export function PuzzleRow() {
  const texts = useTexts(PUZZLE_TEXTS);
  const { done } = useTexts(PROGRESS_TEXTS);
  const solved = useProgressValue(solvedPuzzles);
  return (
    <ol className="puzzle-row">
      {PUZZLES.map(({ id }, i) => (
        <li key={id}>
          <a href={puzzleAddress({ puzzle: id })}>
            {id in solved ? <Icon name="check" size={14} /> : <span className="quiet">{i + 1}</span>}
            {puzzleTitleOf(texts[id])}
            {id in solved && <span className="unseen"> ({done})</span>}
          </a>
        </li>
      ))}
    </ol>
  );
}
