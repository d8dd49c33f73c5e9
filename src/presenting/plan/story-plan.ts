/** Converts a story to a lecture, turning its steps into slides and its questions into polls. */

import { loadStory } from '../../activities/chapter/load-story';
import { STEPS_BACK_AT_RULES } from '../../content/rule-steps';
import { hashOf } from '../../engine/share/text-hash';
import { CHAPTER_LIST_TEXTS, formatInstant, type Language, STEP_QUESTION_TEXTS } from '../../i18n';
import type { TextStep } from '../../steps/scenario-steps';
import { rightChoicesOf, type Step, type StepTurn, type Story, stepsWithWord } from '../../steps/step';
import { storedWord } from '../../store/stored-keys';
import { adjacentChapters } from '../../store/texts/listed-chapters';
import type { ClassPollQuestion } from '../poll';
import { hasNothingToReveal, type LecturePlan, type SlideStep } from './lecture-plan';
import { withDeck, withParts } from './part-slides';

/** The plan of a story, or null if it does not exist. Rejects when loading fails. */
export async function loadStoryPlan(
  id: string,
  language: Language,
  stepId: string | null = null,
): Promise<LecturePlan | null> {
  const [story, contents] = await Promise.all([loadStory(language, id, stepId), CHAPTER_LIST_TEXTS.load(language)]);
  return story && { ...(await planOfStory(story, language)), ...adjacentChapters(id, contents) };
}

/** Rejects when loading the texts fails. */
export async function planOfStory(story: Story, language: Language, word = storedWord()): Promise<LecturePlan> {
  const words = await STEP_QUESTION_TEXTS.load(language);
  const slideOf = (step: Step, answer: readonly string[] = []): SlideStep => {
    const { sentence } = step;
    const section = step.teaching?.section;
    const source = step.source ?? (section === undefined ? undefined : { section, text: section });
    const notes = [step.speech, source?.text, step.notes, step.tryIt].filter(Boolean);
    // A lesson's notes on a part are stored on its first step. A deck has already given each note to its own slide.
    const partNotes = story.deck ? (source?.text ?? '') : notes.join('\n');
    const tourStep = story.deck ? step.id : `${story.id}-${step.id}`;
    const opensScene = (step as Partial<TextStep>).line === null;
    return {
      ...step,
      ...(opensScene && { opensScene }),
      ...(STEPS_BACK_AT_RULES.includes(tourStep) && { isBackAtRules: true }),
      name: sentence.text || (opensScene && story.title) || formatInstant(step.time),
      source,
      task: (step as Partial<TextStep>).scene?.steps.find(({ goal }) => goal)?.sentence,
      minutes: step.teaching?.minutes,
      notes: [...notes, ...answer].join('\n'),
      ...(step.part !== undefined && { inPart: { title: step.part, notes: partNotes } }),
      showsFaults: story.lesson !== undefined,
      explains: sentence.text === '' && !opensScene && !step.voice?.isForeign,
      origin: { story: story.id, stepId: step.id, word },
    };
  };
  const answerTo = (step: Step | undefined) => {
    if (step?.question === undefined) return null;
    const poll = pollOf(story.id ?? story.lesson?.text ?? '', step);
    return { poll, lines: answerLinesOf(poll, step, words), asks: step.question.sentence };
  };
  /** Converts the outcomes of a question's options to slides. A follow-up question (`secondCase`) gets its own poll. */
  const turnOf = (asking: Step, { detours, secondCase, goesOn }: StepTurn): StepTurn => {
    const [again, answer] = secondCase ? slidesOf([{ ...secondCase[0], id: `${asking.id}-again` }, secondCase[1]]) : [];
    const asked = answerTo(asking);
    const outcomes = Object.entries(detours).map(([option, step]) => {
      const lines = [`✕ ${asked?.poll.parts[0].choices[Number(option)]}`];
      return [option, { ...slideOf(step), ...asked, lines, played: Number(option) }];
    });
    return { detours: Object.fromEntries(outcomes), secondCase: again && [again, answer], goesOn };
  };
  const slidesOf = (steps: readonly Step[]) =>
    steps.flatMap((step, i): SlideStep[] => {
      const answer = answerTo(step);
      if (answer === null) return [{ ...slideOf(step), ...answerTo(steps[i - 1]) }];
      const asking: SlideStep = {
        ...slideOf(step, answer.lines),
        ...answer,
        lines: answer.poll.parts[0].choices,
        isQuestion: true,
        ...(step.question?.turn && { question: { ...step.question, turn: turnOf(step, step.question.turn) } }),
      };
      if (hasNothingToReveal(asking)) return [asking];
      const runDecides = answer.asks !== undefined || (i + 1 < steps.length && steps[i + 1].question === undefined);
      const answerId = runDecides ? steps[i + 1]?.id : `${step.id}-answer`;
      const answering: SlideStep = { ...slideOf(step), ...answer, id: answerId, part: undefined, continues: true };
      return [{ ...asking, answerId }, ...(runDecides ? [] : [answering])];
    });
  const plan = { title: story.title, steps: withStoryTitle(withParts(slidesOf(stepsWithWord(story, word))), story) };
  return story.deck ? withDeck(plan, story.deck, language) : plan;
}

