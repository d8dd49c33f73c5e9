/** The words in a lesson that its author or reader can replace. */

/** Stands for the word that the reader chooses, in a lesson that has a `word` line. */
export const WORD_PLACEHOLDER = '{word}';

/** The labels in the picture that a `label` line can replace. */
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

/** All the labels that a lesson can replace, including those on buttons and on the audience's phones. */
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
