import type { RunInstant } from '../../content/challenges/challenge-builders';
import { encodeAnyRun } from '../../engine/protocols/run-link';
import { serializeAddress } from '../../store/address/serialize-address';

/** The URL hash that opens a run at a given time. */
export const runAddress = ({ run, time }: RunInstant): string =>
  serializeAddress(run, time, { encodeRun: encodeAnyRun });
