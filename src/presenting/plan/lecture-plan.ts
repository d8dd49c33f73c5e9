/** A lecture plan is an ordered list of steps. Each step is a moment in a simulation run, with a caption and notes. */

import type { RuleCode } from '../../activities/chapter/rule-code';
import type { Sentence, SentenceSpan } from '../../engine/scenario-text';
import type { Lecture } from '../../engine/share/lecture-file';
import { type AnyRun, asScript, createRaftRun, defaultRunConfig, type Microseconds, SECOND } from '../../engine/sim';
import { formatInstant } from '../../i18n';
import { plainSentence, type Step, showsStage } from '../../steps/step';
import { isNewCluster } from '../../steps/step-stage';
import { mentionsInCaption } from '../../store/texts/caption-mentions';
import { titleOfBookmark } from '../../tools/bookmarks/bookmark-edits';
import type { ClassPollQuestion } from '../poll';

export interface SlideStep extends Step {
  /** Finds a saved lecture's slide after edits. It's the stored ID of its step, a hyphen, and a hash of what it shows. */
  readonly key?: string;
  /** Marks the slide that introduces a part (`opening`) or the one that states its rule at the end (`rule`). */
  readonly frames?: 'opening' | 'rule';
  /** On a rule slide, the `origin` of the part's last slide, which identifies the part that the rule comes from. */
  readonly follows?: SlideStep['origin'];
  readonly ruleCode?: readonly RuleCode[];
  /** On a text slide, shows the lines of the sentence as a list. */
  readonly isList?: true;
  readonly isNumbered?: true;
  /** How many of the sentence's lines are the list's items, if the speech follows them. */
  readonly listLength?: number;
  /** Marks a text slide of pseudocode or its notation, which is set in small type and keeps its indentation. */
  readonly isCode?: true;
  readonly notes: string;
  /** The part of the lecture that this slide belongs to. */
  readonly inPart?: { readonly title: string; readonly notes: string };
  /** The title of the scenario that the slide comes from, if it's shown where a part's title would be. */
  readonly storyTitle?: string;
  /** Marks the picture that a scene starts from, which needs no caption because nothing has happened yet. */
  readonly opensScene?: true;
  /** Whether the slide isn't a key step, so that short handouts and decks omit it. */
  readonly isMinor?: boolean;
  /** Marks a slide that the instructor can skip if time is short. */
  readonly isOptional?: true;
  /** Marks a slide from a story that already has a summary, so that none is generated. */
  readonly isSummarized?: true;
  /** The slide's title in lists of slides. */
  readonly name: string;
  /**
   * Whether the slide automatically shows notices about disabled Raft rules and safety violations. This is off for
   * chapters and challenges, which decide for themselves when to reveal those.
   */
  readonly showsFaults?: boolean;
  /** Whether to replace the caption with a generated explanation of what just happened. */
  readonly explains?: boolean;
  /** The question that this slide asks or answers, if it's separate from the caption. */
  readonly asks?: Sentence;
  /** The goal of the slide's puzzle, which stays visible. */
  readonly task?: Sentence;
  /** Lines shown below the caption, such as the answer options, the correct answer, or an exercise's starter code. */
  readonly lines?: readonly string[];
  readonly poll?: ClassPollQuestion;
  /** Marks a slide that poses a question or an exercise, which the next slide answers. */
  readonly isQuestion?: true;
  /** On a story's question, the ID of the story's slide that answers it. */
  readonly answerId?: string;
  /** Marks a slide that teaches a rule, although it continues the example of a question before it. */
  readonly isBackAtRules?: true;
  /** The index of the wrong option whose outcome this slide shows. */
  readonly played?: number;
  /** Counts as one step with the previous slide, as an answer does with its question. */
  readonly continues?: true;
  /** Marks the text slide that stands in for a saved step that can't be shown. */
  readonly isMissing?: true;
  /**
   * How long the instructor plans to spend on this slide. On a section's first slide, it also covers the section's
   * slides that have no time of their own.
   */
  readonly minutes?: number;
  /**
   * The story step that an embed can show for this slide. If `story` is null, the lesson's text is in the slide's run.
   */
  readonly origin?: { readonly story: string | null; readonly stepId: string; readonly word: string };
}

