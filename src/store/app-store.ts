import type { AnyRun, Microseconds } from '../engine/sim';
import type { Frame } from '../engine/trace/frame-types';
import { clusterAt, isImportedRecording } from '../engine/trace/trace-operations';
import { safetyStatusAt, violationToExplainAt } from '../steps/safety-status';
import {
  type AppState,
  comparedBranch,
  type NoticeContent,
  type PanelId,
  type StageSelection,
  type SwitchedRule,
  selectedOutage,
  type TimeDirection,
  type UserSettings,
  type ViewState,
  type WaitingAction,
} from './app-state';
import * as branches from './branch-actions';
import * as comparison from './comparison-actions';
import type { StoreEnvironment } from './environment-types';
import { createNewClusterRun, SERVER_COUNT_RANGE } from './new-cluster-run';
import type { FrameListener, FramePublisher } from './playback/frame-publisher';
import { beginLoop, endLoop, setPlaybackLoop } from './playback/loop';
import { finishExchange, frameToMove } from './playback/play-by-hand';
import * as playback from './playback/playback';
import { raftGroupStates, raftGroupTraces, showRaftGroup } from './raft-groups';
import * as session from './session-actions';
import { stepOfRound, stepOfServer } from './step-actions';
import {
  attachSafetyMonitor,
  createStoreInternals,
  keepInHistory,
  loadLinkCodec,
  patchAppState,
  runAddressAt,
  type StoreInternals,
  showNotice,
  syncAddressBar,
} from './store-internals';
import { addWaitingAction, performWaitingAction } from './waiting-actions';

/** These panels refer to the current moment in the run, so opening one pauses playback. */
const ABOUT_THE_INSTANT: readonly PanelId[] = ['why', 'ask', 'addToLecture', 'share', 'makeFigure'];

const afterKeepingInHistory =
  <Args extends unknown[]>(open: (core: StoreInternals, ...args: Args) => void) =>
  (core: StoreInternals, ...args: Args) => {
    keepInHistory(core);
    open(core, ...args);
  };

