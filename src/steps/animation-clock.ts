/**
 * An animation clock that requests frames only when needed, and never while the page is hidden. At rest, no frame or
 * timer is pending.
 */

/** Longer gaps between frames count as this many milliseconds, so that a stalled page does not jump ahead. */
const ELAPSED_MAX = 100;

export interface AnimationClock {
  /** Requests one frame, whether the clock runs or not. */
  request(): void;
  /** Requests frames continuously. */
  start(): void;
  stop(): void;
  /**
   * Calls `draw` in each frame, whether the clock runs or not, until it returns false. Returns a function that ends it.
   *
   * @param draw receives the real milliseconds since its last call
   */
  animate(draw: (elapsed: number) => boolean): () => void;
  /** Stops the clock and its animations, and stops listening for visibility changes. */
  dispose(): void;
}

export interface ClockEnvironment {
  /** Requests one animation frame. The callback receives real time in milliseconds, on the scale of `now`. */
  requestFrame(callback: (now: number) => void): number;
  cancelFrame(id: number): void;
  /** Real time in milliseconds. A figure multiplies it by its speed. */
  now(): number;
  isHidden(): boolean;
  /** Returns a function that removes the listener. */
  onVisibility(listener: () => void): () => void;
}

/**
 * @param onFrame receives the real milliseconds since the last frame, from 0 to 100, or 0 while the clock is stopped
 */
export function createAnimationClock(
  environment: ClockEnvironment,
  onFrame: (elapsed: number) => void,
): AnimationClock {
  let running = false;
  let wanted = false;
  let pending: number | null = null;
  let last: number | null = null;
  /** Maps each animation to the time it was last called. */
  const animations = new Map<(elapsed: number) => boolean, number>();
  const between = (before: number, now: number) => Math.min(ELAPSED_MAX, Math.max(0, now - before));

  const ask = () => {
    if (pending === null && (running || wanted || animations.size > 0) && !environment.isHidden()) {
      pending = environment.requestFrame(frame);
    }
  };
  const withdraw = () => {
    if (pending !== null) environment.cancelFrame(pending);
    pending = null;
  };
  const frame = (now: number) => {
    pending = null;
    const isAsked = running || wanted;
    wanted = false;
    const elapsed = running && last !== null ? between(last, now) : 0;
    last = running ? now : null;
    if (isAsked) onFrame(elapsed);
    for (const [draw, before] of [...animations]) {
      if (!animations.has(draw)) continue;
      animations.set(draw, now);
      if (!draw(between(before, now))) animations.delete(draw);
    }
    ask();
  };
  const stopListening = environment.onVisibility(() => {
    if (environment.isHidden()) {
      withdraw();
    } else {
      last = running ? environment.now() : null;
      ask();
    }
  });

  return {
    request: () => {
      wanted = true;
      ask();
    },
    start: () => {
      if (running) return;
      running = true;
      last = environment.now();
      ask();
    },
    stop: () => {
      running = false;
      last = null;
      if (!wanted && animations.size === 0) withdraw();
    },
    animate: (draw) => {
      animations.set(draw, environment.now());
      ask();
      return () => animations.delete(draw);
    },
    dispose: () => {
      running = false;
      wanted = false;
      animations.clear();
      withdraw();
      stopListening();
    },
  };
}

/** A clock environment that uses the browser's animation frames and page visibility. */
export function browserAnimationFrames(): ClockEnvironment {
  return {
    requestFrame: (callback) => requestAnimationFrame(callback),
    cancelFrame: (id) => cancelAnimationFrame(id),
    now: () => performance.now(),
    isHidden: () => document.hidden,
    onVisibility: (listener) => {
      document.addEventListener('visibilitychange', listener);
      return () => document.removeEventListener('visibilitychange', listener);
    },
  };
}
