/** A scenario as text: what the parser reads from it, and what the compiler makes of that. See docs/guides/scenarios.md. */
import type { LogIndex, Operation, ServerId, Term } from '../cluster-model';
import type { RaftOptions } from '../raft';
import type { Microseconds, Run } from '../sim';
import type { StepSubject } from '../trace/step-subject';
import type { FigureOptions } from './figure-options';

/** The cluster at the start. Plain data. */
export interface LogTable {
  /** The index of the first column. */
  readonly firstIndex: LogIndex;
  /** Index 0 is server 1. */
  readonly rows: readonly TableRow[];
}

export interface TableRow {
  readonly name: string;
  readonly log: readonly TableEntry[];
  /** How many entries are left of the bar. */
  readonly committed: number;
  readonly leader: boolean;
  readonly down: boolean;
  /** Absent unless the text gives it. */
  readonly term?: Term;
  /** Absent unless the text gives it; null: nobody. */
  readonly votedFor?: ServerId | null;
}

export interface TableEntry {
  readonly term: Term;
  readonly command: Operation | null;
}

/** `leader`: whoever leads when the line's turn comes. */
export type ServerRef = ServerId | 'leader';

/** What ends a line early. */
export type Until =
  | { readonly type: 'answers' | 'leads'; readonly server: ServerRef }
  | { readonly type: 'commits'; readonly index: LogIndex };

/** How far the consequences of a line go. */
export interface Reach {
  /** Null: everybody hears of it. */
  readonly only: readonly ServerRef[] | null;
  readonly until: Until | null;
}

/** A line that makes something happen. */
export type Instruction =
  | ({ readonly type: 'timeout' | 'heartbeats'; readonly server: ServerRef } & Reach)
  | ({ readonly type: 'request'; readonly server: ServerRef; readonly operations: readonly Operation[] } & Reach)
  | {
      readonly type: 'elect';
      readonly server: ServerRef;
      readonly by: readonly ServerRef[] | null;
      readonly term: Term | null;
    }
  | {
      readonly type: 'copy';
      readonly server: ServerRef;
      readonly to: readonly ServerRef[];
      readonly upTo: LogIndex | null;
    }
  | { readonly type: 'crash' | 'restart' | 'pause' | 'resume'; readonly servers: readonly ServerRef[] }
  | { readonly type: 'cut'; readonly groups: readonly (readonly ServerRef[])[] }
  | { readonly type: 'heal' }
  | { readonly type: 'wait'; readonly duration: Microseconds };

export interface NumberedInstruction {
  /** From 1. */
  readonly line: number;
  readonly instruction: Instruction;
}

/** A piece of a sentence. Its text is text, never markup. */
export interface SentenceSpan {
  readonly text: string;
  readonly bold?: true;
  readonly italic?: true;
  readonly code?: true;
  /** Begins with http:// or https://. */
  readonly href?: string;
}

export interface Sentence {
  /** Without its marks. */
  readonly text: string;
  readonly spans: readonly SentenceSpan[];
}

export interface QuestionOption extends Sentence {
  readonly correct: boolean;
}

export interface ParsedStep {
  /** Of its `>` or `?`, from 1. */
  readonly line: number;
  /** The sentence or the question; may be empty. */
  readonly sentence: Sentence;
  /** Null unless the step asks. Then nothing happens in it. */
  readonly options: readonly QuestionOption[] | null;
  readonly instructions: readonly NumberedInstruction[];
}

/** Something that the reader may do. */
export interface ScenarioButton {
  readonly line: number;
  readonly label: string;
  /** The line that it carries out, for `continueRun`. */
  readonly action: string;
}

export interface ParsedScenario {
  readonly title: string | null;
  readonly table: LogTable;
  /** The lines that make the table, from 1. */
  readonly tableLines: readonly number[];
  readonly options: RaftOptions;
  /** What happens before the picture begins. */
  readonly setup: readonly NumberedInstruction[];
  readonly steps: readonly ParsedStep[];
  readonly buttons: readonly ScenarioButton[];
  readonly figure: FigureOptions;
}

export interface ScenarioStep extends Omit<ParsedStep, 'instructions'> {
  /** The step plays from `from`, where the one before it stopped, to `at`. They are equal if nothing happens in it. */
  readonly from: Microseconds;
  readonly at: Microseconds;
  /** The servers and entries that its sentence names. */
  readonly subject: StepSubject;
}

export interface CompiledScenario extends Pick<ParsedScenario, 'title' | 'table' | 'buttons' | 'figure'> {
  readonly run: Run;
  /** Where the picture begins. */
  readonly start: Microseconds;
  /** The end of the last line. Timers run from then on. */
  readonly end: Microseconds;
  readonly steps: readonly ScenarioStep[];
}
