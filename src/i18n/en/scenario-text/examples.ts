/** Example scenarios to start from. The first line of each is its title. */
export const scenarioExamples = {
  threeLogs: `# Three logs
S1: 3
S2: 3 3 4
S3: 3 3 5
`,
  election: `# An election and a write
servers 5

> S1 times out first, and the other servers vote for it.
S1 times out
> S1 replicates entry 1 and commits it once a majority has stored it.
write x←1 at S1
> The followers learn about the commit from the next heartbeat.
S1 sends heartbeats

button "Crash the leader": crash leader
`,
  whoWins: `# Length isn’t everything
S1: 1 1 1 1
S2: 1 2
S3: 1 2

? S1 has the most entries. Can it win?
- [ ] Yes
- [x] No

> S2 and S3 vote no. Voters compare the terms of the **last entries** first, and theirs are newer.
S1 times out
> S3 wins, and S1 deletes entries 2 to 4 because they conflict with the new leader’s log.
S3 times out
`,
  partition: `# A leader in the minority
S1: 1:x←1 |, leader
S2: 1 |
S3: 1 |
S4: 1 |
S5: 1 |

> S1 can only reach S2. It appends entry 2 but can’t commit it without a majority.
cut S1 S2 | S3 S4 S5
write x←2 at S1
> The other side has a majority, so it elects S3 and commits a different entry 2.
elect S3
write x←3 at S3
> S1 sees the newer term and steps down. Losing \`x←2\` is safe because the client was never told it succeeded.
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

> L has just won term 8. Some logs are shorter than its own, some are longer, and some conflict with it.
> L works backward to where each log matches its own, then sends the rest. The extra entries on c and d stay for now.
L sends heartbeats
> The new entry 11 conflicts with those extra entries, so they’re deleted.
write x←8 at L
`,
  figure8: `# Figure 8: stored on a majority but still lost
S1: 1 |, leader, term 2
S2: 1 |
S3: 1 |
S4: 1 |
S5: 1 |

> In term 2, S1 replicates entry 2 to S2 only.
write x←2 at S1, sent only to S2
> S1 crashes. S3 and S4 elect S5, which appends a different entry 2.
crash S1
elect S5 by S3 S4
write x←3 at S5, not sent
> S5 crashes. S1 comes back, wins term 4, and replicates its entry 2 to S3.
crash S5
restart S1
elect S1 by S2 S3
copy S1 to S3

? Three of five servers have the same entry 2. Can it still be lost?
- [x] Yes
- [ ] No

> S5’s log ends in a newer term, so it wins and overwrites the entry. That’s why a leader only counts replicas from its **current term**.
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

> S1 and S2 time out together. Each gets two of the four votes, so neither wins.
S1 and S2 time out
> Each server picks its next timeout **at random**, so one of them usually gets a head start.
wait until somebody times out
> That server collects a majority before any other timer runs out.
wait until somebody leads
`,
  race: `# A race between two candidates
servers 3
delay 10 ms
delay S1 S2 30 ms
delay S1 S3 40 ms
timeout S1 150 ms
timeout S2 170 ms
timeout S3 280 ms
as ring
hide logs

> S1 times out first, but it’s 30 ms away from S2 and 40 ms from S3.
wait until 150 ms
> S2 times out before the request arrives. It’s only 10 ms away from S3.
wait until 170 ms

? Who wins term 1?
- [ ] S1
- [x] S2
- [ ] Nobody

> S3 votes for the candidate whose request **arrives** first. S2 becomes the leader at 190 ms.
wait until somebody leads
`,
  crashBeforeArrival: `# Crash 1: before the write arrives
servers 3
S1: leader

> The write is still in flight when S1 crashes, so it never reaches a log.
write x←1 at S1, until sent
crash S1
go on
> The client gets no response and retries with the new leader.
elect S2
retry at S2
`,
  crashBeforeCopy: `# Crash 2: before replication
servers 3
S1: leader

> S1 appends entry 1 but crashes before replicating it.
write x←1 at S1, not sent
crash S1
> S2 wins, and the client retries. The write becomes a new entry in term 2.
elect S2
retry at S2
> S1 comes back, and its old entry 1 is overwritten.
restart S1
S2 sends heartbeats
`,
  crashBeforeReplies: `# Crash 3: replicated but not acknowledged
servers 3
S1: leader

> Every server stores entry 1, but S1 crashes before any acknowledgment arrives, so the entry isn’t committed.
write x←1 at S1, replies lost
crash S1
> S2 wins. It has the entry, but it can’t commit an entry from an earlier term by counting replicas.
elect S2
> The retry commits entry 2, which also commits entry 1. The command is applied only once.
retry at S2
`,
  crashAfterSomeCopies: `# Crash 4: partly replicated
servers 5
S1: leader

> Entry 1 reaches only S2. Then S1 crashes.
write x←1 at S1, only to S2
crash S1

? Does entry 1 survive?
- [ ] Yes
- [ ] No
- [x] That depends on who wins

> The entry would survive if S2 won. But S3 wins, and the client’s retry overwrites it.
elect S3
retry at S3
`,
  crashAfterCommit: `# Crash 5: committed on the leader only
servers 3
S1: leader

> S1 and S2 have entry 1, so S1 commits it. Then S1 crashes before telling anyone.
write x←1 at S1, only to S2, answer lost
crash S1
> S3 is missing the entry, so S2 won’t vote for it.
S3 times out
> Only S2 can win. Once the retry commits, S2 knows that entry 1 is committed too.
elect S2
retry at S2
`,
  crashBeforeAnswer: `# Crash 6: applied, but the response is lost
servers 3
S1: leader

> Every server has applied entry 1, but the response to the client is lost.
write x←1 at S1, answer lost
S1 sends heartbeats
crash S1
> The client retries with the same serial number, so the command isn’t applied twice.
elect S2
retry at S2
`,
};
