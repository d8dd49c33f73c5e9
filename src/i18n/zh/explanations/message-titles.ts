import type { messageTitles as en } from '../../en/explanations/message-titles';
import { commonPhrases } from '../core/common-phrases';

const { entries } = commonPhrases;

export const messageTitles: typeof en = {
  RequestVote: ({ from, to, term }) => `${from} 请 ${to} 在任期 ${term} 投票给自己`,
  RequestVoteResponse: ({ from, to, yes }) => (yes ? `${from} 投票给 ${to}` : `${from} 拒绝投票给 ${to}`),
  AppendEntries: ({ from, to, count, index }) =>
    count === 0 ? `${from} 提醒 ${to}：领导者还是我` : `${from} 给 ${to} 发去${entries(index - count + 1, index)}`,
  AppendEntriesResponse: ({ from, to, yes, index }) => {
    if (!yes) return `${from} 拒绝了 ${to} 发来的内容`;
    return index === 0 ? `${from} 答复 ${to}` : `${from} 答复 ${to}：到条目 ${index} 为止，两边日志一致`;
  },
  InstallSnapshot: ({ from, to, index }) => `${from} 把到条目 ${index} 为止的快照发给 ${to}`,
  InstallSnapshotResponse: ({ from, to, index }) => `${from} 答复 ${to}：到条目 ${index} 为止都有了`,
  PreVote: ({ from, to }) => `${from} 问 ${to}：你会投票给我吗？`,
  PreVoteResponse: ({ from, to, yes }) => `${from} 答复 ${to}：${yes ? '会' : '不会'}`,
  TimeoutNow: ({ from, to }) => `${from} 请 ${to} 接班`,
  ReadIndex: ({ from, to }) => `${from} 问 ${to}：日志提交到哪里了？`,
  ReadIndexResponse: ({ from, to, index }) => `${from} 答复 ${to}：提交到条目 ${index}`,
};
