import { type ComponentProps, useMemo, useState, useSyncExternalStore } from 'react';
import { CHALLENGE_LIST_TEXTS, EXPLANATION_TEXTS, useTexts } from '../../i18n';
import { ChallengeQuestion } from './ChallengeQuestion';
import { ChallengeResult, type ChallengeResultProps } from './ChallengeResult';
import type { ChallengePlayer } from './challenge-player';
import { createChallengeTextFormatter } from './challenge-text-formatter';
import { type ChallengePrediction, EMPTY_PREDICTION, toggleChoice } from './prediction';
import type { ChallengeStageProps } from './stage-overlay';

interface FramedChallenge extends Omit<ChallengeResultProps, 'wording' | 'prediction' | 'onWatch'> {
  readonly player: ChallengePlayer;
  readonly hasLogs: boolean;
  /** Set in a class poll. */
  readonly vote?: ComponentProps<typeof ChallengeQuestion>['vote'];
  readonly onLock: (prediction: ChallengePrediction) => void;
}

/** A challenge as site and embed play it: the prediction, what the stage shows, and a panel with question or result. */
export function useChallengeFrame({ player, hasLogs, vote, onLock, ...result }: FramedChallenge) {
  const { id, situation, words } = result;
  const texts = useTexts();
  const contents = useTexts(CHALLENGE_LIST_TEXTS);
  const phase = useSyncExternalStore(player.subscribe, player.phase);
  const isDecided = useSyncExternalStore(player.subscribe, player.isDecided);
  // Another player starts without a prediction.
  const [made, setMade] = useState({ player, prediction: EMPTY_PREDICTION });
  const prediction = made.player === player ? made.prediction : EMPTY_PREDICTION;
  const setPrediction = (next: ChallengePrediction) => setMade({ player, prediction: next });
  const wording = useMemo(
    () => createChallengeTextFormatter(situation, words, contents, texts),
    [situation, words, contents, texts],
  );
  const lock = () => {
    // The result will cite a rule.
    EXPLANATION_TEXTS.load(texts.language).catch(() => undefined);
    player.lock();
    onLock(prediction);
  };
  const server = situation.parts.find(({ choices, form }) => form === 'one' && choices[0].type === 'server');
  const stage: ChallengeStageProps = {
    hasLogs,
    situation,
    phase,
    prediction,
    truth: isDecided && server !== undefined ? wording.fill(words.parts[server.id]) : null,
    onPick: (part, place) => setPrediction(toggleChoice(prediction, part, place)),
  };
  const panel =
    phase === 'revealed' ? (
      <ChallengeResult {...result} wording={wording} prediction={prediction} onWatch={player.watch} />
    ) : (
      <ChallengeQuestion
        situation={situation}
        words={words}
        wording={wording}
        prediction={prediction}
        phase={phase}
        vote={vote}
        onChange={setPrediction}
        onLock={lock}
        onUnlock={player.unlock}
        onRun={player.run}
      />
    );
  const title = contents.titles[id as keyof typeof contents.titles];
  return { title, phase, prediction, setPrediction, wording, stage, panel };
}
