/**
 * Plays a board move about a hundred times faster than the simulator. It steps the real servers, delivers their
 * messages immediately, and runs the real safety checks, so it duplicates none of Raft's rules.
 */
import { type ClientCommand, EMPTY_LOG, type Operation, type ServerId } from '../../cluster-model';
import type { SafetyMonitor } from '../../invariants/safety-monitor';
import {
  type ClientReply,
  cloneServer,
  type EffectSink,
  type Entry,
  isRuleDisabled,
  type Message,
  mayStartElection,
  type PersistentState,
  persistentStateOf,
  restartFromDisk,
  type ServerInput,
  type Snapshot,
  stepServerInPlace,
} from '../../raft';
import {
  applyEntryToKeyValueStore,
  cloneKeyValueStore,
  createKeyValueStore,
  isLinkCut,
  type KeyValueStore,
  MILLISECOND,
  type ServerHost,
  type SimulatedCluster,
  type Transition,
  type TransitionEvent,
} from '../../sim';
import { copyHost } from '../../sim/create-cluster';
import { summaryOf } from '../../sim/raft-cluster';
import { type BoardMove, talkKindOf } from '../board-move';
import { type Past, pastAfter } from './past';
import type { QuickPosition } from './quick-position';

/** Roughly one message delay on the board. */
const STEP_TIME = 15 * MILLISECOND;
/** Limits the messages per move, because with a rule off two servers may exchange messages forever. */
const MOST_MESSAGES = 2000;
const EMPTY_DISK: PersistentState = { currentTerm: 0, votedFor: null, log: EMPTY_LOG, snapshot: null };
const NONE: readonly never[] = [];

/**
 * Returns the position after a move without modifying `state`. Returns null if the server can't make the move, as with
 * a write to a follower, or if the move exceeds `MOST_MESSAGES`.
 */
export function quickMove(state: QuickPosition, move: BoardMove): QuickPosition | null {
  const { status, server } = state.hosts[(move.type === 'talk' ? move.from : move.server) - 1];
  if (move.type === 'restart' || move.type === 'wipe') return new QuickMove(state).restart(server.id, move.type);
  const leads = server.role === 'leader';
  if (status !== 'up' || !(leads || (move.type === 'talk' && mayStartElection(server)))) return null;
  const made = new QuickMove(state);
  return move.type === 'talk' ? made.talk(move.from, move.to) : made.request(server.id, move.type);
}

class QuickMove implements EffectSink {
  private readonly from: QuickPosition;
  private readonly cluster: SimulatedCluster;
  private readonly monitor: SafetyMonitor;
  private past: Past;
  private isWon = false;
  /** The two servers that can reach each other during this move, and the messages between them. */
  private pair: readonly ServerId[] = NONE;
  private readonly messages: Message[] = [];
  /** The server that's currently taking a step, and the results of that step. */
  private host: ServerHost;
  private events: TransitionEvent[] = [];
  private answers: TransitionEvent[] = [];
  private applied: string | null = null;
  private mustPersist = false;

  constructor(from: QuickPosition) {
    this.from = from;
    this.cluster = { ...from.origin, hosts: from.hosts.slice(), time: from.time };
    this.monitor = from.monitor.clone();
    this.past = from.past;
    this.host = from.hosts[0];
  }

  talk(from: ServerId, to: ServerId): QuickPosition | null {
    const kind = talkKindOf(this.from.hosts[from - 1], to);
    this.pair = [from, to];
    this.step(
      from,
      kind === 'ask' ? { type: 'askVote', to } : { type: kind === 'send' ? 'heartbeatTimeout' : 'electionTimeout' },
    );
    for (const message of this.messages) {
      if (this.messages.length > MOST_MESSAGES) return null;
      this.step(message.to, { type: 'receive', message });
    }
    return this.result();
  }

  request(id: ServerId, type: 'write' | 'read'): QuickPosition {
    const { origin, words, reads, hosts } = this.from;
    const { currentTerm, log, peers } = hosts[id - 1].server;
    // Name the value after its term and index, so that reordering two writes doesn't create a new position.
    let value = `${currentTerm}/${log.index + 1}`;
    while (words.includes(value)) value += '/';
    const operation: Operation =
      type === 'write' ? { type: 'put', key: 'x', value } : { type: 'read', key: 'x', mode: 'readIndex' };
    const client = type === 'write' ? 1 : 2;
    const serial = Math.max(...origin.clients.map((one) => one.serial)) + words.length + reads + 1;
    this.tellClient([{ type: 'invoke', client, serial, operation }]);
    this.step(id, { type: 'clientRequest', command: { type: 'client', client, serial, oldest: 0, operation } });
    if (type === 'read') return { ...this.result(), reads: reads + 1 };
    if (peers.length === 0) this.step(id, { type: 'heartbeatTimeout' });
    return { ...this.result(), words: [...words, value] };
  }

