const parts = {
  'tour/server': 'Making copies is easy. Keeping them in sync is hard.',
  'tour/raft': 'Each server gets one vote, and a majority wins.',
  'tour/ready': 'How a write reaches a majority and commits.',
  'tour/what-if': 'What happens when the heartbeats stop?',
  'tour/lacks': 'Would you vote for this server?',
  'tour/five': 'What if there are two leaders at once?',
  'tour/kept': 'What you can rely on.',
  'tour-2/entries': 'How an entry is stored, committed, and applied.',
  'tour-2/append': 'Why checking one entry is enough.',
  'tour-2/repair': 'The leader backs up until the logs match.',
  'tour-2/longest': 'Which log is more up-to-date?',
  'tour-2/on-majority': 'Why a majority isn’t always enough (Figure 8).',
  'tour-2/completeness': 'Why every leader has every committed entry.',
  'tour-2/disk': 'What a server must remember after a restart.',
  'tour-3/no-answer': 'Is it safe to send a write twice?',
  'tour-3/read': 'Even a leader can be out of date.',
  'tour-3/timeouts': 'How long should a server wait?',
  'tour-3/grows': 'Snapshots keep the log from growing forever.',
  'tour-3/swap': 'Add and remove servers without downtime.',
};

const VOTE = ['A candidate asks for your vote.', 'Do you vote for it?'] as const;

/**
 * The caption and question shared by all of a rule's practice cases. They say nothing that would tell the cases apart.
 */
const cases: Readonly<Record<string, readonly [says: string, asks: string] | undefined>> = {
  'one-vote': [
    'You voted in your current term and then restarted. Now a candidate asks for your vote.',
    'Do you vote for it?',
  ],
  majority: ['You’re the leader, and one more follower acknowledges your last entry.', 'Do you commit it now?'],
  'log-behind': VOTE,
  'newer-term': ['A leader sends you an entry that lines up with your log.', 'Do you accept it?'],
  check: ['The leader sends you a new entry, along with the index and term of the one before it.', 'Do you accept it?'],
  conflict: ['The leader sends you an entry, and the consistency check passes.', 'Do you delete anything?'],
  'last-term': VOTE,
  'own-term': [
    'You’re the leader. This acknowledgment means that a majority stores your last entry.',
    'Do you commit it now?',
  ],
  'disk-first': [
    'You’re about to say yes to this message, and writing to disk takes time.',
    'Do you need to persist anything first?',
  ],
  retry: ['You’re the leader, and your last entry is about to commit.', 'Do you execute the write?'],
  read: [
    'A client wants to read. If you see any replies, they’re for heartbeats that you sent after its request arrived.',
    'Can you answer without hearing from anyone else?',
  ],
  snapshot: ['Your disk is nearly full.', 'Can you replace your whole log with a snapshot?'],
  members: [
    'You’re adding two servers. These replies acknowledge the joint configuration entry.',
    'Do you commit it now?',
  ],
};

/** Subtitles for the items on the Reference page whose titles aren't enough. */
const notes: Readonly<Record<string, string | undefined>> = {
  summary: 'All the rules, plus a glossary',
  article: 'One illustrated page to read, search, or print',
  logs: 'Open log files to see why the leader changed',
  debug: 'Find the message that broke a rule',
  questions: 'Short answers with live examples',
  lab: 'Measure elections and latency on a thousand clusters',
  example: 'Enter logs to see who can win and which entries are safe',
  write: 'Implement one of Raft’s functions yourself',
  'staying-calm': 'PreVote, CheckQuorum, and leadership transfer',
};

