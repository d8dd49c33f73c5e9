const asides: Readonly<Record<string, string>> = {
  'tour-2/repair': 'Aside: a leader deletes nothing',
  'tour-2/completeness': 'Aside: two close calls',
  'tour-3/swap': 'Aside: two changes, and a leader that leaves',
};

/** Sets the scene of a chapter that is opened from the end of a part. */
const openings: Readonly<Record<string, string>> = {
  'replicated-state': 'Three servers have stored two words. Why do they always end with the same one?',
  'log-replication': 'Real entries are commands on keys and values. Five servers have just set the key x.',
  'repairing-logs': 'Seven servers have been through many crashes. One leader will have to repair them all.',
  'election-restriction': 'Seven servers with very different logs, and no leader. Each voter compares for itself.',
  'earlier-terms': 'The paper’s Figure 8 has five servers, and the pictures (a) to (e). Here they are in motion.',
  'leader-crashes': 'A leader can crash at six moments of one write. You will see each of them, and the retry.',
  reads: 'Asking a majority is one way to read. Real systems offer several, and each has its price.',
  snapshots: 'A snapshot may reach a follower that has more than it covers. What becomes of the rest?',
  members: 'Many systems change only one server at a time. That is simpler, but it has its own traps.',
};

/** Around the sentences of a tour, a chapter or a lesson. */
export const tourTexts = {
  word: 'Your word',
  clickToCrash: (server: string) => `Click ${server} to crash it.`,
  drawCut: 'Draw the cut along the dots.',
  cutAgain: (sides: readonly string[]) => `Once more: cut ${sides.join(' from ')}.`,
  breakIt: 'Now you break it',
  explainIt: 'Explain it',
  nextPart: (title: string) => `Next: ${title}`,
  skipTo: (title: string) => `Skip to “${title}”`,
  figure2: 'Figure 2 of the paper, in plain words',
  deeper: (title: string) => `Go deeper: “${title}”`,
  openings,
  asides,
  exercises: 'Exercises',
  predict: (title: string) => `Challenge: ${title}`,
  puzzle: (title: string) => `Puzzle: ${title}`,
  play: 'Play by itself',
  pause: 'Pause',
  skip: 'Skip',
  more: 'More',
  makeItYours: 'Make it yours',
  chapter: (title: string) => `More on this: ${title}`,
  startAgain: 'Start again',
  backTo: (title: string) => `Back to “${title}”`,
  takeBack: 'Take it back',
  secondCase: 'Try another case',
  backToStory: 'Back to the story',
  present: 'Present',
  embed: 'Embed',
  download: 'Download',
};
