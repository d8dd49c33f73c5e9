/** The page's state: the run, playback, the view, and the settings. */

import type { LogReport } from '../diagnose/logs';
import type { RecordingParseError } from '../diagnose/recordings';
import type { Operation, ServerId } from '../engine/cluster-model';
import type { Violation } from '../engine/invariants/safety-property';
import type { RunLinkError } from '../engine/share/link-errors';
import type { AnyAction, AnyCluster, AnyRun, BudgetLimit, Microseconds } from '../engine/sim';
import type { ActionRefusalReason } from '../engine/trace/action-refusal-reasons';
import type { Breakpoint, BreakpointHit } from '../engine/trace/breakpoints';
import { type Outage, outageAt } from '../engine/trace/service-record';
import type { Trace } from '../engine/trace/trace-types';
import type { Language, UnreadableFileCause } from '../i18n';
import type { Arrangement, StageView } from '../picture/stage/stage-view';

export interface AppState {
  readonly session: RunSession;
  readonly playback: PlaybackState;
  readonly view: ViewState;
  readonly settings: UserSettings;
}

/** A run and what the reader has chosen in it. Undo and branches replace all of it at once. */
export interface OpenRun {
  /** The whole run, including all of its Raft groups. */
  readonly run: AnyRun;
  readonly scenario: string | null;
  /** The number of the Raft group that's shown, starting at 1. */
  readonly group: number;
  /** The number of the client that sends the reader's operations, starting at 1. */
  readonly client: number;
  readonly waiting: readonly WaitingAction[];
}

export const newlyOpened = (run: AnyRun, scenario: string | null = null): OpenRun => ({
  run,
  scenario,
  group: 1,
  client: 1,
  waiting: [],
});

/** A client operation or a new server's join that has to wait for a leader. */
export interface QueuedAction {
  /** When the reader asked for it. */
  readonly at: Microseconds;
  readonly group: number;
  readonly operation?: Operation;
  readonly client?: number;
  /** The server that joins, or the one that the reader chose for the operation. */
  readonly server: ServerId | null;
}

export interface WaitingAction extends QueuedAction {
  isReady(): boolean;
  perform(): void;
}

export interface RunSession extends OpenRun {
  /** The trace of the group that's shown. It grows in place, and `revision` changes when it's replaced. */
  readonly trace: Trace;
  /** The other temporary branches. The one that was added or left most recently comes last. */
  readonly branches: readonly RunBranch[];
  /** The name of the current branch, or null if it hasn't needed one yet. */
  readonly current: BranchName | null;
  /** The saved branches that are related to this run. `savedBranches` owns them, and the sandbox passes them on. */
  readonly saved: readonly SavedRunBranch[];
  /** The ID of the saved branch that changes along with this run, because the reader named or bookmarked it. */
  readonly savedAs: number | null;
  /** An identity token that a run shares with all of its branches. Opening an unrelated run makes a new one. */
  readonly tree: object;
  /** Increases whenever run and trace are replaced. */
  readonly revision: number;
  readonly undoable: boolean;
  /** How many safety monitors have loaded. Each protocol has its own. */
  readonly watched: number;
}

export interface BranchName {
  /** When the branch was created, in milliseconds since 1970. It stays the same when the branch is named or saved. */
  readonly id: number;
  /** Letters for a temporary branch or a number for a saved one, which the translations turn into a display name. */
  readonly name: string;
  /** A title to show instead of the name, such as one that the user typed, or null. */
  readonly title: string | null;
}

/** The longest title of a branch, in characters. */
export const BRANCH_TITLE_MAX = 60;

export interface RunBranch extends BranchName, OpenRun {
  /** The position of the play head when the branch was saved or left. */
  readonly leftAt: Microseconds;
  /** How far the branch had been simulated by then. */
  readonly seen: Microseconds;
  /** If a move in the past replaced this run, when that move began. Undoing it after a reload returns here. */
  readonly replacedAt?: Microseconds | undefined;
}