/** Texts for the table of contents, the Reference page, practice rounds, written questions, and test results. */
export const progressTexts = {
  course: {
    title: 'The Raft course',
    about: 'Three animated tours in 19 short parts, with questions along the way.',
    test: 'Test yourself',
    tour: (number: number) => `Tour ${number}`,
    tours: [
      'The big picture, using a database that remembers one word.',
      'Why the obvious rules fail, and what Raft does instead.',
      'What else it takes to run a real service.',
    ],
    parts,
    minutes: (minutes: number) => `${minutes} min`,
    read: 'read',
    atTheEnd: 'At the end',
    summary: 'All the rules together, to review before or after the test.',
    anyTime: 'Anytime',
    practice: 'Watch each rule break, make predictions, and break it yourself.',
    afterCourse: 'After the course',
    running: 'Seven optional chapters on what goes wrong in production, and what to do about it.',
    begun: 'Chapters you’ve started:',
  },
  puzzleStatuses: { solved: 'solved', hinted: 'solved with hints' },
  reference: {
    search: 'Search for a question or term',
    article: 'The article: Raft, explained',
    algorithm: { title: 'The algorithm in pseudocode', read: 'Read it', run: 'Run it line by line' },
    logs: 'Read your cluster’s logs',
    debug: 'Debug your Raft lab',
    about: 'These chapters go deeper than the course. If Raft is new to you, start with Learn.',
    subjects: {
      lookUp: 'Look something up',
      implement: 'Implement Raft',
      running: 'Run a cluster',
      protocols: 'Compare protocols',
    },
    notes,
  },
  next: {
    begin: 'Start',
    goOn: (place: string) => `Continue: ${place}`,
    backTo: (part: string) => `Back to “${part}”`,
    backToArticle: 'Back to the article',
    skip: 'Skip',
    review: 'Review your mistakes',
    puzzles: 'Break it yourself',
    finishTest: (question: number) => `Continue your test: question ${question}`,
  },
  cases,
  yesAndNo: ['Yes', 'No'] as readonly string[],
  topics: {
    elections: 'Majorities and elections',
    logs: 'Log replication',
    safety: 'Safety',
    clients: 'What clients see',
    growth: 'Snapshots and membership',
  },
  done: 'done',
  practice: {
    title: 'Practice',
    offer: 'Practice for five minutes',
    place: (number: number, count: number) => `${number} of ${count}`,
    notToday: 'Not today',
    nothing: 'Nothing to practice today.',
    about: 'Review the rules you’ve learned over the next few days, starting with the ones you missed. ',
    testInstead: 'Test yourself with ten questions instead',
    over: 'Done for today.',
    roundOver: 'That’s the end of this round.',
    left: (count: number) => `You have ${count} more to practice.`,
    goOn: 'Keep going',
    comesBack: (days: number) => `Come back ${days === 1 ? 'tomorrow' : `in ${days} days`}.`,
    readAgain: 'Worth reading again:',
  },
  explain: {
    title: 'Explain it',
    invitation: 'Answer in your own words. Nobody else sees this.',
    later: 'Not now',
    compare: 'Compare',
    tick: 'Check off the points you made.',
    rewrite: 'Edit answer',
    noPart: 'That part of the tour doesn’t exist.',
  },
  file: {
    about: 'Your progress is stored only in this browser, which may delete it if you’re away for a week or more.',
    cannotSave:
      'This browser can’t store your progress. To keep it, use “Save backup” at the bottom of this page before you leave.',
    save: 'Save backup',
    open: 'Open backup',
    opened: 'Everything in this backup is here now. If a lecture or scenario differed, you now have both versions.',
    partly: (kinds: string) =>
      `Some ${kinds} in this backup are damaged or need a newer version, so keep the file. The rest has been added.`,
    kinds: {
      scenarios: 'scenarios',
      lectures: 'lectures',
      branches: 'branches',
      code: 'code drafts',
      progress: 'progress records',
      breakpoints: 'breakpoints',
    },
    keptAnswers:
      'Some answers in this backup differ from the ones here, so this browser kept its own answers and tests. A challenge that you got right in either place counts as done. The rest has been added.',
    tooManyBreakpoints:
      'The breakpoint list is full, so some of this backup’s breakpoints were left out. The rest has been added.',
    notBackup: 'This isn’t a Raftarium backup. If it’s a lecture, choose “Open a file” on the Teach page.',
    newer: 'This file was saved by a newer version of Raftarium. Reload the page and try again.',
    notSaved: 'This browser couldn’t store everything in the backup, so keep the file.',
  },
  ending: {
    title: 'You’ve finished the course.',
    about:
      'You’ve seen how Raft elects a leader, replicates a log, and keeps committed entries safe when servers fail.',
    comeBack: (days: number) =>
      `To make it stick, come back ${days === 1 ? 'tomorrow' : `in ${days} days`} for five minutes of practice.`,
  },
  result: {
    about:
      'Take another look at the questions you missed. Each one comes with an explanation and a new case to try. Your score won’t change.',
    reviewing: (number: number, count: number) => `Review ${number} of ${count}`,
    newCase: 'Try a new case',
    nextMistake: 'Next question',
    results: 'Results',
    back: 'Back to your results',
    finish: 'Finish',
    teaches: (chapter: string) => `See why: ${chapter}`,
    progress: 'Contents',
  },
};
