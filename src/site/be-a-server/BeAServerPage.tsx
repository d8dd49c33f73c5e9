import '../../activities/chapter/chapter.css';
import '../../activities/challenge/challenges.css';
import '../../activities/challenge/verdict.css';
import { useState, useSyncExternalStore } from 'react';
import { getChallengeProgressStore } from '../../activities/challenge/progress-store';
import { LevelDecisionPanel } from '../../activities/level/LevelDecisionPanel';
import { LevelTimeline } from '../../activities/level/LevelTimeline';
import { createLevelPlayer, type LevelPlayer } from '../../activities/level/level-player';
import { levelView } from '../../activities/level/level-view';
import { levelChallengeId } from '../../content/levels/catalogue';
import type { BeAServerLevel } from '../../content/levels/level-types';
import { findLevel, LEVELS } from '../../content/levels/levels';
import { passedLevels } from '../../content/levels/passed-levels';
import { LEVEL_TEXTS, useTexts } from '../../i18n';
import { usePlayer } from '../../steps/usePlayer';
import { useAppStore } from '../../store';
import { LiveStage, type LiveStageProps } from '../../views/LiveStage';
import { usePageTitle } from '../../views/layout/document-hooks';
import {
  layoutClassNames,
  PageLayoutProvider,
  useMeasuredPageLayout,
  usePageLayout,
} from '../../views/layout/layout-hooks';
import { ScreenReaderText } from '../../views/screen-reader/ScreenReaderText';
import { ActivityLayout } from '../activity/ActivityLayout';
import { AddQuestionToLecture } from '../activity/AddQuestionToLecture';
import { BackToPathLink } from '../activity/challenge-parts';
import { BackToListLink } from '../shell/BackToListLink';
import { LevelEndActions } from './LevelEndActions';

interface ServerPageProps {
  /** Null: the first one that is not passed. */
  readonly id: string | null;
  /** The tour among whose exercises it was opened. */
  readonly tour?: string | undefined;
}

/** "Be a server": the reader decides for S3, and the simulator plays the others. */
export function BeAServerPage({ id, tour }: ServerPageProps) {
  const layout = useMeasuredPageLayout();
  const [open] = useState(() =>
    LEVELS.find((level) => !passedLevels(getChallengeProgressStore().getState()).has(level.id)),
  );
  const level = findLevel(id ?? '') ?? (id === null ? open : undefined) ?? LEVELS[0];
  return (
    <PageLayoutProvider value={layout}>
      <PlayedLevel
        key={level.id}
        className={layoutClassNames(layout, 'learn')}
        level={level}
        tour={tour}
        isLost={id !== null && level.id !== id}
      />
    </PageLayoutProvider>
  );
}

interface LevelProps extends Pick<ServerPageProps, 'tour'> {
  readonly className: string;
  readonly level: BeAServerLevel;
  /** The address names no level. */
  readonly isLost: boolean;
}

/** The speed that the reader chose, for the next level; null: automatic. Challenges set their own in the same store. */
let pace: number | null = null;

function PlayedLevel(props: LevelProps) {
  const store = useAppStore();
  const { level } = props;
  const player = usePlayer(() => {
    if (pace === null) store.setAuto(true);
    else store.setRate(pace);
    const created = createLevelPlayer(store, level);
    const dispose = () => {
      const { auto, rate } = store.getState().playback;
      pace = auto ? null : rate;
      created.dispose();
    };
    return { ...created, dispose };
  });
  return player === null ? null : <LevelPage {...props} player={player} />;
}

function LevelPage({ className, level, isLost, tour, player }: LevelProps & { readonly player: LevelPlayer }) {
  const words = useTexts(LEVEL_TEXTS);
  const turn = useSyncExternalStore(player.subscribe, player.turn);
  const title = words.titles[level.id];
  const narrow = usePageLayout().form === 'narrow';
  usePageTitle(`${title} · ${words.title}`);
  const number = LEVELS.indexOf(level);
  const isOver = turn.phase === 'over';
  const question = (
    <LevelDecisionPanel
      level={level}
      turn={turn}
      player={player}
      head={
        <>
          <p className="challenge__number">
            {tour !== undefined ? (
              <BackToPathLink />
            ) : (
              <BackToListLink href="#levels">
                <span className="unseen">{words.all}: </span>
                {words.title}
              </BackToListLink>
            )}
            <span>{words.place(number + 1, LEVELS.length)}</span>
          </p>
          {isLost ? <p role="status">{words.lost}</p> : null}
        </>
      }
      after={<LevelEndActions level={level} turn={turn} tour={tour} next={LEVELS[number + 1]?.id ?? null} />}
      foot={<AddQuestionToLecture challenge={levelChallengeId(level.id)} variant={1} />}
    />
  );
  return (
    <ActivityLayout
      className={`${className} challenge server server--${turn.phase} learn--logs`}
      page="server"
      title={title}
      question={narrow ? null : question}
      pictures={
        <>
          <YourStage view={levelView(level, isOver)} />
          {narrow ? question : null}
        </>
      }
      line={<LevelTimeline level={level} turn={turn} player={player} compact={narrow || tour !== undefined} />}
    >
      <ScreenReaderText announces />
    </ActivityLayout>
  );
}

function YourStage({ view }: Pick<LiveStageProps, 'view'>) {
  const { app } = useTexts();
  return (
    <section className="story__stage challenge__stage" aria-label={app.regions.stage}>
      <LiveStage view={view} />
    </section>
  );
}
