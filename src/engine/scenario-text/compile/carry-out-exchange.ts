/** Carries out the lines that send messages, including their clauses for lost messages and for stopping early. */
import { membersOf, type ServerId } from '../../cluster-model';
import { raftActionRefusalReason } from '../../protocols/raft/action-refusals';
import { cancelsCatchUp, isMembershipChanging, isRuleDisabled } from '../../raft';
import { type Action, isServerToServerPacket, type Microseconds, type Packet } from '../../sim';
import { refuse } from '../scenario-errors';
import type { Exchange, Instruction, Reach, ServerRef } from '../scenario-types';
import { LeaderContact } from './leader-contact';
import { isAnswer, type LineEnds } from './line-ends';
import type { RunRecorder, Watch } from './run-recorder';
import type { ScenarioServers } from './scenario-servers';
import { refuseUnreached } from './unreached-end';
import type { UnsyncedDisks } from './unsynced-disks';

export class ExchangeRunner {
  /**
   * If the latest line ended with `until sent` or `until S2 answers`, the time at which the first of those messages was
   * sent.
   */
  sentSince: Microseconds | null = null;
  /** If the latest line ended with `until sent`, the time at which its messages will be halfway there. */
  halfWay: Microseconds | null = null;
  readonly contact: LeaderContact;
  private readonly recorder: RunRecorder;
  private readonly servers: ScenarioServers;
  private readonly ends: LineEnds;
  private readonly disks: UnsyncedDisks;
  private readonly isExact: boolean;
  /** Which messages the latest exchange loses. It also applies to later lines that continue the exchange. */
  private loses: Watch['loses'];
  /** The leader of the latest request, which may still have to send a heartbeat to finish it. */
  private rest: { readonly id: ServerId; readonly isNeeded: () => boolean } | null = null;

  constructor(recorder: RunRecorder, servers: ScenarioServers, ends: LineEnds, disks: UnsyncedDisks, isExact: boolean) {
    this.recorder = recorder;
    this.servers = servers;
    this.ends = ends;
    this.disks = disks;
    this.isExact = isExact;
    this.contact = new LeaderContact(recorder, servers);
  }

  /** Resets the state of the latest exchange, except what this line continues. */
  beginLine(instruction: Instruction): void {
    this.sentSince = null;
    this.halfWay = null;
    const isOnMessage = instruction.type === 'link' && ['drop', 'duplicate', 'deliver'].includes(instruction.change);
    if (!isOnMessage && !['goOn', 'decide', 'without'].includes(instruction.type)) this.rest = null;
    if (/^(?:wait|elect|copy|heal)/.test(instruction.type)) this.loses = undefined;
    this.contact.beginLine(instruction);
  }

  carryOut(line: Exchange): void {
    const { recorder, servers } = this;
    const added = line.type === 'add' ? line.servers.filter((ref) => ref !== 'leader') : [];
    const members = added.filter(servers.isMember);
    if (members.length > 0) servers.refuseReturn(members, { type: 'isMember', server: servers.name(members[0]) });
    const senders = this.sendersOf(line);
    const place = 'site' in line && { site: line.site };
    while (recorder.cluster.hosts.length < Math.max(...added)) recorder.act({ type: 'addServer', ...place });
    const before = line.type === 'goOn' ? this.loses : undefined;
    const unsent = line.sentTo && this.lossesOf(senders, { ...line, only: line.sentTo, lost: [], heldFor: undefined });
    const own = this.lossesOf(senders, line);
    this.loses = own
      ? (packet) => (unsent?.(packet) ? 'unsent' : own(packet) === true || before?.(packet) || own(packet))
      : before;
    const subject = line.type === 'goOn' ? null : senders[0];
    const last = recorder.isLegacy ? line : this.prepare(line, senders);
    const watch = { loses: this.loses, ...(line.until && { ends: this.ends.endOf(subject, line.until) }) };
    const early = this.disks.endingEarly(watch, (hasOutcome) => hasOutcome || !this.rest?.isNeeded());
    if (!this.start(last, senders, early)) refuseUnreached(this.servers, subject, line.until, null);
    if (line.until?.type === 'answers') this.sentSince = recorder.now;
    if (line.until?.type !== 'sent') return;
    const sent = this.ends.justSent();
    this.sentSince = Math.min(recorder.now, ...sent.map(({ sentAt }) => sentAt));
    // Stop with the messages halfway there, or earlier if one of them would be lost before that.
    const stops = sent.map(({ key, sentAt, arrivesAt, due }) =>
      Math.min(Math.floor((sentAt + arrivesAt) / 2), recorder.lossTimeOf(key) - 1, due - 1),
    );
    if (sent.length > 0) this.halfWay = Math.max(recorder.now, Math.min(...stops));
  }

