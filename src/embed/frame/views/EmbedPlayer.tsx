import { type CSSProperties, Suspense } from 'react';
import { BOARD_TEXTS, EMBED_TEXTS, PUZZLE_TEXTS, STEP_QUESTION_TEXTS, TOUR_TEXTS, useTexts } from '../../../i18n';
import { useNarratedStep } from '../../../steps/usePlayer';
import { useAppState, useLatestViolation } from '../../../store';
import { lazyComponent } from '../../../store/loading/lazy-component';
import { announceChangesRef } from '../../../ui/announcer';
import { BudgetNote } from '../../../views/BudgetNote';
import { DisabledRulesNote } from '../../../views/DisabledRulesNote';
import { LiveStage } from '../../../views/LiveStage';
import { useDocumentSettings } from '../../../views/layout/document-hooks';
import { LazyExplanationPane, LazyHeadline } from '../../../views/why/LazyExplanationPane';
import { isUnnamedCluster } from '../content/load-content';
import { suggestParameterName } from '../content/misspelt-parameters';
import { useEmbedModel, useEmbedState } from '../embed-context';
import { ActionButtons, hasActionButtons } from './ActionButtons';
import { InteractiveEmbedCluster } from './EmbedCluster';
import { EmbedControlBar } from './EmbedControlBar';
import { EmbedErrorBoundary } from './EmbedErrorBoundary';
import type { StoryParts } from './EmbedStory';
import { EmbedViews } from './EmbedViews';
import { logsOnStageHeight, separateViews, useViewArrangement } from './view-layout';

const ScreenReaderText = lazyComponent(
  async () => (await import('../../../views/screen-reader/ScreenReaderText')).ScreenReaderText,
);
export const LazyEmbedStory = lazyComponent(
  async (language) =>
    (await Promise.all([import('./EmbedStory'), TOUR_TEXTS.load(language), STEP_QUESTION_TEXTS.load(language)]))[0]
      .EmbedStory,
);
const BookmarkCaption = lazyComponent(async () => (await import('./EmbedBookmarkCaption')).EmbedBookmarkCaption);
const Broken = lazyComponent(async () => (await import('./EmbedViolationBanner')).EmbedViolationBanner);
const Challenge = lazyComponent(
  async () => (await import('../challenges/EmbedChallenge')).EmbedChallenge,
  ({ fallback, children }) => children ?? fallback,
);
const Exercise = lazyComponent(
  async () => (await import('../challenges/EmbedCodeExercise')).EmbedCodeExercise,
  ({ fallback, children }) => children ?? fallback,
);

const Puzzle = lazyComponent(
  async (language) =>
    (
      await Promise.all([import('../challenges/EmbedPuzzle'), BOARD_TEXTS.load(language), PUZZLE_TEXTS.load(language)])
    )[0].EmbedPuzzle,
);

/** The whole embed: a story, an exercise, or a run to play. */
export function EmbedPlayer() {
  const { language, protocolOverrides } = useTexts();
  const texts = useTexts(EMBED_TEXTS);
  const scale = useAppState((state) => state.settings.scale);
  const embed = useEmbedModel();
  const challenge = useEmbedState((state) => state.content.challenge);
  const exercisePlayer = useEmbedState((state) => state.exercisePlayer);
  const story = useEmbedState((state) => state.content.story);
  const player = useEmbedState((state) => state.player);
  useDocumentSettings(language, story?.title || (protocolOverrides?.name ?? texts.title), scale);
  if (story && player)
    return <LazyEmbedStory story={story} player={player} layOut={(parts) => <RunView scale={scale} {...parts} />} />;
  if (challenge === null) return <RunView scale={scale} />;
  if ('puzzle' in challenge)
    return <Puzzle key={challenge.id + challenge.puzzle.run} embed={embed} challenge={challenge} />;
  const fallback = <PausedCluster />;
  return (
    <EmbedErrorBoundary>
      <Suspense fallback={fallback}>
        {'exercise' in challenge ? (
          <Exercise key={challenge.id} embed={embed} challenge={challenge} fallback={fallback} />
        ) : exercisePlayer === null ? (
          fallback
        ) : (
          <Challenge embed={embed} challenge={challenge} exercisePlayer={exercisePlayer} fallback={fallback} />
        )}
      </Suspense>
    </EmbedErrorBoundary>
  );
}

/** The height that a lesson requests from the host page, in pixels. */
const LESSON_HEIGHT = 580;

