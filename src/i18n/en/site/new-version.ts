/** Shown on any page: when a newer build has been fetched, when a link may need one, or when a save fails. */
export const newVersionTexts = {
  text: 'A newer version of Raftarium is available.',
  reload: 'Reload',
  later: 'Not now',
  notSaved:
    'This browser couldn’t save your changes. Its storage may be full or blocked, so copy or download your work before you leave.',
  notFound: {
    title: 'Page not found',
    text: 'This link may be mistyped or incomplete, or it may need a newer version of Raftarium.',
    home: 'Go to the home page',
  },
};
