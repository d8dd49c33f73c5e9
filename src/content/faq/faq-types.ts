import type { RuleSwitch } from '../../engine/raft';
import type { Microseconds } from '../../engine/sim';
import type { ChapterAct, ChapterStep } from '../chapters/chapter-types';
import type { SummaryLineId } from '../summary/summary-lines';

/** A question that people ask about Raft, as data. Its texts are in `i18n`, under the same ID. */
export interface FaqQuestion {
  /** Identifies the question in links and texts. */
  readonly id: string;
  /** The anchor of the article's section or note on this topic. */
  readonly article: string;
  /** The run and the moment that show the answer. */
  readonly at: FaqIllustration;
  /** If `at` shows something going wrong, the same situation handled safely. */
  readonly safeWay?: FaqIllustration;
  /** Further reading, as URL hashes without the `#`. */
  readonly next: readonly string[];
  /** Documentation that the answer relies on, besides the Raft paper. */
  readonly sources?: readonly Reference[];
  /** Set if the question is about a real bug. The first of `sources` is then its report. */
  readonly bug?: RealBug;
}

export interface RealBug {
  /** The rule to disable to reproduce the bug. */
  readonly rule: RuleSwitch;
  /** The summary line that the bug violates. */
  readonly line: SummaryLineId;
  readonly project: string;
  readonly year: number;
  /** Whether we know of a fix that references the report. */
  readonly isFixed: boolean;
}

/** A step of a chapter, or of a lesson in `content/tours`. Its caption explains the picture. */
export interface ChapterStepRef {
  readonly chapter: string;
  readonly stepId: string;
  /** In a lesson, the step to start from. The reader steps from there to `stepId`. */
  readonly from?: string;
}

/** The moment that a scenario is about, and what its picture needs to back up the caption. */
interface ScenarioMoment extends Pick<ChapterStep, 'about' | 'stage' | 'without'>, Pick<ChapterAct, 'hidesCommands'> {
  readonly scenario: string;
  /** How long before that moment to stop, so that the message that causes it is still in flight. */
  readonly earlier?: Microseconds;
}

export type FaqIllustration = ChapterStepRef | ScenarioMoment;

interface Reference {
  readonly title: string;
  readonly url: string;
}

export interface FaqTopic {
  readonly id: string;
  readonly questions: readonly FaqQuestion[];
}

export const chapterStepRef = (chapter: string, stepId: string): ChapterStepRef => ({ chapter, stepId });

export const stepsRef = (chapter: string, from: string, stepId: string): ChapterStepRef => ({ chapter, from, stepId });
