/** Raft on one page. Names between backticks are the paper's. */
export const summaryTexts = {
  title: 'Raft on one page',
  heading: 'Raft on one page: Figure 2 in plain words',
  about: 'What the paper’s Figure 2 says, and what its other sections add. Choose a line to watch it.',
  inFigure2: 'Figure 2',
  notInFigure2: 'not in Figure 2',
  puzzle: 'Solve its puzzle',
  write: 'Write it as a function',
  hadBug: (project: string, year: number) => `${project} had this bug in ${year}:`,
  own: {
    title: 'Writing your own Raft?',
    write: 'Write a rule.',
    writeSays: 'Program one decision of a server, and a thousand clusters look for your mistake.',
    debug: 'Debug your lab.',
    debugSays: 'Record a failing test of MIT’s 6.824 or 6.5840, and learn which rule your code broke.',
    bugs: 'Bugs that real libraries had',
  },
  print: 'Print',
  test: 'Test yourself',
  beside: 'Beside a cluster',
  whole: 'The whole page, with figures and glossary',
  whatIfNot: 'What if not?',
  withRule: 'With the rule',
  inSandbox: 'Open this run in free play',
  inTour: 'See it in the tour',
  figure: 'Figure',
  inThePaper: 'The tours and the paper',
  roles: 'The three roles',
  glossary: 'Glossary',
  source: 'After Figures 2 and 3 and sections 5 to 8 of Ongaro and Ousterhout’s Raft paper, in the words of Raftarium.',
  onlyRaft: 'These are the rules of Raft. This cluster follows another protocol.',
  parts: {
    state: 'What a server keeps',
    messages: 'The two main messages',
    all: 'Every server',
    follower: 'A follower',
    candidate: 'A candidate',
    leader: 'A leader',
    clients: 'Clients and time',
    snapshots: 'Snapshots',
    members: 'Changing the members',
    properties: 'What always holds',
  },
  lines: {
    'current-term': { name: 'currentTerm', says: 'The newest term it has heard of; 0 at first. Persisted on disk.' },
    'voted-for': { name: 'votedFor', says: 'Who got its vote in this term, if anybody. Persisted on disk.' },
    log: {
      name: 'log',
      says: 'Entries, counted from 1. Each has a command, and the term in which a leader took it. Persisted on disk.',
    },
    'on-disk': { name: 'Disk first', says: 'These three are written before any message that relies on them leaves.' },
    volatile: {
      name: 'commitIndex, lastApplied',
      says: 'How far the log is known to be committed, and how far it is carried out. Only in memory: 0 after a restart.',
    },
    'leader-state': {
      name: 'nextIndex, matchIndex',
      says: 'A leader’s notes on each follower: what to send next, and how far their logs surely agree. After each win they start at its last index + 1, and at 0.',
    },
    'request-vote': {
      name: 'RequestVote',
      says: 'From a candidate: `term`, `candidateId`, and how its log ends, `lastLogIndex` and `lastLogTerm`. The reply: `term`, `voteGranted`.',
    },
    'append-entries': {
      name: 'AppendEntries',
      says: 'From the leader: `term`, `leaderId`, the `entries` (none in a heartbeat), the one before them as `prevLogIndex` and `prevLogTerm`, and its commitIndex as `leaderCommit`. The reply: `term`, `success`.',
    },
    'newer-term': {
      name: 'A newer term',
      says: 'On seeing one in any message, it moves to that term, has its vote again, and follows.',
    },
    'older-term': {
      name: 'An older term',
      says: 'It refuses such a request, naming its own term, and ignores such a reply (Figure 2 leaves that out).',
    },
    apply: { name: 'Apply in order', says: 'It carries out entry after entry, up to commitIndex and never beyond.' },
    timer: {
      name: 'The timer',
      says: 'It restarts its election timer when it hears its leader or grants a vote. If the timer runs out, it becomes a candidate.',
    },
    'one-vote': {
      name: 'One vote per term',
      says: 'It votes for the first suitable candidate that asks, and for no other in that term.',
    },
    'up-to-date': {
      name: 'No vote for an older log',
      says: 'The candidate’s log must end in a later term than its own, or in the same term and be at least as long (§5.4.1).',
    },
    check: {
      name: 'The entry before must fit',
      says: 'It refuses AppendEntries unless its entry at `prevLogIndex` is of `prevLogTerm`.',
    },
    conflict: {
      name: 'Delete what conflicts',
      says: 'Where its entry and the leader’s differ in term, it deletes its own and all after it.',
    },
    append: {
      name: 'Append what is missing',
      says: 'It adds the entries that it lacks. What does not conflict stays.',
    },
    'follow-commit': {
      name: 'Learn of commits',
      says: 'It raises commitIndex to `leaderCommit`, but not past the last entry that this message vouches for.',
    },
    begin: {
      name: 'Begin an election',
      says: 'It takes the next term, votes for itself, draws a new random timeout, and sends RequestVote to all.',
    },
    win: { name: 'Win', says: 'With the votes of more than half of all servers, crashed ones counted, it leads.' },
    yield: { name: 'Give way', says: 'If the leader of its term sends AppendEntries, it follows.' },
    again: { name: 'Try again', says: 'If its timer runs out first, it begins another election.' },
    heartbeat: {
      name: 'Keep talking',
      says: 'It sends AppendEntries to all at once, and again well before any timer can run out.',
    },
    accept: {
      name: 'Take commands',
      says: 'It appends a client’s command, and answers only once that entry is applied.',
    },
    send: {
      name: 'Copy the log',
      says: 'It sends each follower the entries from nextIndex on. A yes raises matchIndex to the last entry of that request, and nextIndex past it. On a mismatch it lowers nextIndex, and retries.',
    },
    commit: {
      name: 'Commit by counting',
      says: 'An entry of its own term that a majority stores is committed, and all before it too. Copies of older entries never count.',
    },
    serial: {
      name: 'Number each write',
      says: 'A client repeats an unanswered write under the same serial number. The state machine skips a number that it has applied.',
    },
    read: {
      name: 'Ask before a read',
      says: 'A leader notes its commitIndex, has a majority confirm that it leads, applies that far, and only then answers.',
    },
    'no-op': {
      name: 'Begin with a no-op',
      says: 'A new leader appends an empty entry. It answers no read until an entry of its own term is committed.',
    },
    timing: {
      name: 'Choose the timeout',
      says: 'Far above the broadcast time, and far below the time between crashes. A wrong one costs progress, never safety.',
    },
    snapshot: {
      name: 'Take a snapshot',
      says: 'Each server may replace applied entries by its state machine, the last index and term, and the configuration.',
    },
    install: {
      name: 'InstallSnapshot',
      says: 'A follower whose next entry is gone gets the snapshot. It keeps later entries only if it has the snapshot’s last one.',
    },
    configuration: {
      name: 'The latest list counts',
      says: 'A server uses the last configuration in its log, committed or not. A new server first catches up without a vote.',
    },
    joint: {
      name: 'Joint consensus',
      says: 'First an entry with both lists, under which all needs a majority of each. Once that is committed, the new list alone.',
    },
    'one-server': {
      name: 'One server at a time',
      says: 'That needs no joint entry, once the previous change and an entry of the leader’s term are committed.',
    },
    leave: {
      name: 'Leave last',
      says: 'A leader that is not on the new list leads on without counting itself in it, until that list is committed.',
    },
    'election-safety': { name: 'Election Safety', says: 'No term has two leaders.' },
    'append-only': { name: 'Leader Append-Only', says: 'While a server leads, its log only grows.' },
    'log-matching': { name: 'Log Matching', says: 'Two logs with the same term at some index are equal up to there.' },
    'leader-completeness': {
      name: 'Leader Completeness',
      says: 'What is committed is in the log of every leader of a later term.',
    },
    'state-machine-safety': {
      name: 'State Machine Safety',
      says: 'No two servers apply different commands at the same index.',
    },
  },
  /** A sentence for each step of a figure. */
  figures: {
    roles: [
      'A follower that hears no leader times out, and becomes a candidate.',
      'Nobody wins, so S1 times out again. S2 sees its higher term, and follows.',
      'A candidate with a majority of the votes becomes the leader.',
      'A leader that sees a higher term steps down.',
      'A crashed server has no role. It comes back as a follower.',
    ],
    election: ['S1 begins term 1, and sends RequestVote.', 'Two votes of three are a majority: S1 leads.'],
    silence: [
      'Each heartbeat restarts a follower’s timer.',
      'S1 crashes, and the heartbeats stop.',
      'The timer of S2 runs out, and it asks for votes.',
    ],
    'one-vote': ['S2 votes for S1 in term 1.', 'S3 asks in the same term. S2 refuses.'],
    yield: ['S3 is a candidate in term 1, but nobody hears it.', 'S1 wins that term. S3 hears it, and follows.'],
    tie: ['S1 and S3 get two votes each, and need three.', 'S3 tries again in term 2, and wins.'],
    'old-leader': [
      'S1 is cut off. S2 wins term 2.',
      'The heartbeats of term 1 are refused. S1 reads “term 2”, and follows.',
    ],
    restart: [
      'S2 writes its term and vote to disk, and then answers.',
      'S2 crashes.',
      'S2 still has its term, vote and log. Its commitIndex is 0.',
    ],
    'up-to-date': [
      'S1 has the longest log, but it ends in an older term. No votes.',
      'The log of S3 ends in term 2, so S3 can win.',
    ],
    write: [
      'S1 appends x←3, and copies it. A majority commits it.',
      'S1 has applied it, and answers.',
      'The next heartbeat tells the followers, and they apply it too.',
    ],
    gap: [
      'S1 wins, and guesses that all logs are like its own.',
      'S3 refuses until S1 has stepped back to entry 1. Then it gets the rest.',
    ],
    conflict: [
      'S1 wins. Entry 2 of S3 is of another term.',
      'S3 deletes entries 2 and 3, and takes the leader’s. S1 deletes nothing.',
    ],
    'old-entry': [
      'S1 wins term 3, and copies entry 2 to all. It is of term 2, so it is not committed.',
      'Entry 3 is of term 3. It commits, and entry 2 with it.',
    ],
    retry: [
      'x←3 is committed, but the answer is lost.',
      'Another client writes x←4.',
      'The first client asks again. Its number is known, so x stays 4.',
    ],
    read: ['S1 is asked for x. First it sends heartbeats.', 'A majority has confirmed that S1 leads, so it answers 3.'],
    'no-op': [
      'S2 wins, and does not know that entry 1 is committed. It appends a no-op.',
      'The no-op commits, and entry 1 with it.',
    ],
    'slow-votes': [
      'Votes take 400 ms, but S1 times out again after 300.',
      'With timeouts of seconds, the votes arrive in time.',
    ],
    snapshot: [
      'S1 replaces its three applied entries by a snapshot.',
      'S3 needs entry 2, which is gone. It gets the snapshot.',
    ],
    'one-more': [
      'S4 copies the log, but does not count yet.',
      'One entry makes S4 a member. Each server follows it once it has stored it.',
    ],
    joint: [
      'Entry 2 holds both lists. It needs a majority of each.',
      'Only then does entry 3 bring the new list alone.',
    ],
    leave: [
      'S1 removes itself, and still copies that entry.',
      'S2 and S3 have it, so it is committed. Now S1 steps down.',
    ],
  },
  /** What happens in the shortest run without a rule. */
  without: {
    noPersistTerm: 'S1 wins term 1, restarts in term 0, and votes for S2. Term 1 has had two leaders.',
    noPersistVote: 'S1 wins, restarts without its vote, and votes for S2. Term 1 has had two leaders.',
    ackBeforeFsync: 'S3 says yes before its disk is done, and restarts. Then S2 wins without the committed entry.',
    acceptStaleLeader: 'S3 takes an entry from the old leader, which commits it. The new leader does not have it.',
    voteTwice: 'S1 and S2 vote for themselves and for each other. Term 1 has two leaders.',
    noElectionRestriction: 'S3 votes for S2, whose log is empty. S2 leads without the committed entry.',
    noConsistencyCheck:
      'S3 puts entry 2 where entry 1 belongs, and says yes. Later it leads without a committed entry.',
    noTruncate: 'S1 keeps its own entry 1, and adds the leader’s entry 2. Two logs agree at 2, but not before.',
    overTruncate: 'A late heartbeat makes S3 delete an entry that it had confirmed. S2 wins without it.',
    commitNoMin: 'S1 hears that entry 2 is committed before its own has been checked, and applies the wrong command.',
    quorumHalf: 'Half is enough here. Each half of four servers elects a leader for term 1.',
    countSentAsAcked: 'S1 counts what it has sent, though nothing arrives, and commits. S2 wins without the entry.',
    noDedup: 'S1 crashes before it answers. The client asks again, and one is added twice.',
    readLocal: 'S1 does not know that S2 has replaced it. It answers 1, although x is 2.',
    configJump: 'S1 and S4 go by the new list, S2 and S3 by the old one. Each pair elects a leader.',
    configOverlap: 'S1 makes two changes at once, and commits with S4 alone. S2 wins without those entries.',
    commitOldTerm: 'S1 commits an old entry by counting copies. S2, whose last term is later, wins without it.',
  },
};
