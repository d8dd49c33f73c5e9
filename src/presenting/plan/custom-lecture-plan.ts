import { loadChallenge } from '../../activities/challenge/load-challenge';
import { serverNoteValues } from '../../activities/challenge/server-notes';
import { storyKeyOf } from '../../activities/chapter/load-story';
import { type ChallengeInstance, challengeInstanceOf, findChallenge } from '../../content/challenges';
import { loadLevel } from '../../content/levels/catalog';
import { protocolInLink } from '../../engine/protocols/detect-protocol';
import { loadProtocol } from '../../engine/protocols/kit-registry';
import type { Sentence } from '../../engine/scenario-text';
import {
  decodeLecture,
  type IdentifiedStep,
  type Lecture,
  type LectureChallengeStep,
  type LectureChapterStep,
  type LecturePartStep,
  type LectureRunStep,
  type LectureScenarioStep,
  type LectureStep,
  unsplitId,
  withoutIdentity,
} from '../../engine/share/lecture-file';
import { hashOf } from '../../engine/share/text-hash';
import { type AnyRun, asScript } from '../../engine/sim';
import { frameAt } from '../../engine/trace/frame-at';
import { createTrace } from '../../engine/trace/trace-operations';
import { CHALLENGE_LIST_TEXTS, formatInstant, type Language, LECTURE_TEXTS, type Texts } from '../../i18n';
import { partsOf } from '../../steps/parts';
import type { StepPicture } from '../../steps/step';
import { pictureOfRun } from '../../steps/step-stage';
import type { LinkCodec } from '../../store';
import { mentionsInCaption } from '../../store/texts/caption-mentions';
import { upgradeLectureStep } from '../../upgrade/lectures';
import { exerciseOfChallengeId } from '../../user-code/rules/exercises';
import type { LectureAddress } from '../lecture-address';
import { repeatedPollId } from '../poll';
import { getSavedLectureStore, savedIdOf } from '../saved-lectures';
import { loadAutoCaptions } from './auto-captions';
import { challengeStepTexts } from './challenge-step-texts';
import { countLectureSteps, createSlideStep, type LecturePlan, type SlideStep, textSlideOf } from './lecture-plan';
import { withFrameSlides, withOpeningsAndRules } from './part-slides';
import { identifyPolls, withPollIds } from './scenario-polls';
import { loadStoryPlan, planOfStory, withAnsweredQuestions } from './story-plan';

interface PlanContext {
  readonly texts: Texts;
  readonly links: Pick<LinkCodec, 'decodeRun'>;
}

type CustomSource = Extract<LectureAddress['source'], { readonly type: 'named' | 'saved' }>;

/** The lecture that a URL holds or refers to. Undefined if the link is damaged or the lecture isn't in this browser. */
export function customLectureOf(source: CustomSource): LecturePlan['custom'] {
  if (source.type === 'saved')
    return getSavedLectureStore()
      .refresh()
      .find(({ id }) => id === source.id);
  const read = decodeLecture(source.steps);
  if (!read.ok) return undefined;
  // The saved lecture may have been presented since the link was copied, and so knows its polls' IDs better.
  const id = savedIdOf(read.value);
  return id === undefined ? { lecture: read.value } : customLectureOf({ type: 'saved', id });
}

async function withLatestScenarios(found: LecturePlan['custom']): Promise<LecturePlan['custom']> {
  const isTied = (step: LectureStep) => step.type === 'scenario' && step.savedAs !== undefined;
  if (found?.id === undefined || !found.lecture.steps.some(isTied)) return found;
  await (await import('../scenario-ties')).catchUpWithScenarios(found.lecture);
  return customLectureOf({ type: 'saved', id: found.id });
}

/** Null if there's no such lecture or it's empty. Rejects when loading fails. */
export async function loadLinkedLecturePlan(source: CustomSource, context: PlanContext): Promise<LecturePlan | null> {
  const found = await withLatestScenarios(customLectureOf(source));
  const loadScenario = createScenarioLoader(context.texts.language);
  const custom = found && { ...found, lecture: await asPresented(found.lecture, loadScenario) };
  const plan = custom && (await loadCustomLecturePlan(custom.lecture, context, loadScenario));
  if (!custom || !plan?.steps.length) return null;
  const withKey = (slide: SlideStep) => ({ ...slide, key: keyOf(slide, stepOfSlide(custom.lecture.steps, slide)) });
  const steps = source.type === 'saved' ? plan.steps.map(withKey) : plan.steps;
  return { ...plan, steps, custom, home: custom?.id && `#teach=${custom.id}` };
}

