/** The labels around the article. Its text is in `src/content/article`. */
export const articleTexts = {
  pageTitle: 'Raft, explained: an illustrated guide to the Raft consensus algorithm',
  about:
    'How Raft elects a leader, replicates a log, and stays safe through crashes and partitions, with a simulation for every rule.',
  contents: 'Contents',
  inPaper: (section: string) => `In the paper: ${section}`,
  stepThrough: 'Step through it',
  puzzle: 'Try the puzzle',
  exercise: 'Try the exercise',
  rule: 'The rule',
  play: 'Play',
  pause: 'Pause',
  start: 'Start the cluster',
  loadFailed: 'The simulation didn’t load. Check your connection and try again.',
  majorities: {
    entry: 'milk',
    noEntry: 'missing',
    pick: (count: number) => `Pick ${count} more ${count === 1 ? 'server' : 'servers'} to make a majority.`,
    overlap: (servers: string) =>
      `That’s a majority, and it includes ${servers}. A candidate without “milk” can’t get all of these votes.`,
  },
  timeouts: {
    range: (min: number, max: number) => `Election timeout: ${min === max ? `exactly ${min}` : `${min} to ${max}`} ms`,
    result: (splits: number, trials: number) => `${splits} of ${trials} elections ended in a split vote.`,
  },
};
