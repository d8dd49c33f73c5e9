/** Texts for bookmarks, which are named points in time with captions. */
import { formatInstant } from '../../format-numbers';

export const bookmarkTexts = {
  intro:
    'Bookmark moments in this run in the order you want to present them. They’re part of the link, and this browser keeps the run under Branches.',
  none: 'No bookmarks yet. Add one to come back to this moment later.',
  add: 'Bookmark this moment',
  list: 'Bookmarks, in presentation order',
  /** Bookmarks without a name are numbered. */
  name: (name: string, place: number): string => (name.trim() === '' ? `Bookmark ${place}` : name),
  nameLabel: 'Name',
  caption: 'Caption',
  captionHint: 'Shown to everyone',
  notes: 'Your notes',
  notesHint: 'Shown only in the presenter window',
  instant: formatInstant,
  go: (name: string, at: number): string => `Go to ${name}, ${formatInstant(at)}`,
  edit: (name: string): string => `Edit ${name}`,
  earlier: (name: string): string => `Move ${name} up`,
  later: (name: string): string => `Move ${name} down`,
  remove: (name: string): string => `Delete ${name}`,
  order: 'Sort by time',
  undo: 'Undo',
  lecture: 'Start the lecture',
  handout: 'Handout',
  full: (most: number): string => `A run can have at most ${most} bookmarks.`,
  tooLarge: 'This run has filled its link. Shorten or delete a bookmark to make room.',
  marks: 'Bookmarks on the timeline',
  told: 'Caption',
};
