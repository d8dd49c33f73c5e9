import type { EmbedOptions } from '../../../engine/share/embed-options';
import { withOpenings } from '../../../steps/parts';
import type { Step, Story } from '../../../steps/step';

/**
 * The steps between `from` and `to`, where these name steps; null if there are no such steps. Without `from`, a range
 * that ends at a step begins at `t`.
 */
export function stepsInRange<S extends Step>(
  steps: readonly S[],
  { t, from, to }: Pick<EmbedOptions, 't' | 'from' | 'to'>,
): readonly S[] | null {
  const indexOf = (name: string) => steps.findIndex(({ id }) => `cue:${id}` === name);
  const start = from ?? (typeof to === 'string' && t.type === 'cue' ? `cue:${t.id}` : null);
  const first = typeof start === 'string' ? indexOf(start) : 0;
  const last = typeof to === 'string' ? indexOf(to) : steps.length - 1;
  if (first < 0 || last < first) return null;
  // A range that ends on a question includes the answer.
  return steps.slice(first, last + (steps[last].question ? 2 : 1));
}

/** The steps of a story that an embed shows. The parts of an excerpt, and those of a typed lesson, stand alone. */
export function embeddedSteps(
  { id }: Pick<Story, 'id'>,
  steps: readonly Step[],
  options: Pick<EmbedOptions, 't' | 'from' | 'to'>,
): readonly Step[] | null {
  const range = stepsInRange(steps, options);
  if (range === null || (id !== null && range.length === steps.length)) return range;
  return withOpenings(steps).filter((step) => range.some((one) => one.id === (step.standsAt ?? step.id)));
}
