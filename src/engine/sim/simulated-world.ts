/**
 * Moves a cluster through virtual time. Transitions are totally ordered: the earliest due event happens next, at least
 * one microsecond after the previous one, so that each time identifies one state.
 */

import { seededRandomBetween } from '../utils';
import { applyAction } from './apply-action';
import { limitReachedBy } from './budget';
import {
  type ClientAnswer,
  type ClientRequest,
  type ClientResponse,
  directedLinkIndex,
  type Flight,
  hostClockTime,
  isServerToServerPacket,
  type MessageLossReason,
  type Packet,
  type ServerHost,
  type SimulatedClient,
  type SimulatedCluster,
  type TransitionNumber,
} from './cluster-state';
import { popFlight } from './flight-heap';
import { maybeDuplicateFlight, transmitPacket } from './network';
import type { Protocol, ServerTimerKind, WorldContext } from './protocol-interface';
import type { ClientCommandOf, ProtocolActionOf, ProtocolRunOf, ProtocolTypes } from './protocol-types';
import type { RaftTypes } from './raft-types';
import { diskRandomStream, electionRandomStream } from './random-streams';
import type { Microseconds } from './run';
import { handleClientResponse, handleClientTimer } from './simulated-clients';
import { END_OF_HOLD, timerExpiry, timerStopsOf } from './timer-stops';
import type { Transition, TransitionEvent, TransitionKind } from './transition-types';

/** Called after each transition with the current cluster. Returning `false` ends the simulation. */
export type TransitionObserver<P extends ProtocolTypes = RaftTypes> = (
  transition: Transition<P>,
  cluster: SimulatedCluster<P>,
) => unknown;

/** Creates the protocol instance for a simulated world. */
export type ProtocolFactory<P extends ProtocolTypes> = (world: WorldContext<P>) => Protocol<P>;

const NEVER = Number.POSITIVE_INFINITY;
const NONE: never[] = [];

/** How long a hold outlasts the last thing that happens in it, so that the picture can finish showing that. */
const LINGER: Microseconds = 8000;

/**
 * Carries out transitions and their effects, modifying `cluster` in place. A shorter simulation is a prefix of a longer
 * one. If there's no observer, nothing is recorded, which is much faster.
 */
export class SimulatedWorld<P extends ProtocolTypes> implements WorldContext<P> {
  now: Microseconds;
  host: ServerHost<P> | null = null;
  /** Whether the server's durable state has changed and must be written before it sends anything. */
  private dirty = false;
  private stopped = false;
  /** What the current transition reports to the observer. The arrays are only allocated if there is an observer. */
  private rules: P['rule'][] = NONE;
  private events: TransitionEvent<P>[] = NONE;

  readonly cluster: SimulatedCluster<P>;
  readonly run: ProtocolRunOf<P>;
  readonly protocol: Protocol<P>;
  readonly isObserved: boolean;
  private readonly observe: TransitionObserver<P> | null;

  constructor(
    create: ProtocolFactory<P>,
    cluster: SimulatedCluster<P>,
    run: ProtocolRunOf<P>,
    observe: TransitionObserver<P> | null,
  ) {
    this.cluster = cluster;
    this.run = run;
    this.observe = observe;
    this.isObserved = observe !== null;
    this.now = cluster.time;
    this.protocol = create(this);
  }

  /**
   * Carries out all transitions up to and including `until`, but stops early after one that makes `enough` true.
   * Returns whether it stopped for that reason. It also stops at the limits in `SIMULATOR_BUDGET`.
   */
  advance(until: Microseconds, enough: ((cluster: SimulatedCluster<P>) => boolean) | null): boolean {
    const { cluster } = this;
    if (cluster.transitions === 0 && cluster.time === 0) this.setFirstTimers();
    this.updateDueTimes();
    for (;;) {
      const due = this.findNext();
      if (due > until || this.stopped || limitReachedBy(cluster) !== null) return false;
      this.now = due;
      cluster.time = due;
      cluster.transitions++;
      this.carryOut();
      if (this.touched !== null) this.due[this.touched.id - 1] = this.dueAt(this.touched);
      if (enough?.(cluster)) return true;
    }
  }

  nextTime(): Microseconds {
    if (this.cluster.transitions === 0 && this.cluster.time === 0) this.setFirstTimers();
    this.updateDueTimes();
    return this.findNext();
  }

  // Finding the next event.

  private nextKind: 'action' | 'host' | 'flight' | 'client' | 'agenda' = 'action';
  private nextHost: ServerHost<P> | null = null;
  /** When each server next acts on its own. Index 0 is S1. Only an action can change more than one of these times. */
  private due: number[] = [];
  /** The server whose due time the current transition may have changed. Null for an action, which updates them all. */
  private touched: ServerHost<P> | null = null;

