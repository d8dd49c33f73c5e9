/** How proposers, acceptors, and learners act. */

import type { ServerId } from '../../cluster-model';
import { hostClockTime, type Protocol, type ServerHost, type WorldContext } from '../../sim';
import { assertNever } from '../../utils';
import { isRequestObsolete, isSameRequest, NonRaftProtocolBase } from '../client-request-dedup';
import {
  type AcceptedProposal,
  type AcceptedResponse,
  type BallotNumber,
  ballotAbove,
  bootPaxosServer,
  type ChosenProposal,
  chosenValuesFrom,
  formatSlotValue,
  isSameSlotValue,
  lastChosenSlot,
  type PaxosAccept,
  type PaxosCommand,
  type PaxosDisk,
  type PaxosMessage,
  type PaxosPrepare,
  type PaxosRefusal,
  type PaxosServer,
  type PaxosServerSummary,
  type PaxosTypes,
  type PromiseResponse,
  type ProposalInProgress,
  paxosDiskOf,
  proposerOf,
  type SlotValue,
} from './server';

type Node = ServerHost<PaxosTypes>;

export const createPaxos = (world: WorldContext<PaxosTypes>): Protocol<PaxosTypes> => new PaxosProtocol(world);

class PaxosProtocol extends NonRaftProtocolBase<PaxosTypes> implements Protocol<PaxosTypes> {
  receive(host: Node, message: PaxosMessage): void {
    const { server } = host;
    switch (message.type) {
      case 'Prepare':
        this.promise(host, message);
        return;
      case 'Promise':
        this.countPromise(host, message);
        return;
      case 'Accept':
        this.accept(host, message);
        return;
      case 'Accepted':
        this.countAccepted(host, message);
        return;
      case 'Refuse':
        this.giveWay(host, message);
        return;
      case 'Learn':
        this.learnAll(host, message.chosen);
        if (server.early.length > 0) this.ask(host, message.from);
        return;
      case 'Heartbeat':
        if (message.ballot < server.promised) return;
        if (server.phase === 'leading' && message.ballot > server.ballot) this.yieldTo(host, message.ballot);
        this.wait(host);
        if (message.last > lastChosenSlot(server)) this.ask(host, message.from);
        return;
      case 'Ask': {
        const chosen = chosenValuesFrom(server.chosen, message.slot);
        if (chosen.length === 0) return;
        this.world.rule('tellMissing');
        this.world.send({ type: 'Learn', id: 0, from: host.id, to: message.from, chosen });
        return;
      }
      default:
        assertNever(message);
    }
  }

  // Acceptors.

  private promise(host: Node, { ballot, first, from }: PaxosPrepare): void {
    const { server } = host;
    if (ballot < server.promised) {
      this.refuse(host, from, ballot);
      return;
    }
    if (ballot > server.promised) {
      server.promised = ballot;
      this.world.persist();
      this.stopLeading(host);
    }
    this.world.rule('promise');
    const accepted = server.accepted.filter(({ slot }) => slot >= first);
    const chosen = [...chosenValuesFrom(server.chosen, first), ...server.early.filter(({ slot }) => slot >= first)];
    this.world.send({ type: 'Promise', id: 0, from: host.id, to: from, ballot, accepted, chosen });
    if (!this.hasLeader() && server.phase !== 'idle' && ballot > server.ballot) this.tryAgain(host, ballot);
    else this.wait(host);
  }

  private accept(host: Node, { ballot, slot, value, from }: PaxosAccept): void {
    const { server } = host;
    if (ballot < server.promised && !this.isOff('keepPromise')) {
      this.refuse(host, from, ballot);
      return;
    }
    if (ballot > server.promised) {
      server.promised = ballot;
      this.stopLeading(host);
    }
    this.world.rule('accept');
    this.store(host, { ballot, slot, value });
    this.world.send({ type: 'Accepted', id: 0, from: host.id, to: from, ballot, slot });
    this.wait(host);
  }

  private refuse({ id, server }: Node, to: ServerId, ballot: BallotNumber): void {
    this.world.rule('refuse');
    this.world.send({ type: 'Refuse', id: 0, from: id, to, ballot, promised: server.promised });
  }

  /** Accepts a value, unless its slot is already in the `chosen` list. */
  private store({ server }: Node, accepted: AcceptedProposal): void {
    this.world.persist();
    if (accepted.slot <= lastChosenSlot(server)) return;
    const others = server.accepted.filter(({ slot }) => slot !== accepted.slot);
    server.accepted = [...others, accepted].sort((a, b) => a.slot - b.slot);
  }

  // Proposers, phase 1.

