/** A step's question. The reader picks an answer, and then the run shows whether it was right. */
import './step-question.css';
import { type ReactNode, type Ref, useLayoutEffect, useRef, useState, useSyncExternalStore } from 'react';
import type { QuestionOption, Sentence } from '../engine/scenario-text';
import { STEP_QUESTION_TEXTS, useTexts } from '../i18n';
import { Button, Icon, onSingleClick, UnstyledButton } from '../ui';
import { announce } from '../ui/announcer';
import { isIndexList, usePlaythrough, usePlaythroughValue } from './playthrough';
import { SentenceText } from './SentenceText';
import { rightChoicesOf, type Voice } from './step';
import type { StepPlayer } from './step-player';
import { isTurnAt } from './turns';

interface QuestionOptionsProps {
  readonly boxRef?: Ref<HTMLFieldSetElement>;
  readonly label: Sentence;
  readonly voice?: Voice;
  /** Whether to repeat the question, for when the caption above no longer shows it. */
  readonly repeatsLabel?: boolean;
  /** Whether to speak the verdict as soon as the reader chooses, ahead of the caption that gives the reason. */
  readonly announcesVerdict?: boolean;
  readonly options: readonly QuestionOption[];
  /** The indexes of the selected options. */
  readonly chosen: readonly number[];
  /** Whether several options can be chosen, in which case a button confirms them. */
  readonly isMultiple: boolean;
  /** That button's label, if it does something other than check the answer. */
  readonly confirmLabel?: string;
  /** Whether to show which options are correct. */
  readonly isRevealed: boolean;
  /** The wrong options already tried, for a question that allows another attempt. */
  readonly missed?: readonly number[];
  /** Null if the selection can't be changed. */
  readonly onChoose: ((chosen: readonly number[]) => void) | null;
  /** Renders what follows the options. `isUnconfirmed` is true if the selection differs from `chosen`. */
  readonly children?: (isUnconfirmed: boolean) => ReactNode;
}

const SIGNS = {
  question: '?',
  right: '✓',
  wrong: '✕',
  confirm: '✓',
  several: '☑ ☑',
  rightOption: '✓',
  wrongOption: '✕',
};

export function QuestionOptions(props: QuestionOptionsProps) {
  const { label, voice, repeatsLabel = false, options, chosen, isMultiple, isRevealed, missed, onChoose } = props;
  const texts = useTexts(STEP_QUESTION_TEXTS);
  const words = {
    ...texts,
    confirm: props.confirmLabel ?? texts.confirm,
    ...(voice?.isForeign && SIGNS),
    ...voice?.labels,
  };
  const [draft, setDraft] = useState<readonly number[] | null>(null);
  const marked = (onChoose && draft) ?? chosen;
  const right = isRevealed ? rightChoicesOf(options) : [];
  const confirm = (choice: readonly number[]) => {
    setDraft(null);
    const answer = rightChoicesOf(options);
    if (props.announcesVerdict && answer.length > 0)
      announce(choice.join() === answer.join() ? words.right : words.wrong);
    onChoose?.(choice);
  };
  const press = (i: number) => {
    if (!isMultiple) confirm([i]);
    else setDraft(marked.includes(i) ? marked.filter((other) => other !== i) : [...marked, i].sort((a, b) => a - b));
  };
  const isJudged = right.length > 0 && chosen.length > 0 && !missed?.length;
  const isRight = chosen.join() === right.join();
  const isCorrected = isJudged && !isRight && !voice?.isForeign;
  return (
    <fieldset
      ref={props.boxRef}
      tabIndex={-1}
      className={`step-question wrap${onChoose ? ' is-open' : isCorrected ? ' is-corrected' : ''}`}
      aria-label={repeatsLabel ? label.text : words.question}
      lang={voice?.language}
    >
      {repeatsLabel ? (
        <p>
          {missed && onChoose && !voice?.isForeign ? <strong>{words.yourTurn} </strong> : null}
          <SentenceText sentence={label} target="_blank" />
        </p>
      ) : null}
      <div className="step-question__options">
        {options.map((option, i) => {
          const isWrong = missed?.includes(i) || (right.length > 0 && !option.correct && chosen.includes(i));
          return (
            <UnstyledButton
              // biome-ignore lint/suspicious/noArrayIndexKey: two options may have the same words.
              key={i}
              className={`button${right.includes(i) ? ' is-right' : isWrong ? ' is-wrong' : ''}`}
              aria-pressed={marked.includes(i)}
              disabled={onChoose === null}
              onClick={onSingleClick(() => press(i))}
            >
              {right.includes(i) || isWrong ? <Icon name={isWrong ? 'close' : 'check'} /> : null}
              <span>
                <SentenceText sentence={option} />
              </span>
              {right.includes(i) ? <span className="unseen"> ({words.rightOption})</span> : null}
              {missed?.includes(i) ? <span className="unseen"> ({words.wrongOption})</span> : null}
            </UnstyledButton>
          );
        })}
      </div>
      {isMultiple && onChoose !== null ? (
        <Button
          variant="plain"
          disabled={draft === null || draft.length === 0}
          onClick={onSingleClick(() => confirm(marked))}
        >
          {words.confirm}
        </Button>
      ) : null}
      <p role={props.announcesVerdict ? undefined : 'status'}>
        {isJudged ? (isRight ? words.right : words.wrong) : null}
        {isMultiple && onChoose !== null ? words.several : null}
      </p>
      {isCorrected ? (
        <strong className="step-question__correction">{words.answerIs(right.map((i) => options[i].text))}</strong>
      ) : null}
      {props.children?.(marked.join() !== chosen.join())}
    </fieldset>
  );
}

