/** The lesson step format shared by pages, embeds, lectures, phones, slides, handouts, videos, and figures. */

import type { Chapter, SideBySideRun } from '../content/chapters';
import type { ProofWay } from '../content/proof';
import type { RuleSwitch } from '../engine/raft';
import type { Lesson, QuestionOption, Sentence, StepDetails } from '../engine/scenario-text';
import type { AnyRun, Microseconds } from '../engine/sim';
import type { StepSubject } from '../engine/trace/step-subject';
import type { ChapterCaptions } from '../i18n';
import type { StageSelectionTarget } from '../picture/stage/scene/decision-to-show';
import type { Hold, StageView } from '../picture/stage/stage-view';
import type { AnimationClock } from './animation-clock';
import type { PlayRequest } from './play-request';

export interface StepPicture extends Omit<StageView, 'subject' | 'entries' | 'playedFrom' | 'room'> {
  /** Whether the step hides parts explicitly, in which case an embed must not add the logs or values back. */
  readonly isChosen?: boolean;
  /** Whether `without` also lists whatever the caption isn't about, which a reader who takes over needs back. */
  readonly hidesIdleParts?: boolean;
}

export interface StepQuestion {
  /** The question's text, shown below the step's caption. If omitted, the caption itself is the question. */
  readonly sentence?: Sentence;
  readonly options: readonly QuestionOption[];
  /** Set if the reader's choice is simulated. In noninteractive output, the question is an ordinary prediction. */
  readonly turn?: StepTurn;
}

export type StepPair = readonly [question: Step, answer: Step];

/** The extra steps for an interactive question, where the reader's choice determines what plays next. */
export interface StepTurn {
  /** The outcome of each wrong option, by option index. Each run matches the question's run up to the question. */
  readonly detours: Readonly<Record<number, Step>>;
  /** A second, similar question for a reader who answered wrongly. */
  readonly secondCase?: StepPair;
  /** Set on the second question (`secondCase`) if the original question's scene has more steps. */
  readonly goesOn?: boolean;
}

/** The reader's progress on an interactive question. */
export interface TurnState {
  /** The index of the step that asks the question. */
  readonly index: number;
  readonly phase: 'first' | 'second' | 'recap';
  /** The options chosen so far for the current question, oldest first. */
  readonly tried: readonly number[];
  /** Whether any chosen option was wrong. */
  readonly isMissed: boolean;
  /** The wrong option whose outcome is being shown. */
  readonly detour: number | null;
}

/** How far the proof of Leader Completeness has come at a step. */
export interface ProofProgress {
  /** The way that this step tries. */
  readonly way?: ProofWay;
  /** Set if the step shows the list. These ways are crossed off, in the order that they were tried. */
  readonly failed?: readonly ProofWay[];
}

/** A lesson's language, and its author's replacements for the built-in labels. */
export interface Voice {
  readonly language?: string;
  readonly labels: Lesson['labels'];
  /**
   * Whether the site isn't translated into the lesson's language, in which case the audience sees only labels and
   * symbols.
   */
  readonly isForeign: boolean;
}

export type StepFigure =
  /** A drawing or table that ships with the site. It's inserted unescaped, so it must never come from a user. */
  | { readonly type: 'markup'; readonly markup: string }
  /** Each protocol's outcome in each part of a chapter. */
  | {
      readonly type: 'verdicts';
      readonly chapter: Chapter;
      readonly captions: ChapterCaptions;
    };

