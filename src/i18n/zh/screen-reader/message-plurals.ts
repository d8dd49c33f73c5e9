import type * as en from '../../en/screen-reader/message-plurals';

export const messagePluralForms: Record<keyof typeof en.messagePluralForms, string> = {
  RequestVote: '条投票请求',
  RequestVoteResponse: '条投票回复',
  AppendEntries: '条带日志条目的 AppendEntries',
  AppendEntriesResponse: '条 AppendEntries 回复',
  InstallSnapshot: '份快照',
  InstallSnapshotResponse: '条快照回复',
  PreVote: '条预投票请求',
  PreVoteResponse: '条预投票回复',
  TimeoutNow: '条 TimeoutNow',
  ReadIndex: '条 ReadIndex 请求',
  ReadIndexResponse: '条 ReadIndex 回复',
  heartbeat: '条心跳',
};