/** The lecture with each edited scenario's current text and poll IDs as its `presented` ones. */
async function asPresented({ name, steps }: Lecture, load: ScenarioLoader): Promise<Lecture> {
  const recorded = steps.map(async (step) => {
    if (step.type !== 'scenario' || !step.presented) return step;
    return { ...step, presented: (await identifyPolls({ ...step, presented: step.presented }, load)).presented };
  });
  return { name, steps: await Promise.all(recorded) };
}

/** Undefined for the title slide and the summary, which are generated. */
const stepOfSlide = (steps: Lecture['steps'], { id }: SlideStep): IdentifiedStep | undefined =>
  steps[Number.parseInt(id, 10) - 1];

/** Splitting a part doesn't change its slides' keys. */
function keyOf({ origin, follows, name, time, isQuestion }: SlideStep, step: IdentifiedStep | undefined): string {
  const shown = origin?.story ? [origin.story, origin.stepId] : [follows?.stepId, name, time];
  return `${unsplitId(step?.id ?? '')}-${hashOf(String([isQuestion, shown]))}`;
}

/** Rejects when loading fails. */
export async function loadCustomLecturePlan(
  { name, steps }: Lecture,
  context: PlanContext,
  loadScenario?: ScenarioLoader,
): Promise<LecturePlan> {
  const load = createLectureStepLoader(context, loadScenario);
  const all = await Promise.all(steps.map(load));
  const groups = all.map((slides, i) => ({ slides, isWhole: ['part', 'scenario'].includes(steps[i].type) }));
  const framed = await withOpeningsAndRules(name, groups, context.texts.language);
  return { title: name, steps: withSeparatePolls(await withAnsweredQuestions(framed, context.texts.language), steps) };
}

/**
 * Numbers each poll by its step's `repeat`. Two steps can still claim the same number, as when an older file has both a
 * part and one of its questions, and then the later step takes the next free one.
 */
function withSeparatePolls(slides: readonly SlideStep[], steps: Lecture['steps']): readonly SlideStep[] {
  const asked = new Map<string, readonly number[]>();
  return slides.map((slide) => {
    const repeat = stepOfSlide(steps, slide)?.repeat ?? 1;
    return withPollIds(slide, (id, { isQuestion }) => {
      const taken = asked.get(id) ?? [];
      let n = isQuestion ? repeat : (taken.at(-1) ?? repeat);
      if (isQuestion) {
        while (taken.includes(n)) n++;
        asked.set(id, [...taken, n]);
      }
      return n < 2 ? id : repeatedPollId(id, n);
    });
  });
}

export const countSlidesOfLecture = async (lecture: Lecture, context: PlanContext): Promise<number> =>
  countLectureSteps((await loadCustomLecturePlan(lecture, context)).steps);

/** Loads a scenario's slides, or none if it has errors. Each text is compiled only once. */
type ScenarioLoader = (text: string) => Promise<readonly SlideStep[]>;

function createScenarioLoader(language: Language): ScenarioLoader {
  const scenarios = new Map<string, ReturnType<ScenarioLoader>>();
  const load: ScenarioLoader = async (text) => {
    const [{ compileLesson }, { storyOfLesson }] = await Promise.all([
      import('../../engine/scenario-text'),
      import('../../steps/lesson-story'),
    ]);
    const compiled = compileLesson(text);
    return compiled.ok ? (await planOfStory(storyOfLesson(compiled.value), language)).steps : [];
  };
  return (text) => {
    const known = scenarios.get(text) ?? load(text);
    scenarios.set(text, known);
    return known;
  };
}

/** Loads the slides for one step of a saved lecture. Every step has at least one, even if it can't be found. */
type StepLoader = (step: LectureStep, index: number) => Promise<readonly SlideStep[]>;

