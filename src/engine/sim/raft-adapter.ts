/** Adapts Raft to the simulator: passes inputs to its servers and carries out their effects. */

import {
  type ClientCommand,
  type ClientReply,
  EMPTY_CONFIGURATION,
  EMPTY_LOG,
  type Entry,
  isMember,
  type Operation,
  type ReadMode,
  type ServerId,
} from '../cluster-model';
import {
  type AnswerWithRule,
  changeServerSettings,
  type DecisionAnswerOf,
  type DecisionId,
  type DecisionMessage,
  type DecisionOverride,
  decidePersistedState,
  type EffectSink,
  handleClientRequest,
  isRuleDisabled,
  type Message,
  mayStartElection,
  type PersistentState,
  persistentStateOf,
  type RaftServer,
  type RaftTimer,
  type RuleId,
  receiveMessage,
  restartFromDisk,
  type ServerInput,
  type Snapshot,
  stepServerInPlace,
} from '../raft';
import { assertNever, withoutKey } from '../utils';
import { crashHost, deliverFlight } from './apply-action';
import { availableLeader } from './availability';
import { awaitsVote, holdCluster, letClusterRun } from './by-hand';
import {
  type ClientAnswer,
  DIRECTED_LINK_INDEX_STRIDE,
  hostClockTime,
  type ServerHost,
  type SimulatedCluster,
} from './cluster-state';
import { lateFollowers, rescheduleElectionTimers } from './election-timer-actions';
import {
  applyEntryToKeyValueStore,
  cloneKeyValueStore,
  createKeyValueStore,
  EMPTY_KEY_VALUE_ANSWER,
  evaluateKeyValueOperation,
  type KeyValueStore,
} from './key-value-store';
import type { Protocol, WorldContext } from './protocol-interface';
import { createRaftCluster, createRaftHost, summaryOf } from './raft-cluster';
import type { RaftTypes, ServerSummary } from './raft-types';
import type { Microseconds, RaftAction, RaftGroupAction, Run } from './run';
import { invokeOperation, retryLatestOperation } from './simulated-clients';
import { SimulatedWorld, type TransitionObserver } from './simulated-world';
import { joinSite } from './sites';

type RaftHost = ServerHost<RaftTypes>;

const NEVER = Number.POSITIVE_INFINITY;
const EMPTY_DISK: PersistentState = { currentTerm: 0, votedFor: null, log: EMPTY_LOG, snapshot: null };
const ELECTION_TIMEOUT: ServerInput = { type: 'electionTimeout' };
const HEARTBEAT_TIMEOUT: ServerInput = { type: 'heartbeatTimeout' };

/** Simulates a run from its start. */
export function simulateRaftRun(
  run: Run,
  until: Microseconds,
  observe: TransitionObserver | null = null,
): SimulatedCluster {
  const cluster = createRaftCluster(run);
  advanceCluster(cluster, run, until, observe);
  return cluster;
}

/**
 * Carries out all transitions up to and including `until`, modifying `cluster` in place. A shorter simulation is a
 * prefix of a longer one. If there's no observer, nothing is recorded, which is much faster.
 *
 * @param decide overrides the decisions that the run's actions haven't already overridden
 */
export function advanceCluster(
  cluster: SimulatedCluster,
  run: Run,
  until: Microseconds,
  observe: TransitionObserver | null = null,
  decide: DecisionOverride | null = null,
): void {
  new SimulatedWorld(raftWith(decide), cluster, run, observe).advance(until, null);
}

/** Like `advanceCluster`, but stops after the first transition for which `enough` holds. Returns whether it did. */
export function advanceClusterUntil(
  cluster: SimulatedCluster,
  run: Run,
  until: Microseconds,
  enough: (cluster: SimulatedCluster) => boolean,
  decide: DecisionOverride | null = null,
): boolean {
  return new SimulatedWorld(raftWith(decide), cluster, run, null).advance(until, enough);
}

/** The time of the next transition, or Infinity if there won't be one. */
export function nextTransitionTime(cluster: SimulatedCluster, run: Run): Microseconds {
  return new SimulatedWorld(createRaftProtocol, cluster, run, null).nextTime();
}

const raftWith =
  (decide: DecisionOverride | null) =>
  (world: WorldContext<RaftTypes>): Protocol<RaftTypes> =>
    new RaftProtocol(world, decide);

export const createRaftProtocol = raftWith(null);