  private prepare(host: Node): void {
    const { server, id } = host;
    server.ballot = ballotAbove(Math.max(server.promised, server.ballot), id);
    server.promised = server.ballot;
    server.phase = 'preparing';
    server.promises = [id];
    server.refusals = [];
    server.found = server.accepted;
    server.running = [];
    this.world.rule('prepare');
    this.world.persist();
    const first = lastChosenSlot(server) + 1;
    for (const to of this.others(host)) {
      this.world.send({ type: 'Prepare', id: 0, from: id, to, ballot: server.ballot, first });
    }
    this.world.setTimer('election');
  }

  private countPromise(host: Node, { ballot, from, accepted, chosen }: PromiseResponse): void {
    const { server } = host;
    this.learnAll(host, chosen);
    if (server.phase !== 'preparing' || ballot !== server.ballot || server.promises.includes(from)) return;
    server.promises = [...server.promises, from];
    for (const one of accepted) server.found = withHighest(server.found, one);
    if (!this.isMajority(server.promises.length)) return;
    if (this.hasLeader()) this.lead(host);
    else this.proposeNext(host);
  }

  // Proposers, phase 2.

  private lead(host: Node): void {
    const { server } = host;
    server.phase = 'leading';
    this.world.rule('lead');
    this.world.clearTimer('election');
    this.world.setTimer('heartbeat');
    this.finishFound(host);
    for (const command of server.waiting) this.proposeOwn(host, command);
    this.sendHeartbeats(host);
  }

  /** Proposes again any value that a majority may have accepted, and fills the gaps between them with no-ops. */
  private finishFound(host: Node): void {
    const { server } = host;
    const found = server.found.filter(({ slot }) => slot > lastChosenSlot(server));
    if (found.length === 0) return;
    if (this.isOff('adoptValue')) {
      this.world.rule('ignoreValue');
      return;
    }
    this.world.rule('adoptValue');
    const last = Math.max(...found.map(({ slot }) => slot));
    for (let slot = lastChosenSlot(server) + 1; slot <= last; slot++) {
      if (server.early.some((early) => early.slot === slot)) continue;
      this.propose(host, slot, found.find((one) => one.slot === slot)?.value ?? null);
    }
  }

  /** In the leaderless modes, finishes the values found in phase 1, or else proposes the oldest waiting request. */
  private proposeNext(host: Node): void {
    const { server } = host;
    server.phase = 'proposing';
    this.finishFound(host);
    if (server.running.length > 0) return;
    const [own] = server.waiting;
    if (own === undefined || (this.world.cluster.options.mode === 'one' && server.chosen !== null)) this.rest(host);
    else this.proposeOwn(host, own);
  }

  private proposeOwn(host: Node, command: PaxosCommand): void {
    const { server } = host;
    const running = server.running.flatMap(({ value }) => value ?? []);
    if (running.some((other) => isSameRequest(other, command)) || isRequestObsolete(command, running)) return;
    this.world.rule('proposeOwn');
    const taken = [...server.running, ...server.early].map(({ slot }) => slot);
    this.propose(host, Math.max(lastChosenSlot(server), ...taken) + 1, command);
  }

  private propose(host: Node, slot: number, value: SlotValue): void {
    const { server, id } = host;
    const { ballot } = server;
    // The proposer is also an acceptor, and may have promised a higher ballot since phase 1.
    const accepts = ballot >= server.promised;
    if (accepts) this.store(host, { ballot, slot, value });
    server.running = [...server.running, { slot, value, acceptedBy: accepts ? [id] : [] }];
    for (const to of this.others(host)) {
      this.world.send({ type: 'Accept', id: 0, from: id, to, ballot, slot, value });
    }
  }

  private countAccepted(host: Node, { ballot, slot, from }: AcceptedResponse): void {
    const { server } = host;
    const running = server.running.find((one) => one.slot === slot);
    if (ballot !== server.ballot || running === undefined || running.acceptedBy.includes(from)) return;
    const more: ProposalInProgress = { ...running, acceptedBy: [...running.acceptedBy, from] };
    server.running = server.running.map((one) => (one === running ? more : one));
    if (!this.isMajority(more.acceptedBy.length)) return;
    if (!knows(server, slot)) this.world.rule('choose');
    server.running = server.running.filter((one) => one !== more);
    const chosen = [{ ballot, slot, value: running.value }];
    this.learnAll(host, chosen);
    for (const to of this.others(host)) this.world.send({ type: 'Learn', id: 0, from: host.id, to, chosen });
    if (server.phase === 'proposing' && server.running.length === 0) this.rest(host);
  }

