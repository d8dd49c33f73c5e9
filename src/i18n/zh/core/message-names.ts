/** The display name for each type of message. */
import type * as en from '../../en/core/message-names';

export const messageNames: typeof en.messageNames = {
  RequestVote: '投票请求',
  RequestVoteResponse: '投票回复',
  AppendEntries: 'AppendEntries 请求',
  AppendEntriesResponse: 'AppendEntries 回复',
  InstallSnapshot: '快照',
  InstallSnapshotResponse: '快照回复',
  PreVote: '预投票请求',
  PreVoteResponse: '预投票回复',
  TimeoutNow: 'TimeoutNow',
  ReadIndex: 'ReadIndex 请求',
  ReadIndexResponse: 'ReadIndex 回复',
  ClientRequest: '客户端请求',
  ClientResponse: '给客户端的回复',
};

export const messageSymbolNames: typeof en.messageSymbolNames = {
  vote: '投票请求',
  granted: '同意投票',
  denied: '拒绝投票',
  append: 'AppendEntries',
  heartbeat: '心跳',
  success: '成功',
  rejected: '拒绝',
  snapshot: '安装快照',
  installed: '快照已安装',
  prevote: '预投票请求',
  pregranted: '同意预投票',
  predenied: '拒绝预投票',
  handover: 'TimeoutNow',
  readindex: 'ReadIndex 请求',
  readable: 'ReadIndex 回复',
};
