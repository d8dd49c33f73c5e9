/** How a non-Raft cluster is set up unless a run says otherwise. */
import type { ClientConfig, DurationRange, LinkQuality, Microseconds } from '../sim';
import { type AnyRun, defaultRunConfig, MILLISECOND, SECOND, type Timing } from '../sim';
import { DEFAULT_PROTOCOL } from './default-protocol';

export function defaultNonRaftRunConfig(servers: number): NonRaftRunConfig {
  const { network, disk } = defaultRunConfig(servers);
  return {
    servers,
    network,
    disk,
    clients: { count: 1, interval: 0, timeout: 400 * MILLISECOND, patience: 3 * SECOND },
    timing: { patience: { min: 150 * MILLISECOND, max: 300 * MILLISECOND }, repeat: 75 * MILLISECOND },
    options: { off: [], mode: null },
  };
}

/** Converts a timing to the shape that this protocol's run config uses. */
export const toProtocolTimingConfig = (protocol: string, timing: Timing): object =>
  protocol === DEFAULT_PROTOCOL
    ? timing
    : { patience: { min: timing.electionMin, max: timing.electionMax }, repeat: timing.heartbeat };

/** Creates a run that has no actions, for any protocol. Raft runs omit the `protocol` field. */
export function emptyRun(protocol: string, seed: number, servers: number, config: object = {}): AnyRun {
  const isUsual = protocol === DEFAULT_PROTOCOL;
  const usual = isUsual ? defaultRunConfig(servers) : defaultNonRaftRunConfig(servers);
  return { version: 1, ...(isUsual ? {} : { protocol }), seed, config: { ...usual, ...config }, actions: [] };
}

/** A copy of the run in which exactly these rules are turned off from the start. */
export const withRulesDisabled = (run: AnyRun, off: readonly string[]): AnyRun => ({
  ...run,
  config: { ...run.config, options: { ...run.config.options, off } },
});

export interface NonRaftRunConfig {
  readonly servers: number;
  readonly network: LinkQuality;
  readonly disk: DurationRange;
  readonly clients: Omit<ClientConfig, 'reads'>;
  readonly timing: NonRaftTiming;
  readonly options: NonRaftOptions;
  /** The compressed source of a user protocol. */
  readonly code?: string;
}

export interface NonRaftTiming {
  /** The range of the random timeout, like Raft's election timeout. */
  readonly patience: DurationRange;
  /** The interval between heartbeats or retransmissions. */
  readonly repeat: Microseconds;
}

export interface NonRaftOptions {
  /** The rules that are switched off, by their ids. */
  readonly off: readonly string[];
  /** One of the protocol's `modes`, or null for the default. */
  readonly mode: string | null;
}
