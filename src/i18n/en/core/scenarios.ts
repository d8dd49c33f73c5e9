/** Names of scenarios by their ids. */
import { counterexampleClimaxTexts, counterexampleTexts } from '../../build-rule-texts';
import { ruleNames } from '../player/option-names';
import { homeScenarioNames } from './home-scenario-names';

export const scenarioNames = {
  ...homeScenarioNames,
  'first-election': 'First election',
  'candidate-yields': 'A candidate yields',
  'split-vote': 'Split vote',
  replication: 'Log replication',
  'writes-wait': 'Writes wait for a majority',
  'leader-crash': 'The leader crashes',
  'lagging-follower': 'A follower lags behind',
  'stale-append': 'A stale AppendEntries',
  repeats: 'Repeated messages',
  'figure-7-hint': 'Figure 7, with conflict hints',
  'figure-8-commit': 'Figure 8, case e',
  'add-server': 'Adding a server',
  'slow-newcomer': 'A new server that is too slow',
  'remove-leader': 'The leader removes itself',
  'joint-consensus': 'Joint consensus',
  'changes-wait': 'Changes have to wait',
  'change-rolled-back': 'A change is undone',
  snapshot: 'Snapshots',
  'install-snapshot': 'A snapshot for a follower',
  'snapshot-keeps-tail': 'A snapshot keeps the tail',
  'isolated-returns': 'An isolated server returns',
  prevote: 'An isolated server returns, with PreVote',
  'removed-server': 'A removed server',
  'check-quorum': 'CheckQuorum and a one-way cut',
  transfer: 'Leadership transfer',
  'transfer-fails': 'A transfer that fails',
  priorities: 'Priorities',
  'read-index': 'ReadIndex at a cut-off leader',
  'stale-read': 'A stale read',
  'lease-read': 'Lease reads',
  'new-leader-read': 'A read at a new leader',
  'exactly-once': 'A client crashes and retries',
  'slow-disk': 'A slow disk costs the leader its place',
  'follower-read': 'A read that a follower answers',
  'multi-raft': 'Three groups on five servers',
  'add-first': 'Replacing a dead server in the wrong order',
  'two-servers': 'One server of two',
  'quorum-lost': 'Two of three are gone for good',
  witness: 'A witness votes, but never leads',
  'send-only': 'A leader that can only send',
  'three-indexes': 'matchIndex, nextIndex and commitIndex',
  'slow-follower': 'A slow disk at a follower',
  'patient-disk': 'A slow disk and long timeouts',
  'far-apart': 'Timeouts too short for the distance',
  'far-patient': 'Timeouts to match the distance',
  'one-comes-back': 'Quorum lost, and one server repaired',
  'from-survivor': 'A new cluster from the survivor',
  'remove-first': 'Replacing a dead server in the right order',
  'all-leave': 'Everybody leaves politely',
  'pressed-twice': 'A payment, made twice',
  'on-condition': 'A payment on a condition',
  'seven-servers': 'Seven servers',
  'one-server': 'One server',
  'three-servers': 'Three servers',
  'two-sides': 'Two sides',
  'replicated-state': 'One log, one state',
  'cut-or-crash': 'Cut or crash?',
  'term-clock': 'Terms as a clock',
  election: 'Two elections',
  'stale-candidate': 'A stale candidate',
  'cut-writes': 'Writes on both sides of a cut',
  'crash-before': 'Crash before the request arrives',
  'crash-alone': 'Crash with the only copy',
  'crash-some': 'Crash with one copy made',
  'crash-all': 'Crash before any reply',
  'crash-committed': 'Crash after the commit',
  'crash-answer': 'The reply is lost',
  'reads-compared': 'Four kinds of read',
  'read-alone': 'A leader that asks nobody',
  'logs-grow': 'A log grows, and is cut short',
  'tail-stays': 'The entry after the snapshot stays',
  ...counterexampleTexts(ruleNames, (name) => `Without “${name}”`),
  'config-jump': 'New members all at once',
  'early-change': 'A change that comes too early',
  'many-groups': 'Three groups, one crash',
  'leader-lost': 'A leader is lost',
  'leader-cut': 'A leader is cut off',
};

