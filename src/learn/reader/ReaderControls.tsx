/** The controls and the progress of every story, on its page and in an embed. */
import './reader.css';
import { type ReactNode, useEffect, useState, useSyncExternalStore } from 'react';
import { TOUR_TEXTS, useTexts } from '../../i18n';
import { readingTimeOf } from '../../steps/pacing';
import { StepProgress } from '../../steps/StepProgress';
import { toldStepIndex } from '../../steps/step';
import type { StepPlayer } from '../../steps/step-player';
import { Button, Icon, IconButton } from '../../ui';

interface ReaderControlsProps {
  readonly player: StepPlayer;
  /** What follows the last step. */
  readonly end: { readonly label: string; go(): void };
  readonly onTakeOver: (() => void) | null;
  /** At the start of the row. */
  readonly aside?: ReactNode;
  /** At its end. */
  readonly children?: ReactNode;
}

/** For whatever goes on and then disappears, so that the keyboard keeps its place. */
export const focusNext = (): void =>
  document.querySelector<HTMLElement>('.controls__next')?.focus({ preventScroll: true });

export function ReaderControls({ player, end, onTakeOver, aside, children }: ReaderControlsProps) {
  const { story } = useTexts().pages;
  const texts = useTexts(TOUR_TEXTS);
  const position = useSyncExternalStore(player.subscribe, player.position);
  const index = toldStepIndex(position);
  const { next, voice } = player.steps[index];
  const labels = { next: story.next, back: story.back, 'take-over': story.takeOver, ...voice?.labels };
  const isLast = index + 1 === player.steps.length;
  const [isPlaying, setPlaying] = useAutoplay(player);
  return (
    <div className="reader__bar" lang={voice?.language}>
      <fieldset className="controls" aria-label={story.controls}>
        <div>
          {aside}
          <IconButton
            icon={<Icon name={isPlaying ? 'pause' : 'play'} />}
            label={isPlaying ? texts.pause : texts.play}
            tip="above-start"
            disabled={isLast}
            onClick={() => {
              if (!isPlaying && position.goal === null) player.next();
              setPlaying(!isPlaying);
            }}
          />
          <IconButton
            className="controls__back"
            icon={<Icon name="previous" />}
            label={labels.back}
            tip="above"
            disabled={index === 0}
            onClick={() => {
              setPlaying(false);
              player.back();
            }}
          />
        </div>
        <Button variant="primary" className="controls__next" onClick={() => player.next() || end.go()}>
          {isLast ? end.label : (next ?? labels.next)}
        </Button>
        <div>
          <IconButton
            className="controls__again"
            icon={<Icon name="again" />}
            label={story.again}
            tip="above"
            disabled={index === 0}
            onClick={player.again}
          />
          {onTakeOver && (
            <button
              type="button"
              className="button button--plain controls__hand"
              title={story.takeOverHint}
              onClick={onTakeOver}
            >
              <Icon name="hand" size={18} />
              <span>{labels['take-over']}</span>
            </button>
          )}
          {children}
        </div>
      </fieldset>
      <StepProgress titles={player.steps.map(({ part }) => part)} index={index} onGo={player.goTo} />
    </div>
  );
}

/** A reader who only watches gets this long to make a prediction, in real milliseconds. */
const GUESSING_MS = 3000;

/** Goes on when a sentence has been read. It stops at the end, and for a reader who types. */
function useAutoplay(player: StepPlayer) {
  const position = useSyncExternalStore(player.subscribe, player.position);
  const [isPlaying, setPlaying] = useState(false);
  useEffect(() => {
    if (!isPlaying || position.goal !== null) return;
    const { sentence, question } = player.steps[position.index];
    const goOn = () => setPlaying(!(document.activeElement instanceof HTMLInputElement) && player.next());
    const timer = setTimeout(goOn, readingTimeOf(sentence.text) + (question ? GUESSING_MS : 0));
    return () => clearTimeout(timer);
  }, [isPlaying, position, player]);
  return [isPlaying, setPlaying] as const;
}
