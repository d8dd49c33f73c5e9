/** Runs the listing for one of the engine's transitions, and reports its lines only if the two agree. */
import { cloneServer, type RuleSwitch } from '../raft';
import type { Microseconds, RaftTypes, ServerHost, Transition } from '../sim';
import { clusterAt } from '../trace/trace-operations';
import type { Trace } from '../trace/trace-types';
import { differencesFrom, variablesOf } from './differences';
import { type Extension, extensionBehind, extensionIn } from './extensions';
import { type AnyLine, type ExecutedLine, execute, type ListingEvent, LOST_MEMORY } from './interpreter';
import { listingFor } from './variants';

/** How one server handled one event. */
export interface ListingStep {
  readonly transition: Transition;
  readonly before: ServerHost;
  readonly after: ServerHost;
  /** The lines that ran, in order. Empty if `extension` is set, because the listing then doesn't describe the step. */
  readonly lines: readonly ExecutedLine[];
  readonly extension: Extension | null;
}

/** Whether a server runs any code in this transition. Losing a message or finishing a disk write runs none. */
export const isServerStep = ({
  server,
  kind,
  rules,
}: Pick<Transition, 'server' | 'kind'> & { readonly rules: readonly string[] }): boolean =>
  server !== null &&
  (kind === 'action' ? rules.length > 0 : ['deliver', 'electionTimeout', 'heartbeatTimeout'].includes(kind));

/** @param listing defaults to the listing for the server's options */
export function listingStep(
  transition: Transition,
  before: ServerHost,
  after: ServerHost,
  listing: readonly AnyLine[] = listingFor(before.server.options),
): ListingStep {
  const step = {
    transition,
    before,
    after,
    lines: [],
    extension: extensionIn(transition, before.server, after.server),
  };
  if (step.extension !== null) return step;
  const event = eventOf(transition, after);
  if (event === null) return { ...step, extension: 'other' };
  const { id: me, peers, options } = after.server;
  const variables = event.type === 'restart' ? LOST_MEMORY : variablesOf(before.server);
  const execution = execute(listing, { me, peers, batchMax: options.batchMax }, variables, event);
  const differences = differencesFrom(execution, transition, after);
  if (differences.length === 0) return { ...step, lines: execution.lines };
  return { ...step, extension: extensionBehind(differences, transition, after.server) };
}

function eventOf({ kind, flight, rules }: Transition, { durable }: ServerHost): ListingEvent | null {
  if (kind === 'electionTimeout' || kind === 'heartbeatTimeout') return { type: kind };
  if (rules.includes('restartFromDisk')) return { type: 'restart', disk: durable };
  if (kind !== 'deliver' || flight === null || flight.packet.type === 'ClientResponse') return null;
  return flight.packet.type === 'ClientRequest' ? flight.packet.command : flight.packet;
}

/** Whether the step would have gone differently with these rules turned back on. */
export function needsRule({ transition, before, after, extension }: ListingStep, ...rules: RuleSwitch[]): boolean {
  const { noop, off } = before.server.options;
  const restored = listingFor({ noop, off: off.filter((one) => !rules.includes(one)) });
  return extension === null && listingStep(transition, before, after, restored).extension !== null;
}

const copyOf = (host: ServerHost): ServerHost => ({
  ...host,
  server: cloneServer(host.server),
  outbox: [...host.outbox],
});

/** The steps of all servers with after < at <= upTo. They're simulated on a copy, so `upTo` doesn't extend the trace. */
export function listingStepsBetween(trace: Trace<RaftTypes>, after: Microseconds, upTo: Microseconds): ListingStep[] {
  const cluster = trace.kit.copy(clusterAt(trace, after));
  const steps: ListingStep[] = [];
  let hosts = cluster.hosts.map(copyOf);
  trace.source.advance(cluster, upTo, (transition) => {
    const earlier = hosts;
    const i = (transition.server ?? 0) - 1;
    // Only an action can change several servers at once.
    hosts = cluster.hosts.map((host, k) => (k === i || transition.kind === 'action' ? copyOf(host) : earlier[k]));
    if (isServerStep(transition)) steps.push(listingStep(transition, earlier[i] ?? hosts[i], hosts[i]));
  });
  return steps;
}
