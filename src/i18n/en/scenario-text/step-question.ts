/** The texts for a step that asks a question. */
export const stepQuestionTexts = {
  /** Names the group of answers when the caption already asks the question. */
  question: 'Question',
  several: 'Select all that apply.',
  confirm: 'Check answer',
  rightOption: 'correct',
  wrongOption: 'incorrect',
  yourTurn: 'Your turn:',
  answerIs: (options: readonly string[]) => `Correct answer: ${options.join('; ')}`,
  right: 'You were right.',
  wrong: 'Not quite.',
};