  /** Handles a rejection from an acceptor that has promised a higher ballot. */
  private giveWay(host: Node, { ballot, promised, from }: PaxosRefusal): void {
    const { server } = host;
    if (ballot !== server.ballot || server.phase === 'idle') return;
    if (this.hasLeader()) {
      this.world.rule('stepDown');
      this.stopLeading(host);
      this.waitForOthers(host);
      return;
    }
    server.refusals = [...server.refusals.filter((other) => other !== from), from];
    // Keep waiting as long as the acceptors that haven't rejected the ballot can still form a majority.
    if (this.isMajority(this.world.cluster.hosts.length - server.refusals.length)) return;
    this.tryAgain(host, promised);
  }

  /**
   * Steps down for a leader with a higher ballot. An idle leader sends no Accept, so no acceptor would ever reject it.
   * It promises that ballot, so that it knows where to redirect its clients.
   */
  private yieldTo(host: Node, ballot: BallotNumber): void {
    host.server.promised = ballot;
    this.world.rule('stepDown');
    this.world.persist();
    this.stopLeading(host);
  }

  /** Abandons a ballot that has been preempted and tries again with a higher one. */
  private tryAgain(host: Node, promised: BallotNumber): void {
    const { server } = host;
    this.world.rule('tryAgain');
    server.phase = 'idle';
    server.running = [];
    server.ballot = Math.max(server.ballot, promised);
    // Two proposers that retry immediately can preempt each other forever.
    if (this.isOff('randomWait')) this.prepare(host);
    else this.world.setTimer('election');
  }

  /** Ends the proposal. The next request begins with phase 1. */
  private rest(host: Node): void {
    const { server } = host;
    server.phase = 'idle';
    server.running = [];
    if (server.waiting.length > 0) this.prepare(host);
    else this.waitForOthers(host);
  }

  private stopLeading(host: Node): void {
    const { server } = host;
    if (!this.hasLeader() || server.phase === 'idle') return;
    server.phase = 'idle';
    server.running = [];
    this.world.clearTimer('heartbeat');
    this.world.setTimer('election');
  }

  // Learners.

  private learnAll(host: Node, chosen: readonly ChosenProposal[]): void {
    for (const one of chosen) this.learn(host, one);
    const { server } = host;
    for (;;) {
      const next = server.early.find(({ slot }) => slot === lastChosenSlot(server) + 1);
      if (next === undefined) break;
      server.early = server.early.filter((one) => one !== next);
      this.append(host, next);
    }
    this.waitForOthers(host);
  }

  private learn(host: Node, { ballot, slot, value }: ChosenProposal): void {
    const { server } = host;
    if (knows(server, slot)) return;
    this.world.rule('learn');
    this.world.emit({ type: 'decide', id: String(slot), value: formatSlotValue(value) });
    server.early = [...server.early, { ballot, slot, value }];
  }

  /** Appends the next chosen value to the log and applies it. */
  private append(host: Node, { ballot, slot, value }: ChosenProposal): void {
    const { server } = host;
    server.chosen = { ballot, slot, value, previous: server.chosen };
    server.accepted = server.accepted.filter((one) => one.slot > slot);
    if (value !== null) {
      this.carryOut(server, value, slot);
      server.waiting = server.waiting.filter((command) => !isRequestObsolete(command, [value]));
    }
    if (this.world.cluster.options.mode === 'one') {
      // There is only one slot, so clients that asked for another value are told which one was chosen.
      for (const command of server.waiting) this.reply(host, command, slot, isSameSlotValue(command, value), value);
      server.waiting = [];
      return;
    }
    const asked = server.waiting.find((command) => isSameSlotValue(command, value));
    if (asked === undefined) return;
    server.waiting = server.waiting.filter((command) => command !== asked);
    this.reply(host, asked, slot, true, asked);
  }

  private carryOut(server: PaxosServer, command: PaxosCommand, slot: number): void {
    if (server.done.some((done) => isSameRequest(done, command))) return;
    const { client, serial, oldest, operation } = command;
    server.values = { ...server.values, [operation.key]: operation.value };
    const open = server.done.filter((done) => !isRequestObsolete(done, [command]));
    server.done = [...open, { client, serial, oldest, slot }];
  }

  private ask({ id, server }: Node, to: ServerId): void {
    this.world.rule('askForMissing');
    this.world.send({ type: 'Ask', id: 0, from: id, to, slot: lastChosenSlot(server) + 1 });
  }

  // Clients.

