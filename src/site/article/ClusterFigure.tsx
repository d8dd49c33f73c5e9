import { useCallback, useEffect, useRef, useState, useSyncExternalStore } from 'react';
import { compileLesson } from '../../engine/scenario-text';
import { playerOf } from '../../figure/FigureView';
import { stepsOfFigure } from '../../figure/figure-content';
import type { FigurePlayer } from '../../figure/figure-player';
import { LiveControls } from '../../figure/LiveControls';
import { threeSites } from '../../figure/live-cluster';
import { playWhileVisible } from '../../figure/useHostPage';
import type { Language } from '../../i18n';
import { figureTextsIn, type ScenarioFigureTexts } from '../../i18n/figure-texts';
import { StageDescription } from '../../picture/stage/StageDescription';
import type { StageSelectionTarget } from '../../picture/stage/scene/decision-to-show';
import { ArticleStage } from './ArticleStage';
import type { ArticleFigureProps } from './figure-props';

/** Leaves room for the title and the buttons on a phone's first screen. */
const HEIGHT = 320;

/** The cluster starts with a leader and a committed write, so that there's something to break right away. */
function startCluster({ errors, stage }: ScenarioFigureTexts, hasSites: boolean): FigurePlayer {
  const lesson = compileLesson(
    `${hasSites ? threeSites(stage.sites.examples) : 'servers 5'}\nfigure live\nhide keys\nhide indexes\nelect S1\nwrite x←${stage.moves.words[0]}\nS1 sends heartbeats`,
  );
  if (!lesson.ok) throw new Error(errors.error(lesson.error));
  return playerOf(stepsOfFigure(lesson.value));
}

/** A live cluster. Its first frame is prerendered, so nothing jumps when it starts. */
export function ClusterFigure({
  caption,
  language,
  hasSites = false,
}: ArticleFigureProps & { readonly hasSites?: boolean }) {
  const texts = figureTextsIn(language);
  const box = useRef<HTMLDivElement>(null);
  const [player] = useState(() => startCluster(texts, hasSites));
  useSyncExternalStore(player.subscribe, player.state, player.state);
  useEffect(() => playWhileVisible(player, box.current!), [player]);
  return (
    <>
      <div className="article__cluster" ref={box}>
        <ClusterStage player={player} language={language} />
        <LiveControls player={player} texts={texts} />
      </div>
      <figcaption className={hasSites ? undefined : 'article__fallback'}>{caption}</figcaption>
    </>
  );
}

function ClusterStage({ player, language }: { readonly player: FigurePlayer; readonly language: Language }) {
  const picture = useSyncExternalStore(player.subscribe, player.picture, player.picture);
  const [still] = useState(picture);
  const onSelect = useCallback(
    (target: StageSelectionTarget | null) => target?.type === 'server' && player.crashOrRestart(target.id),
    [player],
  );
  const { stage, description } = figureTextsIn(language);
  // In the static picture, servers aren't buttons, because they would do nothing without JavaScript. It has alt text.
  const isLive = picture !== still;
  return (
    <>
      <ArticleStage
        still={still}
        moving={picture}
        height={HEIGHT}
        language={language}
        onSelect={isLive ? onSelect : undefined}
      />
      {isLive && (
        <StageDescription
          {...picture}
          texts={stage}
          isPlaying={player.state().isLooping}
          heading={description}
          isInFigure
        />
      )}
    </>
  );
}
