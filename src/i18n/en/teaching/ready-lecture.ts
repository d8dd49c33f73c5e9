/** Sentences of "Raft in 45 minutes" that the tours lack: where two steps share a slide, and where steps are left out. */
const sentences: Readonly<Record<string, string | undefined>> = {
  'tour/copies': 'A service must remember your word, “{word}”. So three servers each keep a copy.',
  'tour/followers': 'In Raft, the servers first elect a **leader**. Until then, each is a **follower**.',
  'tour/asks': 'The candidate **votes** for itself, and asks the others for their votes.',
  'tour/only-one': 'Two of three are a **majority**: S1 leads. So no other server can win this term.',
  'tour/heartbeats': 'The leader keeps sending **heartbeats**. Each one refills the followers’ timers.',
  'tour/log': 'Your word goes to the leader, and becomes an **entry** in its **log**.',
  'tour/confirm': 'One copy is not safe. The leader sends more, and the followers confirm them.',
  'tour/committed': 'A majority has confirmed the new entry: it is **committed**. Its dashed cell turns solid.',
  'tour/answer': 'Only now does S1 take it as the word to remember, and tell you: done.',
  'tour/enough': 'Next is “milk”. The copy for S3 gets lost, but two of three commit it.',
  'tour/silence': 'S1 is down. No heartbeats come, so the timers run down.',
  'tour/tie': 'By bad luck both run out at once: two candidates in term 2. Their timers start again.',
  'tour/split': 'Each has voted for itself, and refuses the other. Nobody wins: a **split vote**.',
  'tour/first': 'But every election timeout has a **random** length. Now S3 is first, in term 3.',
  'tour/lacks': 'You are S2. Whoever wins, all will copy its log. S3 lacks “milk”, and wants your vote.',
  'tour/refused': 'The higher term makes you a follower again. But you refuse your vote: S3’s log is behind.',
  'tour/never': 'S1 has “milk”, too, and would refuse. A server that lacks a committed word **cannot win**.',
  'tour/two-leaders': 'To three servers, this looks like a crash. They elect S5: two leaders, in different terms!',
  'tour/stuck': 'A client sends “milk” to the old leader, S2. Two of five cannot commit it.',
  'tour/commits': 'You send “{word}” to the new leader, S5. Three of five have it: **only this side** commits.',
  'tour/steps-down':
    'The network heals. Every message names its term, and a lower one is refused. S2 sees a higher one, and steps down.',
  'tour/overwritten': 'The new leader’s log wins: “{word}” replaces “milk”, whose client was never told “done”.',
  'tour/roles':
    'Say that heartbeats go missing. S1 and S4 run in term 3, but their requests get lost. S1 tries again and wins term 4, so S5 steps down.',
  'tour-2/append-again':
    'New servers, in more detail. An entry has an **index**, and its leader’s term. “jam” is dashed: not committed. S3’s “cake” is faint: committed, but S3 does not know.',
  'tour-2/prev-log': 'The leader’s **AppendEntries** brings “milk”, and names the entry before it: index 2, term 2.',
  'tour-2/log-matching':
    'S3’s entry 2 is of term 2: a match. S3 takes “milk”, and hears that “cake” is committed. Logs that match at one entry are equal up to it: **Log Matching**.',
  'tour-2/repair':
    'To see S1’s repair from its start, take a new case, with S3 out of sight. “milk” is committed, and S2 has only just been elected, in term 3.',
  'tour-2/next-index':
    'For each follower, S2 guesses what to send next: **nextIndex**. It starts just past its own log, at 4.',
  'tour-2/no-holes':
    'A heartbeat is an empty AppendEntries, and names the entry before nextIndex. S1 has no entry 3, and refuses.',
  'tour-2/turn-delete': 'A new case. You are S3. “{word}” arrives as entry 3, and your entry 2 passes the check.',
  'tour-2/turn-delete-answer':
    'Entry 3 has another term: it goes, with all after it, and S1 can commit. S2 is faint, because a crashed server forgets what is committed.',
  'tour-2/longest-again':
    'Another case: S2 committed your word, “{word}”, and crashed, so its entries are faint. May S1 lead, with its longer log?',
  'tour-2/length': 'So a later last term is more **up-to-date**. Only between equal last terms does length decide.',
  'tour-2/restriction':
    'No vote for a log that is behind: this **election restriction** saves your word. S3 wins instead, and repairs S1.',
  'tour-2/turn-vote': 'A new case. You are S3, and S2 asks for your vote in term 3.',
  'tour-2/turn-vote-answer':
    'S2’s last term is later, so you vote. Its log replaces yours. Why “{word}” is still dashed comes next.',
  'tour-2/on-majority':
    'One more rule: a leader commits by counting copies only for entries that it wrote in this term. Why? Try it without.',
  'tour-2/returns': 'S1 comes back, and wins term 3 with the vote of S2.',
  'tour-2/rival-refused': 'Now S1 crashes, and S3 returns. It cannot win: S2’s last entry has the later term.',
  'tour-2/turn-count': 'A new case, of five. You are S1, and lead term 4. S2 and now S3 have confirmed entry 2.',
  'tour-2/disk-first':
    'The last rule: term, vote and log reach the disk before a server answers. Or else it might vote again after a restart.',
};

/** For the lecturer, after the notes of the section's parts. */
const notes: Readonly<Record<string, string | undefined>> = {
  repair: 'If time runs short, skip the turn at the end of this section.',
  restriction: 'If time runs short, skip the turn at the end of this section.',
  protocol: 'The last slide leaves out commitIndex and matchIndex. “Raft on one page” has the whole of Figure 2.',
};

export const readyLectureTexts = {
  title: 'Raft in 45 minutes',
  subtitle: 'How servers agree, although some of them crash. After the paper by Ongaro and Ousterhout (2014).',
  sections: {
    problem: 'The problem',
    election: 'An election',
    write: 'A write',
    crash: 'A crash',
    partition: 'A partition',
    repair: 'Repairing logs',
    restriction: 'Who may lead',
    'figure-8': 'Entries of older terms',
    protocol: 'The whole protocol',
  },
  sentences,
  notes,
  summary: {
    heading: 'Raft on one page (Figure 2)',
    lines: [
      'Every server follows a higher term, and refuses a lower one. It saves term, vote and log before it answers.',
      'A candidate starts a new term after a random timeout, and leads with the votes of a majority.',
      'A voter has one vote per term, and none for a log that is behind its own.',
      'A follower takes entries only if the one before them matches, and deletes only at a conflict.',
      'A leader commits an entry of its own term once a majority stores it, and with it all before it.',
    ],
  },
};
