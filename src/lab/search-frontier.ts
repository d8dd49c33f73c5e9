/** The situations known to the search, and which one to continue from. */

/** A moment of a run, and how it was reached. */
export interface SearchCheckpoint {
  /** Number of actions so far. */
  readonly depth: number;
  visits: number;
}

/**
 * Identifies a situation (`cell`) and the group of similar ones (`region`). Runs that reach the same cell are equally
 * good, so only the shortest is kept.
 */
export interface SearchStateKey {
  readonly cell: string;
  /** Identifies what the servers have stored, and which of them are leaders. */
  readonly region: string;
}

interface Region {
  readonly cells: string[];
  visits: number;
}

/** A new region starts with this many visits for each visit of its first cell. */
const CELLS = 4;

/**
 * The known situations. Regions are chosen about equally often, however many cells they have. Otherwise, cut links and
 * crashes would dominate.
 */
export class SearchFrontier<P extends SearchCheckpoint> {
  private readonly places = new Map<string, P>();
  private readonly regions = new Map<string, Region>();
  private readonly list: Region[] = [];
  private readonly pick: (n: number) => number;

  /** @param pick returns a random integer in [0, n) */
  constructor(pick: (n: number) => number) {
    this.pick = pick;
  }

  get size(): number {
    return this.places.size;
  }

  add({ cell, region }: SearchStateKey, place: P): void {
    const known = this.places.get(cell);
    if (known !== undefined) {
      if (place.depth >= known.depth) return;
      place.visits = known.visits;
      this.places.set(cell, place);
      return;
    }
    this.places.set(cell, place);
    const area = this.regions.get(region);
    if (area === undefined) this.addRegion(region, cell, CELLS * place.visits);
    else area.cells.push(cell);
  }

  private addRegion(name: string, cell: string, visits: number): void {
    const region = { cells: [cell], visits };
    this.regions.set(name, region);
    this.list.push(region);
  }

  /** The least explored of a few random situations. At least one must have been added. */
  choose(): P {
    const region = this.least(6, () => this.list[this.pick(this.list.length)]);
    region.visits++;
    const { cells } = region;
    const place = this.least(3, () => this.places.get(cells[this.pick(cells.length)]) as P);
    place.visits++;
    return place;
  }

  private least<T extends { readonly visits: number }>(tries: number, draw: () => T): T {
    let best = draw();
    for (let i = 1; i < tries; i++) {
      const other = draw();
      if (other.visits < best.visits) best = other;
    }
    return best;
  }
}
