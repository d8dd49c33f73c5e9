/** The words of a lesson that its author or its reader may replace. */

/** Stands for the reader's word, in a text that has the line `word`. */
export const WORD_PLACEHOLDER = '{word}';

/** What the line `label` can replace in the picture. */
export const STAGE_LABELS = [
  'leader',
  'follower',
  'candidate',
  'crashed',
  'client',
  'term',
  'entry',
  'log',
  'vote',
  'majority',
  'committed',
  'heartbeat',
  'snapshot',
  'members',
] as const;

/** The labels of the picture, and those on buttons and phones. */
export const LESSON_LABELS = [
  ...STAGE_LABELS,
  'next',
  'back',
  'take-over',
  'ask',
  'hands',
  'results',
  'right',
  'wrong',
  'rule-off',
] as const;
export type LessonLabel = (typeof LESSON_LABELS)[number];
