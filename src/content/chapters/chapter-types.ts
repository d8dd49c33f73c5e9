/**
 * Describes a chapter as data: its runs, and the moments at which playback stops to explain something. The texts are in
 * `i18n` under the same IDs, and each step supplies the values for its caption's placeholders.
 */
import type { ServerId } from '../../engine/cluster-model';
import type { AnyRun, Microseconds, SimulatedCluster, Transition } from '../../engine/sim';
import type { StagePart, StepFocus, StepSubject } from '../../engine/trace/step-subject';
import type { PartKey } from '../course';
import type { ClusterAtStep } from './cluster-at-step';

/**
 * Changes to the picture, for a chapter, an act, or a step. The most specific one wins. By default, the picture is
 * quiet: it has timers, values, and the client only if the step's `about` names them, and no tallies or verdicts.
 */
export interface ChapterLook {
  /**
   * The arrangement. By default, Raft's logs go in rows and everything else in a ring. `next` adds nextIndex to the
   * rows, and `rejections` a cross wherever a follower rejected a request.
   */
  readonly stage?: 'logs' | 'next' | 'rejections' | 'ring';
  readonly shows?: readonly StagePart[];
  readonly without?: readonly StagePart[];
}

export interface Chapter extends ChapterLook {
  /** Identifies the chapter in links and texts. */
  readonly id: string;
  /** Set to false to hide the logs, unless `words` or `stage` is set. */
  readonly logs?: boolean;
  /** Whether to draw the cluster's whole state, as in an FAQ answer's picture of a scenario. */
  readonly showsAll?: true;
  /** The key of the course part that teaches what this chapter takes for granted. */
  readonly basics?: PartKey;
  /** Whether values are drawn as the words in the chapter's texts, without keys, indexes, or no-ops. */
  readonly words?: boolean;
  readonly acts: readonly ChapterAct[];
}

export interface ChapterAct extends ChapterLook {
  /** The run to show. Its ID is null if it isn't a listed scenario. */
  readonly scenario: ActRun;
  /** Runs of other protocols with the same failure, shown side by side. */
  readonly sideBySide?: readonly SideBySideRun[];
  /** Whether cells show their terms instead of their commands, as in Figure 7. */
  readonly hidesCommands?: boolean;
  /** Whether the run's crashes stand for graceful shutdowns, which the simulator doesn't distinguish. */
  readonly stopsGracefully?: boolean;
  readonly steps: readonly ChapterStep[];
}

interface ActRun {
  readonly id: string | null;
  readonly run: AnyRun;
  /** When the act begins. Defaults to the start of the run. */
  readonly from?: Microseconds;
  readonly until: Microseconds;
}

export interface SideBySideRun {
  readonly run: AnyRun;
  /** This run's time offset from the act's main run. */
  readonly shift: Microseconds;
}

/** A moment at which the chapter stops. */
export interface ChapterStep extends ChapterLook {
  /** Identifies the step in links and texts. It must be unique within the chapter. */
  readonly id: string;
  /** Starts a new part of the chapter with this ID. Each part is a segment of the timeline. */
  readonly part?: string;
  /** Takes the step off the main path. Links to it, embeds, and lectures still show the whole chapter. */
  readonly aside?: true;
  /**
   * Matches the first suitable transition after the previous step. If several protocols are shown, give a matcher for
   * each relevant one by its ID, and the step stops at the latest match.
   */
  readonly when: StepMatcher | Readonly<Record<string, StepMatcher>>;
  /** The Raft group to show and search, counting from 1. Defaults to the first. */
  readonly group?: number;
  /** How long after the matched transition to stop. By default, the step stops immediately. */
  readonly pause?: Pause;
  /** The section of the paper, or another source, that supports the caption. */
  readonly section: string;
  /** The ID of an FAQ question whose page has the details and cites the documentation that the caption relies on. */
  readonly question?: string;
  /** Values for the caption's own placeholders. */
  readonly facts?: (at: ClusterAtStep) => StepCaptionValues;
  /** Checks everything the caption claims, besides its placeholders. */
  readonly holds?: (at: ClusterAtStep) => boolean;
  /**
   * The ID of the step whose state the sandbox opens with for this step's task. Defaults to this step. On the last
   * step, it applies to the chapter's task, which otherwise must work from every step.
   */
  readonly tryAt?: string;
  /** The servers to draw. By default, all of them are drawn. */
  readonly focus?: StepFocus;
  /** What the caption is about, in every language. Defaults to the whole cluster. */
  readonly about?: StepSubject;
  /** Shows each protocol's outcome in each part of the chapter, instead of the cluster. */
  readonly showsVerdicts?: true;
}

export type StepMatcher = (transition: Transition, cluster: SimulatedCluster) => boolean;

type Pause =
  /** When the first message sent by the transition is halfway. */
  | 'midway'
  /** This many microseconds later, or earlier if it's negative. */
  | Microseconds;

export type StepCaptionValue =
  | { readonly servers: readonly ServerId[] }
  /** A number written in digits, such as a term or an index. */
  | { readonly number: number }
  /** A count, written as a word if it is small. */
  | { readonly count: number }
  /** A command or a value. */
  | { readonly text: string };

export type StepCaptionValues = Readonly<Record<string, StepCaptionValue>>;
