import type { TextStep } from './scenario-steps';
import type { Step } from './step';

/**
 * The numbers that a figure of these consecutive steps gives them. The first written step is 1, and the picture that a
 * scene starts from has the number of the step before it. Steps that don't come from a scenario are counted from 1.
 */
export function stepNumbersOf(steps: readonly (Step & Partial<Pick<TextStep, 'number' | 'line'>>)[]): number[] {
  const [first] = steps;
  const before = (first?.number ?? 0) - (first?.line === null ? 0 : 1);
  const numbers = steps.map(({ number }) => (number === undefined ? -1 : number - before));
  // A lecture that joins several scenarios has no figure, and each scenario's numbers start over.
  const isOneScenario = numbers.every((number, i) => number >= (numbers[i - 1] ?? 0));
  return isOneScenario ? numbers : steps.map((_, i) => i + 1);
}