  private updateDueTimes(): void {
    const { hosts } = this.cluster;
    for (let i = 0; i < hosts.length; i++) this.due[i] = this.dueAt(hosts[i]);
  }

  private nextClient: SimulatedClient<P> | null = null;

  /** Finds the earliest event. Ties go to actions, then servers, messages and clients, each by number. */
  private findNext(): Microseconds {
    const { cluster, run } = this;
    let due = NEVER;
    for (let i = 0; i < this.due.length; i++) {
      if (this.due[i] < due) {
        due = this.due[i];
        this.nextKind = 'host';
        this.nextHost = cluster.hosts[i];
      }
    }
    if (cluster.flights.length > 0 && cluster.flights[0].due < due) {
      due = cluster.flights[0].due;
      this.nextKind = 'flight';
    }
    for (const client of cluster.clients) {
      if (client.wakeAt < due && cluster.byHand === undefined) {
        due = client.wakeAt;
        this.nextKind = 'client';
        this.nextClient = client;
      }
    }
    if (cluster.byHand === undefined ? cluster.agenda !== undefined : due >= END_OF_HOLD) {
      due = cluster.time + (cluster.byHand === undefined ? 1 : LINGER);
      this.nextKind = 'agenda';
    }
    if (due <= cluster.time) due = cluster.time + 1;
    if (cluster.actionsDone < run.actions.length) {
      const { at } = run.actions[cluster.actionsDone];
      if (at <= due) {
        this.nextKind = 'action';
        return at > cluster.time ? at : cluster.time + 1;
      }
    }
    return due;
  }

  private carryOut(): void {
    this.touched = null;
    switch (this.nextKind) {
      case 'action':
        this.carryOutAction(this.run.actions[this.cluster.actionsDone++].action);
        return;
      case 'agenda': {
        const [next = { type: 'letRun' }, ...rest] = this.cluster.agenda ?? [];
        this.cluster.agenda = rest.length > 0 ? rest : undefined;
        this.carryOutAction(next);
        return;
      }
      case 'host':
        this.touched = this.nextHost as ServerHost<P>;
        this.wakeHost(this.touched);
        return;
      case 'flight':
        this.arrive(popFlight(this.cluster.flights));
        return;
      case 'client':
        this.wake(this.nextClient as SimulatedClient<P>);
        return;
    }
  }

  private carryOutAction(action: ProtocolActionOf<P>): void {
    const host = 'server' in action ? (this.cluster.hosts[action.server - 1] ?? null) : null;
    const before = this.begin(host);
    applyAction(this, action);
    this.finish('action', 0, host, before, null, action, null);
    this.updateDueTimes();
  }

  private wake(client: SimulatedClient<P>): void {
    const before = this.begin(null);
    // A new operation has no cause; a retry is caused by the request that timed out.
    const overdue = client.nextAt > this.now ? client.pending.find(({ retryAt }) => retryAt <= this.now) : undefined;
    const cause = overdue?.cause ?? 0;
    handleClientTimer(this, client);
    this.finish('client', cause, null, before, null, null, client.id);
  }

  /** When the server next acts on its own, or Infinity if it's crashed, is paused, or has nothing to do. */
  private dueAt(host: ServerHost<P>): Microseconds {
    if (host.status !== 'up') return NEVER;
    if (this.waitsForDisk(host)) return host.writeDoneAt;
    const timer = Math.min(host.electionAt, host.heartbeatAt, host.writeDoneAt);
    const next = this.nextWaiting(host);
    if (next < 0) return timer;
    return Math.min(host.inbox[next].due, timer);
  }

  private waitsForDisk(host: ServerHost<P>): boolean {
    return host.writeDoneAt < NEVER && !this.protocol.writesInBackground?.(host);
  }

  /** The index of the first message in the inbox that the protocol is ready for, or -1 if there's none. */
  private nextWaiting(host: ServerHost<P>): number {
    const { inbox } = host;
    // A plain loop avoids allocating a closure on every transition.
    for (let i = 0; i < inbox.length; i++) if (!this.protocol.isEarly?.(host, inbox[i].packet)) return i;
    return -1;
  }

