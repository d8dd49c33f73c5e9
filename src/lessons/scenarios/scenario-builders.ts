import type { Operation, ReadMode, ServerId } from '../../engine/cluster-model';
import type { PropertyId } from '../../engine/invariants/safety-property';
import { defaultRaftOptions, type RaftOptions, type RuleSwitch } from '../../engine/raft';
import {
  type Action,
  defaultRunConfig,
  type InitialServerState,
  MILLISECOND,
  type Microseconds,
  type RecordedAction,
  type Run,
  type RunConfig,
  SECOND,
  type SingleGroupAction,
} from '../../engine/sim';

/** What a scenario is about. Each topic has a heading in the list of scenarios. */
export type ScenarioTopic =
  | 'works'
  | 'elections'
  | 'log'
  | 'members'
  | 'snapshots'
  | 'calm'
  | 'clients'
  | 'groups'
  | 'shortest';

/** A named run with its length. */
export interface Scenario {
  readonly id: string;
  /** One English line about what it shows. Readers see the text from i18n. */
  readonly about: string;
  /** Lists it in the page under this heading. Scenarios without a topic belong to chapters. */
  readonly topic?: ScenarioTopic;
  readonly run: Run;
  readonly until: Microseconds;
  /** Set if the scenario shows a rule by breaking it. */
  readonly breaking?: BrokenRule;
}

/** The broken rule and its consequence. */
interface BrokenRule {
  readonly rule: RuleSwitch;
  /** The property that is violated in the end; null if only time or an election is lost. */
  readonly property: PropertyId | null;
  /** Number of steps. An RPC with its response is one step. */
  readonly steps: number;
  /** Length of the shortest possible schedule, found by exhaustive search; null if unknown. */
  readonly shortest: number | null;
}

/** A time in milliseconds and an action. */
export type TimedAction = readonly [at: number, action: Action];

/** Sorts actions by time. Two at the same millisecond are one microsecond apart. */
export function toRecordedActions(...steps: TimedAction[]): RecordedAction[] {
  let last = -1;
  return steps
    .slice()
    .sort((a, b) => a[0] - b[0])
    .map(([at, action]) => {
      last = Math.max(Math.round(at * MILLISECOND), last + 1);
      return { at: last, action };
    });
}

// Short names for actions.

export const crashAction = (server: ServerId): Action => ({ type: 'crash', server });
export const restartAction = (server: ServerId): Action => ({ type: 'restart', server });
export const expireTimerAction = (server: ServerId) => ({ type: 'expireTimer', server }) as const satisfies Action;
export const isolateAction = (server: ServerId): Action => ({ type: 'isolate', server });
export const rejoinAction = (server: ServerId): Action => ({ type: 'rejoin', server });
export const partitionAction = (...groups: ServerId[][]): Action => ({ type: 'partition', groups });
export const healAction = (): Action => ({ type: 'heal' });

/** Adds a host whose server waits to join the configuration. */
export const addServerAction = (): Action => ({ type: 'addServer' });
/** Requests a membership change, by single-server changes or joint consensus. */
export const changeMembersAction = (server: ServerId, voters: readonly ServerId[], joint = false): Action => ({
  type: 'changeMembers',
  server,
  voters,
  joint,
});
export const transferLeadershipAction = (server: ServerId, to: ServerId) =>
  ({ type: 'transfer', server, to }) as const satisfies Action;
export const compactLogAction = (server: ServerId): Action => ({ type: 'compact', server });
export const crashClientAction = (client = 1): Action => ({ type: 'crashClient', client });
export const restartClientAction = (client = 1): Action => ({ type: 'restartClient', client });
/** Cuts one direction of a link. */
export const cutOneWayAction = (from: ServerId, to: ServerId): Action => ({ type: 'cut', from, to });
export const repairOneWayAction = (from: ServerId, to: ServerId): Action => ({ type: 'repair', from, to });

/** An action on one of the other groups on the same servers. */
export const inRaftGroupAction = (group: number, action: SingleGroupAction): Action => ({
  type: 'inGroup',
  group,
  action,
});

/** Gives a link a constant latency, in milliseconds. */
export const setLinkLatencyAction = (from: ServerId, to: ServerId, milliseconds: number): Action => ({
  type: 'setLink',
  from,
  to,
  quality: {
    ...defaultRunConfig().network,
    latency: { min: milliseconds * MILLISECOND, max: milliseconds * MILLISECOND },
  },
});

/** Gives a disk a constant latency, in milliseconds. */
export const setDiskLatencyAction = (server: ServerId, milliseconds: number): Action => ({
  type: 'setDisk',
  server,
  latency: { min: milliseconds * MILLISECOND, max: milliseconds * MILLISECOND },
});

export function clientRequestAction(operation: Operation, to: ServerId | null = null, client = 1) {
  return { type: 'clientRequest', client, operation, to } as const satisfies Action;
}

export const clientReadAction = (key: string, mode: ReadMode, to: ServerId | null = null): Action =>
  clientRequestAction({ type: 'read', key, mode }, to);

export function clientPutAction(key: string, value: string, to: ServerId | null = null, client = 1) {
  return clientRequestAction({ type: 'put', key, value }, to, client);
}

export function clientAppendAction(key: string, value: string, to: ServerId | null = null): Action {
  return clientRequestAction({ type: 'append', key, value }, to);
}

export function clientGetAction(key: string, to: ServerId | null = null): Action {
  return clientRequestAction({ type: 'get', key }, to);
}

/** A new cluster whose clients act only on request. */
export function randomTimeoutConfig(servers = 5, options: Partial<RaftOptions> = {}): RunConfig {
  return { ...defaultRunConfig(servers), options: { ...defaultRaftOptions(), ...options } };
}

/**
 * For the paper's figures: timers do not expire by themselves, every message takes 10 ms and every disk write 1 ms,
 * leaders append no no-op entries, and clients wait patiently.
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
    clients: { ...base.clients, timeout: 10 * SECOND, patience: 20 * SECOND },
    initial,
  };
}
