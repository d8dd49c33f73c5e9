/** Shown on any page: when a newer build has been fetched, when a link may need one, or about saved work. */
export const newVersionTexts = {
  text: 'A newer version of Raftarium is available.',
  reload: 'Reload',
  later: 'Not now',
  notSaved:
    'This browser couldn’t save your changes. Its storage may be full or blocked, so copy or download your work before you leave.',
  keepWork:
    'Your work is stored in this browser, which may delete it to free up space. To prevent that, allow persistent storage when the browser asks.',
  notFound: {
    title: 'Page not found',
    text: 'This link may be mistyped or incomplete, or it may need a newer version of Raftarium.',
    home: 'Go to the home page',
  },
};
