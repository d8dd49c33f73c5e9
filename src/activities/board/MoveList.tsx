/** Lists a game's moves as sentences. After a win, the player picks the move that the disabled rule would change. */
import { useEffect, useRef } from 'react';
import { BOARD_TEXTS, useTexts } from '../../i18n';
import { onSingleClick } from '../../ui';

interface MoveListProps {
  readonly moves: readonly string[];
  /** The number of the move on stage, starting at 1. */
  readonly current: number;
  readonly onPick?: (number: number) => void;
}

export function MoveList({ moves, current, onPick }: MoveListProps) {
  const texts = useTexts(BOARD_TEXTS);
  const list = useRef<HTMLOListElement>(null);
  const isPicking = onPick !== undefined;
  useEffect(() => {
    if (isPicking) list.current?.querySelector('button')?.focus();
    else list.current?.children[current - 1]?.scrollIntoView({ block: 'nearest' });
  }, [isPicking, current]);
  return (
    // A list that scrolls must be reachable by keyboard.
    <ol ref={list} className="board__moves" aria-label={texts.yourMoves} tabIndex={moves.length > 8 ? 0 : undefined}>
      {moves.map((words, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a move is known by its number.
        <li key={i} aria-current={!isPicking && i + 1 === current ? 'step' : undefined}>
          {onPick ? (
            <button type="button" className="button" onClick={onSingleClick(() => onPick(i + 1))}>
              <span className="unseen">{i + 1}. </span>
              {words}
            </button>
          ) : (
            words
          )}
        </li>
      ))}
    </ol>
  );
}
