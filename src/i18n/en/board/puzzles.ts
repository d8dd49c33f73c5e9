/** Each is a scenario with a goal, followed by the shortest known solution. */
export const puzzleTexts = {
  'two-votes': `# Two votes
without one-vote-per-term
servers 3
> Here, a server may vote twice. **Make two leaders in one term.**
goal election-safety
hint How many votes does a server need to win?
hint Two candidates can both get the vote of the third server.
> In Raft, a server has one vote per term.
S1 times out, only to S2
S3 times out, only to S2
`,
  'anybody-leads': `# Anybody may lead
without election-restriction
S1: leader, term 1
S2:
S3:
> Here, voters do not look at logs. **Lose a committed word.**
goal leader-completeness
hint Must every server have a word before it is committed?
hint Commit a word on two servers. Then let the third one win.
> In Raft, a server gives no vote to a candidate whose log is behind.
write x←tea at S1, only to nobody
S1 sends heartbeats, only to S2
S3 times out, only to S2
`,
  half: `# Half is enough
without strict-majority
S1: leader, term 1
S2:
S3:
S4:
> Here, half of the servers are enough. **Lose a committed word.**
goal leader-completeness
hint Must two halves have a server in common?
hint Let one half commit a word, and the other half elect a leader.
> Raft needs more than half, so any two majorities share a server.
write x←tea at S1, only to nobody
S1 sends heartbeats, only to S2
S3 times out, only to S4
`,
  'forgotten-vote': `# A forgotten vote
without persistent-vote
servers 3
> Here, a restart makes a server forget its vote. **Make two leaders in one term.**
goal election-safety
allow restart
hint Who keeps a second candidate from winning the same term?
hint Restart a voter after it has voted.
> In Raft, a server saves its vote on disk before it answers.
S1 times out, only to S2
crash S2
restart S2
S3 times out, only to S2
`,
  'old-leader': `# The old leader
without leader-term-check
S1: leader, term 1
S2:
S3:
> Here, nobody refuses a leader just because its term is older. **Lose a committed word.**
goal leader-completeness
hint What can a leader still do after it has been replaced?
hint Elect a new leader behind S1’s back. Then let S1 commit a word.
> In Raft, a server refuses whatever comes from an older term.
write x←tea at S1, only to nobody
S2 times out, only to S3
S1 sends heartbeats, only to S3
`,
  'last-term-only': `# Only the last term
without length-comparison
S1: 1:x←milk |, leader
S2: 1 |
S3: 1 |
> Here, voters compare only the last entries’ terms. **Lose a committed word.**
goal leader-completeness
hint Can two logs end in the same term, and still differ?
hint Commit a second word of term 1 on two servers. The third looks just as good.
> In Raft, if the last terms are equal, the shorter log gets no vote.
write x←tea at S1, only to nobody
S1 sends heartbeats, only to S2
S3 times out, only to S2
`,
  'wiped-disk': `# A wiped disk
S1: leader, term 1
S2:
S3:
> All rules are on, but you may wipe one disk. **Lose a committed word.**
goal leader-completeness
allow wipe
hint Who protects a committed word in the next election?
hint Commit a word on two servers. Then let its follower forget it, and vote.
> No rule is at fault: Raft assumes that disks last.
write x←tea at S1, only to nobody
S1 sends heartbeats, only to S2
wipe S2
S3 times out, only to S2
`,
  'stale-read': `# A stale read
without leadership-check
S1: 1:x←milk |, leader
S2: 1 |
S3: 1 |
> Here, a leader answers reads at once. **Read an outdated word.**
goal linearizability
allow read
hint Does a leader know when it has been replaced?
hint Let a new leader commit a word behind S1’s back. Then read from S1.
> In Raft, a leader answers only when it is sure that it leads and knows every commit.
S2 times out, only to S3
write x←tea at S2, only to nobody
S2 sends heartbeats, only to S3
read x at S1, only to nobody, from client 2
`,
  'forgotten-term': `# A forgotten term
without persistent-term
S1: leader, term 1
S2:
S3:
> Here, a server saves no new term, so a restart makes it forget that. **Lose a committed word.**
goal leader-completeness
allow restart
hint How does a follower know that a leader is outdated?
hint Elect a new leader behind S1’s back, and restart its voter. That one obeys S1 again.
> In Raft, a server saves its term on disk before it answers.
write x←tea at S1, only to nobody
S2 times out, only to S3
crash S3
restart S3
S1 sends heartbeats, only to S3
`,
  'just-append': `# Just append
without consistency-check
S1: leader, term 1
S2:
S3:
> Here, no follower checks the entry before. **Make two servers apply different words at one index.**
goal state-machine-safety
hint From where does a new leader begin to send its log?
hint Let one server miss the first word. A new leader sends it only the second.
> In Raft, a follower takes an entry only if the one before it matches.
write x←tea at S1, only to nobody
S1 sends heartbeats, only to S2
S1 sends heartbeats, only to S2
S2 times out, only to S1
write x←jam at S2, only to nobody
S2 sends heartbeats, only to S3
`,
  longest: `# Longest wins
without last-term-comparison
S1: leader, term 1
S2:
S3:
> Here, voters compare only the lengths of logs. **Lose a committed word.**
goal leader-completeness
hint Can a log be long with entries that were never committed?
hint Give S1 a word that nobody else gets. Let the others commit one, and bring S1 back.
> In Raft, voters first compare the terms of the last entries.
write x←tea at S1, only to nobody
S2 times out, only to S3
S1 sends heartbeats, only to S2
write x←jam at S2, only to nobody
S2 sends heartbeats, only to S3
S1 times out, only to S2
`,
  'figure-8': `# On a majority
without own-term-rule
S1: 1:x←milk |, leader
S2: 1 |
S3: 1 |
> Here, a leader commits whatever a majority confirms, however old. **Lose a committed word.**
goal leader-completeness
hint Who can win although it lacks a word that a majority has?
hint Let two leaders take one word each. The first then returns, and copies its old word.
> In Raft, a leader counts copies only for entries of its own term.
write x←tea at S1, only to nobody
S3 times out, only to S2
write x←jam at S3, only to nobody
S1 sends heartbeats, only to S2
S1 times out, only to S2
S3 sends heartbeats, only to S2
S3 times out, only to S2
`,
  'figure-8-five': `# Figure 8
without own-term-rule
S1: 1:x←milk |, leader
S2: 1 |
S3: 1 |
S4: 1 |
S5: 1 |
> Five servers, and a leader commits whatever a majority confirms. **Lose a committed word.**
goal leader-completeness
hint Which two servers must vote for a rival that lacks S1’s word?
hint S5 wins term 2 and takes a word. S1 wins term 3 and spreads its old one. S5 can still win.
> In Raft, a leader counts copies only for entries of its own term.
write x←tea at S1, only to nobody
S5 times out, only to S4
S5 asks S3 for its vote
write x←jam at S5, only to nobody
S1 sends heartbeats, only to S3
S1 times out, only to S2
S1 asks S3 for its vote
S1 sends heartbeats, only to S2
S5 sends heartbeats, only to S3
S5 times out, only to S4
S5 asks S3 for its vote
`,
  raft: `# Raft itself
servers 3
> All rules are on. **Now try to break Raft.**
goal anything
allow restart read
hint Which rule stops each of your earlier solutions?
hint Nobody has done it: Raft’s safety is proved.
`,
};
