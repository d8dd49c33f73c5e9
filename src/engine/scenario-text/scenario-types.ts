/** The types that the scenario parser and compiler produce. See docs/guides/scenarios.md. */
import type { LogIndex, Operation, ServerId, Term } from '../cluster-model';
import type { PropertyId } from '../invariants/safety-property';
import type { DecisionAnswer, RaftOptions, RuleSwitch } from '../raft';
import type { DurationRange, Microseconds, ProbabilityPpm, RoundTrip, Run, Site } from '../sim';
import type { PointTarget, StepSubject } from '../trace/step-subject';
import type { ARRANGEMENTS, FigureOptions, ViewMark } from './parse/figure-options';
import type { LessonLabel } from './syntax/lesson-words';

/** The cluster's initial state, as plain data. */
export interface LogTable {
  /** The index of the first column. */
  readonly firstIndex: LogIndex;
  /** Index 0 is server 1. */
  readonly rows: readonly TableRow[];
}

export interface TableRow {
  readonly name: string;
  readonly log: readonly TableEntry[];
  /** How many entries are committed, which are those to the left of the row's `|`. */
  readonly committed: number;
  readonly leader: boolean;
  /** Set if the server has voted for itself. Unless it's down, its vote requests are in flight. */
  readonly candidate?: true;
  readonly down: boolean;
  /** The server's current term. If it's absent, it's inferred from the table. */
  readonly term?: Term;
  /** Null means that the server hasn't voted. If it's absent, the vote is inferred from the table. */
  readonly votedFor?: ServerId | null;
}

export interface TableEntry {
  readonly term: Term;
  readonly command: Operation | null;
}

/** A warning about a line that's ambiguous, was ignored, or is probably a mistake. */
export interface ReadingNote {
  readonly type:
    | 'heading'
    | 'indexes'
    | 'server'
    | 'serverTerm'
    | 'indexFirst'
    | 'termFirst'
    | 'termAndCommand'
    | 'termsCountUp'
    | 'namedLeader'
    | 'twoSides'
    | 'unsettled'
    | 'shortTimeouts'
    | 'sameTimeouts'
    | 'lateCaptions'
    | 'visibleComment'
    | 'twoEntries'
    | 'transposed'
    | 'moreRows'
    | 'cutsUnnamed'
    | 'endsCut'
    | 'knowsNoLeader'
    | 'needsElection'
    | 'cannotLead'
    | 'askedWhileDown'
    | 'neverAccepted'
    | 'readWaits'
    | 'neverBegins'
    | 'neverTakesOver'
    | 'leadsAlready'
    | 'holdsAlready'
    | 'nothingInFlight'
    | 'healsNothing'
    | 'changesNothing'
    | 'stillCut'
    | 'notReached'
    | 'notPeer'
    | 'heldLost'
    | 'waitingLost'
    | 'skipsHeartbeats'
    | 'noAnswer'
    | 'nothingHeld'
    | 'nothingLate'
    | 'nothingLost'
    | 'settingUnused'
    | 'noHeartbeat'
    | 'noWait'
    | 'disksFinished'
    | 'luckyWrite'
    | 'neverDecided'
    | 'decidedLate'
    | 'appendsText'
    | 'storesText'
    | 'keyIsServer'
    | 'cross'
    | 'wrapped'
    | 'placeholder'
    | 'harmless'
    | 'unknownEntry'
    | 'unknownTarget'
    | 'absentTarget'
    | 'noSuchArrow'
    | 'hiddenTarget'
    | 'unknownChapter'
    | 'unknownStep';
  readonly line: number;
  /** The value that the note's message mentions, such as part of the line or a server's name. It may be empty. */
  readonly text: string;
  /** A second value for the note's message, such as a suggested spelling or the leader's name. */
  readonly hint?: string | undefined;
}

/** A note about a `point at` line that the picture leaves out. */
export interface PointNote extends ReadingNote {
  readonly type: 'unknownTarget' | 'absentTarget' | 'noSuchArrow' | 'hiddenTarget';
}

/** A server's ID, or `leader` for whichever server is the leader when the line runs. */
export type ServerRef = ServerId | 'leader';

/** The condition that ends a wait or stops an instruction early. A null `server` matches any server. */
export type Until =
  | { readonly type: 'answers' | 'hears' | 'leads' | 'timesOut'; readonly server: ServerRef | null }
  | { readonly type: 'commits'; readonly index: LogIndex }
  /** `sent` stops once the messages have been sent, before any of them arrives. */
  | { readonly type: 'sent' | 'clientHears' };

