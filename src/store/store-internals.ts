/** What the modules of the store share, and how they publish a change. */
import { createStore } from 'zustand/vanilla';
import { type AnyRun, type Microseconds, readersLastMove } from '../engine/sim';
import type { firstBreakpointHit } from '../engine/trace/breakpoints';
import { DEFAULT_PLAYBACK_RATE, type Frame } from '../engine/trace/frame-types';
import type { ProtocolKit } from '../engine/trace/protocol-kit';
import type { TraceObserverFactory } from '../engine/trace/trace-observer';
import { attachTraceObserver, createTrace, isImportedRecording } from '../engine/trace/trace-operations';
import type { Trace } from '../engine/trace/trace-types';
import { setServerNames } from '../i18n/server-display-names';
import { createAnimationClock } from '../steps/animation-clock';
import type { PlayRequest } from '../steps/play-request';
import { serializeAddress } from './address/serialize-address';
import {
  type AppState,
  type Comparison,
  DEFAULT_BREAKPOINTS,
  type NoticeContent,
  newlyOpened,
  type RunSession,
  type ScenarioClimaxState,
  type SwitchedRule,
} from './app-state';
import type { StoreEnvironment } from './environment-types';
import type { LinkCodec } from './link-codec-type';
import { createFramePublisher } from './playback/frame-publisher';
import { movePlayheadTo, type Playhead } from './playback/playhead';
import { playsTheSame } from './run-relations';

/** The time between URL updates during playback, in real milliseconds. Each update repaints the browser's toolbar. */
const ADDRESS_INTERVAL = { usual: 1000, slow: 5000 };

export type StoreInternals = ReturnType<typeof createStoreInternals>;

/** A session that `undo` can restore. */
export interface UndoRecord {
  readonly opened: object;
  readonly session: RunSession;
  readonly time: Microseconds;
  readonly climax: ScenarioClimaxState | null;
  readonly comparison: Comparison | null;
  /** Reverts a change that didn't affect the run, so that undoing it leaves playback alone. */
  readonly onUndo?: () => void;
}

export function createStoreInternals(environment: StoreEnvironment, run: AnyRun, onFrame: (elapsed: number) => void) {
  const trace = createTrace(run);
  const playhead: Playhead = { trace, time: 0, carry: 0, speed: 0, goal: null };
  return {
    environment,
    state: createStore<AppState>(() => ({
      session: {
        ...newlyOpened(run),
        trace,
        branches: [],
        current: null,
        saved: [],
        savedAs: null,
        tree: {},
        revision: 0,
        undoable: false,
        watched: 0,
      },
      playback: {
        time: 0,
        playing: false,
        rate: DEFAULT_PLAYBACK_RATE,
        auto: false,
        loop: null,
        breakpoints: DEFAULT_BREAKPOINTS,
        climax: null,
        live: true,
      },
      view: {
        selection: null,
        panel: null,
        notice: null,
        saving: null,
        reading: null,
        report: null,
        sideView: null,
        drawers: null,
        arrangement: null,
        line: null,
        stepPicture: null,
        task: null,
        comparison: null,
        whatIf: null,
      },
      settings: environment.settings.getState(),
    })),
    playhead,
    publisher: createFramePublisher(playhead),
    clock: createAnimationClock(environment, onFrame),
    /** The undo stack, oldest first. */
    past: [] as UndoRecord[],
    /**
     * An identity token that's new each time a run or a branch is opened, to distinguish its undo records from earlier
     * ones.
     */
    opened: {} as object,
    /** Traces of hidden groups by number, created on first use. */
    others: new Map<number, { readonly whole: AnyRun; readonly trace: Trace }>(),
    /** The link codec, or null until it has loaded. */
    links: environment.links,
    /** The safety monitor factories that have loaded, by protocol. */
    monitors: new Map<ProtocolKit, TraceObserverFactory>(),
    /** Where playback is to stop, and how it gets there; see `playTo`. */
    playRequest: null as PlayRequest | null,
    notices: 0,
    branches: 0,
    /** Whether something has interrupted steady playback since the last frame, such as a seek or a pause. */
    hasJumped: false,
    /** Whether an action on a paused run may start playback, up to the action's outcome. Null outside the sandbox. */
    showsOutcomes: null as boolean | null,
    /** Finds where a breakpoint pauses playback. It's set along with the breakpoints. */
    findHit: undefined as typeof firstBreakpointHit | undefined,
    /** Returns how far a frame of `elapsed` real milliseconds advances, which is either `usual()` or 0 to wait. */
    gate: null as ((elapsed: number, usual: () => number) => number) | null,
    /** Whether playback was paused with `hold`, usually by the reader, in which case an action doesn't resume it. */
    isHeld: false,
    /** The time at which selecting a message paused playback. Playback resumes once the reader acts on the message. */
    interruptedAt: null as Microseconds | null,
    /** Whether the current speed was set by a play request instead of by the reader. */
    hasRateOfPlayRequest: false,
    /**
     * How many more real milliseconds playback waits before advancing, such as to give the reader time to read a caption.
     */
    startDelayMs: 0,
    /** When the URL hash was last checked for changes, in real milliseconds. */
    addressedAt: Number.NEGATIVE_INFINITY,
    /** The last hash that the store tried to write. */
    address: '',
  };
}

