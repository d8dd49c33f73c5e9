/** The words of Raft. `forms`: how they are written in sentences; plurals are recognised. */
export const glossaryTexts = {
  'commit-index': {
    name: 'commitIndex',
    forms: ['commitIndex', 'commit index'],
    says: 'The last entry that a server knows to be committed. Everything up to it is safe.',
  },
  'last-applied': {
    name: 'lastApplied',
    forms: ['lastApplied'],
    says: 'The last entry that a server has carried out on its own data.',
  },
  'next-index': {
    name: 'nextIndex',
    forms: ['nextIndex'],
    says: 'The entry that the leader will send to a follower next. It has one for each follower.',
  },
  'match-index': {
    name: 'matchIndex',
    forms: ['matchIndex'],
    says: 'How far a follower’s log surely equals the leader’s. The leader counts copies with it.',
  },
  'prev-log-index': {
    name: 'prevLogIndex',
    forms: ['prevLogIndex', 'prevLogTerm', 'consistency check'],
    says: 'The entry right before the new ones. A follower that does not have it refuses them.',
  },
  'voted-for': {
    name: 'votedFor',
    forms: ['votedFor'],
    says: 'Whom a server has voted for in its current term. It is on disk, so that nobody votes twice.',
  },
  'current-term': {
    name: 'currentTerm',
    forms: ['currentTerm'],
    says: 'The newest term that a server has heard of. It never goes down.',
  },
  'append-entries': {
    name: 'AppendEntries',
    forms: ['AppendEntries'],
    says: 'The leader’s message to a follower: new entries, or none, as a heartbeat.',
  },
  'request-vote': {
    name: 'RequestVote',
    forms: ['RequestVote', 'vote request'],
    says: 'A candidate’s message that asks for a vote, and says how its log ends.',
  },
  'install-snapshot': {
    name: 'InstallSnapshot',
    forms: ['InstallSnapshot'],
    says: 'The leader’s message with a snapshot, for a follower whose next entry it no longer has.',
  },
  'pre-vote': {
    name: 'PreVote',
    forms: ['PreVote', 'pre-vote'],
    says: 'A question before an election: could I win? Only then does a server raise its term.',
  },
  'check-quorum': {
    name: 'CheckQuorum',
    forms: ['CheckQuorum'],
    says: 'A leader that no majority has answered for an election timeout steps down.',
  },
  'read-index': {
    name: 'ReadIndex',
    forms: ['ReadIndex'],
    says: 'A way to read safely without a log entry: a leader that has committed in its own term asks a majority whether it still leads, and applies all that was committed before it answers.',
  },
  'joint-consensus': {
    name: 'Joint consensus',
    forms: ['joint consensus', 'Cold,new'],
    says: 'The time between two lists of members, when every decision needs a majority of both.',
  },
  'split-vote': {
    name: 'Split vote',
    forms: ['split vote'],
    says: 'Several candidates share the votes, and none has a majority. The next term decides.',
  },
  'election-timeout': {
    name: 'Election timeout',
    forms: ['election timeout', 'timer'],
    says: 'How long a follower waits for its leader before it becomes a candidate itself. It is random.',
  },
  'state-machine': {
    name: 'State machine',
    forms: ['state machine'],
    says: 'The data of the application, which changes only as the log says. Same log, same data.',
  },
  'serial-number': {
    name: 'Serial number',
    forms: ['serial number'],
    says: 'The number that a client gives each command, so that a repeated one is carried out only once.',
  },
  'no-op': {
    name: 'No-op',
    forms: ['no-op', 'empty entry'],
    says: 'The empty entry with which a leader begins its term. Once it is committed, so is everything before it.',
  },
  linearizable: {
    name: 'Linearizable',
    forms: ['linearizable', 'linearizability'],
    says: 'As if one server did each operation at one instant, between its request and its answer.',
  },
  'state-machine-safety': {
    name: 'State Machine Safety',
    forms: ['State Machine Safety'],
    says: 'No two servers ever apply different entries at the same index.',
  },
  'log-matching': {
    name: 'Log Matching',
    forms: ['Log Matching'],
    says: 'If two logs have an entry with the same index and term, they are equal up to there.',
  },
  'leader-append-only': {
    name: 'Leader Append-Only',
    forms: ['Leader Append-Only'],
    says: 'While it leads, a server never deletes or changes an entry of its own log.',
  },
  'leader-completeness': {
    name: 'Leader Completeness',
    forms: ['Leader Completeness'],
    says: 'An entry that is committed in some term is in the log of every leader of a later term.',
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
    forms: ['up-to-date', 'up to date', 'last entries’ terms'],
    says: 'Of two logs, the one whose last entry has the later term is more up-to-date. With equal last terms, it is the longer one.',
  },
  'own-term': {
    name: 'Own term',
    forms: ['own term'],
    says: 'The term in which a leader took an entry. Only in that term do its copies count; later, it commits with a newer entry.',
  },
  'figure-8': {
    name: 'Figure 8',
    forms: ['Figure 8'],
    says: 'The paper’s example of an entry that is on a majority, and is overwritten all the same.',
  },
  conflict: {
    name: 'Conflict',
    forms: ['conflict'],
    says: 'A follower’s entry with the same index as the leader’s, but another term. It is deleted, with all after it.',
  },
  'stale-read': {
    name: 'Stale read',
    forms: ['stale read'],
    says: 'An answer that misses a write which was done before the read began.',
  },
  'broadcast-time': {
    name: 'Broadcast time',
    forms: ['broadcast time'],
    says: 'How long it takes to send a message to all servers, and to get their answers.',
  },
  configuration: {
    name: 'Configuration',
    forms: ['configuration'],
    says: 'The list of the servers whose votes and copies count. It is an entry of the log.',
  },
  partition: {
    name: 'Partition',
    forms: ['partition'],
    says: 'The network splits, and servers on one side cannot hear those on the other.',
  },
  consensus: {
    name: 'Consensus',
    forms: ['consensus'],
    says: 'Several servers agree on the same things in the same order, although some of them fail.',
  },
  index: {
    name: 'Index',
    forms: ['index'],
    says: 'The place of an entry in the log, counted from 1.',
  },
  'multi-raft': {
    name: 'Multi-Raft',
    forms: ['Multi-Raft'],
    says: 'Many Raft groups on the same servers. Each has its own leader and log, and holds a part of the data.',
  },
  lease: {
    name: 'Lease',
    forms: ['lease'],
    says: 'A time in which no other leader can be elected, so the leader may answer reads alone.',
  },
  learner: {
    name: 'Learner',
    forms: ['learner'],
    says: 'A new server that copies the log, but has no vote yet.',
  },
  snapshot: {
    name: 'Snapshot',
    forms: ['snapshot'],
    says: 'The data as it is after some entry. It replaces that entry and all before it.',
  },
  heartbeat: {
    name: 'Heartbeat',
    forms: ['heartbeat'],
    says: 'An empty AppendEntries that tells followers: your leader is alive.',
  },
  majority: {
    name: 'Majority',
    forms: ['majority', 'majorities', 'quorum'],
    says: 'More than half of all members, crashed ones included. Any two majorities share a server.',
  },
  candidate: {
    name: 'Candidate',
    forms: ['candidate'],
    says: 'A server that wants to lead, and asks the others for their votes.',
  },
  follower: {
    name: 'Follower',
    forms: ['follower'],
    says: 'A server that does what the leader says, and answers candidates.',
  },
  leader: {
    name: 'Leader',
    forms: ['leader'],
    says: 'The server that takes all writes and copies them to the others. A term has one at most.',
  },
  committed: {
    name: 'Committed',
    forms: ['committed'],
    says: 'Safe for good: the entry, or a later one, has reached a majority in its own term. Every later leader has it.',
  },
  applied: {
    name: 'Applied',
    forms: ['applied', 'applies'],
    says: 'Carried out: the command has changed the data of this server.',
  },
  election: {
    name: 'Election',
    forms: ['election'],
    says: 'How servers choose a leader: one asks for votes, and wins with those of a majority.',
  },
  vote: {
    name: 'Vote',
    forms: ['vote'],
    says: 'Each server has one in each term, and gives it to the first candidate with a good enough log.',
  },
  entry: {
    name: 'Entry',
    forms: ['entry', 'entries'],
    says: 'One place in the log: a command, with the term in which a leader took it.',
  },
  log: {
    name: 'Log',
    forms: ['log'],
    says: 'The list of all commands in order. Every server keeps a copy.',
  },
  term: {
    name: 'Term',
    forms: ['term'],
    says: 'A period with one leader at most, numbered 1, 2, 3 and so on. Each election begins a new one.',
  },
};
