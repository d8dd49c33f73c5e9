import { useState } from 'react';
import type { FaqListTexts } from '../../i18n/faq-text-loaders';
import { createStepPlayer } from '../../steps/step-player';
import { usePlayer } from '../../steps/usePlayer';
import { useAppState, useAppStore } from '../../store';
import { continueInSandbox } from '../../store/address/continue-in-sandbox';
import { openAsLectureOrHandout } from '../../store/address/open-as-lecture';
import { storePlayback } from '../../store/playback/store-playback';
import { LiveStage } from '../../views/LiveStage';
import { RaftGroupChooser } from '../../views/raft/RaftGroupChooser';
import { useRaftGroups } from '../../views/raft/useRaftGroups';
import { ScreenReaderText } from '../../views/screen-reader/ScreenReaderText';
import { usePageShortcuts } from '../shell/usePageShortcuts';
import { FaqAnswer } from './FaqAnswer';
import type { AnswerStep } from './load-answer-step';
import type { LoadedFaqAnswer } from './load-faq-content';

interface FaqAnswerPageProps extends LoadedFaqAnswer {
  readonly contents: FaqListTexts;
  readonly found: AnswerStep;
  readonly safeWay: AnswerStep | undefined;
}

/** A question that a run of Raft answers. It can be played from there. */
export function FaqAnswerPage({ found, safeWay, ...answered }: FaqAnswerPageProps) {
  const store = useAppStore();
  const moments = safeWay === undefined ? [found] : [found, safeWay];
  const [shown, setShown] = useState(0);
  const player = usePlayer(() =>
    createStepPlayer(
      storePlayback(store),
      moments.map(({ step }) => step),
    ),
  );
  const isPlaying = useAppState((state) => state.playback.playing);
  const states = useRaftGroups();
  usePageShortcuts({ lecture: () => openAsLectureOrHandout('lecture', store) });
  const play = () => {
    if (!isPlaying) store.setRate(SPEED);
    store.toggle();
  };
  const onTakeOver = () => {
    store.pause();
    // The task is for the moment of the question, however far it has been played.
    const { run, time } = found.release();
    continueInSandbox({ run, time }, { question: answered.question.id }).catch(() => undefined);
  };
  if (player === null) return null;
  return (
    <FaqAnswer
      {...answered}
      caption={moments[shown].step.sentence.text}
      isPlaying={isPlaying}
      onPlay={play}
      onAgain={() => player.goTo(shown)}
      isSafeWay={shown === 1}
      onOtherWay={
        safeWay &&
        (() => {
          setShown(1 - shown);
          player.goTo(1 - shown);
        })
      }
      onTakeOver={onTakeOver}
      picture={
        <>
          <RaftGroupChooser groups={states} />
          <LiveStage player={player} view={AS_ANSWER} />
        </>
      }
    >
      <ScreenReaderText announces />
    </FaqAnswer>
  );
}

/** The run may play on, so the length of its logs is not fixed in advance. */
const AS_ANSWER = { entries: undefined };

/** The playback speed (virtual per real time): slow enough to follow single messages. */
const SPEED = 1 / 20;
