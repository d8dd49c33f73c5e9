import type { EmbedOptions } from '../../../engine/share/embed-options';
import type { Step } from '../../../steps/step';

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
