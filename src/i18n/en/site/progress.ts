/** The way through the core: the path, the test and its result. */
export const progressTexts = {
  title: 'The core of Raft',
  about: (chapters: number, minutes: number) =>
    `${chapters} chapters, about ${minutes} minutes in all. The exercises are there if you want them.`,
  read: (count: number, all: number) => `You have read ${count} of its ${all} chapters.`,
  summaryAbout: 'Every rule in a line, to play or to print.',
  test: 'Test yourself',
  testAbout: 'Ten questions show what has stuck.',
  more: 'More to do:',
  allChallenges: 'All challenges',
  tested: (right: number, count: number) => `Your last test: ${right} of ${count} right.`,
  next: {
    chapter: (number: number, title: string) => `Go on: ${number}. ${title}`,
    test: 'Test yourself: ten questions',
    finishTest: (question: number) => `Go on with your test: question ${question}`,
    mistakes: (count: number) => `My mistakes: ${count} to try again`,
  },
  topics: {
    majorities: 'Majorities',
    elections: 'Terms and elections',
    logs: 'Replicating the log',
    safety: 'What is safe?',
    partitions: 'Partitions',
  },
  kinds: { challenges: 'Predict', levels: 'Be a server' },
  done: 'done',
  wrong: 'went wrong',
  result: {
    about: 'Each mistake leads to the step that teaches it. Then try again, with other numbers.',
    teaches: (chapter: string) => `See why: ${chapter}`,
    noMistakes: 'No mistakes to go over',
    progress: 'My progress',
  },
};
