/** Turns an instruction into actions on the real engine, or refuses it with Raft's reason. */
import { isMember, membersOf, type ServerId, type Term, termAt } from '../cluster-model';
import { raftActionRefusalReason } from '../protocols/raft/action-refusals';
import { isCandidateUpToDate, isMembershipChanging, isRuleDisabled } from '../raft';
import {
  type Action,
  isServerToServerPacket,
  MILLISECOND,
  type Microseconds,
  type Packet,
  SECOND,
  type Transition,
} from '../sim';
import { carryOutTiming } from './carry-out-timing';
import { isAnswer, LineEnds } from './line-ends';
import { type RunRecorder, TIE, type Watch } from './run-recorder';
import { refuse, SCENARIO_LIMITS } from './scenario-errors';
import { ScenarioServers } from './scenario-servers';
import type { Exchange, Instruction, Reach, ReadingNote, ScenarioView, ServerRef, Until } from './scenario-types';
import { type NonVoter, voteObstacles } from './vote-obstacles';

/** Between two lines, so that each can be seen by itself. */
const GAP = 8 * MILLISECOND;

/** A candidate learns the latest term in one election and wins the next. A stale leader must first be deposed. */
const ELECTION_TRIES = 4;

type Of<T extends Instruction['type']> = Instruction & { readonly type: T };

/** Whether the lines after `until sent` count their time from the sending. Other lines find the messages half way. */
export function startsFromSending(later: readonly Instruction[], isExact: boolean): boolean {
  const next = later.find((line) => 'lost' in line || /^(?:wait|elect|copy)/.test(line.type));
  return next !== undefined && (isExact ? !['goOn', 'elect', 'copy'].includes(next.type) : next.type === 'wait');
}

export class InstructionRunner {
  /** If the latest line has ended on purpose with messages under way: when the first of them left. */
  sentSince: Microseconds | null = null;
  /** If it has ended with `until sent`: when those messages will be half way. */
  halfWay: Microseconds | null = null;
  readonly notes: Omit<ReadingNote, 'line'>[] = [];
  private readonly recorder: RunRecorder;
  private readonly servers: ScenarioServers;
  private readonly ends: LineEnds;
  /** The text gives its times in milliseconds, so none passes between its lines. */
  private readonly isExact: boolean;
  /** What the latest exchange loses. That holds while it goes on. */
  private loses: Watch['loses'];
  /** The rest of a request that has ended early, for `go on`. Returns whether that ends early, too. */
  private rest: ((watch: Watch) => boolean) | null = null;

  constructor(recorder: RunRecorder, names: readonly string[], isExact = false) {
    this.recorder = recorder;
    this.servers = new ScenarioServers(recorder, names);
    this.ends = new LineEnds(recorder, this.servers);
    this.isExact = isExact;
  }

  carryOut(instruction: Instruction): void {
    const { recorder } = this;
    if (!instruction.type.startsWith('wait') && !this.isExact && recorder.isQuiet) recorder.idle(GAP);
    this.sentSince = null;
    this.halfWay = null;
    if (instruction.type !== 'goOn') this.rest = null;
    if (/^(?:wait|elect|copy|heal)/.test(instruction.type)) this.loses = undefined;
    if ('lost' in instruction) {
      this.exchange(instruction);
      return;
    }
    switch (instruction.type) {
      case 'elect':
        this.elect(instruction);
        return;
      case 'copy':
        this.copy(instruction);
        return;
      case 'cut':
        this.cut(instruction);
        return;
      case 'cutOneWay':
      case 'cutBetween':
        this.cutLinks(instruction.from, instruction.to);
        if (instruction.type === 'cutBetween') this.cutLinks(instruction.to, instruction.from);
        return;
      case 'heal':
        recorder.endLosses();
        recorder.act({ type: 'heal' });
        return;
      case 'delay':
      case 'electionTimeout':
      case 'heartbeatInterval':
        carryOutTiming(instruction, recorder, this.servers);
        return;
      case 'wait':
        if (this.isExact) recorder.runTimers(recorder.now + instruction.duration + TIE, {});
        else recorder.wait(instruction.duration);
        return;
      case 'waitUntilTime':
        this.waitUntilTime(instruction.time);
        return;
      case 'waitUntil':
        this.waitUntil(instruction.until);
        return;
      default:
        for (const id of this.servers.ids(instruction.servers)) this.changeStatus(instruction.type, id);
    }
  }

