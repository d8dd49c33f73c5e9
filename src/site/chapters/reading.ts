/** Which steps of a story a link shows. */
import { type CoursePart, isAside, partEndingAt, partWithStep } from '../../content/course';
import { isFailureStory, isReadyLecture, isTour } from '../../content/tours/catalog';
import { mainPathOf, stepSaying, withOpenings, withRules } from '../../steps/parts';
import { plainSentence, type Step, type Story } from '../../steps/step';
import type { ChapterLink } from '../../store/route';

export type Reading =
  /** A lesson outside the course. */
  | { readonly type: 'own' }
  /** A chapter's main path, or all of its steps for a link that points to an optional one. */
  | { readonly type: 'chapter'; readonly isWhole: boolean }
  /** `course` is a tour without its optional steps. `whole-tour` includes them, for links that point to one. */
  | { readonly type: 'course' | 'whole-tour' }
  /** Optional reading offered at the end of a course part: its extra steps, or a chapter that goes into more depth. */
  | { readonly type: 'asides'; readonly part: CoursePart }
  | { readonly type: 'deeper'; readonly part: CoursePart; readonly isWhole: boolean };

export function readingOf({ id, steps }: Pick<Story, 'id' | 'steps'>, { stepId, from }: ChapterLink): Reading {
  if (id === null || isReadyLecture(id) || isFailureStory(id)) return { type: 'own' };
  const part = partEndingAt(from);
  const isWhole = steps.some((step) => step.isAside && step.id === stepId);
  if (!isTour(id)) return part?.deeper?.[0] === id ? { type: 'deeper', part, isWhole } : { type: 'chapter', isWhole };
  if (!isAside(id, stepId)) return { type: 'course' };
  return part !== undefined && part === partWithStep(id, stepId) ? { type: 'asides', part } : { type: 'whole-tour' };
}

/** @param openings for each deeper chapter, the sentence that sets its scene */
export function stepsToRead(
  reading: Reading,
  { id }: Pick<Story, 'id'>,
  steps: readonly Step[],
  openings: Readonly<Record<string, string>>,
): readonly Step[] {
  const tour = id ?? '';
  switch (reading.type) {
    case 'own':
      return withOpenings(steps);
    case 'chapter':
      return reading.isWhole ? steps : mainPathOf(steps);
    case 'course':
      return withEndings(
        tour,
        steps.filter((step) => !isAside(tour, step.id)),
      );
    case 'whole-tour':
      return withEndings(tour, steps);
    case 'asides':
      return steps.filter((step) => reading.part.asides.includes(step.id));
    case 'deeper': {
      const [, first, last] = reading.part.deeper ?? [];
      const path = reading.isWhole ? steps : mainPathOf(steps);
      const [start, end] = [first, last].map((name) => path.findIndex((step) => step.id === name));
      const [at, ...rest] = path.slice(start, end < 0 ? undefined : end + 1);
      const opening = stepSaying({ type: 'opening', id: `${at.id}-opening`, title: '', text: '', at });
      return [
        { ...opening, sentence: plainSentence(openings[tour]), tryIt: undefined },
        { ...at, part: undefined },
        ...rest,
      ];
    }
  }
}

/**
 * Adds a closing screen to each part that ends with a rule. That screen asks no question and has less room, so its
 * picture drops the "You" label, the client, and the marks that judge the cluster's state.
 */
const withEndings = (tour: string, steps: readonly Step[]): readonly Step[] =>
  withRules(steps, (rule): Step => {
    const { picture, ...step } = stepSaying(rule);
    return {
      ...step,
      sentence: plainSentence(rule.text),
      picture: picture && { ...picture, you: undefined, without: [...(picture.without ?? []), 'client', 'verdicts'] },
    };
  }).filter(({ id, standsAt }) => standsAt === undefined || partEndingAt(`${tour}/${id}`));
