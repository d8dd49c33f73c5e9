export const propertyNames = {
  electionSafety: '选举安全性',
  leaderAppendOnly: '领导者只追加',
  logMatching: '日志匹配',
  leaderCompleteness: '领导者完整性',
  stateMachineSafety: '状态机安全性',
  linearizability: '线性一致性',
};
