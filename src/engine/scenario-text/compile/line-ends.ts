/** Detects the event that `until` waits for, and gives the reason if it never happens. */

import { entryAt, type LogIndex, type ServerId } from '../../cluster-model';
import { responseSuccessOrNull } from '../../raft';
import { type Flight, isServerToServerPacket, type Packet, type Transition } from '../../sim';
import { refuse } from '../scenario-errors';
import type { Until } from '../scenario-types';
import { type RunRecorder, TIE } from './run-recorder';
import type { ScenarioServers } from './scenario-servers';

export class LineEnds {
  private readonly recorder: RunRecorder;
  private readonly servers: ScenarioServers;

  constructor(recorder: RunRecorder, servers: ScenarioServers) {
    this.recorder = recorder;
    this.servers = servers;
  }

  /** The messages that have only just been sent. */
  justSent(): Flight[] {
    const { cluster, now } = this.recorder;
    return cluster.flights.filter(
      ({ sentAt, arrivesAt }) => now - sentAt <= Math.min(2 * TIE, (arrivesAt - sentAt) / 4),
    );
  }

  /** Whether the condition is already met. When it asks for any leader, only one that can reach a majority counts. */
  holds(until: Until): boolean {
    const { hosts } = this.recorder.cluster;
    if (until.type === 'commits') return hosts.some(({ server }) => server.commitIndex >= until.index);
    if (until.type === 'sent') return this.justSent().length > 0;
    if (until.type !== 'leads') return false;
    if (until.server !== null) return this.servers.leads(this.servers.id(until.server));
    const id = this.servers.currentLeader();
    const voters = id === null ? [] : this.servers.host(id).server.configuration.voters;
    const reached = voters.filter(
      (other) => id !== null && !this.servers.silenceOf(id, other) && !this.servers.silenceOf(other, id),
    );
    return 2 * reached.length > voters.length;
  }

  /**
   * Returns a test for the transition that ends the line. `id` is the server that the line is about, or null for any.
   */
  endOf(id: ServerId | null, until: Until): (transition: Transition) => boolean {
    const who = 'server' in until && until.server !== null ? this.servers.id(until.server) : null;
    const isOfIt = ({ server }: Transition) => server !== null && (who === null || server === who);
    const { flightCount } = this.recorder.cluster;
    switch (until.type) {
      case 'commits':
        return () => (id === null ? this.holds(until) : this.servers.host(id).server.commitIndex >= until.index);
      case 'leads':
        return ({ rules }) => (who === null ? rules.includes('winElection') : this.servers.leads(who));
      case 'timesOut':
        return (transition) => transition.kind === 'electionTimeout' && isOfIt(transition);
      case 'hears':
        return (transition) => transition.kind === 'deliver' && isOfIt(transition);
      case 'clientHears':
        return ({ kind, client }) => kind === 'deliver' && client !== null;
      case 'answers':
        return (transition) => isOfIt(transition) && sentIn(transition).some(isAnswer);
      case 'sent':
        return () => {
          const { flights, hosts } = this.recorder.cluster;
          const isNew = ({ key }: Flight) => key > flightCount;
          const isDue = hosts.some(
            ({ status, electionAt }) => status === 'up' && electionAt <= this.recorder.cluster.time,
          );
          // A line that only continues the run must first deliver all the messages that were already in flight.
          return !isDue && flights.some(isNew) && (id !== null || flights.every(isNew));
        };
    }
  }

  /** Refuses a wait for an election or a timeout if a working leader is the reason that it never came. */
  private refuseOutlasted(until: Until): void {
    if (until.type !== 'leads' && until.type !== 'timesOut') return;
    const { servers } = this;
    const id = until.server === null ? null : servers.standing(until.server);
    const leader = servers.currentLeader();
    if (id !== null && servers.leads(id)) refuse({ type: 'leaderHasNoTimeout', server: servers.name(id) });
    if (leader === null || (id === null ? until.type === 'leads' : servers.silenceOf(id, leader))) return;
    const server = id ?? servers.named().find((host) => host.id !== leader && host.status === 'up')?.id;
    const type = until.type === 'timesOut' ? 'heartbeats' : 'otherWins';
    if (server !== undefined) refuse({ type, server: servers.name(server), other: servers.name(leader) });
  }

  refuseUnreached(id: ServerId | null, until: Until | null, seconds: number | null): void {
    if (until === null) return;
    if (seconds !== null) this.refuseOutlasted(until);
    if (until.type === 'commits') {
      const leader = id ?? this.servers.currentLeader() ?? refuse({ type: 'neverCommits', index: until.index });
      this.refuseUncommitted(leader, until.index);
    }
    const named = 'server' in until && until.server !== null ? this.servers.id(until.server) : null;
    const own = named === null ? null : this.servers.absenceAmong([named]);
    const others = this.servers.named().flatMap((host) => (host.id === named ? [] : host.id));
    // Waiting for one server to hear something depends only on that server and the sender.
    const suspects = named === null || until.type === 'leads' ? others : [id ?? this.servers.currentLeader() ?? named];
    const server = named === null ? null : this.servers.name(named);
    refuse({ type: 'never', what: until.type, server, seconds, absence: own ?? this.servers.absenceAmong(suspects) });
  }

  private refuseUncommitted(id: ServerId, index: LogIndex): never {
    const { log, currentTerm } = this.servers.host(id).server;
    const server = this.servers.name(id);
    const entry = entryAt(log, index) ?? refuse({ type: 'noSuchEntry', server, index });
    const isOld = this.servers.leads(id) && log.term < currentTerm;
    return refuse(isOld ? { type: 'oldTermEntry', server, index, term: entry.term } : { type: 'neverCommits', index });
  }
}

const sentIn = ({ events }: Transition): Packet[] =>
  events.flatMap((event) => (event.type === 'send' ? event.flight.packet : []));

/** Whether a packet is a response, either to a server or to a client. */
export const isAnswer = (packet: Packet): boolean =>
  isServerToServerPacket(packet) ? responseSuccessOrNull(packet) !== null : packet.type === 'ClientResponse';