export function createLectureStepLoader(
  context: PlanContext,
  loadScenario = createScenarioLoader(context.texts.language),
): StepLoader {
  const chapters = new Map<string, ReturnType<typeof loadStoryPlan>>();
  const runs = new Map<string, ReturnType<typeof loadRun>>();
  return async (step, index) => {
    const id = String(index + 1);
    const found = await slidesOf(upgradeLectureStep(step), id);
    const steps = found.length > 0 ? found : [await missingSlideOf(step, id, context.texts.language)];
    const sentence = (await import('../../engine/scenario-text/syntax/sentences')).parseSentence(step.caption ?? '');
    // Each slide of a scenario or a part counts as its own step. For other types, all the slides count as one step.
    const further = step.type === 'scenario' || step.type === 'part' ? {} : ({ continues: true } as const);
    return steps.map((slide, i) => (i === 0 ? withWords(slide, step, sentence) : { ...slide, ...further }));
  };

  async function slidesOf(step: LectureStep, id: string): Promise<readonly SlideStep[]> {
    switch (step.type) {
      case 'chapter':
        return slidesOfChapter(step, id);
      case 'part':
        return slidesOfPart(step, id);
      case 'challenge':
        return slidesOfChallenge(step, id, context.texts);
      case 'run':
        return slidesOfRun(step, id);
      case 'scenario':
        return slidesOfScenario(step, id);
      case 'text':
        return [textSlideOf(id, step.title)];
    }
  }

  async function slidesOfScenario(step: LectureScenarioStep & Partial<IdentifiedStep>, id: string) {
    const { text, presented } = step;
    const slides = presented ? (await identifyPolls({ ...step, presented }, loadScenario)).slides : loadScenario(text);
    return numbered(await slides, id);
  }

  async function slidesOfStory(chapter: string, stepId: string): Promise<readonly SlideStep[]> {
    // Load each story once, so that its steps share a run object and playback continues from one to the next.
    const key = storyKeyOf(chapter, stepId) || chapter;
    const known = chapters.get(key) ?? loadStoryPlan(chapter, context.texts.language, stepId);
    chapters.set(key, known);
    return (await known)?.steps ?? [];
  }

  async function slidesOfChapter({ chapter, cue }: LectureChapterStep, id: string): Promise<readonly SlideStep[]> {
    const slides = await slidesOfStory(chapter, cue);
    const { rule } = await LECTURE_TEXTS.load(context.texts.language);
    return (slides.some((one) => one.id === cue) ? slides : withFrameSlides(slides, rule))
      .filter((one) => one.id === cue)
      .map((one) => ({ ...one, id, isMinor: false }));
  }

  async function slidesOfPart({ chapter, cue }: LecturePartStep, id: string): Promise<readonly SlideStep[]> {
    return numbered(partAround(await slidesOfStory(chapter, cue), cue), id);
  }

  async function loadRun(link: string): Promise<AnyRun | null> {
    const protocol = protocolInLink(link);
    if (protocol !== null) await loadProtocol(protocol);
    const run = context.links.decodeRun(link);
    return run.ok ? asScript(run.value) : null;
  }

  async function slidesOfRun({ run: link, at, group = 1 }: LectureRunStep, id: string): Promise<readonly SlideStep[]> {
    const known = runs.get(link) ?? loadRun(link);
    runs.set(link, known);
    const run = await known;
    if (run === null) return [];
    const [said] = await loadAutoCaptions(run, [at], context.texts.language);
    return [{ ...createSlideStep(run, { at, name: said || formatInstant(at) }, 0, said), id, group, isCustom: true }];
  }
}

/** Keeps the place of a step that can't be shown, so that the instructor's caption and notes aren't lost with it. */
async function missingSlideOf(step: LectureStep, id: string, language: Language): Promise<SlideStep> {
  const { missing } = await LECTURE_TEXTS.load(language);
  const heading =
    'chapter' in step
      ? missing.step(step.chapter, step.cue)
      : step.type === 'challenge'
        ? missing.challenge(step.challenge)
        : step.type === 'scenario'
          ? missing.scenario
          : missing.run;
  return { ...textSlideOf(id, heading), isMissing: true };
}

/** Any of a part's steps identifies it, because a later version may start the part with a different step. */
const partAround = (slides: readonly SlideStep[], cue: string): readonly SlideStep[] =>
  partsOf(slides).find(({ steps }) => steps.some(({ id }) => id === cue))?.steps ?? [];

