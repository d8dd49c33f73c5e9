/** The state at a step, with the queries that captions need. */

import { type Command, entriesBetween, type ServerId, type Term } from '../../engine/cluster-model';
import type { RaftServer } from '../../engine/raft';
import {
  type AnyCluster,
  type AnyProtocolTypes,
  allMessagesInFlight,
  type Flight,
  type Microseconds,
  type ServerHost,
  type SimulatedClient,
  type SimulatedCluster,
  type Transition,
} from '../../engine/sim';
import type { ProtocolServerView, ServerStateLabel, StoredStateView } from '../../engine/trace/frame-types';
import type { ProtocolKit } from '../../engine/trace/protocol-kit';

/** Access to the other groups and runs that are shown at the same time. */
interface SiblingClusters {
  readonly groups: number;
  group(group: number): ClusterAtStep;
  /** The state of another protocol's run that's shown beside this one. */
  of(protocol: string): ClusterAtStep;
}

interface StoredValue extends StoredStateView {
  readonly text: string;
}

export class ClusterAtStep {
  readonly time: Microseconds;
  /** The transition that the step matched, by default the latest one. It's `EMPTY_TRANSITION` if there's none. */
  readonly transition: Transition;
  readonly cluster: SimulatedCluster;
  private readonly kit: ProtocolKit;
  private readonly around: SiblingClusters;

  constructor(
    time: Microseconds,
    transition: Transition,
    cluster: SimulatedCluster,
    kit: ProtocolKit,
    around: SiblingClusters,
  ) {
    this.time = time;
    this.transition = transition;
    this.cluster = cluster;
    this.kit = kit;
    this.around = around;
  }

  get groupCount(): number {
    return this.around.groups;
  }

  /** One of the run's Raft groups at the same time. Groups are numbered from 1. */
  group(group: number): ClusterAtStep {
    return this.around.group(group);
  }

  /** The state of a protocol's run, in an act that shows several side by side. */
  of(protocol: string): ClusterAtStep {
    return this.around.of(protocol);
  }

  // Queries for any protocol.

  view(id: ServerId): ProtocolServerView {
    const cluster = this.cluster as unknown as AnyCluster;
    return this.kit.viewOf(cluster.hosts[id - 1], cluster, this.time);
  }

  /** A key into the protocol's texts that describes a server's state, and the numbers to fill in. */
  stateLabel(id: ServerId): ServerStateLabel {
    return this.view(id).stateLabel;
  }

  /** The servers in one of these states. A server that is not running is in state `crashed` or `paused`. */
  who(...states: readonly string[]): ServerId[] {
    return this.cluster.hosts.flatMap(({ id, status }) =>
      states.includes(status === 'up' ? this.stateLabel(id).state : status) ? [id] : [],
    );
  }

  /** The entries in a server's log, not counting those in its snapshot. */
  storedValues(id: ServerId): readonly StoredValue[] {
    const { log, base, commitIndex, stored } = this.view(id);
    return entriesBetween(log, base + 1, log.index).map((entry) => ({
      text: textOf(entry.command),
      ...(stored?.get(entry) ?? { note: String(entry.term), look: entry.index <= commitIndex ? 'sure' : 'open' }),
    }));
  }

  serversStoring(text: string, look?: StoredStateView['look']): ServerId[] {
    const isIt = (value: StoredValue) => value.text === text && (look === undefined || value.look === look);
    return this.ids.filter((id) => this.storedValues(id).some(isIt));
  }

  get ids(): ServerId[] {
    return this.cluster.hosts.map(({ id }) => id);
  }

  /** The running servers that believe they're the leader, highest term first. */
  get leaders(): ServerId[] {
    return this.ids
      .filter((id) => this.host(id).status === 'up' && this.view(id).role === 'leader')
      .sort((a, b) => this.view(b).term - this.view(a).term);
  }

  get crashed(): ServerId[] {
    return this.ids.filter((id) => this.host(id).status === 'crashed');
  }

  get term(): Term {
    return Math.max(...this.ids.map((id) => this.view(id).term));
  }

  get majority(): number {
    return this.view(1).majority;
  }

  host(id: ServerId): ServerHost {
    return this.cluster.hosts[id - 1];
  }

  // `server` and the queries that use it work only for Raft.

  server(id: ServerId): RaftServer {
    return this.host(id).server;
  }

  get candidates(): ServerId[] {
    return this.ids.filter((id) => this.host(id).status === 'up' && this.server(id).role === 'candidate');
  }

  entries(id: ServerId) {
    const { log } = this.view(id);
    return entriesBetween(log, 1, log.index);
  }

  log(id: ServerId): Term[] {
    return this.entries(id).map(({ term }) => term);
  }

  /** Servers that store an entry with this index and term. */
  holders(index: number, term: Term): ServerId[] {
    return this.ids.filter((id) => this.log(id)[index - 1] === term);
  }

  /** The servers that voted for this one in its current term, according to their own state. */
  voters(id: ServerId): ServerId[] {
    const { currentTerm } = this.server(id);
    return this.ids.filter((other) => {
      const { votedFor, currentTerm: term } = this.server(other);
      return votedFor === id && term === currentTerm;
    });
  }

  /** Messages in transit between servers. */
  flights(type: AnyProtocolTypes['message']['type'], ends: { from?: ServerId; to?: ServerId } = {}): Flight[] {
    return allMessagesInFlight(this.cluster).filter(
      ({ packet }) =>
        packet.type === type &&
        (ends.from === undefined || packet.from === ends.from) &&
        (ends.to === undefined || packet.to === ends.to),
    );
  }

  /** The value in the last reply to a client, or an empty string if there's none. */
  lastReply(client = 1): string {
    return this.cluster.clients[client - 1].recent.at(-1)?.value ?? '';
  }

  value(id: ServerId, key: string): string | null {
    return this.host(id).store.values.get(key) ?? null;
  }

  get client(): SimulatedClient {
    return this.cluster.clients[0];
  }

  /** Whether a partition or an isolation separates the two servers. Cuts of single links don't count. */
  isPartitioned(one: ServerId, other: ServerId): boolean {
    const { groups, isolated } = this.cluster.network;
    return groups[one - 1] !== groups[other - 1] || isolated[one - 1] || isolated[other - 1];
  }
}

function textOf(command: Command): string {
  if (command.type === 'opaque') return command.text;
  if (command.type !== 'client' || command.operation.type !== 'put') return '';
  const { key, value } = command.operation;
  return `${key}=${value}`;
}

/** A placeholder for the time before a run's first transition. */
export const EMPTY_TRANSITION: Transition = {
  seq: 0,
  at: 0,
  kind: 'action',
  cause: 0,
  server: null,
  client: null,
  flight: null,
  action: null,
  rules: [],
  events: [],
  before: null,
  after: null,
};