/** The store's methods. Each takes the store's internals as its first argument, which the store binds. */
const COMMANDS = {
  /** Real time in milliseconds. */
  now: ({ environment }: StoreInternals) => environment.now(),
  /** The exact time at the play head. */
  time: ({ playhead }: StoreInternals) => playhead.time,
  /** The playback speed as virtual time divided by real time, or 0 while paused. */
  speed: ({ playhead, state }: StoreInternals) => (state.getState().playback.playing ? playhead.speed : 0),
  /** The target time of a long seek that's still being simulated, or null once it's reached. */
  goal: ({ playhead }: StoreInternals) => playhead.goal,
  /** The cluster at the play head. It's read-only and only valid until the next call to the store. */
  cluster: ({ playhead }: StoreInternals) => clusterAt(playhead.trace, playhead.time),
  /** The state of the safety properties at a time that has been simulated, or null until the monitor has loaded. */
  safety: ({ playhead }: StoreInternals, time: Microseconds) => safetyStatusAt(playhead.trace, time),
  /** The latest violation as of this time, or else the next known one. Null if there are none. */
  violation: ({ playhead }: StoreInternals, time: Microseconds) => violationToExplainAt(playhead.trace, time),
  /** The state of every Raft group at the play head. It's only valid until the next call to the store. */
  groups: raftGroupStates,
  groupTraces: raftGroupTraces,
  /** Why the action would be refused now, or null. */
  refusal: session.refusalReasonAtPlayhead,
  frameToMove,
  finishExchange,
  isMotionReduced: playback.isMotionReduced,

  play: playback.play,
  pause: playback.pause,
  hold: playback.hold,
  isHeld: playback.isHeld,
  /** Whether the reader has paused or stepped since the run was opened or last played. */
  hasReaderPaused: ({ isHeld }: StoreInternals) => isHeld,
  toggle: (core: StoreInternals) =>
    core.state.getState().playback.playing ? playback.hold(core) : playback.play(core),
  /** Moves the play head, simulating up to the new time if necessary. */
  seek: playback.seek,
  pauseAt: playback.pauseAt,
  playTo: playback.playTo,
  finishPlayRequest: playback.finishPlayRequest,
  stopIfArrived: playback.stopIfArrived,
  playIntoClimax: playback.playIntoClimax,
  animate: ({ clock }: StoreInternals, draw: (elapsed: number) => boolean) => clock.animate(draw),
  stepEvent: playback.seekToAdjacentEvent,
  stepMark: playback.seekToAdjacentKeyMoment,
  /**
   * Moves to the selected server's next or previous event, or to the adjacent step of a message exchange, and pauses.
   */
  stepBy: (core: StoreInternals, by: 'server' | 'round', direction: TimeDirection) =>
    by === 'server' ? stepOfServer(core, direction) : stepOfRound(core, direction),
  /** The caller brings the search for hits, so that pages without breakpoints don't load it. */
  pauseOn: (
    core: StoreInternals,
    breakpoints: AppState['playback']['breakpoints'],
    find: StoreInternals['findHit'],
  ) => {
    core.findHit = find;
    patchAppState(core, 'playback', { breakpoints });
  },
  /** Lets the caller make playback wait, without pausing it. */
  gatePlayback: (core: StoreInternals, gate: StoreInternals['gate']) => {
    core.gate = gate;
  },
  storage: (core: StoreInternals) => core.environment.storage,
  setRate: playback.setPlaybackRate,
  setLoop: setPlaybackLoop,
  /** Starts or ends the loop at the play head. */
  markLoop: (core: StoreInternals, end: 'from' | 'to') => (end === 'from' ? beginLoop(core) : endLoop(core)),
  setAuto: playback.setAutoSpeed,
  /** Switches to the next slower or faster speed. */
  changeRate: playback.stepPlaybackRate,
  /** Turns on the sandbox's handling of actions on a paused run; see `isHeld`. */
  showOutcomes: (core: StoreInternals, shows: boolean | null) => {
    core.showsOutcomes = shows;
  },

  act: session.performAction,
  actTogether: session.performTogether,
  clusterAfter: session.clusterAfter,
  undo: session.undo,
  actWhenReady: addWaitingAction,
  restoreWaiting: (core: StoreInternals, waiting: readonly WaitingAction[]) =>
    patchAppState(core, 'session', { waiting }),
  setBookmarks: session.setBookmarks,
  /** Opens another run, paused at the given time. The previous run is lost. */
  openRun: (core: StoreInternals, run: AnyRun, time: Microseconds, scenario?: string | null) =>
    session.openRun(core, run, time, scenario),
  show: session.showRun,
  replaceRun: afterKeepingInHistory(session.replaceRun),
  amend: session.replaceRunKeepingPast,
  newCluster: afterKeepingInHistory(session.startOver),
  setDisabledRules: session.setDisabledRules,
  showGroup: showRaftGroup,
  importRun,
  openRecording: afterKeepingInHistory(session.openRecording),
  leaveRecording: session.leaveRecording,
  openBranch: session.openBranch,
  restoreFuture: session.restoreFuture,
  restoreBranches: branches.restoreBranches,
  setSavedBranches: branches.setSavedBranches,
  deleteBranch: branches.deleteBranch,
  compareWith: comparison.compareWith,
  restoreComparison: (core: StoreInternals, comparison: ViewState['comparison']) =>
    patchAppState(core, 'view', { comparison }),
  playDifference: comparison.playDifference,
  closeComparison: comparison.closeComparison,
  keepOtherRun: comparison.keepOtherRun,
  /** The URL hash for this run at the play head. Rejects for a recording, or if the link codec can't be loaded. */
  link: async (core: StoreInternals) => {
    if (isImportedRecording(core.playhead.trace)) throw new Error('a recording has no link');
    const links = await loadLinkCodec(core);
    const link = runAddressAt(core, core.playhead.time, links);
    return link + comparison.linkedBranchField(core, link, links);
  },
  /**
   * A synchronous `link`. Returns null before the codec is loaded, and for recordings, which have no link.
   *
   * @param compare a rule, for a link that plays the run beside the same run with that rule switched
   */
  address: (core: StoreInternals, compare?: SwitchedRule) =>
    core.links === null || isImportedRecording(core.playhead.trace)
      ? null
      : runAddressAt(core, core.playhead.time, core.links, compare),

  select: (core: StoreInternals, selection: StageSelection | null) => patchAppState(core, 'view', { selection }),
  /** A selection made by the reader. Selecting a message pauses playback to leave time to act before it arrives. */
  pick: (core: StoreInternals, selection: StageSelection | null) => {
    if (selection?.type === 'message') {
      if (core.state.getState().playback.playing) core.interruptedAt = core.playhead.time;
      playback.pause(core);
    }
    patchAppState(core, 'view', { selection });
  },
  showPanel: (core: StoreInternals, panel: PanelId | null) => {
    if (panel !== null && ABOUT_THE_INSTANT.includes(panel)) playback.pause(core);
    patchAppState(core, 'view', panel === 'timing' ? { panel } : { panel, whatIf: null });
  },
  setWhatIf: (core: StoreInternals, whatIf: ViewState['whatIf']) => patchAppState(core, 'view', { whatIf }),
  chooseClient: (core: StoreInternals, client: number) => patchAppState(core, 'session', { client }),
  showSideView: (core: StoreInternals, sideView: ViewState['sideView']) => {
    // Nobody can read code at the speed at which it runs.
    if (sideView === 'algorithm') playback.pause(core);
    patchAppState(core, 'view', sideView === null ? { sideView } : { sideView, comparison: null });
    syncAddressBar(core);
  },
  showViews: (core: StoreInternals, views: Partial<Pick<ViewState, 'drawers' | 'arrangement'>>) => {
    patchAppState(core, 'view', views);
    syncAddressBar(core);
  },
  lightLine: (core: StoreInternals, line: ViewState['line']) => {
    patchAppState(core, 'view', { line });
    syncAddressBar(core);
  },
  setStepPicture: (core: StoreInternals, stepPicture: ViewState['stepPicture']) =>
    patchAppState(core, 'view', { stepPicture }),
  /** Sets the task that the page asks the reader to do. Null clears it. */
  setTask: (core: StoreInternals, task: string | null) => patchAppState(core, 'view', { task }),
  notify: (core: StoreInternals, content: NoticeContent) => showNotice(core, content),
  dismissNotice: (core: StoreInternals) => patchAppState(core, 'view', { notice: null }),
  /** Sets the progress of an export. Pass null when it's done or canceled. */
  setSaving: (core: StoreInternals, saving: number | null) => patchAppState(core, 'view', { saving }),
  /** Sets the progress of reading a recording. Pass null when it's done or canceled. */
  setReading: (core: StoreInternals, reading: ViewState['reading']) => patchAppState(core, 'view', { reading }),
  /** Sets the report on log files, including whether it's open. Null discards it. */
  showReport: (core: StoreInternals, report: ViewState['report']) => patchAppState(core, 'view', { report }),
  setSettings: ({ environment }: StoreInternals, changed: Partial<UserSettings>) =>
    environment.settings.change(changed),
};

