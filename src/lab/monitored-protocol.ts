/** A protocol with its safety monitor, for finding runs that violate a property. */

import { createSafetyMonitor } from '../engine/invariants/safety-monitor';
import { findProtocolKit, loadProtocol } from '../engine/protocols/kit-registry';
import { RAFT_KIT } from '../engine/protocols/raft';
import {
  type AnyCluster,
  type AnyProtocolTypes,
  type AnyRun,
  type Microseconds,
  SimulatedWorld,
  type TransitionObserver,
} from '../engine/sim';
import type { AnySafetyMonitor, ProtocolKit } from '../engine/trace/protocol-kit';
import type { TraceObserverFactory } from '../engine/trace/trace-observer';
import type { findFirstViolation, ViolatingRun } from './fuzz';

export interface MonitoredProtocol {
  readonly kit: ProtocolKit;
  readonly begin: TraceObserverFactory;
}

export const violationFinderFor =
  (watched: MonitoredProtocol): typeof findFirstViolation =>
  (run, until) => {
    const playing = new MonitoredRun(watched, run);
    playing.advance(until);
    return playing.broken();
  };

/** A run that is simulated only until it violates a property. Actions may be added to it as it goes on. */
export class MonitoredRun {
  readonly cluster: AnyCluster;
  readonly run: AnyRun;
  private readonly actions: AnyRun['actions'][number][];
  private readonly monitor: AnySafetyMonitor;
  private readonly world: SimulatedWorld<AnyProtocolTypes>;

  constructor({ kit, begin }: MonitoredProtocol, run: AnyRun, see?: TransitionObserver<AnyProtocolTypes>) {
    this.actions = run.actions.slice();
    this.run = { ...run, actions: this.actions };
    this.cluster = kit.start(this.run);
    this.monitor = begin(this.cluster) as AnySafetyMonitor;
    this.world = new SimulatedWorld<AnyProtocolTypes>(
      (world) => kit.create(world),
      this.cluster,
      this.run,
      (transition, cluster) => {
        this.monitor.observe(transition, cluster);
        if (this.monitor.violations().length > 0) return false;
        see?.(transition, cluster);
        return true;
      },
    );
  }

  advance(until: Microseconds): void {
    this.world.advance(until, null);
  }

  /** Whether a client that knows no leader may send its request to this server. */
  takesRequests(host: AnyCluster['hosts'][number]): boolean {
    return this.world.protocol.takesRequests(host);
  }

  act(at: Microseconds, action: AnyRun['actions'][number]['action']): void {
    this.actions.push({ at, action });
  }

  broken(): ViolatingRun | null {
    const [violation] = this.monitor.violations();
    // Runs and violations of all protocols have the same shape, so the cast is safe.
    return violation === undefined ? null : ({ run: this.run, violation } as ViolatingRun);
  }
}

const PROTOCOLS_BY_ID = new Map<string, MonitoredProtocol>([
  [RAFT_KIT.id, { kit: RAFT_KIT as unknown as ProtocolKit, begin: createSafetyMonitor as never }],
]);

/** Loads a protocol from within a task, yielding until it has arrived. */
export function* loadMonitoredProtocol(protocol: string): Generator<void, MonitoredProtocol, void> {
  let isLost = false;
  if (!PROTOCOLS_BY_ID.has(protocol)) {
    loadProtocol(protocol)
      .then(async () => {
        const kit = findProtocolKit(protocol) as ProtocolKit;
        PROTOCOLS_BY_ID.set(protocol, { kit, begin: await kit.loadMonitor() });
      })
      .catch(() => {
        isLost = true;
      });
  }
  for (;;) {
    const here = PROTOCOLS_BY_ID.get(protocol);
    if (here !== undefined) return here;
    if (isLost) throw new Error(`${protocol} could not be loaded`);
    yield;
  }
}
