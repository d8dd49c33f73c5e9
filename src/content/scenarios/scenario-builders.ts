import type { PropertyId } from '../../engine/invariants/safety-property';
import { defaultRaftOptions, type RaftOptions, type RuleSwitch } from '../../engine/raft';
import {
  type Action,
  type ActionSource,
  createRaftRun,
  defaultRunConfig,
  type InitialServerState,
  MILLISECOND,
  type Microseconds,
  type RecordedAction,
  type Run,
  type RunConfig,
  SECOND,
} from '../../engine/sim';
import { ms } from '../vocabulary';

/** What a scenario is about. Each topic has a heading in the list of scenarios. */
export type ScenarioTopic =
  'works' | 'elections' | 'log' | 'members' | 'snapshots' | 'calm' | 'clients' | 'groups' | 'shortest';

export interface Scenario {
  readonly id: string;
  /** One line in English about what the scenario shows. Readers see the text from `i18n` instead. */
  readonly about: string;
  /**
   * The heading that the scenario is listed under. A scenario with `breaking` is always listed under `shortest`. Any
   * other scenario without a topic isn't listed.
   */
  readonly topic?: ScenarioTopic;
  readonly run: Run;
  readonly until: Microseconds;
  /** Set if the scenario demonstrates a rule by disabling it. */
  readonly breaking?: BrokenRule;
}

interface BrokenRule {
  readonly rule: RuleSwitch;
  /** The property that ends up violated, or null if the only cost is time or an election. */
  readonly property: PropertyId | null;
  /**
   * The number of steps. If `shortest` is known, an RPC with its response is one step. Otherwise, each action is one
   * step.
   */
  readonly steps: number;
  /** The length of the shortest possible schedule, found by exhaustive search, or null if it's unknown. */
  readonly shortest: number | null;
}

/** A time in milliseconds and an action, which is part of the story unless it says otherwise. */
export type TimedAction = readonly [at: number, action: Action, by?: ActionSource];

/** Sorts actions by time. Two at the same time end up one microsecond apart. */
export function toRecordedActions(...steps: TimedAction[]): RecordedAction[] {
  let last = -1;
  return steps
    .slice()
    .sort((a, b) => a[0] - b[0])
    .map(([at, action, by = 'script']) => {
      last = Math.max(ms(at), last + 1);
      return { at: last, action, by };
    });
}

export const scriptedRun = (seed: number, config: RunConfig, steps: readonly TimedAction[]): Run => ({
  ...createRaftRun(seed, config),
  actions: toRecordedActions(...steps),
});

/** A new cluster whose clients act only on request. */
export function randomTimeoutConfig(servers = 5, options: Partial<RaftOptions> = {}): RunConfig {
  return { ...defaultRunConfig(servers), options: { ...defaultRaftOptions(), ...options } };
}

/**
 * For the paper's figures: election timeouts are too long to expire by themselves, every message takes 10 ms and every
 * disk write 1 ms, leaders append no no-op entries by default, and clients wait patiently.
 */
export function paperFigureConfig(
  initial: readonly InitialServerState[],
  heartbeat: Microseconds,
  options: Partial<RaftOptions> = {},
): RunConfig {
  const base = defaultRunConfig(initial.length);
  return {
    ...base,
    options: { ...base.options, noop: false, ...options },
    timing: { electionMin: 10 * SECOND, electionMax: 12 * SECOND, heartbeat },
    network: { ...base.network, latency: { min: 10 * MILLISECOND, max: 10 * MILLISECOND } },
    disk: { min: MILLISECOND, max: MILLISECOND },
    clients: { ...base.clients, timeout: 10 * SECOND, patience: 20 * SECOND, isTrick: true },
    initial,
  };
}
