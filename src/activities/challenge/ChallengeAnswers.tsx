import {
  type ChallengeQuestionPart,
  type ChosenAnswerIndexes,
  integersBetween,
  isSameAnswer,
} from '../../content/challenges/challenge-builders';
import { CHALLENGE_LIST_TEXTS, useTexts } from '../../i18n';
import { isIndexList, usePlaythrough, usePlaythroughValue } from '../../steps/playthrough';
import { Button, onSingleClick } from '../../ui';
import { Marked, OpenQuestion } from '../exercise/ExerciseFrame';
import { AnswerChoiceContent } from './AnswerChoiceContent';
import type { ChallengeTextFormatter } from './challenge-text-formatter';

interface PartProps {
  readonly part: ChallengeQuestionPart;
  readonly wording: ChallengeTextFormatter;
  readonly wordOf: ((command: string) => string) | undefined;
}

interface OpenPartProps extends PartProps {
  readonly parts: readonly ChallengeQuestionPart[];
  onAnswer(chosen: ChosenAnswerIndexes): void;
}

/** The buttons for an unanswered question. One click answers it, unless more than one choice can be right. */
export function OpenPart({ part, parts, onAnswer, ...words }: OpenPartProps) {
  const contents = useTexts(CHALLENGE_LIST_TEXTS);
  const [ticked = [], setTicked] = usePlaythroughValue(usePlaythrough(), `checked/${part.id}`, isIndexList);
  const isSingle = part.form === 'one';
  const toggle = (place: number) =>
    setTicked(integersBetween(0, part.choices.length - 1).filter((one) => ticked.includes(one) !== (one === place)));
  const confirm = (
    <Button variant={ticked.length > 0 ? 'primary' : 'plain'} onClick={onSingleClick(() => onAnswer(ticked))}>
      {ticked.length > 0 ? contents.check : contents.noneOfThem}
    </Button>
  );
  const label = words.wording.part(part);
  return (
    <OpenQuestion
      label={isSingle ? label : contents.several(label)}
      place={parts.length > 1 ? contents.part(parts.indexOf(part) + 1, parts.length) : undefined}
      confirm={isSingle ? null : confirm}
    >
      {part.choices.map((choice, place) => (
        <Button
          key={words.wording.choice(choice)}
          aria-pressed={isSingle ? undefined : ticked.includes(place)}
          onClick={onSingleClick(() => (isSingle ? onAnswer([place]) : toggle(place)))}
        >
          <AnswerChoiceContent choice={choice} {...words} />
        </Button>
      ))}
    </OpenQuestion>
  );
}

export function Answer({ part, chosen, ...words }: PartProps & { readonly chosen: ChosenAnswerIndexes }) {
  if (chosen.length === 0) return words.wording.answer(part, chosen);
  return chosen.map((place, i) => (
    <span key={place}>
      {i > 0 && ' · '}
      <AnswerChoiceContent choice={part.choices[place]} {...words} />
    </span>
  ));
}

/** Shows the correct answer, next to the reader's answer if that was wrong. */
export function PartResult({ chosen, ...props }: PartProps & { readonly chosen: ChosenAnswerIndexes | undefined }) {
  const contents = useTexts(CHALLENGE_LIST_TEXTS);
  const { part, wording } = props;
  return (
    <span>
      {wording.part(part)}{' '}
      <span className="exercise-marks">
        {' '}
        {chosen !== undefined && !isSameAnswer(chosen, part.answer) && (
          <Marked isRight={false}>
            <span className="unseen">{contents.yours} </span>
            <Answer {...props} chosen={chosen} />
            <span className="unseen">;</span>
          </Marked>
        )}{' '}
        <Marked isRight>
          <span className="unseen">{contents.truth} </span>
          <Answer {...props} chosen={part.answer} />
        </Marked>
      </span>
    </span>
  );
}