/** One step for each slide of a part, or none if the part is unknown. Rejects when loading fails. */
export async function splitLecturePart(
  part: IdentifiedStep & LecturePartStep,
  language: Language,
): Promise<IdentifiedStep[]> {
  const { chapter, cue } = upgradeLectureStep(part);
  const slides = partAround((await loadStoryPlan(chapter, language, cue))?.steps ?? [], cue);
  return withFrameSlides(slides, null).map(({ id }) => ({
    id: `${part.id}-${id}`,
    ...(part.repeat && { repeat: part.repeat }),
    ...(id === slides[0].id && withoutIdentity(part)),
    type: 'chapter',
    chapter,
    cue: id,
  }));
}

/** Assigns slide IDs. The first slide gets the step's number, and the others use that number as a prefix. */
const numbered = (steps: readonly SlideStep[], id: string): readonly SlideStep[] =>
  steps.map((step, i) => ({ ...step, id: i === 0 ? id : `${id}-${step.id}` }));

/**
 * Adds an instructor's notes to a slide. If the slide has a `speech` (a script to say aloud), they replace its notes,
 * and otherwise they go first. They're private, so a handout prints the speech only if they still contain it.
 */
function withOwnNotes({ speech, notes }: SlideStep, own: string): Pick<SlideStep, 'notes' | 'speech'> {
  if (speech !== undefined) return { notes: own, speech: own.includes(speech) ? speech : undefined };
  const builtIn = notes
    .split('\n')
    .filter((line) => line === '' || !own.split('\n').includes(line))
    .join('\n');
  return { notes: builtIn === '' ? own : `${own}\n\n${builtIn}` };
}

/** Applies the instructor's text to a slide. Their caption replaces the original. */
function withWords(slide: SlideStep, step: LectureStep, sentence: Sentence): SlideStep {
  const { caption = '', notes = '', minutes = step.type === 'scenario' ? slide.minutes : undefined } = step;
  // On a question slide, don't highlight the servers that the caption mentions.
  const named = slide.isQuestion ? {} : { servers: undefined, cells: undefined, ...mentionsInCaption(sentence.text) };
  const name = (step.type === 'run' && step.name) || slide.heading || sentence.text || slide.name;
  return {
    ...slide,
    name,
    minutes,
    ...((notes !== '' || (step.notes === '' && slide.speech !== undefined)) && withOwnNotes(slide, notes)),
    // Keep a slide in the short deck if the instructor wrote a caption or notes for it.
    ...(caption + notes !== '' && { isMinor: false }),
    ...(caption !== '' && { sentence, about: { ...slide.about, ...named }, explains: false }),
  };
}

/** A challenge's slides: the question on a paused cluster, followed by the outcome. */
async function slidesOfChallenge(
  { challenge: name, variant }: LectureChallengeStep,
  id: string,
  texts: Texts,
): Promise<readonly SlideStep[]> {
  const level = await loadLevel(name);
  if (level !== null) return (await import('./level-steps')).slideStepsOfLevel(level, id, texts);
  const exercise = exerciseOfChallengeId(name);
  if (exercise !== null) return (await import('./exercise-steps')).slideStepsOfExercise(exercise, id, texts);
  const entry = findChallenge(name);
  if (entry === null) return [];
  const [{ challenge, words }, contents] = await Promise.all([
    loadChallenge(entry, texts.language),
    CHALLENGE_LIST_TEXTS.load(texts.language),
  ]);
  const situation = challengeInstanceOf(challenge, variant);
  const { question, answer, parts } = challengeStepTexts(situation, words, contents, texts);
  const { run, instant, play, notes } = situation;
  const poll = { question: `${entry.id}.${variant}`, parts };
  const base = { poll, picture: pictureOfRun(run, challenge.logs) };
  const serverNotes = besideServers(situation, notes?.type === 'timers' ? contents.timeLeft : contents.roundTrip);
  const asked = { ...base.picture, notes: serverNotes, isQuestion: true };
  return [
    { ...base, ...question, id, run, time: instant, picture: asked, isQuestion: true },
    { ...base, ...answer, id: `${id}-answer`, run: play.run, time: play.until },
  ];
}

function besideServers(
  { run, instant, notes }: ChallengeInstance,
  word: (value: number) => string,
): StepPicture['notes'] {
  if (notes === undefined) return undefined;
  const values = serverNoteValues(notes, frameAt(createTrace(run), instant));
  return values.map((value) => (value === null ? null : word(value)));
}
