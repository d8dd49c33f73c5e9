import './challenge.css';
import '../../../activities/chapter/chapter.css';
import '../../../activities/challenge/challenges.css';
import { lazy, type ReactNode, useEffect, useRef, useState } from 'react';
import { ChallengeTimeline } from '../../../activities/challenge/ChallengeTimeline';
import type { ChallengePhase, ChallengePlayer, ExercisePlayer } from '../../../activities/challenge/challenge-player';
import type { ChallengeTextFormatter } from '../../../activities/challenge/challenge-text-formatter';
import {
  type ChallengePrediction,
  choicesMarkedYes,
  isPredictionCorrect,
} from '../../../activities/challenge/prediction';
import { useChallengeFrame } from '../../../activities/challenge/useChallengeFrame';
import type { LevelPlayer } from '../../../activities/level/level-player';
import { findChallenge, MAX_CHALLENGE_VARIANTS } from '../../../content/challenges';
import { levelIdOfChallenge } from '../../../content/levels/catalogue';
import {
  CHALLENGE_LIST_TEXTS,
  type ChallengeTexts,
  type Language,
  LEVEL_TEXTS,
  loadChallengeTexts,
  useLocalizedResource,
  useTexts,
} from '../../../i18n';
import { Button } from '../../../ui';
import { ScreenReaderText } from '../../../views/screen-reader/ScreenReaderText';
import type { EmbedChallengeContent, EmbedLevelContent } from '../content/embed-content-types';
import type { EmbedModel } from '../embed-state-types';
import { fullPageUrl } from '../full-page-url';
import { FullPageLink } from '../views/EmbedControlBar';
import { EmbedFailure } from '../views/EmbedErrorBoundary';
import { ChallengePictures } from './ChallengePictures';
import { ChallengeStage } from './ChallengeStage';
import { challengeAnswerEventPayload, challengePredictEventPayload, type ReportedPrediction } from './xapi-statements';

const Level = lazy(async () => ({ default: (await import('./EmbedLevel')).EmbedLevel }));

/** The texts of one challenge; null for a level of "Be a server", which reads its own. Rejects when loading fails. */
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

export interface EmbedChallengeProps {
  readonly embed: EmbedModel;
  readonly challenge: EmbedChallengeContent | EmbedLevelContent;
  /** The player that the challenge created. */
  readonly exercisePlayer: ExercisePlayer;
  /** Shown until the texts are loaded. */
  readonly fallback: ReactNode;
}

/** A challenge: the run is paused, the reader predicts, then the run plays and the prediction is compared with it. */
export function EmbedChallenge(props: EmbedChallengeProps) {
  const { embed, challenge, fallback } = props;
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
    <ChallengeLayout
      embed={embed}
      challenge={challenge}
      exercisePlayer={props.exercisePlayer as ChallengePlayer}
      words={words}
    />
  );
}

interface AskingProps {
  readonly embed: EmbedModel;
  readonly challenge: EmbedChallengeContent;
  readonly exercisePlayer: ChallengePlayer;
  readonly words: ChallengeTexts;
}

