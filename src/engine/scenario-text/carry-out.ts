/** Turns an instruction into actions on the real engine, or refuses it with Raft's reason. */
import { entryAt, isMember, type LogIndex, membersOf, type ServerId, type Term, termAt } from '../cluster-model';
import { raftActionRefusalReason } from '../protocols/raft/action-refusals';
import { isCandidateUpToDate, isMembershipChanging, mayStartElection, responseSuccessOrNull } from '../raft';
import {
  type Action,
  DIRECTED_LINK_INDEX_STRIDE,
  type Flight,
  isLinkCut,
  isServerToServerPacket,
  MILLISECOND,
  type Microseconds,
  type Packet,
  SECOND,
  type ServerHost,
  type Transition,
} from '../sim';
import { type RunRecorder, TIE, type Watch } from './run-recorder';
import { refuse, SCENARIO_LIMITS } from './scenario-errors';
import type { Exchange, Instruction, Reach, ScenarioView, ServerRef, Until } from './scenario-types';
import { type NonVoter, voteObstacles } from './vote-obstacles';

/** Between two lines, so that each can be seen by itself. */
const GAP = 8 * MILLISECOND;

/** A candidate learns the latest term in one election and wins the next. A stale leader must first be deposed. */
const ELECTION_TRIES = 4;

type Of<T extends Instruction['type']> = Instruction & { readonly type: T };

export class InstructionRunner {
  /** If the latest line has ended on purpose with messages under way: when the first of them left. */
  sentSince: Microseconds | null = null;
  private readonly recorder: RunRecorder;
  private readonly names: readonly string[];
  /** The text gives its times in milliseconds, so none passes between its lines. */
  private readonly isExact: boolean;
  /** What the latest exchange loses. That holds while it goes on. */
  private loses: Watch['loses'];

  constructor(recorder: RunRecorder, names: readonly string[], isExact = false) {
    this.recorder = recorder;
    this.names = names;
    this.isExact = isExact;
  }

