import type { Step } from './step';
import { playedFrom } from './step-stage';

/** Records when each step of a whole story began, so that any selection of them has the same arrows and labels. */
export const withBeginnings = <S extends Step>(steps: readonly S[]): readonly S[] =>
  steps.map((step) => ({ ...step, beganAt: playedFrom(step, steps) ?? null }));
