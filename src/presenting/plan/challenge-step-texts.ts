/** A challenge's text in a lecture, which is first the question and its choices, and then what happened. */

import { createChallengeTextFormatter } from '../../activities/challenge/challenge-text-formatter';
import type { ChallengeInstance } from '../../content/challenges';
import type { ChallengeListTexts, ChallengeTexts, Texts } from '../../i18n';
import { plainSentence } from '../../steps/step';
import type { ClassPollQuestion } from '../poll';
import type { SlideStep } from './lecture-plan';

type SlideWords = Pick<SlideStep, 'sentence' | 'lines' | 'notes' | 'name'>;

export function challengeStepTexts(
  situation: ChallengeInstance,
  words: ChallengeTexts,
  contents: ChallengeListTexts,
  texts: Texts,
): { readonly question: SlideWords; readonly answer: SlideWords; readonly parts: ClassPollQuestion['parts'] } {
  const { parts, outcome } = situation;
  const wording = createChallengeTextFormatter(situation, words, contents, texts);
  const { asked } = texts.common;
  const answers = parts.map((part) => asked(wording.fill(words.parts[part.id]), [wording.answer(part, part.answer)]));
  const why = wording.fill(words.why[outcome]);
  const { question } = wording;
  return {
    question: {
      sentence: plainSentence(question),
      lines: parts.map((part) => asked(wording.label(part), part.choices.map(wording.choice))),
      notes: [...answers, why].join('\n'),
      name: question,
    },
    answer: { sentence: plainSentence(why), lines: answers, notes: '', name: why },
    parts: parts.map((part) => ({
      label: wording.label(part),
      choices: part.choices.map(wording.choice),
      answer: part.answer,
    })),
  };
}
