/**
 * The search for short runs that break a promise, for all protocols. It keeps one run for each known situation and
 * continues from the least explored ones, so it reaches corner cases that random failures rarely do. Whatever it finds is
 * an ordinary run with a link.
 */
import { draw } from '../engine/base';
import { USUAL_PROTOCOL } from '../engine/protocols/usual';
import type { RuleSwitch } from '../engine/raft';
import { Atlas, type SearchPlace } from './atlas';
import type { BrokenRun } from './hunt';
import { cornersOf } from './raft/corners';
import { through } from './task';
import { type Terrain, terrainOf } from './terrain';
import { watch } from './watched';

export interface Exploration {
  /** Raft, if absent. */
  readonly protocol?: string;
  readonly seed: number;
  /** The rules that are left out. */
  readonly off: readonly string[];
  /** Rounds differ in their actions, number of servers and options. */
  readonly round: number;
  /** Maximum number of moves to try. */
  readonly moves: number;
}

export interface Explored {
  readonly moves: number;
  /** Number of known situations. */
  readonly places: number;
  /** Runs that violate a property, in the order found, each shorter than the one before. */
  readonly findings: readonly BrokenRun[];
}

const STREAM = 8000;

/** After the first finding a round continues for this part of its moves, because the next one may be shorter. */
const ENCORE = 0.3;

/** Number of moves between progress reports. */
const BREATH = 16;

/** Raft's first rounds are like those of other protocols. Then its corners are searched. */
export const PLAIN_ROUNDS = 2;

export function* explore(task: Exploration): Generator<Explored, Explored, void> {
  const { protocol = USUAL_PROTOCOL, round } = task;
  const watched = yield* through(watch(protocol), { moves: 0, places: 0, findings: [] });
  if (isPlain(task)) return yield* wander(terrainOf(watched, task), { ...task, moves: movesIn(task) });
  const corner = round - PLAIN_ROUNDS;
  const off = task.off as readonly RuleSwitch[];
  return yield* wander(cornersOf({ ...task, off, round: corner }), { ...task, round: corner });
}

/** How many moves in a corner of Raft take as long as one elsewhere. */
const COST = 5;

const isPlain = ({ protocol = USUAL_PROTOCOL, round }: Exploration): boolean =>
  protocol !== USUAL_PROTOCOL || round < PLAIN_ROUNDS;

/** How many moves a round makes if it finds nothing. */
export const movesIn = (task: Exploration): number => (isPlain(task) ? Math.ceil(task.moves / COST) : task.moves);

export function* wander<P extends SearchPlace>(
  terrain: Terrain<P>,
  { seed, round, moves }: Pick<Exploration, 'seed' | 'round' | 'moves'>,
): Generator<Explored, Explored, void> {
  let draws = 0;
  const search = new GuidedSearch(terrain, (n) => draw(seed, STREAM + round, draws++) % n, moves);
  for (let next = BREATH; search.goesOn(); next += BREATH) {
    while (search.moves < next && search.goesOn()) search.wander();
    yield search.outcome();
  }
  return search.outcome();
}

class GuidedSearch<P extends SearchPlace> {
  moves = 0;
  private readonly terrain: Terrain<P>;
  private readonly atlas: Atlas<P>;
  private readonly findings: BrokenRun[] = [];
  private readonly pick: (n: number) => number;
  private readonly encore: number;
  /** The number of moves after which the search ends. */
  private end: number;
  /** Runs with more actions are of no interest. */
  private depth: number;

  constructor(terrain: Terrain<P>, pick: (n: number) => number, moves: number) {
    this.terrain = terrain;
    this.pick = pick;
    this.end = moves;
    this.encore = ENCORE * moves;
    this.depth = terrain.depth;
    this.atlas = new Atlas(pick);
    for (const [situation, place] of terrain.start) this.atlas.add(situation, place);
  }

  goesOn(): boolean {
    return this.moves < this.end && this.depth > 0;
  }

  outcome(): Explored {
    return { moves: this.moves, places: this.atlas.size, findings: this.findings.slice() };
  }

  /** Makes a few moves from a promising situation. */
  wander(): void {
    let place = this.atlas.choose();
    for (let steps = 1 + this.pick(this.terrain.stride); steps > 0; steps--) {
      this.moves++;
      const done = place.depth < this.depth ? this.terrain.act(place, this.pick) : null;
      if (done === null) return;
      if (done.broken !== null) {
        this.keep(done.broken);
        return;
      }
      for (const [situation, next] of done.reached) this.atlas.add(situation, next);
      const last = done.reached.at(-1);
      if (last === undefined) return;
      place = last[1];
    }
  }

  private keep(finding: BrokenRun): void {
    this.findings.push(finding);
    this.depth = finding.run.actions.length - 1;
    this.end = Math.min(this.end, this.moves + this.encore);
  }
}
