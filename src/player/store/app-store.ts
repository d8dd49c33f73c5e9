import type { AnyRun, Microseconds } from '../../engine/sim';
import { DEFAULT_PLAYBACK_RATE, type Frame } from '../../engine/trace/frame';
import { clusterAt, isRecorded } from '../../engine/trace/history';
import type { AppState, NoticeContent, PanelId, Selection, UserSettings, ViewState } from './app-state';
import type { StoreEnvironment } from './environment';
import type { StoreTools } from './lazy-store-tools';
import { newRun, SERVER_COUNT_RANGE } from './new-run';
import type { FrameListener, FramePublisher } from './playback/frame-publisher';
import { setLoop } from './playback/loop';
import * as playback from './playback/playback';
import { raftGroupStates, showRaftGroup } from './raft-groups';
import { safetyStatusAt, violationNear } from './safety-status';
import * as session from './session';
import { setBookmarks } from './set-bookmarks';
import { saveSettings } from './settings';
import {
  addressAt,
  attachSafetyMonitor,
  createStoreCore,
  loadLinkCodec,
  type PlaybackTempo,
  patchState,
  type StoreCore,
  showNotice,
  syncAddress,
  withStoreTools,
} from './store-core';

/** These panels are about the instant on stage. */
const ABOUT_THE_INSTANT: readonly PanelId[] = ['why', 'addToLecture', 'share'];

/** The store's methods, as functions of the core; the store binds that first argument. */
const COMMANDS = {
  /** Real time in milliseconds. */
  now: ({ environment }: StoreCore) => environment.now(),
  /** The exact instant of the play head. */
  time: ({ playhead }: StoreCore) => playhead.time,
  /** The distant instant that is being simulated, or null once it is reached. */
  goal: ({ playhead }: StoreCore) => playhead.goal,
  /** The cluster at the play head. Read-only, and valid only until the next call of the store. */
  cluster: ({ playhead }: StoreCore) => clusterAt(playhead.trace, playhead.time),
  /** The state of the safety properties at a simulated instant; null before the monitor is loaded. */
  safety: ({ playhead }: StoreCore, time: Microseconds) => safetyStatusAt(playhead.trace, time),
  /** The violation to explain at an instant: the latest one so far, else the first known to follow; or null. */
  violation: ({ playhead }: StoreCore, time: Microseconds) => violationNear(playhead.trace, time),
  /** The state of every group at the play head. Valid only until the next call of the store. */
  groups: raftGroupStates,
  /** Why the action would be refused now, or null. */
  refusal: session.refusalAt,
  isMotionReduced: playback.isMotionReduced,

  play: playback.play,
  pause: playback.pause,
  toggle: (core: StoreCore) => (core.state.getState().playback.playing ? playback.pause(core) : playback.play(core)),
  /** Moves to an instant, and simulates up to it if necessary. */
  seek: playback.seek,
  arrive: playback.playUntil,
  stepEvent: playback.stepEvent,
  stepMark: playback.stepKeyMoment,
  setRate: playback.setRate,
  setLoop,
  /** Automatic speed: slow near decisive moments, fast otherwise. Choosing a rate turns it off. */
  setAuto: (core: StoreCore, auto: boolean) => {
    // Timeline and stage choose their level of detail by the rate, so automatic speed resets it.
    patchState(core, 'playback', auto ? { auto, rate: DEFAULT_PLAYBACK_RATE } : { auto });
    if (auto) withStoreTools(core, () => {});
  },
  /** The next slower or faster speed. */
  changeRate: playback.changeRate,
  /** Lets a narrated page decide how far each frame advances; null restores the chosen speed. */
  setTempo: (core: StoreCore, tempo: PlaybackTempo | null) => {
    core.tempo = tempo;
  },
  /** Whether playback continues past violations. Scripts with a fixed end need this. */
  passViolations: (core: StoreCore, passes: boolean) => {
    core.passes = passes;
  },
  /** Whether an action on a paused run plays it up to what follows. */
  showOutcomes: (core: StoreCore, shows: boolean) => {
    core.showsOutcomes = shows;
  },

  act: session.performAction,
  undo: session.undo,
  setBookmarks,
  /** Opens another run, paused at an instant. The previous run is lost. */
  openRun: (core: StoreCore, run: AnyRun, time: Microseconds, scenario?: string | null) =>
    session.openRun(core, run, time, scenario),
  replaceRun: session.replaceRun,
  amend: session.amendRun,
  newCluster: session.newCluster,
  leaveOut: session.setDisabledRules,
  showGroup: showRaftGroup,
  importRun,
  openRecording: session.openRecording,
  leaveRecording: session.leaveRecording,
  switchBranch: session.switchBranch,
  /** The link to this run at this instant, from `#` on. Rejects when the link codec cannot be loaded. */
  link: async (core: StoreCore) => {
    if (isRecorded(core.playhead.trace)) throw new Error('a recording has no link');
    return addressAt(core, core.playhead.time, await loadLinkCodec(core));
  },
  /** The same synchronously; null before the codec is loaded and for recordings, which have no link. */
  address: (core: StoreCore) =>
    core.links === null || isRecorded(core.playhead.trace) ? null : addressAt(core, core.playhead.time, core.links),

  select: (core: StoreCore, selection: Selection | null) => patchState(core, 'view', { selection }),
  showPanel: (core: StoreCore, panel: PanelId | null) => {
    if (panel !== null && ABOUT_THE_INSTANT.includes(panel)) playback.pause(core);
    patchState(core, 'view', { panel });
  },
  /** Selects the client that receives new operations. */
  chooseClient: (core: StoreCore, client: number) => patchState(core, 'view', { client }),
  /** Toggles between the space-time diagram and the stage. */
  showDiagram: (core: StoreCore, diagram: boolean) => {
    patchState(core, 'view', { diagram });
    syncAddress(core);
  },
  /** Sets what the page tells the reader to do; null ends it. */
  setTask: (core: StoreCore, task: string | null) => patchState(core, 'view', { task }),
  notify: (core: StoreCore, content: NoticeContent) => showNotice(core, content),
  dismissNotice: (core: StoreCore) => patchState(core, 'view', { notice: null }),
  /** Sets the progress of an export; null when it is done or cancelled. */
  setSaving: (core: StoreCore, saving: number | null) => patchState(core, 'view', { saving }),
  /** Sets the progress of reading a recording; null when it is done or cancelled. */
  setReading: (core: StoreCore, reading: ViewState['reading']) => patchState(core, 'view', { reading }),
  /** Opens the report on log files; null closes it. */
  showReport: (core: StoreCore, report: ViewState['report']) => patchState(core, 'view', { report }),
  setSettings: (core: StoreCore, settings: Partial<UserSettings>) => {
    patchState(core, 'settings', settings);
    saveSettings(core.environment, core.state.getState().settings);
  },
};

