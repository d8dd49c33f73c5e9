/** The plan of a lecture: an ordered list of steps, each an instant of a run with its texts. */

import type { Sentence } from '../../engine/scenario-text';
import { type AnyRun, createRaftRun, defaultRunConfig, type Microseconds, SECOND } from '../../engine/sim';
import { formatInstant } from '../../i18n';
import { plainSentence, type Step, showsStage } from '../../steps/step';
import { mentionsInCaption } from '../../store/texts/caption-mentions';
import type { LectureAddress } from '../lecture-address';
import type { ClassPollQuestion } from '../poll';

export interface SlideStep extends Step {
  /** Set on the slides before and after a part. */
  readonly frames?: 'opening' | 'rule';
  /** On a text slide, shows the lines of the sentence as a list. */
  readonly isList?: true;
  /** A text slide of the pseudocode, which is set in small type and keeps its indentation. */
  readonly isCode?: true;
  /** The presenter's notes; may be empty. */
  readonly notes: string;
  /** The part that it belongs to. */
  readonly inPart?: { readonly title: string; readonly notes: string };
  /** The slide isn't a key step, so short handouts and decks omit it. */
  readonly isMinor?: boolean;
  /** The instructor can skip it if time is short. */
  readonly isOptional?: true;
  /** Its story has its own summary, so none is generated for it. */
  readonly isSummarized?: true;
  /** The title in lists. */
  readonly name: string;
  /** Shows disabled rules and violations. Chapters and challenges choose when to reveal them. */
  readonly showsFaults?: boolean;
  /** An explanation of what has just happened replaces the sentence. */
  readonly explains?: boolean;
  /** The question that `lines` belong to, if it is not the sentence. */
  readonly asks?: Sentence;
  /** The goal of the slide's puzzle, which stays visible. */
  readonly task?: Sentence;
  /** Below the caption: what there is to choose from, or the answer. */
  readonly lines?: readonly string[];
  /** What the class can vote on. */
  readonly poll?: ClassPollQuestion;
  /** The step asks what will happen, and the next one answers. */
  readonly isQuestion?: true;
  /** The index of the wrong option whose outcome this slide shows. */
  readonly played?: number;
  /** Counts as one step with the previous slide, as an answer does with its question. */
  readonly continues?: true;
  /** Steps that older links may name, which redirect to this one. */
  readonly replaces?: readonly StepAddress[];
  /** The planned time. */
  readonly minutes?: number;
  /**
   * The story step that an embed can show for this slide. If `story` is null, the lesson's text is in the slide's run.
   */
  readonly origin?: { readonly story: string | null; readonly stepId: string; readonly word: string };
}

type StepAddress = Pick<LectureAddress, 'stepId' | 'time'>;

/** In print, a step with no caption shows its name instead. */
export const printedSentenceOf = ({ sentence, name }: SlideStep): Sentence =>
  sentence.text === '' ? plainSentence(name) : sentence;

/**
 * The question to show above an answer. Null if the step isn't an answer or its caption already repeats the question.
 */
export function answeredQuestionOf({ isQuestion, poll, asks, sentence }: SlideStep): Sentence | null {
  if (isQuestion || poll?.text === undefined || poll.text === sentence.text) return null;
  return asks ?? plainSentence(poll.text);
}

/** The step count shown to the audience. A question and its answer count as one step. */
export const countLectureSteps = (steps: readonly SlideStep[]): number =>
  steps.filter(({ continues }) => !continues).length;

/**
 * Removes answers, along with the notes that could give them away. The slide after a prediction continues the story, so
 * it stays, without its answer.
 */
export const withoutSolutions = (steps: readonly SlideStep[]): readonly SlideStep[] =>
  steps.flatMap((step, i) => {
    if (step.isQuestion || (opensPart(step) && steps[i + 1].isQuestion)) return { ...step, notes: '' };
    if (!steps[i - 1]?.isQuestion) return step;
    return step.asks === undefined ? [] : { ...step, asks: undefined, lines: undefined, poll: undefined };
  });

