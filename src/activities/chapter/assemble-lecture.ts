/** Assembles a ready-made lecture from the compiled tours, as a lesson in which the unused steps are skipped. */
import { sectionsOfEdition, slidesOfSection } from '../../content/ready-lectures';
import { readyLectureOf } from '../../content/tours/catalogue';
import type { CompiledScenario, Lesson, ScenarioStep } from '../../engine/scenario-text';
import { parseSentence } from '../../engine/scenario-text/syntax/sentences';
import { CHAPTER_LIST_TEXTS, type Language, READY_LECTURE_TEXTS } from '../../i18n';
import type { ReadyLectureText } from '../../i18n/en/teaching/ready-lecture';
import { storyOfLesson } from '../../steps/lesson-story';
import type { Step, Story } from '../../steps/step';
import { COMPILED_TOURS } from './load-lesson';

export async function loadReadyLecture(language: Language, edition: string): Promise<Story> {
  const id = readyLectureOf(edition);
  if (id === undefined) throw new Error(`There is no lecture ${edition}.`);
  const sections = sectionsOfEdition(edition);
  const [{ [id]: text }, contents, ...tours] = await Promise.all([
    READY_LECTURE_TEXTS.load(language),
    CHAPTER_LIST_TEXTS.load(language),
    ...sections.map(({ tour }) => COMPILED_TOURS.load(language, tour)),
  ]);
  const captions = { ...text.captions, ...(edition !== id && text.shortCaptions) };
  const scenes = sections.flatMap((section, i) => scenesOfSection(section, tours[i], { ...text, captions }));
  const optional = sections.flatMap(slidesOfSection).flatMap((slide) => (slide.isOptional ? slide.id : []));
  const sequels = sections.flatMap(({ tour, sequel }) => (sequel ? `${tour}-${sequel}` : []));
  const withSequels = (steps: readonly Step[]) =>
    steps.map((step) => (sequels.includes(step.id) ? { ...step, isSequel: true } : step));
  const { steps, lesson, ...story } = storyOfLesson(
    { ...tours[0], title: contents[id].title, text: '', scenes },
    edition,
  );
  return {
    ...story,
    steps: withSequels(steps),
    lesson: lesson && { ...lesson, stepsWith: (word) => withSequels(lesson.stepsWith(word)) },
    deck: { subtitle: text.subtitle, summaries: text.summaries, optional },
  };
}

type Section = ReturnType<typeof sectionsOfEdition>[number];

function scenesOfSection(section: Section, tour: Lesson, text: ReadyLectureText): CompiledScenario[] {
  const stepNamed = (name: string): ScenarioStep => {
    const step = tour.scenes.flatMap(({ steps }) => steps).find((one) => one.name === name);
    if (step === undefined) throw new Error(`A lecture uses the step ${section.tour}/${name}, which doesn’t exist.`);
    return step;
  };
  const parts = section.parts.map(stepNamed);
  const examined = section.exercises?.map(stepNamed) ?? parts;
  const key = `${section.tour}-${section.parts[0]}`;
  const notes = parts.flatMap(({ note }) => note?.split('\n') ?? []);
  const noted = section.notes.split(' ');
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
      note: [
        ...notes.filter((_, line) => steps.includes(noted[line])),
        ...merged.flatMap((step) => withoutPart(step).note ?? []),
      ].join('\n'),
      sentence: caption === undefined ? last.sentence : parseSentence(caption),
      sentSince: Math.min(...merged.map(({ sentSince, at }) => sentSince ?? at + 1)),
      teaching: exercise === undefined ? undefined : { exercise, marking, section: paper },
    };
    const heading = i === 0 && {
      part: text.sectionTitles[key] ?? parts[0].part,
      teaching: {
        ...slide.teaching,
        section: parts[0].teaching?.section,
        minutes: section.minutes,
        opening: text.openings[key],
        rule: section.statesRule ? parts.map(({ teaching }) => teaching?.rule).join('\n\n') : undefined,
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

/** Removes a step's part details and `isKey` flag. A lecture has its own sections and exports every slide. */
const withoutPart = ({ part, teaching: _, isKey: __, note, ...step }: ScenarioStep): ScenarioStep => ({
  ...step,
  note: part === undefined ? note : undefined,
});
