/** Summaries of what each message says, used as titles for the explanation of why it was sent. */
import type { MessageType } from '../../../engine/raft';
import type { RaftMessageTextParams } from '../../explanation-text-types';
import { commonPhrases } from '../core/common-phrases';

const { entries } = commonPhrases;

export const messageTitles: Readonly<Record<MessageType, (facts: RaftMessageTextParams) => string>> = {
  RequestVote: ({ from, to, term }) => `${from} asks ${to} for its vote in term ${term}`,
  RequestVoteResponse: ({ from, to, yes }) => (yes ? `${from} votes for ${to}` : `${from} denies ${to}’s vote request`),
  AppendEntries: ({ from, to, count, index }) =>
    count === 0 ? `${from} sends ${to} a heartbeat` : `${from} sends ${to} ${entries(index - count + 1, index)}`,
  AppendEntriesResponse: ({ from, to, yes, index }) => {
    if (!yes) return `${from} rejects ${to}’s request`;
    return index === 0
      ? `${from} replies to ${to}`
      : `${from} tells ${to} that their logs match through entry ${index}`;
  },
  InstallSnapshot: ({ from, to, index }) => `${from} sends ${to} a snapshot through entry ${index}`,
  InstallSnapshotResponse: ({ from, to, index }) => `${from} tells ${to} that it has everything through entry ${index}`,
  PreVote: ({ from, to }) => `${from} asks ${to} for a pre-vote`,
  PreVoteResponse: ({ from, to, yes }) => `${from} ${yes ? 'grants' : 'denies'} ${to}’s pre-vote request`,
  TimeoutNow: ({ from, to }) => `${from} asks ${to} to take over`,
  ReadIndex: ({ from, to }) => `${from} asks ${to} for its commit index`,
  ReadIndexResponse: ({ from, to, index }) => `${from} tells ${to} that the log is committed through entry ${index}`,
};
