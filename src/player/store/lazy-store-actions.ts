/** The part of the store that the first picture does not need: stepping, breakpoints, automatic speed and branches. */
import { type AnyTransition, isServerToServerPacket, type Microseconds } from '../../engine/sim';
import {
  type AutoSpeedLookahead,
  createAutoSpeedLookahead,
  virtualTimeAtAutoSpeed,
} from '../../engine/trace/auto-speed';
import {
  type Breakpoint,
  type BreakpointHit,
  firstBreakpointHit,
  parseBreakpoints,
} from '../../engine/trace/breakpoints';
import {
  findAdjacentRpcPhase,
  findAdjacentServerTransition,
  nearestRpcExchange,
  type RpcExchange,
  rpcExchangeOfMessage,
} from '../../engine/trace/find-adjacent-event';
import type { Trace } from '../../engine/trace/trace-types';
import type { TimeDirection } from './app-state';
import {
  compareWithBranch,
  compareWithRun,
  deleteBranch,
  renameBranch,
  restoreBranches,
  saveAsBranch,
} from './branch-actions';
import { actionOutcomeDeadline, actionOutcomeTime } from './playback/action-outcome-time';
import { clampPlaybackLoop } from './playback/loop';
import { isClimaxTaskPending, isMotionReduced, pause, play, seek } from './playback/playback';
import { patchAppState, type StoreInternals, showNotice } from './store-internals';
import { undoActionOrRewind } from './undo-or-rewind';

// Speed and loops

const lookaheads = new WeakMap<Trace, AutoSpeedLookahead>();

/** How far a frame advances, in virtual microseconds. */
function lengthOf({ playhead, state }: StoreInternals, elapsed: number, usual: number): number {
  const { trace, time } = playhead;
  return state.getState().playback.auto ? virtualTimeAtAutoSpeed(trace, time, elapsed, lookaheadFor(trace)) : usual;
}

function lookaheadFor(trace: Trace): AutoSpeedLookahead {
  const known = lookaheads.get(trace) ?? createAutoSpeedLookahead(trace);
  lookaheads.set(trace, known);
  return known;
}

/** Starts the loop at the play head. */
function beginLoop(core: StoreInternals): void {
  const { time } = core.playhead;
  const { loop } = core.state.getState().playback;
  const saved = loop?.to == null ? null : clampPlaybackLoop(time, loop.to);
  patchAppState(core, 'playback', { loop: saved ?? { from: time, to: null } });
}

/** Ends the loop at the play head. If that is before its start, the two are swapped. */
function endLoop(core: StoreInternals): void {
  const { time } = core.playhead;
  const from = core.state.getState().playback.loop?.from ?? 0;
  const loop = clampPlaybackLoop(Math.min(from, time), Math.max(from, time));
  if (loop !== null) patchAppState(core, 'playback', { loop });
}

// Breakpoints

/** The storage keys keep an older name for breakpoints, so that saved ones still load. */
const KEY = 'raftarium.breaks';
const VERSION = 1;

/** The first breakpoint hit after one instant, up to another, or null. */
function stopBetween(core: StoreInternals, after: Microseconds, upTo: Microseconds): BreakpointHit | null {
  return firstBreakpointHit(core.playhead.trace, core.state.getState().playback.stops, after, upTo);
}

/** Sets the breakpoints and saves them for the next visit. */
function setStops(core: StoreInternals, rules: readonly Breakpoint[]): void {
  const stops = parseBreakpoints(rules);
  patchAppState(core, 'playback', { stops });
  try {
    core.environment.storage?.setItem(KEY, JSON.stringify({ version: VERSION, breaks: stops }));
  } catch {
    // Storage is full or blocked: the breakpoints last until the page is closed.
  }
}

/** Restores the saved breakpoints that are valid. */
function restoreStops(core: StoreInternals): void {
  try {
    const saved: unknown = JSON.parse(core.environment.storage?.getItem(KEY) ?? 'null');
    if (typeof saved !== 'object' || saved === null || !('breaks' in saved)) return;
    if ((saved as { version?: unknown }).version !== VERSION) return;
    patchAppState(core, 'playback', { stops: parseBreakpoints(saved.breaks) });
  } catch {
    // Unreadable data counts as nothing saved.
  }
}

// Steps

/** The message exchange followed by the last step, and the instant where it ended. */
interface SteppedExchange {
  readonly trace: Trace;
  readonly time: Microseconds;
  readonly exchange: RpcExchange;
}

