/** A step, as every kind of output receives it: page, embed, lecture, phones, slides, handout, film and figure. */

import type { Chapter, ChapterFigure, LocatedStep, SideBySideRun } from '../content/chapters';
import type { Lesson, QuestionOption, Sentence, StepDetails } from '../engine/scenario-text';
import type { AnyRun, Microseconds } from '../engine/sim';
import type { StepSubject } from '../engine/trace/step-subject';
import type { ChapterCaptions, FigureTexts } from '../i18n';
import type { StageSelectionTarget } from '../picture/stage/scene/decision-to-show';
import type { Hold, StageView } from '../picture/stage/stage-view';
import type { AnimationClock } from './animation-clock';
import type { PlayRequest } from './play-request';

export interface StepPicture extends Omit<StageView, 'subject' | 'entries' | 'playedFrom' | 'room'> {
  /** The step hides parts explicitly, so an embed must not add the logs or values back. */
  readonly isChosen?: boolean;
}

export interface StepQuestion {
  /** Asked below the step's sentence. Without it, that sentence is the question. */
  readonly sentence?: Sentence;
  readonly options: readonly QuestionOption[];
  /** Set if the outcome of the reader's choice is played. Without a reader, the question is an ordinary prediction. */
  readonly turn?: StepTurn;
}

export type StepPair = readonly [question: Step, answer: Step];

/** What a player can show in place of a question and its answer. */
export interface StepTurn {
  /** The outcome of each wrong option, by option index. Each run matches the question's run up to the question. */
  readonly detours: Readonly<Record<number, Step>>;
  /** A second, similar question for a reader who answered wrongly. */
  readonly secondCase?: StepPair;
  /** Set on a second case if more steps follow in the scene of the first case. */
  readonly goesOn?: boolean;
}

/** What a reader has done in a turn. */
export interface TurnState {
  /** The index of the step that asks the question. */
  readonly index: number;
  readonly phase: 'first' | 'second' | 'recap';
  /** The options of this case that were chosen, the latest last. */
  readonly tried: readonly number[];
  /** One of them was wrong. */
  readonly isMissed: boolean;
  /** The wrong option that is on stage. */
  readonly detour: number | null;
}

/** A lesson's language, and its author's replacements for the built-in labels. */
export interface Voice {
  readonly language?: string;
  readonly labels: Lesson['labels'];
  /** We have no texts in that language, so the audience sees only labels and signs. */
  readonly isForeign: boolean;
}

export type StepFigure =
  | (Exclude<ChapterFigure, { type: 'verdicts' }> & { readonly words: FigureTexts })
  | {
      readonly type: 'verdicts';
      readonly chapter: Chapter;
      readonly positions: readonly LocatedStep[];
      readonly captions: ChapterCaptions;
    };

export interface Step extends Pick<StepDetails, 'part' | 'teaching' | 'invites' | 'next' | 'chapter' | 'isKey'> {
  /** Identifies the step in addresses. */
  readonly id: string;
  readonly run: AnyRun;
  readonly time: Microseconds;
  /** Empty if the step has no sentence. */
  readonly sentence: Sentence;
  /** The next step answers it. */
  readonly question?: StepQuestion;
  /** Set on a part's opening and rule screens: the ID of the adjacent step. */
  readonly standsAt?: string;
  /** The step continues the story in a new run, so it isn't announced as a new example. */
  readonly isSequel?: boolean;
  /** For the lecturer. */
  readonly notes?: string;
  readonly voice?: Voice;
  /** Hides the names of disabled rules, which would give away the answer to a later question. */
  readonly hidesRules?: boolean;
  /** The reader may type a word in place of this one. */
  readonly usualWord?: string;
  /** The supporting passage in the paper, and the ID of the answer that has the details. */
  readonly source?: { readonly section: string; readonly text: string; readonly details?: string };
  /** What to try after taking over the cluster. `tryAt` is the ID of the step to start from, if not this one. */
  readonly tryIt?: string;
  readonly tryAt?: string;
  /** What the sentence is about. */
  readonly about?: StepSubject;
  /** How the stage shows it; by default in rows, with everything. */
  readonly picture?: StepPicture;
  /** The Raft group that is shown, from 1. */
  readonly group?: number;
  /** The name of the run, if it is a listed scenario. */
  readonly scenario?: string | null;
  /** What to select at this step. */
  readonly point?: () => StageSelectionTarget | null;
  /** Makes this a text-only step, with this title (which may be empty) and its sentence. */
  readonly heading?: string;
  /** Shown in place of the cluster. Nothing is played to or from it. */
  readonly figure?: StepFigure;
  /** Runs of several protocols, side by side in place of `run`, with a caption for each protocol. */
  readonly together?: {
    readonly runs: readonly SideBySideRun[];
    readonly each: Readonly<Record<string, string>>;
    /** Clients may be waiting before the first step. */
    readonly from?: Microseconds;
  };
}