  request(host: Node, command: PaxosCommand): void {
    const { server, id } = host;
    const known = server.done.find((done) => isSameRequest(done, command));
    if (known !== undefined) {
      this.reply(host, command, known.slot, true, command);
      return;
    }
    if (this.world.cluster.options.mode === 'one' && server.chosen !== null) {
      this.reply(host, command, 1, false, server.chosen.value);
      return;
    }
    if (isRequestObsolete(command, server.done)) {
      this.world.rule('movedOn');
      return;
    }
    if (this.hasLeader() && server.phase !== 'leading') {
      this.world.rule('redirect');
      const leader = proposerOf(server.promised);
      this.world.answer(host, command, { type: 'redirect', leader: leader === id || leader === 0 ? null : leader });
      return;
    }
    if (server.waiting.some((waiting) => isSameSlotValue(waiting, command))) return;
    server.waiting = [...server.waiting, command];
    if (server.phase === 'leading') this.proposeOwn(host, command);
    else if (server.phase === 'idle') this.prepare(host);
  }

  private reply(host: Node, command: PaxosCommand, slot: number, ok: boolean, value: SlotValue): void {
    this.world.answer(host, command, { type: 'done', index: slot, value: value?.operation.value ?? null, ok });
  }

  // Timers.

  timeout(host: Node): void {
    const { server } = host;
    if (server.phase !== 'idle') this.world.rule('tooFewAnswered');
    if (this.hasLeader() || this.hasWork(server) || server.phase !== 'idle') this.prepare(host);
  }

  interval(host: Node): void {
    const { server, id } = host;
    if (server.phase !== 'leading') return;
    this.world.rule('heartbeat');
    this.sendHeartbeats(host);
    for (const { slot, value, acceptedBy } of server.running) {
      for (const to of this.others(host).filter((other) => !acceptedBy.includes(other))) {
        this.world.send({ type: 'Accept', id: 0, from: id, to, ballot: server.ballot, slot, value });
      }
    }
    this.world.setTimer('heartbeat');
  }

  private sendHeartbeats(host: Node): void {
    const { server, id } = host;
    const last = lastChosenSlot(server);
    for (const to of this.others(host)) {
      this.world.send({ type: 'Heartbeat', id: 0, from: id, to, ballot: server.ballot, last });
    }
  }

  /**
   * With a leader, the other servers time out if they don't hear from it. In the leaderless modes, an idle server sets
   * its timer only if it has a waiting request or knows of a slot whose chosen value it hasn't learned. When the timer
   * fires, it runs phase 1.
   */
  private waitForOthers(host: Node): void {
    const { server } = host;
    if (server.phase !== 'idle') return;
    if (!this.hasLeader() && !this.hasWork(server)) this.world.clearTimer('election');
    else if (host.electionAt === Number.POSITIVE_INFINITY) this.world.setTimer('election');
  }

  /**
   * Called when another proposer is active. Restarts the timer if this server is idle and has something to wait for.
   */
  private wait(host: Node): void {
    const { server } = host;
    if (server.phase === 'idle' && (this.hasLeader() || this.hasWork(server))) this.world.setTimer('election');
    else this.waitForOthers(host);
  }

  private hasWork(server: PaxosServer): boolean {
    return server.accepted.length > 0 || server.waiting.length > 0 || server.early.length > 0;
  }

  // Crashes and disks.

  begin(host: Node, isRestart: boolean): void {
    if (isRestart && host.server.promised > 0) this.world.rule('restart');
    this.waitForOthers(host);
  }

  restart(host: Node): void {
    host.server = bootPaxosServer(host.id, host.durable, hostClockTime(host, this.world.now));
  }

  durable({ server }: Node): PaxosDisk {
    return paxosDiskOf(server);
  }

  summary({ status, server }: Node): PaxosServerSummary {
    const { phase, ballot, promised, accepted, chosen, promises, running, waiting } = server;
    const counted = { promises, running, waiting };
    return { status, isProposing: phase === 'proposing', phase, ballot, promised, accepted, chosen, counted };
  }

  private hasLeader(): boolean {
    return this.world.cluster.options.mode === null;
  }
}

/** Adds the proposal to the list if its ballot is the highest for its slot. */
function withHighest(found: readonly AcceptedProposal[], one: AcceptedProposal): readonly AcceptedProposal[] {
  const known = found.find(({ slot }) => slot === one.slot);
  if (known === undefined) return [...found, one];
  return known.ballot >= one.ballot ? found : found.map((other) => (other === known ? one : other));
}

/** Whether the server knows which value was chosen for the slot. */
const knows = (server: PaxosServer, slot: number): boolean =>
  slot <= lastChosenSlot(server) || server.early.some((one) => one.slot === slot);
