import { memo } from 'react';
import type { ServerId } from '../../engine/cluster-model';
import type { QuorumCount } from '../../engine/trace/decision-evidence';
import { DIMMED_SERVER_OPACITY } from '../scene/dimming';
import { centerOf } from '../scene/label-placer';
import type { PlacedVoteTally } from '../scene/vote-tally-layout';
import type { StageServerState } from './useSlowChangingStageState';
import { VoteTally } from './VoteTally';

interface ServerVoteTallyProps {
  readonly server: Pick<StageServerState, 'id' | 'role'>;
  readonly ballot: PlacedVoteTally | null;
  readonly faint?: boolean;
  /** Voters that another leader has counted, too. */
  readonly doubled?: readonly ServerId[];
}

/** A server's vote count. Outside of `[data-server]`, where scripts would read the voters as the server's numbers. */
export const ServerVoteTally = memo(function Ballot({
  server: { id, role },
  ballot,
  faint,
  doubled,
}: ServerVoteTallyProps) {
  if (ballot === null) return null;
  const { rows, shape, box } = ballot;
  const isJoint = role === 'leader' && rows.length > 1;
  const kind: QuorumCount['of'] = isJoint ? 'copies' : role === 'precandidate' ? 'prevotes' : 'votes';
  return (
    <g data-ballot={id} opacity={faint ? DIMMED_SERVER_OPACITY : undefined}>
      <VoteTally rows={rows} kind={kind} shape={shape} {...centerOf(box)} doubled={doubled} />
    </g>
  );
});