class RaftProtocol implements Protocol<RaftTypes>, EffectSink {
  readonly writeRule = 'persistBeforeSend';
  private lastAnswer = EMPTY_KEY_VALUE_ANSWER;
  private readonly world: WorldContext<RaftTypes>;
  private readonly others: DecisionOverride | null;
  /** Undefined while no decision is overridden, which keeps the check on every message cheap. */
  decide: DecisionOverride | undefined;

  constructor(world: WorldContext<RaftTypes>, others: DecisionOverride | null) {
    this.world = world;
    this.others = others;
    this.decide = this.whoDecides();
  }

  // Inputs to the servers.

  receive({ server }: RaftHost, message: Message): void {
    receiveMessage(server, message, this);
  }

  request({ server }: RaftHost, command: ClientCommand): void {
    handleClientRequest(server, command, this);
  }

  timeout({ server }: RaftHost): void {
    stepServerInPlace(server, ELECTION_TIMEOUT, this);
  }

  interval({ server }: RaftHost): void {
    stepServerInPlace(server, HEARTBEAT_TIMEOUT, this);
  }

  /** Every server begins as a follower (§5.2), unless the run starts with a leader. */
  begin({ server }: RaftHost, isRestart: boolean): void {
    if (isRestart) this.world.rule('restartFromDisk');
    if (server.role === 'leader') this.world.setTimer('heartbeat');
    else if (mayStartElection(server)) this.world.setTimer('election');
  }

  restart(host: RaftHost): void {
    const { cluster, now } = this.world;
    const { server, durable } = host;
    host.server = restartFromDisk(host.id, durable, server.initial, server.options, hostClockTime(host, now));
    host.server.electionMin = electionMinOf(cluster, host);
    const { snapshot } = durable;
    host.store = snapshot === null ? createKeyValueStore() : cloneKeyValueStore(snapshot.image as KeyValueStore);
  }

  durable({ server, durable }: RaftHost): PersistentState {
    return this.decide === undefined ? persistentStateOf(server) : decidePersistedState(server, durable, this);
  }

  summary(host: RaftHost): ServerSummary {
    return summaryOf(host);
  }

  sendsEarly({ server }: RaftHost): boolean {
    return isRuleDisabled(server.options, 'ackBeforeFsync');
  }

  writesInBackground(host: RaftHost): boolean {
    return host.server.options.backgroundWrites === true && this.sendsEarly(host);
  }

  takesRequests({ id, server }: RaftHost): boolean {
    return isMember(server.configuration, id);
  }

  /** Chooses a random operation. Most are one-digit writes to x, y, or z, and one in ten is a read. */
  operation(number: number): Operation {
    const isRead = (number >>> 16) % 10 === 0;
    const reads = READS_BY_MODE[this.world.run.config.clients.reads];
    return isRead ? reads[number % reads.length] : PUTS[number % PUTS.length];
  }

  retime(): void {
    for (const each of this.world.cluster.hosts) this.updateSettings(each);
  }

  act(action: RaftAction | RaftGroupAction, host: RaftHost | null): void {
    const { cluster } = this.world;
    switch (action.type) {
      case 'setOptions':
        cluster.options = action.options;
        for (const each of cluster.hosts) {
          this.updateSettings(each);
          // A new priority may allow this server to start elections.
          const isIdle = each.electionAt === NEVER && each.server.role !== 'leader' && each.status !== 'crashed';
          if (isIdle && mayStartElection(each.server)) this.startElectionTimer(each);
        }
        return;
      case 'alignTimers':
      case 'spreadTimers':
        rescheduleElectionTimers(cluster, this.world.now, action);
        return;
      case 'awaitHeartbeats':
        for (const late of lateFollowers(cluster, this.world.now, this.world.run.config))
          late.host.electionAt = late.deadline;
        return;
      case 'setElectionTimeout':
        cluster.electionTimeouts = { ...cluster.electionTimeouts, [action.server]: action.timeout };
        if (host !== null && host.electionAt < NEVER) this.world.setTimer('election');
        return;
      case 'setElectionMin':
        cluster.electionMins = { ...cluster.electionMins, [action.server]: action.electionMin };
        if (host !== null) this.updateSettings(host);
        return;
      case 'resetTimeout':
        cluster.electionTimeouts = withoutKey(cluster.electionTimeouts, action.server);
        cluster.electionMins = withoutKey(cluster.electionMins, action.server);
        if (host !== null) this.updateSettings(host);
        if (host !== null && host.electionAt < NEVER) this.world.setTimer('election');
        return;
      case 'retryRequest':
        retryLatestOperation(this.world, action.client, action.to);
        return;
      case 'addServer':
        addServer(this.world, action.site);
        return;
      case 'changeMembers':
        if (action.voters.some((id) => cluster.hosts[id - 1] === undefined)) return;
        this.ask(host, { type: 'changeConfiguration', voters: action.voters, joint: action.joint });
        return;
      case 'transfer':
        this.ask(host, { type: 'transferLeadership', to: action.to });
        return;
      case 'askVote':
        if (host?.server.role === 'candidate') this.ask(host, { type: 'askVote', to: action.to });
        return;
      case 'talk':
        if (host?.status === 'up') this.talk(host, action.to);
        return;
      case 'submit':
        if (host?.status === 'up') this.submit(host, action.operation);
        return;
      case 'letRun':
        letClusterRun(this.world);
        this.retime();
        return;
      case 'lead':
        this.ask(host, { type: 'lead' });
        return;
      case 'compact':
        this.ask(host, { type: 'compact' });
        return;
      case 'wipe':
        if (host !== null) this.wipe(host);
        return;
      case 'decide': {
        const { server, decision } = action;
        const isOther = (one: Pick<typeof action, 'server' | 'decision'>) =>
          one.server !== server || one.decision.type !== decision.type;
        cluster.decided = [...(cluster.decided ?? []).filter(isOther), { server, decision }];
        this.decide = this.whoDecides();
        return;
      }
      case 'inGroup':
        // Another group's action.
        return;
      default:
        assertNever(action);
    }
  }

