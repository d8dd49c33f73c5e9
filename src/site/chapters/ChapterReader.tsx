import { useCallback, useMemo, useState } from 'react';
import { type ChapterCaptions, fillCaptionPlaceholders, tryItTextAtCue, useTexts } from '../../i18n';
import {
  CHAPTERS,
  type Chapter,
  type CuePosition,
  captionValuesAt,
  clusterAtCue,
  type SideBySideRun,
  sideBySideRunsOfAct,
  tryItValuesAt,
} from '../../lessons/chapters';
import { ChapterTimeline } from '../../player/chapter/ChapterTimeline';
import { unintroducedSymbolsAt } from '../../player/chapter/chapter-picture';
import { LazyProtocolComparison, LazyProtocolComparisonResults } from '../../player/chapter/lazy-pictures';
import { usePageTitle } from '../../player/layout/document-hooks';
import { useFooterHeightCssVariable, usePageLayout } from '../../player/layout/layout-hooks';
import { LoadBoundary } from '../../player/loading/LoadBoundary';
import { LazyNextStepLink } from '../../player/progress/LazyNextStepLink';
import { isLastChapterStep, loadReadingProgress } from '../../player/progress/reading-progress';
import { RaftGroupChooser } from '../../player/raft/RaftGroupChooser';
import { useRaftGroups } from '../../player/raft/useRaftGroups';
import { challengeAddress } from '../../player/route';
import { ScreenReaderText } from '../../player/screen-reader/ScreenReaderText';
import { type StepPlayer, toldStepIndex } from '../../player/steps/step-player';
import { hasLecture } from '../../player/store/stored-keys';
import { PaperCitation } from '../../player/summary/PaperCitation';
import { endsCore } from '../../player/texts/syllabus';
import { LiveStage } from '../../player/views/LiveStage';
import { PageHeader } from '../shell/PageHeader';
import { ChapterControls } from './ChapterControls';
import { ChapterMenu } from './ChapterMenu';
import { ChapterNarration, type CueTexts, TryItSuggestion } from './ChapterNarration';
import { ChapterPrediction } from './ChapterPrediction';
import { ChapterShortcuts } from './ChapterShortcuts';
import { listenToSwipes, useChapterKeys } from './chapter-keys-and-swipes';
import {
  type ChapterReaderProps,
  type PlayedChapterProps,
  usePlayedChapter,
  usePositionInAddress,
  useStoryActions,
} from './chapter-reading';
import { OpenAsLectureLink } from './OpenAsLectureLink';

export { preloadFirstChapterPicture } from '../../player/chapter/lazy-pictures';

import { ChapterFigures } from '../../player/chapter/ChapterFigures';

/** A chapter: the run at a cue, its caption, and the navigation. */
export function ChapterReader(props: ChapterReaderProps) {
  const played = usePlayedChapter(props);
  return played && <PlayedChapter {...props} {...played} />;
}

function PlayedChapter({ className, chapter, captions, contents, positions, wanted, player }: PlayedChapterProps) {
  const texts = useTexts();
  const { form, width, height } = usePageLayout();
  const foot = useFooterHeightCssVariable();
  const [lost] = useState(wanted < 0);
  // Who looks up a step of a finished chapter wants to go back to where they were.
  const [isLookingUp] = useState(
    () =>
      wanted > 0 &&
      wanted + 1 < positions.length &&
      isLastChapterStep(chapter.id, loadReadingProgress().places[chapter.id]),
  );
  const state = usePositionInAddress(chapter, player, wanted);
  const { title } = contents[chapter.id];
  const position = positions[state.index];
  const saidAt = positions[toldStepIndex(state)];
  const cueTexts = useCueTexts(chapter, positions, saidAt, captions);
  const keys = useStoryActions(chapter, captions.words, player, position, positions);
  useChapterKeys(keys);
  usePageTitle(texts.pages.titles.story(title));
  const swipes = useCallback((story: HTMLElement) => listenToSwipes(story, keys), [keys]);
  const narrow = form === 'narrow';
  // There a question in the footer would cover the servers.
  const isLandscape = width > height;
  const isTogether = chapter.acts[position.act].sideBySide !== undefined;
  const isTable = position.cue.figure !== undefined && position.cue.figure.type !== 'diagram';
  // On phones, high pictures would push the sentence out of sight.
  const isSaidFirst = isTable || isTogether;
  const knowsRoles = !unintroducedSymbolsAt(chapter, saidAt.index).includes('role');
  const challenge = state.index + 1 < positions.length ? null : challengeOf(chapter);
  const isCoreRead = endsCore(chapter.id) && saidAt.index + 1 === positions.length;
  const next = isCoreRead ? texts.pages.summary : (captions.cues[saidAt.cue.id].next ?? null);
  const lecture = `#lecture=${chapter.id}&cue=${position.cue.id}`;
  // No suggestion to take over until the chapter has introduced roles.
  const offer = !knowsRoles ? null : (
    <TryItSuggestion
      tryIt={cueTexts.tryIt}
      onTakeOver={isTogether || narrow ? null : () => keys.takeOver()}
      challenge={challenge}
    />
  );
  const prediction = <ChapterPrediction {...{ chapter, positions, captions, player }} />;
  const wayBack = isLookingUp ? <LazyNextStepLink className="button narration__way-back" /> : null;
  const narration = (
    <ChapterNarration chapter={chapter} contents={contents} cueTexts={cueTexts} lost={lost}>
      {narrow ? (
        <>
          {isLandscape ? prediction : null}
          {wayBack}
        </>
      ) : (
        <>
          <ChapterControls
            index={saidAt.index}
            count={positions.length}
            keys={keys}
            label={next}
            onAgain={player.again}
          />
          {prediction}
          {wayBack}
          {offer}
          {width >= 1600 && height >= 840 && hasLecture() ? (
            <LoadBoundary>
              <OpenAsLectureLink address={lecture} />
            </LoadBoundary>
          ) : null}
        </>
      )}
    </ChapterNarration>
  );
  return (
    <div
      className={`${className} learn--story learn--chapter${isTogether ? ' learn--several' : ''}${knowsRoles ? '' : ' is-beginning'}`}
    >
      <PageHeader page="story" content="narration" title={<ChapterMenu id={chapter.id} contents={contents} />} />
      <main className="story" ref={swipes}>
        {narrow ? null : narration}
        <div className="story__pictures">
          {isSaidFirst && narrow ? narration : null}
          <Picture
            chapter={chapter}
            positions={positions}
            position={position}
            captions={captions}
            player={player}
            onOpen={keys.takeOver}
          />
          {!isSaidFirst && narrow ? narration : null}
          {narrow ? offer : null}
        </div>
      </main>
      <footer ref={foot} className="story__foot">
        {narrow && !isLandscape ? prediction : null}
        <ChapterTimeline
          chapter={chapter}
          positions={positions}
          index={state.index}
          parts={captions.parts}
          compact={narrow}
          onGo={player.goTo}
        />
        {narrow ? (
          <ChapterControls
            index={saidAt.index}
            count={positions.length}
            keys={keys}
            label={next}
            onAgain={player.again}
            narrow
          />
        ) : null}
      </footer>
      <ScreenReaderText announces={false} />
      <ChapterShortcuts lecture={lecture} />
    </div>
  );
}

