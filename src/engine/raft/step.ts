/** The whole protocol as one function: server and input in, new server and effects out. */

import { assertNever } from '../utils';
import { startLeading } from './become-leader';
import type { ClientCommand } from './command';
import { takeSnapshot } from './commitment';
import type { EffectSink, ServerEffect, ServerInput } from './effects';
import { handleRequestVote, handleRequestVoteResponse, isDisruptiveVoteRequest, repeatVoteRequest } from './election';
import { handleAppendEntries } from './follower-append-entries';
import { handleInstallSnapshot } from './install-snapshot';
import { handleTimeoutNow, handleTransferRequest } from './leadership-transfer';
import { handleConfigurationRequest } from './membership';
import { type Message, type PreVote, responseSuccessOrNull } from './message';
import { isRuleDisabled } from './options';
import { handleElectionTimeout, handlePreVote, handlePreVoteResponse, requestPreVote } from './prevote';
import { handleRead, handleReadIndex, handleReadIndexResponse } from './reads';
import {
  handleAppendEntriesResponse,
  handleClientCommand,
  handleHeartbeatTimeout,
  handleInstallSnapshotResponse,
} from './replication';
import { adoptTerm } from './role-changes';
import type { RuleId } from './rule-catalog';
import { cloneServer, type RaftServer } from './server';

export interface ServerStepResult {
  /** The server after the input. The one passed in is unchanged. */
  readonly server: RaftServer;
  /** What the caller must carry out, in order. */
  readonly effects: readonly ServerEffect[];
  /** The rules that fired, in order. */
  readonly rules: readonly RuleId[];
}

/** Handles one input. Never throws, whatever the message. */
export function stepServer(server: RaftServer, input: ServerInput): ServerStepResult {
  const next = cloneServer(server);
  const collector = new Collector();
  stepServerInPlace(next, input, collector);
  collector.end();
  return { server: next, effects: collector.effects, rules: collector.rules };
}

/** The same step in place: changes `server` and calls `out`. Simulators use it, because nothing is copied. */
export function stepServerInPlace(server: RaftServer, input: ServerInput, out: EffectSink): void {
  switch (input.type) {
    case 'electionTimeout':
      handleElectionTimeout(server, out);
      return;
    case 'heartbeatTimeout':
      handleHeartbeatTimeout(server, out);
      return;
    case 'askVote':
      if (server.role === 'precandidate') requestPreVote(server, input.to, out);
      else repeatVoteRequest(server, input.to, out);
      return;
    case 'lead':
      if (server.role === 'leader') startLeading(server, server.log.term < server.currentTerm, out);
      return;
    case 'receive':
      receiveMessage(server, input.message, out);
      return;
    case 'clientRequest':
      handleClientRequest(server, input.command, out);
      return;
    case 'changeConfiguration':
      handleConfigurationRequest(server, input, out);
      return;
    case 'transferLeadership':
      handleTransferRequest(server, input.to, out);
      return;
    case 'compact':
      takeSnapshot(server, out);
      return;
    default:
      assertNever(input);
  }
}

/** Writes and some reads go through the log, other reads bypass it (§8). */
export function handleClientRequest(server: RaftServer, command: ClientCommand, out: EffectSink): void {
  if (command.operation.type === 'read') handleRead(server, command, out);
  else handleClientCommand(server, command, out);
}

/** Handles a message: first its term (Figure 2, All Servers), then its content. */
export function receiveMessage(server: RaftServer, message: Message, out: EffectSink): void {
  if (message.type === 'PreVote') {
    handlePreVote(server, message, out);
    return;
  }
  if (message.type === 'RequestVote' && isDisruptiveVoteRequest(server, message)) {
    out.rule('ignoreWhileLed');
    return;
  }
  if (isRuleDisabled(server.options, 'timerOnAnyRpc') && server.role !== 'leader') out.setTimer('election');
  if (message.term > server.currentTerm) adoptTerm(server, message.term, out);
  if (isOlderResponse(server, message)) out.rule('ignoreOlderResponse');
  else handleMessage(server, message, out);
}

/** Responses to requests of an earlier term are ignored (§5.1). Pre-vote responses name the term they belong to. */
function isOlderResponse(server: RaftServer, message: Message): boolean {
  if (message.term >= server.currentTerm || message.type === 'PreVoteResponse') return false;
  return responseSuccessOrNull(message) !== null && !isRuleDisabled(server.options, 'countStaleReplies');
}

function handleMessage(server: RaftServer, message: Exclude<Message, PreVote>, out: EffectSink): void {
  switch (message.type) {
    case 'RequestVote':
      handleRequestVote(server, message, out);
      return;
    case 'AppendEntries':
      handleAppendEntries(server, message, out);
      return;
    case 'RequestVoteResponse':
      handleRequestVoteResponse(server, message, out);
      return;
    case 'AppendEntriesResponse':
      handleAppendEntriesResponse(server, message, out);
      return;
    case 'InstallSnapshot':
      handleInstallSnapshot(server, message, out);
      return;
    case 'InstallSnapshotResponse':
      handleInstallSnapshotResponse(server, message, out);
      return;
    case 'PreVoteResponse':
      handlePreVoteResponse(server, message, out);
      return;
    case 'TimeoutNow':
      handleTimeoutNow(server, message, out);
      return;
    case 'ReadIndex':
      handleReadIndex(server, message, out);
      return;
    case 'ReadIndexResponse':
      handleReadIndexResponse(server, message, out);
      return;
    default:
      assertNever(message);
  }
}

/** Collects effects as data. Several changes before one message need only one write. */
class Collector implements EffectSink {
  readonly effects: ServerEffect[] = [];
  readonly rules: RuleId[] = [];
  private dirty = false;

  persist(): void {
    this.dirty = true;
  }

  send(message: Message): void {
    this.end();
    this.effects.push({ type: 'send', message });
  }

  setTimer(timer: 'election' | 'heartbeat'): void {
    this.effects.push({ type: 'setTimer', timer });
  }

  clearTimer(timer: 'election' | 'heartbeat'): void {
    this.effects.push({ type: 'clearTimer', timer });
  }

  apply(entry: Extract<ServerEffect, { type: 'apply' }>['entry']): void {
    this.effects.push({ type: 'apply', entry });
  }

  takeSnapshot(snapshot: Extract<ServerEffect, { type: 'takeSnapshot' }>['snapshot']): void {
    this.effects.push({ type: 'takeSnapshot', snapshot });
  }

  restore(snapshot: Extract<ServerEffect, { type: 'restore' }>['snapshot']): void {
    this.effects.push({ type: 'restore', snapshot });
  }

  respond(reply: Extract<ServerEffect, { type: 'respond' }>['reply']): void {
    this.end();
    this.effects.push({ type: 'respond', reply });
  }

  rule(id: RuleId): void {
    this.rules.push(id);
  }

  end(): void {
    if (!this.dirty) return;
    this.dirty = false;
    this.rules.push('persistBeforeSend');
    this.effects.push({ type: 'persist' });
  }
}
