import { counterexampleClimaxTexts, counterexampleTexts } from '../../build-rule-texts';

/** A description of what each scenario shows. */
export const scenarioDescriptions = {
  'first-election': 'The first server to time out becomes the leader.',
  'candidate-yields': 'A candidate hears from the leader of its own term and follows it.',
  'split-vote': 'Two candidates tie, and random timeouts settle the next election.',
  replication: 'Follow one write as it’s appended, replicated, committed, applied, and acknowledged.',
  'writes-wait': 'With three of five servers down, writes are stored but can’t commit until one comes back.',
  'leader-crash': 'The leader crashes in the middle of a write, and the client retries.',
  'lagging-follower': 'The leader backs up to where the logs match, then sends the missing entries.',
  'stale-append': 'A delayed, shorter AppendEntries doesn’t delete anything.',
  repeats: 'Every message arrives twice, but each vote and acknowledgment counts only once.',
  'two-leaders': 'A partition leaves two leaders, but only one can commit.',
  'figure-7': 'A new leader makes six different logs match its own.',
  'figure-7-hint': 'With conflict hints, the leader can skip a whole term at a time.',
  'figure-8': 'An entry from an earlier term reaches a majority but still gets overwritten.',
  'figure-8-commit': 'Once a majority stores an entry from the current term, everything before it is safe.',
  'figure-8-unsafe': 'Without the rule in §5.4.2, a committed entry gets overwritten.',
  'add-server': 'A new server catches up as a learner, and then a single entry makes it a voter.',
  'slow-newcomer': 'A new server on a slow link never catches up and is not added.',
  'remove-leader': 'The leader stays in charge until its own removal is committed, then leaves.',
  'joint-consensus': 'Two of three servers are replaced at once, so decisions need two majorities.',
  'changes-wait': 'A leader rejects a membership change that comes too early or overlaps another.',
  'change-rolled-back': 'An isolated leader starts a membership change, and the next leader overwrites it.',
  snapshot: 'Each server replaces applied entries with its own snapshot.',
  'install-snapshot': 'A follower needs entries that the leader has discarded, so it gets a snapshot.',
  'snapshot-keeps-tail': 'A follower keeps the entries after a snapshot if its log matches.',
  'isolated-returns': 'A server returns with a higher term and forces a healthy leader to step down.',
  prevote: 'With PreVote, the server returns without disrupting the leader.',
  'removed-server': 'A removed server keeps starting elections, but the others ignore it.',
  'check-quorum': 'A leader that gets no replies steps down so that another can be elected.',
  transfer: 'The leader brings a follower up to date and tells it to take over.',
  'transfer-fails': 'The target is unreachable, so the leader abandons the transfer after a timeout.',
  priorities: 'The election winner transfers leadership to the server with the highest priority.',
  'read-index': 'A leader that’s cut off can’t answer a ReadIndex read.',
  'stale-read': 'A leader that’s cut off answers without checking and returns an old value.',
  'lease-read': 'A lease lets the leader answer on its own, and it expires before a new leader can be elected.',
  'new-leader-read': 'A new leader doesn’t answer reads until it commits an entry from its own term.',
  'exactly-once': 'A client crashes and retries, but its command is executed only once.',
  'slow-disk': 'Heartbeats wait for a slow disk, so the others elect a new leader.',
  'follower-read': 'A follower asks the leader for its ReadIndex and answers the client itself.',
  'multi-raft':
    'Three groups share five servers. A crash triggers an election in each group that the server was leading.',
  'add-first': 'The new server is added before the dead one is removed. One more crash stops all writes.',
  'two-servers': 'The leader crashes. The other server can never win, because it needs both votes.',
  'wiped-disk': 'A wiped server forgets a committed write and votes for a candidate that never had it.',
  'wiped-replaced': 'A wiped server is removed and added back under a new name. It can’t vote until it catches up.',
  'broken-link': 'Two servers can’t reach each other, so they keep deposing each other until the third one wins.',
  'hung-disk': 'The leader waits on a disk write that never finishes, and the others move on without it.',
  'quorum-lost': 'The survivor can’t win an election, and it’s missing a write that the other two had committed.',
  ...counterexampleTexts({
    voteTwice: 'S1 and S2 each vote for themselves and then for each other, so both become leaders in term 1.',
    noElectionRestriction: 'S3 has the committed entry but votes for S2, whose log is empty.',
    commitOldTerm: 'In term 3, S1 replicates an entry from term 1 to S3 and commits it. Then S2 wins without it.',
    noConsistencyCheck: 'S3 is missing entry 1, stores entry 2 in its place, and wins an election with that log.',
    commitNoMin:
      'When S1 returns, it receives entry 1 with a higher commit index, so it applies its own stale entry 2.',
    acceptStaleLeader:
      'S3 has helped elect S2 in term 2, but it still accepts entries from S1, the leader from term 1.',
    quorumHalf: 'Two out of four counts as a majority, so both sides of the partition elect a leader in term 1.',
    noPersistVote: 'S1 restarts, forgets that it voted for itself, and votes for S2 in the same term.',
    noPersistTerm: 'S1 restarts in term 0. It treats term 1 as new, even though it was the leader in that term.',
    ackBeforeFsync: 'S3 replies before its disk write finishes. Then it crashes and loses the committed entry.',
    sameTermClearsVote: 'S1’s first heartbeat clears S3’s vote, so S3 also votes for S2 in the same term.',
    lengthOnly: 'S1 and S3 each have one entry, so the stale one from term 1 looks as good as the committed one.',
    lastTermOnly: 'S2 is missing the second entry, but its last term is the same, so S3 votes for it.',
    noTruncate: 'S1 keeps its conflicting entry 1 and appends the new leader’s entry 2 after it.',
    overTruncate:
      'An entry overtakes a slow heartbeat to S3 and is committed. Then the heartbeat arrives and deletes it.',
    countSentAsAcked: 'S1 is cut off but commits an entry as soon as it sends it. Then S2 wins without that entry.',
    countStaleReplies: 'A vote for S1 is cast in term 1, gets delayed, and is counted in term 3.',
    configJump: 'S1 and S4 form a majority of the new configuration, while S2 and S3 form a majority of the old one.',
    configBeforeNoop:
      'Two leaders each remove a server. S2 and S4 commit a change, but S1 and S3 can elect a leader without them.',
    configOverlap: 'S1 starts two membership changes at once and commits with only S4, while S3 helps elect S2.',
    readLocal: 'S1 doesn’t know that it has been replaced, so it returns 1 when x is really 2.',
    readNoNoop: 'S2 has the write but can’t tell that it’s committed, so it answers that x is empty.',
    leaseDrift: 'S1’s slow clock makes its lease last too long, so it still returns 1 after S2 has written 2.',
    noDedup:
      'The client retries after the crash, and the servers apply both copies of the increment, so x ends up as 2.',
    noPreVote: 'S5’s term climbs while it’s cut off. When it returns, S1 has to step down even though it’s healthy.',
    timerOnAnyRpc: 'S4 and S5 can’t win, but each of their vote requests resets the timers on S2 and S3.',
    snapshotRules: 'The snapshot replaces S3’s entry 1, but its stale entry 2 from term 1 stays in the log.',
    preVoteIgnoresLowerTerm:
      'S1 and S3 ask each other for pre-votes forever, because neither one learns the other’s term.',
    removeSelfEarly: 'S1 leaves before S2 hears about the change, so S2 needs a vote that it can never get.',
    noCheckQuorum: 'S1 keeps sending heartbeats but gets no replies, so the client is left waiting.',
    termAndLength:
      'S1 won’t vote for S3 because S3’s log is shorter, and S3 won’t vote for S1 because S1’s last term is older.',
    matchWholeLog: 'S1 acknowledges a leftover entry from term 1, and S2 counts it as a replica of its own entry.',
  }),
};

