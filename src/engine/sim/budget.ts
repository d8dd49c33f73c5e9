/** The limits on simulation, which keep a short link from freezing a page or exhausting memory. */
import type { SimulatedCluster } from './cluster-state';
import type { ProtocolTypes } from './protocol-types';

export const SIMULATOR_BUDGET = {
  /** Transitions in a run. A day of five idle servers takes about ten million. */
  events: 50_000_000,
  /** Messages in flight. A busy cluster of nine servers has fewer than a hundred. */
  messages: 10_000,
  /** Messages waiting for paused servers or on held links. A paused follower collects about 50,000 in an hour. */
  waiting: 200_000,
} as const;

export type BudgetLimit = keyof typeof SIMULATOR_BUDGET;

/** The most transitions that a page simulates before it lets the browser draw. */
export const SLICE_EVENTS = 5000;

/** The most transitions in a scenario, and so the most that a step looks through to plan its layout and pace. */
export const PREVIEW_EVENTS = 50_000;

/** Counting the waiting messages at every transition would slow the simulator down. */
const COUNT_WAITING_EVERY = 1024;

/** The limit that the cluster has reached, or null. The simulator goes no further than such a state. */
export function limitReachedBy<P extends ProtocolTypes>(cluster: SimulatedCluster<P>): BudgetLimit | null {
  const { transitions, flights } = cluster;
  if (transitions >= SIMULATOR_BUDGET.events) return 'events';
  if (flights.length > SIMULATOR_BUDGET.messages) return 'messages';
  return transitions % COUNT_WAITING_EVERY === 0 && countWaiting(cluster) > SIMULATOR_BUDGET.waiting ? 'waiting' : null;
}

const countWaiting = <P extends ProtocolTypes>({ held, hosts }: SimulatedCluster<P>): number =>
  hosts.reduce((count, { inbox }) => count + inbox.length, held.length);
