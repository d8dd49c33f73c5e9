/** The lines between the servers of the ring that tell who has voted for whom, and who was asked. */
import type { ServerId } from '../../engine/cluster-model';
import { distance, interpolatePoint } from '../scene/geometry';
import type { PausedStageLayout } from '../scene/paused-stage-layout';
import type { StageLayout } from '../scene/stage-layout';
import { formatSvgPoint, ISOLATION_RING_RADIUS_RATIO, TIMER_RING_RADIUS_RATIO } from '../scene/svg-paths';
import type { StageServerState } from './useSlowChangingStageState';

/** The line from the timer ring of one server to that of another. */
function linePath({ places, r }: StageLayout, from: ServerId, to: ServerId): string {
  const [a, b] = [places[from - 1], places[to - 1]];
  if (a === undefined || b === undefined || a === b) return '';
  const edge = Math.min(0.5, (r * TIMER_RING_RADIUS_RATIO) / distance(a, b));
  return `M${formatSvgPoint(interpolatePoint(a, b, edge))}L${formatSvgPoint(interpolatePoint(a, b, 1 - edge))}`;
}

/** Joins voter and candidate until the election ends. Dashed until the candidate has the vote. */
export function VoteLines({ servers, layout }: { servers: readonly StageServerState[]; layout: StageLayout }) {
  return servers.flatMap(({ id, role, ballots, term, half }) => {
    if (ballots === null || role === 'precandidate' || (role === 'leader' && half !== null)) return [];
    return servers.map((voter) => {
      const isCounted = ballots.some(({ voters, votes }) => votes[voters.indexOf(voter.id)] === 'granted');
      const isComing = role === 'candidate' && voter.votedFor === id && voter.term === term;
      if (voter.id === id || !(isCounted || isComing)) return null;
      const look = isCounted ? 'vote-line' : 'vote-line is-provisional';
      return <path key={`${voter.id} ${id}`} className={look} d={linePath(layout, voter.id, id)} />;
    });
  });
}

/** Joins a server to the one whose message it has compared, or marks the servers involved in a violation. */
export function DecisionLines({
  rest: { decision, violation },
  layout,
}: {
  rest: PausedStageLayout;
  layout: StageLayout;
}) {
  if (violation !== null) {
    return violation.servers.map((id) => (
      <g key={id} className="breach">
        <circle
          cx={layout.places[id - 1]?.x}
          cy={layout.places[id - 1]?.y}
          r={layout.r * ISOLATION_RING_RADIUS_RATIO}
        />
        <path d={violation.election?.voters.map((voter) => linePath(layout, voter, id)).join('')} />
      </g>
    ));
  }
  if (decision === null || decision.asker === null || decision.evidence?.type === 'count') return null;
  if (decision.question.type === 'vote' && decision.answer === 'yes') return null;
  return <path className="asker-line" d={linePath(layout, decision.asker, decision.server)} />;
}
