import type { AnyRun } from '../sim';
import { RUN_LIMITS } from './run-limits';

/** A character of JSON takes at most three bytes, which are four characters in a link. */
const SURELY_FITS = RUN_LIMITS.link / 4;

/** Whether a link to the run would open again. Encoding is slow, so a small run is judged by its JSON. */
export const fitsInLink = <Value extends AnyRun>(run: Value, encode: (run: Value) => string): boolean =>
  run.actions.length <= RUN_LIMITS.actions &&
  (JSON.stringify(run).length <= SURELY_FITS || encode(run).length <= RUN_LIMITS.link);
