import { useId } from 'react';
import type { AnswerChoice, ChallengeQuestionPart } from '../../content/challenges';
import { CHALLENGE_LIST_TEXTS, type ChallengeListTexts, useTexts } from '../../i18n';
import { termColorClassName } from '../../picture/primitives/canvas-styles';
import { Icon } from '../../ui';
import type { ChallengeTextFormatter } from './challenge-text-formatter';
import { LogIndexAnswerSlider } from './LogIndexAnswerSlider';
import {
  type ChallengePrediction,
  choicesMarkedNo,
  choicesMarkedYes,
  markChoiceYesOrNo,
  toggleChoice,
} from './prediction';

interface PartFieldProps {
  readonly part: ChallengeQuestionPart;
  readonly label: string;
  readonly wording: ChallengeTextFormatter;
  readonly prediction: ChallengePrediction;
  /** The answer is locked and read-only. */
  readonly locked: boolean;
  readonly onChange: (prediction: ChallengePrediction) => void;
}

/** One part of the question with its choices. */
export function QuestionPartField(props: PartFieldProps) {
  const { part, label, locked } = props;
  const contents = useTexts(CHALLENGE_LIST_TEXTS);
  const hint = hintOf(part, contents);
  return (
    <fieldset className={`part${locked ? ' is-locked' : ''}`} disabled={locked}>
      <legend>
        {label}
        {hint === null || locked ? null : <span className="part__hint">{hint}</span>}
      </legend>
      {part.log !== undefined ? (
        <LogIndexAnswerSlider {...props} />
      ) : part.form === 'each' ? (
        <YesNoChoices {...props} />
      ) : (
        <ChoiceRow {...props} />
      )}
    </fieldset>
  );
}

function hintOf({ form, choices, log }: ChallengeQuestionPart, contents: ChallengeListTexts): string | null {
  if (log !== undefined) return contents.drag[log.mark];
  if (form !== 'one') return form === 'several' ? contents.several : contents.each;
  return choices[0].type === 'server' ? contents.tap : null;
}

/** Choices in a row. */
function ChoiceRow({ part, wording, prediction, locked, onChange }: PartFieldProps) {
  const name = useId();
  const picks = choicesMarkedYes(prediction, part);
  return (
    <div className="choices wrap">
      {part.choices.map((choice, place) => {
        const isPicked = picks.includes(place);
        return (
          <label
            key={wording.choice(choice)}
            className={`choice choice--${choice.type}${isPicked ? ' is-picked' : ''}`}
          >
            <input
              type={part.form === 'one' ? 'radio' : 'checkbox'}
              name={name}
              checked={isPicked}
              onChange={() => onChange(toggleChoice(prediction, part, place))}
            />
            <span className="choice__face">
              {locked && isPicked ? <Icon name="lock" size={14} /> : null}
              <AnswerChoiceContent choice={choice} wording={wording} />
            </span>
          </label>
        );
      })}
    </div>
  );
}

/** Choices in a column, each with Yes and No. */
function YesNoChoices({ part, wording, prediction, onChange }: PartFieldProps) {
  const name = useId();
  const { choices } = useTexts(CHALLENGE_LIST_TEXTS);
  return (
    <div className="stack">
      {part.choices.map((choice, place) => {
        const said = wording.choice(choice);
        return (
          <div key={said} className="judged__row row" role="radiogroup" aria-label={said}>
            <AnswerChoiceContent choice={choice} wording={wording} />
            {([true, false] as const).map((isYes) => {
              const isPicked = (
                isYes ? choicesMarkedYes(prediction, part) : choicesMarkedNo(prediction, part)
              ).includes(place);
              return (
                <label key={String(isYes)} className={`choice${isPicked ? ' is-picked' : ''}`}>
                  <input
                    type="radio"
                    name={`${name}.${place}`}
                    checked={isPicked}
                    onChange={() => onChange(markChoiceYesOrNo(prediction, part, place, isYes))}
                  />
                  <span className="choice__face">{isYes ? choices.yes : choices.no}</span>
                </label>
              );
            })}
          </div>
        );
      })}
    </div>
  );
}

interface ChoiceFaceProps {
  readonly choice: AnswerChoice;
  readonly wording: ChallengeTextFormatter;
}

/** What a choice shows: entries and logs as cells, everything else as text. */
export function AnswerChoiceContent({ choice, wording }: ChoiceFaceProps) {
  if (choice.type === 'entry') {
    return (
      <>
        <span className="unseen">{wording.choice(choice)}</span>
        <span className="choice__index" aria-hidden="true">
          {choice.index}
        </span>
        <Cell term={choice.term} />
      </>
    );
  }
  if (choice.type !== 'log') return wording.choice(choice);
  return (
    <span className="choice__log">
      <span className="unseen">{wording.choice(choice)}</span>
      {choice.terms.map((term, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: the index identifies the entry.
        <Cell key={i} term={term} />
      ))}
    </span>
  );
}

function Cell({ term }: { readonly term: number }) {
  return (
    <span className={`choice__cell ${term === 0 ? 'is-hole' : termColorClassName(term)}`} aria-hidden="true">
      {term === 0 ? '' : term}
    </span>
  );
}
