/**
 * Runs two-phase commit, Paxos, Zab, and Raft through the same failure. Each run has one completed write and one in
 * progress.
 */

import type { ServerId } from '../../engine/cluster-model';
import { emptyRun, toProtocolTimingConfig } from '../../engine/protocols/default-config';
import { registerProtocolKit } from '../../engine/protocols/kit-registry';
import { PROTOCOL_KIT as PAXOS } from '../../engine/protocols/paxos';
import type { ProtocolId } from '../../engine/protocols/protocol-definition';
import { PROTOCOL_KIT as TWO_PHASE_COMMIT } from '../../engine/protocols/two-phase-commit';
import { PROTOCOL_KIT as ZAB } from '../../engine/protocols/zab';
import {
  type AnyAction,
  type AnyRun,
  type AnyTransition,
  MILLISECOND,
  type Microseconds,
  type RunConfig,
} from '../../engine/sim';
import { createTrace } from '../../engine/trace/trace-operations';
import type { Trace } from '../../engine/trace/trace-types';
import { act, on } from '../vocabulary';
import { executeScenarioPlan, performPlanSteps, type ScenarioPlan } from './scenario-plan';

registerProtocolKit(TWO_PHASE_COMMIT);
registerProtocolKit(PAXOS);
registerProtocolKit(ZAB);

export const COMPARED_PROTOCOLS = ['two-phase-commit', 'paxos', 'zab', 'raft'] as const satisfies readonly ProtocolId[];
export type ComparedProtocol = (typeof COMPARED_PROTOCOLS)[number];

const FAILURE_IDS = ['leader-dies', 'split', 'majority-gone', 'slow-disk'] as const;
export type ComparedFailure = (typeof FAILURE_IDS)[number];

/**
 * The equivalent events in each protocol, for when a leader is established and when it knows that a write is committed.
 */
const MILESTONES: Readonly<
  Record<ComparedProtocol, { readonly inCharge: on.TransitionMatcher | null; readonly decided: on.TransitionMatcher }>
> = {
  'two-phase-commit': { inCharge: null, decided: on.rule('commitWhenAll') },
  paxos: { inCharge: on.rule('lead'), decided: on.rule('choose') },
  zab: { inCharge: on.rule('activate'), decided: on.rule('commit') },
  raft: { inCharge: on.rule('winElection'), decided: on.rule('commitByCounting') },
};

/** With this seed, every protocol takes about as long as it does with most seeds. */
const TYPICAL_SEED = 6;

const CLIENTS = { count: 1, interval: 0, timeout: 200_000, patience: 60_000_000 };

/** The servers other than the leader, in ascending order. */
const othersThan = (leader: ServerId): ServerId[] => [1, 2, 3, 4, 5].filter((id) => id !== leader);

interface FailureActions {
  readonly begin: (leader: ServerId) => readonly AnyAction[];
  /**
   * How many milliseconds after the previous action the failure ends, and the actions that end it. Omitted if it never
   * ends.
   */
  readonly end?: readonly [number, (leader: ServerId) => readonly AnyAction[]];
}

const FAILURE_ACTIONS: Readonly<Record<ComparedFailure, FailureActions>> = {
  'leader-dies': {
    begin: (leader) => [act.crash(leader)],
    end: [800, (leader) => [act.restart(leader)]],
  },
  split: {
    begin: (leader) => {
      const near = (leader % 5) + 1;
      const far = othersThan(leader).filter((id) => id !== near);
      return [act.partition([leader, near], far)];
    },
    end: [900, () => [act.heal()]],
  },
  'majority-gone': {
    begin: (leader) => othersThan(leader).slice(1).map(act.crash),
    end: [700, (leader) => othersThan(leader).slice(1).map(act.restart)],
  },
  'slow-disk': {
    begin: (leader) => [act.diskLatency(othersThan(leader)[3], 120)],
  },
};

export function protocolComparisonRun(id: ComparedProtocol, trouble: ComparedFailure) {
  const { inCharge, decided } = MILESTONES[id];
  const first = withClients(CLIENTS, emptyRun(id, TYPICAL_SEED, 5));
  const { begin, end } = FAILURE_ACTIONS[trouble];
  let leader: ServerId = 1;
  const troubles = (transition: AnyTransition) => {
    leader = transition.server ?? leader;
    return begin(leader);
  };
  const steps: ScenarioPlan['steps'] = [
    { when: inCharge ?? 30, after: 60, act: act.put('x', '1') },
    // The leader crashes just before it would commit the second write. Other failures begin before that write.
    ...(trouble === 'leader-dies'
      ? [
          { when: decided, after: 100, act: act.put('x', '2') },
          { when: decided, after: -0.001, act: troubles },
        ]
      : [
          { when: decided, after: 100, act: troubles },
          { when: 'then' as const, after: 10, act: act.put('x', '2') },
        ]),
    ...(end === undefined ? [] : [{ when: 'then' as const, after: end[0], act: () => end[1](leader) }]),
  ];
  const { run } = executeScenarioPlan(first, { id: trouble, steps, climax: () => true });
  // `since` is when the failure or the pending write begins, whichever is first.
  return { run, since: run.actions[1].at };
}

/** Overrides only the given client settings. The others, such as the default read mode, stay the same. */
const withClients = (clients: typeof CLIENTS, run: AnyRun): AnyRun => ({
  ...run,
  config: { ...run.config, clients: { ...run.config.clients, ...clients } },
});

interface CrashConditions extends Pick<RunConfig, 'servers' | 'timing' | 'network' | 'disk'> {
  readonly seed: number;
  readonly downtime: Microseconds;
}

/** A run in which one value is stored, and then the leader crashes and a client writes another. */
export interface LeaderCrashRun {
  readonly trace: Trace;
  /** When the client writes the first value, and when the leader crashes. Null if the run never gets that far. */
  readonly moments: {
    readonly asked: Microseconds;
    readonly crashed: Microseconds;
    readonly isSameLeader: boolean;
  } | null;
}

export function leaderCrashRun(id: ComparedProtocol, conditions: CrashConditions): LeaderCrashRun {
  const { seed, servers, timing, network, disk, downtime } = conditions;
  const { inCharge, decided } = MILESTONES[id];
  // A client that retried before an answer could arrive would add its retries to the cost of a write.
  const clients = { ...CLIENTS, timeout: Math.max(50 * MILLISECOND, 6 * network.latency.max + 8 * disk.max) };
  const first = withClients(
    clients,
    emptyRun(id, seed, servers, {
      network,
      disk,
      timing: toProtocolTimingConfig(id, timing),
    }),
  );
  /** Enough time for all servers to learn the decision, in milliseconds. */
  const rest = (4 * network.latency.max + 8 * disk.max) / MILLISECOND + 20;
  let leader: ServerId = 1;
  let isSameLeader = true;
  const done = performPlanSteps(first, [
    {
      when: inCharge ?? 30,
      after: rest,
      act: (step) => {
        leader = step?.server ?? leader;
        return act.put('x', '1', { to: leader });
      },
    },
    {
      when: decided,
      after: rest,
      act: (step) => {
        // On a slow network, another server may be the leader by now.
        isSameLeader = leader === step.server;
        leader = step.server ?? leader;
        return [act.crash(leader), act.put('x', '2')];
      },
    },
    { when: 'then', after: downtime / MILLISECOND, act: () => act.restart(leader) },
  ]);
  if (done === null) return { trace: createTrace(first), moments: null };
  const { trace } = done;
  const [asked, crashed] = trace.run.actions;
  return { trace, moments: { asked: asked.at, crashed: crashed.at, isSameLeader } };
}