/** What each one shows. */
export const scenarioDescriptions = {
  'first-election': 'The first timer to run out makes a leader.',
  'candidate-yields': 'A candidate hears from the leader of its own term and follows it.',
  'split-vote': 'Two candidates at once, nobody wins; random timeouts settle the next term.',
  replication: 'One write: appended, stored, committed, applied, answered.',
  'writes-wait': 'Three of five are down: three writes are stored but not committed, until one server is back.',
  'leader-crash': 'The leader crashes in the middle of a write; the client retries.',
  'lagging-follower': 'The leader steps back to where the logs match, then forward.',
  'stale-append': 'A delayed, shorter AppendEntries deletes nothing.',
  repeats: 'Every message arrives twice; votes and copies count once.',
  'two-leaders': 'A cut leaves two leaders, but only one can commit.',
  'figure-7': 'A new leader makes six different logs match its own.',
  'figure-7-hint': 'The same with hints: whole terms are skipped at once.',
  'figure-8': 'An old entry on a majority is not committed, and gets overwritten.',
  'figure-8-commit': 'A current entry on a majority makes everything before it safe.',
  'figure-8-unsafe': 'Without the rule of §5.4.2, a committed entry gets overwritten.',
  'add-server': 'A new server catches up without a vote; then one entry makes it a voter.',
  'slow-newcomer': 'A new server on a slow link never catches up and is not added.',
  'remove-leader': 'The leader leads until its own removal is committed, then leaves.',
  'joint-consensus': 'Two of three servers are replaced at once; two majorities decide.',
  'changes-wait': 'A leader changes members neither too early nor twice at once.',
  'change-rolled-back': 'A change that only a cut-off leader knows of is undone.',
  snapshot: 'Each server replaces applied entries with its own snapshot.',
  'install-snapshot': 'A follower that needs dropped entries gets the snapshot.',
  'snapshot-keeps-tail': 'Entries after a snapshot stay if they match.',
  'isolated-returns': 'A server returns with a raised term and topples a healthy leader.',
  prevote: 'With PreVote, the server returns without harm.',
  'removed-server': 'A removed server keeps starting elections; the others ignore it.',
  'check-quorum': 'A leader that hears nobody steps down, so that another can be elected.',
  transfer: 'The leader brings another up to date and tells it to take over.',
  'transfer-fails': 'The target cannot be reached; after a timeout the leader carries on.',
  priorities: 'Whoever wins hands over to the server with the highest priority.',
  'read-index': 'A cut-off leader answers no ReadIndex read.',
  'stale-read': 'A cut-off leader answers a stale read at once, with an old value.',
  'lease-read': 'A lease lets the leader answer alone, and ends before another can lead.',
  'new-leader-read': 'A new leader answers no read before its own entry is committed.',
  'exactly-once': 'A client crashes, retries, and its command is executed once.',
  'slow-disk': 'Heartbeats wait for a slow disk, so the others elect a new leader.',
  'follower-read': 'A follower asks the leader for its ReadIndex and answers the client itself.',
  'multi-raft': 'Three groups on five servers: one crash means elections in all those it led.',
  'add-first': 'The new server is added before the dead one is removed. One more crash stops all writes.',
  'two-servers': 'The leader crashes. The other server can never win: it needs two votes of two.',
  'quorum-lost': 'The survivor cannot lead, and it is missing a write that the other two had committed.',
  ...counterexampleTexts({
    voteTwice: 'Watch S1 and S2: each has voted for itself, then votes for the other, and both lead term 1.',
    noElectionRestriction: 'Watch S3: it holds the committed entry, yet votes for S2, whose log is empty.',
    commitOldTerm: 'Watch entry 1 of term 1: S1 copies it to S3 in term 3 and commits it, then S2 leads without it.',
    noConsistencyCheck: 'Watch S3: it is missing entry 1, stores entry 2 in its place, and wins with that log.',
    commitNoMin:
      'Watch S1 come back: the first entry tells it that more is committed, so it applies its own second one.',
    acceptStaleLeader: 'Watch S1, leader of term 1: S3 has elected S2 in term 2, yet still stores what S1 sends.',
    quorumHalf: 'Watch the cut: two of four servers are enough, so both sides elect a leader in term 1.',
    noPersistVote: 'Watch S1 restart: it has forgotten that it voted for itself, and votes for S2 in the same term.',
    noPersistTerm: 'Watch S1 restart in term 0: term 1 is new to it, though it was its leader.',
    ackBeforeFsync:
      'Watch the disk of S3: it replies before the write is done, crashes, and the committed entry is gone.',
    sameTermClearsVote: 'Watch the vote of S3: the first heartbeat of S1 clears it, so S2 gets one in the same term.',
    lengthOnly:
      'Watch the logs of S1 and S3: one entry each, so the one from term 1 counts as much as the committed one.',
    lastTermOnly: 'Watch S2: it is missing the second entry, but its last term is the same, so S3 votes for it.',
    noTruncate: 'Watch the log of S1: its own entry 1 stays, and the new leader’s entry 2 follows it.',
    overTruncate:
      'Watch the slow heartbeat to S3: an entry overtakes it and is committed, then the heartbeat deletes it.',
    countSentAsAcked: 'Watch S1 alone on its side: it commits an entry it has only sent, and S2 leads without it.',
    countStaleReplies: 'Watch the vote delayed on its way to S1: cast in term 1, counted in term 3.',
    configJump: 'Watch the two majorities: S1 and S4 in the new configuration, S2 and S3 in the old one.',
    configBeforeNoop:
      'Watch two leaders remove one server each: S2 and S4 commit, S1 and S3 elect, and no server is in both.',
    configOverlap: 'Watch S1 start two member changes at once: it commits with S4 alone, while S3 elects S2.',
    readLocal: 'Watch the last read: S1 has been replaced without knowing it, and answers 1 when x is 2.',
    readNoNoop:
      'Watch the read at S2: it has the write but cannot tell that it is committed, and answers that x is empty.',
    leaseDrift: 'Watch the clock of S1: its lease ends too late, so it still answers 1 after S2 has written 2.',
    noDedup: 'Watch the client retry after the crash: the command is in the log twice, so adding one gives 2.',
    noPreVote:
      'Watch the term of S5 while it is cut off; when it returns, S1 steps down though nothing is wrong with it.',
    timerOnAnyRpc: 'Watch S4 and S5: they cannot win, but each of their requests restarts the timers of S2 and S3.',
    snapshotRules: 'Watch the log of S3: the snapshot replaces entry 1, but the old entry 2 from term 1 stays.',
    preVoteIgnoresLowerTerm: 'Watch S1 and S3 ask each other forever: neither learns anything from the other’s term.',
    removeSelfEarly: 'Watch S1 leave before S2 has heard of it: S2 needs a vote that nobody will give.',
    noCheckQuorum: 'Watch S1: it keeps sending heartbeats, hears nothing, and the client waits.',
  }),
};