/** The commands of `lazy-store-tools.ts`, which load on first use. */
const LAZY_COMMANDS = [
  ...(['markLoop', 'stepBy', 'goBack', 'setStops', 'restoreStops'] as const),
  ...(['branchHere', 'restoreBranches', 'renameBranch', 'deleteBranch', 'compareWith', 'compareWithRun'] as const),
];

type Bound<Functions> = {
  readonly [Name in keyof Functions]: Functions[Name] extends (core: StoreCore, ...args: infer Args) => infer Result
    ? (...args: Args) => Result
    : never;
};

interface Frames {
  current(): Frame;
  subscribe(listener: FrameListener): () => void;
}

export interface AppStore
  extends Bound<typeof COMMANDS>,
    Bound<Pick<StoreTools, (typeof LAZY_COMMANDS)[number]>>,
    Omit<FramePublisher, 'isWatched'> {
  getState(): AppState;
  /** Called after each change of the state, not on each frame. */
  subscribe(listener: (state: AppState, before: AppState) => void): () => void;
  /** Frame sources for pictures: every frame for motion, and `settled` for text and discrete state. */
  readonly frames: Frames & { readonly settled: Frames };
  /** Stops the clock and removes all listeners. */
  dispose(): void;
}

/**
 * @param openAddress also called when the address changes
 * @param protocol of the first cluster; it has to be loaded
 */
export function createStoreWith(
  environment: StoreEnvironment,
  openAddress: (core: StoreCore) => void = () => {},
  protocol?: string,
): AppStore {
  const run = newRun(SERVER_COUNT_RANGE.usual, 0, environment.randomSeed, { protocol });
  const loadTools = () => environment.whenVisible().then(async () => (await import('./lazy-store-tools')).storeTools);
  const core = createStoreCore(environment, run, (elapsed) => playback.onAnimationFrame(core, elapsed), loadTools);
  const { state, publisher, clock } = core;
  const endings = [
    environment.onHashChange(() => openAddress(core)),
    environment.onMotionPreference(() => clock.request()),
    clock.dispose,
  ];
  attachSafetyMonitor(core);
  loadLinkCodec(core).catch(() => {});
  openAddress(core);
  const now = Object.entries(COMMANDS).map(([name, command]) => [
    name,
    (...args: never[]) => (command as Command)(core, ...args),
  ]);
  const later = LAZY_COMMANDS.map((name) => [
    name,
    (...args: never[]) => withStoreTools(core, (tools) => ((tools as StoreTools)[name] as Command)(core, ...args)),
  ]);
  return {
    ...(Object.fromEntries([...now, ...later]) as Bound<typeof COMMANDS> & Bound<StoreTools>),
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

type Command = (core: StoreCore, ...args: unknown[]) => unknown;

/**
 * Opens a run in JSON or a link, from a file or pasted text; null if it could not be read. On failure shows a notice
 * and changes nothing. Resolves to whether it was opened.
 */
async function importRun(core: StoreCore, text: string | null, name: string | null): Promise<boolean> {
  const found = await import('./address/import-run').catch(() => null);
  if (found !== null) return found.importRun(core, text, name);
  showNotice(core, { type: 'notOpened', name, part: null, error: null });
  return false;
}
