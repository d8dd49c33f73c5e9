/** The texts for "Raft on one page". Names in backticks come from the paper. */
export const summaryTexts = {
  title: 'Raft on one page',
  heading: 'Raft on one page',
  about:
    'The Raft paper sums up its rules in its Figure 2. Here they are in plain English, plus what later sections add. Select a rule to see it run.',
  inFigure2: 'Figure 2',
  notInFigure2: 'not in Figure 2',
  puzzle: 'Break it yourself',
  write: 'Write it as a function',
  hadBug: (project: string, year: number) => `${project} had this bug in ${year}:`,
  own: {
    title: 'Writing your own Raft?',
    write: 'Write a rule.',
    writeSays: 'Implement one of a server’s decisions, and we’ll test your code on a thousand simulated clusters.',
    debug: 'Debug your lab.',
    debugSays: 'Record a failing test from MIT’s 6.824 or 6.5840 and find out which rule your code broke.',
    bugs: 'Bugs from real libraries',
  },
  pseudocode: 'Pseudocode',
  print: 'Print',
  test: 'Test yourself',
  whatIfNot: 'Without the rule',
  withRule: 'With the rule',
  inSandbox: 'Open this run in the sandbox',
  inTour: 'See it in the tour',
  figure: 'Figure',
  inThePaper: 'The tours and the paper',
  roles: 'The three roles',
  glossary: 'Glossary',
  source:
    'Adapted from Ongaro and Ousterhout’s Raft paper (Figures 2 and 3, sections 5 to 8) and Ongaro’s dissertation.',
  parts: {
    state: 'Server state',
    messages: 'The two main RPCs',
    all: 'All servers',
    follower: 'Followers',
    candidate: 'Candidates',
    leader: 'Leaders',
    clients: 'Clients and timing',
    snapshots: 'Log compaction',
    members: 'Membership changes',
    properties: 'Safety properties',
  },
  lines: {
    'current-term': { name: 'currentTerm', says: 'The highest term the server has seen, starting at 0. Persistent.' },
    'voted-for': { name: 'votedFor', says: 'The candidate it voted for in the current term, if any. Persistent.' },
    log: {
      name: 'log',
      says: 'Entries, indexed from 1. Each holds a command and the term in which a leader created it. Persistent.',
    },
    'on-disk': {
      name: 'Persist first',
      says: 'A server persists `currentTerm`, `votedFor`, and its log before it sends any message that depends on them.',
    },
    volatile: {
      name: 'commitIndex, lastApplied',
      says: 'The highest index known to be committed, and the highest index applied. Both restart from 0, or from the snapshot. A state machine on disk must persist `lastApplied`.',
    },
    'leader-state': {
      name: 'nextIndex, matchIndex',
      says: 'For each follower, the next index to send and the highest index known to match. A new leader sets them to its last index + 1 and to 0.',
    },
    'request-vote': {
      name: 'RequestVote',
      says: 'A candidate sends `term`, `candidateId`, `lastLogIndex`, and `lastLogTerm`. The reply has `term` and `voteGranted`.',
    },
    'append-entries': {
      name: 'AppendEntries',
      says: 'A leader sends `term`, `leaderId`, `prevLogIndex`, `prevLogTerm`, `entries` (none in a heartbeat), and its commitIndex as `leaderCommit`. The reply has `term` and `success`.',
    },
    'newer-term': {
      name: 'Higher term',
      says: 'If any message has a higher term, the server updates `currentTerm`, clears `votedFor`, and becomes a follower.',
    },
    'older-term': {
      name: 'Lower term',
      says: 'A server rejects a request from a lower term and returns `currentTerm`. It ignores outdated replies, which Figure 2 doesn’t mention.',
    },
    apply: {
      name: 'Apply in order',
      says: 'A server applies entries in log order, advancing `lastApplied` up to its `commitIndex` and no further.',
    },
    timer: {
      name: 'Election timer',
      says: 'A follower resets its timer when it hears from the current leader or grants a vote. If the timer runs out, it becomes a candidate.',
    },
    'one-vote': {
      name: 'One vote per term',
      says: 'A server grants a vote only if `votedFor` is empty or already names that candidate. It records the vote in `votedFor`.',
    },
    'up-to-date': {
      name: 'Election restriction',
      says: 'A server votes only for a candidate whose last entry has a higher term than its own last entry, or has the same term and an index at least as high.',
    },
    check: {
      name: 'Consistency check',
      says: 'A follower accepts AppendEntries only if its log has an entry at `prevLogIndex` whose term is `prevLogTerm`, or if `prevLogIndex` is 0.',
    },
    conflict: {
      name: 'Delete conflicts',
      says: 'If a follower’s entry conflicts with a new one (same index, different term), the follower deletes that entry and everything after it. It deletes nothing else.',
    },
    append: {
      name: 'Append new entries',
      says: 'A follower appends any entries that it doesn’t already have.',
    },
    'follow-commit': {
      name: 'Update commitIndex',
      says: 'A follower raises `commitIndex` to `leaderCommit`, but not past the last entry that this request covers.',
    },
    begin: {
      name: 'Start an election',
      says: 'A candidate increments `currentTerm`, votes for itself, picks a new random timeout, and sends RequestVote to the other servers.',
    },
    win: {
      name: 'Win',
      says: 'A candidate becomes the leader when a majority of the whole cluster votes for it in its current term. Crashed servers count in the total.',
    },
    yield: {
      name: 'Concede',
      says: 'A candidate becomes a follower if it gets AppendEntries from the leader of its term.',
    },
    again: { name: 'Try again', says: 'If a candidate’s timer runs out first, it starts another election.' },
    heartbeat: {
      name: 'Send heartbeats',
      says: 'A leader sends AppendEntries to every follower as soon as it’s elected, and then often enough that none times out.',
    },
    accept: {
      name: 'Accept commands',
      says: 'A leader appends a client’s command to its log and replies only after applying that entry.',
    },
    send: {
      name: 'Replicate the log',
      says: 'A leader sends each follower the entries from `nextIndex` on. On success, it raises `matchIndex` to the request’s last index and moves `nextIndex` past it. On a mismatch, it lowers `nextIndex` and retries.',
    },
    commit: {
      name: 'Commit rule',
      says: 'A leader advances `commitIndex` to an entry only if the entry is from its current term and `matchIndex` shows that a majority stores it. All earlier entries are committed along with it.',
    },
    serial: {
      name: 'Number each write',
      says: 'A client retries an unanswered write with the same serial number. If the state machine has already applied that request, it returns the saved result instead.',
    },
    read: {
      name: 'Check before reading',
      says: 'For each read, a leader waits until an entry from its current term has committed, then records its `commitIndex`. It answers once a majority acknowledges heartbeats sent after the read arrived and it has applied up to that index.',
    },
    'no-op': {
      name: 'Start with a no-op',
      says: 'A new leader appends an empty entry so that it has something from its current term to commit.',
    },
    timing: {
      name: 'Choose the timeout',
      says: 'Keep the election timeout well above the broadcast time and well below the mean time between a server’s failures.',
    },
    snapshot: {
      name: 'Take a snapshot',
      says: 'A server can replace the entries it has applied with a snapshot, which records the last one’s index and term, along with the state machine and the list of the cluster’s servers at that point.',
    },
    install: {
      name: 'InstallSnapshot',
      says: 'If a follower needs a discarded entry, the leader sends its snapshot. The follower ignores an outdated snapshot. Otherwise it loads it, keeping later entries only if its log matches the snapshot’s last index and term.',
    },
    configuration: {
      name: 'Latest configuration',
      says: 'A server uses the last configuration in its log, committed or not. A new server catches up before it gets a vote.',
    },
    joint: {
      name: 'Joint consensus',
      says: 'To change several servers at once, first commit a joint configuration, in which every decision needs separate majorities of the old and new configurations. Only then switch to the new one.',
    },
    'one-server': {
      name: 'One server at a time',
      says: 'Adding or removing one server needs no joint entry, but the previous change and an entry from the leader’s current term must commit first.',
    },
    leave: {
      name: 'Removing the leader',
      says: 'A leader that isn’t in the new configuration stays until that change commits, without counting itself in that majority.',
    },
    'election-safety': { name: 'Election Safety', says: 'Each term has at most one leader.' },
    'append-only': { name: 'Leader Append-Only', says: 'A leader only adds to the end of its log.' },
    'log-matching': {
      name: 'Log Matching',
      says: 'If two logs have an entry with the same index and term, they’re identical up to that entry.',
    },
    'leader-completeness': {
      name: 'Leader Completeness',
      says: 'Once an entry is committed in some term, it’s in the log of every leader of a later term.',
    },
    'state-machine-safety': {
      name: 'State Machine Safety',
      says: 'No two servers apply different commands at the same index.',
    },
  },
  /** A sentence for each step of a figure. */
  figures: {
    roles: [
      'A follower that doesn’t hear from a leader times out and becomes a candidate.',
      'Nobody wins, so S1 times out again. S2 sees the higher term and becomes a follower.',
      'A candidate that gets a majority of the votes becomes the leader.',
      'A leader that sees a higher term steps down.',
      'A crashed server has no role. It restarts as a follower.',
    ],
    election: [
      'S1 starts term 1 and sends RequestVote.',
      'Two out of three votes is a majority, so S1 becomes the leader.',
    ],
    silence: [
      'Each heartbeat resets a follower’s timer.',
      'S1 crashes, and the heartbeats stop.',
      'S2 times out and asks for votes.',
    ],
    'one-vote': ['S2 votes for S1 in term 1.', 'S3 asks in the same term, so S2 votes no.'],
    yield: [
      'S3 is a candidate in term 1, but its requests get lost.',
      'S1 wins that term. When S3 hears from S1, it becomes a follower.',
    ],
    tie: ['S1 and S3 get two votes each, but winning takes three.', 'S3 tries again in term 2 and wins.'],
    'old-leader': [
      'S1 is cut off, and S2 wins term 2.',
      'S1’s heartbeats from term 1 are rejected. It sees term 2 in the reply and steps down.',
    ],
    restart: [
      'S2 writes its term and vote to disk before it replies.',
      'S2 crashes.',
      'After restarting, S2 still has its term, vote, and log, but its commitIndex is 0.',
    ],
    'up-to-date': [
      'S1 has the longest log, but it ends in an older term, so the others vote no.',
      'S3’s log ends in term 2, so S3 can win.',
    ],
    write: [
      'S1 appends x←3, replicates it to a majority, and commits it.',
      'S1 applies the entry and replies to the client.',
      'The next heartbeat tells the followers, and they apply it too.',
    ],
    gap: [
      'S1 wins and starts by assuming that every log matches its own.',
      'S3 rejects each request until S1 has backed up to entry 1. Then it gets the rest.',
    ],
    conflict: [
      'S1 wins. S3’s entry 2 is from a different term than S1’s.',
      'S3 replaces entries 2 and 3 with the leader’s entries. S1 deletes nothing.',
    ],
    'old-entry': [
      'S1 wins term 3 and replicates entry 2. That entry is from term 2, so S1 can’t commit it yet.',
      'Entry 3 is from term 3. When it commits, entry 2 commits with it.',
    ],
    retry: [
      'x←3 commits, but the reply gets lost.',
      'Another client writes x←4.',
      'The first client retries. The servers recognize its serial number, so x stays 4.',
    ],
    read: [
      'A client reads x from S1, which first sends heartbeats.',
      'A majority confirms that S1 is still the leader, so it returns 3.',
    ],
    'no-op': [
      'S2 wins but doesn’t know that entry 1 is committed. It appends a no-op.',
      'Once the no-op commits, S2 knows that entry 1 is committed too.',
    ],
    'slow-votes': [
      'Votes take 400 ms to come back, but S1 times out again after 300 ms.',
      'With timeouts of a few seconds, the votes arrive in time.',
    ],
    snapshot: [
      'S1 replaces its three applied entries with a snapshot.',
      'S3 needs entry 2, which S1 has discarded, so it gets the snapshot instead.',
    ],
    'one-more': [
      'S4 receives the log but doesn’t count toward a majority yet.',
      'A single entry makes S4 a member. Each server uses the new configuration as soon as it stores the entry.',
    ],
    joint: [
      'Entry 2 holds both configurations and needs a majority of each.',
      'Only after it commits does entry 3 switch to the new configuration.',
    ],
    leave: [
      'S1 removes itself but stays on to replicate that entry.',
      'S2 and S3 both store the entry, so it commits, and S1 steps down.',
    ],
  },
  /** What happens in the shortest run without a rule. */
  without: {
    noPersistTerm: 'S1 wins term 1, restarts in term 0, and votes for S2, which becomes a second leader for term 1.',
    noPersistVote:
      'S1 wins, forgets its vote in a restart, and votes for S2, which becomes a second leader for term 1.',
    ackBeforeFsync:
      'S3 acknowledges an entry before it’s on disk and then restarts. S2 wins without the committed entry.',
    acceptStaleLeader:
      'S3 accepts an entry from the old leader, which commits it. The new leader doesn’t have that entry.',
    voteTwice: 'S1 and S2 vote for themselves and for each other. Term 1 has two leaders.',
    noElectionRestriction: 'S3 votes for S2, whose log is empty. S2 becomes the leader without the committed entry.',
    noConsistencyCheck:
      'S3 puts entry 2 where entry 1 belongs and acknowledges it. Later it becomes the leader without a committed entry.',
    noTruncate:
      'S1 keeps its own entry 1 and appends the leader’s entry 2. The logs now match at index 2 but not at index 1.',
    overTruncate:
      'A late heartbeat makes S3 delete an entry that it had acknowledged. S2 then wins without that entry.',
    commitNoMin:
      'S1 hears that entry 2 is committed before its own entry 2 has been checked, so it applies the wrong command.',
    quorumHalf: 'If half the votes are enough, each half of a four-server cluster can elect its own leader for term 1.',
    countSentAsAcked: 'S1 commits an entry that it sent but no follower received. S2 then wins without that entry.',
    noDedup: 'S1 crashes before it replies. The client retries, and the increment is applied twice.',
    readLocal: 'S1 doesn’t know that S2 has replaced it, so it returns 1 even though x is now 2.',
    configJump: 'S1 and S4 use the new configuration, while S2 and S3 use the old one. Each pair elects a leader.',
    configOverlap: 'S1 makes two changes at once and commits them with only S4. S2 then wins without those entries.',
    commitOldTerm:
      'S1 commits an old entry by counting replicas. S2, whose log ends in a higher term, wins without it.',
  },
};
