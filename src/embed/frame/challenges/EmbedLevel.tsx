import { useSyncExternalStore } from 'react';
import { LevelDecisionPanel } from '../../../activities/level/LevelDecisionPanel';
import { LevelTimeline } from '../../../activities/level/LevelTimeline';
import type { LevelPlayer } from '../../../activities/level/level-player';
import { levelView } from '../../../activities/level/level-view';
import { levelChallengeId } from '../../../content/levels/catalogue';
import type { BeAServerLevel as LevelData } from '../../../content/levels/level-types';
import { LEVELS } from '../../../content/levels/levels';
import { LEVEL_TEXTS, useTexts } from '../../../i18n';
import { Button } from '../../../ui';
import { LiveStage } from '../../../views/LiveStage';
import { ScreenReaderText } from '../../../views/screen-reader/ScreenReaderText';
import type { EmbedModel } from '../embed-state-types';
import { FullPageLink } from '../views/EmbedControlBar';
import { ChallengePictures } from './ChallengePictures';

interface LevelProps {
  readonly embed: EmbedModel;
  readonly level: LevelData;
  readonly player: LevelPlayer;
}

/** A level of "Be a server": the pictures, and the decision that the reader has to make. */
export function EmbedLevel({ embed, level, player }: LevelProps) {
  const { app } = useTexts();
  const words = useTexts(LEVEL_TEXTS);
  const turn = useSyncExternalStore(player.subscribe, player.turn);
  const next = LEVELS[LEVELS.indexOf(level) + 1];
  const stage = (
    <section className="embed__stage" aria-label={app.regions.stage}>
      <LiveStage view={levelView(level, turn.phase === 'over')} />
    </section>
  );
  return (
    <>
      <div className="embed__top">
        <ChallengePictures stage={stage} />
        <div className="embed__question">
          <div className="challenge">
            <LevelDecisionPanel
              level={level}
              turn={turn}
              player={player}
              head={
                <>
                  <p className="challenge__number">{words.titles[level.id]}</p>
                  {turn.made.length === 0 ? <p>{words.goals[level.id]}</p> : null}
                </>
              }
              after={
                next === undefined || turn.consequence !== null ? null : (
                  <Button
                    variant="primary"
                    onClick={() => embed.loadChallenge(levelChallengeId(next.id), 1).catch(embed.fail)}
                  >
                    {words.next}
                  </Button>
                )
              }
            />
          </div>
        </div>
      </div>
      {embed.state().options.controls === 'none' ? null : (
        <div className="embed__controls">
          <LevelTimeline level={level} turn={turn} player={player} compact />
          <FullPageLink />
        </div>
      )}
      <ScreenReaderText announces />
    </>
  );
}
