/**
 * Resolves the servers that a line names at the time it runs, and rejects a server that can't do what the line asks.
 */
import { isMember, type ServerId, type Term } from '../../cluster-model';
import { mayStartElection, priorityOf } from '../../raft';
import { RUN_LIMITS } from '../../share/run-limits';
import { isLinkCut, qualityOfLink, type ServerHost } from '../../sim';
import { directedLinkIndex } from '../../sim/cluster-state';
import { type Absence, refuse, type ScenarioProblem } from '../scenario-errors';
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

  /** Whether `other` is down, paused, or cut off from `id`'s messages. Null if it's none of these. */
  silenceOf(id: ServerId, other: ServerId): 'down' | 'paused' | 'cutOff' | null {
    const { status } = this.host(other);
    if (status !== 'up') return status === 'crashed' ? 'down' : 'paused';
    return other !== id && isLinkCut(this.recorder.cluster.network, id, other) ? 'cutOff' : null;
  }

  /** Whether both servers are running, and a message from one would get to the other. */
  reaches(from: ServerId, to: ServerId): boolean {
    const isLossy = qualityOfLink(this.recorder.cluster.network, from, to).loss >= RUN_LIMITS.million;
    return this.host(from).status === 'up' && !this.silenceOf(from, to) && !this.isHeld(from, to) && !isLossy;
  }

  /** Whether a link holds every message, and not only the late ones. */
  isHeld(from: ServerId, to: ServerId): boolean {
    const { cluster, late } = this.recorder;
    return cluster.network.holds[directedLinkIndex(from, to)] && !late.letsOthersPass({ from, to });
  }

  /** Whether a partition, a cut, or a hold stops messages between two servers in either direction. */
  isBlockedBetween(one: ServerId, other: ServerId): boolean {
    const { groups, cuts } = this.recorder.cluster.network;
    const isBlocked = (from: ServerId, to: ServerId) => cuts[directedLinkIndex(from, to)] || this.isHeld(from, to);
    return groups[one - 1] !== groups[other - 1] || isBlocked(one, other) || isBlocked(other, one);
  }

  /** What keeps `id` from exchanging messages with one of `others`, if anything does. */
  absencesBetween(id: ServerId, others: readonly ServerId[]): readonly Absence[] {
    const silent = others.filter((other) => this.silenceOf(id, other) || this.isBlockedBetween(id, other));
    const isBlocked = silent.some((other) => this.isBlockedBetween(id, other));
    const absences = silent.length === 0 ? [] : this.absencesAmong([...silent, id]);
    return absences.filter(({ type }) => type !== 'cutOff' || isBlocked);
  }

  /**
   * Finds those of these servers that are down or, failing that, paused, isolated, cut off, or removed. Error messages
   * use the result to suggest the line that brings them back.
   */
  absenceAmong(ids: readonly ServerId[]): Absence | null {
    return this.absencesAmong(ids)[0] ?? null;
  }

  private absencesAmong(ids: readonly ServerId[]): readonly Absence[] {
    const { network, hosts } = this.recorder.cluster;
    const states: Record<Absence['type'], (id: ServerId) => boolean> = {
      down: (id) => this.host(id).status === 'crashed',
      paused: (id) => this.host(id).status === 'paused',
      isolated: (id) => network.isolated[id - 1],
      cutOff: (id) => hosts.some((other) => this.isBlockedBetween(id, other.id)),
      removed: (id) => !this.isMember(id),
    };
    return (Object.keys(states) as Absence['type'][]).flatMap((type) => {
      const servers = ids.filter(states[type]).map(this.name);
      return servers.length > 0 ? { type, servers } : [];
    });
  }

  /** Refuses a line that would bring servers back from a state that they aren't in. */
  refuseReturn(ids: readonly ServerId[], ifPresent: ScenarioProblem): never {
    const absence = this.absenceAmong(ids);
    return refuse(absence === null ? ifPresent : { ...absence, isWrongLine: true });
  }

  running(ref: ServerRef): ServerId {
    const id = this.id(ref);
    const absence = this.host(id).status === 'up' ? null : this.absenceAmong([id]);
    return absence === null ? id : refuse(absence);
  }

  /** Resolves a server that must be able to start an election. */
  standing(ref: ServerRef): ServerId {
    const id = this.running(ref);
    const { server } = this.host(id);
    if (mayStartElection(server)) return id;
    return refuse({
      type: priorityOf(server.options, id) === 0 ? 'noPriority' : 'notMember',
      server: this.name(id),
    });
  }

  leading(ref: ServerRef): ServerId {
    const id = this.running(ref);
    if (this.leads(id)) return id;
    const [server, leader] = [this.name(id), this.currentLeader()];
    return refuse(
      leader === null ? { type: 'notLeader', server } : { type: 'otherLeads', server, other: this.name(leader) },
    );
  }

  /**
   * The server that ends up with a request sent to this one, since a running follower redirects to the leader it knows.
   */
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

  /** The hosts that the scenario names, which leaves out the spare hosts of a single-server scenario. */
  readonly named = (): ServerHost[] => this.recorder.cluster.hosts.slice(0, this.names.length);
  readonly ids = (refs: readonly ServerRef[]): ServerId[] => [...new Set(refs.map((ref) => this.id(ref)))];
  readonly host = (id: ServerId): ServerHost => this.recorder.cluster.hosts[id - 1];
  readonly name = (id: ServerId): string => this.names[id - 1] ?? `S${id}`;
  readonly leads = (id: ServerId): boolean => this.host(id).server.role === 'leader';
  readonly isMember = (id: ServerId): boolean =>
    this.host(id) !== undefined && isMember(this.host(this.currentLeader() ?? id).server.configuration, id);
  readonly termOf = (id: ServerId): Term => this.host(id).server.currentTerm;
}
