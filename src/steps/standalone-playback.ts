/** Playback for a figure: one run at a time and a clock, without a store. Any number of them can share a page. */
import { type BudgetLimit, MILLISECOND, type Microseconds, runOfRaftGroup } from '../engine/sim';
import { frameAt } from '../engine/trace/frame-at';
import { DEFAULT_PLAYBACK_RATE, type Frame } from '../engine/trace/frame-types';
import { createTrace, extendTrace, forkTrace } from '../engine/trace/trace-operations';
import type { Trace } from '../engine/trace/trace-types';
import { type ClockEnvironment, createAnimationClock } from './animation-clock';
import { hasArrived, type PlayRequest } from './play-request';
import type { Step, StepPlayback } from './step';

export interface StandalonePlayback extends StepPlayback {
  trace(): Trace;
  /** The frames for the stage. `current` returns the same object as long as the run and the time are unchanged. */
  readonly frames: { current(): Frame; subscribe(listener: (frame: Frame) => void): () => void };
  /** Continues with a run that has the same past, without simulating that past again. */
  fork(run: Step['run'], time: Microseconds): void;
  /** The limit of the simulator's budget at which playback has stopped, or null. */
  limit(): BudgetLimit | null;
  isPlaying(): boolean;
}

export interface StandaloneEnvironment extends ClockEnvironment {
  prefersReducedMotion(): boolean;
}

type Place = Pick<Step, 'run' | 'time' | 'group'>;

/** Creates a playback that requests no frames while it's at rest or `environment.isHidden()` is true. */
export function createStandalonePlayback(first: Place, environment: StandaloneEnvironment): StandalonePlayback {
  const onTime = new Set<() => void>();
  const open = ({ run, group = 1 }: Place) => ({ run, group, trace: createTrace(runOfRaftGroup(run, group)) });
  let stage = open(first);
  let time = first.time;
  let limit = extendTrace(stage.trace, time);
  let frame: Frame | null = null;
  let playRequest: PlayRequest | null = null;
  let playing = false;
  let rate = DEFAULT_PLAYBACK_RATE;

  const moveTo = (next: Microseconds) => {
    limit = extendTrace(stage.trace, next);
    time = limit === null ? next : stage.trace.horizon;
    frame = null;
    if (limit !== null) setPlaying(false);
    for (const listener of onTime) listener();
  };
  const setPlaying = (next: boolean) => {
    if (next === playing) return;
    playing = next;
    if (playing) clock.start();
    else clock.stop();
  };
  const put = (place: Place) => {
    if (place.run !== stage.run || (place.group ?? 1) !== stage.group) stage = open(place);
    moveTo(place.time);
  };
  const clock = createAnimationClock(environment, (elapsed) => {
    const next = time + Math.round(playRequest?.pace?.(elapsed) ?? elapsed * rate * MILLISECOND);
    if (playRequest !== null && hasArrived(playRequest, next)) {
      const { until, onArrive } = playRequest;
      playRequest = null;
      setPlaying(false);
      moveTo(until);
      onArrive?.();
    } else if (next !== time) moveTo(next);
  });
  const current = () => {
    frame ??= frameAt(stage.trace, time);
    return frame;
  };
  const subscribeTime = (listener: () => void) => {
    onTime.add(listener);
    return () => onTime.delete(listener);
  };

  return {
    time: () => time,
    limit: () => limit,
    trace: () => stage.trace,
    frames: { current, subscribe: (listener) => subscribeTime(() => listener(current())) },
    subscribeTime,
    isPlaying: () => playing,
    isOnStage: (run) => run === stage.run,
    show: (step) => {
      setPlaying(false);
      put(step);
    },
    turnTo: (step) => put({ ...step, time }),
    fork: (run, at) => {
      stage = { ...stage, run, trace: forkTrace(stage.trace, runOfRaftGroup(run, stage.group)) };
      moveTo(at);
    },
    playTo: (next) => {
      playRequest = next;
      rate = next.rate ?? rate;
      if (!next.waits) setPlaying(true);
      return () => {
        if (playRequest === next) playRequest = null;
      };
    },
    play: () => setPlaying(true),
    pause: () => setPlaying(false),
    animate: clock.animate,
    isMotionReduced: environment.prefersReducedMotion,
  };
}
