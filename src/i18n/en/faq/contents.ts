/** The texts around the questions. */
export const faqListTexts = {
  title: 'Questions',
  about: 'What people ask about Raft. Each answer comes with a run that shows it, stopped at the right moment.',
  topics: {
    raft: 'Raft in general',
    majorities: 'Majorities and split brain',
    elections: 'Elections and terms',
    logs: 'The log and the commit rule',
    clients: 'Reads and clients',
    members: 'Members and snapshots',
    paper: 'Properties and messages, as in the paper',
    practice: 'Practice: running etcd, Consul, Kafka or ZooKeeper',
  },
  all: 'All questions',
  /** Before the picture. */
  see: 'See it happen',
  tryIt: 'Try it',
  takeOver: 'Take over this cluster',
  next: 'Read on',
  sources: 'Sources',
  chapter: 'Follow this step by step',
  play: 'Play from here',
  pause: 'Pause',
  again: 'Back to the moment',
  safeWay: 'Show the safe way',
  harm: 'Show the harm',
  terms: 'Words of Raft',
  unknown: 'This link names a question that does not exist. Here are all of them.',
  /** For a title in the browser and for search engines. */
  pageTitle: (question: string) => `${question} · Raftarium`,
  picture: (question: string) => `A Raft cluster at the moment that answers: ${question}`,
  open: 'Watch it in a live cluster',
};
