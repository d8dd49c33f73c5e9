import type { BaseRunFields } from './protocol-types';
import type { Microseconds } from './run';

/** The earliest time at which two runs can play differently, or Infinity if they play the same. */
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

/** The fields that say where something came from, which the simulator never reads. */
const UNSIMULATED = ['by', 'joins', 'isTrick'];

/** Ignores the order of fields, which changes when a run is read back from a link. */
function isSame(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  return Object.keys({ ...a, ...b }).every(
    (key) => UNSIMULATED.includes(key) || isSame(Reflect.get(a, key), Reflect.get(b, key)),
  );
}
