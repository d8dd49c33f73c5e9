/** Assembles a ready-made lecture from the compiled tours, as a lesson in which the unused steps are skipped. */
import {
  LECTURE_OUTLINES,
  NUMBERED_LISTS,
  SLIDES_WITH_BACKGROUND,
  slideIdsOf,
  slidesOfSection,
  type TourSection,
  tourSectionsOf,
} from '../../content/ready-lectures';
import { isCoreEdition, type LectureEdition, readyLectureOf } from '../../content/tours/catalog';
import type { CompiledScenario, Lesson, ScenarioStep } from '../../engine/scenario-text';
import { parseSentence } from '../../engine/scenario-text/syntax/sentences';
import { CHAPTER_LIST_TEXTS, type Language, READY_LECTURE_TEXTS } from '../../i18n';
import type { ListSlideText, ReadyLectureText } from '../../i18n/en/teaching/ready-lecture';
import { storyOfLesson } from '../../steps/lesson-story';
import { wordingWith } from '../../steps/readers-word';
import type { DeckList, Step, Story } from '../../steps/step';
import { withDirection } from './direct-tour';
import { COMPILED_TOURS } from './load-lesson';

export async function loadReadyLecture(language: Language, edition: LectureEdition): Promise<Story> {
  const id = readyLectureOf(edition);
  if (id === undefined) throw new Error(`There is no lecture ${edition}.`);
  const sections = tourSectionsOf(edition);
  const [{ [id]: text }, contents, ...tours] = await Promise.all([
    READY_LECTURE_TEXTS.load(language),
    CHAPTER_LIST_TEXTS.load(language),
    ...sections.map(({ tour }) => COMPILED_TOURS.load(language, tour)),
  ]);
  const script = isCoreEdition(edition) ? text.script : {};
  const captionOf = (slide: string) =>
    script[slide]?.[0] ?? (edition === id ? undefined : text.shortCaptions[slide]) ?? text.captions[slide];
  const scenes = sections.flatMap((section, i) => scenesOfSection(section, tours[i], text, captionOf));
  const assembled = { ...tours[0], title: contents[id].title, text: '', scenes };
  const optional = sections.flatMap(slidesOfSection).flatMap((slide) => (slide.isOptional ? slide.id : []));
  const sequels = sections.flatMap(({ tour, sequel }) => (sequel ? `${tour}-${sequel}` : []));
  const polled = sections.flatMap(({ tour, addsPoll }) => (addsPoll ? `${tour}-${addsPoll}` : []));
  const tourCaptions = new Map(
    sections.flatMap(({ tour }, i) =>
      tours[i].scenes.flatMap(({ steps }) => steps.map(({ name, sentence }) => [`${tour}-${name}`, sentence.text])),
    ),
  );
  const completed = (steps: readonly Step[], word?: string) => {
    const { inText } = wordingWith(assembled, word);
    return steps.map((step): Step => {
      const speech = script[step.id] && (script[step.id]?.[1] ?? tourCaptions.get(step.id));
      const background = edition === id && SLIDES_WITH_BACKGROUND.includes(step.id) && text.script[step.id]?.[1];
      return {
        ...step,
        ...(speech && { speech: inText(speech) }),
        ...(background && { notes: [inText(background), step.notes].filter(Boolean).join('\n') }),
        ...(polled.includes(step.id) && { question: questionOf(text.polls[step.id]) }),
        ...(sequels.includes(step.id) && { isSequel: true }),
      };
    });
  };
  const { steps, lesson, ...story } = withDirection(storyOfLesson(assembled, edition));
  return {
    ...story,
    steps: completed(steps),
    lesson: lesson && { ...lesson, stepsWith: (word) => completed(lesson.stepsWith(word), word) },
    deck: { subtitle: text.subtitle, lists: listsOf(edition, text), optional },
  };
}

function listsOf(edition: LectureEdition, { textSections, summaries }: ReadyLectureText): DeckList[] {
  const listOf = ({ lines, ...list }: ListSlideText) => ({
    ...list,
    isNumbered: NUMBERED_LISTS.includes(list.id),
    sentence: parseSentence(lines.join('\n')),
  });
  const interludes = LECTURE_OUTLINES[edition].flatMap((section, i, all) => {
    const list = 'text' in section && textSections.find(({ id }) => id === section.text);
    return list
      ? {
          ...listOf(list),
          section: {
            minutes: section.minutes,
            before: all
              .slice(i + 1)
              .flatMap(slideIdsOf)
              .at(0),
          },
        }
      : [];
  });
  return [...interludes, ...summaries.map(listOf)];
}

function scenesOfSection(
  section: TourSection,
  tour: Lesson,
  text: ReadyLectureText,
  captionOf: (slide: string) => string | undefined,
): CompiledScenario[] {
  const stepNamed = (name: string): ScenarioStep => {
    const step = tour.scenes.flatMap(({ steps }) => steps).find((one) => one.name === name);
    if (step === undefined) throw new Error(`A lecture uses the step ${section.tour}/${name}, which doesn’t exist.`);
    return step;
  };
  const parts = section.parts.map(stepNamed);
  const examined = section.exercises?.map(stepNamed) ?? parts;
  const notes = parts.flatMap(({ note }) => note?.split('\n') ?? []);
  const noted = section.notes.split(' ');
  const slides = new Map<ScenarioStep, ScenarioStep>();
  for (const [i, { id, steps }] of slidesOfSection(section).entries()) {
    const merged = steps.map(stepNamed);
    const last = merged[merged.length - 1];
    const caption = captionOf(id);
    const startedPart = i === 0 ? parts[0] : last;
    const { exercise, marking, section: paper } = (examined.includes(startedPart) && startedPart.teaching) || {};
    const slide: ScenarioStep = {
      ...withoutPart(last),
      ...(last.name === section.omitsPoll && { prediction: undefined }),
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
      part: section.title ? text.sectionTitles[section.title] : parts[0].part,
      teaching: {
        ...slide.teaching,
        section: parts.at(0)?.teaching?.section,
        minutes: section.minutes,
        opening: section.hasOpening && text.openings[`${section.tour}-${section.parts[0]}`],
        rule: section.omitsRule ? undefined : parts.map(({ teaching }) => teaching?.rule).join('\n\n'),
      },
    };
    slides.set(last, { ...slide, ...heading });
  }
  return tour.scenes
    .filter(({ steps }) => steps.some((step) => slides.has(step)))
    .map((scene) => ({
      ...scene,
      // Without its turn, a skipped question doesn't mark a server as “You” on the slide that answers it.
      steps: scene.steps.map((step) => slides.get(step) ?? { ...withoutPart(step), turn: undefined, isSkipped: true }),
    }));
}

const questionOf = (poll: ReadyLectureText['polls'][string]): Step['question'] =>
  poll && {
    sentence: parseSentence(poll.question),
    options: poll.options.map((option, i) => ({ ...parseSentence(option), correct: i === poll.answer })),
  };

/** Removes a step's part details and `isKey` flag. A lecture has its own sections and exports every slide. */
const withoutPart = ({ part, teaching: _, isKey: __, note, ...step }: ScenarioStep): ScenarioStep => ({
  ...step,
  note: part === undefined ? note : undefined,
});
