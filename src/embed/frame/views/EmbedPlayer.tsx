import { type CSSProperties, type ReactNode, Suspense } from 'react';
import { EMBED_TEXTS, useTexts } from '../../../i18n';
import { useDocumentSettings } from '../../../player/layout/document-hooks';
import { lazyComponent } from '../../../player/loading/lazy-component';
import { useAppState, useLatestViolation } from '../../../player/store';
import { DisabledRulesNote } from '../../../player/views/DisabledRulesNote';
import { LiveStage } from '../../../player/views/LiveStage';
import { LazyExplanationPane } from '../../../player/views/why/LazyExplanationPane';
import type { EmbedChallengeProps } from '../challenges/EmbedChallenge';
import type { EmbedCodeExerciseProps } from '../challenges/EmbedCodeExercise';
import type { EmbedChapterContent } from '../embed-content-types';
import { useEmbedModel, useEmbedState } from '../embed-context';
import { suggestParameterName } from '../misspelt-parameters';
import type { EmbedBookmarkCaptionProps } from './EmbedBookmarkCaption';
import type { EmbedChapterCaptionProps } from './EmbedChapterCaption';
import { InteractiveEmbedCluster } from './EmbedCluster';
import { EmbedControlBar } from './EmbedControlBar';
import { EmbedErrorBoundary } from './EmbedErrorBoundary';
import { EmbedViews } from './EmbedViews';
import type { EmbedViolationBannerProps } from './EmbedViolationBanner';
import { logsOnStageHeight, separateViews, useViewArrangement } from './view-layout';

const ScreenReaderText = lazyComponent(
  async () => (await import('../../../player/screen-reader/ScreenReaderText')).ScreenReaderText,
);
const LectureButton = lazyComponent(async () => (await import('./LectureButton')).LectureButton);
const StoryCaption = lazyComponent<EmbedChapterCaptionProps>(
  async () => (await import('./EmbedChapterCaption')).EmbedChapterCaption,
);
const BookmarkCaption = lazyComponent<EmbedBookmarkCaptionProps>(
  async () => (await import('./EmbedBookmarkCaption')).EmbedBookmarkCaption,
);
const Broken = lazyComponent<EmbedViolationBannerProps>(
  async () => (await import('./EmbedViolationBanner')).EmbedViolationBanner,
);
const Challenge = lazyComponent<EmbedChallengeProps>(
  async () => (await import('../challenges/EmbedChallenge')).EmbedChallenge,
  ({ fallback, children }) => children ?? fallback,
);
const Exercise = lazyComponent<EmbedCodeExerciseProps>(
  async () => (await import('../challenges/EmbedCodeExercise')).EmbedCodeExercise,
  ({ fallback, children }) => children ?? fallback,
);

/** The whole embed: a challenge, or a run to play. */
export function EmbedPlayer() {
  const { language, protocolOverrides } = useTexts();
  const texts = useTexts(EMBED_TEXTS);
  const scale = useAppState((state) => state.settings.scale);
  useDocumentSettings(language, protocolOverrides?.name ?? texts.title, scale);
  const embed = useEmbedModel();
  const challenge = useEmbedState((state) => state.content.challenge);
  const exercisePlayer = useEmbedState((state) => state.exercisePlayer);
  const { controls } = useEmbedState((state) => state.options);
  if (challenge === null) return <RunView scale={scale} />;
  return (
    <ChallengeView controls={controls}>
      {(fallback) =>
        'exercise' in challenge ? (
          <Exercise key={challenge.id} embed={embed} challenge={challenge} fallback={fallback} />
        ) : exercisePlayer === null ? (
          fallback
        ) : (
          <Challenge embed={embed} challenge={challenge} exercisePlayer={exercisePlayer} fallback={fallback} />
        )
      }
    </ChallengeView>
  );
}

