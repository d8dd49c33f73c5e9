/** Finds the step of a saved lecture that stands for a slide, so that the slide can be edited on its own. */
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

/** Finds the same slide in a later version of the lecture. Returns null if it's no longer there. */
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
  const [before, later] = versions.map((slides) => slides.map(({ step }) => step));
  return versions[1][placeInLaterVersion(before, before.indexOf(seen.lecture.steps[seen.at]), later)] ?? null;
}
