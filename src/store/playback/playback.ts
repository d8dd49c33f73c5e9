/** Playing, pausing, seeking and stepping. */

import { earliestDivergenceTime, limitReachedBy, MILLISECOND, type Microseconds } from '../../engine/sim';
import { virtualTimeAtAutoSpeed } from '../../engine/trace/auto-speed';
import { keyMomentAfter, keyMomentBefore } from '../../engine/trace/find-transitions';
import { DEFAULT_PLAYBACK_RATE } from '../../engine/trace/frame-types';
import { isImportedRecording, transitionAfter, transitionBefore } from '../../engine/trace/trace-operations';
import { clamp } from '../../engine/utils';
import { hasArrived, isAtEnd, type PlayRequest } from '../../steps/play-request';
import { violationBetween } from '../../steps/safety-status';
import {
  canShowAlgorithm,
  followedServer,
  type NoticeContent,
  PLAYBACK_RATES,
  type ScenarioClimaxState,
  type TimeDirection,
} from '../app-state';
import {
  isAddressUpdateDue,
  patchAppState,
  type StoreInternals,
  showNotice,
  syncAddressBar,
  syncAfterSeek,
  syncStateWithPlayhead,
} from '../store-internals';
import { keepPlayheadInLoop } from './loop';
import { adjacentNotableTime, adjacentUpsetTime } from './notable-events';
import { advancePlayhead, movePlayheadTo, simulateTowardSeekTarget } from './playhead';

/**
 * With automatic speed, playback slows to at most this speed for the last `LEAD` of virtual time before the climax (a
 * run's key moment).
 */
const INTO_CLIMAX = 1 / 80;
const LEAD: Microseconds = 15 * MILLISECOND;
/** How long a caption is shown before playback starts, in real milliseconds. */
const CAPTION_LEAD_MS = 300;

/**
 * Handles one animation frame. It advances time, draws, and then updates the state and the URL, which may lag behind.
 */
export function onAnimationFrame(core: StoreInternals, elapsed: number): void {
  const { playhead, environment, state } = core;
  const { playing, rate } = state.getState().playback;
  if (playhead.goal !== null) {
    const limit = simulateTowardSeekTarget(playhead, environment.now);
    if (limit !== null) stopAt(core, playhead.time, { type: 'overBudget', limit });
    // The seek waits here while user code has not been simulated that far; the worker's reply resumes it.
    else if (playhead.goal === null) syncAfterSeek(core);
    else if (playhead.trace.horizon < playhead.trace.source.known) core.clock.request();
  } else if (playing && core.startDelayMs > 0) {
    if (core.publisher.isWatched()) core.startDelayMs -= elapsed;
  } else if (playing && elapsed > 0) {
    advance(core, elapsed, elapsed * rate * MILLISECOND);
  }
  const isSteady = playing && !core.hasJumped;
  core.hasJumped = false;
  const tick = () => {
    core.publisher.tick(environment.now(), isSteady);
    syncStateWithPlayhead(core);
  };
  // Run the tick in a separate task, because on a slow phone, drawing and ticking together take too long for one.
  if (!core.publisher.move(environment.now(), isSteady)) {
    if (playing && isAddressUpdateDue(core)) syncAddressBar(core);
  } else if (isSteady) environment.afterFrame(tick);
  else tick();
}

/** How far a frame advances at automatic speed, in virtual microseconds. */
function lengthAtAutoSpeed({ playhead: { trace, time }, playRequest }: StoreInternals, elapsed: number): number {
  return virtualTimeAtAutoSpeed(trace, time, elapsed, playRequest?.hurries);
}