export interface SavedRunBranch extends RunBranch {
  /** Whether it was saved for its bookmarks, in which case editing them updates it. */
  readonly isAutomatic?: boolean;
  /** False if the browser failed to store it. */
  readonly isStored: boolean;
}

/** A session's temporary branches, and which branch the open run is. */
export type SessionBranches = Pick<RunSession, 'branches' | 'current' | 'savedAs'>;

/** The temporary branches, and then the saved ones. A branch is both for as long as the browser fails to store it. */
export const branchesOf = ({ branches, saved }: RunSession): readonly RunBranch[] => [
  ...branches.filter((branch) => !saved.some(({ id }) => id === branch.id)),
  ...saved,
];

/** A part of the run that repeats. `to` is null until the user has chosen an end. */
export interface PlaybackLoop {
  readonly from: Microseconds;
  readonly to: Microseconds | null;
}

/**
 * A scenario's key moment or, once the reader has acted, the outcome of that action. Playback stops at this moment, and
 * with automatic speed it slows down first. The scenario may suggest an action to try there, which is the reader's
 * task.
 */
export interface ScenarioClimaxState {
  readonly from: Microseconds;
  /** The time at which playback stops. It's 0 for a task that isn't tied to a particular time. */
  readonly at: Microseconds;
  /** The time at which the suggested action is no longer shown. */
  readonly until: Microseconds;
  /** Whether this moment is the outcome of the reader's action, which doesn't have to be the suggested one. */
  readonly hasTriedSuggestion: boolean;
  /** Whether to show the suggested task. False at a bookmark, or if the reader acted while it wasn't showing. */
  readonly isAsked: boolean;
}

export interface PlaybackState {
  /**
   * The play head's time. It's exact while paused, but updates only a few times a second during playback.
   * `store.time()` is always exact.
   */
  readonly time: Microseconds;
  readonly playing: boolean;
  /** The playback speed, as virtual time divided by real time. */
  readonly rate: number;
  /** Whether playback chooses its own speed, slowing down near key moments, instead of following `rate`. */
  readonly auto: boolean;
  readonly loop: PlaybackLoop | null;
  /** The breakpoints that pause playback. */
  readonly breakpoints: readonly Breakpoint[];
  readonly climax: ScenarioClimaxState | null;
  /** Whether the play head is at the end of what has been simulated so far. */
  readonly live: boolean;
}

export interface ViewState {
  readonly selection: StageSelection | null;
  readonly panel: PanelId | null;
  readonly notice: Notice | null;
  /** The progress of an export from 0 to 1, or null if none is running. */
  readonly saving: number | null;
  /** The recording that's being read and its progress from 0 to 1, or null if there's none. */
  readonly reading: { readonly name: string | null; readonly share: number } | null;
  /** The latest report on log files, even if the reader has closed it, or null if there's none. */
  readonly report: OpenedLogReport | null;
  readonly sideView: SideView | null;
  /** The sandbox's open drawers, or null until a link names them or the sandbox takes them from the settings. */
  readonly drawers: readonly Drawer[] | null;
  /** The sandbox's layout, if the reader or a link chose one. */
  readonly arrangement: Arrangement | null;
  /** A line for the Algorithm pane to highlight at time `at`, instead of the one that it would choose itself. */
  readonly line: { readonly id: string; readonly at: Microseconds } | null;
  /** How the stage should draw the step that the Algorithm pane shows. */
  readonly stepPicture: StageView | null;
  /**
   * What the page asks the reader to try, or null. While it's set, an action starts playback, unless the reader paused
   * it or is acting on messages in a paused run.
   */
  readonly task: string | null;
  readonly comparison: Comparison | null;
  readonly whatIf: WhatIf | null;
}

/** What a control in Timing does to a cluster. */
export type SettingChange = (cluster: AnyCluster) => { actions: AnyAction[]; setUp?: AnyAction[] };

/** The selected outage. While there is one, the controls in Timing change this draft instead of the cluster. */
export interface WhatIf {
  /** When the outage began. */
  readonly from: Microseconds;
  readonly changes: readonly SettingChange[];
  /** What the changes come to for the cluster that failed. */
  readonly actions: readonly AnyAction[];
}

