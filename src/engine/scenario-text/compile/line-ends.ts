/** Detects the event that a line's `until` clause waits for. */

import type { ServerId } from '../../cluster-model';
import { responseSuccessOrNull } from '../../raft';
import { type Flight, isServerToServerPacket, type Packet, type Transition } from '../../sim';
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

  /** The messages that left practically at this instant, and have traveled at most a quarter of their way. */
  justSent(): Flight[] {
    const { cluster, now } = this.recorder;
    return cluster.flights.filter(
      ({ sentAt, arrivesAt }) => now - sentAt <= Math.min(2 * TIE, (arrivesAt - sentAt) / 4),
    );
  }

  /** Whether the condition is already met, so that there's nothing to wait for. */
  holds(until: Until): boolean {
    switch (until.type) {
      case 'commits':
        return this.recorder.cluster.hosts.some(({ server }) => server.commitIndex >= until.index);
      case 'sent':
        return this.justSent().length > 0;
      case 'leads':
        return until.server === null ? this.leaderReachesMajority() : this.servers.leads(this.servers.id(until.server));
      default:
        return false;
    }
  }

  private leaderReachesMajority(): boolean {
    const { servers } = this;
    const leader = servers.currentLeader();
    if (leader === null) return false;
    const { voters } = servers.host(leader).server.configuration;
    const reached = voters.filter((other) => !servers.silenceOf(leader, other) && !servers.silenceOf(other, leader));
    return 2 * reached.length > voters.length;
  }

  /**
   * Returns a test for the transition that ends the line.
   *
   * @param subject the server that the line is about, or null for `go on` and `wait`
   */
  endOf(subject: ServerId | null, until: Until): (transition: Transition) => boolean {
    const awaited = 'server' in until && until.server !== null ? this.servers.id(until.server) : null;
    const isOnAwaited = ({ server }: Transition) => server !== null && (awaited === null || server === awaited);
    switch (until.type) {
      case 'commits':
        return () =>
          subject === null ? this.holds(until) : this.servers.host(subject).server.commitIndex >= until.index;
      case 'leads':
        return ({ rules }) => (awaited === null ? rules.includes('winElection') : this.servers.leads(awaited));
      case 'timesOut':
        return (transition) => transition.kind === 'electionTimeout' && isOnAwaited(transition);
      case 'hears':
        return (transition) => transition.kind === 'deliver' && isOnAwaited(transition);
      case 'clientHears':
        return ({ kind, client }) => kind === 'deliver' && client !== null;
      case 'answers':
        return (transition) => isOnAwaited(transition) && sentIn(transition).some(isAnswer);
      case 'sent':
        return this.newMessagesTest(subject === null);
    }
  }

  /**
   * Returns a test for whether new messages are in flight, and every server whose timer has run out has acted.
   *
   * @param mustDeliverOlder whether to also wait until no earlier message is in flight
   */
  private newMessagesTest(mustDeliverOlder: boolean): () => boolean {
    const { flightCount } = this.recorder.cluster;
    const isNew = ({ key }: Flight) => key > flightCount;
    return () => {
      const { flights, hosts, time } = this.recorder.cluster;
      const isTimeoutDue = hosts.some(({ status, electionAt }) => status === 'up' && electionAt <= time);
      return !isTimeoutDue && flights.some(isNew) && (!mustDeliverOlder || flights.every(isNew));
    };
  }
}

const sentIn = ({ events }: Transition): Packet[] =>
  events.flatMap((event) => (event.type === 'send' ? event.flight.packet : []));

/** Whether a packet is a response, either to a server or to a client. */
export const isAnswer = (packet: Packet): boolean =>
  isServerToServerPacket(packet) ? responseSuccessOrNull(packet) !== null : packet.type === 'ClientResponse';
