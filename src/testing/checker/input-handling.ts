/** Tracks the handling of each input, which lasts until the server's next input. */
import { heardLeaderRecently, mayIgnoreVoteRequests, type TraceCheckContext } from './check-context';
import { checkRemovedLeaderSteppedDown } from './membership-checks';
import { checkSnapshotEntriesApplied, checkSnapshotInstalled } from './snapshot-checks';
import { expectedLogAfterMessage } from './state-change-checks';
import { canonicalJson, intField, type JsonLine, stringField } from './trace-line-fields';
import type { TracedNetwork } from './traced-network';
import type { TracedInput, TracedServer } from './traced-server';
import { preVoteTerm } from './vote-message-checks';

export function beginInputHandling(
  server: TracedServer,
  line: JsonLine,
  kind: TracedInput['kind'],
  network: TracedNetwork,
  around: TraceCheckContext,
): void {
  endInputHandling(server, around);
  const { state, id, memory } = server;
  const { time, report } = around;
  const message = kind === 'recv' ? network.receive(id, line) : null;
  const cmd = kind === 'clientRequest' ? canonicalJson(line.cmd ?? null) : null;
  server.input = { kind, message, cmd, time, before: state, answered: false };
  if (message !== null) recordDelivery(server, message, network, time);
  if (kind === 'tick') memory.round = time;
  if (kind === 'timeout' && state.deadline !== null && time < state.deadline) {
    report('timer', `${id}: its election timer fires before the deadline`);
  }
  if (kind === 'timeout' && state.role === 'leader') report('timer', `${id} leads and has an election timer`);
  if (kind !== 'timeout' && kind !== 'recv' && state.role !== 'leader') report('role', `${id} does not lead: ${kind}`);
}

/** Records what a delivered message tells the server, such as a vote, an acknowledgment, or that a leader is alive. */
function recordDelivery(
  { memory, state }: TracedServer,
  message: JsonLine,
  network: TracedNetwork,
  time: number,
): void {
  const from = stringField(message, 'from');
  const type = stringField(message, 'type');
  const term = intField(message, 'term');
  if (type === 'PreVoteResponse' && message.granted === true && term <= state.term) {
    const request = network.message(message.re);
    if (request === null || preVoteTerm(request) === state.term + 1) memory.preGranted.add(from);
  }
  if ((type === 'AppendEntries' || type === 'InstallSnapshot') && term >= state.term) memory.heard = { time, term };
  if (term !== state.term) return;
  if (type === 'RequestVoteResponse' && message.voteGranted === true) memory.granted.add(from);
  if (type !== 'AppendEntriesResponse' && type !== 'InstallSnapshotResponse') return;
  if (type === 'InstallSnapshotResponse' || message.success === true) {
    memory.acknowledged.set(from, Math.max(intField(message, 'matchIndex'), memory.acknowledged.get(from) ?? 0));
  }
  const known = memory.answered.get(from)?.round ?? Number.NEGATIVE_INFINITY;
  memory.answered.set(from, { heard: time, round: Math.max(network.roundOf(message.re), known) });
}

/** Runs the checks that apply once a server has finished handling an input. */
export function endInputHandling(server: TracedServer, around: TraceCheckContext): void {
  const { input, state, id } = server;
  const { report } = around;
  if (input === null || !server.alive) return;
  if (state.lastApplied !== server.applied) report('apply', `${id}: lastApplied is not what was applied`);
  checkRemovedLeaderSteppedDown(server, around);
  checkSnapshotEntriesApplied(server, around);
  const { message, before } = input;
  if (message === null) return;
  const type = stringField(message, 'type');
  const term = intField(message, 'term');
  if (state.term < term) checkIgnored(server, input, around);
  else if (type === 'RequestVote') checkHeld(server, input, around);
  if (term !== state.term || state.role === 'leader') return;
  if (type === 'AppendEntries' && state.log !== expectedLogAfterMessage(before, message))
    report('log', `${id} does not store what was sent`);
  if (type === 'InstallSnapshot') checkSnapshotInstalled(server, message, before, around);
}

/**
 * Checks a server that didn't adopt a newer term. That's valid for a pre-vote, and with `stickyLeader`, for a vote
 * request that the server was allowed to ignore.
 */
function checkIgnored(server: TracedServer, input: TracedInput, around: TraceCheckContext): void {
  const { features, report } = around;
  const { message } = input;
  if (message === null || message.type === 'PreVote') return;
  const sticky = features.stickyLeader === true && message.type === 'RequestVote' && message.transfer !== true;
  if (!sticky) report('term', `${server.id} does not adopt term ${intField(message, 'term')}`);
  else if (!mayIgnoreVoteRequests(server, input, around)) {
    report('sticky', `${server.id} takes no notice of a vote request and has heard no leader`);
  }
}

/** Checks that a server didn't adopt a newer term from a vote request that it should have ignored. */
function checkHeld(server: TracedServer, input: TracedInput, around: TraceCheckContext): void {
  const { message, before } = input;
  if (around.features.stickyLeader !== true || message?.transfer === true) return;
  if (before.role === 'leader' || server.state.term === before.term) return;
  if (heardLeaderRecently(server, input, around)) {
    around.report('sticky', `${server.id} adopts a candidate's term while it hears a leader`);
  }
}
