/** The texts of the FAQ page, apart from the questions and answers. */
export const faqListTexts = {
  title: 'FAQ',
  about:
    'Common questions about Raft. Each answer comes with a live cluster, paused at the moment that illustrates it.',
  topics: {
    raft: 'Raft in general',
    majorities: 'Majorities and split brain',
    elections: 'Elections and terms',
    logs: 'The log and the commit rule',
    clients: 'Reads and clients',
    members: 'Membership and snapshots',
    paper: 'Properties and RPCs from the paper',
    practice: 'Running etcd, Consul, Kafka, or ZooKeeper',
    bugs: 'Writing your own Raft: bugs from real libraries',
  },
  all: 'All questions',
  /** The accessible name of the section that contains the picture. */
  see: 'See it happen',
  tryIt: 'Try it',
  takeOver: 'Take over this cluster',
  next: 'Keep reading',
  sources: 'Sources',
  chapter: 'Follow this step by step',
  play: 'Play from here',
  pause: 'Pause',
  again: 'Back to the key moment',
  safeWay: 'Show the fix',
  harm: 'Show what goes wrong',
  decideFirst: 'Show answer (or try the question first)',
  withBug: 'With the bug',
  byRaft: 'Without the bug',
  hadBug: ({ project, year, isFixed }: { project: string; year: number; isFixed: boolean }) =>
    `${project} had this bug in ${year}${isFixed ? ' and fixed it' : ''}.`,
  ourRun: 'The example here is our own reconstruction.',
  readReport: 'Read the report',
  unknown: 'This link points to a question that doesn’t exist. Here’s the full list.',
  /** The page's title, for the browser tab and search engines. */
  pageTitle: (question: string) => `${question} · Raftarium`,
  picture: (question: string) => `A Raft cluster illustrating the answer to “${question}”`,
  open: 'Watch it in a live cluster',
};
