export const challengeTexts = {
  'whose-answer': {
    ask: {
      all: '{leader} has a new entry. Each server shows how long a message and its reply take.',
      crashed: '{leader} has a new entry, and {down} is down. Each server shows how long a message and its reply take.',
    },
    parts: { server: 'Whose reply commits the entry' },
    why: {
      all: '{server}’s reply, after about {trip}\u00a0ms, completed a majority. {leader} counts itself, and needs {others} more of the {all}. Slower servers hold nobody up.',
      crashed:
        '{server}’s reply, after about {trip}\u00a0ms, completed a majority. A majority of {all} is {majority}, whoever is down. A crash only means waiting for a slower server.',
    },
    change: { all: 'Crash {server} at this moment', crashed: 'Crash {server} too, at this moment' },
  },
  'safe-to-apply': {
    ask: { ask: 'All servers have just restarted with these logs, and nobody leads yet.' },
    parts: { safe: 'Which entries of {owner} survive every election' },
    why: {
      some: 'Whoever can win has the entries up to {safe}. But {server} can win with the votes of {voters}, and lacks entry {lost}. This is how it gets lost.',
      none: '{server} can win with the votes of {voters}, and has none of these entries. This is how all of them get lost.',
    },
    change: { ask: 'Leave {server} alone with {voters}, and try' },
  },
  'figure-8': {
    ask: {
      overwritten:
        'Entry {entry}, of term {old}, is on {holders} servers. The leader, {leader}, crashes before it copies any more, and {last} runs first.',
      committed:
        'Entry {entry}, of term {old}, is on {holders} servers. Next, {leader} copies a new entry to a majority and crashes, and {last} runs first.',
      off: 'A rule is off: copies of old entries count. Entry {entry} is on {holders} servers. {leader} crashes before it copies any more, and {last} runs first.',
    },
    parts: {
      committed: 'Does {leader} take entry {entry} for committed right now',
      survives: 'Is it on a majority in the end',
    },
    why: {
      overwritten:
        'Copies of an old term’s entry don’t count. {last}’s log ends in term {between}, which is newer, so it can win and overwrite the entry. Nobody had been promised anything.',
      committed:
        'Only an entry of term {term} on a majority commits the old one. Its own copies don’t count. From then on {last}, whose log ends in term {between}, can’t win any more.',
      off: '{leader} counted the copies and called the entry committed, yet {last} overwrote it. Counting its copies proved nothing: a committed entry is gone.',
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
        '{next} has just won term {term}, with commitIndex {own}. For {wait}\u00a0ms no client writes, then one does.',
      noop: '{next} has just won, with commitIndex {own}, and appended an empty entry. For {wait}\u00a0ms no client writes, then one does.',
    },
    parts: { quiet: 'What is its commitIndex just before the write', after: 'What is its commitIndex after the write' },
    why: {
      plain:
        '{next} may not count copies of older terms. The write gives it an entry of term {term} to count. Once that is on a majority, everything up to {after} is committed.',
      noop: 'The empty entry is of term {term}, so {next} may count its copies. Everything up to {quiet} is committed before any client writes.',
    },
    change: { plain: 'The same with an empty entry at once', noop: 'The same without the empty entry' },
  },
  'deposed-leader': {
    ask: {
      ask: '{next} leads term {newTerm}. Before {leader} hears of that, {replies} of the others will have confirmed entry {entry} to it.',
    },
    parts: {
      commits: 'Does {leader} commit entry {entry} before it steps down',
      holds: 'Does {next} have entry {entry}',
    },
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
      off: 'A rule is off: {slow} confirmed entry {entry} before saving it. It was committed, {leader} crashed, and {two} restarted.',
      on: '{two} saved entry {entry} and confirmed it. It was committed, {leader} crashed, and {two} restarted.',
    },
    parts: { leader: 'Who leads next', survives: 'Does the next leader have entry {entry}' },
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
      plain: '{leader}’s commitIndex is {commit}. In a moment all servers crash, and then restart.',
      snapshot:
        '{leader}’s commitIndex is {commit}, and every server has a snapshot. In a moment all crash, and then restart.',
    },
    parts: {
      kept: 'What does {leader} keep through the restart',
      commit: 'What is its commitIndex right after the restart',
      apply: 'When are entries applied again',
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
        'Term, vote, log and snapshot are on disk, so commitIndex starts at {base}. What is in a snapshot was committed. The rest had to wait for an entry of term {term}.',
      snapshotQuiet:
        'A snapshot holds only what was committed, so commitIndex starts at {base}. New leaders append nothing here, so {first} had to wait for the write {write}, of term {term}.',
    },
    change: {
      plain: 'The same without empty entries of new leaders',
      snapshot: 'The same without empty entries of new leaders',
      plainQuiet: 'The same with empty entries of new leaders',
      snapshotQuiet: 'The same with empty entries of new leaders',
    },
  },
};
