const asides: Readonly<Record<string, string>> = {
  'tour-2/repair': 'Aside: two traps in log repair',
  'tour-2/completeness': 'Aside: close calls',
  'tour-3/swap': 'Aside: three harder changes',
};

/** The opening caption for each chapter that a reader can open from the end of a course part. */
const openings: Readonly<Record<string, string>> = {
  'repairing-logs':
    'After many crashes, these seven servers have different logs. The new leader has to repair them all.',
  'election-restriction':
    'These seven servers have very different logs and no leader. Each voter compares a candidate’s log with its own.',
  'earlier-terms': 'Figure 8 of the paper follows five servers through panels (a) to (e). Here it is in motion.',
  'leader-crashes':
    'A leader can crash at six different points during a write. We’ll look at each one, and at the client’s retry.',
  reads:
    'Checking with a majority is one way to serve a read. Real systems offer several, each with its own trade-off.',
  snapshots: 'A follower’s log may extend past the snapshot it receives. What happens to those extra entries?',
  members: 'Single-server changes are simpler than joint consensus, but they have pitfalls of their own.',
};

/** The texts that surround the captions of a tour, a chapter, or a lesson. */
export const tourTexts = {
  word: 'Your word',
  detour: 'That’s what the wrong answer would lead to.',
  clickToCrash: (server: string) => `Select ${server} to crash it.`,
  drawCut: 'Drag along the dotted line to partition the network.',
  cutAgain: (sides: readonly string[]) => `Try again: separate ${sides.join(' from ')}.`,
  breakIt: 'Break it yourself',
  explainIt: 'Explain it',
  nextPart: (title: string) => `Next: ${title}`,
  skipTo: (title: string) => `Skip to “${title}”`,
  test: 'Test yourself',
  explore: 'Explore more',
  inSummary: (title: string) => `This rule in “${title}”`,
  deeper: (title: string) => `Go deeper: “${title}”`,
  openings,
  asides,
  figures: { outage: 'See what a crash costs' },
  exercises: 'Exercises',
  predict: (title: string) => `Predict: ${title}`,
  puzzle: (title: string) => `Break it yourself: ${title}`,
  play: 'Autoplay',
  pause: 'Pause',
  skip: 'Skip',
  pickForMe: 'Pick for me',
  more: 'More',
  makeItYours: 'Edit a copy',
  editOwn: 'Edit your scenario',
  chapter: (title: string) => `More on this: ${title}`,
  basics: (title: string) => `Review the basics: ${title}`,
  skippedSteps: 'See the steps we skipped',
  fromTheStart: 'New to Raft? Start the tour from the beginning',
  startAgain: 'Start over',
  backToAlgorithm: 'Back to the algorithm',
  backToQuiz: 'Back to your answers',
  backToSandbox: 'Back to the sandbox',
  backTo: (title: string) => `Back to “${title}”`,
  partOf: (number: number, count: number) => `Part ${number} of ${count}`,
  takeBack: 'Try again',
  showAnswer: 'Show answer',
  secondCase: 'Try another example',
  backToStory: 'Back to the lesson',
  present: 'Present',
  share: 'Share',
};
