/** The words of a lesson that its author or its reader may replace. */

/** Stands for the reader's word, in a text that has the line `word`. */
export const WORD_PLACEHOLDER = '{word}';

/** What the line `label` can replace. */
export const LESSON_LABELS = ['leader', 'follower', 'candidate', 'term', 'entry', 'client', 'next', 'back'] as const;
export type LessonLabel = (typeof LESSON_LABELS)[number];
