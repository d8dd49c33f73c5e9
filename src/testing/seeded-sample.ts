import { seededRandom } from '../engine/utils';

/** The seed of property tests and samples. */
export const TEST_SEED = Number(process.env.RAFTARIUM_SEED ?? 1);

/** A random sample of a list that's slow to test, in the original order. The same seed gives the same sample. */
export function randomSample<Item>(all: readonly Item[], count = Math.ceil(all.length / 3), seed = TEST_SEED): Item[] {
  if (count > all.length) throw new RangeError(`Can't sample ${count} of ${all.length} items.`);
  const shuffled = [...all.keys()].sort((a, b) => seededRandom(seed, 0, a) - seededRandom(seed, 0, b));
  const chosen = new Set(shuffled.slice(0, count));
  return all.filter((_, i) => chosen.has(i));
}

/** Whether this is `npm run test:full`, or Vitest with `--mode full`. */
export const IS_FULL_TEST = process.env.RAFTARIUM_FULL === '1';

export const sampleUnlessFull = <Item>(all: readonly Item[], count: number): readonly Item[] =>
  IS_FULL_TEST ? all : randomSample(all, count);

/** How many times to run a property test, which is `all` in the full test and a tenth of that otherwise. */
export const runsOf = (all: number): number => (IS_FULL_TEST ? all : Math.ceil(all / 10));
