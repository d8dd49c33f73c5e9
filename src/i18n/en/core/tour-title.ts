/** The first page names the tour before the list of chapters has loaded. */
export const tourTitle = {
  title: 'Raft in ten minutes',
  about: 'How servers agree on one word, and why no crash can take it from them.',
};
