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
  /** The first caption in a lecture, if the scenario's opening step has no text. */
  start: 'Here’s how the cluster starts out.',
  right: 'You were right.',
  wrong: 'Not quite.',
};
