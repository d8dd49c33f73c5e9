/** Paces a narrated run. Each event's caption appears first, its animation follows, and waits are shortened. */
import type { Microseconds } from '../../engine/sim';

/** An event that gets its own caption. Its scene lasts until the next such event. */
export interface PacedNarrationEvent {
  readonly at: Microseconds;
  /** The time at which the picture shows what the caption says, if that's later than `at`. */
  readonly seenAt?: Microseconds;
  /** The minimum and maximum time from this scene to the next, in real milliseconds. */
  readonly least: number;
  readonly most: number;
}

/** How long a sentence is shown before its event is played, in real milliseconds. */
const CAPTION_LEAD_MS = 300;

/** A wait for the next scene that's longer than `MAX_WAIT` is skipped, except for its last `APPROACH`. */
const MAX_WAIT: Microseconds = 1_000_000;
const APPROACH: Microseconds = 60_000;

/**
 * The index of the scene to narrate at a given time, or -1 if there's none yet. A scene begins just before its event.
 */
export function narrationIndexAt(scenes: readonly PacedNarrationEvent[], time: Microseconds): number {
  return scenes.findLastIndex(({ at }) => at - 1 <= time);
}

interface TempoOptions {
  time(): Microseconds;
  /** The scenes so far, and those that follow soon. */
  scenes(): readonly PacedNarrationEvent[];
  /** The default playback speed, as a ratio of virtual to real time. A scene's `least` and `most` take priority. */
  readonly usual: number;
  /** Whether each scene is a still picture. */
  isStill(): boolean;
  /** Called repeatedly while `scenes` has no next scene. */
  onEnd?(): void;
}

/** Creates the `pace` function for a `PlayRequest`. */
export function createNarrationPacer({
  time,
  scenes,
  usual,
  isStill,
  onEnd,
}: TempoOptions): (elapsed: number) => number {
  /** The current scene's time, and how long it has been shown. */
  let told = Number.NaN;
  let shown = 0;
  /** The next scene's time, and the playback speed on the way to it. */
  let goal = Number.NaN;
  let speed = 0;
  return (elapsed) => {
    const now = time();
    const all = scenes();
    const place = narrationIndexAt(all, now);
    const { at, seenAt = at, least, most } = all[place] ?? { at: Number.NaN, least: 0, most: 1500 };
    if (at !== told) {
      told = at;
      shown = 0;
      goal = Number.NaN;
    }
    shown += elapsed;
    if (at < seenAt && now < seenAt) {
      const step = isStill() ? seenAt : Math.ceil(((seenAt - at) * elapsed) / CAPTION_LEAD_MS);
      return Math.min(seenAt - now, step);
    }
    const next = all[place + 1]?.at;
    if (next === undefined) onEnd?.();
    if (isStill() && next !== undefined) return shown < Math.max(least, 2000) ? 0 : next - now;
    if (shown < CAPTION_LEAD_MS) return 0;
    if (now < at) return at - now;
    if (next === undefined) return elapsed * usual * 1000;
    const left = next - 1 - now;
    if (left > MAX_WAIT && shown > least) return left - APPROACH;
    if (next !== goal) {
      goal = next;
      const real = Math.min(most, Math.max(least, left / 1000 / usual)) - shown;
      speed = left / Math.max(200, real);
    }
    return Math.min(left, elapsed * speed);
  };
}
