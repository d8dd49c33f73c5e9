import { lazy, type ReactNode, useEffect, useRef, useState } from 'react';
import type { ChallengePlayer } from '../../../activities/challenge/challenge-player';
import { createChallengeTextFormatter } from '../../../activities/challenge/challenge-text-formatter';
import { type Prediction, useChallenge } from '../../../activities/challenge/useChallenge';
import type { ExercisePlayer } from '../../../activities/exercise/exercise-player';
import type { LevelPlayer } from '../../../activities/level/level-player';
import { findChallenge, MAX_CHALLENGE_VARIANTS } from '../../../content/challenges';
import { isSameAnswer } from '../../../content/challenges/challenge-builders';
import { levelIdOfChallenge } from '../../../content/levels/catalog';
import {
  CHALLENGE_LIST_TEXTS,
  type ChallengeTexts,
  type Language,
  LEVEL_TEXTS,
  loadChallengeTexts,
  useLocalizedResource,
  useTexts,
} from '../../../i18n';
import type { EmbedChallengeContent, EmbedLevelContent } from '../content/embed-content-types';
import type { EmbedModel } from '../embed-model';
import { fullPageUrl } from '../full-page-url';
import { EmbedFailure } from '../views/EmbedErrorBoundary';
import { EmbedExercise } from './EmbedExercise';
import { challengeAnswerEventPayload, challengePredictEventPayload, type ReportedPrediction } from './xapi-statements';

const Level = lazy(async () => ({ default: (await import('./EmbedLevel')).EmbedLevel }));

/**
 * Loads a challenge's texts, and rejects if that fails. Resolves to null for a level of "Be a server", which gets its
 * texts elsewhere.
 */
async function loadTextsOfChallenge(language: Language, id: string): Promise<ChallengeTexts | null> {
  if (levelIdOfChallenge(id) !== null) {
    await Promise.all([CHALLENGE_LIST_TEXTS.load(language), LEVEL_TEXTS.load(language)]);
    return null;
  }
  const entry = findChallenge(id);
  if (entry === null) throw new Error('There is no such challenge.');
  const [words] = await Promise.all([loadChallengeTexts(language, entry.topic), CHALLENGE_LIST_TEXTS.load(language)]);
  return words[entry.id];
}

interface EmbedChallengeProps {
  readonly embed: EmbedModel;
  readonly challenge: EmbedChallengeContent | EmbedLevelContent;
  readonly exercisePlayer: ExercisePlayer;
  /** Shown until the texts are loaded. */
  readonly fallback: ReactNode;
}

/**
 * A level, or a challenge: the run is paused, the reader predicts, then the run plays and the prediction is compared
 * with it.
 */
export function EmbedChallenge(props: EmbedChallengeProps) {
  const { embed, challenge, fallback } = props;
  // If the host loads the same challenge again, it must start over without answers.
  const [loads, setLoads] = useState({ challenge, count: 0 });
  if (loads.challenge !== challenge) setLoads({ challenge, count: loads.count + 1 });
  const { data: words, failed, retry } = useLocalizedResource(loadTextsOfChallenge, challenge.id);
  useEffect(() => {
    if (failed) embed.fail('The texts of the challenge could not be loaded.');
  }, [embed, failed]);
  if (failed) {
    return (
      <>
        {fallback}
        <EmbedFailure onAgain={retry} />
      </>
    );
  }
  if (words === undefined) return fallback;
  if ('level' in challenge) {
    return <Level embed={embed} level={challenge.level} player={props.exercisePlayer as LevelPlayer} />;
  }
  return words === null ? null : (
    <AskedChallenge
      key={loads.count}
      embed={embed}
      challenge={challenge}
      player={props.exercisePlayer as ChallengePlayer}
      words={words}
    />
  );
}

interface AskedChallengeProps {
  readonly embed: EmbedModel;
  readonly challenge: EmbedChallengeContent;
  readonly player: ChallengePlayer;
  readonly words: ChallengeTexts;
}

/** Reports the prediction and its result to the host page. */
function AskedChallenge({ embed, challenge, player, words }: AskedChallengeProps) {
  const { id, variant, situation } = challenge;
  const texts = useTexts();
  const contents = useTexts(CHALLENGE_LIST_TEXTS);
  const title = contents.titles[id as keyof typeof contents.titles];
  const times = useRef({ shown: performance.now(), thought: 0 });
  const reported = ({ answers, confidence }: Prediction): ReportedPrediction => {
    const wording = createChallengeTextFormatter(situation, words, contents, texts);
    const parts = situation.parts.map((part, i) => ({
      part,
      question: wording.part(part),
      yours: wording.answer(part, answers[i]),
      truth: wording.answer(part, part.answer),
      isRight: isSameAnswer(answers[i], part.answer),
    }));
    return {
      id,
      variant,
      title,
      question: wording.question,
      confidence,
      parts,
      base: fullPageUrl(''),
      language: texts.language,
      responseTimeMs: times.current.thought,
      now: Date.now(),
      // `randomUUID` is only available in secure contexts.
      uuid: globalThis.crypto?.randomUUID?.(),
    };
  };
  const exercise = useChallenge({
    posed: challenge,
    variant,
    words,
    player,
    end: {
      label: contents.another,
      go: () => void embed.loadChallenge(id, (variant % MAX_CHALLENGE_VARIANTS) + 1).catch(embed.fail),
    },
    open: (address) => window.open(fullPageUrl(address), '_blank', 'noopener'),
    onPredict: (prediction) => {
      times.current.thought = performance.now() - times.current.shown;
      embed.emit('challenge:predict', challengePredictEventPayload(reported(prediction)));
    },
    onResult: (prediction) => embed.emit('challenge:answer', challengeAnswerEventPayload(reported(prediction))),
  });
  return <EmbedExercise title={title} exercise={exercise} />;
}
