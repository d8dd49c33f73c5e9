/**
 * A chapter as data: runs, and the moments at which playback stops to explain something. i18n has the texts, under the
 * same ids; all facts in them come from the state at that moment.
 */
import type { ServerId } from '../../engine/cluster-model';
import type { AnyRun, Microseconds, SimulatedCluster, Transition } from '../../engine/sim';
import type { StagePart, StepFocus, StepSubject } from '../../engine/trace/step-subject';
import type { ClusterAtStep } from './cluster-at-step';
import type { ProtocolDiagram } from './protocol-diagram';

/** Symbols of the picture that chapters introduce, each at the step that needs it. */
export const TEACHABLE_PICTURE_SYMBOLS = ['role', 'message', 'vote', 'timer', 'term'] as const;
export type TeachablePictureSymbol = (typeof TEACHABLE_PICTURE_SYMBOLS)[number];

export interface Chapter {
  /** Identifies the chapter in links and texts. */
  readonly id: string;
  /** Whether the stage has logs, and a client even without them. */
  readonly logs: boolean;
  readonly client: boolean;
  /** By default Raft's logs stand in rows, and all else in a ring. `next` adds the leader's nextIndex to the rows. */
  readonly stage?: 'logs' | 'next' | 'ring';
  /** The id of its texts, if it differs from `id`. */
  readonly captions?: string;
  /** Each server shows the word that it remembers. */
  readonly words?: boolean;
  /** The symbols that readers know from earlier chapters; all by default. Others are not drawn before their step. */
  readonly knows?: readonly TeachablePictureSymbol[];
  /** The runs of the chapter in order; most chapters have one. */
  readonly acts: readonly ChapterAct[];
}

export interface ChapterAct {
  /** The run to show. If its id is null, it is not a listed scenario. */
  readonly scenario: ActRun;
  /** Runs of other protocols with the same failure, shown side by side. */
  readonly sideBySide?: readonly SideBySideRun[];
  readonly steps: readonly ChapterStep[];
}

interface ActRun {
  readonly id: string | null;
  readonly run: AnyRun;
  /** Where the act begins; at the start of the run if omitted. */
  readonly from?: Microseconds;
  readonly until: Microseconds;
}

export interface SideBySideRun {
  readonly run: AnyRun;
  /** The time offset of this run from the act's own. */
  readonly shift: Microseconds;
}

/** A moment at which the chapter stops. */
export interface ChapterStep {
  /** Identifies the step in links and texts; unique within the chapter. */
  readonly id: string;
  /** Starts a part of the chapter with this id, which is a segment of the timeline. */
  readonly part?: string;
  /**
   * Matches the first suitable transition after the previous step. If several protocols are shown, give a matcher for
   * each relevant one by its id; the step stops at the latest match.
   */
  readonly when: StepMatcher | Readonly<Record<string, StepMatcher>>;
  /** The Raft group to show and to search, from 1; the first one if omitted. */
  readonly group?: number;
  /** How long after that transition to stop; immediately if omitted. */
  readonly pause?: Pause;
  /** The section of the paper, or another source, that supports the caption. */
  readonly section: string;
  /** The id of a question whose page has the details, and the documentation that the caption relies on. */
  readonly question?: string;
  /** Values for the caption's own placeholders. */
  readonly facts?: (at: ClusterAtStep) => StepCaptionValues;
  /** Checks everything the caption claims, besides its placeholders. */
  readonly holds?: (at: ClusterAtStep) => boolean;
  /**
   * The id of the step whose state the sandbox opens with for this step's task; this step if omitted. On the last step it
   * applies to the chapter's task, which otherwise must work from every step.
   */
  readonly tryAt?: string;
  /** The symbols that it introduces. */
  readonly introduces?: readonly TeachablePictureSymbol[];
  /** The arrangement of this step, if it is not the chapter's. */
  readonly stage?: 'logs' | 'next' | 'ring';
  /** Who is drawn; by default all. */
  readonly focus?: StepFocus;
  /** The marks that this step leaves out. */
  readonly without?: readonly StagePart[];
  /** Shows the outcome for each protocol at this step. */
  readonly verdict?: true;
  /** What the caption is about, in any language; the whole cluster if omitted. */
  readonly about?: StepSubject;
  /** What to select. */
  readonly point?: (at: ClusterAtStep) => StepHighlightTarget | null;
  /** Shown instead of the cluster. */
  readonly figure?: ChapterFigure;
}

export type ChapterFigure =
  /** A diagram of another protocol, with a check of what the caption claims. Comes shortly after the previous step. */
  | {
      readonly type: 'diagram';
      readonly diagram: ProtocolDiagram;
      readonly holds: (diagram: ProtocolDiagram) => boolean;
    }
  /** A comparison of several protocols as a table. */
  | { readonly type: 'table' }
  /** The outcomes of the requests in all acts. */
  | { readonly type: 'verdicts' };

/** Whether a transition is the one to find, given the cluster right after it. */
export type StepMatcher = (transition: Transition, cluster: SimulatedCluster) => boolean;

type Pause =
  /** When the first message sent by the transition is halfway. */
  | 'midway'
  /** Microseconds later; negative: earlier. */
  | Microseconds;

export type StepHighlightTarget =
  | { readonly type: 'server'; readonly id: ServerId }
  /** A message in transit, by its flight key. */
  | { readonly type: 'message'; readonly key: number };

/** The value of a placeholder. */
export type StepCaptionValue =
  | { readonly servers: readonly ServerId[] }
  /** A number in digits: terms, indexes. */
  | { readonly number: number }
  /** A count, written as a word if it is small. */
  | { readonly count: number }
  /** A command or a value. */
  | { readonly text: string };

export type StepCaptionValues = Readonly<Record<string, StepCaptionValue>>;
