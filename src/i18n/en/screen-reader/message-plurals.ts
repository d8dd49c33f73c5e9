/** Messages counted in sentences. */
import type { MessageType } from '../../../engine/raft';

/** Singular and plural, after a number. */
export const messagePluralForms: Readonly<Record<MessageType | 'heartbeat', readonly [one: string, many: string]>> = {
  RequestVote: ['vote request', 'vote requests'],
  RequestVoteResponse: ['vote response', 'vote responses'],
  AppendEntries: ['AppendEntries with entries', 'AppendEntries with entries'],
  AppendEntriesResponse: ['AppendEntries response', 'AppendEntries responses'],
  InstallSnapshot: ['snapshot', 'snapshots'],
  InstallSnapshotResponse: ['snapshot response', 'snapshot responses'],
  PreVote: ['pre-vote request', 'pre-vote requests'],
  PreVoteResponse: ['pre-vote response', 'pre-vote responses'],
  TimeoutNow: ['TimeoutNow', 'TimeoutNow'],
  ReadIndex: ['ReadIndex request', 'ReadIndex requests'],
  ReadIndexResponse: ['ReadIndex response', 'ReadIndex responses'],
  heartbeat: ['heartbeat', 'heartbeats'],
};
