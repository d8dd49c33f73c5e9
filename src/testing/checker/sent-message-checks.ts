/** Checks the messages that a server sends. Their content must be true, and what they promise must be on disk. */
import type { TraceCheckContext } from './check-context';
import { requestOfResponse } from './match-response-to-request';
import { checkInstallSnapshot, lastIncludedEntryOf } from './snapshot-checks';
import { intField, type JsonLine, stringField } from './trace-line-fields';
import { parseMessageEntries, type TracedLog, tracedEntryAt } from './traced-log-tree';
import type { TracedServer } from './traced-server';
import {
  checkPreVote,
  checkPreVoteResponse,
  checkRequestVote,
  checkTimeoutNow,
  checkVoteResponse,
} from './vote-message-checks';

type Check = (server: TracedServer, message: JsonLine, around: TraceCheckContext) => void;

const CHECKS: Readonly<Record<string, Check>> = {
  RequestVote: checkRequestVote,
  RequestVoteResponse: checkVoteResponse,
  PreVote: checkPreVote,
  PreVoteResponse: checkPreVoteResponse,
  TimeoutNow: checkTimeoutNow,
  ReadIndex: ({ id, state }, _, { report }) => {
    if (state.role === 'leader') report('send', `${id} leads and asks for a ReadIndex`);
  },
  ReadIndexResponse: checkReadIndex,
  AppendEntries: checkAppendEntries,
  AppendEntriesResponse: checkAppendResponse,
  InstallSnapshot: checkInstallSnapshot,
  InstallSnapshotResponse: checkInstallResponse,
};

export function checkSentMessage(server: TracedServer, message: JsonLine, around: TraceCheckContext): void {
  const { id, state, durable } = server;
  const { report, features } = around;
  const type = stringField(message, 'type');
  const term = intField(message, 'term');
  // A pre-vote may carry the next term instead of the current one.
  const named = type === 'PreVote' && term === state.term + 1;
  if (term !== state.term && !named) report('send', `${id} sends ${type} of a term that is not its own`);
  const canvass = type === 'RequestVote' && features.parallelVoteWrite === true;
  if (durable.term !== state.term && !canvass)
    report('durability', `${id} tells term ${state.term} before it is on disk`);
  const check = Object.hasOwn(CHECKS, type) ? CHECKS[type] : null;
  if (check === null) report('format', `${id} sends a message of unknown type ${type}`);
  else check(server, message, around);
}

function checkAppendEntries({ id, state }: TracedServer, message: JsonLine, { report }: TraceCheckContext): void {
  if (state.role !== 'leader') report('send', `${id} sends AppendEntries and does not lead`);
  const wrong = () => report('send', `${id} sends entries that its log does not hold`);
  let node: TracedLog | null = tracedEntryAt(state.log, intField(message, 'prevLogIndex'));
  if (node === null || node.term !== intField(message, 'prevLogTerm')) {
    wrong();
    return;
  }
  const entries = parseMessageEntries(message);
  for (let i = entries.length; i > 0; i--) {
    node = tracedEntryAt(state.log, intField(message, 'prevLogIndex') + i);
    if (node === null || node.term !== entries[i - 1].term || node.cmd !== entries[i - 1].cmd) {
      wrong();
      return;
    }
  }
  if (intField(message, 'leaderCommit') !== state.commitIndex)
    report('send', `${id} tells another commitIndex than its own`);
}

function checkAppendResponse(server: TracedServer, message: JsonLine, { report }: TraceCheckContext): void {
  const { id, state, durable } = server;
  const request = requestOfResponse(server, message, 'AppendEntries', report);
  if (request === null) return;
  const current = intField(request, 'term') === state.term;
  const previous = intField(request, 'prevLogIndex');
  const entries = parseMessageEntries(request);
  if (message.success !== true) {
    const before = server.input?.before.log ?? state.log;
    const fits = tracedEntryAt(before, previous)?.term === intField(request, 'prevLogTerm');
    if (current && fits) report('reply', `${id} refuses entries that fit its log`);
    return;
  }
  if (!current) report('reply', `${id} accepts AppendEntries of an older term`);
  const vouched = previous + entries.length;
  if (intField(message, 'matchIndex') !== vouched) {
    report('reply', `${id} acknowledges up to ${String(message.matchIndex)}, verified is ${vouched}`);
  }
  const terms = [intField(request, 'prevLogTerm'), ...entries.map(({ term }) => term)];
  if (terms.some((term, i) => tracedEntryAt(state.log, previous + i)?.term !== term)) {
    report('reply', `${id} acknowledges entries that its log does not hold`);
  } else if (tracedEntryAt(durable.log, vouched) !== tracedEntryAt(state.log, vouched)) {
    report('durability', `${id} acknowledges entries before they are on disk`);
  }
}

/** A leader may give out a ReadIndex only after it has committed an entry of its own term. */
function checkReadIndex({ id, state }: TracedServer, message: JsonLine, { report }: TraceCheckContext): void {
  const index = intField(message, 'readIndex');
  if (state.role !== 'leader') report('send', `${id} tells a ReadIndex and does not lead`);
  else if (index > state.commitIndex)
    report('send', `${id} tells ReadIndex ${index}, committed is ${state.commitIndex}`);
  else if (tracedEntryAt(state.log, state.commitIndex)?.term !== state.term)
    report('send', `${id} tells a ReadIndex before it has committed an entry of its term`);
}

/** A server that acknowledges a snapshot must have it on disk. */
function checkInstallResponse(server: TracedServer, message: JsonLine, { report, history }: TraceCheckContext): void {
  const { id, state, durable } = server;
  const request = requestOfResponse(server, message, 'InstallSnapshot', report);
  if (request === null) return;
  const match = intField(message, 'matchIndex');
  if (intField(request, 'term') !== state.term) {
    if (match > 0) report('reply', `${id} accepts InstallSnapshot of an older term`);
    return;
  }
  const included = lastIncludedEntryOf(request, history);
  if (included === null || match !== included.index) {
    report('reply', `${id} acknowledges up to ${match}, the snapshot covers ${included?.index ?? 'nothing known'}`);
  } else if (tracedEntryAt(state.log, match) !== included) {
    report('reply', `${id} acknowledges a snapshot that it does not have`);
  } else if (tracedEntryAt(durable.log, match) !== included) {
    report('durability', `${id} acknowledges a snapshot before it is on disk`);
  }
}
