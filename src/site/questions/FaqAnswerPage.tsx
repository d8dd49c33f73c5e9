import { useState } from 'react';
import { createStepPlayer } from '../../steps/step-player';
import { usePlayer } from '../../steps/usePlayer';
import { useAppState, useAppStore } from '../../store';
import { continueInSandbox } from '../../store/address/continue-in-sandbox';
import { openAsLectureOrHandout } from '../../store/address/open-as-lecture';
import { storePlayback } from '../../store/playback/store-playback';
import { lookupAddress } from '../../store/texts/listed-chapters';
import { Button, Icon } from '../../ui';
import { DisabledRulesNote } from '../../views/DisabledRulesNote';
import { LiveStage } from '../../views/LiveStage';
import { RaftGroupChooser } from '../../views/raft/RaftGroupChooser';
import { useRaftGroups } from '../../views/raft/useRaftGroups';
import { ScreenReaderText } from '../../views/screen-reader/ScreenReaderText';
import { usePageShortcuts } from '../shell/usePageShortcuts';
import type { AnswerPageProps } from './answer-props';
import { FaqAnswer } from './FaqAnswer';

/** An FAQ answer illustrated by a run that the reader can play. */
export function FaqAnswerPage({ found, safeWay, ...answered }: AnswerPageProps) {
  const store = useAppStore();
  const moments = safeWay === undefined ? [found] : [found, safeWay];
  const [shown, setShown] = useState(0);
  const [isAtMoment, setAtMoment] = useState(true);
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
    setAtMoment(false);
    if (!isPlaying) store.setRate(SPEED);
    store.toggle();
  };
  const onTakeOver = () => {
    store.pause();
    // Open the sandbox at the moment that the question is about, even if playback has moved past it.
    const { run, time } = found.release();
    continueInSandbox({ run, time }, { question: answered.question.id }).catch(() => undefined);
  };
  if (player === null) return null;
  const show = (moment: number) => {
    setAtMoment(true);
    setShown(moment);
    player.goTo(moment);
  };
  const {
    contents,
    question: { at },
  } = answered;
  return (
    <FaqAnswer {...answered} onTakeOver={onTakeOver}>
      {/* The caption only applies at the question's moment. At other times it's hidden but keeps its space. */}
      <p className="question__caption" style={isAtMoment ? undefined : { visibility: 'hidden' }}>
        {moments[shown].step.sentence.text}
      </p>
      <DisabledRulesNote className="narration__modified" />
      <div className="question__stage column">
        <RaftGroupChooser groups={states} />
        <LiveStage player={player} view={AS_ANSWER} />
      </div>
      <div className="question__controls wrap">
        <Button variant="primary" icon={<Icon name={isPlaying ? 'pause' : 'play'} />} onClick={play}>
          {isPlaying ? contents.pause : contents.play}
        </Button>
        <Button variant="plain" icon={<Icon name="undo" />} disabled={isAtMoment} onClick={() => show(shown)}>
          {contents.again}
        </Button>
        {safeWay && <Button onClick={() => show(1 - shown)}>{shown === 1 ? contents.harm : contents.safeWay}</Button>}
        {/* The article's scenes aren't a chapter that can be opened. */}
        {'chapter' in at && at.chapter !== 'article' ? <a href={lookupAddress(at)}>{contents.chapter}</a> : null}
      </div>
      <ScreenReaderText announces />
    </FaqAnswer>
  );
}

/** The stage's view. The run can keep playing, so the number of log columns isn't fixed in advance. */
const AS_ANSWER = { entries: undefined };

/** The playback speed, as a ratio of virtual to real time. It's slow enough to follow single messages. */
const SPEED = 1 / 20;
