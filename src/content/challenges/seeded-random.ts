import { seededRandom, seededRandomBetween } from '../../engine/utils';
import { MAX_CHALLENGE_VARIANTS, SELF_TESTS } from './variant-numbers';

export class SeededRandom {
  private readonly seed: number;
  private readonly variant: number;
  private count = 0;

  /**
   * @param seed an integer in [0, 2^32)
   * @param variant the number of the variant, from 1
   */
  constructor(seed: number, variant = 1) {
    this.seed = seed;
    this.variant = variant;
  }

  /**
   * Whether this is one of the last `SELF_TESTS` variants, from which self-tests take most of their questions. If so,
   * the challenges that the tests use must not depend on luck. Other variants may, if they say so.
   */
  get isForTest(): boolean {
    return this.variant > MAX_CHALLENGE_VARIANTS - SELF_TESTS;
  }

  /** Cycles through the items from variant to variant, so that a few variants show all of them. */
  cycle<Item>(items: readonly Item[]): Item {
    return items[(this.variant - 1) % items.length];
  }

  /** A seed for a run. Each read draws a new one. */
  get runSeed(): number {
    return seededRandom(this.seed, 1, this.count++);
  }

  /** An integer in [low, high]. */
  int(low: number, high: number): number {
    return seededRandomBetween(this.seed, 1, this.count++, low, high);
  }

  pick<Item>(items: readonly Item[]): Item {
    return items[this.int(0, items.length - 1)];
  }

  /** @param percent how often the result is true */
  chance(percent: number): boolean {
    return this.int(1, 100) <= percent;
  }

  shuffle<Item>(items: readonly Item[]): Item[] {
    const rest = items.slice();
    return items.map(() => rest.splice(this.int(0, rest.length - 1), 1)[0]);
  }
}
