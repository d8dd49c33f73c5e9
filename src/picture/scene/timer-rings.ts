import type { ServerId } from '../../engine/cluster-model';
import type { ServerView } from '../../engine/trace/frame';

/** The stroke of the timer of a server of radius `r`, in pixels. */
export const timerStrokeWidth = (r: number): number => Math.max(4, r * 0.15);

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

export const timerClass = (isFirst: boolean): string => (isFirst ? 'timer-left is-first' : 'timer-left');
