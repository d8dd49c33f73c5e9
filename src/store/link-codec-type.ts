import type { AnyAction, AnyRun } from '../engine/sim';
import type { Result } from '../engine/utils';

/** The link codec, and whether an action is valid in a run with this many servers. */
export interface LinkCodec {
  encodeRun(run: AnyRun): string;
  decodeRun(text: string): Result<AnyRun>;
  validateAction(action: AnyAction, servers: number): Result<unknown>;
}
