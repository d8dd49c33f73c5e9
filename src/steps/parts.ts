/** The parts of a lesson, which are what people take from it. */
import type { Step } from './step';

export interface Part<S extends Step = Step> {
  /** That of its first step. */
  readonly id: string;
  readonly title: string;
  readonly steps: readonly S[];
}

/** Steps before the first heading belong to no part. */
export function partsOf<S extends Step>(steps: readonly S[]): readonly Part<S>[] {
  const starts = steps.flatMap(({ part: title, id }, at) => (title === undefined ? [] : { id, title, at }));
  return starts.map(({ id, title, at }, i) => ({ id, title, steps: steps.slice(at, starts[i + 1]?.at) }));
}
