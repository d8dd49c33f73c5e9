/** Raft's vocabulary. `forms` lists the spellings to look for in a sentence; plurals match automatically. */
export const glossaryTexts = {
  'commit-index': {
    name: 'commitIndex',
    forms: ['commitIndex', 'commit index'],
    says: 'The highest log index that a server knows is committed. It can safely apply everything up to there.',
  },
  'last-applied': {
    name: 'lastApplied',
    forms: ['lastApplied'],
    says: 'The index of the last entry that a server has applied to its state machine.',
  },
  'next-index': {
    name: 'nextIndex',
    forms: ['nextIndex'],
    says: 'The index of the next entry that the leader will send to a follower. The leader keeps one for each follower.',
  },
  'match-index': {
    name: 'matchIndex',
    forms: ['matchIndex'],
    says: 'The highest index at which the leader knows that a follower’s log matches its own. The leader uses it to count replicas.',
  },
  'prev-log-index': {
    name: 'prevLogIndex',
    forms: ['prevLogIndex', 'prevLogTerm', 'consistency check'],
    says: 'The index of the entry just before the new ones; prevLogTerm is its term. In the consistency check, a follower rejects the request unless it has that entry.',
  },
  'voted-for': {
    name: 'votedFor',
    forms: ['votedFor'],
    says: 'The candidate that a server voted for in its current term. It’s kept on disk so that the server can’t vote twice.',
  },
  'current-term': {
    name: 'currentTerm',
    forms: ['currentTerm', 'current term'],
    says: 'The highest term that a server has seen. It never decreases.',
  },
  'append-entries': {
    name: 'AppendEntries',
    forms: ['AppendEntries'],
    says: 'The RPC that a leader uses to replicate entries. With no entries, it serves as a heartbeat.',
  },
  'request-vote': {
    name: 'RequestVote',
    forms: ['RequestVote', 'vote request'],
    says: 'The RPC that a candidate uses to ask for a vote. It includes the index and term of the candidate’s last entry.',
  },
  'install-snapshot': {
    name: 'InstallSnapshot',
    forms: ['InstallSnapshot'],
    says: 'The RPC that a leader uses to send its snapshot when it has discarded entries that a follower needs.',
  },
  'pre-vote': {
    name: 'PreVote',
    forms: ['PreVote', 'pre-vote'],
    says: 'A trial run before an election. A server increments its term only if a majority says it would get their votes.',
  },
  'check-quorum': {
    name: 'CheckQuorum',
    forms: ['CheckQuorum'],
    says: 'An option that makes a leader step down if it hasn’t heard from a majority within an election timeout.',
  },
  'read-index': {
    name: 'ReadIndex',
    forms: ['ReadIndex'],
    says: 'A way to read safely without a log entry. For each read, the leader waits until an entry from its current term has committed, records its commitIndex, waits for a majority to acknowledge a new round of heartbeats, and applies up to that index before answering.',
  },
  'joint-consensus': {
    name: 'Joint consensus',
    forms: ['joint consensus', 'Cold,new'],
    says: 'A transitional phase of a membership change, in which every decision needs a majority of both the old and the new configuration.',
  },
  'split-vote': {
    name: 'Split vote',
    forms: ['split vote'],
    says: 'An election in which the votes are divided and no candidate gets a majority. The servers try again in a new term.',
  },
  'election-timeout': {
    name: 'Election timeout',
    forms: ['election timeout', 'timer'],
    says: 'How long a follower waits to hear from a leader before it becomes a candidate. It’s randomized to avoid ties.',
  },
  'state-machine': {
    name: 'State machine',
    forms: ['state machine'],
    says: 'The application’s data, which changes only by applying the commands in the log, in order.',
  },
  'serial-number': {
    name: 'Serial number',
    forms: ['serial number'],
    says: 'A number that a client gives each command. Together with the client’s ID, it lets the state machine recognize a retry and run the command only once.',
  },
  'no-op': {
    name: 'No-op',
    forms: ['no-op', 'empty entry'],
    says: 'An empty entry that a leader appends at the start of its term. Once it commits, so does everything before it.',
  },
  linearizable: {
    name: 'Linearizable',
    forms: ['linearizable', 'linearizability'],
    says: 'Behaving like a single server, with each operation taking effect at one instant between its request and its reply.',
  },
  'state-machine-safety': {
    name: 'State Machine Safety',
    forms: ['State Machine Safety'],
    says: 'No two servers ever apply different entries at the same index.',
  },
  'log-matching': {
    name: 'Log Matching',
    forms: ['Log Matching'],
    says: 'If two logs have an entry with the same index and term, they’re identical up to that entry.',
  },
  'leader-append-only': {
    name: 'Leader Append-Only',
    forms: ['Leader Append-Only'],
    says: 'While a server is the leader, it only adds to the end of its log.',
  },
  'leader-completeness': {
    name: 'Leader Completeness',
    forms: ['Leader Completeness'],
    says: 'Once an entry is committed in some term, it’s in the log of every leader of a later term.',
  },
  'election-safety': {
    name: 'Election Safety',
    forms: ['Election Safety'],
    says: 'A term has at most one leader.',
  },
  'election-restriction': {
    name: 'Election restriction',
    forms: ['election restriction'],
    says: 'A server votes only for a candidate whose log is at least as up-to-date as its own.',
  },
  'up-to-date': {
    name: 'Up-to-date',
    forms: ['up-to-date', 'up to date', 'last entries'],
    says: 'The log whose last entry has the higher term is more up-to-date. If those terms are equal, the longer log is.',
  },
  'own-term': {
    name: 'Commit rule',
    forms: ['own term', 'commit rule'],
    says: 'A leader counts replicas only for entries from its current term. An older entry commits when a later one does.',
  },
  'figure-8': {
    name: 'Figure 8',
    forms: ['Figure 8'],
    says: 'The Raft paper’s example of an entry that gets overwritten even though a majority stores it.',
  },
  conflict: {
    name: 'Conflict',
    forms: ['conflict'],
    says: 'Two entries with the same index but different terms. The follower deletes its entry and everything after it.',
  },
  'stale-read': {
    name: 'Stale read',
    forms: ['stale read'],
    says: 'A read that misses a write that completed before the read began.',
  },
  'broadcast-time': {
    name: 'Broadcast time',
    forms: ['broadcast time'],
    says: 'How long it takes a server to send a request to all the others and get their replies.',
  },
  configuration: {
    name: 'Configuration',
    forms: ['configuration'],
    says: 'The set of servers that count toward a majority. Changes to it are stored as log entries.',
  },
  partition: {
    name: 'Partition',
    forms: ['partition'],
    says: 'A network failure that keeps one group of servers from communicating with the rest.',
  },
  consensus: {
    name: 'Consensus',
    forms: ['consensus'],
    says: 'Getting several servers to agree on the same commands in the same order, even when some of them fail.',
  },
  index: {
    name: 'Index',
    forms: ['index'],
    says: 'An entry’s position in the log, starting at 1.',
  },
  'multi-raft': {
    name: 'Multi-Raft',
    forms: ['Multi-Raft'],
    says: 'Running many Raft groups on the same servers. Each group has its own leader and log and holds part of the data.',
  },
  lease: {
    name: 'Lease',
    forms: ['lease'],
    says: 'A period in which a leader that has committed an entry from its own term can answer reads alone. It needs a majority to acknowledge a heartbeat and then ignore vote requests for the minimum election timeout. The lease counts from when that heartbeat was sent, and is shorter than the timeout to allow for bounded clock drift.',
  },
  learner: {
    name: 'Learner',
    forms: ['learner'],
    says: 'A server that receives the log but isn’t counted in elections or commits.',
  },
  snapshot: {
    name: 'Snapshot',
    forms: ['snapshot'],
    says: 'A saved copy of the state machine and the configuration as of an applied entry, with that entry’s index and term. Once it’s on disk, it replaces that entry and everything before it.',
  },
  heartbeat: {
    name: 'Heartbeat',
    forms: ['heartbeat'],
    says: 'An empty AppendEntries request that tells a follower the leader is still alive.',
  },
  majority: {
    name: 'Majority',
    forms: ['majority', 'majorities', 'quorum'],
    says: 'More than half of all the servers, with crashed ones included in the total. It’s also called a quorum. Any two majorities share a server.',
  },
  candidate: {
    name: 'Candidate',
    forms: ['candidate'],
    says: 'A server that’s asking the others to elect it as the leader.',
  },
  follower: {
    name: 'Follower',
    forms: ['follower'],
    says: 'A server that only responds to requests from leaders and candidates.',
  },
  leader: {
    name: 'Leader',
    forms: ['leader'],
    says: 'The server that accepts all writes and replicates them to the others. Each term has at most one.',
  },
  committed: {
    name: 'Committed',
    forms: ['committed'],
    says: 'Guaranteed never to be lost. An entry is committed once a majority accepts it during the term in which it was created, or once a later entry in the same log commits.',
  },
  applied: {
    name: 'Applied',
    forms: ['applied', 'applies'],
    says: 'An entry is applied when a server runs its command on the state machine.',
  },
  election: {
    name: 'Election',
    forms: ['election'],
    says: 'How servers choose a leader. A candidate asks for votes and wins if a majority votes for it in the same term.',
  },
  vote: {
    name: 'Vote',
    forms: ['vote'],
    says: 'Each server has one vote per term. It goes to the first candidate in its current term whose log is at least as up-to-date as the voter’s.',
  },
  entry: {
    name: 'Entry',
    forms: ['entry', 'entries'],
    says: 'One item in the log. It holds a command and the term in which a leader created it.',
  },
  log: {
    name: 'Log',
    forms: ['log'],
    says: 'The ordered list of commands. Every server keeps a copy.',
  },
  term: {
    name: 'Term',
    forms: ['term'],
    says: 'A numbered period with at most one leader. Each election starts a new term.',
  },
  replication: {
    name: 'Replication',
    forms: ['replication'],
    says: 'Keeping copies of the same data on several servers so that it survives failures.',
  },
  command: {
    name: 'Command',
    forms: ['command'],
    says: 'An operation that a client asks the state machine to run, such as setting x to 3.',
  },
  deterministic: {
    name: 'Deterministic',
    forms: ['deterministic'],
    says: 'Always producing the same result from the same commands in the same order.',
  },
  'split-brain': {
    name: 'Split brain',
    forms: ['split brain'],
    says: 'A failure in which two parts of a cluster both commit writes and their data diverges. Raft prevents it by requiring a majority.',
  },
  safety: {
    name: 'Safety',
    forms: ['safety'],
    says: 'The guarantee that the cluster never produces a wrong result, even when servers crash or messages are delayed or lost.',
  },
  availability: {
    name: 'Availability',
    forms: ['availability'],
    says: 'The ability to keep serving clients. A cluster of 2f + 1 servers can stay available with f of them down.',
  },
  rpc: {
    name: 'RPC',
    forms: ['RPC'],
    says: 'Remote procedure call: a request from one server to another, together with its reply.',
  },
  persist: {
    name: 'Persist',
    forms: ['persist'],
    says: 'To write state to disk so that it survives a crash. A server persists currentTerm, votedFor, and its log before it sends any message that depends on them.',
  },
  'log-compaction': {
    name: 'Log compaction',
    forms: ['log compaction'],
    says: 'Discarding old log entries once a snapshot has captured their effect.',
  },
};
