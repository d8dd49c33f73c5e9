import type { RuleSwitch } from '../../engine/raft';
import type { SummaryLineId } from '../summary/summary-lines';

/** A question that people ask about Raft, as data. i18n has its words, under the same id. */
export interface FaqQuestion {
  /** Identifies the question in links and texts. */
  readonly id: string;
  /** The run and the instant that show the answer. */
  readonly at: FaqIllustration;
  /** If `at` shows a harm: the same trouble, handled safely. */
  readonly safeWay?: FaqIllustration;
  /** Where to read on: addresses of the page, without `#`. */
  readonly next: readonly string[];
  /** Documentation that the answer relies on, besides the Raft paper. */
  readonly sources?: readonly Reference[];
  /** Its first source is the report. */
  readonly bug?: RealBug;
}

/** A mistake that a real project made. */
export interface RealBug {
  /** The switch that makes it. */
  readonly rule: RuleSwitch;
  /** The line of the summary that it breaks. */
  readonly line: SummaryLineId;
  readonly project: string;
  /** Of the report. */
  readonly year: number;
  /** False: we know of no fix that names the report. */
  readonly isFixed: boolean;
}

/** A step of a chapter, or of a lesson in `content/tours`. Its sentence explains the picture. */
export interface ChapterStepRef {
  readonly chapter: string;
  readonly stepId: string;
  /** In a lesson: the reader goes step by step from this one to `stepId`. */
  readonly from?: string;
}

export type FaqIllustration =
  | ChapterStepRef
  /** The moment that a scenario is about. */
  | { readonly scenario: string };

/** A page of other people's documentation. */
interface Reference {
  readonly title: string;
  readonly url: string;
}

/** Questions under one heading. */
export interface FaqTopic {
  readonly id: string;
  readonly questions: readonly FaqQuestion[];
}

export const chapterStepRef = (chapter: string, stepId: string): ChapterStepRef => ({ chapter, stepId });

export const stepsRef = (chapter: string, from: string, stepId: string): ChapterStepRef => ({ chapter, from, stepId });