/**
 * Puts a scenario's title above its first picture, if that has no caption. The title stays until a part's replaces it,
 * so that the picture doesn't move.
 */
function withStoryTitle(slides: readonly SlideStep[], { title }: Story): readonly SlideStep[] {
  const [first] = slides;
  if (title === '' || !first?.opensScene || first.sentence.text !== '') return slides;
  return slides.map((slide) => (slide === first || !slide.inPart ? { ...slide, storyTitle: title } : slide));
}

function answerLinesOf(
  { parts: [{ answer, choices }] }: ClassPollQuestion,
  { voice }: Step,
  { answerIs }: { answerIs(right: readonly string[]): string },
): readonly string[] {
  const right = answer.map((i) => choices[i]);
  return right.length === 0 ? [] : [voice?.isForeign ? `✓ ${right.join('; ')}` : answerIs(right)];
}

/**
 * Keeps the polls of a lecture in which the instructor has separated a built-in question from its answer. The question
 * gets an answer slide of its own, and the slide that used to answer it just continues the story.
 */
export async function withAnsweredQuestions(
  slides: readonly SlideStep[],
  language: Language,
): Promise<readonly SlideStep[]> {
  const words = await STEP_QUESTION_TEXTS.load(language);
  const isPair = (asking: SlideStep | undefined, next: SlideStep | undefined) =>
    asking?.isQuestion && !next?.isQuestion && asking.poll?.question === next?.poll?.question;
  return slides.flatMap((slide, i) => {
    const { asks, poll, lines: _, isQuestion, question, ...plain } = slide;
    if (poll === undefined || !slide.origin?.story) return slide;
    if (!isQuestion) return asks === undefined || isPair(slides[i - 1], slide) ? slide : plain;
    if (isPair(slide, slides[i + 1])) return slide;
    const answer = { asks, poll, lines: answerLinesOf(poll, slide, words), continues: true } as const;
    return [
      // The outcomes of the wrong options lead back to the story's own answer, so they can't be played here.
      { ...slide, question: question && { ...question, turn: undefined } },
      { ...plain, ...answer, id: `${slide.id}-answer`, part: undefined, minutes: undefined },
    ];
  });
}

/**
 * Gives each option a letter, so that an audience can call it out, unless the options are letters themselves, such as
 * servers A and B.
 */
const withLetters = (choices: readonly string[]): readonly string[] =>
  choices.some((choice) => /^[A-Z]$/i.test(choice))
    ? choices
    : choices.map((choice, i) => `${String.fromCharCode(65 + i)}. ${choice}`);

/** A step's name is hashed too, because it may contain characters that aren't allowed in a poll ID. */
export const pollIdOf = (storyHash: string, stepId: string): string =>
  /^\d+$/.test(stepId) ? `own-${storyHash}-${stepId}.1` : `own-${hashOf(stepId, storyHash)}-named.1`;

/**
 * The poll for a step's question. Its ID includes a hash of `story` (the story's ID, or a custom lesson's text),
 * because another story may ask the same question about different logs. In a saved lecture, `identifyPolls` carries the
 * ID over to the edited text.
 */
function pollOf(story: string, { id, sentence, question }: Step): ClassPollQuestion {
  const options = question?.options ?? [];
  return {
    question: pollIdOf(hashOf(story), id),
    text: (question?.sentence ?? sentence).text,
    parts: [{ label: '', choices: withLetters(options.map(({ text }) => text)), answer: rightChoicesOf(options) }],
  };
}
