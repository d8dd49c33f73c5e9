import { useEffect } from 'react';
import { getChallengeProgressStore } from '../../activities/challenge/progress-store';
import { runAddress } from '../../activities/challenge/run-address';
import type { LevelPlayerState } from '../../activities/level/level-player';
import { NextExerciseLink } from '../../activities/progress/NextExerciseLink';
import { progressWithCompletedTask } from '../../content/challenges';
import { levelChallengeId } from '../../content/levels/catalogue';
import type { LevelId } from '../../content/levels/level-ids';
import type { BeAServerLevel } from '../../content/levels/level-types';
import { LEVEL_TEXTS, useTexts } from '../../i18n';
import { levelAddress, withSandboxOrigin } from '../../store/route';

export interface LevelEndActionsProps {
  readonly level: BeAServerLevel;
  readonly turn: LevelPlayerState;
  /** Null after the last one. */
  readonly next: LevelId | null;
  /** As an exercise of a tour, it leads on to the next of them. */
  readonly tour: string | undefined;
}

/** Links to the run in the sandbox and to the next level. Saves a passed level with the reader's run. */
export function LevelEndActions({ level, turn, next, tour }: LevelEndActionsProps) {
  const words = useTexts(LEVEL_TEXTS);
  const { consequence, stretch } = turn;
  const link = runAddress({ run: stretch.run, time: level.from });
  const isPassed = consequence === null;
  useEffect(() => {
    if (isPassed)
      getChallengeProgressStore().change((progress) =>
        progressWithCompletedTask(progress, levelChallengeId(level.id), link),
      );
  }, [isPassed, level, link]);
  return (
    <>
      <a className="button" href={withSandboxOrigin(link, { level: level.id })}>
        {words.open}
      </a>
      {isPassed && tour !== undefined ? <NextExerciseLink tour={tour} after={level.id} /> : null}
      {isPassed && tour === undefined ? (
        <a className="button button--primary" href={next === null ? '#levels' : levelAddress(next)}>
          {next === null ? words.all : words.next}
        </a>
      ) : null}
    </>
  );
}
