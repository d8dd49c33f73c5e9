/** Playing, pausing, seeking and stepping. */

import { MILLISECOND, type Microseconds } from '../../../engine/sim';
import { keyMomentAfter, keyMomentBefore } from '../../../engine/trace/find-transitions';
import { isImportedRecording, transitionAfter, transitionBefore } from '../../../engine/trace/trace-operations';
import { clamp } from '../../../engine/utils';
import { type NoticeContent, PLAYBACK_RATES, type ScenarioClimaxState, type TimeDirection } from '../app-state';
import { violationBetween } from '../safety-status';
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
import { advancePlayhead, movePlayheadTo, simulateTowardsSeekTarget } from './playhead';

/** The greatest speed just before the moment that a run is about, and for how long, in virtual time. */
const INTO_MOMENT = 1 / 80;
const LEAD: Microseconds = 15 * MILLISECOND;
/** The caption comes first; the motion follows after this many real milliseconds. */
const CAPTION_LEAD_MS = 300;

/** One animation frame: advances time, then draws, then syncs state and address, which may lag behind. */
export function onAnimationFrame(core: StoreInternals, elapsed: number): void {
  const { playhead, environment, state } = core;
  const { playing, rate } = state.getState().playback;
  if (playhead.goal !== null) {
    simulateTowardsSeekTarget(playhead, environment.now);
    // The seek waits here while user code has not been simulated that far; the worker's reply resumes it.
    if (playhead.goal === null) syncAfterSeek(core);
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
  // On a slow phone, a tick and its painting are too long for one task.
  if (!core.publisher.move(environment.now(), isSteady)) {
    if (playing && isAddressUpdateDue(core)) syncAddressBar(core);
  } else if (isSteady) environment.afterFrame(tick);
  else tick();
}

/** Advances playback by one frame, and stops early at a breakpoint. */
function advance(core: StoreInternals, elapsed: number, usual: number): void {
  const { playhead, lazyActions, state } = core;
  keepPlayheadInLoop(core);
  const before = playhead.time;
  const { auto, loop, moment: expected } = state.getState().playback;
  // A loop does not stop at the scenario's moment.
  const moment = loop?.to == null ? expected : null;
  const isNear = moment !== null && before >= moment.at - LEAD && before < moment.at;
  const most = isNear && auto ? elapsed * INTO_MOMENT * MILLISECOND : Number.POSITIVE_INFINITY;
  const left = Math.max(0, (loop?.to ?? Number.POSITIVE_INFINITY) - before - playhead.carry);
  const length = core.pacer?.(elapsed) ?? Math.min(most, left, lazyActions?.lengthOf(core, elapsed, usual) ?? usual);
  advancePlayhead(playhead, length, isMotionReduced(core));
  const hasArrived = moment !== null && before < moment.at && playhead.time >= moment.at;
  if (hasArrived) movePlayheadTo(playhead, moment.at);
  // Seeking does not stop at a violation: whoever seeks has named an instant.
  const isWatched = state.getState().playback.stops.some(({ type }) => type === 'violation');
  const found = isWatched ? violationBetween(playhead.trace, before, playhead.time) : null;
  // Nor does playing into a scenario's moment, whose caption explains the violation.
  const passes =
    core.continuesPastViolations || (found !== null && moment?.hasTriedSuggestion === false && found.at < moment.at);
  if (found !== null && passes) showNotice(core, { type: 'broken', violation: found });
  const violation = passes ? null : found;
  const stop = lazyActions?.stopBetween(core, before, violation?.at ?? playhead.time) ?? null;
  // A violation takes precedence over other stops.
  if (stop !== null && stop.at !== violation?.at) stopAt(core, stop.at, { type: 'stopped', stop });
  else if (violation !== null) stopAt(core, violation.at, { type: 'broken', violation });
  else if (hasArrived || playhead.time >= playhead.trace.source.end) pause(core);
}

/** Notices that only apply to the instant on stage. */
const OF_INSTANT: readonly NoticeContent['type'][] = [
  'offerPlay',
  'stopped',
  'noEvent',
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
  if (core.state.getState().playback.playing) return;
  patchAppState(core, 'playback', { playing: true });
  leaveInstant(core);
  core.clock.start();
}

export function pause(core: StoreInternals): void {
  core.startDelayMs = 0;
  const { playback } = core.state.getState();
  if (!playback.playing && core.playhead.goal === null) return;
  core.playhead.goal = null;
  core.clock.stop();
  patchAppState(core, 'playback', { playing: false });
  syncAfterSeek(core);
}

/** Pauses at the transition and shows a notice that says why. */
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

/** Says which instant the run is about: playback slows down before it, and stops there. */
export function pauseAtScenarioClimax(core: StoreInternals, at: Microseconds, start?: Microseconds): Microseconds {
  const from = start ?? Math.max(0, at - LEAD);
  // The scenario's next action would do the reader's task, so the task ends there.
  const next = core.playhead.trace.run.actions.find((action) => action.at > at);
  const until = next?.at ?? Number.POSITIVE_INFINITY;
  patchAppState(core, 'playback', { moment: { from, at, until, hasTriedSuggestion: false, isAsked: true } });
  return from;
}

/** Whether a moment's task is pending: the reader has reached it, and has not seen the answer. */
export const isClimaxTaskPending = (
  { from, at, until, hasTriedSuggestion, isAsked }: ScenarioClimaxState,
  time: Microseconds,
): boolean => isAsked && time >= (hasTriedSuggestion ? from : at) && time < until;

/**
 * Plays into an instant, and stops there. Jumps to it if motion is reduced.
 *
 * @param start where to begin; by default shortly before it
 */
export function playUntil(core: StoreInternals, at: Microseconds, start?: Microseconds): void {
  pause(core);
  const from = pauseAtScenarioClimax(core, at, start);
  if (isMotionReduced(core)) {
    seek(core, at);
    return;
  }
  seek(core, from);
  core.startDelayMs = CAPTION_LEAD_MS;
  play(core);
}

/** Moves to the next or previous transition and pauses. */
export function seekToAdjacentEvent(core: StoreInternals, direction: TimeDirection): void {
  pause(core);
  const { trace, time } = core.playhead;
  if (direction < 0) {
    seek(core, transitionBefore(trace, time)?.at ?? 0);
    return;
  }
  const next = transitionAfter(trace, time);
  if (next === null) showNotice(core, { type: isImportedRecording(trace) ? 'recordingEnds' : 'noEvent' });
  else {
    seek(core, next.at);
    const violation = violationBetween(trace, time, next.at);
    if (violation !== null) showNotice(core, { type: 'broken', violation });
  }
}

/** Moves to the next or previous key moment and pauses. */
export function seekToAdjacentKeyMoment(core: StoreInternals, direction: TimeDirection): void {
  pause(core);
  const { trace, time } = core.playhead;
  const mark = direction < 0 ? keyMomentBefore(trace, time) : keyMomentAfter(trace, time);
  if (mark !== null) seek(core, mark.at);
  else if (direction < 0) seek(core, 0);
  else
    showNotice(
      core,
      isImportedRecording(core.playhead.trace) ? { type: 'recordingEnds' } : { type: 'noMoment', direction },
    );
}

/** @param rate virtual time per real time, limited to the range of RATES */
export function setPlaybackRate(core: StoreInternals, rate: number): void {
  core.pacer = null;
  patchAppState(core, 'playback', {
    rate: clamp(rate, PLAYBACK_RATES[0], PLAYBACK_RATES[PLAYBACK_RATES.length - 1]),
    auto: false,
  });
}

export function stepPlaybackRate(core: StoreInternals, direction: TimeDirection): void {
  const { rate } = core.state.getState().playback;
  const next =
    direction > 0 ? PLAYBACK_RATES.find((other) => other > rate) : PLAYBACK_RATES.findLast((other) => other < rate);
  setPlaybackRate(core, next ?? rate);
}

/** Whether the settings or the system ask for reduced motion. */
export function isMotionReduced({ state, environment }: StoreInternals): boolean {
  const { motion } = state.getState().settings;
  return motion === 'reduce' || (motion === 'auto' && environment.prefersReducedMotion());
}
