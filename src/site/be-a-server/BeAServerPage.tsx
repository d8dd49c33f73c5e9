import { useEffect, useState } from 'react';
import { runAddress } from '../../activities/challenge/run-address';
import { linkTo, menuItem } from '../../activities/exercise/ExerciseFrame';
import { createLevelPlayer, type LevelPlayer } from '../../activities/level/level-player';
import { useLevel } from '../../activities/level/useLevel';
import { changeChallengeProgress, getChallengeProgress } from '../../activities/progress/challenge-record';
import { progressWithCompletedTask } from '../../content/challenges';
import { levelChallengeId } from '../../content/levels/catalog';
import type { BeAServerLevel } from '../../content/levels/level-types';
import { findLevel, LEVELS } from '../../content/levels/levels';
import { passedLevels } from '../../content/levels/passed-levels';
import { LEVEL_TEXTS, useTexts } from '../../i18n';
import { usePlayer } from '../../steps/usePlayer';
import { useAppStore } from '../../store';
import { levelAddress, withSandboxOrigin } from '../../store/route';
import { usePageTitle } from '../../views/layout/document-hooks';
import { PageLayoutProvider, useMeasuredPageLayout } from '../../views/layout/layout-hooks';
import { ExercisePage } from '../activity/ExercisePage';

interface ServerPageProps {
  /** The level's ID, or null for the first level that the reader hasn't passed. */
  readonly id: string | null;
}

/** "Be a server": the reader decides for S3, and the simulator plays the others. */
export function BeAServerPage({ id }: ServerPageProps) {
  const layout = useMeasuredPageLayout();
  const [open] = useState(() => LEVELS.find((level) => !passedLevels(getChallengeProgress()).has(level.id)));
  const level = findLevel(id ?? '') ?? (id === null ? open : undefined) ?? LEVELS[0];
  return (
    <PageLayoutProvider value={layout}>
      <PlayedLevel key={level.id} level={level} isLost={id !== null && level.id !== id} />
    </PageLayoutProvider>
  );
}

interface LevelProps {
  readonly level: BeAServerLevel;
  /** Whether the URL names an unknown level. */
  readonly isLost: boolean;
}

function PlayedLevel(props: LevelProps) {
  const store = useAppStore();
  const player = usePlayer(() => createLevelPlayer(store, props.level));
  return player && <LevelPage {...props} player={player} />;
}

function LevelPage({ level, isLost, player }: LevelProps & { readonly player: LevelPlayer }) {
  const words = useTexts(LEVEL_TEXTS);
  const title = words.titles[level.id];
  usePageTitle(`${title} · ${words.title}`);
  const number = LEVELS.indexOf(level) + 1;
  const next = LEVELS.at(number);
  const end = next === undefined ? linkTo(words.all, '#levels') : linkTo(words.next, levelAddress(next.id));
  const exercise = useLevel(level, player, end);
  const { phase, consequence, run } = player.state();
  const link = phase === 'revealed' ? runAddress({ run, time: level.from }) : null;
  const challenge = levelChallengeId(level.id);
  // When the reader passes a level, save it along with a link to their run.
  useEffect(() => {
    if (link !== null && consequence === null)
      changeChallengeProgress((progress) => progressWithCompletedTask(progress, challenge, link));
  }, [link, consequence, challenge]);
  const open = link === null ? [] : [menuItem(linkTo(words.open, withSandboxOrigin(link, { level: level.id })))];
  return (
    <ExercisePage
      page="server"
      title={title}
      list={{ label: words.place(number, LEVELS.length), address: '#levels' }}
      place={{ challenge, variant: 1 }}
      exercise={{ ...exercise, items: [...exercise.items, ...open] }}
      fault={isLost ? words.lost : null}
    />
  );
}