  /**
   * Handles the server's next event. A disk write that's due finishes first. Otherwise it's the waiting message or the
   * timer that became due first, and a message wins a tie.
   */
  private wakeHost(host: ServerHost<P>): void {
    if (host.writeDoneAt <= this.now) {
      this.completeWrite(host);
      return;
    }
    const { inbox, electionAt, heartbeatAt } = host;
    const next = this.nextWaiting(host);
    if (next >= 0 && inbox[next].due <= electionAt && inbox[next].due <= heartbeatAt) {
      this.deliver(host, (next === 0 ? inbox.shift() : inbox.splice(next, 1)[0]) as Flight<P>);
    } else if (electionAt <= heartbeatAt) {
      this.fire(host, 'election');
    } else {
      this.fire(host, 'heartbeat');
    }
  }

  private fire(host: ServerHost<P>, timer: ServerTimerKind): void {
    const before = this.begin(host);
    let cause: TransitionNumber;
    if (timer === 'election') {
      cause = host.electionCause;
      host.electionAt = NEVER;
      this.protocol.timeout(host);
    } else {
      cause = host.heartbeatCause;
      host.heartbeatAt = NEVER;
      this.protocol.interval(host);
    }
    this.finish(timer === 'election' ? 'electionTimeout' : 'heartbeatTimeout', cause, host, before, null, null, null);
  }

  /** Handles a message that arrives or is lost in transit. */
  private arrive(flight: Flight<P>): void {
    const { cluster } = this;
    const { packet } = flight;
    if (flight.dropReason !== null) {
      this.lose(flight, flight.dropReason);
    } else if (packet.type === 'ClientResponse') {
      this.deliverAnswer(flight, packet as ClientResponse);
    } else if (
      isServerToServerPacket(packet) &&
      cluster.network.holds[directedLinkIndex(packet.from, packet.to)] &&
      !flight.forced
    ) {
      cluster.held.push(flight);
      this.wait(flight);
    } else {
      const host = cluster.hosts[packet.to - 1];
      this.touched = host;
      if (host.status === 'crashed') {
        this.lose(flight, 'crashed');
      } else if (host.status === 'paused' || this.waitsForDisk(host) || this.protocol.isEarly?.(host, packet)) {
        host.inbox.push(flight);
        this.wait(flight);
      } else {
        this.deliver(host, flight);
      }
    }
  }

  private deliver(host: ServerHost<P>, flight: Flight<P>): void {
    const before = this.begin(host);
    const { packet } = flight;
    if (packet.type === 'ClientRequest') {
      this.protocol.request(host, (packet as ClientRequest<P>).command);
    } else {
      this.protocol.receive(host, packet as P['message']);
    }
    this.finish('deliver', flight.cause, host, before, flight, null, null);
  }

  private deliverAnswer(flight: Flight<P>, packet: ClientResponse): void {
    const before = this.begin(null);
    const client = this.cluster.clients[packet.to - 1];
    if (client !== undefined) handleClientResponse(this, client, packet);
    this.finish('deliver', flight.cause, null, before, flight, null, packet.to);
  }

  private wait(flight: Flight<P>): void {
    const before = this.begin(null);
    this.finish('wait', flight.cause, null, before, flight, null, null);
  }

  private lose(flight: Flight<P>, reason: MessageLossReason): void {
    const before = this.begin(null);
    this.emit({ type: 'lose', flight, reason });
    this.finish('lose', flight.cause, null, before, flight, null, null);
  }

  // The start and end of each transition.

  private begin(host: ServerHost<P> | null): P['summary'] | null {
    this.host = host;
    if (host !== null) host.server.clock = hostClockTime(host, this.now);
    if (this.observe === null) return null;
    this.rules = [];
    this.events = [];
    return host === null ? null : this.protocol.summary(host);
  }

  private finish(
    kind: TransitionKind,
    cause: TransitionNumber,
    host: ServerHost<P> | null,
    before: P['summary'] | null,
    flight: Flight<P> | null,
    action: ProtocolActionOf<P> | null,
    client: number | null,
  ): void {
    if (this.dirty) this.startWrite();
    this.host = null;
    if (this.observe === null) return;
    const { cluster, rules, events } = this;
    const after = host === null ? null : this.protocol.summary(host);
    const server = host === null ? null : host.id;
    const transition: Transition<P> = {
      seq: cluster.transitions,
      at: this.now,
      kind,
      cause,
      server,
      client,
      flight,
      action,
      rules,
      events,
      before,
      after,
    };
    if (this.observe(transition, cluster) === false) this.stopped = true;
  }

  emit(event: TransitionEvent<P>): void {
    if (this.observe !== null) this.events.push(event);
  }

  // Effects.

  persist(): void {
    this.dirty = true;
  }

  send(message: P['message']): void {
    const host = this.host as ServerHost<P>;
    if (message.from !== host.id) throw new Error(`S${host.id} sends ${message.type} in the name of S${message.from}`);
    message.id = ++this.cluster.messageCount;
    this.sendOrQueue(host, message);
  }

