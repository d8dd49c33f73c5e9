/** The row of controls below a story, on its page or in an embed with full controls. */
import './reader.css';
import { type ReactNode, use, useEffect, useState, useSyncExternalStore } from 'react';
import { PROOF_WAYS } from '../../content/proof';
import { TOUR_TEXTS, useTexts } from '../../i18n';
import { readingTimeOf } from '../../steps/pacing';
import { StepProgress } from '../../steps/StepProgress';
import { StepQuestion } from '../../steps/StepQuestion';
import { narratedStepIndex } from '../../steps/step';
import { pressNext, type StepPlayer } from '../../steps/step-player';
import { onlyOptionLeft, sequelOf } from '../../steps/turns';
import { Button, Icon, IconButton, IconMenuButton, type MenuItem, menuItem, onSingleClick } from '../../ui';
import { PickWayContext } from '../../views/proof/lazy-proof-list';

interface ReaderControlsProps {
  readonly player: StepPlayer;
  readonly autoplay: Autoplay;
  /** The button that replaces Next on the last step. */
  readonly end: { readonly label: string; go(): void };
  /** Whether to offer `end` at the current step, even if it isn't the last one. */
  readonly isEnd?: boolean;
  /** Whether the page has its own shortcuts for moving between steps. */
  readonly hasShortcuts?: boolean;
  /** Shown at the end of the row, unless a question's answers need the space. */
  readonly children?: ReactNode;
}

/**
 * Moves the focus to Next, or to the button in its place. Call it from a control that disappears when used, or the
 * keyboard focus is lost.
 */
export const focusNext = (): void =>
  document.querySelector<HTMLElement>('.controls__next')?.focus({ preventScroll: true });

export const useNarratedIndex = (player: StepPlayer): number =>
  narratedStepIndex(useSyncExternalStore(player.subscribe, player.position));

export function ReaderControls({ player, autoplay, end, isEnd = false, hasShortcuts, children }: ReaderControlsProps) {
  const { story } = useTexts().pages;
  const texts = useTexts(TOUR_TEXTS);
  const position = useSyncExternalStore(player.subscribe, player.position);
  const index = narratedStepIndex(position);
  const { next, voice, proof } = player.steps[index];
  const openWays = proof?.failed?.length && position.goal === null ? PROOF_WAYS.length - proof.failed.length : 0;
  const canPick = use(PickWayContext) !== undefined && openWays > 1;
  const labels = { next: canPick ? texts.pickForMe : story.next, back: story.back, ...voice?.labels };
  const sequel = sequelOf(player.steps, position);
  const isLast = isEnd || (index + 1 === player.steps.length && sequel === null);
  const hasChoice = onlyOptionLeft(player.steps, position) === null;
  const inTurn = voice?.isForeign
    ? { takeBack: hasChoice ? `↶ ${labels.back}` : labels.next, second: labels.next, recap: labels.next }
    : { takeBack: hasChoice ? texts.takeBack : texts.showAnswer, second: texts.secondCase, recap: labels.next };
  const skip = voice?.isForeign ? labels.next : texts.skip;
  const goOn = () => pressNext(player, isEnd) || end.go();
  return (
    <div className="reader__bar" lang={voice?.language}>
      <fieldset className="controls" aria-label={story.controls}>
        <div className="controls__start">
          <IconButton
            className="controls__back"
            icon={<Icon name="previous" size={18} />}
            label={labels.back}
            tip="above-start"
            disabled={index === 0}
            onClick={() => {
              autoplay.stop();
              player.back();
            }}
          />
          {autoplay.isOn && (
            <IconButton icon={<Icon name="pause" />} label={texts.pause} tip="above" onClick={autoplay.stop} />
          )}
        </div>
        <div className="controls__main">
          <StepQuestion player={player} onAnswered={focusNext} isAsked>
            {(isOpen) => (
              <Button
                variant={isOpen ? 'plain' : 'primary'}
                className="controls__next"
                onClick={
                  isOpen || (position.goal === null && (isLast || sequel === 'takeBack')) ? onSingleClick(goOn) : goOn
                }
              >
                {isLast ? end.label : isOpen ? skip : sequel ? inTurn[sequel] : (next ?? labels.next)}
              </Button>
            )}
          </StepQuestion>
        </div>
        <div className="controls__end">{children}</div>
      </fieldset>
      <StepProgress
        titles={player.steps.map(({ part }) => part)}
        index={index}
        onGo={player.goTo}
        handlesKeys={!hasShortcuts}
      />
    </div>
  );
}

export function TakeOverButton({ player, onClick }: { readonly player: StepPlayer; readonly onClick: () => void }) {
  const { story } = useTexts().pages;
  const { voice } = player.steps[useNarratedIndex(player)];
  return (
    <Button variant="plain" className="controls__hand" title={story.takeOverHint} onClick={onClick}>
      <Icon name="hand" size={18} />
      <span lang={voice?.language}>{voice?.labels['take-over'] ?? story.takeOver}</span>
    </Button>
  );
}

interface ReaderMenuProps {
  readonly player: StepPlayer;
  readonly autoplay: Autoplay;
  /** Further items, listed after those for playback. */
  readonly items: () => readonly MenuItem[];
}

/** The menu of rarely used controls. */
export function ReaderMenu({ player, autoplay, items }: ReaderMenuProps) {
  const { story } = useTexts().pages;
  const texts = useTexts(TOUR_TEXTS);
  const index = useNarratedIndex(player);
  const allItems = (): MenuItem[] => [
    menuItem(autoplay.isOn ? texts.pause : texts.play, autoplay.isOn ? autoplay.stop : autoplay.start, {
      disabled: index + 1 === player.steps.length,
    }),
    { type: 'item', id: 'again', label: story.again, disabled: index === 0, onSelect: player.again },
    { type: 'rule' },
    ...items(),
  ];
  return <IconMenuButton label={texts.more} items={allItems} />;
}

/** Menu items for the parts of a story, with the current part checked. */
export function partItems({ steps, position, goTo }: StepPlayer): Extract<MenuItem, { type: 'item' }>[] {
  const current = steps.slice(0, narratedStepIndex(position()) + 1).findLastIndex(({ part }) => part);
  return steps.flatMap(({ id, part }, i) =>
    part ? { type: 'item', id, label: part, checked: i === current, onSelect: () => goTo(i) } : [],
  );
}

/** The extra time that autoplay allows for a prediction, in real milliseconds. */
const GUESSING_MS = 3000;

export type Autoplay = ReturnType<typeof useAutoplay>;

/**
 * Goes to the next step after the sentence's reading time. Turns itself off at the end, or if an input has the focus
 * when that time is up.
 */
export function useAutoplay(player: StepPlayer) {
  const position = useSyncExternalStore(player.subscribe, player.position);
  const [isOn, setOn] = useState(false);
  useEffect(() => {
    if (!isOn || position.goal !== null) return;
    const { sentence, question } = player.steps[position.index];
    const goOn = () => setOn(!(document.activeElement instanceof HTMLInputElement) && player.next());
    const timer = setTimeout(goOn, readingTimeOf(sentence.text) + (question ? GUESSING_MS : 0));
    return () => clearTimeout(timer);
  }, [isOn, position, player]);
  const start = () => {
    if (position.goal === null) player.next();
    setOn(true);
  };
  return { isOn, start, stop: () => setOn(false) };
}
