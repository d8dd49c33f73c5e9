/** How servers elect a leader, synchronize with its history, and store what it broadcasts. */
import type { ServerId } from '../../cluster-model';
import { hostClockTime, type Packet, type Protocol, type ServerHost, type WorldContext } from '../../sim';
import { isRequestObsolete, isSameRequest, NonRaftProtocolBase } from '../client-request-dedup';
import {
  type AckEpoch,
  appendTransaction,
  bootZabServer,
  epochOf,
  type FollowerInfo,
  formatZxid,
  isBetterVote,
  isSameZabVote,
  lastZxidOf,
  type NewEpoch,
  type NewLeader,
  type ReceivedVote,
  transactionsAfter,
  transactionsUpTo,
  type ZabAck,
  type ZabCommand,
  type ZabDisk,
  type ZabFollowerProgress,
  type ZabMessage,
  type ZabProposal,
  type ZabServer,
  type ZabServerSummary,
  type ZabTransaction,
  type ZabTypes,
  type ZabVote,
  type ZabVoteNotification,
  type Zxid,
  zabDiskOf,
  zxidCounterOf,
  zxidOf,
} from './server';

type Node = ServerHost<ZabTypes>;

export const createZab = (world: WorldContext<ZabTypes>): Protocol<ZabTypes> => new ZabProtocol(world);

class ZabProtocol extends NonRaftProtocolBase<ZabTypes> implements Protocol<ZabTypes> {
  receive(host: Node, message: ZabMessage): void {
    const { server } = host;
    switch (message.type) {
      case 'Notification':
        this.handleNotification(host, message);
        return;
      case 'Request':
        if (server.state === 'leading') this.propose(host, message.command);
        return;
      case 'FollowerInfo':
        if (server.state === 'leading') this.welcome(host, message);
        return;
      case 'AckEpoch':
      case 'Ack': {
        const follower = server.followers.find(({ id }) => id === message.from);
        if (server.state !== 'leading' || follower?.session !== message.session) return;
        if (message.type === 'Ack') this.countAck(host, follower, message);
        else this.countEpoch(host, follower, message);
        return;
      }
      default:
        if (server.state !== 'following' || message.from !== server.vote.leader) return;
        if (message.session !== server.session) return;
        this.world.setTimer('election');
        this.followLeader(host, message);
    }
  }

  /**
   * Whether a proposal has to wait for the leader's history or for an earlier proposal. Followers must handle these in
   * order, but the network can reorder them.
   */
  isEarly({ server }: Node, packet: Packet<ZabTypes>): boolean {
    if (packet.type !== 'Proposal' || server.state !== 'following' || packet.session !== server.session) return false;
    return server.phase === 'synchronization' || packet.after > lastZxidOf(server.history);
  }

  private followLeader(
    host: Node,
    message: Extract<ZabMessage, { type: 'NewEpoch' | 'NewLeader' | 'Proposal' | 'Commit' | 'Ping' }>,
  ): void {
    const { server } = host;
    switch (message.type) {
      case 'NewEpoch':
        this.acceptEpoch(host, message);
        return;
      case 'NewLeader':
        this.takeHistory(host, message);
        return;
      case 'Proposal':
        this.storeProposal(host, message);
        return;
      case 'Commit':
      case 'Ping':
        if (server.phase !== 'broadcast') return;
        if (message.zxid > server.committed) server.committed = message.zxid;
        this.deliver(host);
        if (message.type === 'Ping') this.ack(host);
        return;
    }
  }

  // Looking for a leader.

  private look(host: Node): void {
    const { server } = host;
    server.state = 'looking';
    server.phase = 'election';
    server.round++;
    server.vote = this.ownVote(host);
    server.votes = [];
    server.followers = [];
    server.epoch = 0;
    this.world.rule('look');
    this.world.clearTimer('election');
    this.world.setTimer('heartbeat');
    this.notifyAll(host);
  }

  private ownVote({ id, server }: Node): ZabVote {
    return { leader: id, epoch: server.currentEpoch, zxid: lastZxidOf(server.history) };
  }