/** The step's caption, or its name if it needs a caption and has none. */
export const printedSentenceOf = ({ sentence, name, opensScene }: SlideStep): Sentence =>
  sentence.text === '' && !opensScene ? plainSentence(name) : sentence;

/** The title above a slide's picture and caption. */
export const runningTitleOf = ({ storyTitle, inPart }: SlideStep): string | undefined => storyTitle ?? inPart?.title;

/**
 * The question to show above an answer. Null if the step isn't the answer to a poll that has a `text`, or if its
 * caption already repeats the question.
 */
export function answeredQuestionOf({ isQuestion, poll, asks, sentence }: SlideStep): Sentence | null {
  if (isQuestion || poll?.text === undefined || poll.text === sentence.text) return null;
  return asks ?? plainSentence(poll.text);
}

/** The step count shown to the audience. Slides marked `continues` don't count. */
export const countLectureSteps = (steps: readonly SlideStep[]): number =>
  steps.filter(({ continues }) => !continues).length;

export const slideNumberOf = (step: SlideStep, steps: readonly SlideStep[]): number =>
  countLectureSteps(steps.slice(0, steps.findIndex(({ id }) => id === step.id) + 1));

/** Whether the step is a poll with neither a right answer nor a picture, which therefore needs no answer slide. */
export const hasNothingToReveal = ({ hasNoCluster, poll }: SlideStep): boolean =>
  hasNoCluster === true && poll?.parts[0].answer.length === 0;

/**
 * Removes each question's answer, the rest of its example, which shows how it turned out, and the notes that could give
 * it away. The example ends with its cluster or its part, or at a slide that goes back to teaching a rule.
 */
export function withoutSolutions(steps: readonly SlideStep[]): readonly SlideStep[] {
  let isOutcome = false;
  return steps.flatMap((step, i) => {
    const before = steps[i - 1];
    if (hasNothingToReveal(step) || step.isBackAtRules) isOutcome = false;
    if (step.isQuestion || (opensPart(step) && steps[i + 1]?.isQuestion)) return { ...step, notes: '' };
    if (before?.isQuestion && !hasNothingToReveal(before)) {
      // An opinion poll has no outcome to give away.
      isOutcome = step.poll?.parts.some(({ answer }) => answer.length > 0) !== false;
      return [];
    }
    isOutcome &&= showsStage(step) && step.inPart?.title === before.inPart?.title && !isNewCluster(before, step);
    return isOutcome ? [] : step;
  });
}

export const opensPart = ({ heading, part }: SlideStep): boolean => heading !== undefined && part !== undefined;

/** Whether a step's printed picture marks a safety violation, which needs a monitor on its trace. */
export const printsViolation = ({ showsFaults, voice }: SlideStep): boolean => Boolean(showsFaults && voice);

/**
 * The steps that short handouts and decks include. Use this list to find the previous step when drawing them, so that a
 * picture can point out when it shows a different cluster from the one before it.
 */
export const keyStepsOf = (steps: readonly SlideStep[]): readonly SlideStep[] =>
  steps.filter(({ isMinor }) => !isMinor);

/** Whether the step has no stage to put text beside, because it shows a figure, a comparison, or only text. */
export const stepNeedsFullWidth = (step: SlideStep): boolean => !showsStage(step);

/** Appends the step's `speech` to its caption, for a handout or a video, where nobody says it aloud. */
export function withSpeechInCaption(step: SlideStep): SlideStep {
  const { sentence, speech, isList } = step;
  if (speech === undefined) return step;
  // Chinese has no spaces between sentences.
  const text = (isList ? '\n' : /[。？！]$/.test(sentence.text) ? '' : ' ') + speech;
  return {
    ...step,
    ...(isList && { listLength: listItemsOf(sentence).length }),
    speech: undefined,
    sentence: { text: sentence.text + text, spans: [...sentence.spans, { text }] },
  };
}

export function listItemsOf({ spans }: Sentence): Sentence[] {
  const lines: SentenceSpan[][] = [[]];
  for (const span of spans) {
    const [first, ...rest] = span.text.split('\n').map((text) => ({ ...span, text }));
    lines[lines.length - 1].push(first);
    lines.push(...rest.map((start) => [start]));
  }
  return lines.map((line) => ({ text: line.map(({ text }) => text).join(''), spans: line }));
}

