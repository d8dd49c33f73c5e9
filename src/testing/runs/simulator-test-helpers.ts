/** Helpers for simulator tests: quiet runs, and their results. */

import { findScenario } from '../../content/scenarios';
import type { MessageType, RaftOptions } from '../../engine/raft';
import {
  type Action,
  createRaftRun,
  defaultRunConfig,
  type Flight,
  isServerToServerPacket,
  type Microseconds,
  type Run,
  type RunConfig,
  type SimulatedCluster,
  simulateRaftRun,
  type Transition,
  type TransitionEvent,
} from '../../engine/sim';

/** Converts milliseconds to the simulator's microseconds. */
export const ms = (count: number): Microseconds => count * 1000;

/** Actions with their times in ms. */
export type TimedTestActions = readonly (readonly [at: number, action: Action])[];

export interface TestRunOptions extends Partial<Omit<RunConfig, 'options' | 'clients' | 'network'>> {
  readonly seed?: number;
  readonly options?: Partial<RaftOptions>;
  readonly clients?: Partial<RunConfig['clients']>;
  readonly network?: Partial<RunConfig['network']>;
  readonly actions?: TimedTestActions;
}

/** The default cluster with these changes. */
export function testRun({ seed = 1, actions = [], servers = 5, ...overrides }: TestRunOptions = {}): Run {
  const base = defaultRunConfig(servers);
  const config: RunConfig = {
    ...base,
    ...overrides,
    options: { ...base.options, ...overrides.options },
    clients: { ...base.clients, ...overrides.clients },
    network: { ...base.network, ...overrides.network },
  };
  return {
    ...createRaftRun(seed, config),
    actions: actions.map(([at, action]) => ({ at: Math.round(ms(at)), action })),
  };
}

/**
 * A quiet cluster, in which no election timer expires for a long time, every message takes 10 ms, and disk writes take
 * no time. S1's timer is expired at 1 ms, so it's the leader from 21 ms on and sends heartbeats every 50 ms.
 */
export function quietTestRun({ actions = [], network = {}, options = {}, ...overrides }: TestRunOptions = {}): Run {
  return testRun({
    timing: { electionMin: ms(100_000), electionMax: ms(200_000), heartbeat: ms(50) },
    network: { latency: { min: ms(10), max: ms(10) }, ...network },
    disk: { min: 0, max: 0 },
    options: { noop: false, ...options },
    actions: [...actions, [1, { type: 'expireTimer', server: 1 } as const] as const].sort(([a], [b]) => a - b),
    ...overrides,
  });
}

interface PlayedRun {
  readonly cluster: SimulatedCluster;
  readonly transitions: readonly Transition[];
  readonly events: readonly (TransitionEvent & { readonly at: Microseconds })[];
}

/** Simulates a run and records every transition. `until` is in ms. */
export function simulateTestRun(run: Run, until: number): PlayedRun {
  const transitions: Transition[] = [];
  const cluster = simulateRaftRun(run, ms(until), (transition) => transitions.push(transition));
  return { cluster, transitions, events: transitions.flatMap(({ at, events }) => events.map((e) => ({ at, ...e }))) };
}

/** The flights of a message type that were sent between servers, in order. */
export function flightsOf({ events }: PlayedRun, type: MessageType, from?: number, to?: number): Flight[] {
  return events.flatMap((event) => (event.type === 'send' && isOn(event.flight, type, from, to) ? [event.flight] : []));
}

/** The transitions in which a server handled a message of this type. */
export function deliveryTransitions(
  { transitions }: PlayedRun,
  type: MessageType,
  from?: number,
  to?: number,
): Transition[] {
  return transitions.filter(
    ({ kind, flight }) => kind === 'deliver' && flight !== null && isOn(flight, type, from, to),
  );
}

export function lostMessages({ events }: PlayedRun, type: MessageType, from?: number, to?: number) {
  return events.flatMap((event) => (event.type === 'lose' && isOn(event.flight, type, from, to) ? [event] : []));
}

function isOn({ packet }: Flight, type: MessageType, from = 0, to = 0): boolean {
  if (!isServerToServerPacket(packet) || packet.type !== type) return false;
  return (from === 0 || packet.from === from) && (to === 0 || packet.to === to);
}

/** The roles as letters, starting with S1, such as `LFFCX`. X means crashed, and a lowercase letter means paused. */
export function roleLetters({ hosts }: SimulatedCluster): string {
  return hosts
    .map(({ status, server }) => {
      if (status === 'crashed') return 'X';
      const letter = server.role[0];
      return status === 'paused' ? letter : letter.toUpperCase();
    })
    .join('');
}

/** Serializes state so that tests can compare it. A log entry is written without the entries before it. */
export function stringifyState(value: unknown): string {
  return JSON.stringify(value, (key, each: unknown) => {
    if (key === 'previous' || key === 'jump') return undefined;
    if (each instanceof Map) return [...each];
    return each === Number.POSITIVE_INFINITY ? 'never' : each;
  });
}

export function runOfScenario(id: string): Run {
  const scenario = findScenario(id);
  if (scenario === null) throw new Error(`There is no scenario ${id}.`);
  return scenario.run;
}