  private notifyAll(host: Node): void {
    for (const to of this.others(host)) this.notify(host, to);
  }

  private notify({ id, server }: Node, to: ServerId): void {
    const { state, round, vote } = server;
    this.world.send({ type: 'Notification', id: 0, from: id, to, state, round, ...vote });
  }

  private handleNotification(host: Node, { from, state, round, leader, epoch, zxid }: ZabVoteNotification): void {
    const { server } = host;
    if (server.state !== 'looking') {
      // Tell a server that's still looking who the leader is.
      if (state === 'looking') this.notify(host, from);
      return;
    }
    const ballot: ReceivedVote = { from, state, round, leader, epoch, zxid };
    if (state !== 'looking') {
      this.count(server, ballot);
      this.joinOthers(host, leader);
      return;
    }
    if (round < server.round) {
      this.notify(host, from);
      return;
    }
    if (round > server.round) {
      server.round = round;
      server.votes = server.votes.filter((other) => other.state !== 'looking');
      const own = this.ownVote(host);
      server.vote = this.isBetter(ballot, own) ? { leader, epoch, zxid } : own;
      this.notifyAll(host);
    } else if (this.isBetter(ballot, server.vote)) {
      this.world.rule('betterVote');
      server.vote = { leader, epoch, zxid };
      this.notifyAll(host);
    }
    this.count(server, ballot);
  }

  private count(server: ZabServer, ballot: ReceivedVote): void {
    server.votes = [...server.votes.filter(({ from }) => from !== ballot.from), ballot];
  }

  private isBetter(a: ZabVote, b: ZabVote): boolean {
    return isBetterVote(a, b, !this.isOff('latestHistory'));
  }

  /** Joins a leader that the others already have. */
  private joinOthers(host: Node, leader: ServerId): void {
    const { server } = host;
    const settled = server.votes.filter((vote) => vote.state !== 'looking' && vote.leader === leader);
    const leads = settled.some(({ from, state }) => from === leader && state === 'leading');
    if (!leads || !this.isMajority(settled.length)) return;
    this.world.rule('join');
    const { epoch, zxid } = settled[0];
    server.vote = { leader, epoch, zxid };
    this.follow(host);
  }

  /**
   * Ends the election if a majority agrees with this server's vote, or else sends the vote again. It's called each time
   * the heartbeat timer expires during an election.
   */
  private settle(host: Node): void {
    const { server, id } = host;
    const agreeing = server.votes.filter((ballot) => isSameZabVote(ballot, server));
    if (!this.isMajority(agreeing.length + 1)) {
      this.world.rule('tooFewAgree');
      this.notifyAll(host);
      this.world.setTimer('heartbeat');
    } else if (server.vote.leader === id) {
      this.lead(host);
    } else {
      this.world.rule('follow');
      this.follow(host);
    }
  }

  private follow(host: Node): void {
    const { server } = host;
    server.state = 'following';
    server.phase = 'discovery';
    server.session = this.world.cluster.messageCount + 1;
    server.committed = lastZxidOf(server.delivered);
    this.sendInfo(host);
    this.world.setTimer('election');
    this.world.setTimer('heartbeat');
  }

  private sendInfo({ id, server }: Node): void {
    const { session, acceptedEpoch, vote } = server;
    this.world.send({ type: 'FollowerInfo', id: 0, from: id, to: vote.leader, session, acceptedEpoch });
  }

  // A new epoch.

  private lead(host: Node): void {
    const { server } = host;
    server.state = 'leading';
    server.phase = 'discovery';
    server.ledSince = server.clock;
    server.followers = [];
    server.epoch = 0;
    this.world.rule('elected');
    this.world.setTimer('heartbeat');
  }

