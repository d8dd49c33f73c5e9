import type { ReactNode } from 'react';
import { CLASS_POLL_TEXTS, useTexts } from '../../i18n';
import type { CustomPollWording, PollBallot } from '../../presenting/sync/class-messages';
import { QuestionOptions } from '../../steps/StepQuestion';
import { plainSentence, type Voice } from '../../steps/step';

interface OwnQuestionProps {
  readonly wording: CustomPollWording;
  readonly voice?: Voice;
  readonly isOpen: boolean;
  readonly given: PollBallot | null;
  readonly message: string;
  readonly onAnswer: (ballot: PollBallot) => void;
  /** The picture, shown above the question. */
  readonly children: ReactNode;
}

/** An instructor's custom question, on a phone. The student can change their answer while the vote is open. */
export function OwnQuestion({
  wording: { text, choices, isMultiple, answer },
  voice,
  isOpen,
  given,
  message,
  onAnswer,
  children,
}: OwnQuestionProps) {
  const { send, unconfirmed } = useTexts(CLASS_POLL_TEXTS);
  const status = answer !== undefined || (isOpen && given === null) ? null : message;
  const options = choices.map((choice, i) => ({
    ...plainSentence(choice),
    correct: answer?.includes(i) === true,
  }));
  return (
    <div className="class__own stack" lang={voice?.language}>
      {children}
      <h1>{text}</h1>
      <QuestionOptions
        options={options}
        isMultiple={isMultiple}
        confirmLabel={send}
        voice={voice}
        label={plainSentence(text)}
        chosen={given?.[0] ?? []}
        isRevealed={answer !== undefined}
        onChoose={isOpen ? (chosen) => onAnswer([chosen]) : null}
      >
        {(isUnconfirmed) => (
          <p className="class__status" role="status">
            {isUnconfirmed ? unconfirmed : status}
          </p>
        )}
      </QuestionOptions>
    </div>
  );
}
