/** Shows a story in an embed, using the same reader components as the full page. */
import './embed-story.css';
import { type ReactNode, useLayoutEffect, useMemo } from 'react';
import { STORY_CACHE } from '../../../activities/chapter/load-story';
import { LessonScene } from '../../../activities/reader/LessonScene';
import {
  focusNext,
  partItems,
  ReaderControls,
  ReaderMenu,
  TakeOverButton,
  useAutoplay,
} from '../../../activities/reader/ReaderControls';
import { runToTakeOver } from '../../../activities/reader/take-over';
import { TOUR_TEXTS, useLocalizedResource, useTexts } from '../../../i18n';
import { SentenceText } from '../../../steps/SentenceText';
import { StepQuestion } from '../../../steps/StepQuestion';
import { narratedStepIndex, stepsWithWord } from '../../../steps/step';
import type { StepPlayer } from '../../../steps/step-player';
import { useAppState } from '../../../store';
import { Button } from '../../../ui';
import { layoutClassNames, useMeasuredPageLayout } from '../../../views/layout/layout-hooks';
import type { EmbedStoryContent } from '../content/embed-content-types';
import { embeddedSteps } from '../content/step-range';
import { useChapterPosition, useEmbedModel, useEmbedState } from '../embed-context';
import { useEmbedView } from './EmbedCluster';
import { FullPageLink } from './EmbedControlBar';
import { LectureButton } from './LectureButton';

/** The parts of the embed's layout that a story replaces. */
export interface StoryParts {
  readonly className?: string;
  readonly words?: ReactNode;
  /** Whether the step asks a question, which is shown even if narration is off. */
  readonly isAsking?: boolean;
  /** Replaces both the stage and the caption, if the cluster is the only view and narration isn't off. */
  readonly scene?: ReactNode;
  readonly controls?: ReactNode;
  readonly wayBack?: ReactNode;
}

interface EmbedStoryProps {
  readonly story: EmbedStoryContent;
  readonly player: StepPlayer;
  readonly layOut: (parts: StoryParts) => ReactNode;
}

export function EmbedStory({ story, player, layOut }: EmbedStoryProps) {
  const model = useEmbedModel();
  const texts = useTexts(TOUR_TEXTS);
  const options = useEmbedState((state) => state.options);
  const word = options.word ?? '';
  const told = useLocalizedResource(story.key === '' ? null : STORY_CACHE, story.key).data ?? story;
  const what = useEmbedState((state) => state.content.what);
  const steps = useMemo(() => {
    const all = stepsWithWord(told, word);
    return embeddedSteps(told, all, what) ?? all;
  }, [told, word, what]);
  useLayoutEffect(() => player.retell(steps), [player, steps]);
  const position = useChapterPosition();
  const step = player.steps[narratedStepIndex(position)];
  const { sentence, source, voice } = step;
  const className = layoutClassNames(useMeasuredPageLayout(), 'reader');
  const view = useEmbedView();
  const autoplay = useAutoplay(player);
  useAppState(({ session }) => session.run);
  if (!model.isUntouched()) {
    const label = voice?.labels.back ?? texts.backToStory;
    const wayBack = (
      <Button className="embed__way-back" onClick={() => player.goTo(position.index)}>
        {label}
      </Button>
    );
    return layOut({ wayBack: options.controls !== 'none' && wayBack });
  }
  const takeOver = () => {
    const { store } = model;
    const { run, time } = runToTakeOver(story, step, store.time());
    store.openRun(run, time);
    model.setSpeed(options.speed);
    if (!store.isMotionReduced()) store.play();
  };
  const onWord = (typed: string) => model.set({ options: { ...options, word: typed || null } });
  // With the full controls, the answers appear in the control bar instead of here.
  const question = options.controls !== 'full' && <StepQuestion player={player} onAnswered={focusNext} isAsked />;
  return layOut({
    className,
    isAsking: Boolean(step.question),
    scene: story.lesson && (
      <LessonScene player={player} view={view} word={word} onWord={onWord}>
        {question}
      </LessonScene>
    ),
    words: (
      <>
        <p className="why__sentence" lang={voice?.language}>
          <SentenceText sentence={sentence} target="_blank" />
          {step.question?.sentence && (
            <b>
              {' '}
              <SentenceText sentence={step.question.sentence} target="_blank" />
            </b>
          )}
        </p>
        {source && <p className="why__section">{source.text}</p>}
        {question}
      </>
    ),
    controls: options.controls === 'full' && (
      <div className="embed__controls">
        <ReaderControls
          hasShortcuts
          player={player}
          end={{ label: voice?.isForeign ? '↺' : texts.startAgain, go: () => player.goTo(0) }}
          autoplay={autoplay}
        >
          {options.allow.length > 0 && <TakeOverButton player={player} onClick={takeOver} />}
          <ReaderMenu player={player} autoplay={autoplay} items={() => partItems(player)} />
          <LectureButton />
          <FullPageLink />
        </ReaderControls>
      </div>
    ),
  });
}
