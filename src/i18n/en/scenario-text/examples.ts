/** Scenarios to begin from. The title of each is its first line. */
export const scenarioExamples = {
  threeLogs: `# Three logs
S1: 3
S2: 3 3 4
S3: 3 3 5
`,
  election: `# An election and a write
servers 5

> S1 is the first to time out. The others vote for it.
S1 times out
> S1 copies entry 1. Once a majority has it, it is committed.
write x←1 at S1
> The followers learn that from the next heartbeat.
S1 sends heartbeats

button "Crash the leader": crash leader
`,
  whoWins: `# Length is not everything
S1: 1 1 1 1
S2: 1 2
S3: 1 2

? S1 has the most entries. Can it win?
- [ ] Yes
- [x] No

> S2 and S3 refuse. They compare the **last term** first, and theirs is later.
S1 times out
> S3 wins, and S1 gives up entries 2 to 4.
S3 times out
`,
  partition: `# A leader in the minority
S1: 1:x←1 |, leader
S2: 1 |
S3: 1 |
S4: 1 |
S5: 1 |

> S1 reaches only S2. It appends entry 2, and cannot commit it.
cut S1 S2 | S3 S4 S5
write x←2 at S1
> The other side is a majority. It elects S3, and commits another entry 2.
elect S3
write x←3 at S3
> S1 hears of the later term and steps down. No client was told that \`x←2\` was done.
heal
S3 sends heartbeats
`,
  figure7: `# Figure 7: what a new leader may find
L: 1 1 1 4 4 5 5 6 6 6, leader, term 8
a: 1 1 1 4 4 5 5 6 6
b: 1 1 1 4
c: 1 1 1 4 4 5 5 6 6 6 6
d: 1 1 1 4 4 5 5 6 6 6 7 7
e: 1 1 1 4 4 4 4
f: 1 1 1 2 2 2 3 3 3 3 3

> L has just won term 8. Some logs are shorter than its own, some longer, and some differ.
> L steps back through each log until it matches, and sends what follows. What lies beyond entry 10 stays for now.
L sends heartbeats
> The new entry 11 conflicts with those extra entries, and so they go.
write x←8 at L
`,
  figure8: `# Figure 8: on a majority, and still lost
S1: 1 |, leader, term 2
S2: 1 |
S3: 1 |
S4: 1 |
S5: 1 |

> In term 2, entry 2 gets from S1 to S2 and no further.
write x←2 at S1, only to S2
> S1 crashes. S3 and S4 elect S5, which appends an entry 2 of its own.
crash S1
elect S5 by S3 S4
write x←3 at S5, only to nobody
> S5 crashes. S1 leads again, in term 4, and brings its entry 2 to S3.
crash S5
restart S1
elect S1 by S2 S3
copy S1 to S3

? Three of five servers have the same entry 2. Can it still be lost?
- [x] Yes
- [ ] No

> S5 has the later last term, wins, and overwrites it. That is why a leader counts copies only for entries of **its own term**.
crash S1
restart S5
elect S5
copy S5 to S2 S3 S4
`,
  splitVote: `# A split vote
servers 4
delay 10 ms
delay S1 S4 20 ms
delay S2 S3 20 ms
as ring
hide logs

> S1 and S2 time out together. Each gets two votes of four, and nobody leads.
S1 and S2 time out
> Each server draws its next timeout **at random**, so one of them is first.
wait until somebody times out
> It has its votes before another timer runs out.
wait until somebody leads
`,
  race: `# A race of two candidates
servers 3
delay 10 ms
delay S1 S2 30 ms
delay S1 S3 40 ms
timeout S1 150 ms
timeout S2 170 ms
timeout S3 280 ms
as ring
hide logs

> S1 times out first, but it is far away: 30 ms from S2, and 40 ms from S3.
wait until 150 ms
> S2 has heard nothing yet, and times out, too. It is 10 ms from S3.
wait until 170 ms

? Who wins term 1?
- [ ] S1
- [x] S2
- [ ] Nobody

> S3 votes for the request that **arrives** first. S2 leads at 190 ms.
wait until somebody leads
`,
  crashBeforeArrival: `# Crash 1: before the write arrives
servers 3
S1: leader

> The write is still on its way when S1 crashes. No log has it.
write x←1 at S1, until sent
crash S1
go on
> The client gets no answer, and asks the next leader.
elect S2
retry at S2
`,
  crashBeforeCopy: `# Crash 2: before it is copied
servers 3
S1: leader

> S1 appends entry 1, and crashes before anybody else has it.
write x←1 at S1, only to nobody
crash S1
> S2 wins, and the client asks again. The write is now an entry of term 2.
elect S2
retry at S2
> S1 comes back, and its own entry 1 is replaced.
restart S1
S2 sends heartbeats
`,
  crashBeforeReplies: `# Crash 3: copied to all, not confirmed
servers 3
S1: leader

> All have entry 1, but S1 crashes without hearing so. It is not committed.
write x←1 at S1, replies lost
crash S1
> S2 wins with it, but counts no copies of an older term.
elect S2
> The retry commits entry 2, and entry 1 with it. The command is applied once.
retry at S2
`,
  crashAfterSomeCopies: `# Crash 4: copied to some
servers 5
S1: leader

> Entry 1 reaches only S2. Then S1 crashes.
write x←1 at S1, only to S2
crash S1

? Does entry 1 survive?
- [ ] Yes
- [ ] No
- [x] That depends on who wins

> S2 would keep it. But S3 wins, and the retry takes its place.
elect S3
retry at S3
`,
  crashAfterCommit: `# Crash 5: committed on the leader only
servers 3
S1: leader

> S1 and S2 have entry 1, so S1 commits it. It crashes before anybody learns that.
write x←1 at S1, only to S2, answer lost
crash S1
> S3 lacks the entry, and gets no vote from S2.
S3 times out
> Only S2 can win. It commits entry 1 again, along with the retry.
elect S2
retry at S2
`,
  crashBeforeAnswer: `# Crash 6: committed everywhere, not answered
servers 3
S1: leader

> All have applied entry 1, but the answer to the client is lost.
write x←1 at S1, answer lost
S1 sends heartbeats
crash S1
> The client asks again, under the same number. The command is not applied twice.
elect S2
retry at S2
`,
};
