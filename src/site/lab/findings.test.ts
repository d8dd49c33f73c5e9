import { expect, it } from 'vitest';
import { type Experiment, experimentSeriesOf, summarizeSample } from '../../lab';
import { paperDifferenceReasons } from './ExperimentFindings';
import { experimentPreset } from './lab-address';

const lines = experimentSeriesOf(experimentPreset('figure-16') as Experiment);

/** A series whose trials all took the same time. */
function resultOf(range: string, count: number, value: number | null) {
  const line = lines.find(({ variant }) => variant.id === range) as (typeof lines)[number];
  const values = new Array<number | null>(count).fill(value);
  return { line, outcomes: [], leftOut: [], summary: summarizeSample(values) };
}

it('every difference from the paper has an explanation, and equal numbers have none', () => {
  const reasons = paperDifferenceReasons(
    [
      resultOf('150-150', 100, null),
      resultOf('150-151', 1000, 1800),
      resultOf('150-300', 1000, 171),
      resultOf('12-24', 1000, 60),
      resultOf('50-100', 100, 66),
    ],
    ({ line }) => line.variant.id,
  );
  expect(reasons).toEqual({
    clocks: true,
    rough: true,
    sparse: true,
    few: ['12-24'],
    tail: ['150-300', '12-24'],
    maximum: ['150-300', '12-24'],
  });
  const none = { clocks: false, rough: false, sparse: false, few: [], tail: [], maximum: [] };
  expect(paperDifferenceReasons([resultOf('150-300', 0, null)], () => '')).toEqual(none);
});