  private welcome(host: Node, { from, session, acceptedEpoch }: FollowerInfo): void {
    const { server } = host;
    const known = server.followers.find(({ id }) => id === from);
    if (known !== undefined && known.session > session) return;
    // This follower has accepted a later epoch and can never join the leader's, so the leader starts a new election.
    if (server.epoch > 0 && acceptedEpoch > server.epoch) {
      this.world.rule('laterEpoch');
      this.look(host);
      return;
    }
    if (known?.session !== session) {
      const follower = { id: from, session, acceptedEpoch, last: null, counts: false, acked: null };
      const others = server.followers.filter((other) => other !== known);
      server.followers = [...others, { ...follower, heardAt: server.clock }];
    }
    if (server.epoch > 0) {
      this.sendEpoch(host, from, session);
      return;
    }
    if (!this.isMajority(server.followers.length + 1)) return;
    server.epoch = Math.max(server.acceptedEpoch, ...server.followers.map((each) => each.acceptedEpoch)) + 1;
    server.acceptedEpoch = server.epoch;
    this.world.rule('newEpoch');
    this.world.persist();
    for (const follower of server.followers) this.sendEpoch(host, follower.id, follower.session);
  }

  private sendEpoch({ id, server }: Node, to: ServerId, session: number): void {
    this.world.send({ type: 'NewEpoch', id: 0, from: id, to, session, epoch: server.epoch });
  }

  private acceptEpoch(host: Node, { epoch, from, session }: NewEpoch): void {
    const { server, id } = host;
    if (server.phase === 'broadcast') return;
    if (epoch < server.acceptedEpoch) {
      this.look(host);
      return;
    }
    if (epoch > server.acceptedEpoch) {
      server.acceptedEpoch = epoch;
      server.epochFrom = from;
      this.world.persist();
    }
    this.world.rule('acceptEpoch');
    server.phase = 'synchronization';
    const { currentEpoch, history, epochFrom } = server;
    const counts = epochFrom === from;
    const zxid = lastZxidOf(history);
    this.world.send({ type: 'AckEpoch', id: 0, from: id, to: from, session, epoch, counts, currentEpoch, zxid });
  }

  private countEpoch(host: Node, follower: ZabFollowerProgress, { epoch, counts, currentEpoch, zxid }: AckEpoch): void {
    const { server } = host;
    if (epoch !== server.epoch || follower.last !== null) return;
    const own = { leader: 0, epoch: server.phase === 'discovery' ? server.currentEpoch : epoch };
    if (this.isBetter({ leader: 0, epoch: currentEpoch, zxid }, { ...own, zxid: lastZxidOf(server.history) })) {
      this.world.rule('othersKnowMore');
      this.look(host);
      return;
    }
    this.replace(server, { ...follower, last: zxid, counts, heardAt: server.clock });
    if (server.phase !== 'discovery') {
      this.synchronize(host, follower.id);
      return;
    }
    if (!this.isMajority(server.followers.filter((each) => each.counts).length + 1)) return;
    server.phase = 'synchronization';
    server.currentEpoch = epoch;
    this.world.persist();
    for (const each of server.followers) if (each.last !== null) this.synchronize(host, each.id);
  }

  /**
   * Synchronizes a follower with the leader's history, by truncating its extra transactions and sending the missing
   * ones.
   */
  private synchronize({ id, server }: Node, to: ServerId): void {
    const { session, last } = server.followers.find((each) => each.id === to) as ZabFollowerProgress;
    const common = lastZxidOf(transactionsUpTo(server.history, last ?? 0));
    const history = transactionsAfter(server.history, common).map(({ zxid, command }) => ({ zxid, command }));
    this.world.rule('synchronize');
    this.world.send({
      type: 'NewLeader',
      id: 0,
      from: id,
      to,
      session,
      epoch: server.epoch,
      after: common,
      history,
    });
  }

  private takeHistory(host: Node, { epoch, after: common, history }: NewLeader): void {
    const { server } = host;
    if (server.phase === 'broadcast') {
      this.ack(host);
      return;
    }
    if (server.phase !== 'synchronization' || epoch !== server.acceptedEpoch) return;
    const kept = transactionsUpTo(server.history, common);
    if (lastZxidOf(kept) !== common) {
      this.look(host);
      return;
    }
    const keepsAll = this.isOff('cutExtra');
    if (kept !== server.history) this.world.rule(keepsAll ? 'keepExtra' : 'cutExtra');
    let last = keepsAll ? server.history : kept;
    for (const transaction of history) last = appendTransaction(last, transaction);
    server.history = last;
    server.currentEpoch = epoch;
    server.phase = 'broadcast';
    this.world.rule('takeHistory');
    this.world.persist();
    this.world.clearTimer('heartbeat');
    this.ack(host);
  }

