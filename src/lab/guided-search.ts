/**
 * The search for short runs that violate a property, for all protocols. It keeps one run for each known situation and
 * continues from the least explored ones, so it reaches corner cases that random failures rarely do. Whatever it finds
 * is an ordinary run with a link.
 */

import { DEFAULT_PROTOCOL } from '../engine/protocols/default-protocol';
import type { RuleSwitch } from '../engine/raft';
import { seededRandom } from '../engine/utils';
import type { ViolatingRun } from './fuzz';
import { loadMonitoredProtocol } from './monitored-protocol';
import { raftCornerCaseSpace } from './raft/corner-case-space';
import { isCornerCaseRound, ROUNDS_BEFORE_CORNER_CASE_SEARCH } from './raft/raft-only-searches';
import { runNestedGeneratorTask } from './run-generator-task';
import { type SearchCheckpoint, SearchFrontier } from './search-frontier';
import { type SearchSpace, searchSpaceOf } from './search-space';

export interface GuidedSearchInput {
  /** The protocol to search. Defaults to Raft. */
  readonly protocol?: string;
  readonly seed: number;
  /** The rules that are turned off. */
  readonly off: readonly string[];
  /** The round's number. Rounds differ in their actions, number of servers, and options. */
  readonly round: number;
  /** The round's budget of moves. The generic search makes fewer than this, because its moves take longer. */
  readonly moves: number;
}

export interface GuidedSearchProgress {
  readonly moves: number;
  /** Number of known situations. */
  readonly places: number;
  /** Runs that violate a property, in the order found, each shorter than the one before. */
  readonly findings: readonly ViolatingRun[];
}

const STREAM = 8000;

/**
 * After its first finding, a round continues for up to this share of its moves, because the next finding may be
 * shorter.
 */
const EXTRA_MOVES_SHARE = 0.3;

/** Number of moves between progress reports. */
const MOVES_PER_REPORT = 16;

export function* guidedViolationSearch(
  task: GuidedSearchInput,
): Generator<GuidedSearchProgress, GuidedSearchProgress, void> {
  const { protocol = DEFAULT_PROTOCOL, round } = task;
  const watched = yield* runNestedGeneratorTask(loadMonitoredProtocol(protocol), { moves: 0, places: 0, findings: [] });
  if (isPlain(task))
    return yield* exploreSearchSpace(searchSpaceOf(watched, task), { ...task, moves: searchMovesPerRound(task) });
  const corner = round - ROUNDS_BEFORE_CORNER_CASE_SEARCH;
  const off = task.off as readonly RuleSwitch[];
  return yield* exploreSearchSpace(raftCornerCaseSpace({ ...task, off, round: corner }), { ...task, round: corner });
}

/** How many moves of Raft's corner-case search take as long as one move of the generic search. */
const COST = 5;

const isPlain = ({ protocol = DEFAULT_PROTOCOL, round }: GuidedSearchInput): boolean =>
  !isCornerCaseRound(protocol, round);

/** How many moves a round makes if it finds nothing. */
export const searchMovesPerRound = (task: GuidedSearchInput): number =>
  isPlain(task) ? Math.ceil(task.moves / COST) : task.moves;

export function* exploreSearchSpace<P extends SearchCheckpoint>(
  space: SearchSpace<P>,
  { seed, round, moves }: Pick<GuidedSearchInput, 'seed' | 'round' | 'moves'>,
): Generator<GuidedSearchProgress, GuidedSearchProgress, void> {
  let draws = 0;
  const pick = (n: number) => seededRandom(seed, STREAM + round, draws++) % n;
  const frontier = new SearchFrontier<P>(pick);
  for (const [situation, place] of space.start) frontier.add(situation, place);
  const findings: ViolatingRun[] = [];
  let made = 0;
  /** The number of moves after which the search ends. */
  let end = moves;
  /** The most actions that a run can have and still be of interest. */
  let { depth } = space;

  /** Makes a few moves from a promising situation. */
  const explore = () => {
    let place = frontier.choose();
    for (let steps = 1 + pick(space.stride); steps > 0; steps--) {
      made++;
      const done = place.depth < depth ? space.act(place, pick) : null;
      if (done === null) return;
      if (done.broken !== null) {
        findings.push(done.broken);
        depth = done.broken.run.actions.length - 1;
        end = Math.min(end, made + EXTRA_MOVES_SHARE * moves);
        return;
      }
      for (const [situation, next] of done.reached) frontier.add(situation, next);
      const last = done.reached.at(-1);
      if (last === undefined) return;
      place = last[1];
    }
  };

  const progress = () => ({ moves: made, places: frontier.size, findings: findings.slice() });
  const goesOn = () => made < end && depth > 0;
  for (let next = MOVES_PER_REPORT; goesOn(); next += MOVES_PER_REPORT) {
    while (made < next && goesOn()) explore();
    yield progress();
  }
  return progress();
}
