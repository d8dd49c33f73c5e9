import type { ComponentProps } from 'react';
import { useTexts } from '../i18n';
import { type ClusterMove, wordsOfMove } from '../steps/cluster-actions';
import { Button, onSingleClick } from '../ui';

interface MoveButtonProps extends ComponentProps<typeof Button> {
  readonly move: ClusterMove;
  readonly onMove: (move: ClusterMove) => void;
}

/** A double click writes twice, but it makes any other move once, because its second click would undo the first. */
export function MoveButton({ move, onMove, ...rest }: MoveButtonProps) {
  const { label, fullName } = wordsOfMove(move, useTexts().stage.moves);
  const make = () => onMove(move);
  const onClick = move.name === 'write' ? make : onSingleClick(make);
  return (
    <Button aria-label={fullName} disabled={move.refusal !== undefined} onClick={onClick} {...rest}>
      {label}
    </Button>
  );
}
