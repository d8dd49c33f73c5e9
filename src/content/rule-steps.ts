/**
 * The steps at which a tour has finished showing how a question turned out and goes back to teaching a rule, on the
 * same cluster. A handout without solutions resumes there. They're named as in a ready-made lecture, `TOUR-STEP`.
 */
export const STEPS_BACK_AT_RULES: readonly string[] = [
  'tour-heartbeats',
  'tour-machines',
  'tour-three-roles',
  'tour-roles',
  'tour-2-lost-copies',
  'tour-2-still-has',
  'tour-2-fails',
  'tour-2-later-terms',
  'tour-3-read-again',
  'tour-3-longer',
  'tour-3-snapshot',
];
