/**
 * Tracks the reader's progress through an interactive question (a turn), which always occupies two steps: the question
 * and the chosen outcome.
 */
import type { Step, StepPair, StepPosition, TurnState } from './step';

/** The question and answer that are being played, which are either the original ones or those of `secondCase`. */
function caseOf(steps: readonly Step[], { index, phase }: TurnState): StepPair {
  const second = phase === 'second' ? steps[index].question?.turn?.secondCase : undefined;
  return second ?? [steps[index], steps[index + 1]];
}

/** Whether a step asks for a choice that can be played. An excerpt may end before the answer. */
export const isTurnAt = (steps: readonly Step[], index: number): boolean =>
  steps[index]?.question?.turn !== undefined && index + 1 < steps.length;

/**
 * The steps with the turn's current question and outcome swapped in. These keep the ids and positions of the two that
 * they replace.
 */
export function stepsInTurn<S extends Step>(steps: readonly S[], turn: TurnState | undefined): readonly S[] {
  if (turn === undefined || !isTurnAt(steps, turn.index)) return steps;
  const [question, answer] = caseOf(steps, turn);
  const detour = turn.detour === null ? undefined : question.question?.turn?.detours[turn.detour];
  const shown = detour ? [{ ...question, run: detour.run }, detour] : [question, answer];
  return steps.map((step, i) => {
    const other = shown[i - turn.index] ?? step;
    return other === step ? step : { ...step, ...other, id: step.id, part: step.part, chapter: step.chapter };
  });
}

/**
 * The step whose caption is shown. While a wrong choice plays, the question stays up so that the caption doesn't spoil
 * the outcome.
 */
export const narratedStep = <S extends Step>(steps: readonly S[], { index, goal }: StepPosition): S =>
  steps[goal === null || (goal > index && steps[index].question && steps[goal].picture?.isHarm) ? index : goal];

/**
 * The extra steps that the turn at an index can show, which are its detours and its second case. Each comes with its
 * position and the state of the turn in which it appears.
 */
export function stepsBehindTurn(steps: readonly Step[], index: number) {
  const second = steps[index].question?.turn?.secondCase;
  const detoursOf = ({ question }: Step, turn: TurnState) =>
    Object.entries(question?.turn?.detours ?? {}).map(([option, step]) => ({
      step,
      index: index + 1,
      turn: { ...turn, tried: [Number(option)], isMissed: true, detour: Number(option) },
    }));
  const first: TurnState = { index, phase: 'first', tried: [], isMissed: false, detour: null };
  const turn: TurnState = { ...first, phase: 'second' };
  const ofSecond = second && [
    ...second.map((step, i) => ({ step, index: index + i, turn })),
    ...detoursOf(second[0], turn),
  ];
  return [...detoursOf(steps[index], first), ...(ofSecond ?? [])];
}

/** @param steps the steps as currently shown, from `stepsInTurn` */
export function turnAfterChoice(steps: readonly Step[], { index, turn }: StepPosition, option: number): TurnState {
  const before = turn?.index === index ? turn : ({ index, phase: 'first', tried: [], isMissed: false } as const);
  const isRight = steps[index].question?.options[option]?.correct === true;
  return {
    ...before,
    tried: [...before.tried.filter((other) => other !== option), option],
    isMissed: before.isMissed || !isRight,
    detour: isRight ? null : option,
  };
}

/**
 * What follows an outcome instead of the next step. A wrong choice is taken back, and a reader who chose wrongly gets
 * the second case. After that, the first case's answer is shown again if its scene continues.
 *
 * @param steps the steps as currently shown, from `stepsInTurn`
 */
export function sequelOf(steps: readonly Step[], { index, goal, turn }: StepPosition) {
  if (turn === undefined || (goal ?? index) !== turn.index + 1) return null;
  if (turn.detour !== null) return 'takeBack';
  const { secondCase, goesOn } = steps[turn.index].question?.turn ?? {};
  if (turn.phase === 'first') return turn.isMissed && secondCase ? 'second' : null;
  return turn.phase === 'second' && goesOn ? 'recap' : null;
}

/** After a wrong choice, the correct option if it's the only one that the reader hasn't tried. Otherwise null. */
export function onlyOptionLeft(steps: readonly Step[], position: StepPosition): number | null {
  const { turn } = position;
  if (turn === undefined || sequelOf(steps, position) !== 'takeBack') return null;
  const options = steps[turn.index].question?.options ?? [];
  const left = options.flatMap(({ correct }, i) => (correct || !turn.tried.includes(i) ? i : []));
  return left.length === 1 ? left[0] : null;
}

/**
 * The option with the most votes. Ties go to a wrong option, which is more instructive. Returns null if the step isn't
 * a turn, nobody voted, or that option has already been played.
 */
export function choiceOfClass(
  steps: readonly Step[],
  { index, turn }: StepPosition,
  votes: readonly number[],
): number | null {
  const most = Math.max(1, ...votes);
  const leading = isTurnAt(steps, index) ? votes.flatMap((count, i) => (count === most ? i : [])) : [];
  const choice = leading.find((i) => !steps[index].question?.options[i]?.correct) ?? leading.at(0) ?? null;
  return choice === null || (turn?.index === index && turn.tried.includes(choice)) ? null : choice;
}
