/** Each puzzle is a scenario with a goal, followed by the shortest known solution if it can be won. */
export const puzzleTexts = {
  'two-votes': `# Two votes
without one-vote-per-term
servers 3
> Servers can vote twice in this puzzle. **Elect two leaders in one term.**
goal election-safety
hint How many votes does a server need to win?
hint Two candidates can both get the third server’s vote.
> In Raft, each server votes only once per term.
S1 times out, sent only to S2
S3 times out, sent only to S2
`,
  'anybody-leads': `# Anyone can be leader
without election-restriction
S1: leader, term 1
S2:
S3:
> Voters don’t compare logs in this puzzle. **Lose a committed entry.**
goal leader-completeness
hint Does an entry have to reach every server to be committed?
hint Commit an entry on two servers, then elect the third.
> In Raft, a server won’t vote for a candidate whose log is behind its own.
write x←tea at S1, not sent
S1 sends heartbeats, sent only to S2
S3 times out, sent only to S2
`,
  half: `# Half is enough
without strict-majority
S1: leader, term 1
S2:
S3:
S4:
> Half the servers count as a majority in this puzzle. **Lose a committed entry.**
goal leader-completeness
hint Do two halves always have a server in common?
hint Have one half commit an entry while the other half elects a leader.
> Raft requires more than half, so any two majorities share a server.
write x←tea at S1, not sent
S1 sends heartbeats, sent only to S2
S3 times out, sent only to S4
`,
  'forgotten-vote': `# A forgotten vote
without persistent-vote
servers 3
> Servers forget their votes when they restart. **Elect two leaders in one term.**
goal election-safety
allow restart
hint What stops a second candidate from winning the same term?
hint Restart a voter after it has voted.
> In Raft, a server writes its vote to disk before it replies.
S1 times out, sent only to S2
crash S2
restart S2
S3 times out, sent only to S2
`,
  'old-leader': `# The old leader
without leader-term-check
S1: leader, term 1
S2:
S3:
> Servers accept entries from outdated leaders in this puzzle. **Lose a committed entry.**
goal leader-completeness
hint What can a leader still do after it has been replaced?
hint Elect a new leader behind S1’s back, then have S1 commit an entry.
> In Raft, a server rejects any request from an older term.
write x←tea at S1, not sent
S2 times out, sent only to S3
S1 sends heartbeats, sent only to S3
`,
  'last-term-only': `# Only the last term
without length-comparison
S1: 1:x←milk |, leader
S2: 1 |
S3: 1 |
> Voters compare last terms but ignore log length. **Lose a committed entry.**
goal leader-completeness
hint Can two logs end in the same term and still differ?
hint Commit a second term 1 entry on two servers. The third server’s log still looks up-to-date.
> In Raft, if two logs end in the same term, the longer one is more up-to-date.
write x←tea at S1, not sent
S1 sends heartbeats, sent only to S2
S3 times out, sent only to S2
`,
  'wiped-disk': `# A wiped disk
S1: leader, term 1
S2:
S3:
> All rules are on, but you can wipe one disk. **Lose a committed entry.**
goal leader-completeness
allow wipe
hint Which servers protect a committed entry in the next election?
hint Commit an entry on two servers. Then wipe the follower’s disk and have the third server ask for its vote.
> No rule prevents this, because Raft assumes that disks don’t lose data.
write x←tea at S1, not sent
S1 sends heartbeats, sent only to S2
wipe S2
S3 times out, sent only to S2
`,
  'stale-read': `# A stale read
without leadership-check
S1: 1:x←milk |, leader
S2: 1 |
S3: 1 |
> Leaders answer reads without checking with anyone. **Read a stale value.**
goal linearizability
allow read
hint Does a leader know when it has been replaced?
hint Have a new leader commit an entry behind S1’s back, then read from S1.
> In Raft, a leader first makes sure that it’s still the leader and knows about every commit.
S2 times out, sent only to S3
write x←tea at S2, not sent
S2 sends heartbeats, sent only to S3
read x at S1, not sent, from client 2
`,
  'forgotten-term': `# A forgotten term
without persistent-term
S1: leader, term 1
S2:
S3:
> Servers don’t save new terms, so they forget them when they restart. **Lose a committed entry.**
goal leader-completeness
allow restart
hint How does a follower know that a leader is outdated?
hint Elect a new leader behind S1’s back, then restart the server that voted for it. It will follow S1 again.
> In Raft, a server writes its term to disk before it replies.
write x←tea at S1, not sent
S2 times out, sent only to S3
crash S3
restart S3
S1 sends heartbeats, sent only to S3
`,
  'just-append': `# Just append
without consistency-check
S1: leader, term 1
S2:
S3:
> Followers skip the consistency check. **Make two servers apply different entries at the same index.**
goal state-machine-safety
hint Which entry does a new leader send first?
hint Let one server miss the first entry. A new leader will send it only the second.
> In Raft, a follower accepts an entry only if the one before it matches.
write x←tea at S1, not sent
S1 sends heartbeats, sent only to S2
S1 sends heartbeats, sent only to S2
S2 times out, sent only to S1
write x←jam at S2, not sent
S2 sends heartbeats, sent only to S3
`,
  longest: `# Longest wins
without last-term-comparison
S1: leader, term 1
S2:
S3:
> Voters compare only log length in this puzzle. **Lose a committed entry.**
goal leader-completeness
hint Can a long log be full of entries that were never committed?
hint Give S1 an entry that no other server gets. Have the others commit a different one, then bring S1 back.
> In Raft, voters first compare the terms of the last entries.
write x←tea at S1, not sent
S2 times out, sent only to S3
S1 sends heartbeats, sent only to S2
write x←jam at S2, not sent
S2 sends heartbeats, sent only to S3
S1 times out, sent only to S2
`,
  'figure-8': `# On a majority
without own-term-rule
S1: 1:x←milk |, leader
S2: 1 |
S3: 1 |
> Leaders commit any entry that a majority stores, even from earlier terms. **Lose a committed entry.**
goal leader-completeness
hint How could a server win without an entry that a majority stores?
hint Have two leaders append one entry each. Then reelect the first so that it replicates its old entry.
> In Raft, a leader counts replicas only for entries from its current term.
write x←tea at S1, not sent
S3 times out, sent only to S2
write x←jam at S3, not sent
S1 sends heartbeats, sent only to S2
S1 times out, sent only to S2
S3 sends heartbeats, sent only to S2
S3 times out, sent only to S2
`,
  'figure-8-five': `# Figure 8
without own-term-rule
S1: 1:x←milk |, leader
S2: 1 |
S3: 1 |
S4: 1 |
S5: 1 |
> Leaders commit any entry that three of the five servers store. **Lose a committed entry.**
goal leader-completeness
hint Which two servers must vote for a rival that doesn’t have S1’s entry?
hint S5 wins term 2 and appends an entry. S1 wins term 3 and replicates its old one. S5 can still win.
> In Raft, a leader counts replicas only for entries from its current term.
write x←tea at S1, not sent
S5 times out, sent only to S4
S5 asks S3 for its vote
write x←jam at S5, not sent
S1 sends heartbeats, sent only to S3
S1 times out, sent only to S2
S1 asks S3 for its vote
S1 sends heartbeats, sent only to S2
S5 sends heartbeats, sent only to S3
S5 times out, sent only to S4
S5 asks S3 for its vote
`,
  raft: `# Raft itself
servers 3
> All rules are on. **Now try to break Raft.**
goal anything
allow restart read
hint Which rule stops each of your earlier solutions?
hint Don’t feel bad if you’re stuck. Raft has been proven safe.
`,
};