/** The cluster with its caption, the other views, and the controls. */
function RunView({ scale }: { readonly scale: number }) {
  const { views: chosen, controls, narration } = useEmbedState((state) => state.options);
  const views = separateViews(chosen);
  const servers = useAppState((state) => state.session.run.config.servers);
  const fold = useViewArrangement(chosen, servers, scale, controls !== 'none');
  const folded = fold !== null;
  const hasWhy = views.includes('why') && !folded;
  const isSilent = narration === 'off' && !hasWhy;
  const turned = folded && fold.turned;
  const hasStage = views.includes('cluster') && !turned;
  const others = views.filter((view) => (view !== 'cluster' || turned) && (view !== 'why' || folded));
  const form = folded
    ? ` embed--folded${fold.narrow ? ' embed--narrow' : ''}${turned ? ' embed--turned' : ''}`
    : hasWhy
      ? ' embed--why'
      : '';
  return (
    <main
      className={`embed embed--${controls}${form}${isSilent ? ' embed--silent' : ''}`}
      data-wanted={fold?.wanted}
      data-logs={logsOnStageHeight(chosen, servers)}
      style={folded ? ({ '--below': `${fold.below}px` } as CSSProperties) : undefined}
    >
      {hasStage || hasWhy || turned ? (
        <div className="embed__top">
          {hasStage ? <InteractiveEmbedCluster /> : null}
          <Caption brief={!hasWhy} isSilent={isSilent} />
        </div>
      ) : null}
      {others.length === 0 ? null : <EmbedViews views={others} folded={folded} />}
      <EmbedControlBar />
      <LectureButton />
      <ScreenReaderText announces={useStory() === null || isSilent} />
    </main>
  );
}

interface ChallengeViewProps {
  readonly controls: string;
  readonly children: (still: ReactNode) => ReactNode;
}

/** A challenge. Shows the paused cluster until the question is loaded. */
function ChallengeView({ controls, children }: ChallengeViewProps) {
  const fallback = (
    <>
      <div className="embed__top">
        <section className="embed__stage">
          <LiveStage view={{ isQuestion: true }} />
        </section>
      </div>
      <div className="embed__controls" />
    </>
  );
  return (
    <main className={`embed embed--asked embed--${controls}`}>
      <EmbedErrorBoundary>
        <Suspense fallback={fallback}>{children(fallback)}</Suspense>
      </EmbedErrorBoundary>
      <LectureButton />
    </main>
  );
}

/** The chapter being played. Null if there is none or the reader has changed the run. */
function useStory(): EmbedChapterContent | null {
  const model = useEmbedModel();
  const story = useEmbedState(({ content }) => content.story);
  useAppState(({ session }) => session.run);
  return model.isUntouched() ? story : null;
}

/** The caption at this instant: the chapter's, or what just happened and why. A silent one only warns. */
function Caption({ brief, isSilent }: { readonly brief: boolean; readonly isSilent: boolean }) {
  const texts = useTexts(EMBED_TEXTS);
  const { content, player, missing, misspelt } = useEmbedState((state) => state);
  const playing = useAppState(({ playback }) => playback.playing);
  const story = useStory();
  const broken = useLatestViolation();
  const bookmarks = useEmbedModel().isUntouched() && story === null ? player : null;
  const explanation = <LazyExplanationPane brief={brief} namesSituation />;
  return (
    // Not a live region: during playback it changes all the time. Important events are announced separately.
    <section
      className="embed__text"
      aria-label={texts.narration}
      aria-live={playing && story === null ? 'off' : 'polite'}
    >
      {content.fault === null ? null : <p className="embed__fault">{texts.faults[content.fault]}</p>}
      {misspelt.map((name) => (
        <p key={name} className="embed__fault">
          {texts.misspelt(name, suggestParameterName(name) ?? '')}
        </p>
      ))}
      {missing ? <p className="embed__fault">{texts.missing}</p> : null}
      <DisabledRulesNote className="embed__fault" />
      {(story === null || isSilent) && broken !== null ? <Broken violation={broken} /> : null}
      {isSilent ? null : story !== null ? (
        <StoryCaption story={story} />
      ) : bookmarks !== null ? (
        <BookmarkCaption player={bookmarks} otherwise={explanation} />
      ) : (
        explanation
      )}
    </section>
  );
}