  /** After `until sent`, advances until the messages are halfway there. */
  goHalfWay(): void {
    const { recorder, halfWay } = this;
    if (halfWay === null) return;
    if (this.isExact && recorder.isLegacy) recorder.runTimers(halfWay, {});
    else recorder.idle(halfWay - recorder.now);
    this.halfWay = null;
  }

  /**
   * Carries out what must happen before the line can end early, such as all writes but the last. Returns the rest of the line.
   */
  private prepare(line: Exchange, senders: readonly ServerId[]): Exchange {
    if (line.type === 'add' || line.type === 'remove') {
      // A membership change needs the leader's no-op to be committed, but `elect` stops before it's replicated.
      const { log, currentTerm, commitIndex, options } = this.servers.host(senders[0]).server;
      const awaitsNoop = log.command.type === 'noop' && log.term === currentTerm && commitIndex < log.index;
      if (awaitsNoop && !isRuleDisabled(options, 'configBeforeNoop')) this.recorder.fire(senders[0], {});
    }
    if (line.type !== 'request' || line.until?.type === 'commits') return line;
    this.start({ ...line, operations: line.operations.slice(0, -1) }, senders, { loses: this.loses });
    return { ...line, operations: line.operations.slice(-1) };
  }

  private sendersOf(line: Exchange): ServerId[] {
    switch (line.type) {
      case 'timeout':
        return this.servers.ids(line.servers).map((id) => this.servers.standing(id));
      case 'heartbeats':
        return [this.servers.leading(line.server)];
      case 'request':
        // A client may send to a server that is not running, because it cannot know that.
        return [this.servers.takerOf(line.server)];
      case 'askVote':
        return [this.servers.running(line.server)];
      case 'retry':
        return [this.servers.id(line.server)];
      case 'goOn':
        return this.recorder.cluster.hosts.filter(({ server }) => server.role !== 'follower').map(({ id }) => id);
      default:
        return [this.servers.leading('leader')];
    }
  }

  /** Returns whether the line ended early. */
  private start(line: Exchange, senders: readonly ServerId[], watch: Watch): boolean {
    const { recorder } = this;
    const [id] = senders;
    const { client = 1 } = line;
    if (line.client && !recorder.cluster.clients[client - 1]) refuse({ type: 'limit', limit: 'clients', most: 1 });
    const isOfClient = line.type === 'request' || line.type === 'retry';
    if (isOfClient && recorder.cluster.clients[client - 1]?.crashed) refuse({ type: 'clientDown' });
    switch (line.type) {
      case 'timeout':
        for (const one of senders)
          if (this.servers.leads(one)) refuse({ type: 'leaderHasNoTimeout', server: this.servers.name(one) });
        this.contact.beforeElection(senders, this.isLeaderGone(), this.isExact);
        for (const server of senders.slice(0, -1)) recorder.act({ type: 'expireTimer', server });
        return this.recorder.fire(senders[senders.length - 1], watch);
      case 'heartbeats':
        return this.recorder.fire(id, watch);
      case 'askVote': {
        const [to] = this.servers.ids(line.only ?? []);
        const { role, peers, options } = this.servers.host(id).server;
        const problem = role === 'leader' ? 'wonAlready' : options.preVote ? 'needsPreVotes' : 'notStanding';
        if (role !== 'candidate') refuse({ type: problem, server: this.servers.name(id) });
        if (!peers.includes(to))
          refuse({ type: to === id ? 'namedTwice' : 'notMember', server: this.servers.name(to) });
        if (recorder.version >= 10) this.contact.beforeElection(senders, false, this.isExact);
        return recorder.act({ type: 'askVote', server: id, to }, watch) || recorder.settle(watch);
      }
      case 'transfer':
        return this.transfer(id, line.server, watch);
      case 'request': {
        const to = line.server === 'leader' ? id : line.server;
        return line.operations.reduce((hasEnded, operation) => {
          const action = { type: 'clientRequest', client, operation, to } as const;
          if (hasEnded && !recorder.isLegacy) this.send(action, line, watch);
          if (hasEnded) return true;
          return this.ask(action, id, line, watch, operation.type !== 'read');
        }, false);
      }
      case 'retry':
        if (!recorder.cluster.clients[client - 1]?.pending.length) refuse({ type: 'nothingToRetry' });
        return this.ask({ type: 'retryRequest', client, to: id }, id, line, watch, true);
      case 'goOn':
        if (line.until !== null && this.ends.holds(line.until)) return true;
        if (recorder.isQuiet && this.rest === null) refuse({ type: 'nothingUnderWay' });
        return recorder.settle(watch) || (!recorder.isLegacy && this.finishRequest(watch));
      default:
        return this.changeMembers(line, id, watch);
    }
  }