/** Advances playback by one frame, and stops early at a breakpoint or at the end of its request. */
function advance(core: StoreInternals, elapsed: number, usual: number): void {
  const { playhead, state } = core;
  keepPlayheadInLoop(core);
  const before = playhead.time;
  const { auto, loop, breakpoints } = state.getState().playback;
  const toClimax = playRequestToClimax(core);
  const playRequest = toClimax ?? core.playRequest;
  const isNear = toClimax !== null && before >= toClimax.until - LEAD;
  const most = isNear && auto ? elapsed * INTO_CLIMAX * MILLISECOND : Number.POSITIVE_INFINITY;
  const left = Math.max(0, (loop?.to ?? Number.POSITIVE_INFINITY) - before - playhead.carry);
  const wanted = () =>
    playRequest?.pace?.(elapsed) ?? Math.min(most, left, auto ? lengthAtAutoSpeed(core, elapsed) : usual);
  const length = core.gate?.(elapsed, wanted) ?? wanted();
  playhead.speed = Math.abs(length) / MILLISECOND / elapsed;
  advancePlayhead(playhead, length, length >= 0 && isMotionReduced(core));
  const arrives = playRequest !== null && hasArrived(playRequest, playhead.time);
  if (arrives) movePlayheadTo(playhead, playRequest.until);
  const after = Math.max(before, playhead.time);
  // Only playback stops at a violation. A seek doesn't, because the user asked for a specific time.
  const isWatched = breakpoints.some(({ type }) => type === 'violation');
  const found = isWatched ? violationBetween(playhead.trace, before, after) : null;
  if (found !== null && playRequest?.passesViolations) showNotice(core, { type: 'broken', violation: found });
  const violation = playRequest?.passesViolations ? null : found;
  const stop = core.findHit?.(playhead.trace, breakpoints, before, violation?.at ?? after) ?? null;
  const { end } = playhead.trace.source;
  const repeats = loop?.to != null && loop.from < end;
  // If a violation and a breakpoint happen at the same time, report the violation.
  if (stop !== null && stop.at !== violation?.at) stopAt(core, stop.at, { type: 'stopped', stop });
  else if (violation !== null) stopAt(core, violation.at, { type: 'broken', violation });
  else if (arrives && toClimax === null) finishPlayRequest(core);
  else if (arrives || (playhead.time >= end && !repeats)) pause(core);
}

/**
 * A request to play to the climax, if playback reaches it before the current request ends. Null while a loop is set.
 */
function playRequestToClimax({ state, playhead, playRequest }: StoreInternals): PlayRequest | null {
  const { climax, loop } = state.getState().playback;
  if (climax === null || loop?.to != null || playhead.time >= climax.at) return null;
  // A comparison plays past the scenario's key moment, to its own.
  const endsFirst = state.getState().view.comparison !== null || (playRequest?.until ?? 0) <= climax.at;
  if (playRequest !== null && endsFirst && playRequest.applies?.() !== false) return null;
  // Don't stop at a violation on the way to a scenario's climax, because its caption explains the violation.
  return { until: climax.at, passesViolations: !climax.hasTriedSuggestion };
}

/**
 * Plays to a given time and stops there, or jumps there if motion is reduced. With `waits`, it doesn't start
 * playback. Returns a function that cancels the request. Making another request or calling `openRun` also cancels it.
 */
export function playTo(core: StoreInternals, playRequest: PlayRequest): () => void {
  if (playRequest.rate !== undefined) {
    setPlaybackRate(core, playRequest.rate);
    core.hasRateOfPlayRequest = true;
  }
  const own = { ...playRequest };
  core.playRequest = own;
  if (!playRequest.waits) {
    if (isMotionReduced(core)) finishPlayRequest(core);
    else play(core);
  }
  return () => {
    if (core.playRequest === own) core.playRequest = null;
  };
}

/** Jumps to the end of the request, if there is one. */
export function finishPlayRequest(core: StoreInternals): void {
  const { playRequest } = core;
  if (playRequest === null) return;
  core.playRequest = null;
  pauseAt(core, playRequest.until);
  playRequest.onArrive?.();
}

/**
 * Ends the play request if playback has reached its end. A synchronized window needs this, because it gets its time
 * from another window and never stops by itself.
 */
export function stopIfArrived(core: StoreInternals): void {
  const { playRequest, playhead, state } = core;
  if (playRequest !== null && state.getState().playback.playing && isAtEnd(playRequest, playhead.time))
    finishPlayRequest(core);
}

/** Notices that only apply to the moment that's on the stage. */
const OF_INSTANT: readonly NoticeContent['type'][] = [
  'offerPlay',
  'stopped',
  'nothingToDrop',
  'noEvent',
  'overBudget',
  'noMoment',
  'noStep',
  'noServer',
  'recordingEnds',
];