/** Turns a prediction or its answer into a plain slide if the instructor included one without the other. */
export function withoutLonePrediction(step: SlideStep, i: number, steps: readonly SlideStep[]): SlideStep {
  const { asks, poll, lines: _, isQuestion, question: __, ...plain } = step;
  const isPaired = steps[isQuestion ? i + 1 : i - 1]?.poll?.question === poll?.question;
  return asks === undefined || step.origin?.story === null || isPaired ? step : plain;
}

/** Whether it is the slide with a part's title. */
export const opensPart = ({ heading, part }: SlideStep): boolean => heading !== undefined && part !== undefined;

/**
 * Draw each key step relative to this list, so that a picture can say when its cluster differs from the previous one.
 */
export const keyStepsOf = (steps: readonly SlideStep[]): readonly SlideStep[] =>
  steps.filter(({ isMinor }) => !isMinor);

/** Whether its picture is too wide to have words beside it. */
export const stepNeedsFullWidth = (step: SlideStep): boolean => !showsStage(step);

/** A step's notes without the lines of the previous step, so that a handout prints them once. */
export function withoutRepeatedNotes({ notes, source }: SlideStep, before: SlideStep | undefined): string {
  const known = before?.notes.split('\n') ?? [];
  const lines = notes.split('\n').filter((line) => line === source?.text || !known.includes(line));
  return lines.join('\n');
}

export interface LecturePlan {
  readonly title: string;
  readonly steps: readonly SlideStep[];
  /** The chapters around this one. */
  readonly before?: string;
  readonly next?: { readonly id: string; readonly title: string };
  /** The address where the lecture is edited, for the back link. */
  readonly home?: string;
}

export interface NamedInstant {
  readonly at: Microseconds;
  readonly name: string;
  /** In place of the explanation of what has just happened. */
  readonly caption?: string;
}

/** An instant of a run. Without a caption, the slide explains what has just happened. */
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

/** The plan of a run with bookmarks, in their order. */
export function lecturePlanOfBookmarks(
  run: AnyRun,
  title: string,
  nameOf: (name: string, place: number) => string,
): LecturePlan {
  const steps = (run.bookmarks ?? []).map(({ at, name, caption, notes }, i) =>
    createSlideStep(run, { at, name: nameOf(name, i + 1) }, i, caption || name, notes),
  );
  return { title, steps };
}

/** The plan of a run without bookmarks: its key moments are the steps. */
export function lecturePlanOfKeyMoments(run: AnyRun, title: string, moments: readonly NamedInstant[]): LecturePlan {
  return { title, steps: moments.map((moment, i) => createSlideStep(run, moment, i, moment.caption)) };
}

/** Keeps step indexes within the range that sync messages between windows accept. */
const MOMENTS_MOST = 1000;

/** The start, followed by the named instants after it. Of several at the same time, only the first is kept. */
export function distinctNamedInstants(named: readonly NamedInstant[], from: Microseconds): readonly NamedInstant[] {
  const moments = [{ at: from, name: formatInstant(from) }];
  for (const moment of named) if (moment.at > moments[moments.length - 1].at) moments.push(moment);
  return moments.slice(0, MOMENTS_MOST);
}

/** Automatic steps continue this long after the last action and the start of the lecture, in virtual time. */
const AFTER: Microseconds = SECOND;

/** The end of the automatic steps. */
export function automaticStepsEndTime(run: AnyRun, begun: Microseconds | null): Microseconds {
  return Math.max(run.actions.at(-1)?.at ?? 0, begun ?? 0) + AFTER;
}

/** Redirects a link to a retired step to the step that replaced it. A null `time` means the step's own time. */
export function upgradeStepAddress(steps: readonly SlideStep[], address: StepAddress): StepAddress {
  const { stepId, time } = address;
  for (const { id, replaces = [] } of steps) {
    const former = replaces.find((one) => one.stepId === stepId);
    if (former !== undefined) return { stepId: id, time: time === former.time ? null : time };
  }
  return address;
}

/** The latest step at or before an instant, else the first one. */
export function slideIndexAt(steps: readonly SlideStep[], time: Microseconds): number {
  const reached = steps.filter((step) => step.run === steps[0].run && step.time <= time);
  return reached.length === 0
    ? 0
    : steps.indexOf(reached.reduce((last, step) => (step.time > last.time ? step : last)));
}
