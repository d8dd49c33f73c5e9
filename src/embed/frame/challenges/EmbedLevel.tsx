import type { LevelPlayer } from '../../../activities/level/level-player';
import { useLevel } from '../../../activities/level/useLevel';
import { levelChallengeId } from '../../../content/levels/catalog';
import type { BeAServerLevel } from '../../../content/levels/level-types';
import { LEVELS } from '../../../content/levels/levels';
import { LEVEL_TEXTS, useTexts } from '../../../i18n';
import type { EmbedModel } from '../embed-model';
import { EmbedExercise } from './EmbedExercise';

interface LevelProps {
  readonly embed: EmbedModel;
  readonly level: BeAServerLevel;
  readonly player: LevelPlayer;
}

/** A level of "Be a server", with a button that loads the next level. */
export function EmbedLevel({ embed, level, player }: LevelProps) {
  const { pages } = useTexts();
  const words = useTexts(LEVEL_TEXTS);
  const next = LEVELS.at(LEVELS.indexOf(level) + 1);
  const end = next && {
    label: pages.nextExercise,
    go: () => void embed.loadChallenge(levelChallengeId(next.id), 1).catch(embed.fail),
  };
  return <EmbedExercise title={words.titles[level.id]} exercise={useLevel(level, player, end)} />;
}