  carryOut(instruction: Instruction): void {
    const { recorder } = this;
    if (!instruction.type.startsWith('wait') && !this.isExact && recorder.isQuiet) recorder.idle(GAP);
    this.sentSince = null;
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
        for (const from of this.ids(instruction.from)) {
          for (const to of this.ids(instruction.to)) {
            recorder.act(
              from === to ? refuse({ type: 'namedTwice', server: this.name(to) }) : { type: 'cut', from, to },
            );
          }
        }
        return;
      case 'heal':
        recorder.act({ type: 'heal' });
        return;
      case 'delay':
        this.setDelay(instruction);
        return;
      case 'electionTimeout':
        for (const server of this.ids(instruction.servers ?? recorder.cluster.hosts.map(({ id }) => id))) {
          recorder.act({ type: 'setElectionTimeout', server, timeout: instruction.duration });
        }
        return;
      case 'heartbeatInterval':
        recorder.act({ type: 'setTiming', timing: { ...recorder.cluster.timing, heartbeat: instruction.duration } });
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
        for (const id of this.ids(instruction.servers)) this.changeStatus(instruction.type, id);
    }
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
    const servers = focus?.servers.flatMap((ref) => (ref === 'leader' ? (this.currentLeader() ?? []) : ref)) ?? [];
    const isEmpty = focus === null || (servers.length === 0 && !focus.client);
    return { ...view, focus: isEmpty ? null : { servers: [...new Set(servers)], client: focus.client } };
  }

  private setDelay({ links, duration }: Of<'delay'>): void {
    const { recorder } = this;
    const { network } = recorder.cluster;
    const quality = { ...network.quality, latency: duration };
    const given = Object.keys(network.links)
      .map(Number)
      .map((at) => [Math.floor(at / DIRECTED_LINK_INDEX_STRIDE), at % DIRECTED_LINK_INDEX_STRIDE]);
    if (links === null) recorder.act({ type: 'setNetwork', quality });
    for (const [from, to] of links ?? given) {
      recorder.act({ type: 'setLink', from: this.id(from), to: this.id(to), quality });
    }
  }

  private waitUntilTime(time: Microseconds): void {
    const { recorder } = this;
    if (recorder.now > time + TIE) refuse({ type: 'timePassed', ms: Math.ceil((recorder.now - TIE) / MILLISECOND) });
    recorder.runTimers(time + TIE, {});
  }

  private waitUntil(until: Until): void {
    const { recorder } = this;
    if (this.holds(until)) return;
    const { now, cluster } = recorder;
    const most = cluster.transitions + SCENARIO_LIMITS.events / 2;
    const happens = this.endOf(null, until);
    let hasHappened = false;
    const ends = (transition: Transition) => {
      hasHappened = happens(transition);
      return hasHappened || transition.seq > most;
    };
    recorder.runTimers(now + SCENARIO_LIMITS.wait * SECOND, { ends });
    if (!hasHappened) this.refuseUnreached(null, until, Math.max(1, Math.round((recorder.now - now) / SECOND)));
  }

  private changeStatus(type: Of<'crash' | 'restart' | 'pause' | 'resume' | 'snapshot'>['type'], id: ServerId): void {
    const { status } = this.host(id);
    const server = this.name(id);
    if (type === 'crash' && status === 'crashed') refuse({ type: 'down', server });
    if (type === 'restart' && status !== 'crashed') refuse({ type: 'running', server });
    if (type === 'resume' && status !== 'paused') refuse({ type: 'notPaused', server });
    if (type === 'pause' || type === 'snapshot') this.running(id);
    const action = { type: type === 'snapshot' ? 'compact' : type, server: id } as const;
    if (type === 'snapshot' && raftActionRefusalReason(this.recorder.cluster, { ...action, type: 'compact' })) {
      refuse({ type: 'nothingApplied', server });
    }
    this.recorder.act(action);
  }

  private cut(instruction: Of<'cut'>): void {
    const groups = instruction.groups.map((group) => this.ids(group).sort((a, b) => a - b));
    const twice = groups.flat().find((id, i, all) => all.indexOf(id) < i);
    if (twice !== undefined) refuse({ type: 'namedTwice', server: this.name(twice) });
    this.recorder.act({ type: 'partition', groups });
  }

  private exchange(line: Exchange): void {
    const { recorder } = this;
    const senders = this.sendersOf(line);
    const before = line.type === 'goOn' ? this.loses : undefined;
    const own = this.lossesOf(senders, line);
    this.loses = before ? (packet) => before(packet) || own(packet) : own;
    const subject = line.type === 'goOn' ? null : senders[0];
    const watch = { loses: this.loses, ...(line.until && { ends: this.endOf(subject, line.until) }) };
    if (!this.start(line, senders, watch)) this.refuseUnreached(subject, line.until, null);
    if (line.until?.type === 'answers') this.sentSince = recorder.now;
    if (line.until?.type !== 'sent') return;
    const sent = this.justSent();
    this.sentSince = Math.min(recorder.now, ...sent.map(({ sentAt }) => sentAt));
    // Half way, but before any of them is lost.
    const stops = sent.map(({ key, sentAt, arrivesAt, due }) =>
      Math.min(Math.floor((sentAt + arrivesAt) / 2), recorder.lossTimeOf(key) - 1, due - 1),
    );
    if (sent.length === 0) return;
    const rest = Math.max(recorder.now, Math.min(...stops));
    if (this.isExact) recorder.runTimers(rest, {});
    else recorder.idle(rest - recorder.now);
  }

  /** The messages that have left, but not yet got anywhere. */
  private justSent(): Flight[] {
    const { cluster, now } = this.recorder;
    return cluster.flights.filter(
      ({ sentAt, arrivesAt }) => now - sentAt <= Math.min(2 * TIE, (arrivesAt - sentAt) / 4),
    );
  }

  private sendersOf(line: Exchange): ServerId[] {
    switch (line.type) {
      case 'timeout':
        return this.ids(line.servers).map((id) => this.standing(id));
      case 'heartbeats':
        return [this.leading(line.server)];
      case 'request':
        // A client cannot tell that a server is not running.
        return [this.host(this.id(line.server)).status === 'up' ? this.leading(line.server) : this.id(line.server)];
      case 'retry':
        return [this.id(line.server)];
      case 'goOn':
        return this.recorder.cluster.hosts.filter(({ server }) => server.role !== 'follower').map(({ id }) => id);
      default:
        return [this.leading('leader')];
    }
  }

  /** Returns whether the line ended early. */
  private start(line: Exchange, senders: readonly ServerId[], watch: Watch): boolean {
    const { recorder } = this;
    const [id] = senders;
    switch (line.type) {
      case 'timeout':
        for (const one of senders) if (this.leads(one)) refuse({ type: 'leaderHasNoTimeout', server: this.name(one) });
        if (this.currentLeader() === null) this.forgetLeader();
        for (const server of senders.slice(0, -1)) recorder.act({ type: 'expireTimer', server });
        return this.fire(senders[senders.length - 1], watch);
      case 'heartbeats':
        return this.fire(id, watch);
      case 'request':
        return line.operations.some((operation) => {
          if (this.host(id).status === 'up') this.leading(id);
          const action = { type: 'clientRequest', client: 1, operation, to: id } as const;
          return this.ask(action, id, line, watch, operation.type !== 'read');
        });
      case 'retry':
        if (!recorder.cluster.clients[0]?.pending.length) refuse({ type: 'nothingToRetry' });
        return this.ask({ type: 'retryRequest', client: 1, server: id }, id, line, watch, true);
      case 'goOn':
        if (line.until !== null && this.holds(line.until)) return true;
        return recorder.isQuiet ? refuse({ type: 'nothingUnderWay' }) : recorder.settle(watch);
      default:
        return this.changeMembers(line, id, watch);
    }
  }

  /** Carries out a request to the server `id`. Returns whether the line ended early. */
  private ask(action: Action, id: ServerId, { only }: Reach, watch: Watch, appends: boolean): boolean {
    const { recorder } = this;
    const { sentIndex, peers } = this.host(id).server;
    const hears = this.audienceOf([id], only);
    // Earlier lines may have lost entries on their way. Until its next heartbeat, the leader sends those servers no more.
    const isStuck = peers.some((to) => sentIndex[to] > 0 && hears(to) && this.silenceOf(id, to) === null);
    if (recorder.act(action, watch) || recorder.settle(watch)) return true;
    // A single server commits with its next heartbeat, too.
    const needsHeartbeat = isStuck || this.host(id).server.peers.length === 0;
    return needsHeartbeat && appends && this.leads(id) && this.host(id).status === 'up' && this.fire(id, watch);
  }

  private changeMembers(line: Exchange & { servers: readonly ServerRef[] }, id: ServerId, watch: Watch): boolean {
    const { recorder } = this;
    const isAdding = line.type === 'add';
    const named = line.servers.map((ref) => (ref === 'leader' ? id : ref));
    while (isAdding && recorder.cluster.hosts.length < Math.max(...named)) recorder.act({ type: 'addServer' });
    const members = membersOf(this.host(id).server.configuration);
    const wrong = this.ids(named).find((one) => members.includes(one) === isAdding);
    if (wrong !== undefined) refuse({ type: isAdding ? 'isMember' : 'notMember', server: this.name(wrong) });
    const voters = isAdding
      ? [...members, ...named].sort((a, b) => a - b)
      : members.filter((one) => !named.includes(one));
    const action = { type: 'changeMembers', server: id, voters, joint: named.length > 1 } as const;
    const reason = raftActionRefusalReason(recorder.cluster, action);
    if (reason === 'lastServer') refuse({ type: 'lastMember' });
    if (reason !== null) refuse({ type: reason === 'ownTermFirst' ? reason : 'changePending', server: this.name(id) });
    if (this.ask(action, id, line, watch, true)) return true;
    const { server } = this.host(id);
    const isCommitted = !isMembershipChanging(server) && `${server.configuration.voters}` === `${voters}`;
    if (!isCommitted && line.only === null && line.lost.length === 0) refuse({ type: 'notChanged' });
    return false;
  }

  private elect({ server, by, term }: Of<'elect'>): void {
    const id = this.standing(server);
    const hears = this.audienceOf([id], by);
    const watch: Watch = {
      loses: (packet) => isServerToServerPacket(packet) && !hears(packet.to),
      // The new leader's first heartbeats arrive, but nothing that would begin to repair a log.
      losesUnasked: (packet) =>
        (packet.type === 'AppendEntries' && packet.entries.length > 0 && packet.term >= this.termOf(packet.to)) ||
        (packet.type === 'AppendEntriesResponse' && !packet.success && packet.term === this.termOf(id)),
    };
    this.recorder.settle(watch);
    this.forgetLeader();
    if (term !== null) this.raiseTerm(id, term, hears);
    for (let tries = term === null ? ELECTION_TRIES : 1; tries > 0; tries--) {
      this.fire(id, watch);
      if (this.leads(id)) return;
    }
    const obstacles = voteObstacles(this.host(id).server.log, this.nonVoters(id, hears));
    refuse({ type: 'cannotWin', server: this.name(id), obstacles });
  }

  /** Times out unheard until its next election is for `term`. */
  private raiseTerm(id: ServerId, term: Term, hears: (id: ServerId) => boolean): void {
    const { recorder } = this;
    if (this.leads(id)) refuse({ type: 'stillLeads', server: this.name(id), term: this.termOf(id) });
    const ahead = recorder.cluster.hosts.find(
      ({ id: other, server }) =>
        (other === id ? server.currentTerm >= term : server.currentTerm > term) &&
        hears(other) &&
        this.silenceOf(id, other) === null,
    );
    if (ahead) refuse({ type: 'termPassed', server: this.name(ahead.id), term, later: this.termOf(ahead.id) });
    if (this.termOf(id) === term - 1) return;
    this.withoutPreVote(() => {
      recorder.act({ type: 'isolate', server: id });
      for (let left = term - 1 - this.termOf(id); left > 0; left--) this.fire(id, {});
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
    const { log, configuration } = this.host(id).server;
    const { term: lastLogTerm, index: lastLogIndex } = log;
    return this.recorder.cluster.hosts.flatMap(({ id: other, server }): NonVoter[] => {
      if (!isMember(configuration, other)) return [];
      const name = this.name(other);
      const silence = hears(other) ? this.silenceOf(id, other) : 'notAsked';
      if (silence !== null) return [{ name, cause: silence }];
      return isCandidateUpToDate(server, { lastLogTerm, lastLogIndex }) ? [] : [{ name, cause: server.log }];
    });
  }

  private copy({ server, to, upTo }: Of<'copy'>): void {
    const { recorder } = this;
    const id = this.leading(server);
    const { log } = this.host(id).server;
    const last = upTo ?? log.index;
    if (last > log.index) refuse({ type: 'noSuchEntry', server: this.name(id), index: last });
    const followers = this.ids(to).filter((other) => other !== id);
    for (const other of followers) {
      this.running(other);
      if (this.silenceOf(id, other)) refuse({ type: 'cutOff', server: this.name(id), other: this.name(other) });
    }
    const hasEnough = (other: ServerId) => termAt(this.host(other).server.log, last) === termAt(log, last);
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
    if (!this.leads(id)) refuse({ type: 'deposed', server: this.name(id), term: this.termOf(id) });
    refuse({ type: 'notCopied', server: this.name(id), other: this.name(lacking) });
  }

  /** Lets the server's timer expire, and all follow from it. Returns whether the line ended early. */
  private fire(id: ServerId, watch: Watch): boolean {
    return this.recorder.act({ type: 'expireTimer', server: id }, watch) || this.recorder.settle(watch);
  }

  /** Servers grant pre-votes only once they have not heard from a leader for a timeout. */
  private forgetLeader(): void {
    const { options, timing } = this.recorder.cluster;
    if (options.preVote || options.stickyLeader) this.recorder.idle(timing.electionMin);
  }

  private lossesOf(senders: readonly ServerId[], { only, lost }: Reach): (packet: Packet) => boolean {
    const hears = this.audienceOf(senders, only);
    return (packet) =>
      isServerToServerPacket(packet)
        ? !hears(packet.to) || (lost.includes('replies') && isAnswer(packet))
        : lost.includes('answer') && isAnswer(packet);
  }

  /** Whether there is nothing to wait for. A leader that reaches no majority is not "somebody". */
  private holds(until: Until): boolean {
    const { hosts } = this.recorder.cluster;
    if (until.type === 'commits') return hosts.some(({ server }) => server.commitIndex >= until.index);
    if (until.type === 'sent') return this.justSent().length > 0;
    if (until.type !== 'leads') return false;
    if (until.server !== null) return this.leads(this.id(until.server));
    const id = this.currentLeader();
    const voters = id === null ? [] : this.host(id).server.configuration.voters;
    const reached = voters.filter((other) => id !== null && !this.silenceOf(id, other) && !this.silenceOf(other, id));
    return 2 * reached.length > voters.length;
  }

  /** @param id whose commit counts; null: anybody's */
  private endOf(id: ServerId | null, until: Until): (transition: Transition) => boolean {
    const who = 'server' in until && until.server !== null ? this.id(until.server) : null;
    const isOfIt = ({ server }: Transition) => server !== null && (who === null || server === who);
    const { flightCount } = this.recorder.cluster;
    switch (until.type) {
      case 'commits':
        return () => (id === null ? this.holds(until) : this.host(id).server.commitIndex >= until.index);
      case 'leads':
        return ({ rules }) => (who === null ? rules.includes('winElection') : this.leads(who));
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
          // A line that only goes on first lets all arrive that was under way.
          return !isDue && flights.some(isNew) && (id !== null || flights.every(isNew));
        };
    }
  }

  private refuseUnreached(id: ServerId | null, until: Until | null, seconds: number | null): void {
    if (until === null) return;
    if (until.type === 'commits') {
      const leader = id ?? this.currentLeader() ?? refuse({ type: 'neverCommits', index: until.index });
      this.refuseUncommitted(leader, until.index);
    }
    const server = 'server' in until && until.server !== null ? this.name(this.id(until.server)) : null;
    refuse({ type: 'never', what: until.type, server, seconds });
  }

  private refuseUncommitted(id: ServerId, index: LogIndex): never {
    const { log, currentTerm } = this.host(id).server;
    const server = this.name(id);
    const entry = entryAt(log, index) ?? refuse({ type: 'noSuchEntry', server, index });
    const isOld = this.leads(id) && log.term < currentTerm;
    return refuse(isOld ? { type: 'oldTermEntry', server, index, term: entry.term } : { type: 'neverCommits', index });
  }

  private audienceOf(senders: readonly ServerId[], only: readonly ServerRef[] | null): (other: ServerId) => boolean {
    const ids = only === null ? null : [...senders, ...only.map((ref) => (ref === 'leader' ? this.id(ref) : ref))];
    return (other) => ids?.includes(other) ?? true;
  }

  /** Why `other` does not answer `id`; null if it does. */
  private silenceOf(id: ServerId, other: ServerId): 'down' | 'paused' | 'cutOff' | null {
    const { status } = this.host(other);
    if (status !== 'up') return status === 'crashed' ? 'down' : 'paused';
    return other !== id && isLinkCut(this.recorder.cluster.network, id, other) ? 'cutOff' : null;
  }

  private running(ref: ServerRef): ServerId {
    const id = this.id(ref);
    const { status } = this.host(id);
    return status === 'up' ? id : refuse({ type: status === 'crashed' ? 'down' : 'paused', server: this.name(id) });
  }

  /** A server that may stand for election. */
  private standing(ref: ServerRef): ServerId {
    const id = this.running(ref);
    return mayStartElection(this.host(id).server) ? id : refuse({ type: 'notMember', server: this.name(id) });
  }

  private leading(ref: ServerRef): ServerId {
    const id = this.running(ref);
    return this.leads(id) ? id : refuse({ type: 'notLeader', server: this.name(id) });
  }

  private currentLeader(): ServerId | null {
    const leaders = this.recorder.cluster.hosts.filter(({ id }) => this.leads(id));
    return leaders.sort((a, b) => b.server.currentTerm - a.server.currentTerm)[0]?.id ?? null;
  }

  private id(ref: ServerRef): ServerId {
    if (ref === 'leader') return this.currentLeader() ?? refuse({ type: 'noLeader' });
    return ref <= this.recorder.cluster.hosts.length ? ref : refuse({ type: 'notAdded', server: this.name(ref) });
  }

  private readonly ids = (refs: readonly ServerRef[]): ServerId[] => [...new Set(refs.map((ref) => this.id(ref)))];
  private readonly host = (id: ServerId): ServerHost => this.recorder.cluster.hosts[id - 1];
  private readonly name = (id: ServerId): string => this.names[id - 1] ?? `S${id}`;
  private readonly leads = (id: ServerId): boolean => this.host(id).server.role === 'leader';
  private readonly termOf = (id: ServerId): Term => this.host(id).server.currentTerm;
}

const sentIn = ({ events }: Transition): Packet[] =>
  events.flatMap((event) => (event.type === 'send' ? event.flight.packet : []));

/** To a server or to the client. */
const isAnswer = (packet: Packet): boolean =>
  isServerToServerPacket(packet) ? responseSuccessOrNull(packet) !== null : packet.type === 'ClientResponse';
