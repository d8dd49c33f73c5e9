import type { RunInstant } from '../../content/challenges/challenge-builders';
import { encodeAnyRun } from '../../engine/protocols/run-link';
import { serializeAddress } from '../../store/address/serialize-address';

/** The link to an instant of a run, from `#` on. */
export const runAddress = ({ run, time }: RunInstant): string =>
  serializeAddress(run, time, { encodeRun: encodeAnyRun });