  /** After `until sent`, lets the messages get half way. */
  goHalfWay(): void {
    const { recorder, halfWay } = this;
    if (halfWay === null) return;
    if (this.isExact && recorder.isLegacy) recorder.runTimers(halfWay, {});
    else recorder.idle(halfWay - recorder.now);
    this.halfWay = null;
  }

  /** Makes these servers candidates, whose requests are on their way. */
  nominate(ids: readonly ServerId[]): void {
    if (ids.length === 0) return;
    this.withoutPreVote(() => {
      for (const server of ids) this.recorder.act({ type: 'expireTimer', server });
      this.recorder.settle({}, this.recorder.now + ids.length);
    });
  }

  /** The view with the servers that it means now. */
  resolve({ focus, ...view }: ScenarioView<ServerRef>): ScenarioView {
    const servers =
      focus?.servers.flatMap((ref) => (ref === 'leader' ? (this.servers.currentLeader() ?? []) : ref)) ?? [];
    const isEmpty = focus === null || (servers.length === 0 && !focus.client);
    return { ...view, focus: isEmpty ? null : { servers: [...new Set(servers)], client: focus.client } };
  }

  private waitUntilTime(time: Microseconds): void {
    const { recorder } = this;
    if (recorder.now > time + TIE) refuse({ type: 'timePassed', ms: Math.ceil((recorder.now - TIE) / MILLISECOND) });
    recorder.runTimers(time + TIE, {});
  }

  private waitUntil(until: Until): void {
    const { recorder } = this;
    if (this.ends.holds(until)) return;
    const { now, cluster } = recorder;
    const most = cluster.transitions + SCENARIO_LIMITS.events / 2;
    const happens = this.ends.endOf(null, until);
    let hasHappened = false;
    const ends = (transition: Transition) => {
      hasHappened = happens(transition);
      return hasHappened || transition.seq > most;
    };
    recorder.runTimers(now + SCENARIO_LIMITS.wait * SECOND, { ends });
    if (!hasHappened) this.ends.refuseUnreached(null, until, Math.max(1, Math.round((recorder.now - now) / SECOND)));
  }

  private changeStatus(wanted: Of<'crash' | 'restart' | 'pause' | 'resume' | 'snapshot'>['type'], id: ServerId): void {
    const { status } = this.servers.host(id);
    const server = this.servers.name(id);
    // Chinese has one word for both.
    const type = wanted === 'resume' && status === 'crashed' ? 'restart' : wanted;
    if (type === 'crash' && status === 'crashed') refuse({ type: 'down', server });
    if (type === 'restart' && status !== 'crashed') refuse({ type: 'running', server });
    if (type === 'resume' && status !== 'paused') refuse({ type: 'notPaused', server });
    if (type === 'pause' || type === 'snapshot') this.servers.running(id);
    const action = { type: type === 'snapshot' ? 'compact' : type, server: id } as const;
    if (type === 'snapshot' && raftActionRefusalReason(this.recorder.cluster, { ...action, type: 'compact' })) {
      refuse({ type: 'nothingApplied', server });
    }
    this.recorder.act(action);
  }

  private cut(instruction: Of<'cut'>): void {
    const groups = instruction.groups.map((group) => this.servers.ids(group).sort((a, b) => a - b));
    const twice = groups.flat().find((id, i, all) => all.indexOf(id) < i);
    if (twice !== undefined) refuse({ type: 'namedTwice', server: this.servers.name(twice) });
    const { network, hosts } = this.recorder.cluster;
    const before = network.groups;
    const unnamed = hosts.map(({ id }) => id).filter((id) => !groups.flat().includes(id));
    if (groups.length > 1 ? unnamed.length > 0 : unnamed.length === 1) {
      this.notes.push({ type: 'cutsUnnamed', text: unnamed.map(this.servers.name).join(', ') });
    }
    if ([...groups, unnamed].some((group) => new Set(group.map((id) => before[id - 1])).size > 1)) {
      this.notes.push({ type: 'endsCut', text: '' });
    }
    this.recorder.act({ type: 'partition', groups });
  }

