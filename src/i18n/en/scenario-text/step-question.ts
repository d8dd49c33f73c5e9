/** A step that asks. */
export const stepQuestionTexts = {
  several: 'Select all that apply.',
  confirm: 'Check answer',
  rightOption: 'correct',
  wrongOption: 'incorrect',
  yourTurn: 'Your turn:',
  answerIs: (options: readonly string[]) => `Correct answer: ${options.join('; ')}`,
  /** In a lecture, of a scenario without a title. */
  start: 'Here’s how the cluster starts out.',
  right: 'You were right.',
  wrong: 'Not quite.',
};