/** The default is for runs that have a rule off. */
const at = (sees: string, tries = 'Switch the rule on again. Does it still happen?') => ({ sees, tries });

/** What to see and what to try at the moment that each scenario is about. Those that break a rule have their notes. */
export const scenarioClimaxTexts = {
  ...counterexampleClimaxTexts(scenarioDescriptions, at),
  'first-election': at('S4 asked first and has three of five votes: it leads.', 'Crash S4. Who asks next?'),
  'candidate-yields': at(
    'S2 wanted to lead too. It hears that S1 has won, and follows.',
    'Crash S1. Is it S2’s turn now?',
  ),
  'split-vote': at('S2 and S4 have two votes each. It takes three, so nobody leads.', 'Let S3 time out. Does it win?'),
  replication: at('Three of five servers have confirmed x←1, so S1 commits it.', 'Crash S1. Is x lost?'),
  'writes-wait': at(
    'S3 is back and stores what it had missed. S1, S2 and S3 are three of five, so S1 commits all three writes at once.',
    'Crash S2 before S3 returns. Are the writes lost?',
  ),
  'leader-crash': at('S2 crashed in the middle of a write. S1 leads now.', 'Restart S2. Does it get its place back?'),
  'lagging-follower': at(
    'S5 had missed six entries. S1 went back to where their logs agree, and sent the rest.',
    'Crash S5, write something, restart it.',
  ),
  'stale-append': at(
    'A late message tells S2 less than it knows by now. S2 deletes nothing.',
    'Crash S3 and write something. Is S2 enough?',
  ),
  repeats: at(
    'Every message arrives twice. S1 still counts each server once: two of three.',
    'Crash S2 and write again. Is S3 enough?',
  ),
  'two-leaders': at('S1 and S3 both lead. Only S3 can commit.', 'Heal the network. Which one steps down?'),
  'figure-7': at(
    'S7 had eight entries that nobody needs. S1 replaces them with its own.',
    'Write something. What do S4 and S5 lose?',
  ),
  'figure-7-hint': at(
    'S7 says which term S1 can skip: the logs meet at the third try instead of the eighth.',
    'Write something. What do S4 and S5 lose?',
  ),
  'figure-8': at(
    'S1, S2 and S3 store entry 2. That is a majority, so why is it not committed?',
    'Write something now. Does that commit entry 2?',
  ),
  'figure-8-commit': at(
    'S1 has an entry of its own term on three servers. That commits entry 2 as well.',
    'Crash S1, restart S5 and let it time out. Does it win?',
  ),
  'add-server': at(
    'S4 has every entry, so it gets a vote. Now three of four decide.',
    'Crash S2. Can S1 still commit?',
  ),
  'slow-newcomer': at(
    'Ten rounds, and S4 is still behind. S1 does not add it.',
    'Give S4 a faster link and add it again.',
  ),
  'remove-leader': at(
    'The others have stored that S1 is removed. Only now does S1 stop leading.',
    'Crash S2. Can S3 and S4 elect a leader?',
  ),
  'joint-consensus': at(
    'For now S1 needs two majorities: one of S1, S2 and S3, and one of S3, S4 and S5.',
    'Crash S4 and S5. Does the change ever end?',
  ),
  'changes-wait': at('S1 is still removing S4, so it refuses to add S5.', 'Play on for a moment, then add S5 again.'),
  'change-rolled-back': at(
    'S1 had removed S5 while nobody heard it. S2 leads now, and the change is undone.',
    'Remove S5 again, this time at S2.',
  ),
  snapshot: at(
    'S1 keeps the result of four entries and drops the entries themselves.',
    'Crash S1 and restart it. Is x still there?',
  ),
  'install-snapshot': at(
    'S1 no longer has the entries that S3 missed, so it sends its snapshot.',
    'Crash S3, write something, restart it. Does it need another snapshot?',
  ),
  'snapshot-keeps-tail': at(
    'S3 has restarted and doesn’t know what is committed. S1’s snapshot tells it at once.',
    'Heal the network and write something.',
  ),
  'isolated-returns': at(
    'S5 comes back with a higher term. S1 did nothing wrong, and must step down.',
    'Play on. Does S5 at least win?',
  ),
  prevote: at(
    'S5 comes back and asks first. Nobody would vote for it, so S1 stays leader.',
    'Crash S1. Would they vote for S5 now?',
  ),
  'removed-server': at(
    'S4 does not know that it was removed. The others hear S1 and ignore it.',
    'Crash S1. Does S4 get a vote now?',
  ),
  'check-quorum': at(
    'S1 has heard nobody for too long, so it steps down by itself.',
    'Heal the network. Who leads next?',
  ),
  transfer: at(
    'S1 handed over to S3, which leads at once. Nobody had to wait for a timeout.',
    'Crash S3. How long does it take this time?',
  ),
  'transfer-fails': at('S3 never answered, so S1 keeps leading.', 'Heal the network and hand over again.'),
  priorities: at('S1 won, but S3 has priority. S1 hands over.', 'Play on, then crash S3. Who leads, and for how long?'),
  'read-index': at(
    'S1 is cut off, and x has changed. It asks the others before it answers, and they cannot hear it.',
    'Heal the network. Which x does the client get?',
  ),
  'stale-read': at('S1 answers at once: x is 1. Beyond the cut it is 2.', 'Heal the network and read x again.'),
  'lease-read': at(
    'S1 is cut off and may still answer: nobody else can lead before its lease ends.',
    'Play on until S3 leads, then read from S1 again.',
  ),
  'new-leader-read': at(
    'S2 leads, but does not know yet what is committed. The read has to wait.',
    'Crash S3. Does the answer still come?',
  ),
  'exactly-once': at(
    'The client asked twice, and both requests are in the log. S1 still adds to x only once.',
    'Crash S1. Do S2 and S3 agree on x?',
  ),
  'add-first': at(
    'S1 has stored the write and cannot commit it: two of four servers are left.',
    'Restart S3. Is that enough?',
  ),
  'two-servers': at('S2 needs two votes of two, and S1 is gone. It can only ask again.', 'Restart S1. Who leads then?'),
  'quorum-lost': at(
    'S3 is alone: it cannot lead, and it never got the last write of S1 and S2.',
    'Restart S1. Is the write still there?',
  ),
  'slow-disk': at(
    'S1 still waits for its disk. The others have heard nothing for too long and have a new leader.',
    'Raise the election timeout above 500 ms. Does S1 stay leader?',
  ),
  'follower-read': at(
    'S4 has applied what the leader had committed, so its answer is as fresh as one from S1.',
    'Cut S1 off before the read. Does S4 still answer?',
  ),
  witness: at(
    'The witness S3 has committed entry 3, which S2 lacks. So it refuses its vote, and nobody leads.',
    'Restart S1. Is the write still there?',
  ),
  'send-only': at(
    'All three store entry 2, but S1 hears no reply and cannot commit it. Its heartbeats keep the others from an election.',
    'Crash S1. How long until the write is committed?',
  ),
  'three-indexes': at(
    'S2 has commitIndex 3. For S3, matchIndex is 3 and nextIndex 4. For S5, which has never replied, they are 0 and 3.',
    'Restart S5. Which of its two marks moves first?',
  ),
  'slow-follower': at(
    'S1 commits with S3 and S4. That S5 still waits for its disk holds nobody up.',
    'Make S1’s disk as slow. What changes?',
  ),
  'patient-disk': at(
    'S1 stays leader, but this write had to wait for its disk.',
    'Shorten the election timeout. When is S1 replaced?',
  ),
  'far-apart': at(
    'S3 replaces S1, although nobody has crashed: messages need longer than the servers wait.',
    'Make the election timeouts ten times as long. Does S3 stay?',
  ),
  'far-patient': at(
    'S1 has crashed. S3 leads, after a pause of two seconds.',
    'Halve the election timeouts, and crash S3. How long is the pause now?',
  ),
  'one-comes-back': at(
    'S3 has been repaired and wins. It has the last write, so nothing is lost.',
    'Restart S2 as well. Does it have the write, too?',
  ),
  'from-survivor': at(
    'S1 is alone in a new cluster. x is 1: the last write never reached it.',
    'Crash S1 now. Who could take over?',
  ),
  'remove-first': at(
    'S1 commits with S2. That is enough, because S3 is no longer a member.',
    'Crash S2 as well. Do writes go on?',
  ),
  'all-leave': at(
    'S2 and S3 are back, and neither can win: each has its own list of members.',
    'Restart S1. Who leads now?',
  ),
  'pressed-twice': at(
    'S1 adds one again: the client had given up and sent a new command.',
    'Lose an answer, but let the client repeat it by itself. What is x?',
  ),
  'on-condition': at(
    'S1 finds that x is set already, and changes nothing.',
    'Set x to 5 on the condition that it is 1. Does that work?',
  ),
  'seven-servers': at(
    'S5, S6 and S7 have crashed, and S1 still commits: four of seven are enough.',
    'Crash S4, too. What becomes of the next write?',
  ),
  'multi-raft': at(
    'S2 led two of the three groups. Both need a new leader; the third works on.',
    'Choose another group and watch its election.',
  ),
  'many-groups': at(
    'S2 led one of the three groups. Only that one needs a new leader.',
    'Choose the second group and watch its election.',
  ),
  'config-jump': at('S1 leads, elected by the old members. The new ones are about to elect S4 in the same term.'),
  'early-change': at('S1 leads without the change that S2 and S3 have committed.'),
  'figure-8-unsafe': at('S1 had committed entry 2. S5 leads without it, and will overwrite it.'),
  'logs-grow': at(
    'S1 keeps the value of x and drops the six entries that led to it.',
    'Crash S1 and restart it. Is x still there?',
  ),
  'tail-stays': at(
    'S3 takes the snapshot of S1 for its first four entries, and keeps the fifth.',
    'Heal the network and write something.',
  ),
  'one-server': at('S1 crashes, and nobody else knows the word.', 'Restart S1. Does it remember?'),
  'three-servers': at(
    'S1, S2 and S3 all have the word. No single crash can lose it now.',
    'Crash S1. Who still knows it?',
  ),
  'two-sides': at(
    'S3 keeps “plums” with three of five. S1 has only two for “bread”.',
    'Heal the network. Which word stays?',
  ),
  'replicated-state': at(
    'S1 is gone, and S2 leads with the same log. Nothing is lost.',
    'Crash S2 as well. What can S3 still do?',
  ),
  'cut-or-crash': at(
    'S3 no longer hears S1. Did it crash, or is the network cut? S3 cannot tell, and asks for votes.',
    'Heal the network now. Who leads in the end?',
  ),
  'term-clock': at(
    'S2 still leads an old term. It hears of a newer one and steps down.',
    'Crash S3. Can S2 win again?',
  ),
  election: at(
    'S4 crashed. S1 and S2 both asked for votes, and S1 has three.',
    'Crash S1 too. Can the other three elect a leader?',
  ),
  'stale-candidate': at(
    'S5 missed two entries, so S2, S3 and S4 refuse to vote for it.',
    'Let S3 time out. Does it win?',
  ),
  'cut-writes': at(
    'S4 commits x←9 with three of five. S1 has only two, so its client waits.',
    'Heal the network. Which write stays?',
  ),
  'crash-before': at(
    'S1 crashes before the request arrives. No server has heard of it.',
    'Play on. Is the client ever answered?',
  ),
  'crash-alone': at('S1 crashes with the only copy of the new entry.', 'Restart S1 at once. Can the entry survive?'),
  'crash-some': at(
    'S1 crashes. Only S2 has a copy of the new entry.',
    'Let S3 time out first. Does the entry survive?',
  ),
  'crash-all': at(
    'S1 crashes before it hears that S2, S4 and S5 have the entry.',
    'Crash S2 as well. Is the entry lost?',
  ),
  'crash-committed': at(
    'S1 has committed the entry, and crashes. The others have it, but do not know that it counts.',
    'Crash S2 as well. Is the entry lost?',
  ),
  'crash-answer': at(
    'S1 has committed the entry, but its answer to the client is lost.',
    'Play on: the client asks again. Is its command carried out twice?',
  ),
  'reads-compared': at('S4 answers at once: x is 1. At S1 it is 2 already.', 'Ask S1 instead. What does it cost?'),
  'read-alone': at('S1 answers without asking anybody: x is 1. Beyond the cut it is 2.'),
  'leader-lost': at(
    'S1 crashed before it could commit. S2 has the entry and commits it.',
    'Restart S1. Does it learn that the entry counts?',
  ),
  'leader-cut': at(
    'S1 still believes that it leads. S2 has won the next term.',
    'Heal the network. What becomes of the entry of S1?',
  ),
};
