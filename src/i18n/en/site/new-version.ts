/** Shown when a newer build has been fetched, or when a link may need one. */
export const newVersionTexts = {
  text: 'A newer version of Raftarium is available.',
  reload: 'Reload',
  later: 'Not now',
  notFound: {
    title: 'Page not found',
    text: 'This link may be mistyped or incomplete, or it may need a newer version of Raftarium.',
    home: 'Go to the home page',
  },
};