interface StepQuestionProps {
  readonly player: StepPlayer;
  /** Called when the options are about to be disabled, so that the caller can move the focus. */
  readonly onAnswered?: () => void;
  /**
   * Whether the caption already asks the question, in which case it's repeated only once the reader leaves that step.
   */
  readonly isAsked?: boolean;
  /** Renders what follows the question, such as the Next button. `isOpen` is true while the reader can choose. */
  readonly children?: (isOpen: boolean) => ReactNode;
}

/**
 * Shows a question's options below the caption. Picking one usually advances to the following step, where the correct
 * answer is marked. Next skips the question.
 */
export function StepQuestion({ player, onAnswered, isAsked = false, children }: StepQuestionProps) {
  const question = useQuestion(player, isAsked, onAnswered);
  const box = useRef<HTMLFieldSetElement>(null);
  const openId = question?.onChoose ? question.id : null;
  // Move focus off Next so that someone pressing Enter repeatedly doesn't skip the question. Tab reaches the first
  // option.
  useLayoutEffect(() => {
    const fieldset = box.current;
    const isReading = document.hasFocus() && document.activeElement?.matches('body, .controls__next');
    if (openId === null || onAnswered === undefined || fieldset === null || !isReading) return;
    // Without this, browsers would show a focus ring even to mouse users.
    fieldset.toggleAttribute('data-by-keyboard', document.activeElement?.matches(':focus-visible') === true);
    fieldset.focus({ preventScroll: true });
    return () => {
      if (document.activeElement === fieldset) onAnswered();
    };
  }, [openId, onAnswered]);
  return (
    <>
      {question && <QuestionOptions key={question.id} {...question} boxRef={box} announcesVerdict />}
      {children?.(Boolean(question?.onChoose))}
    </>
  );
}

function useQuestion(
  player: StepPlayer,
  isAsked: boolean,
  onAnswered?: () => void,
): (QuestionOptionsProps & { id: string }) | null {
  const { index, goal, turn } = useSyncExternalStore(player.subscribe, player.position, player.position);
  const { steps } = player;
  const asked = steps[index].question ? index : index - 1;
  const step = steps[asked];
  const [predicted = [], setPredicted] = usePlaythroughValue(usePlaythrough(player), `choice/${step?.id}`, isIndexList);
  if (!step?.question || (goal !== null && goal > asked + 1)) return null;
  const { sentence = step.sentence, options } = step.question;
  const isTurn = isTurnAt(steps, asked);
  const { tried = [], detour = null } = turn?.index === asked ? turn : {};
  const isLeft = (goal ?? index) !== asked;
  const played = tried.slice(-1).filter((option) => isLeft && (option === detour || options[option]?.correct));
  const chosen = isTurn ? played : predicted;
  const isAside = sentence !== step.sentence;
  if (isAside && isLeft && (chosen.length === 0 || (goal ?? index) < asked)) return null;
  const following = steps[asked + 1];
  const runDecides = following !== undefined && !following.question;
  const isRevealed = runDecides ? index > asked && (isLeft || !isTurn) : chosen.length > 0;
  // Don't mark a choice as wrong until its outcome has finished playing.
  const wrongOnes = tried.filter(
    (option) => !options[option]?.correct && (option !== detour || goal === null || !isLeft),
  );
  const choose = (choice: readonly number[]) => {
    if (!isTurn) setPredicted(choice);
    if (isTurn) player.choose(choice[0]);
    else if (runDecides) player.next();
    onAnswered?.();
  };
  return {
    id: step.id,
    options,
    chosen,
    isRevealed: isRevealed && detour === null,
    missed: isTurn ? wrongOnes : undefined,
    label: sentence,
    voice: step.voice,
    repeatsLabel: (isAside && !isAsked) || isLeft,
    isMultiple: rightChoicesOf(options).length > 1,
    onChoose: isRevealed || goal !== null ? null : choose,
  };
}
