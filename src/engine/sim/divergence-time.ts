import type { BaseRunFields } from './protocol-types';
import type { Microseconds } from './run';

/** The earliest time at which two runs can differ, or Infinity if their seeds, configs, and actions are equal. */
export function earliestDivergenceTime(a: BaseRunFields, b: BaseRunFields): Microseconds {
  if (a === b) return Number.POSITIVE_INFINITY;
  if (a.seed !== b.seed || !isSame(a.config, b.config)) return 0;
  const most = Math.max(a.actions.length, b.actions.length);
  for (let i = 0; i < most; i++) {
    const one = a.actions[i];
    const other = b.actions[i];
    if (one !== undefined && other !== undefined && (one === other || isSame(one, other))) continue;
    return Math.min(one?.at ?? Number.POSITIVE_INFINITY, other?.at ?? Number.POSITIVE_INFINITY);
  }
  return Number.POSITIVE_INFINITY;
}

function isSame(a: unknown, b: unknown): boolean {
  return a === b || JSON.stringify(a) === JSON.stringify(b);
}