function leaveInstant(core: StoreInternals): void {
  const { notice } = core.state.getState().view;
  if (notice !== null && OF_INSTANT.includes(notice.type)) patchAppState(core, 'view', { notice: null });
}

export function play(core: StoreInternals): void {
  core.isHeld = false;
  if (core.state.getState().playback.playing) return;
  patchAppState(core, 'playback', { playing: true });
  leaveInstant(core);
  core.clock.start();
}

export function pause(core: StoreInternals): void {
  core.startDelayMs = 0;
  const { playback } = core.state.getState();
  if (!playback.playing && core.playhead.goal === null) return;
  const { playRequest } = core;
  // Deferred, because the caller may be about to show something else, which replaces the request.
  if (playRequest?.endsOnPause) queueMicrotask(() => core.playRequest === playRequest && finishPlayRequest(core));
  core.playhead.goal = null;
  core.clock.stop();
  patchAppState(core, 'playback', { playing: false });
  syncAfterSeek(core);
}

/** Like `pause`, but playback stays paused even after the reader's next action. */
export function hold(core: StoreInternals): void {
  pause(core);
  core.isHeld = true;
}

/**
 * Whether the reader's next action leaves playback paused. In the sandbox, it doesn't matter how playback came to be
 * paused, unless a scenario or a task is waiting for that action. With reduced motion, nothing ever plays by itself, so
 * an action jumps to its outcome unless the reader has asked to hold.
 */
export function isHeld(core: StoreInternals): boolean {
  const { playback, view } = core.state.getState();
  if (core.isHeld) return true;
  const isSandbox = core.showsOutcomes !== null;
  return isSandbox && !playback.playing && !isMotionReduced(core) && !isInvited(core) && view.task === null;
}

/** Whether a scenario is waiting for the reader to try something at the play head. */
export function isInvited({ state, playhead: { time } }: StoreInternals): boolean {
  const { climax } = state.getState().playback;
  return climax !== null && time >= climax.from && time <= climax.until;
}

/** Pauses at the given time and shows a notice that says why. */
function stopAt(core: StoreInternals, time: Microseconds, why: NoticeContent): void {
  movePlayheadTo(core.playhead, time);
  pause(core);
  showNotice(core, why);
}

export function seek(core: StoreInternals, time: Microseconds): void {
  if (time !== core.playhead.time) leaveInstant(core);
  movePlayheadTo(core.playhead, time);
  syncAfterSeek(core);
}

export function pauseAt(core: StoreInternals, time: Microseconds): void {
  pause(core);
  seek(core, time);
}

/** The time of the scenario's own key moment, or null if there's none or the reader has changed the run before it. */
export function scenarioClimaxTime({ state, environment }: StoreInternals): Microseconds | null {
  const { scenario, run } = state.getState().session;
  const found = scenario === null ? null : environment.findScenario(scenario);
  return found?.climax != null && earliestDivergenceTime(found.run, run) > found.climax ? found.climax : null;
}

/** Sets the climax, which is the run's key moment. Playback stops there. Returns the time to start playing from. */
export function pauseAtScenarioClimax(core: StoreInternals, at: Microseconds, start?: Microseconds): Microseconds {
  const from = start ?? Math.max(0, at - LEAD);
  // The scenario's next action would do what the reader is asked to try, so the suggestion ends there.
  const next = core.playhead.trace.run.actions.find((action) => action.at > at);
  const until = next?.at ?? Number.POSITIVE_INFINITY;
  const isAsked = at === scenarioClimaxTime(core);
  patchAppState(core, 'playback', { climax: { from, at, until, hasTriedSuggestion: false, isAsked } });
  return from;
}

/** Whether the action suggested at the climax is pending: the reader has reached it but hasn't seen an outcome yet. */
export const isClimaxTaskPending = (
  { from, at, until, hasTriedSuggestion, isAsked }: ScenarioClimaxState,
  time: Microseconds,
): boolean => isAsked && time >= (hasTriedSuggestion ? from : at) && time < until;

