/** Shown when a newer build has been fetched. */
export const newVersionTexts = {
  text: 'A newer version of Raftarium is available.',
  reload: 'Reload',
  later: 'Not now',
};