  private cutLinks(senders: readonly ServerRef[], receivers: readonly ServerRef[]): void {
    for (const from of this.servers.ids(senders)) {
      for (const to of this.servers.ids(receivers)) {
        if (from === to) refuse({ type: 'namedTwice', server: this.servers.name(to) });
        this.recorder.act({ type: 'cut', from, to });
      }
    }
  }

  private exchange(line: Exchange): void {
    const { recorder } = this;
    const senders = this.sendersOf(line);
    const highest = line.type === 'add' ? Math.max(...line.servers.filter((ref) => ref !== 'leader')) : 0;
    while (recorder.cluster.hosts.length < highest) recorder.act({ type: 'addServer' });
    const before = line.type === 'goOn' ? this.loses : undefined;
    const own = this.lossesOf(senders, line);
    this.loses = before && own ? (packet) => before(packet) || own(packet) : (before ?? own);
    const subject = line.type === 'goOn' ? null : senders[0];
    const last = recorder.isLegacy ? line : this.prepare(line, senders);
    const watch = { loses: this.loses, ...(line.until && { ends: this.ends.endOf(subject, line.until) }) };
    if (!this.start(last, senders, watch)) this.ends.refuseUnreached(subject, line.until, null);
    if (line.until?.type === 'answers') this.sentSince = recorder.now;
    if (line.until?.type !== 'sent') return;
    const sent = this.ends.justSent();
    this.sentSince = Math.min(recorder.now, ...sent.map(({ sentAt }) => sentAt));
    // Half way, but before any of them is lost.
    const stops = sent.map(({ key, sentAt, arrivesAt, due }) =>
      Math.min(Math.floor((sentAt + arrivesAt) / 2), recorder.lossTimeOf(key) - 1, due - 1),
    );
    if (sent.length > 0) this.halfWay = Math.max(recorder.now, Math.min(...stops));
  }

  /** Does what comes before the part of a line that its `until` is about, and returns that part. */
  private prepare(line: Exchange, senders: readonly ServerId[]): Exchange {
    if (line.type === 'add' || line.type === 'remove') {
      // `elect` stops before the no-op is copied.
      const { log, currentTerm, commitIndex, options } = this.servers.host(senders[0]).server;
      const awaitsNoop = log.command.type === 'noop' && log.term === currentTerm && commitIndex < log.index;
      if (awaitsNoop && !isRuleDisabled(options, 'configBeforeNoop')) this.fire(senders[0], {});
    }
    if (line.type !== 'request' || line.until === null || line.until.type === 'commits') return line;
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
        // A client cannot tell that a server is not running.
        return [
          this.servers.host(this.servers.id(line.server)).status === 'up'
            ? this.servers.leading(line.server)
            : this.servers.id(line.server),
        ];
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
    switch (line.type) {
      case 'timeout':
        for (const one of senders)
          if (this.servers.leads(one)) refuse({ type: 'leaderHasNoTimeout', server: this.servers.name(one) });
        if (this.isLeaderGone()) this.forgetLeader();
        for (const server of senders.slice(0, -1)) recorder.act({ type: 'expireTimer', server });
        return this.fire(senders[senders.length - 1], watch);
      case 'heartbeats':
        return this.fire(id, watch);
      case 'request':
        return line.operations.reduce((hasEnded, operation) => {
          const action = { type: 'clientRequest', client, operation, to: id } as const;
          if (hasEnded && !recorder.isLegacy) this.send(action, line, watch);
          if (hasEnded) return true;
          if (this.servers.host(id).status === 'up') this.servers.leading(id);
          return this.ask(action, id, line, watch, operation.type !== 'read');
        }, false);
      case 'retry':
        if (!recorder.cluster.clients[client - 1]?.pending.length) refuse({ type: 'nothingToRetry' });
        return this.ask({ type: 'retryRequest', client, to: id }, id, line, watch, true);
      case 'goOn':
        if (line.until !== null && this.ends.holds(line.until)) return true;
        if (recorder.isQuiet && this.rest === null) refuse({ type: 'nothingUnderWay' });
        return recorder.settle(watch) || (!recorder.isLegacy && (this.rest?.(watch) ?? false));
      default:
        return this.changeMembers(line, id, watch);
    }
  }

