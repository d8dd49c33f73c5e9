export const propertyNames = {
  electionSafety: 'Election Safety',
  leaderAppendOnly: 'Leader Append-Only',
  logMatching: 'Log Matching',
  leaderCompleteness: 'Leader Completeness',
  stateMachineSafety: 'State Machine Safety',
  linearizability: 'Linearizability',
};