/** Attaches the safety monitor to the run on stage, once it is loaded. The page works without it. */
export function attachSafetyMonitor(core: StoreInternals): void {
  const { trace } = core.playhead;
  const { kit } = trace;
  const begin = core.monitors.get(kit);
  if (begin !== undefined) {
    if (trace.companion === null) attachTraceObserver(trace, begin);
    return;
  }
  core.environment.loadMonitor(kit).then(
    (loaded) => {
      core.monitors.set(kit, loaded);
      attachSafetyMonitor(core);
      patchAppState(core, 'session', { watched: core.monitors.size });
    },
    () => {},
  );
}

/** Loads the link codec and keeps the URL up to date from then on. Rejects if loading fails. */
export async function loadLinkCodec(core: StoreInternals): Promise<LinkCodec> {
  if (core.links !== null) return core.links;
  const links = await core.environment.loadLinks();
  core.links = links;
  syncAddressBar(core);
  return links;
}

export function patchAppState<Part extends Exclude<keyof AppState, 'settings'>>(
  core: StoreInternals,
  part: Part,
  fields: Partial<AppState[Part]>,
): void {
  core.state.setState((state) => ({ ...state, [part]: { ...state[part], ...fields } }));
}

export function showNotice(core: StoreInternals, content: NoticeContent): void {
  patchAppState(core, 'view', { notice: { id: ++core.notices, ...content } });
}

/**
 * Call this after something interrupts steady playback, such as a seek, a pause, or a change of run. It updates the
 * state and the URL immediately and draws on the next frame.
 */
export function syncAfterSeek(core: StoreInternals): void {
  core.hasJumped = true;
  syncStateWithPlayhead(core);
  syncAddressBar(core);
  core.clock.request();
}

export const hasRunningLeader = ({ servers }: Frame): boolean =>
  servers.some(({ status, role }) => status === 'up' && role === 'leader');

export function syncStateWithPlayhead(core: StoreInternals): void {
  const { playhead, state } = core;
  const { time, live } = state.getState().playback;
  const isLive = playhead.time >= playhead.trace.horizon;
  if (time !== playhead.time || live !== isLive) patchAppState(core, 'playback', { time: playhead.time, live: isLive });
}

/**
 * The URL hash for the current run at the given time.
 *
 * @param compare a rule to compare the run with. That link has no time, because it plays the difference.
 */