  restart(id: ServerId, type: 'restart' | 'wipe'): QuickPosition {
    const host = this.writableHost(id);
    const before = summaryOf(host);
    const { initial, options, electionMin } = host.server;
    if (type === 'wipe') host.durable = EMPTY_DISK;
    else host.status = 'up';
    const { snapshot } = host.durable;
    host.server = restartFromDisk(id, host.durable, initial, options, this.cluster.time);
    host.server.electionMin = electionMin;
    host.store = snapshot === null ? createKeyValueStore() : cloneKeyValueStore(snapshot.image as KeyValueStore);
    this.observe(host, before, NONE);
    return { ...this.result(), wipes: this.from.wipes + Number(type === 'wipe') };
  }

  private result(): QuickPosition {
    const { origin, words, reads, wipes } = this.from;
    const { cluster, monitor, past, isWon } = this;
    return { origin, hosts: cluster.hosts, monitor, past, time: cluster.time, words, reads, wipes, isWon };
  }

  /** Returns a host that's safe to modify, copying it first if it's still shared with the previous position. */
  private writableHost(id: ServerId): ServerHost {
    const { hosts } = this.cluster;
    const host = hosts[id - 1];
    if (host === this.from.hosts[id - 1])
      hosts[id - 1] = copyHost(host, cloneServer(host.server), cloneKeyValueStore(host.store));
    return hosts[id - 1];
  }

  private step(id: ServerId, input: ServerInput): void {
    const host = this.writableHost(id);
    const before = summaryOf(host);
    this.host = host;
    this.cluster.time += STEP_TIME;
    host.server.clock = this.cluster.time;
    stepServerInPlace(host.server, input, this);
    if (this.mustPersist) host.durable = persistentStateOf(host.server);
    this.mustPersist = false;
    this.observe(host, before, this.events.length > 0 ? this.events.splice(0) : NONE);
    if (this.answers.length > 0) this.tellClient(this.answers.splice(0));
  }

  private tellClient(events: readonly TransitionEvent[]): void {
    if (this.past.history !== null) this.observe(null, null, events);
  }

  private observe(host: ServerHost | null, before: Transition['before'], events: readonly TransitionEvent[]): void {
    const { cluster } = this;
    const transition: Transition = {
      seq: cluster.time,
      at: cluster.time,
      kind: 'deliver',
      cause: 0,
      server: host?.id ?? null,
      client: host === null ? 1 : null,
      flight: null,
      action: null,
      rules: NONE,
      events,
      before,
      after: host && summaryOf(host),
    };
    if (this.monitor.observe(transition, cluster).length > 0) this.isWon = true;
    this.past = pastAfter(this.past, transition);
  }

  // The EffectSink methods, which the servers call.

  persist(): void {
    this.mustPersist = true;
  }

  send(message: Message): void {
    const { from, to } = message;
    const { hosts, network } = this.cluster;
    if (this.pair.includes(to) && hosts[to - 1].status === 'up' && !isLinkCut(network, from, to))
      this.messages.push(message);
  }

  apply(entry: Entry): void {
    // State machines matter only if the goal depends on what clients see.
    if (this.past.history !== null) {
      const { store, server } = this.host;
      this.applied = applyEntryToKeyValueStore(store, entry, isRuleDisabled(server.options, 'noDedup')).value;
    }
    this.events.push({ type: 'apply', entry, value: this.applied });
  }

  respond(reply: ClientReply): void {
    if (reply.type === 'redirect') return;
    const { client, serial, operation } = (
      reply.type === 'read' ? reply.command : reply.entry.command
    ) as ClientCommand;
    const value = reply.type === 'read' ? (this.host.store.values.get(operation.key) ?? null) : this.applied;
    this.answers.push({ type: 'return', client, serial, operation, status: 'ok', value });
  }

  takeSnapshot(snapshot: Snapshot): void {
    snapshot.image = cloneKeyValueStore(this.host.store);
  }

  restore(snapshot: Snapshot): void {
    this.host.store = cloneKeyValueStore(snapshot.image as KeyValueStore);
  }

  setTimer(): void {}
  clearTimer(): void {}
  rule(): void {}
}