type Bound<Functions> = {
  readonly [Name in keyof Functions]: Functions[Name] extends (
    core: StoreInternals,
    ...args: infer Args
  ) => infer Result
    ? (...args: Args) => Result
    : never;
};

interface Frames {
  current(): Frame;
  subscribe(listener: FrameListener): () => void;
}

export interface AppStore extends Bound<typeof COMMANDS>, Omit<FramePublisher, 'isWatched'> {
  getState(): AppState;
  /** Called after each change of the state, not on each frame. */
  subscribe(listener: (state: AppState, before: AppState) => void): () => void;
  /** Frame sources for pictures: every frame for motion, and `settled` for text and discrete state. */
  readonly frames: Frames & { readonly settled: Frames };
  /** Stops the clock and stops listening to the environment. */
  dispose(): void;
}

/**
 * @param openAddress opens the current URL. It's called at startup and whenever the hash changes.
 * @param protocol the initial cluster's protocol, which must already be loaded
 */
export function createAppStoreWithEnvironment(
  environment: StoreEnvironment,
  openAddress: (core: StoreInternals) => void = () => {},
  protocol?: string,
): AppStore {
  const run = createNewClusterRun(SERVER_COUNT_RANGE.usual, 0, environment.randomSeed, { protocol });
  const core = createStoreInternals(environment, run, (elapsed) => playback.onAnimationFrame(core, elapsed));
  const { state, publisher, clock } = core;
  const endings = [
    // Undo or another tab can take away the branch that's being compared.
    state.subscribe((now) => now.view.comparison?.branch && !comparedBranch(now) && comparison.closeComparison(core)),
    // Undo, another branch, or a move in the past can take away the selected outage.
    state.subscribe((now) => now.view.whatIf && !selectedOutage(now) && COMMANDS.setWhatIf(core, null)),
    environment.settings.subscribe((settings) => state.setState({ settings })),
    environment.onHashChange(() => openAddress(core)),
    environment.onMotionPreference(() => clock.request()),
    publisher.subscribeTransition(() => queueMicrotask(() => performWaitingAction(core))),
    clock.dispose,
  ];
  attachSafetyMonitor(core);
  loadLinkCodec(core).catch(() => {});
  openAddress(core);
  const commands = Object.entries(COMMANDS).map(([name, command]) => [
    name,
    (...args: never[]) => (command as Command)(core, ...args),
  ]);
  return {
    ...(Object.fromEntries(commands) as Bound<typeof COMMANDS>),
    ...publisher,
    getState: state.getState,
    subscribe: state.subscribe,
    frames: {
      current: publisher.frame,
      subscribe: publisher.subscribeFrame,
      settled: { current: publisher.settledFrame, subscribe: publisher.subscribeTransition },
    },
    dispose: () => {
      for (const end of endings) end();
    },
  };
}

type Command = (core: StoreInternals, ...args: unknown[]) => unknown;

/**
 * Opens a run from JSON or a link, and resolves to whether that succeeded. `text` is null if the input couldn't be
 * read. On failure, this shows a notice and changes nothing else.
 */
async function importRun(core: StoreInternals, text: string | null, name: string | null): Promise<boolean> {
  const found = await import('./address/import-run').catch(() => null);
  if (found !== null) return found.importRun(core, text, name);
  showNotice(core, { type: 'notOpened', name, part: null, error: null });
  return false;
}