  private transfer(id: ServerId, target: ServerRef, watch: Watch): boolean {
    const { recorder, servers } = this;
    const to = servers.standing(target);
    if (to === id) refuse({ type: 'leadsAlready', server: servers.name(id) });
    const action = { type: 'transfer', server: id, to } as const;
    const reason = raftActionRefusalReason(recorder.cluster, action);
    if (reason === 'notVoter') refuse({ type: 'notMember', server: servers.name(to) });
    if (reason !== null) this.refuseDuringChange(id, 'cannotHandOver');
    if (recorder.act(action, watch) || recorder.settle(watch)) return true;
    // If the leader doesn't know yet that the target has its whole log, a heartbeat will tell it.
    return servers.leads(id) && servers.host(id).server.transfer?.sent === false && recorder.fire(id, watch);
  }

  /** Carries out a request to the server `id`. Returns whether the line ended early. */
  private ask(action: Action, id: ServerId, line: Reach, watch: Watch, appends: boolean): boolean {
    const { recorder } = this;
    const hears = this.servers.audienceOf([id], line.only);
    // Earlier lines may have dropped entries, and the leader won't send those servers more until its next heartbeat.
    const isStuck = () => {
      const { sentIndex, peers } = this.servers.host(id).server;
      return peers.some((to) => sentIndex[to] > 0 && hears(to) && this.servers.silenceOf(id, to) === null);
    };
    const wasStuck = isStuck();
    const mayGetStuck = !recorder.isQuiet && !recorder.isLegacy;
    const isNeeded = () => {
      const { status, server } = this.servers.host(id);
      // A single-server cluster also needs a heartbeat to commit.
      const needsHeartbeat = wasStuck || (mayGetStuck && isStuck()) || server.peers.length === 0;
      return needsHeartbeat && appends && this.servers.leads(id) && status === 'up';
    };
    this.rest = { id, isNeeded };
    return this.send(action, line, watch) || this.disks.settleMessages(watch, isNeeded) || this.finishRequest(watch);
  }

  /** Returns whether the line ended early. */
  private finishRequest(watch: Watch): boolean {
    const { rest } = this;
    this.rest = null;
    return rest?.isNeeded() ? this.recorder.fire(rest.id, watch) : false;
  }

  /** Sends the client's request. Returns whether the line ends there. */
  private send(action: Action, { client = 1, lost }: Reach, watch: Watch): boolean {
    const { recorder } = this;
    const hasEnded = recorder.act(action, watch);
    const serial = recorder.cluster.clients[client - 1]?.pending.at(-1)?.serial;
    if (serial === undefined || action.type === 'changeMembers' || recorder.isLegacy) return hasEnded;
    recorder.unanswered = recorder.unanswered.filter((one) => one.client !== client || one.serial !== serial);
    if (lost.includes('answer')) recorder.unanswered.push({ client, serial });
    return hasEnded;
  }

