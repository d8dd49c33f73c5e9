/** The parts of a lesson, which are what people take from it. */
import type { Sentence } from '../engine/scenario-text';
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

/** For parts that stand alone: each begins with its title and its opening, and ends with its rule, if it has them. */
export function withOpenings<S extends Step>(steps: readonly S[]): readonly S[] {
  const parts = partsOf(steps);
  const saying = (step: S, id: string, spans: Sentence['spans']): S => ({
    ...step,
    id,
    standsAt: step.id,
    sentence: { text: spans.map(({ text }) => text).join(''), spans },
    question: undefined,
    invites: undefined,
    next: undefined,
    usualWord: undefined,
  });
  return steps.flatMap((step) => {
    const { id, title = '', steps: own = [] } = parts.find((part) => part.steps.includes(step)) ?? {};
    const { opening, rule } = own.at(0)?.teaching ?? {};
    const heading: Sentence['spans'] = [{ text: title, bold: true }, { text: '\n' }];
    const begun =
      step === own[0] && opening
        ? [saying(step, `${id}-opening`, [...heading, { text: opening }]), { ...step, part: undefined }]
        : [step];
    if (step !== own.at(-1) || !rule) return begun;
    return [...begun, { ...saying(step, `${id}-closing`, [{ text: rule, bold: true }]), part: undefined }];
  });
}