const steppedExchanges = new WeakMap<StoreInternals, SteppedExchange>();

/** Moves to the next or previous event of the selected server and pauses. */
function stepOfServer(core: StoreInternals, direction: TimeDirection): void {
  const { selection } = core.state.getState().view;
  if (selection?.type !== 'server') {
    showNotice(core, { type: 'noServer' });
    return;
  }
  go(core, direction, findAdjacentServerTransition(core.playhead.trace, core.playhead.time, direction, selection.id));
}

/**
 * Moves to the next or previous step of an exchange: a request is sent, it arrives, its reply arrives. Follows the
 * exchange of the selected message, else that of the last such step, else the nearest one of the selected server.
 */
function stepOfRound(core: StoreInternals, direction: TimeDirection): void {
  const { trace, time } = core.playhead;
  const exchange = exchangeFor(core, direction);
  const found = exchange === null ? null : findAdjacentRpcPhase(trace, time, direction, exchange);
  go(core, direction, found);
  if (exchange === null || found === null) return;
  steppedExchanges.set(core, { trace, time: found.at, exchange });
  showMessage(core, found, exchange);
}

function exchangeFor(core: StoreInternals, direction: TimeDirection): RpcExchange | null {
  const { trace, time } = core.playhead;
  const last = steppedExchanges.get(core);
  if (last?.trace === trace && last.time === time) return last.exchange;
  const { selection } = core.state.getState().view;
  if (selection?.type === 'message') {
    const view = core.publisher.frame().messages.find(({ key }) => key === selection.key);
    if (view !== undefined) return rpcExchangeOfMessage(view);
  }
  return nearestRpcExchange(trace, time, direction, selection?.type === 'server' ? selection.id : null);
}

/** Selects the message just sent, unless a server is selected. */
function showMessage(core: StoreInternals, { events }: AnyTransition, exchange: RpcExchange): void {
  const { selection } = core.state.getState().view;
  if (selection?.type === 'server') return;
  for (const event of events) {
    if (event.type !== 'send') continue;
    const { key, packet } = event.flight;
    if (!isServerToServerPacket(packet)) continue;
    const of = rpcExchangeOfMessage({
      ...core.playhead.trace.kit.appearanceOf(packet),
      from: packet.from,
      to: packet.to,
    });
    if (of.from !== exchange.from || of.to !== exchange.to) continue;
    patchAppState(core, 'view', { selection: { type: 'message', key } });
    return;
  }
}

function go(core: StoreInternals, direction: TimeDirection, found: AnyTransition | null): void {
  pause(core);
  if (found !== null) seek(core, found.at);
  else if (direction < 0) seek(core, 0);
  else showNotice(core, { type: 'noStep' });
}

/**
 * Plays on after the reader has done what the page invites to, up to what comes of it, or until nothing can be expected.
 *
 * @param waits until the reader presses Play
 */
function playToAnswer(core: StoreInternals, waits: boolean): void {
  const { trace, time } = core.playhead;
  const outcome = actionOutcomeTime(trace, time);
  const at = outcome < Number.POSITIVE_INFINITY ? outcome : actionOutcomeDeadline(trace, time);
  const before = core.state.getState().playback.moment;
  const isAsked = before !== null && isClimaxTaskPending(before, time);
  patchAppState(core, 'playback', { moment: { from: time, at, until: at, hasTriedSuggestion: true, isAsked } });
  if (waits) return;
  if (!isMotionReduced(core)) play(core);
  else if (outcome < Number.POSITIVE_INFINITY) seek(core, outcome);
}

export const lazyStoreActions = {
  lengthOf,
  stopBetween,
  /** Starts or ends the loop at the play head. */
  markLoop: (core: StoreInternals, end: 'from' | 'to') => (end === 'from' ? beginLoop(core) : endLoop(core)),
  /** Moves to the next or previous event of the selected server, or step of a message exchange, and pauses. */
  stepBy: (core: StoreInternals, by: 'server' | 'round', direction: TimeDirection) =>
    by === 'server' ? stepOfServer(core, direction) : stepOfRound(core, direction),
  goBack: undoActionOrRewind,
  playToAnswer,
  setStops,
  restoreStops,
  branchHere: saveAsBranch,
  restoreBranches,
  renameBranch,
  deleteBranch,
  compareWith: compareWithBranch,
  compareWithRun,
};

export type LazyStoreActions = typeof lazyStoreActions;
