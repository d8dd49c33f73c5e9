import { type FormEvent, useEffect, useRef } from 'react';
import {
  ANSWER_CONFIDENCES,
  type AnswerConfidence,
  type ChallengeInstance,
  type ChallengeQuestionPart,
} from '../../content/challenges';
import { CHALLENGE_LIST_TEXTS, type ChallengeTexts, useTexts } from '../../i18n';
import { Button, Icon, SegmentedControl } from '../../ui';
import { ChallengeDescription } from './ChallengeDescription';
import type { ChallengePhase } from './challenge-player';
import type { ChallengeTextFormatter } from './challenge-text-formatter';
import { type ChallengePrediction, choicesMarkedYes, unansweredQuestionParts } from './prediction';
import { QuestionPartField } from './QuestionPartField';

interface QuestionProps {
  readonly situation: ChallengeInstance;
  readonly words: ChallengeTexts;
  readonly wording: ChallengeTextFormatter;
  readonly prediction: ChallengePrediction;
  readonly phase: ChallengePhase;
  readonly onChange: (prediction: ChallengePrediction) => void;
  readonly onLock: () => void;
  readonly onUnlock: () => void;
  readonly onRun: () => void;
  /** Set in a class poll, which the lecturer runs; `message` is the status text. */
  readonly vote?: { readonly isOpen: boolean; readonly message: string };
}

/** The parts of the question, the confidence, and the buttons to lock the answer and run. */
export function ChallengeQuestion(props: QuestionProps) {
  const { situation, words, wording, prediction, phase, onChange } = props;
  const submit = (event: FormEvent) => {
    event.preventDefault();
    if (phase === 'predict') props.onLock();
    else props.onRun();
  };
  return (
    <form className="prediction stack" onSubmit={submit}>
      <ChallengeDescription situation={situation} />
      {situation.parts.map((part) => (
        <QuestionPartField
          key={part.id}
          part={part}
          label={wording.fill(words.parts[part.id])}
          wording={wording}
          prediction={prediction}
          locked={phase !== 'predict'}
          onChange={onChange}
        />
      ))}
      {phase === 'predict' && props.vote?.isOpen !== false ? <SubmitAnswer {...props} /> : <LockedAnswer {...props} />}
    </form>
  );
}

/** The confidence, and the button that locks the answer. */
function SubmitAnswer({ situation, words, wording, prediction, onChange, vote }: QuestionProps) {
  const contents = useTexts(CHALLENGE_LIST_TEXTS);
  const { common } = useTexts();
  const open = unansweredQuestionParts(prediction, situation.parts);
  const isUnsure = vote === undefined && prediction.confidence === null;
  const isReady = open.length === 0 && !isUnsure;
  const missing = [
    ...open.map((part: ChallengeQuestionPart) => wording.fill(words.parts[part.id])),
    ...(isUnsure ? [contents.confidence] : []),
  ];
  return (
    <div className={open.length === 0 ? 'commit commit--due' : 'commit'}>
      {vote !== undefined ? null : (
        <div className="commit__sure">
          <p aria-hidden="true">{contents.confidence}</p>
          <SegmentedControl<AnswerConfidence>
            label={contents.confidence}
            value={prediction.confidence}
            choices={ANSWER_CONFIDENCES.map((value) => ({ value, label: contents.confidences[value] }))}
            onChange={(confidence) => onChange({ ...prediction, confidence })}
          />
        </div>
      )}
      <Button
        type="submit"
        variant="primary"
        disabled={!isReady}
        title={isReady ? undefined : contents.open(common.list(missing))}
        icon={<Icon name="lock" />}
      >
        {contents.lock}
      </Button>
    </div>
  );
}

/** The locked answer, and the button that continues the run. */
function LockedAnswer({ situation, wording, prediction, phase, onUnlock, vote }: QuestionProps) {
  const contents = useTexts(CHALLENGE_LIST_TEXTS);
  const button = useRef<HTMLButtonElement>(null);
  // The focused button disappears, so the next one takes the focus, without scrolling the picture out of view.
  useEffect(() => button.current?.focus({ preventScroll: true }), []);
  const isAnswered = phase !== 'predict' && unansweredQuestionParts(prediction, situation.parts).length === 0;
  const said = situation.parts.flatMap((part) =>
    part.form === 'each' ? [] : [wording.answer(part, choicesMarkedYes(prediction, part))],
  );
  return (
    <div className="commit commit--locked">
      <div className="commit__said" role="status">
        {isAnswered ? (
          <strong>{said.length === 0 ? contents.lockedAll : contents.locked(said.join(' · '))}</strong>
        ) : null}
        <p>
          {vote?.message ?? contents.nowWatch}{' '}
          {phase === 'locked' && vote?.isOpen !== false ? (
            <button type="button" className="commit__change" onClick={onUnlock}>
              {contents.change}
            </button>
          ) : null}
        </p>
      </div>
      {vote !== undefined && phase !== 'running' ? null : (
        <Button
          ref={button}
          type="submit"
          variant="primary"
          icon={<Icon name={phase === 'running' ? 'forward' : 'play'} />}
        >
          {phase === 'running' ? contents.skip : contents.run}
        </Button>
      )}
    </div>
  );
}
