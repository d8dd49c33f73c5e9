import { encodeAnyRun } from '../../engine/protocols/run-link';
import type { RunInstant } from '../../lessons/challenges/challenge-builders';
import { serializeAddress } from '../../store/address/serialize-address';

/** The link to an instant of a run, from `#` on. */
export const runAddress = ({ run, time }: RunInstant): string =>
  serializeAddress(run, time, { encodeRun: encodeAnyRun });
