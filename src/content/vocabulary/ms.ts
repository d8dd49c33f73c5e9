import { MILLISECOND, type Microseconds } from '../../engine/sim';

/** Milliseconds as virtual time. */
export const ms = (milliseconds: number): Microseconds => Math.round(milliseconds * MILLISECOND);