/** A tour, a chapter or a typed lesson, in one language. */
export interface Story {
  /** Null for a typed lesson. */
  readonly id: string | null;
  readonly title: string;
  readonly steps: readonly Step[];
  /** A chapter's suggestion of what to try after taking over. */
  readonly tryIt?: string;
  /** Its own title and summary slides, which replace the generated ones, and the steps that an instructor can skip. */
  readonly deck?: {
    readonly subtitle: string;
    readonly summaries: readonly { readonly id: string; readonly heading: string; readonly lines: readonly string[] }[];
    readonly optional: readonly string[];
  };
  /** Absent for a chapter, which is code. */
  readonly lesson?: {
    /** Empty if the lesson is assembled from other lessons. */
    readonly text: string;
    stepsWith(word: string): readonly Step[];
    /** Removes the story's remaining actions and special settings from a run, so that the reader can take over. */
    release(run: AnyRun, time: Microseconds): Pick<Step, 'run' | 'time'>;
  };
}

export const plainSentence = (text: string): Sentence => ({ text, spans: text === '' ? [] : [{ text }] });

export const SILENCE = plainSentence('');

/** The steps with the reader's word substituted, or with the default word if it's blank. */
export const stepsWithWord = ({ steps, lesson }: Story, word: string): readonly Step[] =>
  lesson === undefined || word.trim() === '' ? steps : lesson.stepsWith(word.trim());

/** The step whose cluster the reader gets when taking over at `step`. */
export const stepToTakeOver = (steps: readonly Step[], step: Step): Step =>
  steps.find(({ id }) => id === step.tryAt) ?? step;

export interface StepPosition {
  /** The step that was reached last. */
  readonly index: number;
  /** The step that is being played to; null if there is none. */
  readonly goal: number | null;
  /** The latest turn in which something was chosen. */
  readonly turn?: TurnState;
}

/** The step whose sentence is shown: during an animation, the one that it leads to. */
export const toldStepIndex = ({ index, goal }: StepPosition): number => goal ?? index;

/** How far an animation between two steps has come, besides its time. */
export interface StepMotion<S extends Step = Step> {
  readonly from: S;
  readonly to: S;
  /** The wait before the motion, from 0 to 1. */
  readonly lead: number;
  /** The time after arrival, from 0 to 1. */
  readonly settle: number;
  readonly hold?: Hold;
}

export interface StepProgress<S extends Step = Step> {
  readonly time: Microseconds;
  /** Null when no animation is playing. */
  readonly motion: StepMotion<S> | null;
}

/** What a player of steps drives: a page's store, or a figure's own playback. */
export interface StepPlayback {
  time(): Microseconds;
  subscribeTime(listener: () => void): () => void;
  isOnStage(run: AnyRun): boolean;
  /** Opens the step's run if necessary, and pauses at its instant. */
  show(step: Step): void;
  /** Updates the picture for a step that is about to be played to. */
  turnTo?(step: Step): void;
  /** Returns a function that withdraws the request. */
  playTo(playRequest: PlayRequest): () => void;
  play(): void;
  pause(): void;
  readonly animate: AnimationClock['animate'];
  isMotionReduced(): boolean;
}

/**
 * The step for an instant, given the previous one. Steps are in the order of telling, which may differ from their order
 * in time.
 */
export function stepIndexAt(steps: readonly Step[], index: number, time: Microseconds): number {
  const { run, time: from } = steps[index];
  const isOf = (i: number) => steps[i]?.run === run;
  if (time < from) {
    let before = index;
    while (isOf(before - 1) && steps[before].time > time) before--;
    return before;
  }
  let latest = index;
  for (let i = index + 1; isOf(i) && steps[i].time <= time; i++) if (steps[i].time > steps[latest].time) latest = i;
  return latest;
}

export const rightChoicesOf = (options: readonly QuestionOption[]): readonly number[] =>
  options.flatMap(({ correct }, i) => (correct ? i : []));

export const showsStage = ({ heading, figure, together }: Step): boolean =>
  heading === undefined && figure === undefined && together === undefined;
