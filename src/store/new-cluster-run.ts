/** Creates the clusters that the page starts with. */

import { emptyRun } from '../engine/protocols/default-config';
import { DEFAULT_PROTOCOL } from '../engine/protocols/default-protocol';
import { protocolKitOf } from '../engine/protocols/kit-registry';
import { type AnyRun, type ClientConfig, MILLISECOND, type RunConfig } from '../engine/sim';
import { clamp } from '../engine/utils';

export const SERVER_COUNT_RANGE = { min: 3, max: 9, usual: 5 } as const;

/** How often the client writes: enough to see something happen, not too much to follow. */
export const DEFAULT_CLIENT_INTERVAL = 350 * MILLISECOND;

const SEEDS_TRIED = 64;

/** Options of a new cluster. Those that its protocol does not have are left out. */
export type NewClusterOptions = Partial<Pick<RunConfig, 'voters' | 'options' | 'groups'>> & {
  /** By default that of the cluster on stage. */
  readonly protocol?: string;
  readonly clients?: Partial<ClientConfig>;
  /** No client writes by itself, whatever the protocol. */
  readonly isQuiet?: boolean;
  /** The code of a protocol that a reader wrote. */
  readonly code?: string | undefined;
};

/** A new cluster with 3 to 9 servers. Without a seed, one is looked for whose first moments are good to watch. */
export function createNewClusterRun(
  servers: number,
  seed: number | null,
  randomSeed: () => number,
  { protocol = DEFAULT_PROTOCOL, code, clients, isQuiet, ...setup }: NewClusterOptions = {},
): AnyRun {
  const { clientsWrite, hasCleanStart } = protocolKitOf({ protocol });
  const create = (from: number): AnyRun => {
    const run = emptyRun(
      protocol,
      from >>> 0,
      clamp(Math.round(servers), SERVER_COUNT_RANGE.min, SERVER_COUNT_RANGE.max),
    );
    const { config } = run;
    const usual = { ...config.clients, ...(clientsWrite && !isQuiet ? { interval: DEFAULT_CLIENT_INTERVAL } : {}) };
    const own = {
      ...withKnown(config, setup),
      clients: withKnown(usual, clients),
      ...(code === undefined ? {} : { code }),
    };
    return { ...run, config: own };
  };
  if (seed !== null || hasCleanStart === undefined) return create(seed ?? 1);
  let run = create(randomSeed());
  for (let tries = 1; tries < SEEDS_TRIED && !hasCleanStart(run); tries++) run = create(randomSeed());
  return run;
}

/** The defaults, overridden only in the keys that they already have. */
function withKnown<T extends object>(usual: T, other: object = {}): T {
  return { ...usual, ...Object.fromEntries(Object.entries(other).filter(([name]) => name in usual)) };
}