  private talk(host: RaftHost, to: ServerId | null): void {
    const { cluster, now } = this.world;
    const { server } = host;
    holdCluster(this.world, to === null ? [] : [host.id, to]);
    this.retime();
    if (server.role === 'leader') {
      host.heartbeatAt = now;
      host.heartbeatCause = cluster.transitions;
    } else if (server.role !== 'follower' && to !== null && awaitsVote(server, to)) {
      this.ask(host, { type: 'askVote', to });
    } else {
      // With PreVote, the others would still trust a leader that's gone, since no election timeout has really passed.
      if (availableLeader(cluster) === null)
        for (const each of cluster.hosts) each.server.leaderHeardAt -= each.server.electionMin;
      host.electionAt = now;
      host.electionCause = cluster.transitions;
    }
  }

  private submit({ id }: RaftHost, operation: Operation): void {
    const { world } = this;
    const [client] = world.cluster.clients;
    if (client === undefined || client.crashed) return;
    holdCluster(world, []);
    this.retime();
    invokeOperation(world, client, operation, id, true);
    deliverFlight(world, world.cluster.flightCount);
  }

  /** Erases a server's disk. It keeps its ID and initial configuration, which come from its settings. */
  private wipe(host: RaftHost): void {
    const { cluster } = this.world;
    const wasDown = host.status === 'crashed';
    cluster.wiped = [...new Set([...(cluster.wiped ?? []), host.id])];
    host.durable = EMPTY_DISK;
    crashHost(this.world, host);
    if (wasDown) return;
    host.status = 'up';
    this.begin(host, true);
  }

  /** Only a running process handles requests. */
  private ask(host: RaftHost | null, input: ServerInput): void {
    if (host?.status === 'up') stepServerInPlace(host.server, input, this);
  }

  /** Passes the cluster's current options and timing to the server. A leader that's elected by hand appends no no-op. */
  private updateSettings(host: RaftHost): void {
    const { cluster, now } = this.world;
    const options = cluster.byHand ? { ...cluster.options, noop: false } : cluster.options;
    changeServerSettings(host.server, options, electionMinOf(cluster, host), hostClockTime(host, now));
  }

  private startElectionTimer(host: RaftHost): void {
    const { world } = this;
    world.host = host;
    world.setTimer('election');
    world.host = null;
  }

  // Effects requested by the servers.

  persist(): void {
    this.world.persist();
  }

  send(message: Message): void {
    this.world.send(message);
  }

  setTimer(timer: RaftTimer): void {
    this.world.setTimer(timer);
  }

  clearTimer(timer: RaftTimer): void {
    this.world.clearTimer(timer);
  }

  apply(entry: Entry): void {
    const { store, server } = this.world.host as RaftHost;
    this.lastAnswer = applyEntryToKeyValueStore(store, entry, isRuleDisabled(server.options, 'noDedup'));
    if (this.world.isObserved) this.world.emit({ type: 'apply', entry, value: this.lastAnswer.value });
  }

  takeSnapshot(snapshot: Snapshot): void {
    snapshot.image = cloneKeyValueStore((this.world.host as RaftHost).store);
    this.world.emit({ type: 'takeSnapshot', snapshot });
  }