/** The clauses that qualify an exchange of messages, such as which servers receive them and when the exchange stops. */
export interface Reach {
  /** The servers that receive the messages, or null for all of them. */
  readonly only: readonly ServerRef[] | null;
  /** If set, the story is that nothing was sent to the other servers, so their messages aren't drawn. */
  readonly sentTo?: readonly ServerRef[];
  readonly until: Until | null;
  /** Which messages to drop: `replies` between servers, or the `answer` to the client. */
  readonly lost: readonly ('replies' | 'answer')[];
  /** The servers whose messages from this exchange wait until they're released. */
  readonly heldFor?: readonly ServerRef[] | undefined;
  /** The client that sends the request. Defaults to the first. */
  readonly client?: number;
}

/** An instruction that starts or continues an exchange of messages. */
export type Exchange = Reach &
  (
    | { readonly type: 'timeout' | 'remove'; readonly servers: readonly ServerRef[] }
    /** `site` is the position of the site that new servers join. */
    | { readonly type: 'add'; readonly servers: readonly ServerRef[]; readonly site?: number }
    | { readonly type: 'heartbeats' | 'retry' | 'askVote' | 'transfer'; readonly server: ServerRef }
    | { readonly type: 'request'; readonly server: ServerRef; readonly operations: readonly Operation[] }
    | { readonly type: 'goOn' }
  );

/** A list of directed links, or null for all of them. */
export type Links = readonly { readonly from: ServerRef; readonly to: ServerRef }[] | null;

export interface NamedLinks {
  readonly links: Links;
  /** The links from one side to another. Before compiler 8, a line also changed those within each side. */
  readonly across?: Links;
  /** Set if the line names exactly two sides, as in `between S1 S2 and S3`. */
  readonly sides?: readonly (readonly ServerRef[])[];
}

/** An instruction that sets a duration or another numeric setting. A null `servers` means every server. */
export type TimingInstruction =
  | (NamedLinks & {
      readonly type: 'delay';
      readonly duration: DurationRange;
      /** Set if the line gives the round trip between these two sites. */
      readonly sites?: Omit<RoundTrip, 'time'>;
    })
  | (NamedLinks & { readonly type: 'loss' | 'duplication'; readonly rate: ProbabilityPpm })
  /** A clock's rate is in millionths of true speed, and its offset in microseconds. */
  | {
      readonly type: 'priority' | 'clockRate' | 'clockOffset';
      readonly servers: readonly ServerRef[];
      readonly value: number;
    }
  | {
      readonly type: 'electionTimeout' | 'disk';
      readonly servers: readonly ServerRef[] | null;
      readonly duration: DurationRange;
    }
  | { readonly type: 'heartbeatInterval'; readonly duration: Microseconds };

/** A line about the links from some servers to others, or about the messages on them. */
export interface LinkInstruction {
  readonly type: 'link';
  readonly change: 'cut' | 'repair' | 'hold' | 'release' | 'drop' | 'duplicate' | 'deliver';
  readonly from: readonly ServerRef[];
  readonly to: readonly ServerRef[];
  readonly isBothWays: boolean;
}

/** A line that makes something happen. */
export type Instruction =
  | Exchange
  | TimingInstruction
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
  | {
      readonly type: 'crash' | 'restart' | 'pause' | 'resume' | 'snapshot' | 'wipe';
      /** Set on a restart if the line is like “S1 crashes and restarts”. */
      readonly crashesFirst?: true;
      /** Null means every server that the action can apply to. */
      readonly servers: readonly ServerRef[] | null;
    }
  | { readonly type: 'cut'; readonly groups: readonly (readonly ServerRef[])[] }
  | LinkInstruction
  /** The servers of an isolated site can still reach each other. */
  | { readonly type: 'isolate' | 'rejoin'; readonly servers: readonly ServerRef[]; readonly sites?: readonly Site[] }
  | { readonly type: 'crashClient' | 'restartClient'; readonly client: number }
  | { readonly type: 'heal' }
  /** Releases every link that is held. */
  | { readonly type: 'release' }
  /** Overrides Raft's answer the next time that the server makes this decision. */
  | { readonly type: 'decide'; readonly server: ServerRef; readonly decision: DecisionAnswer }
  | { readonly type: 'without'; readonly rule: RuleSwitch }
  | { readonly type: 'wait'; readonly duration: Microseconds }
  | { readonly type: 'waitUntilTime'; readonly time: Microseconds }
  | { readonly type: 'waitUntil'; readonly until: Until };

export type InstructionOf<T extends Instruction['type']> = Instruction & { readonly type: T };