/**
 * A step's notes without its speech or the previous step's notes, so that a handout doesn't repeat them. The line that
 * cites the step's source stays.
 */
export function withoutRepeatedNotes({ notes, speech, source }: SlideStep, before: SlideStep | undefined): string {
  const known = [speech, ...(before?.notes.split('\n') ?? [])];
  const lines = notes.split('\n').filter((line) => line === source?.text || !known.includes(line));
  return lines.join('\n');
}

export interface LecturePlan {
  readonly title: string;
  readonly steps: readonly SlideStep[];
  /** The ID of the previous chapter or tour. */
  readonly before?: string;
  readonly next?: { readonly id: string; readonly title: string };
  /** The URL hash for the back link, such as that of the lecture's editor. */
  readonly home?: string;
  /** The custom lecture that this plan was made from, with its ID if it's saved in this browser. */
  readonly custom?: { readonly id?: string; readonly lecture: Lecture };
}

export interface NamedInstant {
  readonly at: Microseconds;
  readonly name: string;
  /** Replaces the generated explanation of what just happened. */
  readonly caption?: string;
}

/** Creates a slide for one moment in a run. If there's no caption, the slide explains what just happened. */
export function createSlideStep(
  run: AnyRun,
  { at, name }: NamedInstant,
  i: number,
  caption = '',
  notes = '',
): SlideStep {
  return {
    id: String(i + 1),
    run,
    time: at,
    sentence: plainSentence(caption),
    about: mentionsInCaption(caption),
    notes,
    name,
    showsFaults: true,
    explains: caption === '',
  };
}

/** Every step needs a run. This one is for slides with only text, and is never drawn. */
const NO_CLUSTER = createRaftRun(0, defaultRunConfig(3));

export const textSlideOf = (id: string, heading: string): SlideStep => ({
  ...createSlideStep(NO_CLUSTER, { at: 0, name: heading }, 0),
  id,
  heading,
});

export function lecturePlanOfBookmarks(
  run: AnyRun,
  title: string,
  nameOf: (name: string, place: number) => string,
): LecturePlan {
  const script = asScript(run);
  const steps = (run.bookmarks ?? []).map((bookmark, i) => {
    const { at, name, caption, notes } = bookmark;
    return createSlideStep(script, { at, name: nameOf(titleOfBookmark(bookmark), i + 1) }, i, caption || name, notes);
  });
  return { title, steps };
}

/** The plan of a run without bookmarks, whose steps are generated. */
export function lecturePlanOfMoments(run: AnyRun, title: string, moments: readonly NamedInstant[]): LecturePlan {
  const script = asScript(run);
  return { title, steps: moments.map((moment, i) => createSlideStep(script, moment, i, moment.caption)) };
}

/** Keeps step indexes within the range that sync messages between windows accept. */
const MOMENTS_MOST = 1000;

/** Returns the start time and the named moments after it. If several have the same time, only the first is kept. */
export function distinctNamedInstants(named: readonly NamedInstant[], from: Microseconds): readonly NamedInstant[] {
  const moments = [{ at: from, name: formatInstant(from) }];
  for (const moment of named) if (moment.at > moments[moments.length - 1].at) moments.push(moment);
  return moments.slice(0, MOMENTS_MOST);
}

/** How much simulated time generated steps cover after the last action or the lecture's start, whichever is later. */
const AFTER: Microseconds = SECOND;

/** When the generated steps end, for a run without bookmarks. */
export function automaticStepsEndTime(run: AnyRun, begun: Microseconds | null): Microseconds {
  return Math.max(run.actions.at(-1)?.at ?? 0, begun ?? 0) + AFTER;
}

/**
 * The index of the latest step at or before `time`, among those that share the first step's run. It's 0 if there's
 * none.
 */
export function slideIndexAt(steps: readonly SlideStep[], time: Microseconds): number {
  const reached = steps.filter((step) => step.run === steps[0].run && step.time <= time);
  return reached.length === 0
    ? 0
    : steps.indexOf(reached.reduce((last, step) => (step.time > last.time ? step : last)));
}
