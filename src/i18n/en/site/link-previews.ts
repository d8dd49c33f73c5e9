/** Texts of link previews. */
export const linkPreviewTexts = {
  scenario: (name: string) => `${name}: a real Raft cluster that you can play, rewind and break in your browser.`,
  picture: (name: string) => `A Raft cluster in the middle of “${name}”`,
  frame: (name: string) => `Raftarium: ${name}`,
  open: 'Open it in Raftarium',
  home: {
    title: 'Raftarium: Raft, running',
    about: 'Run a Raft cluster in your browser: break it, rewind it, and see why it does what it does.',
    script:
      'Raftarium simulates a cluster of servers in your browser, so it needs JavaScript. Please turn it on and reload.',
    picture: 'Five servers of a Raft cluster, and messages on their way between them',
    questions: 'Questions and answers about Raft',
  },
};
