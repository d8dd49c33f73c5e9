/** Finds the step of a saved lecture that stands for a slide, so that the slide can be edited on its own. */
import { readyLectureOf } from '../../content/tours/catalog';
import { createLecture, type IdentifiedStep, type Lecture, type LectureStep } from '../../engine/share/lecture-file';
import type { Language } from '../../i18n';
import { splitLecturePart } from './custom-lecture-plan';
import type { LecturePlan, SlideStep } from './lecture-plan';

/** An editable copy of a story. It refers to the story's parts, or to its steps if it has no parts. */
export function lectureOfStory(chapter: string, { title, steps }: LecturePlan): Lecture {
  const type = steps[0]?.part === undefined ? 'chapter' : 'part';
  const starts = steps.filter(({ part }) => type === 'chapter' || part !== undefined);
  return createLecture(
    title,
    starts.map(({ id, minutes }) => ({ type, chapter, cue: id, ...(minutes && { minutes }) })),
  );
}

export interface IsolatedSlide {
  readonly lecture: Lecture;
  /** The index of the slide's step. */
  readonly at: number;
}

async function splitAt(lecture: Lecture, at: number, language: Language) {
  const step = lecture.steps[at];
  const steps: Lecture['steps'] = step.type === 'part' ? await splitLecturePart(step, language) : [step];
  return { steps, lecture: { ...lecture, steps: lecture.steps.toSpliced(at, 1, ...steps) } };
}

async function isolateFirst(
  whole: Lecture,
  matches: (step: IdentifiedStep) => boolean,
  language: Language,
): Promise<IsolatedSlide | null> {
  for (const at of whole.steps.keys()) {
    const { steps, lecture } = await splitAt(whole, at, language);
    const offset = steps.findIndex(matches);
    if (offset >= 0) return { lecture, at: at + offset };
  }
  return null;
}

/** Gives a slide its own step in a copy made by `lectureOfStory`. Returns null if the slide is generated. */
export const isolateStorySlide = (copy: Lecture, id: string, language: Language): Promise<IsolatedSlide | null> =>
  isolateFirst(copy, (step) => 'cue' in step && step.cue === id, language);

/** Gives a slide its own step in a saved lecture. Returns null if the slide is generated or comes from a scenario. */
export async function isolateSlide(
  saved: Lecture,
  slides: readonly SlideStep[],
  id: string,
  language: Language,
): Promise<IsolatedSlide | null> {
  const stepIndexOf = (slideId: string) => Number.parseInt(slideId, 10) - 1;
  const at = stepIndexOf(id);
  if (Number.isNaN(at) || saved.steps[at].type === 'scenario') return null;
  const { steps, lecture } = await splitAt(saved, at, language);
  const offset = slides.filter((slide) => stepIndexOf(slide.id) === at).findIndex((slide) => slide.id === id);
  return offset < steps.length ? { lecture, at: at + offset } : null;
}

/**
 * Finds the same slide in a later version of the lecture. Null if it isn't there.
 *
 * @param isReadyMade whether `seen` is a ready-made lecture. A copy of it may have other step IDs and be of another
 * edition, but it has the same `cue` for the same slide.
 */
export function relocateSlide(
  seen: IsolatedSlide,
  latest: Lecture,
  isReadyMade: boolean,
  language: Language,
): Promise<IsolatedSlide | null> {
  const identify = (step: IdentifiedStep) =>
    isReadyMade ? 'cue' in step && `${readyLectureOf(step.chapter)} ${step.cue}` : step.id;
  return isolateFirst(latest, (step) => identify(step) === identify(seen.lecture.steps[seen.at]), language);
}

/**
 * The notes that an instructor edits. A slide's speech is there to be reworded, so their notes replace it. On other
 * slides, their notes are added to the built-in ones.
 */
export const editableNotesOf = (step: LectureStep, slide: SlideStep | null | undefined): string =>
  step.notes ?? (slide?.speech === undefined ? '' : slide.notes);