/** The cluster with its caption, the other views, and the controls. */
function RunView({ scale, className = '', ...story }: StoryParts & { readonly scale: number }) {
  const { views: chosen, controls, narration } = useEmbedState((state) => state.options);
  const isFreePlay = useEmbedState(({ options, content }) => isUnnamedCluster(options, content));
  const views = separateViews(chosen);
  const servers = useAppState((state) => state.session.run.config.servers);
  const hasActions = useEmbedState(({ options }) => hasActionButtons(options)) && !story.controls;
  const fold = useViewArrangement(chosen, servers, scale, controls !== 'none', hasActions);
  const folded = fold !== null;
  const hasWhy = views.includes('why') && !folded;
  const isSilent = narration === 'off' && !hasWhy && !story.isAsking;
  const turned = folded && fold.turned;
  const hasStage = views.includes('cluster') && !turned;
  const others = views.filter((view) => (view !== 'cluster' || turned) && (view !== 'why' || folded));
  const scene = views.join() === 'cluster' && !isSilent ? story.scene : undefined;
  const form = folded
    ? ` embed--folded${fold.narrow ? ' embed--narrow' : ''}${turned ? ' embed--turned' : ''}`
    : hasWhy
      ? ' embed--why'
      : '';
  return (
    <main
      className={`embed embed--${controls}${form}${isSilent ? ' embed--silent' : ''}${isFreePlay ? ' embed--free' : ''} ${className}`}
      data-wanted={scene ? LESSON_HEIGHT : fold?.wanted}
      data-logs={logsOnStageHeight(chosen, servers)}
      style={folded ? ({ '--below': `${fold.below}px` } as CSSProperties) : undefined}
    >
      {scene ? (
        <>
          <Faults />
          {scene}
        </>
      ) : hasStage || hasWhy || turned ? (
        <div className="embed__top">
          {hasStage ? <InteractiveEmbedCluster /> : null}
          <Caption brief={!hasWhy} isSilent={isSilent} words={story.words} />
        </div>
      ) : story.words && !isSilent ? (
        <Caption brief isSilent={false} words={story.words} />
      ) : (
        <Faults />
      )}
      {others.length === 0 ? null : <EmbedViews views={others} folded={folded} />}
      {hasActions && <ActionButtons />}
      {story.controls || <EmbedControlBar />}
      {story.wayBack}
      <ScreenReaderText announces={isSilent || !(story.words || hasStage || hasWhy || turned)} />
    </main>
  );
}

/** Stands in for an exercise until its question is loaded. */
function PausedCluster() {
  const player = useEmbedState((state) => state.exercisePlayer);
  return (
    <main className="embed embed--asked">
      <section className="embed__stage">
        <LiveStage player={player?.state().steps} />
      </section>
    </main>
  );
}

/** Lists any problems with the embed's URL, anything that failed to load, and a run that can't go on. */
function Faults() {
  const texts = useTexts(EMBED_TEXTS);
  const { content, missing, misspelt } = useEmbedState((state) => state);
  const faults = [
    content.fault && texts.faults[content.fault],
    ...misspelt.map((name) => texts.misspelt(name, suggestParameterName(name) ?? '')),
    missing && texts.missing,
  ];
  return (
    <>
      {faults.map(
        (fault) =>
          fault && (
            <p key={fault} className="embed__fault">
              {fault}
            </p>
          ),
      )}
      <BudgetNote className="embed__fault" />
    </>
  );
}

/**
 * The current caption, which comes from the story or a bookmark, or explains what just happened. With `isSilent`, it
 * shows only warnings.
 */
function Caption({ brief, isSilent, words }: StoryParts & { readonly brief: boolean; readonly isSilent: boolean }) {
  const texts = useTexts(EMBED_TEXTS);
  const { content, player, playing } = useEmbedState((state) => state);
  useAppState(({ session }) => session.run);
  const broken = useLatestViolation();
  const bookmarks = useEmbedModel().isUntouched() && content.story === null ? player : null;
  const step = useNarratedStep(player);
  const voice = step?.voice;
  // An embed that started playing by itself must not talk over the page around it.
  const isQuiet = playing && !words && !navigator.userActivation?.hasBeenActive;
  const explanation = brief ? <LazyHeadline /> : <LazyExplanationPane />;
  return (
    <section className="embed__text" aria-label={texts.narration} ref={isQuiet ? undefined : announceChangesRef}>
      <Faults />
      <DisabledRulesNote className="embed__fault" step={step} />
      {(!words || isSilent) && !voice?.isForeign && broken !== null ? <Broken violation={broken} /> : null}
      {isSilent ? null : words ? (
        words
      ) : bookmarks !== null ? (
        <BookmarkCaption player={bookmarks} otherwise={explanation} />
      ) : (
        explanation
      )}
    </section>
  );
}
