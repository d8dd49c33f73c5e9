import { median, range } from 'd3';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  type Action,
  createRaftRun,
  defaultRunConfig,
  exactly,
  MILLISECOND as MS,
  pairsOf,
  type Run,
  type RunConfig,
  SECOND,
  simulateRaftRun,
  type Timing,
  withRecordedAction,
} from '../../engine/sim';
import { outageAt } from '../../engine/trace/service-record';
import { createTrace, extendTrace } from '../../engine/trace/trace-operations';
import type { Trace } from '../../engine/trace/trace-types';
import { type ActionAt, ledTrace } from '../../testing/runs/led-trace';
import { runsOf, TEST_SEED } from '../../testing/seeded-sample';
import { experimentSeriesOf, findExperiment } from '../experiments';
import { failoverTrialSetup } from '../experiments/bases/failover';
import { measureTermsWithoutLeader } from '../experiments/measures/leaderless';
import { runGeneratorToEnd } from '../run-generator-task';
import { OUTCOME_COUNT, repeatOutage } from './repeat-outage';

function repeatRun(run: Run, time: number, changes: Action[] = [], count = OUTCOME_COUNT) {
  const trace = createTrace(run) as Trace;
  extendTrace(trace, time + 3 * SECOND);
  const outage = outageAt(trace, time, trace.horizon)!;
  const all = runGeneratorToEnd(repeatOutage, { run, outage, changes, first: 0, count });
  const outcomes = all.filter((one) => one !== 'deposed');
  const lengths = outcomes.map(({ length }) => (length ?? Number.POSITIVE_INFINITY) / MS);
  return { outage, outcomes, lengths, splits: outcomes.filter(({ isSplit }) => isSplit).length };
}

const USUAL = defaultRunConfig();

const repeat = (actions: ActionAt[], timing: Partial<Timing> = {}, count = OUTCOME_COUNT) =>
  repeatRun(
    ledTrace(...actions).run as Run,
    1100 * MS,
    [{ type: 'setTiming', timing: { ...USUAL.timing, ...timing } }],
    count,
  );

const crash = (at: number, server = 1): ActionAt => [at, { type: 'crash', server }];

const SITES = [[1, 2], [3, 4], [5]].map((servers, i) => ({ name: 'ABC'[i], servers }));
const FAILURES: Record<string, Action[]> = {
  crash: [{ type: 'crash', server: 1 }],
  pause: [{ type: 'pause', server: 1 }],
  isolate: [{ type: 'isolate', server: 1 }],
  partition: [{ type: 'partition', groups: [[1, 2]] }],
  site: [1, 2].map((server) => ({ type: 'crash', server })),
  siteWithLeaderLast: [2, 1].map((server) => ({ type: 'crash', server })),
};

const runOf = (seed: number, config: RunConfig, at: number, failure: Action[]): Run => ({
  ...createRaftRun(seed, config),
  actions: [
    { at: 0, action: { type: 'expireTimer', server: 1 } },
    ...failure.map((action, i) => ({ at: at + i, action })),
  ],
});

/** Outages in clusters that have had their settings from the start, in milliseconds until another server is elected. */
function freshLengths(config: RunConfig, failure: Action[]): number[] {
  const lengths: number[] = [];
  for (let seed = 1000; lengths.length < OUTCOME_COUNT; seed++) {
    const at = 3 * config.timing.electionMax + Math.round(((seed * 0.618034) % 1) * config.timing.heartbeat);
    let wasLeader = false;
    simulateRaftRun(runOf(seed, config, at, failure), at + 100 * SECOND, (transition, { hosts }) => {
      if (transition.at < at) wasLeader = hosts[0].server.role === 'leader';
      if (transition.at < at) return true;
      if (!wasLeader || hosts.slice(1).every(({ server }) => server.role !== 'leader')) return wasLeader;
      lengths.push((transition.at - at) / MS);
      return false;
    });
  }
  return lengths;
}

