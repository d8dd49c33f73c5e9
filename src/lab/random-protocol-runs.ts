/** Runs of any protocol under client load. */

import type { NonRaftOptions } from '../engine/protocols/default-config';
import { emptyRun } from '../engine/protocols/default-config';
import { type AnyRun, MILLISECOND, type Microseconds } from '../engine/sim';
import { chaosRun } from './raft/chaos-runs';

/** A run without any failures. The same seed gives the same run. */
export function faultFreeProtocolRun(
  protocol: string,
  seed: number,
  servers: number,
  options: Partial<NonRaftOptions> = {},
): AnyRun {
  const run = emptyRun(protocol, seed, servers);
  const { config } = run;
  return {
    ...run,
    config: {
      ...config,
      clients: { ...config.clients, count: 2, interval: 80 * MILLISECOND },
      options: { ...config.options, ...options },
    },
  };
}

/** A run with the same network and failures that `chaosRun` gives Raft. */
export function chaosProtocolRun(
  protocol: string,
  seed: number,
  servers: number,
  length: Microseconds,
  options: Partial<NonRaftOptions> = {},
): AnyRun {
  const calm = faultFreeProtocolRun(protocol, seed, servers, options);
  const { config, actions } = chaosRun(seed, servers, length);
  return {
    ...calm,
    config: { ...calm.config, network: config.network },
    actions,
  };
}
