import { MILLISECOND, type Microseconds } from '../../engine/sim';

/** Converts milliseconds to virtual time. */
export const ms = (milliseconds: number): Microseconds => Math.round(milliseconds * MILLISECOND);
