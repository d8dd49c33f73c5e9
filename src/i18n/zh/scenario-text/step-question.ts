import type { stepQuestionTexts as english } from '../../en/scenario-text/step-question';

export const stepQuestionTexts: typeof english = {
  question: '问题',
  several: '正确答案不止一个。',
  confirm: '就选这些',
  rightOption: '正确答案',
  wrongOption: '错误',
  yourTurn: '轮到你了：',
  answerIs: (options) => `正确答案：${options.join('；')}`,
  right: '答对了。',
  wrong: '这次没答对。',
};
