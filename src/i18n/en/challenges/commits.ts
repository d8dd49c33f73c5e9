export const challengeTexts = {
  'whose-answer': {
    ask: {
      all: '{leader} has just appended an entry. Next to each server you see how long a request and its reply take. Whose reply commits the entry?',
      crashed:
        '{leader} has just appended an entry, and {down} is down. Next to each server you see how long a request and its reply take. Whose reply commits the entry?',
    },
    parts: { server: 'The reply that commits it' },
    why: {
      all: '{leader} counts itself, and needs {others} more for a majority of {all}. {server}’s reply, after about {trip}\u00a0ms, was the last one needed. Slower servers hold nobody up.',
      crashed:
        'A majority of {all} is {majority}, whoever is down. {server}’s reply, after about {trip}\u00a0ms, was the last one needed. A crash only means waiting for a slower server.',
    },
    change: { all: 'Crash {server} at this moment', crashed: 'Crash {server} too, at this moment' },
  },
  'safe-to-apply': {
    ask: {
      ask: 'All servers have just restarted with these logs, and nobody leads yet. Which entries of {owner} can no election ever take away?',
    },
    parts: { safe: 'Entries of {owner} that are safe' },
    why: {
      some: 'Whoever can win has the entries up to {safe}. But {server} can win with the votes of {voters}, and lacks entry {lost}. This is how it gets lost.',
      none: '{server} can win with the votes of {voters}, and has none of these entries. This is how all of them get lost.',
    },
    change: { ask: 'Leave {server} alone with {voters}, and try' },
  },
  'figure-8': {
    ask: {
      overwritten:
        'Entry {entry} of term {old} is on {holders} of {all} servers; {leader} leads term {term}. Now {leader} is cut off and crashes. {last} comes back, and is the first candidate.',
      committed:
        'Entry {entry} of term {old} is on {holders} of {all} servers; {leader} leads term {term}. Next it copies an entry of its own to a majority, then crashes. {last} comes back and is the first candidate.',
      off: 'A rule is off, so leaders count copies of old entries, too. Entry {entry} of term {old} is on {holders} of {all} servers. Now the leader {leader} is cut off and crashes. {last} comes back and is the first candidate.',
    },
    parts: { committed: '{leader} takes entry {entry} for committed now', survives: 'It is on a majority in the end' },
    why: {
      overwritten:
        'Copies of an old term’s entry don’t count. {last}’s log ends in term {between}, which is newer, so it can win and overwrite the entry. Nobody had been promised anything.',
      committed:
        'Its own copies don’t count. But once an entry of term {term} is on a majority, all before it is committed too: {last}, whose log ends in term {between}, can’t win any more.',
      off: '{leader} counted the copies and called the entry committed. {last} won all the same and overwrote it: a committed entry is gone.',
    },
    change: {
      overwritten: 'The same with the rule off',
      committed: 'The same with the rule off',
      off: 'The same with the rule on',
    },
  },
  'silent-leader': {
    ask: {
      plain:
        '{next} has just won term {term}. Its log ends at {last}, and its commitIndex is {own}. For {wait}\u00a0ms no client writes, then one does. What happens to commitIndex?',
      noop: '{next} has just won term {term} and appended an empty entry. Its log had ended at {last}; its commitIndex is {own}. For {wait}\u00a0ms no client writes, then one does.',
    },
    parts: { quiet: 'Its commitIndex before the write', after: 'Its commitIndex after the write' },
    why: {
      plain:
        '{next} may not count copies of older terms. The write gives it an entry of term {term} to count. Once that is on a majority, everything up to {after} is committed.',
      noop: 'The empty entry is of term {term}, so {next} may count its copies. Everything up to {quiet} is committed before any client writes.',
    },
    change: { plain: 'The same with an empty entry at once', noop: 'The same without the empty entry' },
  },
  'deposed-leader': {
    ask: {
      ask: '{next} leads term {newTerm}. {leader} still thinks that it leads term {old}. Before it hears the news, {replies} of the others will have confirmed entry {entry} to it.',
    },
    parts: { commits: '{leader} commits entry {entry} before it steps down', holds: '{next} has entry {entry}' },
    why: {
      late: 'The replies came before the news, so {leader} did commit it. That does no harm: what is committed is on every later leader.',
      overtaken:
        '{leader} heard of term {newTerm} first, and stepped down. Nothing is lost: {next} has entry {entry}, and commits it with an entry of its own.',
      alone:
        'Only {stored} stored entry {entry}, so no majority will ever confirm it. {next} won without it, and will overwrite it.',
    },
    change: { ask: 'Crash {next} at this moment' },
  },
  'lost-tail': {
    ask: {
      off: 'A rule is off, so {slow} said yes before entry {entry} was on disk. The entry was committed. Then {leader} crashed, and {two} restarted. Who leads next?',
      on: '{two} had entry {entry} on disk before they said yes. The entry was committed. Then {leader} crashed, and {two} restarted. Who leads next?',
    },
    parts: { leader: 'Next leader', survives: 'It has entry {entry}' },
    why: {
      gone: 'The restart wiped out what {slow} had promised to keep. So {winner} could win without entry {entry}: a committed entry has vanished.',
      luck: 'The restart wiped out what {slow} had promised to keep. {winner} has the entry by luck: another server could have won without it.',
      kept: 'Whatever got a yes is on disk, so {two} still have entry {entry}. Nobody can win without one of their votes: {winner} has it, too.',
    },
    change: {
      off: 'The same with the rule on, from before the write',
      on: 'The same with the rule off, from before the write',
    },
  },
  'everybody-off': {
    ask: {
      plain:
        'In a moment all servers crash, and a little later they restart. {leader}’s commitIndex is {commit} now. What does {leader} still know after the restart?',
      snapshot:
        'Every server has a snapshot. In a moment all of them crash, and a little later they restart. {leader}’s commitIndex is {commit} now. What does {leader} still know after that?',
    },
    parts: {
      kept: 'The same as before, right after the restart',
      commit: 'Its commitIndex right after the restart',
      apply: 'When entries get applied again',
    },
    words: {
      term: 'currentTerm',
      vote: 'votedFor',
      log: 'the log',
      commitIndex: 'commitIndex',
      lastApplied: 'lastApplied',
      role: 'its role',
      restart: 'at the restart',
      election: 'when a leader is elected',
      ownEntry: 'when the leader commits an entry of its own term',
    },
    why: {
      plain:
        'Term, vote and log are on disk; everything else is forgotten. {first} had to commit its empty entry of term {term} before it could know that those before it are committed.',
      plainQuiet:
        'Term, vote and log are on disk; everything else is forgotten. New leaders append nothing here, so {first} had to wait for an entry of term {term}: the write {write}.',
      snapshot:
        'Term, vote, log and snapshot are on disk. What is in a snapshot was committed, so commitIndex starts at {base}. The rest had to wait for an entry of term {term}.',
      snapshotQuiet:
        'What is in a snapshot was committed, so commitIndex starts at {base}. New leaders append nothing here, so {first} had to wait for the write {write}, of term {term}.',
    },
    change: {
      plain: 'The same without empty entries of new leaders',
      snapshot: 'The same without empty entries of new leaders',
      plainQuiet: 'The same with empty entries of new leaders',
      snapshotQuiet: 'The same with empty entries of new leaders',
    },
  },
};
