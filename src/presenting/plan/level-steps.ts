/** The slides for a level of "Be a server". Each decision is a question to the class, followed by what Raft decides. */

import { decisionAnswerText, decisionPromptContent, decisionPromptLines } from '../../activities/level/decision-texts';
import { allLevelDecisions, ruleBehindDecision } from '../../content/levels/judge-decisions';
import { type BeAServerLevel, USER_PLAYED_SERVER_ID } from '../../content/levels/level-types';
import { EXPLANATION_TEXTS, LEVEL_TEXTS, type Texts } from '../../i18n';
import { plainSentence } from '../../steps/step';
import { pictureOfRun } from '../../steps/step-stage';
import type { SlideStep } from './lecture-plan';

export async function slideStepsOfLevel(
  level: BeAServerLevel,
  id: string,
  texts: Texts,
): Promise<readonly SlideStep[]> {
  const [words, why] = await Promise.all([LEVEL_TEXTS.load(texts.language), EXPLANATION_TEXTS.load(texts.language)]);
  const { run, until } = level;
  const base = { run, notes: '' };
  const all = allLevelDecisions(level);
  const steps = all.flatMap((due, i): SlideStep[] => {
    const asked = decisionPromptContent(due, words, texts);
    const { question } = asked;
    const choices = due.choices.map((choice) => decisionAnswerText(due, choice, words));
    const answer = decisionAnswerText(due, due.raftAnswer.answer, words);
    const rule = why.rules[ruleBehindDecision(due)].neutral;
    const name = i === 0 ? id : `${id}-${i + 1}`;
    return [
      {
        ...base,
        id: name,
        time: due.at - 1,
        sentence: plainSentence(i === 0 ? `${words.goals[level.id]} ${question}` : question),
        lines: [...decisionPromptLines(asked, texts), choices.join(' · ')],
        notes: `${answer}. ${rule}`,
        name: question,
        picture: { ...pictureOfRun(run), you: USER_PLAYED_SERVER_ID, isQuestion: true },
        isQuestion: true,
      },
      {
        ...base,
        id: `${name}-answer`,
        time: (all[i + 1]?.at ?? until + 1) - 1,
        // Show only the decision of the reader's server, because another server's could give away the next answer.
        point: () => ({ type: 'server', id: USER_PLAYED_SERVER_ID }),
        sentence: plainSentence(rule),
        lines: [answer],
        name: answer,
      },
    ];
  });
  return [...steps.slice(0, -1), { ...steps[steps.length - 1], sentence: plainSentence(words.learnt[level.id]) }];
}