/** The view set by the view lines up to a step. It overrides the `figure` line and the host page's options. */
export interface ScenarioView<Server = ServerId> {
  /** The servers to draw, and whether to draw the client. Null draws everything. */
  readonly focus: { readonly servers: readonly Server[]; readonly client: boolean } | null;
  readonly hidden: readonly ViewMark[];
  readonly shown: readonly ViewMark[];
  /** Null until a view line sets it. */
  readonly arrangement: (typeof ARRANGEMENTS)[number] | null;
}

export interface NumberedInstruction {
  /** The 1-based line number. */
  readonly line: number;
  readonly instruction: Instruction;
}

/** A span of a sentence with uniform formatting. `text` is never interpreted as markup. */
export interface SentenceSpan {
  readonly text: string;
  readonly bold?: true;
  readonly italic?: true;
  readonly code?: true;
  /** Begins with http:// or https://. */
  readonly href?: string;
}

export interface Sentence {
  /** The plain text, without markup. */
  readonly text: string;
  readonly spans: readonly SentenceSpan[];
}

export interface QuestionOption extends Sentence {
  readonly correct: boolean;
}

/** Teaching notes for a part, which are stored on its first step. */
export interface PartTeaching {
  /** The relevant part of the paper, such as `§5.3, Figure 7`. */
  readonly section?: string;
  /** How long the part takes in a lecture. */
  readonly minutes?: number;
  /** `opening` introduces the part so that it can stand alone, and `rule` states what the part teaches. */
  readonly opening?: string;
  readonly rule?: string;
  /** A question to answer in writing. `marking` lists the points that an answer should make. */
  readonly exercise?: string;
  readonly marking?: readonly string[];
}

/** A question in which the reader acts as a server or the client. The scene's next step shows the correct option. */
export interface ScenarioTurn<Detour> {
  /** The server that the reader acts as, or null for the client. */
  readonly server: ServerId | null;
  /** The outcome of each wrong option. */
  readonly detours: readonly (Detour & { readonly option: number })[];
}

/** The safety property that the player of a puzzle must break. */
export type PuzzleGoal = PropertyId | 'anything';

/** The moves that a puzzle can allow in addition to messages and writes. */
export type ServerAction = 'restart' | 'read' | 'wipe';

/** A `point at` line. A figure plays without it if it names no server, so that's a note instead of an error. */
export interface ParsedPoint {
  readonly line: number;
  /** The target as it was typed. */
  readonly name: string;
  readonly target: PointTarget | null;
  readonly words: string;
}

/** The optional annotations on a lesson's step. */
export interface StepDetails {
  /** Identifies the step in URLs. */
  readonly name?: string;
  /** Set if the step is hidden. Its instructions still run. */
  readonly isSkipped?: true;
  /** Set if the step is included in short handouts and decks. */
  readonly isKey?: true;
  /** Set on the step that a figure opens on. */
  readonly isPoster?: true;
  /** Set in a scene that's only a poll and lists no servers. */
  readonly hasNoCluster?: true;
  /** Set on a question with its own `show tallies` line. Other questions hide them, since they may give the answer away. */
  readonly showsTallies?: true;
  /** The title of the part that starts at this step. */
  readonly part?: string;
  /** A speaker note for the instructor. */
  readonly note?: string;
  readonly teaching?: PartTeaching;
  /** What to highlight instead of the servers and entries that the step's sentence names. */
  readonly about?: StepSubject;
  readonly points?: readonly ParsedPoint[];
  /** The action that begins the next step, which the reader is invited to do by hand. */
  readonly invites?: 'write' | 'crash' | 'cut';
  /** The label of the button that goes to the next step. */
  readonly next?: string;
  /** The chapter that explains more, as `CHAPTER` or `CHAPTER/STEP`. */
  readonly chapter?: string;
  /** Makes the step a puzzle. The scene's later steps are the solution. */
  readonly goal?: PuzzleGoal;
  readonly allows?: readonly ServerAction[];
  readonly hints?: readonly string[];
  /** A question that's shown below the sentence, and that the next step answers. */
  readonly prediction?: { readonly question: Sentence; readonly options: readonly QuestionOption[] };
}

export interface ParsedStep extends StepDetails {
  /** The 1-based number of the line that starts the step. */
  readonly line: number;
  /** The line number of each detail. */
  readonly detailLines: Readonly<Partial<Record<keyof StepDetails, number>>>;
  /** The step's caption, or its question if it has `options`. It may be empty. */
  readonly sentence: Sentence;
  /**
   * The options if `sentence` is a question, in which case the step has no instructions. Otherwise it's null, even if
   * the step has a `prediction`.
   */
  readonly options: readonly QuestionOption[] | null;
  readonly instructions: readonly NumberedInstruction[];
  readonly view: ScenarioView<ServerRef>;
  readonly turn?: ScenarioTurn<ParsedStep>;
}

