export const linkPreviewTexts = {
  scenario: (name: string) => `${name}: a live Raft cluster that you can play, rewind, and break in your browser.`,
  picture: (name: string) => `A Raft cluster in the middle of “${name}”`,
  frame: (name: string) => `Raftarium: ${name}`,
  open: 'Open it in Raftarium',
  home: {
    title: 'Raftarium: see Raft in action',
    about: 'Run a Raft cluster in your browser. Break it, rewind it, and see why it does what it does.',
    script:
      'Raftarium simulates a cluster of servers in your browser, so it needs JavaScript. Please turn it on and reload.',
    picture: 'A five-server Raft cluster with messages in flight',
    questions: 'Questions and answers about Raft',
  },
};
