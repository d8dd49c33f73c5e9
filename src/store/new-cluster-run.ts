/** Creates the run for a new cluster. */

import { emptyRun } from '../engine/protocols/default-config';
import { DEFAULT_PROTOCOL } from '../engine/protocols/default-protocol';
import { protocolKitOf } from '../engine/protocols/kit-registry';
import {
  type AnyRun,
  type ClientConfig,
  exactly,
  halfOf,
  LOCAL_ROUND_TRIP,
  MILLISECOND,
  type RunConfig,
} from '../engine/sim';
import { clamp } from '../engine/utils';

export const SERVER_COUNT_RANGE = { min: 3, max: 9, usual: 5 } as const;

/** The time between the client's writes, chosen so that there's something to see but not too much to follow. */
export const DEFAULT_CLIENT_INTERVAL = 350 * MILLISECOND;

const SEEDS_TRIED = 64;

/** The options for a new cluster. Options that its protocol doesn't have are ignored. */
export type NewClusterOptions = Partial<Pick<RunConfig, 'voters' | 'options' | 'groups' | 'sites' | 'roundTrips'>> & {
  /** Defaults to the current cluster's protocol in `openNewCluster`, and to Raft otherwise. */
  readonly protocol?: string;
  readonly clients?: Partial<ClientConfig>;
  /** Whether to keep clients from writing automatically, regardless of the protocol. */
  readonly isQuiet?: boolean;
  /** The code of a protocol that a reader wrote. */
  readonly code?: string | undefined;
};

/**
 * Creates a cluster of 3 to 9 servers. If no seed is given, it looks for one whose opening is easy to follow, or uses
 * seed 1 if the protocol has no `hasCleanStart`.
 */
export function createNewClusterRun(
  servers: number,
  seed: number | null,
  randomSeed: () => number,
  { protocol = DEFAULT_PROTOCOL, code, clients, isQuiet, sites, roundTrips, ...setup }: NewClusterOptions = {},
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
    // With sites, the disks are instant, so that a commit takes just the round trip that the picture shows.
    const network = { ...config.network, latency: halfOf(exactly(LOCAL_ROUND_TRIP)) };
    return { ...run, config: { ...own, ...(sites && { network, disk: exactly(0), sites, roundTrips }) } };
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
