/** The display name for each type of message. */
import type { MessageSymbol } from '../../../engine/cluster-model';
import type { MessageName } from '../../explanation-text-types';

/** These names are written for use in the middle of a sentence. */
export const messageNames: Readonly<Record<MessageName, string>> = {
  RequestVote: 'vote request',
  RequestVoteResponse: 'vote',
  AppendEntries: 'AppendEntries',
  AppendEntriesResponse: 'AppendEntries response',
  InstallSnapshot: 'snapshot',
  InstallSnapshotResponse: 'snapshot response',
  PreVote: 'pre-vote request',
  PreVoteResponse: 'pre-vote',
  TimeoutNow: 'TimeoutNow',
  ReadIndex: 'ReadIndex request',
  ReadIndexResponse: 'ReadIndex response',
  ClientRequest: 'client request',
  ClientResponse: 'reply to a client',
};

/** What each message mark means. */
export const messageSymbolNames: Readonly<Record<MessageSymbol, string>> = {
  vote: 'RequestVote',
  granted: 'Vote granted',
  denied: 'Vote denied',
  append: 'AppendEntries',
  heartbeat: 'Heartbeat',
  success: 'Success',
  rejected: 'Rejected',
  snapshot: 'InstallSnapshot',
  installed: 'Snapshot installed',
  prevote: 'PreVote',
  pregranted: 'Pre-vote granted',
  predenied: 'Pre-vote denied',
  handover: 'TimeoutNow',
  readindex: 'ReadIndex request',
  readable: 'ReadIndex response',
};
