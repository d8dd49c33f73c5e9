/** Every step that a reader can watch, including the outcomes of wrong answers. */
import type { Step } from '../../steps/step';
import { stepsBehindTurn, stepsInTurn } from '../../steps/turns';

export interface PlayedStep {
  readonly id: string;
  readonly step: Step;
  /** The step that the animation starts from. */
  readonly before: Step;
  readonly steps: readonly Step[];
}

export const playedStepsOf = (story: readonly Step[]): PlayedStep[] =>
  story.flatMap((_, index) =>
    [{ index, turn: undefined }, ...stepsBehindTurn(story, index)].map(({ index: at, turn }) => {
      const steps = stepsInTurn(story, turn);
      const variant = [turn?.phase === 'second' && 'second case', turn?.detour != null && `option ${turn.detour + 1}`];
      const id = [steps[at].id, ...variant].filter(Boolean).join(', ');
      return { id, step: steps[at], before: steps[Math.max(0, at - 1)], steps };
    }),
  );
