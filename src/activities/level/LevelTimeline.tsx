import { useMemo } from 'react';
import type { BeAServerLevel } from '../../content/levels/level-types';
import { ChallengeTimeline } from '../challenge/ChallengeTimeline';
import type { LevelPlayer, LevelPlayerState } from './level-player';

interface LineProps {
  readonly level: BeAServerLevel;
  readonly turn: LevelPlayerState;
  readonly player: LevelPlayer;
  readonly compact: boolean;
}

/** The timeline up to where the run has been played. */
export function LevelTimeline({ level, turn, player, compact }: LineProps) {
  const { phase, stretch } = turn;
  const { run, until } = stretch;
  const { from } = level;
  const situation = useMemo(
    () => ({ run, instant: from, play: { run, from, until: Math.max(level.until, until) } }),
    [run, from, until, level],
  );
  const shown = useMemo(
    () => ({ stretch: () => ({ run, from, until }), look: player.look }),
    [run, from, until, player],
  );
  return (
    <ChallengeTimeline
      player={shown}
      situation={situation}
      phase={phase === 'watching' ? 'running' : 'revealed'}
      compact={compact}
    />
  );
}
