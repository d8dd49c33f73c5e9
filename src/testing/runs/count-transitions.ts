import { onTestFinished, vi } from 'vitest';
import { SimulatedWorld } from '../../engine/sim';
import * as turns from '../../store/next-turn';

/** Calls `add` with the number of transitions whenever any copy of any cluster advances, until the test ends. */
function watchSimulator(add: (transitions: number) => void): void {
  const { advance } = SimulatedWorld.prototype;
  const spy = vi.spyOn(SimulatedWorld.prototype, 'advance').mockImplementation(function (
    this: typeof SimulatedWorld.prototype,
    ...given
  ) {
    const before = this.cluster.transitions;
    const result = advance.apply(this, given);
    add(this.cluster.transitions - before);
    return result;
  });
  onTestFinished(() => spy.mockRestore());
}

/** Returns a function that counts the transitions that a piece of work simulates. */
export function countTransitions(): (work: () => unknown) => number {
  let count = 0;
  watchSimulator((transitions) => (count += transitions));
  return (work) => {
    count = 0;
    work();
    return count;
  };
}

/** The number of transitions that are simulated between the turns that a piece of work gives to the page. */
export async function transitionsPerTurn(work: () => Promise<unknown>): Promise<number[]> {
  const counts = [0];
  watchSimulator((transitions) => (counts[counts.length - 1] += transitions));
  const { nextTurn } = turns;
  const spy = vi.spyOn(turns, 'nextTurn').mockImplementation(() => nextTurn().then(() => void counts.push(0)));
  onTestFinished(() => spy.mockRestore());
  await work();
  return counts;
}
