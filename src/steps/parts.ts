/** Splits a lesson into its parts, and adds the screens that open and close them. */
import type { Sentence } from '../engine/scenario-text';
import type { Step } from './step';

export interface Part<S extends Step = Step> {
  /** The ID of the part's first step. */
  readonly id: string;
  readonly title: string;
  readonly steps: readonly S[];
}

/** Splits steps into parts. Any steps before the first heading belong to no part. */
export function partsOf<S extends Step>(steps: readonly S[]): readonly Part<S>[] {
  const starts = steps.flatMap(({ part: title, id }, at) => (title === undefined ? [] : { id, title, at }));
  return starts.map(({ id, title, at }, i) => ({ id, title, steps: steps.slice(at, starts[i + 1]?.at) }));
}

/** A chapter's steps without its asides. If an aside begins a part, the part's first remaining step takes its title. */
export const mainPathOf = (steps: readonly Step[]): readonly Step[] =>
  partsOf(steps).flatMap(({ title, steps: all }) =>
    all.filter(({ isAside }) => !isAside).map((step, i) => (i === 0 ? { ...step, part: title } : step)),
  );

/** The sentence that opens a part, or the one that closes it by stating the rule that the part taught. */
export interface PartSentence<S extends Step> {
  readonly type: 'opening' | 'rule';
  readonly id: string;
  readonly title: string;
  readonly text: string;
  /** The part's first step for an opening. For a rule, it's the part's last step that isn't text-only. */
  readonly at: S;
  /** The step whose picture is shown with the sentence, if that isn't `at`. */
  readonly shown?: S;
}

/** Makes a step that shows a part's opening or rule beside another step's picture. */
export function stepSaying<S extends Step>({ type, id, title, text, at, shown = at }: PartSentence<S>): S {
  const spans: Sentence['spans'] =
    type === 'opening' ? [{ text: title, bold: true }, { text: '\n' }, { text }] : [{ text, bold: true }];
  return {
    ...shown,
    // The new step keeps the number of `at`, whichever picture it shows.
    ...('number' in at && { number: at.number }),
    id,
    standsAt: at.id,
    sentence: { text: spans.map((span) => span.text).join(''), spans },
    question: undefined,
    invites: undefined,
    next: undefined,
    usualWord: undefined,
    playsFrom: undefined,
    ...(type === 'rule' && { beganAt: null }),
    proof: undefined,
    isSteady: undefined,
    isPoster: undefined,
  };
}

type StepMaker<S extends Step> = (sentence: PartSentence<S>) => S;

/**
 * The step whose picture illustrates a part with interactive questions. They come last and each covers only one case,
 * so this picks the part's last key step (`isKey`) in which all of Raft's rules are on.
 */
function illustrationOf<S extends Step>({ steps }: Part<S>): S | undefined {
  const isQuiz = (i: number) => Boolean(steps[i].question?.turn ?? steps[i - 1]?.question?.turn);
  if (!steps.some((_, i) => isQuiz(i))) return undefined;
  const told = steps.filter(({ run, question }, i) => !isQuiz(i) && !question && run.config.options.off.length === 0);
  return told.findLast(({ isKey }) => isKey);
}

/** Adds a step after the last picture of each part that has a rule, to state that rule. */
export function withRules<S extends Step>(steps: readonly S[], stepOf: StepMaker<S> = stepSaying): readonly S[] {
  const parts = partsOf(steps);
  return steps.flatMap((at) => {
    const part = parts.find((one) => one.steps.findLast(({ heading }) => heading === undefined) === at);
    const text = part?.steps[0].teaching?.rule;
    if (part === undefined || !text) return at;
    return [
      at,
      {
        ...stepOf({ type: 'rule', id: `${part.id}-closing`, title: part.title, text, at, shown: illustrationOf(part) }),
        part: undefined,
      },
    ];
  });
}

/** Makes parts stand alone. Each begins with its title and opening and ends with its rule, if it has them. */
export function withOpenings<S extends Step>(steps: readonly S[], stepOf: StepMaker<S> = stepSaying): readonly S[] {
  return withRules(steps, stepOf).flatMap((at) => {
    const { part: title, teaching: { opening: text } = {} } = at;
    if (title === undefined || !text) return at;
    return [
      { ...stepOf({ type: 'opening', id: `${at.id}-opening`, title, text, at }), part: title },
      { ...at, part: undefined },
    ];
  });
}
