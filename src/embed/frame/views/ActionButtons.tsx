import type { EmbedOptions } from '../../../engine/share/embed-options';
import type { ClusterMove } from '../../../steps/cluster-actions';
import { useAppStore } from '../../../store';
import { commandOfMove } from '../../../store/commands/cluster-moves';
import { MoveButton } from '../../../views/MoveButton';
import { useClusterMoves } from '../../../views/useClusterMoves';
import { useEmbedModel, useEmbedState } from '../embed-context';
import { isCommandPermitted } from '../permissions';

export const hasActionButtons = ({ controls, allow }: EmbedOptions): boolean =>
  controls === 'full' && (['client', 'crash', 'partition'] as const).some((one) => allow.includes(one));

/** The moves that the embed's author allows. */
export function useAllowedMoves() {
  const allow = useEmbedState(({ options }) => options.allow);
  const { moves, make } = useClusterMoves();
  return {
    moves: moves.filter((move) => move.refusal !== 'noClient' && isCommandPermitted(commandOfMove(move), allow)),
    make,
  };
}

export function ActionButtons() {
  const [store, model] = [useAppStore(), useEmbedModel()];
  const { moves, make } = useAllowedMoves();
  const makeAndPlay = (move: ClusterMove) => {
    make(move);
    if (!store.isHeld()) model.play();
  };
  return (
    <div className="embed__actions">
      {moves.map((move, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a button keeps the focus when its move changes.
        <MoveButton key={i} move={move} onMove={makeAndPlay} />
      ))}
    </div>
  );
}
