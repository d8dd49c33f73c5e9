import type { AnyProtocolTypes, ProtocolTypes, SimulatedCluster, Transition } from '../sim';

/** Observes a run from its start, and can be copied like a cluster. */
export interface TraceObserver<P extends ProtocolTypes = AnyProtocolTypes> {
  /** Receives the next transition and the cluster after it. */
  observe(transition: Transition<P>, cluster: SimulatedCluster<P>): unknown;
  /** Returns a cheap independent copy, or null if the observer can't be copied and must replay the whole run. */
  clone(): TraceObserver<P> | null;
}

/** Declared as a method for bivariance, so that an observer of any protocol is assignable for each one. */
export type TraceObserverFactory<P extends ProtocolTypes = AnyProtocolTypes> = {
  begin(start: SimulatedCluster<P>): TraceObserver<P>;
}['begin'];