  // Broadcast.

  request(host: Node, command: ZabCommand): void {
    const { server, id } = host;
    if (server.done.some((other) => isSameRequest(other, command))) {
      this.reply(host, command);
      return;
    }
    if (server.state === 'looking' || server.phase !== 'broadcast') {
      this.world.answer(host, command, { type: 'redirect', leader: null });
      return;
    }
    if (!server.waiting.some((waiting) => isSameRequest(waiting, command)))
      server.waiting = [...server.waiting, command];
    if (server.state === 'leading') {
      this.propose(host, command);
      return;
    }
    this.world.rule('passOn');
    this.world.send({ type: 'Request', id: 0, from: id, to: server.vote.leader, command });
  }

  private propose(host: Node, command: ZabCommand): void {
    const { server } = host;
    if (server.phase !== 'broadcast') return;
    const known = [
      ...server.done,
      ...transactionsAfter(server.history, lastZxidOf(server.delivered)).map((open) => open.command),
    ];
    if (known.some((other) => isSameRequest(other, command))) return;
    if (isRequestObsolete(command, known)) {
      this.world.rule('movedOn');
      return;
    }
    const last = lastZxidOf(server.history);
    const counter = epochOf(last) === server.epoch ? zxidCounterOf(last) + 1 : 1;
    server.history = appendTransaction(server.history, { zxid: zxidOf(server.epoch, counter), command });
    this.world.rule('propose');
    this.world.persist();
    for (const follower of server.followers) {
      if (follower.last !== null) this.sendProposal(host, follower, server.history);
    }
    if (this.isOff('needMajority')) this.commit(host);
  }

  private sendProposal(
    { id }: Node,
    { id: to, session }: ZabFollowerProgress,
    { zxid, command, previous }: ZabTransaction,
  ): void {
    this.world.send({ type: 'Proposal', id: 0, from: id, to, session, zxid, command, after: lastZxidOf(previous) });
  }

  private storeProposal(host: Node, { zxid, command }: ZabProposal): void {
    const { server } = host;
    if (server.phase !== 'broadcast') return;
    if (zxid > lastZxidOf(server.history)) {
      server.history = appendTransaction(server.history, { zxid, command });
      this.world.rule('storeProposal');
      this.world.persist();
      this.deliver(host);
    }
    this.ack(host);
  }

  private ack({ id, server }: Node): void {
    const { session, vote, history } = server;
    this.world.send({ type: 'Ack', id: 0, from: id, to: vote.leader, session, zxid: lastZxidOf(history) });
  }

  private countAck(host: Node, follower: ZabFollowerProgress, { zxid }: ZabAck): void {
    const { server, id } = host;
    const isNew = follower.acked === null;
    this.replace(server, { ...follower, acked: Math.max(zxid, follower.acked ?? 0), heardAt: server.clock });
    if (server.phase === 'synchronization') {
      if (!this.isMajority(server.followers.filter(({ acked }) => acked !== null).length + 1)) return;
      server.phase = 'broadcast';
      this.world.rule('activate');
    }
    if (server.phase !== 'broadcast') return;
    this.commit(host);
    if (!isNew) return;
    const { session } = follower;
    const { committed, epoch } = server;
    this.world.send({ type: 'Commit', id: 0, from: id, to: follower.id, session, zxid: committed, epoch });
  }

  /** Commits the transactions that a majority has acknowledged. */
  private commit(host: Node): void {
    const { server, id } = host;
    const acked = [lastZxidOf(server.history), ...this.others(host).map((other) => ackedBy(server, other))];
    acked.sort((a, b) => b - a);
    const common = acked[Math.floor(acked.length / 2)];
    const zxid = this.isOff('needMajority') ? acked[0] : common;
    if (zxid <= server.committed) return;
    server.committed = zxid;
    this.world.rule(zxid > common ? 'commitAlone' : 'commit');
    this.deliver(host);
    for (const { id: to, session, acked: has } of server.followers) {
      if (has !== null) this.world.send({ type: 'Commit', id: 0, from: id, to, session, zxid });
    }
  }

