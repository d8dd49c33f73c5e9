/** The tempo of a narrated run: an event's sentence comes first, its motion follows, and waits are shortened. */
import type { Microseconds } from '../../engine/sim';

/** An event that gets a sentence of its own. */
export interface PacedNarrationEvent {
  readonly at: Microseconds;
  /** When the picture shows what its sentence says, if that takes a while. */
  readonly seenAt?: Microseconds;
  /** How long it takes from here to the next scene, in real milliseconds. */
  readonly least: number;
  readonly most: number;
}

/** How long a sentence is shown before its event is played, in real milliseconds. */
const CAPTION_LEAD_MS = 300;

/** Longer waits for the next scene are skipped, in virtual microseconds. */
const MAX_WAIT: Microseconds = 1_000_000;
const APPROACH: Microseconds = 60_000;

/** The index of the scene to narrate at an instant; a scene begins just before its event. -1: none yet. */
export function narrationIndexAt(scenes: readonly PacedNarrationEvent[], time: Microseconds): number {
  return scenes.findLastIndex(({ at }) => at - 1 <= time);
}

interface TempoOptions {
  time(): Microseconds;
  /** The scenes so far, and those that follow soon. */
  scenes(): readonly PacedNarrationEvent[];
  /** The playback speed (virtual per real time) while nothing is narrated. */
  readonly usual: number;
  /** Whether each scene is a still picture. */
  isStill(): boolean;
  /** Called when nothing more follows soon. */
  onEnd?(): void;
}

/** The `pace` of a `PlayRequest`. */
export function createNarrationPacer({
  time,
  scenes,
  usual,
  isStill,
  onEnd,
}: TempoOptions): (elapsed: number) => number {
  /** The instant of the current scene, and how long it has been shown. */
  let told = Number.NaN;
  let shown = 0;
  /** The next scene, and the speed towards it. */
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
