import type { ServerId } from '../../engine/cluster-model';
import type { ServerView } from '../../engine/trace/frame-types';
import { type Point, polarPoint } from './geometry';
import { TIMER_RING_RADIUS_RATIO } from './svg-paths';

/** The stroke of the timer of a server of radius `r`, in pixels. */
export const timerStrokeWidth = (r: number): number => Math.max(4, r * 0.15);

/** The distance from the centre of a server to the outer edge of its timer. */
export const timerOuterRadius = (r: number): number => r * TIMER_RING_RADIUS_RATIO + timerStrokeWidth(r) / 2;

/** Where a server of radius `r` shows its disk: outside of its timer. `size` is half the disk's width. */
export function diskIconPosition(r: number): Point & { readonly size: number } {
  const size = Math.max(5.5, r * 0.17);
  return { ...polarPoint({ x: 0, y: 0 }, timerOuterRadius(r) + size * 1.4, 0.62), size };
}

/** The running server whose election timer ends first; null if fewer than two run. */
export function firstToTimeOut(servers: readonly ServerView[]): ServerId | null {
  let first: ServerId | null = null;
  let least = Number.POSITIVE_INFINITY;
  let running = 0;
  for (const { id, status, timer } of servers) {
    if (status !== 'up' || timer?.kind !== 'election') continue;
    running++;
    if (timer.remaining < least) [first, least] = [id, timer.remaining];
  }
  return running > 1 ? first : null;
}

export const timerClassName = (isFirst: boolean): string => (isFirst ? 'timer-left is-first' : 'timer-left');