/** The pictures, the question or its result, and the part of the run seen so far. */
function ChallengeLayout({ embed, challenge, exercisePlayer, words }: AskingProps) {
  const { id, variant, situation } = challenge;
  const contents = useTexts(CHALLENGE_LIST_TEXTS);
  const { controls } = embed.state().options;
  const { title, phase, prediction, wording, stage, panel } = useChallengeFrame({
    id,
    variant,
    situation,
    words,
    player: exercisePlayer,
    hasLogs: challenge.logs,
    embedded: { urlOf: fullPageUrl, another: <AnotherVariant embed={embed} challenge={challenge} /> },
    onLock: () => report(),
  });
  const { question } = wording;
  const report = useReport(embed, fullPageUrl(''), {
    challenge,
    exercisePlayer,
    phase,
    prediction,
    words,
    wording,
    title,
    question,
  });
  useEffect(() => {
    document.title = title;
  }, [title]);
  const column = useRef<HTMLElement>(null);
  // Scrolls the result to its start without scrolling the host page.
  useEffect(() => {
    const { current } = column;
    const verdict = phase === 'revealed' ? current?.querySelector<HTMLElement>('.verdict') : null;
    if (current && verdict)
      current.scrollTop += verdict.getBoundingClientRect().top - current.getBoundingClientRect().top - 6;
    // On phones, everything scrolls together: first what happens, then the result.
    if (phase === 'running') window.scrollTo(0, 0);
    if (verdict) window.scrollBy(0, verdict.getBoundingClientRect().top - 6);
  }, [phase]);
  return (
    <>
      <div className="embed__top">
        <ChallengePictures key={`${id}.${variant}`} client={challenge.client} stage={<ChallengeStage {...stage} />} />
        <section ref={column} className="embed__question" aria-label={contents.question} tabIndex={-1}>
          <div className={`challenge challenge--${phase}`}>
            <p className="challenge__number">
              <span>{title}</span> <span>{contents.variant(variant)}</span>
            </p>
            <h1 className="challenge__ask">{question}</h1>
            {panel}
          </div>
        </section>
      </div>
      {controls === 'none' ? null : (
        <div className="embed__controls">
          <ChallengeTimeline player={exercisePlayer} situation={situation} phase={phase} compact />
          <FullPageLink />
        </div>
      )}
      <ScreenReaderText announces={false} />
    </>
  );
}

function AnotherVariant({ embed, challenge: { id, variant } }: Pick<AskingProps, 'embed' | 'challenge'>) {
  const contents = useTexts(CHALLENGE_LIST_TEXTS);
  const [isComing, setComing] = useState(false);
  const bringAnother = () => {
    setComing(true);
    const seed = variant < MAX_CHALLENGE_VARIANTS ? variant + 1 : 1;
    embed
      .loadChallenge(id, seed)
      .catch(embed.fail)
      .finally(() => setComing(false));
  };
  return (
    <Button disabled={isComing} onClick={bringAnother}>
      {contents.another}
    </Button>
  );
}

// Reports the prediction and its result to the host page.

interface ReportedChallengeState {
  readonly challenge: EmbedChallengeContent;
  readonly exercisePlayer: ChallengePlayer;
  readonly phase: ChallengePhase;
  readonly prediction: ChallengePrediction;
  readonly words: ChallengeTexts;
  readonly wording: ChallengeTextFormatter;
  readonly title: string;
  readonly question: string;
}

/**
 * Returns a function that reports the prediction. The result is reported once, when it is known.
 *
 * @param base the folder of the page, with a trailing slash
 */
function useReport(embed: EmbedModel, base: string, reported: ReportedChallengeState): () => void {
  const { language } = useTexts();
  const { exercisePlayer, phase } = reported;
  const shown = useRef({ exercisePlayer, at: performance.now(), thought: 0, isReported: false });
  if (shown.current.exercisePlayer !== exercisePlayer)
    shown.current = { exercisePlayer, at: performance.now(), thought: 0, isReported: false };
  const predicted = (): ReportedPrediction => ({
    ...answersOf(reported),
    base,
    language,
    responseTimeMs: shown.current.thought,
    now: Date.now(),
    // Available in secure contexts only.
    uuid: globalThis.crypto?.randomUUID?.(),
  });
  useEffect(() => {
    if (phase !== 'revealed' || shown.current.isReported) return;
    shown.current.isReported = true;
    embed.emit('challenge:answer', challengeAnswerEventPayload(predicted()));
  });
  return () => {
    shown.current.thought = performance.now() - shown.current.at;
    embed.emit('challenge:predict', challengePredictEventPayload(predicted()));
  };
}

function answersOf({ challenge, prediction, words, wording, title, question }: ReportedChallengeState) {
  const { id, variant, situation } = challenge;
  const parts = situation.parts.map((part) => ({
    part,
    question: wording.fill(words.parts[part.id]),
    yours: wording.answer(part, choicesMarkedYes(prediction, part)),
    truth: wording.answer(part, part.answer),
    isRight: isPredictionCorrect(prediction, part),
  }));
  return { id, variant, title, question, confidence: prediction.confidence ?? 'guess', parts };
}
