/** All servers of a trace, and the effect of each line on them. */
import type { TraceCheckContext } from './check-context';
import { GlobalPropertyChecker } from './global-safety-checks';
import { beginInputHandling, endInputHandling } from './input-handling';
import { applyCrashLine, applyPersistLine, applyRestartLine, applyStateMachineLine } from './persistence-checks';
import { checkSentMessage } from './sent-message-checks';
import { checkStateChange } from './state-change-checks';
import { intField, isObject, type JsonLine, stringListField, type ViolationReporter } from './trace-line-fields';
import { createTracedLogTree, logBeginsWith, type TracedLog } from './traced-log-tree';
import { TracedNetwork } from './traced-network';
import { newTracedServer, resetPerTermMemory, type TracedInput, type TracedServer } from './traced-server';
import { durableStateOf, mergeTracedState } from './traced-state';
import { recordBindingVote } from './vote-message-checks';

const INPUTS = ['timeout', 'tick', 'clientRequest', 'recv'];
const CHANGES = ['becomeFollower', 'becomeCandidate', 'becomeLeader', 'grantVote', 'voteCounted', 'acked', 'nacked'];
const OTHER_CHANGES = ['append', 'advanceCommit', 'persist', 'apply', 'send', 'snapshot', 'installSnapshot'];
const KINDS = [...INPUTS, ...CHANGES, ...OTHER_CHANGES];

export class CheckerCluster implements TraceCheckContext {
  readonly features: JsonLine;
  readonly timeout: TraceCheckContext['timeout'];
  readonly history: GlobalPropertyChecker;
  readonly network: TracedNetwork;
  readonly report: ViolationReporter;
  time = 0;
  private readonly servers = new Map<string, TracedServer>();

  constructor(header: JsonLine, report: ViolationReporter) {
    const nodes = stringListField(header.nodes);
    this.report = report;
    this.features = isObject(header.features) ? header.features : {};
    this.timeout = timeoutOf(header.electionTimeout);
    this.history = new GlobalPropertyChecker(
      createTracedLogTree(header.voters === undefined ? nodes : stringListField(header.voters)),
      report,
    );
    this.network = new TracedNetwork([], report);
    const initial = isObject(header.initial) ? header.initial : {};
    // Add the complete logs first, so that we know the entries in the other servers' snapshots.
    for (const id of nodes.slice().sort((a, b) => baseOf(initial[a]) - baseOf(initial[b]))) this.add(id, initial[id]);
  }

  holds(id: string, log: TracedLog): boolean {
    const server = this.servers.get(id);
    return server !== undefined && logBeginsWith(server.durable.log, log);
  }

  /** Adds a server whose state is durable. */
  private add(id: string, initial: unknown): void {
    const server = newTracedServer(id, this.history.root);
    if (isObject(initial)) server.state = mergeTracedState(server.state, initial, this.history, this.report);
    const { state } = server;
    server.durable = durableStateOf(state);
    server.applied = state.lastApplied;
    // A server that starts as the leader got its votes before the trace began.
    server.memory.granted = new Set(state.votes);
    recordBindingVote(server, state.term, state.votedFor, this.report);
    this.history.log(state.log);
    this.history.given(state.log, Math.max(state.commitIndex, state.base.index));
    this.servers.set(id, server);
    this.network.add(id);
  }

  line(line: JsonLine, kind: string): void {
    const id = String(line.node);
    const server = this.servers.get(id);
    if (kind === 'nodeAdded') {
      if (server === undefined) this.add(id, line.state);
      else this.report('format', `${id} appears a second time`);
    } else if (server === undefined) {
      this.report('format', `unknown node ${id}`);
    } else if (kind === 'restart') {
      applyRestartLine(server, line, this);
    } else if (!server.alive) {
      this.report('restart', `${id} is crashed and does something`);
    } else if (kind === 'crash') {
      applyCrashLine(server);
    } else {
      this.serverLine(server, line, kind);
    }
  }

  private serverLine(server: TracedServer, line: JsonLine, kind: string): void {
    if (!KINDS.includes(kind)) this.report('format', `unknown kind ${kind}`);
    if (INPUTS.includes(kind)) beginInputHandling(server, line, kind as TracedInput['kind'], this.network, this);
    if (isObject(line.state)) this.change(server, line.state);
    if (kind === 'persist') applyPersistLine(server, line.durable, this);
    if (kind === 'apply') applyStateMachineLine(server, line, this);
    if (kind === 'send') this.send(server, line.msg);
    const moves = kind === 'snapshot' || kind === 'installSnapshot';
    if (moves && intField(line, 'index') !== server.state.base.index) {
      this.report('snapshot', `${server.id}: ${kind} at ${intField(line, 'index')} leaves ${server.state.base.index}`);
    }
  }

  private change(server: TracedServer, news: JsonLine): void {
    const before = server.state;
    const { history } = this;
    server.state = mergeTracedState(before, news, history, this.report);
    const { state, id, memory } = server;
    if (state.term !== before.term) resetPerTermMemory(memory);
    history.log(state.log);
    checkStateChange(server, before, this);
    if (state.term !== before.term) memory.preGranted.clear();
    server.applied = Math.max(server.applied, state.base.index);
    const led = before.role === 'leader' && before.term === state.term;
    if (state.role === 'leader' && !led) {
      memory.elected = this.time;
      memory.round = this.time;
      history.elected(id, state.term, before.log);
    }
    if (this.features.autoPersist === true) applyPersistLine(server, undefined, this);
    if (state.commitIndex <= before.commitIndex) return;
    if (led || state.role === 'leader') history.commit(state.log, state.commitIndex, state.term);
    else history.agree(state.log, state.commitIndex);
  }

  private send(server: TracedServer, message: unknown): void {
    if (!isObject(message)) {
      this.report('format', 'there is no msg');
      return;
    }
    this.network.send(server.id, message, server.memory.round);
    if (server.input === null) this.report('send', `${server.id} sends outside of a handler`);
    checkSentMessage(server, message, this);
  }

  end(): void {
    for (const server of this.servers.values()) endInputHandling(server, this);
  }
}

const baseOf = (state: unknown): number =>
  isObject(state) && isObject(state.base) ? intField(state.base, 'index') : 0;

function timeoutOf(value: unknown): TraceCheckContext['timeout'] {
  if (!isObject(value) || typeof value.min !== 'number' || typeof value.max !== 'number') return null;
  return { min: value.min, max: value.max };
}
