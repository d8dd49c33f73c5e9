import { useEffect, useState } from 'react';
import { runAddress } from '../../activities/challenge/run-address';
import { itemOfAction } from '../../activities/exercise/ExerciseFrame';
import { createLevelPlayer, type LevelPlayer } from '../../activities/level/level-player';
import { useLevel } from '../../activities/level/useLevel';
import { changeChallengeProgress, getChallengeProgress } from '../../activities/progress/challenge-record';
import { finishPlaythrough } from '../../activities/progress/saved-playthroughs';
import { useRulePath } from '../../activities/progress/useRulePath';
import { progressWithCompletedTask } from '../../content/challenges';
import { levelChallengeId } from '../../content/levels/catalog';
import type { BeAServerLevel } from '../../content/levels/level-types';
import { findLevel, LEVELS } from '../../content/levels/levels';
import { passedLevels } from '../../content/levels/passed-levels';
import { LEVEL_TEXTS, useTexts } from '../../i18n';
import type { Playthrough } from '../../steps/playthrough';
import { usePlayer } from '../../steps/usePlayer';
import { useAppStore } from '../../store';
import { linkTo, replaceUrl } from '../../store/address/url-writer';
import { levelAddress, practiceAddress, withSandboxOrigin } from '../../store/route';
import { usePageTitle } from '../../views/layout/document-hooks';
import { PageLayoutProvider, useMeasuredPageLayout } from '../../views/layout/layout-hooks';
import { ExercisePage } from '../activity/ExercisePage';
import { usePagePlaythrough } from '../activity/page-playthrough';

interface ServerPageProps {
  /** The level's ID, or null for the first level that the reader hasn't passed. */
  readonly id: string | null;
  readonly from: string | undefined;
}

/** "Be a server": the reader decides for S3, and the simulator plays the others. */
export function BeAServerPage({ id, from }: ServerPageProps) {
  const layout = useMeasuredPageLayout();
  const [open] = useState(() => LEVELS.find((level) => !passedLevels(getChallengeProgress()).has(level.id)));
  const level = findLevel(id ?? '') ?? (id === null ? open : undefined) ?? LEVELS[0];
  // Name the level in the URL, or a reload after passing it would open the next one.
  useEffect(() => {
    if (id === null) replaceUrl(levelAddress(level.id));
  }, [id, level]);
  return (
    <PageLayoutProvider value={layout}>
      <PlayedLevel key={level.id} level={level} from={from} isLost={id !== null && level.id !== id} />
    </PageLayoutProvider>
  );
}

interface LevelProps extends Pick<ServerPageProps, 'from'> {
  readonly level: BeAServerLevel;
  /** Whether the URL names an unknown level. */
  readonly isLost: boolean;
}

function PlayedLevel(props: LevelProps) {
  const store = useAppStore();
  const playthrough = usePagePlaythrough(`level/${props.level.id}`);
  const player = usePlayer(() => createLevelPlayer(store, props.level, playthrough));
  return player && <LevelPage {...props} player={player} playthrough={playthrough} />;
}

function LevelPage(props: LevelProps & { readonly player: LevelPlayer; readonly playthrough: Playthrough }) {
  const { level, from, isLost, player, playthrough } = props;
  const { pages } = useTexts();
  const words = useTexts(LEVEL_TEXTS);
  const path = useRulePath(`level/${level.id}`, from);
  const title = words.titles[level.id];
  usePageTitle(`${title} · ${words.title}`);
  const number = LEVELS.indexOf(level) + 1;
  const next = LEVELS.at(number);
  const list = practiceAddress({ kind: 'level' });
  const end = next ? linkTo(pages.nextExercise, levelAddress(next.id)) : linkTo(pages.backToList, list);
  const exercise = useLevel(level, player, path?.end ?? end);
  const { phase, due, consequence, run } = player.state();
  const link = due === null ? runAddress({ run, time: level.from }) : null;
  const challenge = levelChallengeId(level.id);
  // The level is passed at the last decision, even if the reader doesn't watch the rest of the run.
  useEffect(() => {
    if (link === null || consequence !== null) return;
    changeChallengeProgress((progress) => progressWithCompletedTask(progress, challenge, link));
    finishPlaythrough(playthrough);
  }, [link, consequence, challenge, playthrough]);
  const open =
    link === null || phase !== 'revealed'
      ? []
      : [itemOfAction(linkTo(words.open, withSandboxOrigin(link, { level: level.id })))];
  return (
    <ExercisePage
      page="server"
      title={title}
      list={path?.skip ?? { label: words.place(number, LEVELS.length), address: list }}
      place={{ challenge, variant: 1 }}
      exercise={{ ...exercise, items: [...exercise.items, ...open] }}
      fault={isLost ? words.lost : null}
    />
  );
}