/**
 * Sets the climax and plays up to it, or jumps to it if motion is reduced.
 *
 * @param start the time to start playing from. Defaults to shortly before the climax.
 */
export function playIntoClimax(core: StoreInternals, at: Microseconds, start?: Microseconds): void {
  pause(core);
  const from = pauseAtScenarioClimax(core, at, start);
  // If playback started at or after the climax, it would never arrive there and stop.
  if (isMotionReduced(core) || from >= at) {
    seek(core, at);
    return;
  }
  seek(core, from);
  core.startDelayMs = CAPTION_LEAD_MS;
  play(core);
}

/** Moves to the next or previous transition and pauses. With `skipsRoutine`, it looks for a notable one first. */
export function seekToAdjacentEvent(core: StoreInternals, direction: TimeDirection, skipsRoutine = false): void {
  hold(core);
  const { trace, time } = core.playhead;
  const state = core.state.getState();
  const notable =
    skipsRoutine && canShowAlgorithm(state) ? adjacentNotableTime(trace, time, direction, followedServer(state)) : null;
  if (direction < 0) {
    seek(core, notable ?? transitionBefore(trace, time)?.at ?? 0);
    return;
  }
  const next = transitionAfter(trace, notable === null ? time : notable - 1);
  const limit = isImportedRecording(trace) ? null : limitReachedBy(trace.head);
  if (next === null && limit !== null) showNotice(core, { type: 'overBudget', limit });
  else if (next === null) showNotice(core, { type: isImportedRecording(trace) ? 'recordingEnds' : 'noEvent' });
  else {
    seek(core, next.at);
    const violation = violationBetween(trace, time, next.at);
    if (violation !== null) showNotice(core, { type: 'broken', violation });
  }
}

/** Moves to the next or previous key moment and pauses. */
export function seekToAdjacentKeyMoment(core: StoreInternals, direction: TimeDirection): void {
  hold(core);
  const { trace, time } = core.playhead;
  const mark = direction < 0 ? keyMomentBefore(trace, time) : keyMomentAfter(trace, time);
  const upset = canShowAlgorithm(core.state.getState()) ? adjacentUpsetTime(trace, time, direction) : null;
  const times = [mark?.at ?? [], upset ?? []].flat();
  if (times.length > 0) seek(core, (direction < 0 ? Math.max : Math.min)(...times));
  else if (direction < 0) seek(core, 0);
  else
    showNotice(
      core,
      isImportedRecording(core.playhead.trace) ? { type: 'recordingEnds' } : { type: 'noMoment', direction },
    );
}

/** @param rate virtual time per real time, limited to the range of `PLAYBACK_RATES` */
export function setPlaybackRate(core: StoreInternals, rate: number): void {
  core.hasRateOfPlayRequest = false;
  // An explicitly chosen speed replaces the play request's pace, unless the request plays backward.
  if (core.playRequest !== null && !core.playRequest.backwards) core.playRequest.pace = undefined;
  patchAppState(core, 'playback', {
    rate: clamp(rate, PLAYBACK_RATES[0], PLAYBACK_RATES[PLAYBACK_RATES.length - 1]),
    auto: false,
  });
}

/** Turns automatic speed on or off. Choosing a rate also turns it off. */
export function setAutoSpeed(core: StoreInternals, auto: boolean): void {
  // Reset the rate when automatic speed is turned on, because the timeline chooses its level of detail by the rate.
  patchAppState(core, 'playback', auto ? { auto, rate: DEFAULT_PLAYBACK_RATE } : { auto });
}

export function stepPlaybackRate(core: StoreInternals, direction: TimeDirection): void {
  const { rate } = core.state.getState().playback;
  const next =
    direction > 0 ? PLAYBACK_RATES.find((other) => other > rate) : PLAYBACK_RATES.findLast((other) => other < rate);
  setPlaybackRate(core, next ?? rate);
}

/** Whether motion is reduced. The `auto` setting follows the system's preference. */
export function isMotionReduced({ state, environment }: StoreInternals): boolean {
  const { motion } = state.getState().settings;
  return motion === 'reduce' || (motion === 'auto' && environment.prefersReducedMotion());
}