  restore(snapshot: Snapshot): void {
    (this.world.host as RaftHost).store = cloneKeyValueStore(snapshot.image as KeyValueStore);
    this.world.emit({ type: 'restore', snapshot });
  }

  respond(reply: ClientReply): void {
    const command = reply.type === 'applied' ? reply.entry.command : reply.command;
    // The entries of an initial log have no client to answer.
    if (command.type !== 'client' || command.client === 0) return;
    const host = this.world.host as RaftHost;
    this.world.answer(host, command, this.answerOf(reply, host));
  }

  private answerOf(reply: ClientReply, { store, server }: RaftHost): ClientAnswer {
    switch (reply.type) {
      case 'applied':
        return { type: 'done', index: reply.entry.index, ...this.lastAnswer };
      case 'read': {
        const { operation } = reply.command;
        const answered = evaluateKeyValueOperation(operation, store.values.get(operation.key) ?? null);
        return { type: 'done', index: server.lastApplied, ...answered };
      }
      case 'redirect':
        return { type: 'redirect', leader: reply.leader };
    }
  }

  rule(id: RuleId): void {
    this.world.rule(id);
  }

  private whoDecides(): DecisionOverride | undefined {
    return this.others === null && this.world.cluster.decided === undefined ? undefined : this.overrideDecision;
  }

  private overrideDecision<D extends DecisionId>(
    decision: D,
    own: AnswerWithRule<DecisionAnswerOf<D>>,
    server: Readonly<RaftServer>,
    message: DecisionMessage<D>,
  ): DecisionAnswerOf<D> {
    const { cluster } = this.world;
    const made = cluster.decided?.find((one) => one.server === server.id && one.decision.type === decision);
    if (made === undefined) return this.others === null ? own.answer : this.others(decision, own, server, message);
    const rest = cluster.decided?.filter((one) => one !== made);
    cluster.decided = rest?.length === 0 ? undefined : rest;
    this.decide = this.whoDecides();
    return made.decision.answer as DecisionAnswerOf<D>;
  }
}

const electionMinOf = ({ electionMins, timing }: SimulatedCluster, { id }: RaftHost): Microseconds =>
  electionMins?.[id] ?? timing.electionMin;

/**
 * The keys and operations that clients choose from. The operations are shared objects, because a long log contains each
 * one many times.
 */
const KEYS = ['x', 'y', 'z'];
const GETS: readonly Operation[] = KEYS.map((key) => ({ type: 'get', key }));
const READS = (mode: ReadMode): readonly Operation[] => KEYS.map((key) => ({ type: 'read', key, mode }));
const READS_BY_MODE = { readIndex: READS('readIndex'), lease: READS('lease'), stale: READS('stale'), log: GETS };
const PUTS: readonly Operation[] = KEYS.flatMap((key) =>
  Array.from({ length: 10 }, (_, value): Operation => ({ type: 'put', key, value: String(value) })),
);

function addServer({ cluster, run, now }: WorldContext<RaftTypes>, site?: number): void {
  const { hosts, timing, options } = cluster;
  const id = hosts.length + 1;
  if (id >= DIRECTED_LINK_INDEX_STRIDE) return;
  const host = createRaftHost(id, EMPTY_DISK, EMPTY_CONFIGURATION, options, run.config.disk, timing.electionMin);
  host.server.clock = hostClockTime(host, now);
  connectNewHost(cluster, host);
  if (site !== undefined) joinSite(cluster.network, site, id);
}

/** Connects a new host, which must have the next number, on the latest leader's side of any partition. */
export function connectNewHost(cluster: SimulatedCluster, host: ServerHost): void {
  const { network } = cluster;
  const side = network.groups[latestLeader(cluster.hosts) - 1] ?? 0;
  cluster.hosts = [...cluster.hosts, host];
  const links = DIRECTED_LINK_INDEX_STRIDE * (host.id + 1);
  const longer = <T>(values: readonly T[], value: T): T[] =>
    Array.from({ length: links }, (_, at) => values[at] ?? value);
  network.groups = [...network.groups, side];
  network.isolated = [...network.isolated, false];
  network.cuts = longer(network.cuts, false);
  network.holds = longer(network.holds, false);
  network.sent = longer(network.sent, 0);
}

/** The leader with the highest term that hasn't crashed, or S1 if there is none. */
function latestLeader(hosts: readonly ServerHost[]): ServerId {
  const leaders = hosts.filter(({ status, server }) => status !== 'crashed' && server.role === 'leader');
  const [latest] = leaders.toSorted((a, b) => b.server.currentTerm - a.server.currentTerm);
  return latest?.id ?? 1;
}
