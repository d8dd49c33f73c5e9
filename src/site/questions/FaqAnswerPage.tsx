import type { FaqListTexts } from '../../i18n/faq-text-loaders';
import type { LoadedFaqIllustration } from '../../lessons/questions/load-faq-illustration';
import { stepOfCue } from '../../player/chapter/chapter-steps';
import { openAsLectureOrHandout } from '../../player/files/open-as-lecture';
import { usePlayer } from '../../player/hooks/usePlayer';
import { RaftGroupChooser } from '../../player/raft/RaftGroupChooser';
import { useRaftGroups } from '../../player/raft/useRaftGroups';
import { ScreenReaderText } from '../../player/screen-reader/ScreenReaderText';
import type { Step } from '../../player/steps/step';
import { createStepPlayer } from '../../player/steps/step-player';
import { storePlayback } from '../../player/steps/store-playback';
import { useAppState, useAppStore } from '../../player/store';
import { continueInSandbox } from '../../player/store/address/continue-in-sandbox';
import { LiveStage } from '../../player/views/LiveStage';
import { usePageShortcuts } from '../shell/usePageShortcuts';
import { FaqAnswer } from './FaqAnswer';
import type { LoadedFaqAnswer } from './load-faq-content';

interface FaqAnswerPageProps extends LoadedFaqAnswer {
  readonly contents: FaqListTexts;
  readonly found: LoadedFaqIllustration;
}

/** A question that a run of Raft answers. It can be played from there. */
export function FaqAnswerPage({ found: { chapter, position }, ...answered }: FaqAnswerPageProps) {
  const store = useAppStore();
  const player = usePlayer(() => createStepPlayer(storePlayback(store), [stepOfCue(chapter, position)]));
  const isPlaying = useAppState((state) => state.playback.playing);
  const states = useRaftGroups();
  usePageShortcuts({ lecture: () => openAsLectureOrHandout('lecture', store) });
  const play = () => {
    if (!isPlaying) store.setRate(SPEED);
    store.toggle();
  };
  const onTakeOver = () => {
    store.pause();
    const { run } = store.getState().session;
    // The task is for the moment of the question, however far it has been played.
    continueInSandbox({ run, time: position.time }, { question: answered.question.id }).catch(() => undefined);
  };
  if (player === null) return null;
  return (
    <FaqAnswer
      {...answered}
      isPlaying={isPlaying}
      onPlay={play}
      onAgain={() => player.goTo(0)}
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

/** An answer is no step of the chapter that its picture comes from: it may run on, and knows all symbols. */
const AS_ANSWER = ({ picture }: Step) => ({
  entries: undefined,
  words: undefined,
  without: picture?.without?.includes('logs') ? (['logs', 'values'] as const) : [],
});

/** The playback speed (virtual per real time): slow enough to follow single messages. */
const SPEED = 1 / 20;
