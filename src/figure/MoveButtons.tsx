import type { ScenarioFigureTexts } from '../i18n/figure-texts';
import { withServerNames } from '../i18n/server-display-names';
import { type ClusterMove, wordsOfMove } from '../steps/cluster-actions';
import { Button } from './Button';
import type { FigurePlayer } from './figure-player';

interface MoveButtonsProps {
  readonly moves: readonly ClusterMove[];
  readonly player: FigurePlayer;
  readonly texts: ScenarioFigureTexts;
}

export function MoveButtons({ moves, player, texts }: MoveButtonsProps) {
  const { names } = player.state().step.run.config;
  return moves.map((move, i) => {
    const { label, fullName } = withServerNames(names, () => wordsOfMove(move, texts.stage.moves));
    return (
      // biome-ignore lint/suspicious/noArrayIndexKey: a button keeps the focus when its move changes.
      <Button key={i} label={fullName} isOff={!!move.refusal} onClick={() => player.perform(...move.actions)}>
        {label}
      </Button>
    );
  });
}
