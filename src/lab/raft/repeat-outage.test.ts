import { median, range } from 'd3';
import { expect, test } from 'vitest';
import { defaultRunConfig, MILLISECOND as MS, type Run, SECOND, type Timing } from '../../engine/sim';
import { outageAt } from '../../engine/trace/service-record';
import { extendTrace } from '../../engine/trace/trace-operations';
import { type ActionAt, ledTrace } from '../../testing/runs/led-trace';
import { experimentSeriesOf, findExperiment } from '../experiments';
import { failoverTrialSetup } from '../experiments/bases/failover';
import { measureTermsWithoutLeader } from '../experiments/measures/leaderless';
import { runGeneratorToEnd } from '../run-generator-task';
import { OUTCOME_COUNT, repeatOutage } from './repeat-outage';

function repeat(
  actions: ActionAt[],
  timing: Partial<Timing> = {},
  count = OUTCOME_COUNT,
  quality = defaultRunConfig().network,
) {
  const trace = ledTrace(...actions);
  extendTrace(trace, 4 * SECOND);
  const run = trace.run as Run;
  const outage = outageAt(trace, actions[0][0] * MS + 1, trace.horizon)!;
  const settings = { timing: { ...run.config.timing, ...timing }, quality, links: {} };
  const outcomes = runGeneratorToEnd(repeatOutage, { run, outage, settings, first: 0, count });
  const lengths = outcomes.map(({ length }) => (length ?? Number.POSITIVE_INFINITY) / MS);
  return { outage, outcomes, lengths, splits: outcomes.filter(({ isSplit }) => isSplit).length };
}

const crash = (at: number, server = 1): ActionAt => [at, { type: 'crash', server }];

test.each([
  [1000, 'crash'],
  [1033, 'crash'],
  [1047, 'isolate'],
  [1010, 'pause'],
] as const)('the first outcome is the run itself, and the others draw new timeouts: %i %s', (at, type) => {
  const { outage, outcomes, lengths } = repeat([[at, { type, server: 1 }]]);
  expect(outcomes[0].length).toBe(outage.to! - outage.from);
  // Had the timeouts been drawn already, the outcomes without a split vote would differ only by message delays.
  const clean = lengths.filter((_, i) => !outcomes[i].isSplit);
  expect(Math.max(...clean) - Math.min(...clean)).toBeGreaterThan(80);
});

test('narrow timeouts split nearly every vote, and a split vote costs at least one more timeout', () => {
  const [wide, narrow] = [300, 160].map((max) => repeat([crash(1000)], { electionMax: max * MS }));
  expect(wide.splits).toBeGreaterThan(5);
  expect(wide.splits).toBeLessThan(50);
  expect(narrow.splits).toBeGreaterThan(185);
  expect(median(narrow.lengths)).toBeGreaterThan(5 * median(wide.lengths)!);
  for (const { length, isSplit } of wide.outcomes) if (isSplit) expect(length).toBeGreaterThan((300 - 75) * MS);
});

test('without a majority, no outcome ends and no vote is split', () => {
  const { outcomes } = repeat([crash(1000), crash(1010, 2), crash(1020, 3)], {}, 10);
  expect(outcomes).toEqual(Array(10).fill({ length: null, isSplit: false }));
});

test('actions inside the outage are repeated, and later ones are not', () => {
  const restart: ActionAt = [2000, { type: 'restart', server: 2 }];
  const later = [4, 5].map((server) => crash(2700 + server, server));
  const { lengths } = repeat([crash(1000), crash(1010, 2), crash(1020, 3), restart, ...later]);
  expect(Math.min(...lengths)).toBeGreaterThan(1000);
  expect(Math.max(...lengths)).toBeLessThan(5000);
});

test.each([160, 200, 300])('with the same settings, votes split as often as in the experiment: up to %i ms', (max) => {
  const experiment = findExperiment('split-votes')!;
  const { settings } = experimentSeriesOf(experiment).find(({ variant, x }) => variant.id === 'servers5' && x === max)!;
  const trialOf = failoverTrialSetup.prepare(settings);
  const theirs = range(600).filter((seed) => measureTermsWithoutLeader(trialOf(seed)).value !== 0).length / 600;
  const quality = { ...defaultRunConfig().network, latency: { min: 5 * MS, max: 5 * MS } };
  const ours = repeat([crash(1000)], { electionMax: max * MS }, 600, quality).splits / 600;
  // The standard error of the difference is at most 0.03, and only the reader's cluster has disk writes that take time.
  expect(Math.abs(ours - theirs)).toBeLessThan(0.1);
});
