/** The first tour's title is separate, because the home page shows it before the list of chapters has loaded. */
export const tourTitle = {
  title: 'Raft in 15 minutes',
  about: 'How servers agree on a value and keep it safe through crashes and network failures.',
};
