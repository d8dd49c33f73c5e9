/** Runs a level of "Be a server" as an exercise, which alternates between decisions and their results. */
import { useState, useSyncExternalStore } from 'react';
import { ruleBehindDecision } from '../../content/levels/judge-decisions';
import type { BeAServerLevel } from '../../content/levels/level-types';
import { CHALLENGE_LIST_TEXTS, LEVEL_TEXTS, useTexts } from '../../i18n';
import { Button, onSingleClick } from '../../ui';
import { LiveStage } from '../../views/LiveStage';
import { ScreenReaderText } from '../../views/screen-reader/ScreenReaderText';
import { ChallengeRule, WhyButton } from '../challenge/ChallengeRule';
import { type ExerciseAction, type ExerciseView, itemOfAction, Marked, OpenQuestion } from '../exercise/ExerciseFrame';
import {
  decisionAnswerText,
  decisionPromptContent,
  decisionPromptLines,
  judgedDecisionText,
  mistakeConsequenceText,
  undrawnFactsOf,
} from './decision-texts';
import type { LevelPlayer } from './level-player';

/** @param end the button to show once the reader has passed the level */
export function useLevel(level: BeAServerLevel, player: LevelPlayer, end: ExerciseAction | undefined): ExerciseView {
  const texts = useTexts();
  const words = useTexts(LEVEL_TEXTS);
  const { values, again } = useTexts(CHALLENGE_LIST_TEXTS);
  const { phase, steps, due, made, consequence } = useSyncExternalStore(player.subscribe, player.state);
  const [explained, setExplained] = useState<unknown>(null);
  const view = {
    words: Object.fromEntries(values.map((word, i) => [i + 1, word])),
    // While a question is open, hide the labels for the changes that led up to it.
    ...(phase === 'predict' && { playedFrom: undefined }),
  };
  const last = made.at(-1);
  const goal = words.goals[level.id];
  const verdict = last && (
    <span data-verdict>
      <Marked isRight={last.isRight}>
        {judgedDecisionText(last, words)} {last.isRight ? words.right : words.wrong}
      </Marked>
    </span>
  );
  const scene = {
    moment: `${phase} ${made.length}`,
    longest: goal,
    picture: (
      <>
        <LiveStage player={steps} view={view} selection={null} onSelect={undefined} />
        <ScreenReaderText announces />
      </>
    ),
    onBack: last && consequence === null ? player.takeBack : null,
    items: [],
  };
  if (phase === 'predict' && due !== null) {
    const asked = decisionPromptContent(due, words, texts);
    const facts = undrawnFactsOf(due, words);
    return {
      ...scene,
      sentence: asked.question,
      aside: (
        <>
          {verdict ?? (facts.length === 0 && <span>{goal}</span>)}
          {facts.map((fact) => (
            <span key={fact}>{fact}</span>
          ))}
          <span className="unseen">{decisionPromptLines(asked, texts).join('. ')}</span>
        </>
      ),
      answers: (
        <OpenQuestion key={due.at} label={words.question} isInCaption>
          {due.choices.map((choice) => (
            <Button key={String(choice)} onClick={onSingleClick(() => player.decide(choice))}>
              {decisionAnswerText(due, choice, words)}
            </Button>
          ))}
        </OpenQuestion>
      ),
    };
  }
  if (phase === 'running' || last === undefined) {
    const sentence = last === undefined ? goal : consequence === null ? words.watching : words.harming;
    return { ...scene, sentence, aside: verdict, other: { label: words.skip, go: player.skip } };
  }
  const result = consequence ? mistakeConsequenceText(consequence, last, words) : words.passed(words.learnt[level.id]);
  return {
    ...scene,
    sentence: (
      <>
        {explained === last ? <ChallengeRule rule={ruleBehindDecision(last.due)} /> : result}{' '}
        <WhyButton isOpen={explained === last} onToggle={(isOpen) => setExplained(isOpen ? last : null)} />
      </>
    ),
    next: consequence === null ? end : { label: words.takeBack, go: player.takeBack },
    items: [itemOfAction({ label: again, go: player.watch })],
  };
}
