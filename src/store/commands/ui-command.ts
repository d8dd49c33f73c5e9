/** The common shape of all commands that the user can run. */
import type { AnyAction } from '../../engine/sim';
import type { PanelId, StageSelection } from '../app-state';
import type { AppStore } from '../app-store';

export const UI_COMMAND_GROUPS = ['transport', 'server', 'network', 'message', 'client', 'view', 'run'] as const;
export type UiCommandGroup = (typeof UI_COMMAND_GROUPS)[number];

/** What a command needs to decide whether it is available, and to run. */
export interface UiCommandContext {
  readonly store: AppStore;
  /** What the command acts on, such as the target of an open menu. Defaults to the selection. */
  readonly target?: StageSelection | null;
  /** Absent if the browser doesn't support full screen. */
  toggleFullScreen?(): void;
  /** Downloads the run, or the trace simulated so far. */
  save(what: 'run' | 'trace'): void;
  branchHere?(): void;
  /** Shows the run as a lecture. */
  openLecture?(): void;
  /** Controls of the lecture; absent on other pages. */
  readonly lecture?: LectureControls;
}

/** The actions that keyboard shortcuts and buttons can trigger in a lecture. */
export interface LectureControls {
  /** Absent where slides can't be edited. */
  edit?(): void;
  undo(): void;
  next(): void;
  back(): void;
  /** Replays the current step's animation. */
  again(): void;
  first(): void;
  last(): void;
  /** Blanks the screen, or shows it again. */
  black(): void;
  /** Switches between black and light slides. */
  light(): void;
  /** Opens the presenter's window from the audience's window, or the other way around. */
  presenter(): void;
  /** Enlarges the selected server (by default, the leader), or shows all servers again. */
  focus(): void;
  laser(): void;
  ink(): void;
  /** Erases the drawing. */
  wipe(): void;
  qr(): void;
  /**
   * Turns off the laser pointer or the pen, and hides the QR code. If none of them was on, it discards the presenter's
   * changes to the simulation.
   */
  close(): void;
}

/**
 * A command's texts. `states` has the labels for the two directions of a toggle, and `also` has synonyms for searching.
 */
export interface UiCommandTexts {
  readonly label: string;
  readonly states?: readonly [string, string];
  readonly also?: readonly string[];
}

export interface UiCommand<Id extends string = string> {
  readonly id: Id;
  readonly group: UiCommandGroup;
  /**
   * Keys as `KeyboardEvent.key` names them, letters in lower case, prefixed with `Shift+` and `Ctrl+` (Ctrl also means
   * Command). The first one is displayed.
   */
  readonly keys: readonly string[];
  /** The simulator actions that this command can run. */
  readonly acts: readonly AnyAction['type'][];
  /** The client operation that the command sends, if some protocols lack it. */
  readonly operation?: string;
  /** The panel that the command opens. */
  readonly panel?: PanelId;
  /** Where the command works besides the sandbox. Commands that act on the cluster work in lectures by default. */
  readonly also?: readonly ('embed' | 'lecture')[];
  enabled(context: UiCommandContext): boolean;
  /** @param key the pressed key, if any */
  run(context: UiCommandContext, key?: string): void;
  /** Responds to the command's key while it's disabled, if the reader needs to be told why. */
  explain?(context: UiCommandContext): void;
  /** For a toggle, the index of the label in `states` that describes what the command would do now. */
  state?(context: UiCommandContext): 0 | 1;
}
