/** Finds the step of a saved lecture that stands for a slide, so that the slide can be edited on its own. */
import { readyLectureOf } from '../../content/tours/catalog';
import type { Lecture, LectureStep } from '../../engine/share/lecture-file';
import type { Language } from '../../i18n';
import { placeInLaterVersion } from '../lecture-edits';
import { splitLecturePart } from './custom-lecture-plan';
import type { LecturePlan, SlideStep } from './lecture-plan';

/** An editable copy of a story. It refers to the story's parts, or to its steps if it has no parts. */
export function lectureOfStory(chapter: string, { title, steps }: LecturePlan): Lecture {
  const type = steps[0]?.part === undefined ? 'chapter' : 'part';
  const starts = steps.filter(({ part }) => type === 'chapter' || part !== undefined);
  return {
    name: title,
    steps: starts.map(({ id, minutes }) => ({ type, chapter, cue: id, ...(minutes && { minutes }) })),
  };
}

export interface IsolatedSlide {
  readonly lecture: Lecture;
  /** The index of the slide's step. */
  readonly at: number;
}

async function splitAt(lecture: Lecture, at: number, language: Language) {
  const step = lecture.steps[at];
  const steps: readonly LectureStep[] = step.type === 'part' ? await splitLecturePart(step, language) : [step];
  return { steps, lecture: { ...lecture, steps: lecture.steps.toSpliced(at, 1, ...steps) } };
}

/** Gives a slide its own step in a copy made by `lectureOfStory`. Returns null if the slide is generated. */
export async function isolateStorySlide(copy: Lecture, id: string, language: Language): Promise<IsolatedSlide | null> {
  for (const at of copy.steps.keys()) {
    const { steps, lecture } = await splitAt(copy, at, language);
    const offset = steps.findIndex((step) => 'cue' in step && step.cue === id);
    if (offset >= 0) return { lecture, at: at + offset };
  }
  return null;
}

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

/** The editions of a ready-made lecture have the same ID for the same slide. */
const inAnyEdition = (step: LectureStep): LectureStep =>
  'chapter' in step ? { ...step, chapter: readyLectureOf(step.chapter) ?? step.chapter } : step;

/** Finds the same slide in a later version of the lecture, or in a copy of another edition. Null if it isn't there. */
export async function relocateSlide(
  seen: IsolatedSlide,
  latest: Lecture,
  language: Language,
): Promise<IsolatedSlide | null> {
  // The two versions may have split different parts, so they're compared slide by slide.
  const slidesOf = async (whole: Lecture) => {
    const parts = await Promise.all(whole.steps.map((_, at) => splitAt(whole, at, language)));
    return parts.flatMap(({ steps, lecture }, at) => steps.map((step, i) => ({ step, lecture, at: at + i })));
  };
  const versions = await Promise.all([seen.lecture, latest].map(slidesOf));
  const [before, later] = versions.map((slides) => slides.map(({ step }) => inAnyEdition(step)));
  const at = versions[0].findIndex(({ step }) => step === seen.lecture.steps[seen.at]);
  return versions[1][placeInLaterVersion(before, at, later)] ?? null;
}

/**
 * The notes that an instructor edits. A slide's speech is there to be reworded, so their notes replace it. On other
 * slides, their notes are added to the built-in ones.
 */
export const editableNotesOf = (step: LectureStep, slide: SlideStep | null | undefined): string =>
  step.notes ?? (slide?.speech === undefined ? '' : slide.notes);