/** The address of the chapter's challenge, or null. */
function challengeOf({ id }: Chapter): string | null {
  const challenge = CHAPTERS.find((entry) => entry.id === id)?.challenge;
  return challenge === undefined ? null : challengeAddress({ challenge, variant: 1 });
}

/** The texts of a cue, filled in with the state of the cluster. */
function useCueTexts(
  chapter: Chapter,
  positions: readonly CuePosition[],
  position: CuePosition,
  captions: ChapterCaptions,
): CueTexts {
  const { common, citation } = useTexts();
  return useMemo(() => {
    const tryIt = tryItTextAtCue(captions, position.cue.id, position.index + 1 === positions.length);
    const facts = captionValuesAt(position.cue, clusterAtCue(chapter, position));
    const { say, predict } = captions.cues[position.cue.id];
    return {
      caption: fillCaptionPlaceholders(say, facts, common),
      asked: predict === undefined ? null : fillCaptionPlaceholders(predict.question, facts, common),
      tryIt: tryIt && fillCaptionPlaceholders(tryIt, tryItValuesAt(chapter, positions, position), common),
      citation: (
        <PaperCitation section={position.cue.section}>{common.capital(citation(position.cue.section))}</PaperCitation>
      ),
      details: position.cue.question === undefined ? null : `#question=${position.cue.question}`,
    };
  }, [chapter, positions, position, captions, common, citation]);
}

interface PictureProps {
  readonly chapter: Chapter;
  readonly positions: readonly CuePosition[];
  readonly position: CuePosition;
  readonly captions: ChapterCaptions;
  readonly player: StepPlayer;
  readonly onOpen: (run: SideBySideRun) => void;
}

/** The cluster at the cue, or the figure that replaces it. */
function Picture({ chapter, positions, position, captions, player, onOpen }: PictureProps) {
  const { figure } = position.cue;
  if (chapter.acts[position.act].sideBySide !== undefined) {
    return figure?.type === 'verdicts' ? (
      <LazyProtocolComparisonResults {...{ chapter, positions, captions, onOpen }} />
    ) : (
      <LazyProtocolComparison
        runs={sideBySideRunsOfAct(chapter.acts[position.act])}
        each={captions.each?.[position.cue.id] ?? {}}
        onOpen={onOpen}
      />
    );
  }
  if (figure === undefined || figure.type === 'verdicts' || captions.figures === undefined)
    return <ChapterStage player={player} words={chapter.words ? captions.words : undefined} />;
  return <ChapterFigures figure={figure} words={captions.figures} />;
}

function ChapterStage({ player, words }: { readonly player: StepPlayer; readonly words: ChapterCaptions['words'] }) {
  const texts = useTexts();
  const groups = useRaftGroups();
  return (
    <section className={`story__stage${groups.length === 0 ? '' : ' has-groups'}`} aria-label={texts.app.regions.stage}>
      <RaftGroupChooser groups={groups} />
      <LiveStage player={player} view={{ words }} />
    </section>
  );
}
