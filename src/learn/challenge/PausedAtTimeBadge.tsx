import { useCallback } from 'react';
import type { Frame } from '../../engine/trace/frame-types';
import { CHALLENGE_LIST_TEXTS, useTexts } from '../../i18n';
import { useFrameSelector } from '../../store';
import { Icon } from '../../ui';
import type { ChallengePhase } from './challenge-player';

/** Shows the instant at which the run is frozen. */
export function PausedAtTimeBadge({ phase }: { readonly phase: ChallengePhase }) {
  const time = useFrameSelector(useCallback((frame: Frame) => frame.time, []));
  const contents = useTexts(CHALLENGE_LIST_TEXTS);
  return (
    <span className="challenge__frozen">
      <Icon name={phase === 'running' ? 'play' : 'pause'} size={12} />
      {phase === 'running' ? contents.running : contents.frozen(time)}
    </span>
  );
}
