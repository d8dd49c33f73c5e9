/** The user's answers, by part of the question. */
import {
  type AnswerConfidence,
  type ChallengeQuestionPart,
  type ChosenAnswerIndexes,
  isSameAnswer,
} from '../../content/challenges';

export interface ChallengePrediction {
  /** By part: the selected choices; if choices are judged one by one, those judged possible. */
  readonly picks: Readonly<Record<string, ChosenAnswerIndexes>>;
  /** By part: the choices judged impossible. */
  readonly denied: Readonly<Record<string, ChosenAnswerIndexes>>;
  readonly confidence: AnswerConfidence | null;
}

export const EMPTY_PREDICTION: ChallengePrediction = { picks: {}, denied: {}, confidence: null };

/** The prediction for an earlier answer, given as the indexes chosen in each part. */
export function predictionOf(
  parts: readonly ChallengeQuestionPart[],
  chosen: readonly ChosenAnswerIndexes[],
): ChallengePrediction {
  const deniedIn = ({ form, choices }: ChallengeQuestionPart, i: number) =>
    form === 'each' ? choices.map((_, place) => place).filter((place) => !chosen[i].includes(place)) : [];
  return {
    ...EMPTY_PREDICTION,
    picks: Object.fromEntries(parts.map(({ id }, i) => [id, chosen[i]])),
    denied: Object.fromEntries(parts.map((part, i) => [part.id, deniedIn(part, i)])),
  };
}

const NONE: ChosenAnswerIndexes = [];

export const choicesMarkedYes = ({ picks }: ChallengePrediction, { id }: ChallengeQuestionPart): ChosenAnswerIndexes =>
  picks[id] ?? NONE;
export const choicesMarkedNo = ({ denied }: ChallengePrediction, { id }: ChallengeQuestionPart): ChosenAnswerIndexes =>
  denied[id] ?? NONE;

const without = (answer: ChosenAnswerIndexes, place: number): ChosenAnswerIndexes =>
  answer.filter((other) => other !== place);
const withPlace = (answer: ChosenAnswerIndexes, place: number): ChosenAnswerIndexes =>
  [...without(answer, place), place].sort((a, b) => a - b);

/** Selects a choice; with multiple choices, toggles it. */
export function toggleChoice(
  prediction: ChallengePrediction,
  part: ChallengeQuestionPart,
  place: number,
): ChallengePrediction {
  const own = choicesMarkedYes(prediction, part);
  const next = part.form === 'one' ? [place] : own.includes(place) ? without(own, place) : withPlace(own, place);
  return { ...prediction, picks: { ...prediction.picks, [part.id]: next } };
}

/** Judges one choice. */
export function markChoiceYesOrNo(
  prediction: ChallengePrediction,
  part: ChallengeQuestionPart,
  place: number,
  isYes: boolean,
): ChallengePrediction {
  const [yes, no] = [choicesMarkedYes(prediction, part), choicesMarkedNo(prediction, part)];
  return {
    ...prediction,
    picks: { ...prediction.picks, [part.id]: isYes ? withPlace(yes, place) : without(yes, place) },
    denied: { ...prediction.denied, [part.id]: isYes ? without(no, place) : withPlace(no, place) },
  };
}

/** The parts without an answer. With multiple choices, none is a valid answer. */
export function unansweredQuestionParts(
  prediction: ChallengePrediction,
  parts: readonly ChallengeQuestionPart[],
): readonly ChallengeQuestionPart[] {
  return parts.filter((part) => {
    if (part.form === 'several') return false;
    const judged = choicesMarkedYes(prediction, part).length + choicesMarkedNo(prediction, part).length;
    return judged < (part.form === 'one' ? 1 : part.choices.length);
  });
}

export const isPredictionCorrect = (prediction: ChallengePrediction, part: ChallengeQuestionPart): boolean =>
  isSameAnswer(choicesMarkedYes(prediction, part), part.answer);

export const countCorrectParts = (prediction: ChallengePrediction, parts: readonly ChallengeQuestionPart[]): number =>
  parts.filter((part) => isPredictionCorrect(prediction, part)).length;