export function runAddressAt(
  { state, environment }: StoreInternals,
  time: Microseconds,
  links: LinkCodec,
  compare?: SwitchedRule,
): string {
  const { session, view, playback } = state.getState();
  const { run, scenario, group } = session;
  // Name the scenario in the URL only if it's unmodified. Raft scenarios played by a chapter (no `climax`) aren't
  // named.
  const isNamed = scenario !== null && (run.protocol !== undefined || playback.climax !== null);
  const original = isNamed ? environment.findScenario(scenario)?.run : undefined;
  // A branch that's restored after a reload has a copy of the scenario's run.
  const isWhole = original !== undefined && (original === run || links.encodeRun(original) === links.encodeRun(run));
  const line = view.sideView === 'algorithm' && view.line?.at === time ? view.line.id : null;
  const { comparison } = view;
  const playsDifference = compare !== undefined || (comparison?.rule !== undefined && comparison.isNew);
  return serializeAddress(run, playsDifference ? null : time, links, {
    group,
    sideView: compare === undefined ? view.sideView : null,
    line,
    shown:
      compare === undefined
        ? [view.drawers ?? [], view.arrangement ?? [], view.panel === 'safety' ? 'safety' : []].flat()
        : [],
    compare: compare ?? (comparison?.rule === undefined ? undefined : comparison),
    scenario: isWhole ? scenario : null,
  });
}

export function syncAddressBar(core: StoreInternals): void {
  const { playhead, environment, links } = core;
  // A recording has no link, so the URL keeps pointing to the previous run.
  if (links === null || isImportedRecording(playhead.trace)) return;
  core.addressedAt = environment.now();
  const address = runAddressAt(core, playhead.goal ?? playhead.time, links);
  if (address === core.address) return;
  core.address = address;
  const { session, view } = core.state.getState();
  environment.replaceHash(address, { scenario: session.scenario, leftAt: view.comparison && returnTime(core) });
}

/** Lets Back return to the open run. Call this before replacing the run in a way that doesn't navigate. */
export function keepInHistory(core: StoreInternals): void {
  if (isImportedRecording(core.playhead.trace)) return;
  syncAddressBar(core);
  core.environment.addHistoryEntry?.();
}

/** Where the reader is in their own run. Watching a comparison doesn't move that place, but acting in one clears it. */
export function returnTime({ state, playhead }: StoreInternals): Microseconds | null {
  const { session, view } = state.getState();
  if (view.comparison === null) return playhead.goal ?? playhead.time;
  return playsTheSame(view.comparison.run, session.run) ? view.comparison.leftAt : null;
}

export function isAddressUpdateDue({ environment, addressedAt, publisher }: StoreInternals): boolean {
  return environment.now() - addressedAt >= ADDRESS_INTERVAL[publisher.isSlow() ? 'slow' : 'usual'];
}

/** The move that Undo takes out of a run that has no history, as after a reload. */
export const undoableMove = ({ run, trace }: Pick<RunSession, 'run' | 'trace'>) =>
  isImportedRecording(trace) ? undefined : readersLastMove(run);

/**
 * Replaces the current run with a different run or an updated version of it.
 *
 * @param goal a time to seek to from `time` before subscribers are notified, so that synchronized windows get the run
 * together with its final position
 * @param endsComparison closes the comparison in the same update, so that nobody sees it with the wrong run
 */
export function replaceSession(
  core: StoreInternals,
  next: Omit<RunSession, 'revision' | 'undoable' | 'watched' | 'saved'>,
  time: Microseconds,
  goal: Microseconds | null = null,
  endsComparison = false,
): void {
  const { playhead, state } = core;
  if (core.environment.isOnStage()) setServerNames(next.trace);
  playhead.trace = next.trace;
  attachSafetyMonitor(core);
  playhead.time = time;
  playhead.carry = 0;
  playhead.goal = null;
  if (goal !== null) movePlayheadTo(playhead, goal);
  const undoable = core.past.length > 0 || undoableMove(next) !== undefined;
  const { revision, watched, tree, saved } = state.getState().session;
  const session = { ...next, revision: revision + 1, watched, undoable, saved: next.tree === tree ? saved : [] };
  const { comparison } = state.getState().view;
  // Bad luck is chosen for one run, and would mean something else in another.
  const ends = endsComparison || (comparison?.luck !== undefined && !playsTheSame(comparison.run, next.run));
  state.setState(({ view }) => ({ session, view: ends ? { ...view, comparison: null } : view }));
}
