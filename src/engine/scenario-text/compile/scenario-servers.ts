/** Resolves the servers that a line names, when the line is carried out. Refuses one that cannot do what is asked. */
import type { ServerId, Term } from '../../cluster-model';
import { mayStartElection } from '../../raft';
import { isLinkCut, type ServerHost } from '../../sim';
import { refuse } from '../scenario-errors';
import type { ServerRef } from '../scenario-types';
import type { RunRecorder } from './run-recorder';

export class ScenarioServers {
  private readonly recorder: RunRecorder;
  private readonly names: readonly string[];

  constructor(recorder: RunRecorder, names: readonly string[]) {
    this.recorder = recorder;
    this.names = names;
  }

  audienceOf(senders: readonly ServerId[], only: readonly ServerRef[] | null): (other: ServerId) => boolean {
    const ids = only === null ? null : [...senders, ...only.map((ref) => (ref === 'leader' ? this.id(ref) : ref))];
    return (other) => ids?.includes(other) ?? true;
  }

  /** Why `other` does not answer `id`; null if it does. */
  silenceOf(id: ServerId, other: ServerId): 'down' | 'paused' | 'cutOff' | null {
    const { status } = this.host(other);
    if (status !== 'up') return status === 'crashed' ? 'down' : 'paused';
    return other !== id && isLinkCut(this.recorder.cluster.network, id, other) ? 'cutOff' : null;
  }

  running(ref: ServerRef): ServerId {
    const id = this.id(ref);
    const { status } = this.host(id);
    return status === 'up' ? id : refuse({ type: status === 'crashed' ? 'down' : 'paused', server: this.name(id) });
  }

  /** A server that may stand for election. */
  standing(ref: ServerRef): ServerId {
    const id = this.running(ref);
    const { server } = this.host(id);
    if (mayStartElection(server)) return id;
    return refuse({
      type: server.options.priorities[id - 1] === 0 ? 'noPriority' : 'notMember',
      server: this.name(id),
    });
  }

  leading(ref: ServerRef): ServerId {
    const id = this.running(ref);
    return this.leads(id) ? id : refuse({ type: 'notLeader', server: this.name(id) });
  }

  /** Where a request to this server ends up: a running follower names the leader that it knows. */
  takerOf(ref: ServerRef): ServerId {
    const { id, status, server } = this.host(this.id(ref));
    return status === 'up' && !this.leads(id) ? (server.leader ?? id) : id;
  }

  currentLeader(): ServerId | null {
    const leaders = this.recorder.cluster.hosts.filter(({ id }) => this.leads(id));
    return leaders.sort((a, b) => b.server.currentTerm - a.server.currentTerm)[0]?.id ?? null;
  }

  id(ref: ServerRef): ServerId {
    if (ref === 'leader') return this.currentLeader() ?? refuse({ type: 'noLeader' });
    return ref <= this.recorder.cluster.hosts.length ? ref : refuse({ type: 'notAdded', server: this.name(ref) });
  }

  /** The hosts that the text names. A scenario with a single server has spare hosts besides. */
  readonly named = (): ServerHost[] => this.recorder.cluster.hosts.slice(0, this.names.length);
  readonly ids = (refs: readonly ServerRef[]): ServerId[] => [...new Set(refs.map((ref) => this.id(ref)))];
  readonly host = (id: ServerId): ServerHost => this.recorder.cluster.hosts[id - 1];
  readonly name = (id: ServerId): string => this.names[id - 1] ?? `S${id}`;
  readonly leads = (id: ServerId): boolean => this.host(id).server.role === 'leader';
  readonly termOf = (id: ServerId): Term => this.host(id).server.currentTerm;
}