  setTimer(timer: ServerTimerKind, length?: Microseconds): void {
    const host = this.host as ServerHost<P>;
    const { timing, transitions } = this.cluster;
    const timerStops = timerStopsOf(this.cluster, this.run.config.timerStops);
    if (timer === 'heartbeat') {
      host.heartbeatAt = timerExpiry(timerStops, this.now, toTrueTime(length ?? timing.heartbeat, host));
      host.heartbeatSetAt = this.now;
      host.heartbeatCause = transitions;
      return;
    }
    const own = this.cluster.electionTimeouts?.[host.id];
    const wait =
      length ??
      seededRandomBetween(
        this.run.seed,
        electionRandomStream(host.id),
        host.electionDraws++,
        own?.min ?? timing.electionMin,
        own?.max ?? timing.electionMax - 1,
      );
    host.electionAt = timerExpiry(timerStops, this.now, toTrueTime(wait, host));
    host.electionSetAt = this.now;
    host.electionCause = transitions;
  }

  clearTimer(timer: ServerTimerKind): void {
    const host = this.host as ServerHost<P>;
    if (timer === 'heartbeat') host.heartbeatAt = NEVER;
    else host.electionAt = NEVER;
  }

  answer(host: ServerHost<P>, command: ClientCommandOf<P>, answer: ClientAnswer): void {
    const id = ++this.cluster.messageCount;
    const { client: to, serial } = command;
    this.sendOrQueue(host, { type: 'ClientResponse', id, from: host.id, to, serial, answer });
  }

  rule(id: P['rule']): void {
    if (this.observe !== null && !this.rules.includes(id)) this.rules.push(id);
  }

  /** Sends a packet, or queues it until the disk write is done. */
  private sendOrQueue(host: ServerHost<P>, packet: Packet<P>): void {
    if (this.dirty) this.startWrite();
    if (host.writeDoneAt < NEVER && !this.protocol.sendsEarly(host)) host.outbox.push(packet);
    else this.transmit(packet);
  }

  transmit(packet: Packet<P>): void {
    const { cluster, run } = this;
    const between = cluster.byHand?.between;
    if (between && isServerToServerPacket(packet) && !(between.includes(packet.from) && between.includes(packet.to)))
      return;
    const flight = transmitPacket(cluster, run.seed, packet, this.now, cluster.transitions);
    const copy = maybeDuplicateFlight(cluster, run.seed, flight);
    if (this.observe === null) return;
    this.events.push({ type: 'send', flight });
    if (copy !== null) this.events.push({ type: 'duplicate', flight: copy });
  }

  // Disk writes.

  private startWrite(): void {
    this.dirty = false;
    const host = this.host as ServerHost<P>;
    this.rule(this.protocol.writeRule);
    // A change made during a background write reaches the disk along with that write.
    if (host.writeDoneAt < NEVER && this.protocol.writesInBackground?.(host)) {
      this.emit({ type: 'write', doneAt: host.writeDoneAt });
      return;
    }
    const { min, max } = host.disk;
    if (max === 0) {
      this.store(host);
      return;
    }
    const latency = seededRandomBetween(this.run.seed, diskRandomStream(host.id), host.diskDraws++, min, max);
    host.writeDoneAt = this.now + latency;
    host.writeStartedAt = this.now;
    host.writeCause = this.cluster.transitions;
    this.emit({ type: 'write', doneAt: host.writeDoneAt });
  }

  private store(host: ServerHost<P>): void {
    host.durable = this.protocol.durable(host);
    this.emit({ type: 'persist' });
    this.protocol.stored?.(host);
  }

  private completeWrite(host: ServerHost<P>): void {
    const before = this.begin(host);
    host.writeDoneAt = NEVER;
    this.store(host);
    const { outbox } = host;
    if (outbox.length > 0) {
      host.outbox = [];
      for (const packet of outbox) this.transmit(packet);
    }
    this.finish('diskWrite', host.writeCause, host, before, null, null, null);
  }

  private setFirstTimers(): void {
    for (const host of this.cluster.hosts) {
      if (host.electionAt < NEVER || host.status === 'crashed') continue;
      this.host = host;
      this.protocol.begin(host, false);
    }
    this.host = null;
  }
}

/** Converts a duration on the server's own clock to true time. */
function toTrueTime(length: Microseconds, host: Pick<ServerHost, 'clockRate'>): Microseconds {
  return host.clockRate === 1_000_000 ? length : Math.round((length * 1_000_000) / host.clockRate);
}
