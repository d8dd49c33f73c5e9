import { type ReactNode, useSyncExternalStore } from 'react';
import { SECOND } from '../../../engine/sim';
import { SentenceText } from '../../../steps/SentenceText';
import type { StepPlayer } from '../../../steps/step-player';
import { useAppState } from '../../../store';
import { lazyComponent } from '../../../store/loading/lazy-component';

interface EmbedBookmarkCaptionProps {
  /** The player that steps through the bookmarks. */
  readonly player: StepPlayer;
  /** Shown whenever no bookmark's caption applies. */
  readonly otherwise: ReactNode;
}

/**
 * Shows a bookmark's caption from the moment playback heads for it until the next bookmark. The last caption stays for
 * one virtual second.
 */
export function EmbedBookmarkCaption({ player, otherwise }: EmbedBookmarkCaptionProps) {
  const { steps } = player;
  const { index, goal } = useSyncExternalStore(player.subscribe, player.position);
  const step = useAppState(({ playback: { time } }) => {
    if (goal !== null) return steps[goal];
    const latest = Math.max(...steps.map((other) => other.time).filter((at) => at <= time));
    const isOver = time > latest + SECOND && steps.every((other) => other.time <= time);
    return isOver ? undefined : [steps[index], ...steps].find((other) => other.time === latest);
  });
  return (
    <>
      {step?.sentence.text ? (
        <p className="why__sentence" lang={step.voice?.language}>
          <SentenceText sentence={step.sentence} target="_blank" />
        </p>
      ) : (
        otherwise
      )}
      {step !== undefined && steps.some(({ question }) => question) ? <Question player={player} /> : null}
    </>
  );
}

const Question = lazyComponent(async () => (await import('../../../steps/StepQuestion')).StepQuestion);