  private deliver(host: Node): void {
    const { server } = host;
    const ready = transactionsAfter(transactionsUpTo(server.history, server.committed), lastZxidOf(server.delivered));
    for (const transaction of ready) {
      const { zxid, command } = transaction;
      const { client, serial, oldest, operation } = command;
      this.world.rule('deliver');
      this.world.emit({ type: 'decide', id: formatZxid(zxid), value: `${operation.key}=${operation.value}` });
      server.delivered = transaction;
      server.values = { ...server.values, [operation.key]: operation.value };
      const open = server.done.filter((done) => !isRequestObsolete(done, [command]));
      server.done = [...open, { client, serial, oldest }];
      const asked = server.waiting.find((waiting) => isSameRequest(waiting, command));
      server.waiting = server.waiting.filter((waiting) => waiting !== asked && !isRequestObsolete(waiting, [command]));
      if (asked !== undefined) this.reply(host, asked);
    }
  }

  private reply(host: Node, command: ZabCommand): void {
    const { value } = command.operation;
    this.world.answer(host, command, { type: 'done', index: host.server.delivered?.index ?? 0, value, ok: true });
  }

  // Timers.

  /** Starts an election, because the leader has been silent for too long. */
  timeout(host: Node): void {
    this.world.rule('leaderSilent');
    this.look(host);
  }

  interval(host: Node): void {
    const { server } = host;
    if (server.state === 'leading') this.keepLeading(host);
    else if (server.state === 'following') this.waitForEpoch(host);
    else if (server.round === 0) this.look(host);
    else this.settle(host);
  }

  private waitForEpoch(host: Node): void {
    if (host.server.phase === 'discovery') this.sendInfo(host);
    this.world.setTimer('heartbeat');
  }

  private keepLeading(host: Node): void {
    const { server, id } = host;
    const patience = this.world.cluster.timing.electionMax;
    const near = server.followers.filter(({ heardAt }) => server.clock - heardAt <= patience);
    if (!this.isMajority(near.length + 1) && server.clock - server.ledSince > patience) {
      this.world.rule('quorumLost');
      this.look(host);
      return;
    }
    this.world.rule('ping');
    for (const follower of server.followers) {
      const { id: to, session, last, acked } = follower;
      if (last === null) {
        if (server.epoch > 0) this.sendEpoch(host, to, session);
      } else if (acked === null) {
        if (server.phase !== 'discovery') this.synchronize(host, to);
      } else {
        for (const missing of transactionsAfter(server.history, acked).slice(0, 20))
          this.sendProposal(host, follower, missing);
        this.world.send({ type: 'Ping', id: 0, from: id, to, session, zxid: server.committed });
      }
    }
    this.world.setTimer('heartbeat');
  }

  // Crashes and disks.

  begin(host: Node, isRestart: boolean): void {
    if (isRestart) this.look(host);
    else this.world.setTimer('heartbeat');
  }

  restart(host: Node): void {
    host.server = bootZabServer(host.id, host.durable, hostClockTime(host, this.world.now));
  }

  durable({ server }: Node): ZabDisk {
    return zabDiskOf(server);
  }

  summary({ status, server }: Node): ZabServerSummary {
    const { state, phase, vote, acceptedEpoch, currentEpoch, history, delivered, followers } = server;
    const leader = state === 'looking' ? null : vote.leader;
    const isElect = state === 'leading' && phase !== 'broadcast';
    const counted = { vote, round: server.round, votes: server.votes, followers };
    return { status, isElect, state, phase, leader, acceptedEpoch, currentEpoch, history, delivered, counted };
  }

  private replace(server: ZabServer, follower: ZabFollowerProgress): void {
    server.followers = server.followers.map((each) => (each.id === follower.id ? follower : each));
  }
}

const ackedBy = ({ followers }: ZabServer, server: ServerId): Zxid =>
  followers.find(({ id }) => id === server)?.acked ?? 0;