test('with any settings and failure, the replays are distributed like fresh runs with those settings', async () => {
  const settings = fc.record({
    timeout: fc.constantFrom(60 * MS, 150 * MS, 400 * MS, SECOND, 2 * SECOND),
    width: fc.constantFrom(1.5, 2, 3),
    heartbeat: fc.constantFrom(0.1, 0.25, 0.5),
    latency: fc.constantFrom(0.01, 0.05, 0.1),
    roundTrip: fc.constantFrom(null, 0.1, 0.3),
    loss: fc.constantFrom(0, 200_000),
    isEtcd: fc.boolean(),
    failure: fc.constantFrom(...Object.keys(FAILURES)),
  });
  const property = fc.property(settings, ({ timeout, width, heartbeat, latency, roundTrip, loss, isEtcd, failure }) => {
    const timing = { electionMin: timeout, electionMax: width * timeout, heartbeat: heartbeat * timeout };
    const network = {
      ...USUAL.network,
      latency: { min: latency * timeout, max: 2 * latency * timeout },
      loss: heartbeat < 0.5 ? loss : 0,
    };
    const options = { ...USUAL.options, preVote: isEtcd, checkQuorum: isEtcd };
    const tripsOf = (time: number) =>
      roundTrip ? pairsOf(SITES).map((pair) => ({ ...pair, time: exactly(time) })) : [];
    const roundTrips = tripsOf((roundTrip ?? 0) * timeout);
    const before = { ...USUAL, ...(roundTrip && { sites: SITES, roundTrips: tripsOf(20 * MS) }) };
    const { lengths } = repeatRun(runOf(3, before, SECOND, FAILURES[failure]), SECOND + MS, [
      { type: 'setTiming', timing },
      { type: 'setNetwork', quality: network },
      { type: 'setOptions', options },
      ...roundTrips.map((trip) => ({ type: 'setRoundTrip', ...trip }) as const),
    ]);
    const fresh = freshLengths({ ...before, timing, network, options, roundTrips }, FAILURES[failure]);
    const share = (some: number[], length: number) => some.filter((one) => one <= length).length / some.length;
    const distance = Math.max(
      ...[...fresh, ...lengths].map((one) => Math.abs(share(fresh, one) - share(lengths, one))),
    );
    expect(lengths.length).toBeGreaterThan(OUTCOME_COUNT / 2);
    // By chance alone, the Kolmogorov-Smirnov distance exceeds this less than once in 100,000 times.
    expect(distance).toBeLessThan(2.5 * Math.sqrt(1 / fresh.length + 1 / lengths.length));
  });
  await fc.assert(property, { seed: TEST_SEED, numRuns: runsOf(15) });
});

test('settings that can’t keep a leader have no recovery', () => {
  expect(repeat([crash(1000)], { heartbeat: 900 * MS }).outcomes).toEqual([]);
});

test('links that were cut just before the failure aren’t cut for the whole time that the cluster settles', () => {
  const cuts = [3, 4].map((to, i): ActionAt => [980 + i, { type: 'cut', from: 1, to }]);
  const { outcomes } = repeat([...cuts, crash(1000)]);
  expect(outcomes.length).toBeGreaterThan(190);
});

test('votes that no majority could take part in aren’t split', () => {
  // Restarting the leader makes both sides hold elections.
  const restart = (['crash', 'restart'] as const).map((type) => ({ type, server: 1 }));
  const run = runOf(3, defaultRunConfig(6), SECOND, [{ type: 'partition', groups: [[1, 2, 3]] }, ...restart]);
  const healed = withRecordedAction(run, 3 * SECOND, { type: 'heal' });
  expect(repeatRun(healed, SECOND).splits).toBeLessThan(OUTCOME_COUNT / 2);
});

test.each([160, 200])('a vote isn’t split if even a lone candidate would time out first: latency of %i ms', (time) => {
  const slow: Action = { type: 'setNetwork', quality: { ...USUAL.network, latency: exactly(time * MS) } };
  const { outcomes } = repeatRun(ledTrace(crash(1000)).run as Run, 1100 * MS, [slow], 10);
  expect(outcomes).toMatchObject(Array(10).fill({ length: null, isSplit: false, isSlow: true }));
});

test('narrow timeouts split nearly every vote, and a split vote costs at least one more timeout', () => {
  const [wide, narrow] = [300, 160].map((max) => repeat([crash(1000)], { electionMax: max * MS }));
  expect(wide.outcomes.filter(({ isSlow }) => isSlow)).toEqual([]);
  expect(wide.splits).toBeGreaterThan(5);
  expect(wide.splits).toBeLessThan(50);
  expect(narrow.splits).toBeGreaterThan(185);
  expect(median(narrow.lengths)).toBeGreaterThan(5 * median(wide.lengths)!);
  for (const { length, isSplit } of wide.outcomes) if (isSplit) expect(length).toBeGreaterThan((300 - 75) * MS);
});

test('without a majority, no outcome ends and no vote is split', () => {
  const { outcomes } = repeat([crash(1000), crash(1010, 2), crash(1020, 3)], {}, 10);
  expect(outcomes).toMatchObject(Array(10).fill({ length: null, isSplit: false, isSlow: false }));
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
  const network = { ...USUAL.network, latency: exactly(5 * MS) };
  const config = { ...USUAL, network, disk: exactly(0), timing: { ...USUAL.timing, electionMax: max * MS } };
  const ours = repeatRun(runOf(3, config, SECOND, FAILURES.crash), SECOND, [], 600).splits / 600;
  // The standard error of the difference is at most 0.03.
  expect(Math.abs(ours - theirs)).toBeLessThan(0.1);
});

test.each<[string, ActionAt[]]>([
  ['removed', [[600, { type: 'changeMembers', server: 1, voters: [1, 3, 4, 5], joint: false }], crash(690, 2)]],
  ['cut off', [[600, { type: 'cut', from: 1, to: 2 }], crash(690, 2)]],
])('a %s server that crashed before its timeout doesn’t depose the leader in the replays', (_, before) => {
  const { run } = ledTrace(...before, crash(950));
  expect(repeatRun(run as Run, 1000 * MS, [], 20).outcomes).toHaveLength(20);
});