export interface SwitchedRule {
  readonly rule: string;
  /** For a near miss, the bad luck that both sides get, as it's written in a link. */
  readonly luck?: string;
}

/** What's shown beside the reader's run: the same run with one rule switched, or the branch with this ID. */
export type ComparedWith =
  | (SwitchedRule & { readonly branch?: never })
  | { readonly branch: number; readonly rule?: never; readonly luck?: never };

export type Comparison = ComparedWith & {
  /** The reader's run when the comparison opened. What they've done since then applies to both sides. */
  readonly run: AnyRun;
  /** Where closing returns to if the reader hasn't acted, or null if they arrived by a link. */
  readonly leftAt: Microseconds | null;
  /** Whether the difference between the runs has yet to be played. */
  readonly isNew: boolean;
};

/** The large views beside the stage. Only one is open at a time, and links include it. */
export type SideView = 'diagram' | 'algorithm';

/** The report on log files, and the files themselves. */
export interface OpenedLogReport {
  readonly report: LogReport;
  readonly files: readonly File[];
  /**
   * False once the reader closes the report or views a moment from it. The report is kept so that it can be reopened.
   */
  readonly isOpen: boolean;
}

export type StageSelection =
  /** `isByKey` keeps the server selected after an action. It's set by the number keys and by the Algorithm pane. */
  | { readonly type: 'server'; readonly id: ServerId; readonly isByKey?: boolean }
  | { readonly type: 'message'; readonly key: number };

/** The panels. At most one is open. */
const PANELS = [
  'inspector',
  'legend',
  'help',
  'palette',
  'why',
  'safety',
  'ask',
  'partition',
  'machine',
  'members',
  'rules',
  'scenarios',
  'timing',
  /** Stepping, breakpoints, automatic speed and the loop. */
  'stops',
  'write',
  'branches',
  'bookmarks',
  'addToLecture',
  'settings',
  'newCluster',
  'share',
  'makeFigure',
  'open',
  'goTo',
  /** The format of recordings of other Raft implementations. */
  'traceFormat',
] as const;
export type PanelId = (typeof PANELS)[number];

/** A short message to the user. Most notices get their text from `texts.notices`. */
export type Notice = { readonly id: number } & NoticeContent;

export type NoticeContent =
  | {
      readonly type: 'refused';
      readonly reason: ActionRefusalReason;
      readonly action: AnyAction;
      /** The servers that the action's server is bringing up to date. */
      readonly newcomers?: readonly ServerId[];
    }
  /** The user acted at an earlier point in the run, so the original timeline was saved as a branch. */
  | { readonly type: 'branchKept'; readonly branch: number; readonly name: string }
  | { readonly type: 'branchMade'; readonly name: string }
  | { readonly type: 'branchOpened' | 'branchCopied' | 'branchDeleted' | 'branchRestored'; readonly branch: BranchName }
  | { readonly type: 'undone'; readonly at: Microseconds }
  | { readonly type: 'bookmarkUndone' | 'nothingToUndo' | 'nothingToDrop' | 'runFull' }
  | { readonly type: 'queued'; readonly count: number }
  /** Explains how to partition the network or cut a link by dragging. */
  | { readonly type: 'howToCut' }
  /** The search for a key moment in that direction found none before it gave up. */
  | { readonly type: 'noMoment'; readonly direction: TimeDirection }
  /** Stepping by server events requires a selected server. */
  | { readonly type: 'noServer' }
  /** The search for the next event to step to found none before it gave up. */
  | { readonly type: 'noStep' }
  /** Playback paused at a breakpoint. */
  | { readonly type: 'stopped'; readonly stop: BreakpointHit }
  /** The simulation has no more events. */
  | { readonly type: 'noEvent' }
  /** Playback or a seek stopped, because going on would exceed the simulator's budget. */
  | { readonly type: 'overBudget'; readonly limit: BudgetLimit }
  | { readonly type: 'badLink'; readonly part: InvalidLinkPart; readonly error: RunLinkError | null }
  /** A file or pasted text couldn't be opened. With no `part` or `error`, it couldn't be read at all. */
  | {
      readonly type: 'notOpened';
      readonly name: string | null;
      readonly part: InvalidLinkPart | null;
      readonly error: RunLinkError | null;
    }
  | { readonly type: 'opened'; readonly name: string | null }
  /** A file with no recognizable Raft content, and its detected format. */
  | { readonly type: 'noLog'; readonly name: string; readonly what: UnreadableFileCause }
  /** A recording that couldn't be opened, and why. */
  | {
      readonly type: 'notRecorded';
      readonly name: string | null;
      readonly problem: RecordingParseError | 'tooLong' | 'unreadable';
    }
  /** The user tried to step past the end of a recording. */
  | { readonly type: 'recordingEnds' }
  | { readonly type: 'saved'; readonly name: string; readonly omitsNotes?: true }
  | { readonly type: 'notSaved' }
  /** A safety property was violated. */
  | { readonly type: 'broken'; readonly violation: Violation<string> }
  /** Only one of several files was opened. */
  | { readonly type: 'oneFile'; readonly name: string }
  /** Playback did not start because motion is reduced. */
  | { readonly type: 'offerPlay' };

