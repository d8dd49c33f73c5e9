/** What lets a part of a tour stand alone: an opening that needs nothing before it, and its rule from the summary. */
export const partTexts = {
  rule: 'The rule',
  rules: 'The rules',
  parts: {
    'tour/server': {
      opening: 'A service has to remember what its clients tell it, here one word, although servers crash.',
      rule: 'Copies survive a crash, but only if the servers agree on them: that is consensus.',
    },
    'tour/raft': {
      opening: 'Three servers have to agree on what they store. Raft lets one of them lead.',
      rule: 'Each server has one vote in a term, and whoever gets more than half of all votes leads.',
    },
    'tour/ready': {
      opening: 'Three servers have elected a leader, S1. You are their client, and want them to remember a word.',
      rule: 'A leader answers only when a majority of the servers stores its new entry.',
    },
    'tour/what-if': {
      opening:
        'Each server keeps a log of words. The leader, S1, sends heartbeats; a server that misses them for too long runs for leader.',
      rule: 'A server that hears no leader begins an election, after a timeout of random length.',
    },
    'tour/lacks': {
      opening:
        'The leader, S1, has crashed. The word “milk” is committed: two of three servers have it in their logs, so it must never be lost.',
      rule: 'A server votes only for a candidate whose log is not behind its own.',
    },
    'tour/five': {
      opening:
        'A leader needs the votes of a majority, and commits a write once a majority stores it. Each election begins a new, numbered term.',
      rule: 'Only the side with a majority can commit, and a leader that sees a newer term steps down.',
    },
    'tour/kept': {
      opening:
        'Five servers keep logs of words. A word is committed once the leader has copied it to a majority. What can a client rely on?',
      rule: 'What is committed stays, in the same order everywhere, and a majority is enough to go on.',
    },
    'tour-2/entries': {
      opening:
        'The leader writes each word of a client into its log, copies it to its followers, and commits it once a majority has it.',
      rule: 'A server applies its entries in order, up to commitIndex and never beyond.',
    },
    'tour-2/append': {
      opening:
        'Each entry of a log has a number, its index, and the term of the leader that wrote it. Servers apply committed entries: they carry them out. After a crash, logs may differ.',
      rule: 'A follower takes new entries only if the entry before them has the same index and term as the leader’s.',
    },
    'tour-2/repair': {
      opening:
        'S2 leads. S1 once led, and still has an entry, “jam”, that was never committed. A follower refuses new entries until the one before them matches.',
      rule: 'Where its entry and the leader’s differ in term, a follower deletes its own and all after it, and nothing else.',
    },
    'tour-2/longest': {
      opening:
        'A new leader copies its log to all, so voters must refuse a candidate whose log is behind. But which of two logs is behind?',
      rule: 'A candidate’s log must end in a later term than the voter’s, or in the same term and be at least as long.',
    },
    'tour-2/on-majority': {
      opening:
        'You are a client, and send a word. Each new leader has a higher term, and the log that ends in the later term wins an election. When may a leader tell you “done”?',
      rule: 'A leader commits by counting copies only for entries of its own term; those before them commit with them.',
    },
    'tour-2/completeness': {
      opening:
        'A client’s word is committed. Leaders come and go, and each needs the votes of a majority whose logs are not ahead of its own.',
      rule: 'What is committed is in the log of every leader of a later term.',
    },
    'tour-2/disk': {
      opening:
        'A server has one vote in each term, and a log of entries. When it crashes, it loses all that is not on its disk.',
      rule: 'Term, vote and log are on disk before any message that relies on them leaves.',
    },
    'tour-3/no-answer': {
      opening:
        'A client sends a word to the leader of three servers, and waits to be told “done”. Any message can get lost.',
      rule: 'A client repeats an unanswered write under the same serial number, and servers skip a number that they have applied.',
    },
    'tour-3/read': {
      opening: 'Three servers remember the word “milk”, and S2 leads them. A client asks what the word is.',
      rule: 'A leader answers a read only after it has committed an entry of its own term, and a majority has confirmed that it leads.',
    },
    'tour-3/timeouts': {
      opening: 'A server that hears no leader for its election timeout asks the others for their votes.',
      rule: 'Keep the election timeout far above the broadcast time, and far below the time between crashes.',
    },
    'tour-3/grows': {
      opening:
        'Each server keeps a log of all writes, and applies the committed ones to its state machine: here, one remembered word.',
      rule: 'Each server may replace its applied entries by a snapshot, and a follower whose next entry is gone gets the leader’s.',
    },
    'tour-3/swap': {
      opening:
        'Elections and commits need a majority of the servers. Now the servers themselves are to change, while the cluster keeps running.',
      rule: 'Change one server at a time, or go through an entry with both lists, under which all needs a majority of each.',
    },
  },
};
