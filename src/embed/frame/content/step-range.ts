import type { EmbedOptions } from '../../../engine/share/embed-options';
import { withOpenings } from '../../../steps/parts';
import type { Step, Story } from '../../../steps/step';
import { withBeginnings } from '../../../steps/step-beginnings';

/**
 * The steps from `from` to `to`, or null if the range is invalid. A bound that's a time is ignored. If `from` is
 * missing and both `t` and `to` name steps, the range begins at `t`.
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

/**
 * The steps of a story that an embed shows. In an excerpt or a custom lesson, each course part gets extra steps that
 * introduce it and state its rule, so that it can stand alone.
 */
export function embeddedSteps(
  { id }: Pick<Story, 'id'>,
  steps: readonly Step[],
  options: Pick<EmbedOptions, 't' | 'from' | 'to'>,
): readonly Step[] | null {
  const range = stepsInRange(steps, options);
  if (range === null || (id !== null && range.length === steps.length)) return range;
  return withOpenings(withBeginnings(steps)).filter((step) =>
    range.some((one) => one.id === (step.standsAt ?? step.id)),
  );
}