/** A button that lets the reader run an instruction. */
export interface ScenarioButton {
  readonly line: number;
  readonly label: string;
  /** The instruction to pass to `continueRun`. */
  readonly action: string;
}

export interface ParsedScenario {
  /** The 1-based line number where the scene begins. */
  readonly line: number;
  readonly title: string | null;
  /**
   * Set if the scene is a second try for a reader who got the previous question wrong. It's outside the main sequence
   * of steps.
   */
  readonly isSecondCase?: true;
  readonly table: LogTable;
  readonly notes: readonly ReadingNote[];
  /** The 1-based line numbers of the table. */
  readonly tableLines: readonly number[];
  /** The numbers of the lines that belong to steps. A button or a setting between two steps belongs to the scene. */
  readonly stepLines: readonly number[];
  /** The names of the table's servers, followed by those of servers that instructions add. */
  readonly names: readonly string[];
  readonly sites?: readonly Site[];
  /** The number of the last `site` line. */
  readonly siteLine?: number;
  readonly options: RaftOptions;
  /** The timing instructions that come before the first action or step. */
  readonly timing: readonly NumberedInstruction[];
  /** The view at the start. */
  readonly view: ScenarioView<ServerRef>;
  /** The instructions that run before the first frame is shown. */
  readonly setup: readonly NumberedInstruction[];
  readonly steps: readonly ParsedStep[];
  readonly buttons: readonly ScenarioButton[];
  readonly figure: FigureOptions;
}

export interface ScenarioStep extends Omit<ParsedStep, 'instructions' | 'view' | 'about' | 'turn'> {
  /** The step plays from `from`, where the one before it stopped, to `at`. They are equal if nothing happens in it. */
  readonly from: Microseconds;
  readonly at: Microseconds;
  /**
   * What to highlight. It comes from the step's `about` line if there is one, and otherwise from what its sentence
   * names and whether it has a line that sends heartbeats.
   */
  readonly subject: StepSubject;
  readonly view: ScenarioView;
  /** If the step ends with `until sent` or `until S2 answers`, the time at which those messages were sent. */
  readonly sentSince: Microseconds | null;
  /** Each detour is the outcome of a wrong option: the scene up to this step, followed by that option's step. */
  readonly turn?: ScenarioTurn<CompiledScenario>;
}

export interface CompiledScenario
  extends Pick<ParsedScenario, 'line' | 'title' | 'isSecondCase' | 'table' | 'notes' | 'buttons' | 'figure'> {
  readonly run: Run;
  /** Set if Raft can't reach the scene's table. */
  readonly hasImpossibleStart?: true;
  /** Set if the scene runs without fsync and stays safe only because a disk finishes in time. */
  readonly isLucky?: true;
  /**
   * Whether the scenario gives exact times or has a `wait until` line, so that the clock and the timers' values matter.
   */
  readonly isTimed: boolean;
  /**
   * The keys of the messages that the run drops but the story leaves out: those that a line says were not sent, and
   * those that `elect` and `copy` drop to stop at their goal.
   */
  readonly unaskedLosses: readonly number[];
  /** The view at the start. */
  readonly view: ScenarioView;
  /** Like `ScenarioStep.sentSince`, but for the setup instructions. */
  readonly sentSince: Microseconds | null;
  /** The time at which the cluster matches the table. */
  readonly tableAt: Microseconds;
  /** The time of the first frame shown. */
  readonly start: Microseconds;
  /** The end of the last line. Timers run from then on. */
  readonly end: Microseconds;
  readonly steps: readonly ScenarioStep[];
}

/** A whole `.raft` file. Each scene has its own cluster, and most files have only one scene. */
export interface Lesson<Scene = CompiledScenario> {
  readonly text: string;
  readonly title: string | null;
  /** A language tag. */
  readonly language: string | null;
  readonly labels: Readonly<Partial<Record<LessonLabel, string>>>;
  /** The value that the runs use for the placeholder `{word}`. Sentences keep the placeholder. */
  readonly word: string | null;
  /** Set if the lesson fixes delays and timeouts only to tell its story; see hand-over.ts. */
  readonly hasTricks?: true;
  readonly scenes: readonly Scene[];
  /** How many transitions all its scenes take together. Set once it's compiled. */
  readonly events?: number;
}
