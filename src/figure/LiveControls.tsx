import { useRef, useSyncExternalStore } from 'react';
import type { Frame } from '../engine/trace/frame-types';
import type { ScenarioFigureTexts } from '../i18n/figure-texts';
import { type HeldSentence, holdSentence } from '../steps/narration/hold-sentence';
import { announceRef } from '../ui/announcer';
import { Button } from './Button';
import type { FigurePlayer } from './figure-player';
import { figureMovesAt, siteCrashesAt } from './live-cluster';
import { narrate } from './live-narration';
import { MoveButtons } from './MoveButtons';

interface LiveControlsProps {
  readonly player: FigurePlayer;
  readonly texts: ScenarioFigureTexts;
}

/** The narration and the buttons of `figure live`. */
export function LiveControls({ player, texts }: LiveControlsProps) {
  // Render once per transition, since the controls don't change in between.
  const transitions = () => player.frame().transitions;
  useSyncExternalStore(player.subscribe, transitions, transitions);
  useSyncExternalStore(player.subscribe, player.isOverBudget, player.isOverBudget);
  const frame = player.frame();
  const { isLooping: isRunning } = player.state();
  const { trace, view } = player.picture();
  const isInWords = view.without?.includes('keys') || undefined;
  const rows = [figureMovesAt(trace, frame, texts.stage.moves.words, isInWords), siteCrashesAt(trace, frame)];
  return (
    <div className="live">
      <Narration player={player} texts={texts} frame={frame} />
      {rows.map(
        (moves, i) =>
          moves.length > 0 && (
            // biome-ignore lint/suspicious/noArrayIndexKey: the rows never move.
            <div key={i} className="live__actions">
              <MoveButtons moves={moves} player={player} texts={texts} />
            </div>
          ),
      )}
      <div className="live__playback">
        <Button onClick={() => player.setLooping(!isRunning)}>{isRunning ? texts.pause : texts.play}</Button>
        <Button onClick={() => player.reset()}>{texts.startOver}</Button>
      </div>
    </div>
  );
}

function Narration({ player, texts, frame }: LiveControlsProps & { readonly frame: Frame }) {
  const { isLooping: isRunning, step } = player.state();
  const picture = player.picture();
  const held = useRef<HeldSentence | null>(null);
  const present = narrate(picture, frame, texts, picture.reducedMotion);
  held.current = holdSentence(isRunning ? held.current : null, present, picture.trace, frame, performance.now());
  // Don't interrupt a screen reader with announcements until the user has interacted with the cluster.
  const hasActed = step !== player.steps[0];
  return (
    <p className="live__narration" part="caption" ref={hasActed ? announceRef : undefined}>
      {player.isOverBudget() ? texts.overBudget : held.current.told?.says}
    </p>
  );
}
