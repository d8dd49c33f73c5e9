/** What a message says, as the title of why it was sent. */
import type { MessageType } from '../../../engine/raft';
import type { RaftMessageTextParams } from '../../explanation-text-types';
import { commonPhrases } from '../core/common-phrases';

const { entries } = commonPhrases;

export const messageTitles: Readonly<Record<MessageType, (facts: RaftMessageTextParams) => string>> = {
  RequestVote: ({ from, to, term }) => `${from} asks ${to} for its vote in term ${term}`,
  RequestVoteResponse: ({ from, to, yes }) => (yes ? `${from} gives ${to} its vote` : `${from} refuses ${to} its vote`),
  AppendEntries: ({ from, to, count, index }) =>
    count === 0 ? `${from} reminds ${to} that it leads` : `${from} sends ${to} ${entries(index - count + 1, index)}`,
  AppendEntriesResponse: ({ from, to, yes, index }) => {
    if (!yes) return `${from} rejects what ${to} sent`;
    return index === 0 ? `${from} answers ${to}` : `${from} tells ${to}: our logs match up to entry ${index}`;
  },
  InstallSnapshot: ({ from, to, index }) => `${from} sends ${to} its snapshot, up to entry ${index}`,
  InstallSnapshotResponse: ({ from, to, index }) => `${from} tells ${to}: I have everything up to entry ${index}`,
  PreVote: ({ from, to }) => `${from} asks ${to}: would you vote for me?`,
  PreVoteResponse: ({ from, to, yes }) => `${from} tells ${to}: ${yes ? 'yes, I would' : 'no, I would not'}`,
  TimeoutNow: ({ from, to }) => `${from} asks ${to} to take over`,
  ReadIndex: ({ from, to }) => `${from} asks ${to} how far the log is committed`,
  ReadIndexResponse: ({ from, to, index }) => `${from} tells ${to}: committed up to entry ${index}`,
};