  /** Carries out a request to the server `id`. Returns whether the line ended early. */
  private ask(action: Action, id: ServerId, line: Reach, watch: Watch, appends: boolean): boolean {
    const { recorder } = this;
    const hears = this.servers.audienceOf([id], line.only);
    // Earlier lines may have lost entries on their way. Until its next heartbeat, the leader sends those servers no more.
    const isStuck = () => {
      const { sentIndex, peers } = this.servers.host(id).server;
      return peers.some((to) => sentIndex[to] > 0 && hears(to) && this.servers.silenceOf(id, to) === null);
    };
    const wasStuck = isStuck();
    const mayGetStuck = !recorder.isQuiet && !recorder.isLegacy;
    const rest = (later: Watch) => {
      this.rest = null;
      const { status, server } = this.servers.host(id);
      // A single server commits with its next heartbeat, too.
      const needsHeartbeat = wasStuck || (mayGetStuck && isStuck()) || server.peers.length === 0;
      return needsHeartbeat && appends && this.servers.leads(id) && status === 'up' && this.fire(id, later);
    };
    this.rest = rest;
    return this.send(action, line, watch) || recorder.settle(watch) || rest(watch);
  }

  /** Returns whether the line ends with the sending. */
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
    const members = membersOf(this.servers.host(id).server.configuration);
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
    if (reason !== null)
      refuse({ type: reason === 'ownTermFirst' ? reason : 'changePending', server: this.servers.name(id) });
    if (this.ask(action, id, line, watch, true)) return true;
    const { server } = this.servers.host(id);
    const isCommitted = !isMembershipChanging(server) && `${server.configuration.voters}` === `${voters}`;
    if (!isCommitted && line.only === null && line.lost.length === 0) refuse({ type: 'notChanged' });
    return false;
  }

  private elect({ server, by, term }: Of<'elect'>): void {
    const id = this.servers.standing(server);
    const hears = this.servers.audienceOf([id], by);
    const watch: Watch = {
      loses: (packet) => isServerToServerPacket(packet) && !hears(packet.to),
      // The new leader's first heartbeats arrive, but nothing that would begin to repair a log.
      losesUnasked: (packet) =>
        (packet.type === 'AppendEntries' &&
          packet.entries.length > 0 &&
          packet.term >= this.servers.termOf(packet.to)) ||
        (packet.type === 'AppendEntriesResponse' && !packet.success && packet.term === this.servers.termOf(id)),
    };
    this.recorder.settle(watch);
    this.forgetLeader();
    if (term !== null) this.raiseTerm(id, term, hears);
    for (let tries = term === null ? ELECTION_TRIES : 1; tries > 0; tries--) {
      this.fire(id, watch);
      if (this.servers.leads(id)) return;
    }
    const obstacles = voteObstacles(this.servers.host(id).server.log, this.nonVoters(id, hears));
    refuse({ type: 'cannotWin', server: this.servers.name(id), obstacles });
  }

  /** Times out unheard until its next election is for `term`. */
  private raiseTerm(id: ServerId, term: Term, hears: (id: ServerId) => boolean): void {
    const { recorder } = this;
    if (this.servers.leads(id))
      refuse({ type: 'stillLeads', server: this.servers.name(id), term: this.servers.termOf(id) });
    const ahead = recorder.cluster.hosts.find(
      ({ id: other, server }) =>
        (other === id ? server.currentTerm >= term : server.currentTerm > term) &&
        hears(other) &&
        this.servers.silenceOf(id, other) === null,
    );
    if (ahead)
      refuse({ type: 'termPassed', server: this.servers.name(ahead.id), term, later: this.servers.termOf(ahead.id) });
    if (this.servers.termOf(id) === term - 1) return;
    this.withoutPreVote(() => {
      recorder.act({ type: 'isolate', server: id });
      for (let left = term - 1 - this.servers.termOf(id); left > 0; left--) this.fire(id, {});
      recorder.act({ type: 'rejoin', server: id });
    });
  }

  /** Pre-votes are there to keep a server from raising its term unasked. */
  private withoutPreVote(work: () => void): void {
    const { recorder } = this;
    const { options } = recorder.cluster;
    if (options.preVote) recorder.act({ type: 'setOptions', options: { ...options, preVote: false } });
    work();
    if (options.preVote) recorder.act({ type: 'setOptions', options });
  }

  private nonVoters(id: ServerId, hears: (id: ServerId) => boolean): NonVoter[] {
    const { log, configuration } = this.servers.host(id).server;
    const { term: lastLogTerm, index: lastLogIndex } = log;
    return this.recorder.cluster.hosts.flatMap(({ id: other, server }): NonVoter[] => {
      if (!isMember(configuration, other)) return [];
      const name = this.servers.name(other);
      const silence = hears(other) ? this.servers.silenceOf(id, other) : 'notAsked';
      if (silence !== null) return [{ name, cause: silence }];
      return isCandidateUpToDate(server, { lastLogTerm, lastLogIndex }) ? [] : [{ name, cause: server.log }];
    });
  }

  private copy({ server, to, upTo }: Of<'copy'>): void {
    const { recorder } = this;
    const id = this.servers.leading(server);
    const { log } = this.servers.host(id).server;
    const last = upTo ?? log.index;
    if (last > log.index) refuse({ type: 'noSuchEntry', server: this.servers.name(id), index: last });
    const followers = this.servers.ids(to).filter((other) => other !== id);
    for (const other of followers) {
      this.servers.running(other);
      if (this.servers.silenceOf(id, other))
        refuse({ type: 'cutOff', server: this.servers.name(id), other: this.servers.name(other) });
    }
    const hasEnough = (other: ServerId) => termAt(this.servers.host(other).server.log, last) === termAt(log, last);
    const watch: Watch = {
      loses: (packet) => isServerToServerPacket(packet) && packet.to !== id && !followers.includes(packet.to),
      losesUnasked: (packet) =>
        packet.type === 'AppendEntries' && packet.entries.some(({ index }) => index > last) && hasEnough(packet.to),
    };
    const { options } = recorder.cluster;
    // One entry a message, so that the copy can stop at any.
    if (last < log.index) recorder.act({ type: 'setOptions', options: { ...options, batchMax: 1 } });
    this.fire(id, watch);
    if (last < log.index) recorder.act({ type: 'setOptions', options });
    const lacking = followers.find((other) => !hasEnough(other));
    if (lacking === undefined) return;
    if (!this.servers.leads(id))
      refuse({ type: 'deposed', server: this.servers.name(id), term: this.servers.termOf(id) });
    refuse({ type: 'notCopied', server: this.servers.name(id), other: this.servers.name(lacking) });
  }

  /** Lets the server's timer expire, and all follow from it. Returns whether the line ended early. */
  private fire(id: ServerId, watch: Watch): boolean {
    return this.recorder.act({ type: 'expireTimer', server: id }, watch) || this.recorder.settle(watch);
  }

  /** Whether a majority has no leader to hear from. */
  private isLeaderGone(): boolean {
    return this.recorder.isLegacy
      ? this.servers.currentLeader() === null
      : !this.ends.holds({ type: 'leads', server: null });
  }

  /** Servers grant pre-votes only once they have not heard from a leader for a timeout. */
  private forgetLeader(): void {
    const { recorder } = this;
    const { options, timing, hosts } = recorder.cluster;
    if (!options.preVote && !options.stickyLeader) return;
    const trusts = hosts
      .filter(({ status }) => status === 'up')
      .map(({ server }) =>
        server.role === 'leader' ? server.electionMin : server.leaderHeardAt + server.electionMin - recorder.now,
      );
    if (recorder.isLegacy) recorder.idle(timing.electionMin);
    // Messages under way are a race that the text has set up.
    else if (recorder.isQuiet || !this.isExact) recorder.idle(Math.max(0, ...trusts));
  }

  private lossesOf(senders: readonly ServerId[], { type, only, lost }: Exchange): Watch['loses'] {
    if (only === null && lost.length === 0) return undefined;
    const hears = this.servers.audienceOf(senders, only);
    const isAboutAll = type === 'goOn' || this.recorder.isLegacy;
    const isOwn = ({ from, to }: Packet) => isAboutAll || senders.includes(from) || senders.includes(to);
    return (packet) =>
      isServerToServerPacket(packet)
        ? isOwn(packet) && (!hears(packet.to) || (lost.includes('replies') && isAnswer(packet)))
        : lost.includes('answer') && isAnswer(packet) && (isAboutAll || (type !== 'request' && type !== 'retry'));
  }
}