/** Pairs what to notice with what to try. The default suggestion is for runs that have a rule turned off. */
const at = (sees: string, tries = 'Turn the rule back on. Does it still happen?') => ({ sees, tries });

/** What to notice and what to try at each scenario's key moment. The `break-…` scenarios reuse their descriptions. */
export const scenarioClimaxTexts = {
  ...counterexampleClimaxTexts(scenarioDescriptions, at),
  'first-election': at(
    'S4 timed out first and has three of the five votes, so it’s the leader.',
    'Crash S4. Who times out next?',
  ),
  'candidate-yields': at(
    'S2 was also a candidate. It hears that S1 has won and becomes a follower.',
    'Crash S1. Is it S2’s turn now?',
  ),
  'split-vote': at(
    'S2 and S4 have two votes each. It takes three to win, so there’s no leader.',
    'Make S3 time out. Does it win?',
  ),
  replication: at('Three of five servers have acknowledged x←1, so S1 commits it.', 'Crash S1. Is x lost?'),
  'writes-wait': at(
    'S3 is back and catches up. S1, S2, and S3 form a majority, so S1 commits all three writes at once.',
    'Crash S2 before S3 returns. Are the writes lost?',
  ),
  'leader-crash': at(
    'S2 crashed in the middle of a write. Now S1 is the leader.',
    'Restart S2. Does it become the leader again?',
  ),
  'lagging-follower': at(
    'S5 missed six entries. S1 backed up to where their logs match and sent the rest.',
    'Crash S5, send a write, and then restart S5.',
  ),
  'stale-append': at(
    'A delayed request has fewer entries than S2 already stores. S2 doesn’t delete anything.',
    'Crash S3 and write something. Is S2 enough?',
  ),
  repeats: at(
    'Every message arrives twice, but S1 counts each server only once and gets two out of three.',
    'Crash S2 and write again. Is S3 enough?',
  ),
  'two-leaders': at(
    'S1 and S3 both think they’re the leader. Only S3 can commit.',
    'Heal the network. Which one steps down?',
  ),
  'figure-7': at(
    'S7 had eight conflicting entries. S1 replaces them with its own.',
    'Write something. What do S4 and S5 lose?',
  ),
  'figure-7-hint': at(
    'S7 tells S1 which term to skip, so S1 finds the match on the third try instead of the eighth.',
    'Write something. What do S4 and S5 lose?',
  ),
  'figure-8': at(
    'S1, S2, and S3 store entry 2. That’s a majority, so why isn’t it committed?',
    'Write something now. Does that commit entry 2?',
  ),
  'figure-8-commit': at(
    'S1 has an entry from its own term on three servers. That commits entry 2 as well.',
    'Crash S1, restart S5, and make it time out. Does it win?',
  ),
  'add-server': at(
    'S4 has caught up, so it becomes a voter. A majority is now three out of four.',
    'Crash S2. Can S1 still commit?',
  ),
  'slow-newcomer': at(
    'S4 is still behind after ten rounds, so S1 doesn’t add it.',
    'Give S4 a faster link and add it again.',
  ),
  'remove-leader': at(
    'The others have stored the entry that removes S1, so S1 can now step down.',
    'Crash S2. Can S3 and S4 elect a leader?',
  ),
  'joint-consensus': at(
    'For now, S1 needs two majorities: one from S1, S2, and S3, and another from S3, S4, and S5.',
    'Crash S4 and S5. Does the change ever finish?',
  ),
  'changes-wait': at(
    'S1 is still removing S4, so it refuses to add S5.',
    'Keep playing for a moment, then add S5 again.',
  ),
  'change-rolled-back': at(
    'S1 removed S5 while it was cut off. Now S2 is the leader, and the change is undone.',
    'Remove S5 again, now that S2 is the leader.',
  ),
  snapshot: at(
    'S1 keeps the result of four entries and discards the entries themselves.',
    'Crash S1 and restart it. Is x still there?',
  ),
  'install-snapshot': at(
    'S1 no longer has the entries that S3 missed, so it sends its snapshot.',
    'Crash S3, send a write, and restart S3. Does it need another snapshot?',
  ),
  'snapshot-keeps-tail': at(
    'S3 has restarted and doesn’t know what is committed. S1’s snapshot brings it up to date in one step.',
    'Heal the network and write something.',
  ),
  'isolated-returns': at(
    'S5 comes back with a higher term. S1 is perfectly healthy, but it has to step down.',
    'Keep playing. Does S5 at least win?',
  ),
  prevote: at(
    'S5 comes back and asks for pre-votes. It doesn’t get any, so S1 stays the leader.',
    'Crash S1. Would the others vote for S5 now?',
  ),
  'removed-server': at(
    'S4 doesn’t know that it was removed. The others can still hear S1, so they ignore S4.',
    'Crash S1. Does S4 get a vote now?',
  ),
  'check-quorum': at(
    'S1 hasn’t heard from any follower for too long, so it steps down on its own.',
    'Heal the network. Who becomes the next leader?',
  ),
  transfer: at(
    'S1 transferred leadership to S3, which took over without waiting for a timeout.',
    'Crash S3. How long does it take this time?',
  ),
  'transfer-fails': at('S3 never replied, so S1 stays the leader.', 'Heal the network and try the transfer again.'),
  priorities: at(
    'S1 won, but S3 has a higher priority, so S1 transfers leadership to it.',
    'Keep playing, then crash S3. Who takes over, and for how long?',
  ),
  'read-index': at(
    'S1 is cut off, and x has changed. S1 has to check with a majority before answering, but it can’t reach one.',
    'Heal the network. Which value does the client get?',
  ),
  'stale-read': at(
    'S1 immediately answers that x is 1. On the other side of the partition, it’s already 2.',
    'Heal the network and read x again.',
  ),
  'lease-read': at(
    'S1 is cut off but can still answer, because no other server can be elected before its lease expires.',
    'Keep playing until S3 is the leader, then read from S1 again.',
  ),
  'new-leader-read': at(
    'S2 is the leader, but it doesn’t know yet what’s committed. The read has to wait.',
    'Crash S3. Does the client still get an answer?',
  ),
  'exactly-once': at(
    'The client retried, and both requests are in the log. S1 still increments x only once.',
    'Crash S1. Do S2 and S3 agree on x?',
  ),
  'add-first': at(
    'S1 has stored the write but can’t commit it, because only two of the four servers are up.',
    'Restart S3. Is that enough?',
  ),
  'two-servers': at(
    'S2 needs both votes, and S1 is down. All it can do is keep trying.',
    'Restart S1. Who becomes the leader?',
  ),
  'wiped-disk': at(
    'S3 came back empty and voted for S2. Now S2 is the leader without x←1, which was committed.',
    'Restart S1. What happens to its copy of x←1?',
  ),
  'wiped-replaced': at(
    'The wiped S3 was removed and rejoined as S4. S1 has crashed, but the new leader, S2, still has x←1.',
    'Wipe S4’s disk too. Does S2 send it the log again?',
  ),
  'broken-link': at(
    'S3 can’t hear S1, so it started a new term. S1 finds out through S2 and steps down.',
    'Turn on PreVote. Do the elections stop?',
  ),
  'hung-disk': at(
    'S1 is still waiting for its disk and can’t send anything. The others have elected a new leader.',
    'Send a write to the new leader. Does it commit?',
  ),
  'quorum-lost': at(
    'S3 can’t win an election alone, and it never got the last write that S1 and S2 committed.',
    'Restart S1. Is the write still there?',
  ),
  'slow-disk': at(
    'S1 is still waiting for its disk. The others timed out and elected a new leader.',
    'Raise the election timeout above 500 ms. Does S1 stay leader?',
  ),
  'follower-read': at(
    'S4 has applied what the leader had committed, so its answer is as fresh as one from S1.',
    'Cut S1 off before the read. Does S4 still answer?',
  ),
  witness: at(
    'The witness, S3, has committed entry 3, which S2 is missing. It won’t vote for S2, so there’s no leader.',
    'Restart S1. Is the write still there?',
  ),
  'send-only': at(
    'All three store entry 2, but S1 gets no replies and can’t commit it. Its heartbeats keep the others from starting an election.',
    'Crash S1. How long until the write is committed?',
  ),
  'three-indexes': at(
    'S2’s commitIndex is 3. For S3, matchIndex is 3 and nextIndex is 4. For S5, which has never replied, they’re 0 and 3.',
    'Restart S5. Which of its two indexes moves first?',
  ),
  'slow-follower': at(
    'S1 commits with S3 and S4. It doesn’t have to wait for S5’s slow disk.',
    'Make S1’s disk just as slow. What changes?',
  ),
  'patient-disk': at(
    'S1 stays leader, but this write had to wait for its disk.',
    'Shorten the election timeout. When is S1 replaced?',
  ),
  'far-apart': at(
    'S3 replaces S1 even though nothing has crashed, because messages take longer than the election timeout.',
    'Make the election timeouts ten times as long. Does S3 stay the leader?',
  ),
  'far-patient': at(
    'S1 has crashed. S3 takes over after a two-second pause.',
    'Halve the election timeouts and crash S3. How long is the pause now?',
  ),
  'one-comes-back': at(
    'S3 has been repaired and wins. It has the last write, so nothing is lost.',
    'Restart S2 as well. Does it have the write, too?',
  ),
  'from-survivor': at(
    'S1 is the only server in a new cluster. It never received the last write, so x is 1.',
    'Crash S1 now. Who could take over?',
  ),
  'remove-first': at(
    'S1 commits with S2. That is enough, because S3 is no longer a member.',
    'Crash S2 as well. Do writes still commit?',
  ),
  'all-leave': at(
    'S2 and S3 are back, but neither can win because their configurations disagree.',
    'Restart S1. Who becomes the leader?',
  ),
  'pressed-twice': at(
    'S1 increments x again, because the client gave up and sent the command as a new request.',
    'Drop a reply, but let the client retry automatically. What is x?',
  ),
  'on-condition': at(
    'S1 sees that x is already set, so it doesn’t change anything.',
    'Use compare-and-set to change x from 1 to 5. Does it work?',
  ),
  'seven-servers': at(
    'S5, S6, and S7 have crashed, but S1 can still commit because four out of seven is a majority.',
    'Crash S4 too. What happens to the next write?',
  ),
  'multi-raft': at(
    'S2 was the leader of two of the three groups. Those two need a new leader, while the third keeps working.',
    'Choose another group and watch its election.',
  ),
  'many-groups': at(
    'S2 was the leader of one of the three groups. Only that one needs a new leader.',
    'Choose the second group and watch its election.',
  ),
  'config-jump': at('S1 was elected by the old members. The new ones are about to elect S4 in the same term.'),
  'early-change': at('S1 is the leader, but it’s missing the change that S2 and S3 have committed.'),
  'figure-8-unsafe': at('S1 had committed entry 2. S5 won without it and will overwrite it.'),
  'logs-grow': at(
    'S1 keeps the value of x and discards the six entries that led to it.',
    'Crash S1 and restart it. Is x still there?',
  ),
  'tail-stays': at(
    'S3 replaces its first four entries with S1’s snapshot and keeps the fifth.',
    'Heal the network and write something.',
  ),
  'one-server': at('S1 crashes, and no other server has the word.', 'Restart S1. Does it remember?'),
  'three-servers': at(
    'S1, S2, and S3 all have the word. No single crash can lose it now.',
    'Crash S1. Who still knows it?',
  ),
  'two-sides': at(
    'S3 commits “plums” on three of five servers. S1 can get “bread” to only two.',
    'Heal the network. Which word survives?',
  ),
  'replicated-state': at(
    'S1 is gone, and S2 takes over with the same log. Nothing is lost.',
    'Crash S2 as well. What can S3 still do?',
  ),
  'cut-or-crash': at(
    'S3 no longer hears from S1. It can’t tell a crash from a partition, so it starts an election.',
    'Heal the network now. Who ends up as the leader?',
  ),
  'term-clock': at(
    'S2 still thinks it’s the leader. It sees a higher term and steps down.',
    'Crash S3. Can S2 win again?',
  ),
  election: at(
    'S4 crashed. S1 and S2 both asked for votes, and S1 got three.',
    'Crash S1 too. Can the other three elect a leader?',
  ),
  'stale-candidate': at(
    'S5 missed two entries, so S2, S3, and S4 won’t vote for it.',
    'Make S3 time out. Does it win?',
  ),
  'cut-writes': at(
    'S4 commits x←9 on three of five servers. S1’s side has only two, so its client waits.',
    'Heal the network. Which write survives?',
  ),
  'crash-before': at(
    'S1 crashes before the request arrives. No server ever sees it.',
    'Keep playing. Is the client ever answered?',
  ),
  'crash-alone': at('S1 crashes with the only copy of the new entry.', 'Restart S1 right away. Can the entry survive?'),
  'crash-some': at(
    'S1 crashes. Only S2 has a copy of the new entry.',
    'Make S3 time out first. Does the entry survive?',
  ),
  'crash-all': at(
    'S1 crashes before it hears that S2, S4, and S5 have the entry.',
    'Crash S2 as well. Is the entry lost?',
  ),
  'crash-committed': at(
    'S1 commits the entry and crashes. The others have it but don’t know that it’s committed.',
    'Crash S2 as well. Is the entry lost?',
  ),
  'crash-answer': at(
    'S1 has committed the entry, but its reply to the client is lost.',
    'Keep playing until the client retries. Is its command applied twice?',
  ),
  'reads-compared': at(
    'S4 immediately answers that x is 1, but on S1 it’s already 2.',
    'Ask S1 instead. What does it cost?',
  ),
  'read-alone': at('S1 answers that x is 1 without checking. On the other side of the partition, it’s already 2.'),
  'leader-lost': at(
    'S1 crashed before it could commit. S2 has the entry and commits it.',
    'Restart S1. Does it learn that the entry is committed?',
  ),
  'leader-cut': at(
    'S1 still thinks it’s the leader, but S2 has won the next term.',
    'Heal the network. What happens to S1’s entry?',
  ),
};
