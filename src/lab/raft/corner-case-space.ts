/**
 * The search space for Raft's corner cases. No timer expires by itself, and after an action, messages are usually
 * delivered until the cluster is quiet. Clusters are cloned instead of replayed, and a cheap heuristic runs before the
 * invariants.
 */
import type { DecisionOverride, RuleSwitch } from '../../engine/raft';
import {
  type Action,
  advanceClusterUntil,
  cloneRaftCluster,
  createRaftCluster,
  MILLISECOND,
  type Microseconds,
  nextTransitionTime,
  type Run,
} from '../../engine/sim';
import { findFirstViolation } from '../fuzz';
import type { SearchSpace } from '../search-space';
import { possibleSearchMoves, searchRoundConfigOf, timerlessRun } from './search-moves';
import { actionsToReachSearchState, type SearchState, searchStateKeyOf } from './search-state-keys';
import { NO_LEADERS_OR_COMMITS_SEEN, ViolationHeuristic } from './violation-heuristic';

/**
 * Lets a search override the servers' decisions (`decide`), and supplies the function that checks a run for violations
 * (`judge`).
 */
export interface SearchDecisionOverrides {
  readonly decide: DecisionOverride | null;
  readonly judge: typeof findFirstViolation;
}

const RAFT_ITSELF: SearchDecisionOverrides = { decide: null, judge: findFirstViolation };

interface Corners {
  readonly seed: number;
  readonly off: readonly RuleSwitch[];
  /** The rules whose search styles to use. Defaults to the rules that are off. */
  readonly like?: readonly RuleSwitch[];
  readonly round: number;
}

export function raftCornerCaseSpace(
  { seed, off, like = off, round }: Corners,
  deciding = RAFT_ITSELF,
): SearchSpace<SearchState> {
  const style = searchRoundConfigOf(like, round);
  const base = timerlessRun(seed, style, off);
  const cluster = createRaftCluster(base);
  // This call sets the initial timers.
  nextTransitionTime(cluster, base);
  const start = { cluster, past: NO_LEADERS_OR_COMMITS_SEEN, trail: null, depth: 0, next: GRID, visits: 0 };
  return {
    depth: style.depth,
    stride: 4,
    start: [[searchStateKeyOf(start), start]],
    act(place, pick) {
      const moves = possibleSearchMoves(place.cluster, style);
      if (moves.length === 0) return null;
      const move = moves[pick(moves.length)];
      // How long to simulate after the action: until the cluster is quiet, or sometimes less.
      const patience = style.hurry && pick(2) === 0 ? GRID * (1 + pick(9)) : SETTLE;
      const { next, suspicious } = play(base, place, move, patience, deciding);
      const until = next.cluster.time + SETTLE;
      const broken = suspicious
        ? deciding.judge({ ...base, actions: actionsToReachSearchState(next.trail) }, until)
        : null;
      return { broken, reached: broken === null ? [[searchStateKeyOf(next), next]] : [] };
    },
  };
}

const GRID = 10 * MILLISECOND;

/** The cluster is quiet after this long, because no timer expires and the slowest exchange of messages is over. */
const SETTLE = 900 * MILLISECOND;

function play(
  base: Run,
  place: SearchState,
  action: Action,
  wait: Microseconds,
  { decide }: SearchDecisionOverrides,
): { next: SearchState; suspicious: boolean } {
  const cluster = cloneRaftCluster(place.cluster);
  cluster.actionsDone = 0;
  const last = { at: place.next, action };
  const watch = new ViolationHeuristic(place.past);
  const until = last.at + wait - 1;
  const suspicious = advanceClusterUntil(
    cluster,
    { ...base, actions: [last] },
    until,
    (now) => watch.look(now),
    decide,
  );
  const next = wait < SETTLE ? last.at + wait : (Math.floor(cluster.time / GRID) + 2) * GRID;
  const trail = { last, before: place.trail };
  return { next: { cluster, past: watch.past, trail, depth: place.depth + 1, next, visits: 0 }, suspicious };
}
