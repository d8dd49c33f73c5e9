/** A step that asks. */
export const stepQuestionTexts = {
  several: 'More than one is right.',
  confirm: 'That is my answer',
  rightOption: 'right',
  wrongOption: 'wrong',
  yourTurn: 'Your turn:',
  answerIs: (options: readonly string[]) => `Right answer: ${options.join('; ')}`,
  /** In a lecture, of a scenario without a title. */
  start: 'The cluster at the start.',
  right: 'You were right.',
  wrong: 'Your guess was wrong.',
};
