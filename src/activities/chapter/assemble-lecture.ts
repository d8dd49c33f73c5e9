/** Assembles a ready-made lecture from the compiled tours, as a lesson in which the unused steps are skipped. */
import { LECTURE_OUTLINES, type LectureSection, slidesOfSection } from '../../content/ready-lectures';
import type { ReadyLectureId } from '../../content/tours/catalogue';
import type { CompiledScenario, Lesson, ScenarioStep } from '../../engine/scenario-text';
import { parseSentence } from '../../engine/scenario-text/syntax/sentences';
import { CHAPTER_LIST_TEXTS, type Language, READY_LECTURE_TEXTS } from '../../i18n';
import type { ReadyLectureText } from '../../i18n/en/teaching/ready-lecture';
import { storyOfLesson } from '../../steps/lesson-story';
import type { Story } from '../../steps/step';
import { COMPILED_TOURS } from './load-lesson';

export async function loadReadyLecture(language: Language, id: ReadyLectureId): Promise<Story> {
  const sections = LECTURE_OUTLINES[id];
  const [{ [id]: text }, contents, ...tours] = await Promise.all([
    READY_LECTURE_TEXTS.load(language),
    CHAPTER_LIST_TEXTS.load(language),
    ...sections.map(({ tour }) => COMPILED_TOURS.load(language, tour)),
  ]);
  const scenes = sections.flatMap((section, i) => scenesOfSection(section, tours[i], text));
  const optional = sections.flatMap(slidesOfSection).flatMap((slide) => (slide.isOptional ? slide.id : []));
  return {
    ...storyOfLesson({ ...tours[0], title: contents[id].title, text: '', scenes }, id),
    deck: { subtitle: text.subtitle, summaries: text.summaries, optional },
  };
}

function scenesOfSection(section: LectureSection, tour: Lesson, text: ReadyLectureText): CompiledScenario[] {
  const stepNamed = (name: string): ScenarioStep => {
    const step = tour.scenes.flatMap(({ steps }) => steps).find((one) => one.name === name);
    if (step === undefined) throw new Error(`A lecture uses the step ${section.tour}/${name}, which doesn’t exist.`);
    return step;
  };
  const parts = section.parts.map(stepNamed);
  const examined = section.exercises?.map(stepNamed) ?? parts;
  const slides = new Map<ScenarioStep, ScenarioStep>();
  for (const [i, { id, steps }] of slidesOfSection(section).entries()) {
    const merged = steps.map(stepNamed);
    const last = merged[merged.length - 1];
    const caption = text.captions[id];
    const startedPart = i === 0 ? parts[0] : last;
    const { exercise, marking, section: paper } = (examined.includes(startedPart) && startedPart.teaching) || {};
    const slide: ScenarioStep = {
      ...withoutPart(last),
      name: id,
      sentence: caption === undefined ? last.sentence : parseSentence(caption),
      sentSince: Math.min(...merged.map(({ sentSince, at }) => sentSince ?? at + 1)),
      teaching: exercise === undefined ? undefined : { exercise, marking, section: paper },
    };
    const heading = i === 0 && {
      part: text.sectionTitles[id] ?? parts[0].part,
      note: [...parts, slide].flatMap(({ note }) => note ?? []).join('\n'),
      teaching: {
        ...slide.teaching,
        section: parts[0].teaching?.section,
        minutes: section.minutes,
        opening: text.openings[id],
        rule: parts.map(({ teaching }) => teaching?.rule).join('\n\n'),
      },
    };
    slides.set(last, { ...slide, ...heading });
  }
  return tour.scenes
    .filter(({ steps }) => steps.some((step) => slides.has(step)))
    .map((scene) => ({
      ...scene,
      steps: scene.steps.map((step) => slides.get(step) ?? { ...withoutPart(step), isSkipped: true }),
    }));
}

/** A lecture has its own sections, and it has no key steps because its exports show every slide. */
const withoutPart = ({ part, teaching: _, isKey: __, note, ...step }: ScenarioStep): ScenarioStep => ({
  ...step,
  note: part === undefined ? note : undefined,
});