  private changeMembers(line: Exchange & { servers: readonly ServerRef[] }, id: ServerId, watch: Watch): boolean {
    const { recorder } = this;
    const isAdding = line.type === 'add';
    const named = line.servers.map((ref) => (ref === 'leader' ? id : ref));
    const { configuration, catchUp } = this.servers.host(id).server;
    const isNewcomer = (one: ServerId) => catchUp?.newcomers.includes(one);
    if (!isAdding && named.some(isNewcomer)) {
      const cancels = named.every(isNewcomer) && cancelsCatchUp(this.servers.host(id).server, configuration.voters);
      if (!cancels) this.refuseDuringChange(id, 'changePending');
      // Asking for the voters that the leader already has cancels the change.
      const cancel = { type: 'changeMembers', server: id, voters: configuration.voters, joint: false } as const;
      return this.ask(cancel, id, line, watch, false);
    }
    const members = membersOf(configuration);
    const wrong = this.servers.ids(named).find((one) => members.includes(one) === isAdding);
    if (wrong !== undefined) refuse({ type: isAdding ? 'isMember' : 'notMember', server: this.servers.name(wrong) });
    const voters = isAdding
      ? [...members, ...named].sort((a, b) => a - b)
      : members.filter((one) => !named.includes(one));
    const { log, currentTerm, options } = this.servers.host(id).server;
    const jumps = isRuleDisabled(options, 'configJump') && !recorder.isLegacy;
    const action = { type: 'changeMembers', server: id, voters, joint: named.length > 1 && !jumps } as const;
    const reason = raftActionRefusalReason(recorder.cluster, action);
    if (reason === 'lastServer') refuse({ type: 'lastMember' });
    if (reason === 'ownTermFirst' && (options.noop || log.term === currentTerm))
      refuse({ type: 'ownTermUncommitted', server: this.servers.name(id) });
    if (reason === 'ownTermFirst' || reason === 'handingOver') refuse({ type: reason, server: this.servers.name(id) });
    if (reason !== null) this.refuseDuringChange(id, 'changePending');
    if (this.ask(action, id, line, watch, true)) return true;
    const { server } = this.servers.host(id);
    const isCommitted = !isMembershipChanging(server) && `${server.configuration.voters}` === `${voters}`;
    // Like a write, a change that's in the leader's log may stay uncommitted.
    const isAppended = this.servers.leads(id) && server.catchUp === null && isMembershipChanging(server);
    if (isCommitted || isAppended || line.only !== null || line.lost.length > 0 || line.heldFor) return false;
    const absent = server.catchUp?.newcomers.find((one) => this.servers.silenceOf(id, one) !== null);
    return refuse(absent ? { type: 'newcomerAway', server: this.servers.name(absent) } : { type: 'notChanged' });
  }

  private refuseDuringChange(id: ServerId, otherwise: 'changePending' | 'cannotHandOver'): never {
    const { name, host } = this.servers;
    const { catchUp } = host(id).server;
    if (catchUp === null) refuse({ type: otherwise, server: name(id) });
    return refuse({ type: 'catchingUp', server: name(id), newcomers: catchUp.newcomers.map(name) });
  }

  /** Whether there is no leader that reaches a majority, or in a legacy scenario, no leader at all. */
  private isLeaderGone(): boolean {
    return this.recorder.isLegacy
      ? this.servers.currentLeader() === null
      : !this.ends.holds({ type: 'leads', server: null });
  }

  private lossesOf(senders: readonly ServerId[], { type, only, lost, heldFor }: Exchange): Watch['loses'] {
    if (only === null && lost.length === 0 && !heldFor) return undefined;
    const hears = this.servers.audienceOf(senders, only);
    const isAboutAll = type === 'goOn' || this.recorder.isLegacy;
    const isOwn = ({ from, to }: Packet) => isAboutAll || senders.includes(from) || senders.includes(to);
    // Servers that time out together hear each other only if the line names them. Candidates for the same term are
    // exempt, for compatibility, because they only deny each other's votes.
    const areApart =
      this.recorder.version >= 3 && (only?.length === 0 || new Set(senders.map(this.servers.termOf)).size > 1);
    const isNamed = this.servers.audienceOf([], type === 'timeout' && areApart ? only : null);
    const isToRival = (packet: Packet) => senders.includes(packet.to) && !isAnswer(packet) && !isNamed(packet.to);
    const waitsFor = this.servers.audienceOf([], heldFor ?? []);
    const isReleased = this.recorder.late.releasesFromNow();
    return (packet) => {
      if (!isServerToServerPacket(packet))
        return lost.includes('answer') && isAnswer(packet) && (isAboutAll || (type !== 'request' && type !== 'retry'));
      if (!isOwn(packet)) return false;
      const isLost = !hears(packet.to) || isToRival(packet) || (lost.includes('replies') && isAnswer(packet));
      return isLost || (waitsFor(packet.to) && !isReleased(packet) && 'late');
    };
  }
}
