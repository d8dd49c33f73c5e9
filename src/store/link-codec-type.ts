import type { AnyAction, AnyRun } from '../engine/sim';
import type { Result } from '../engine/utils';

/** Encodes and decodes the runs in links, and checks that an action is valid for a given number of servers. */
export interface LinkCodec {
  encodeRun(run: AnyRun): string;
  decodeRun(text: string): Result<AnyRun>;
  validateAction(action: AnyAction, servers: number): Result<unknown>;
}