export interface Step
  extends Pick<StepDetails, 'part' | 'teaching' | 'invites' | 'next' | 'chapter' | 'isKey' | 'isPoster'> {
  /** Identifies the step in links. */
  readonly id: string;
  readonly run: AnyRun;
  readonly time: Microseconds;
  /** Empty if the step has no sentence. */
  readonly sentence: Sentence;
  /** A question for the reader. The next step usually shows the answer. */
  readonly question?: StepQuestion;
  /** For a screen that introduces or sums up a part of a lesson, the ID of the adjacent step. */
  readonly standsAt?: string;
  /** Whether a chapter's main path skips the step. */
  readonly isAside?: boolean;
  /** Whether the step continues the story in a new run, in which case it isn't announced as a new example. */
  readonly isSequel?: boolean;
  /** Set on a slide that an instructor made. The stage adds no notice to it, because the words are up to them. */
  readonly isCustom?: boolean;
  /**
   * The time from which this step labels what happens, and from which it plays if the previous step has another run. By
   * default, the player cuts to such a step.
   */
  readonly playsFrom?: Microseconds;
  /**
   * When the step began in its whole story, so that it keeps its arrows and labels where the steps before it are left
   * out. Null if nothing leads up to it.
   */
  readonly beganAt?: Microseconds | null;
  /** Whether the step describes a steady state, in which case its picture keeps looping. */
  readonly isSteady?: boolean;
  /** Set if the step has room for the proof's list of ways. */
  readonly proof?: ProofProgress;
  /** What the instructor says in addition to the sentence. Unlike other notes, it's meant for the audience. */
  readonly speech?: string;
  /** Speaker notes for the instructor. */
  readonly notes?: string;
  readonly voice?: Voice;
  /**
   * Whether to hide the names of disabled rules, which would give away the answer to this step's question or a later
   * one.
   */
  readonly hidesRules?: boolean;
  /** Set if Raft can't reach the state that the step's run starts from. */
  readonly hasImpossibleStart?: boolean;
  /** The default value to write, which the reader can replace with a word of their own. */
  readonly usualWord?: string;
  /**
   * A citation for the step, such as a section of the Raft paper. `details` is the ID of the FAQ entry that explains
   * more.
   */
  readonly source?: { readonly section: string; readonly text: string; readonly details?: string };
  /** What to try after taking over the cluster. `tryAt` is the ID of the step to start from, if not this one. */
  readonly tryIt?: string;
  readonly tryAt?: string;
  /** What the sentence is about. */
  readonly about?: StepSubject;
  /** The line of the pseudocode to show with the step, named by the rule that switches it off. */
  readonly code?: { readonly rule: RuleSwitch; readonly isLit: boolean };
  /** How to draw the step. Defaults to `pictureOfRun`. */
  readonly picture?: StepPicture;
  /** The Raft group to show, counting from 1. */
  readonly group?: number;
  /** The scenario's ID, if the run is a listed scenario. */
  readonly scenario?: string | null;
  /** What to select at this step. */
  readonly point?: () => StageSelectionTarget | null;
  /** Makes this a text-only step, with this title (which may be empty) and its sentence. */
  readonly heading?: string;
  /** Marks a step of a poll that lists no servers, so its run isn't shown. */
  readonly hasNoCluster?: true;
  /** A figure shown instead of the cluster. The run isn't played on the way into or out of it. */
  readonly figure?: StepFigure;
  /** Runs of several protocols, side by side in place of `run`. */
  readonly together?: readonly SideBySideRun[];
}

/** A text slide that lists the lines of its sentence. */
export interface DeckList extends Pick<Step, 'id' | 'sentence' | 'speech'> {
  readonly heading: string;
  readonly isNumbered?: boolean;
  /** Makes the slide a section of its own, before the given step or after the last. Otherwise, it's a summary at the end. */
  readonly section?: { readonly before: string | undefined; readonly minutes: number };
}

/** A titled sequence of steps in one language, such as a tour, a chapter, or a user-written lesson. */
export interface Story {
  /** Null for a user-written lesson. */
  readonly id: string | null;
  readonly title: string;
  readonly steps: readonly Step[];
  /** A chapter's suggestion of what to try after taking over. */
  readonly tryIt?: string;
  /** The key of the course part that teaches what a chapter takes for granted. */
  readonly basics?: string;
  /** For a chapter that's no longer listed, the course part or chapter that replaced it. */
  readonly replacement?: string;
  /** Custom title and list slides that replace the generated ones, and the steps that an instructor can skip. */
  readonly deck?: {
    readonly subtitle: string;
    readonly lists: readonly DeckList[];
    readonly optional: readonly string[];
  };
  /** Absent for chapters, which are defined in code instead of lesson text. */
  readonly lesson?: {
    /** Empty if the lesson is assembled from other lessons. */
    readonly text: string;
    stepsWith(word: string): readonly Step[];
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
  /** The step that the run is playing toward. Null at rest, and during an animation that doesn't move the play head. */
  readonly goal: number | null;
  /** The state of the interactive question that the reader answered most recently. */
  readonly turn?: TurnState;
}

/** The index of the step that the run is playing toward, or else of the current step. */
export const narratedStepIndex = ({ index, goal }: StepPosition): number => goal ?? index;

/** The progress of an animation between two steps, apart from the simulated time. */
export interface StepMotion<S extends Step = Step> {
  readonly from: S;
  readonly to: S;
  /** Progress through the lead-in before simulated time starts moving, from 0 to 1. */
  readonly lead: number;
  /** Progress through the settling phase after the step is reached, from 0 to 1. */
  readonly settle: number;
  readonly hold?: Hold;
}

export interface StepProgress<S extends Step = Step> {
  readonly time: Microseconds;
  /** Null when no animation is playing. */
  readonly motion: StepMotion<S> | null;
}

/** The playback interface that a step player controls, backed by a page's store or by a figure. */
export interface StepPlayback {
  time(): Microseconds;
  subscribeTime(listener: () => void): () => void;
  isOnStage(run: AnyRun): boolean;
  /** Opens the step's run if necessary, and pauses at the step's time. */
  show(step: Step): void;
  /** Updates the picture just before animating to a step. */
  turnTo?(step: Step): void;
  /** Returns a function that withdraws the request. */
  playTo(playRequest: PlayRequest): () => void;
  play(): void;
  pause(): void;
  readonly animate: AnimationClock['animate'];
  isMotionReduced(): boolean;
}

/**
 * Finds the step for a given time, starting from the current step at `index`. Steps are in presentation order, which
 * isn't always chronological.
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

export const showsStage = ({ heading, figure, together, hasNoCluster }: Step): boolean =>
  !hasNoCluster && heading === undefined && figure === undefined && together === undefined;