/** The part of a link that is invalid. */
export type InvalidLinkPart = 'link' | 'run' | 'time' | 'servers' | 'seed' | 'scenario' | 'compare' | 'beside' | 'luck';

/** Forward or backward in time. */
export type TimeDirection = -1 | 1;

export interface UserSettings {
  readonly theme: 'auto' | 'light' | 'dark' | 'projector';
  /** Whether lectures have a white background instead of a black one, regardless of the theme. */
  readonly lightSlides: boolean;
  readonly language: 'auto' | Language;
  readonly motion: 'auto' | 'reduce' | 'full';
  /** Whether single-key shortcuts are on (WCAG 2.1.4). */
  readonly shortcuts: boolean;
  /** Whether to play sounds for events such as role changes and commits. */
  readonly sound: boolean;
  /** Scale of text and marks, one of `UI_SCALES`. */
  readonly scale: number;
  /** The tools that are open beside the stage of the sandbox. */
  readonly drawers: readonly Drawer[];
}

/** The views that stay open from one visit to the next. */
export const DRAWERS = ['timeline', 'variables'] as const;
export type Drawer = (typeof DRAWERS)[number];

export const UI_SCALES = [0.75, 0.875, 1, 1.25, 1.5, 2, 2.5] as const;

export const DEFAULT_SETTINGS: UserSettings = {
  theme: 'auto',
  lightSlides: false,
  language: 'auto',
  motion: 'auto',
  shortcuts: true,
  sound: false,
  scale: 1,
  drawers: [],
};

/** Playback speeds: virtual time per real time, slowest first. */
export const PLAYBACK_RATES = [1 / 200, 1 / 100, 1 / 50, 1 / 20, 1 / 10, 1 / 5, 1 / 2, 1, 2, 5, 10] as const;

export const DEFAULT_BREAKPOINTS: readonly Breakpoint[] = [{ type: 'violation' }];

/** Whether the Algorithm pane applies to this run. Recordings and other protocols don't follow our pseudocode. */
export const canShowAlgorithm = ({ session: { trace } }: AppState): boolean =>
  trace.kit.hasListing === true && trace.source.origin === null;

/** The server whose events Next and Previous stay with. */
export const followedServer = (state: AppState): ServerId | null =>
  state.view.selection?.type === 'server' && canShowAlgorithm(state) ? state.view.selection.id : null;

export function selectedOutage({ view: { whatIf }, session: { trace } }: AppState): Outage | null {
  const outage = whatIf && outageAt(trace, whatIf.from, trace.horizon);
  return outage?.failure && outage.from === whatIf?.from ? outage : null;
}

export const isComparing = ({ view }: AppState): boolean => view.comparison !== null;

export const comparedBranch = ({ view: { comparison }, session }: AppState): RunBranch | undefined =>
  comparison?.branch === undefined ? undefined : branchesOf(session).find(({ id }) => id === comparison.branch);
