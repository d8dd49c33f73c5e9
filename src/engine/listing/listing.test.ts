import { describe, expect, test } from 'vitest';
import { LINKABLE_RAFT_SCENARIOS } from '../../content/scenarios/linkable-scenarios';
import { allFeaturesChaosRun, chaosRun } from '../../lab/raft/chaos-runs';
import { IS_FULL_TEST, sampleUnlessFull, TEST_SEED } from '../../testing/seeded-sample';
import { findViolations } from '../invariants';
import { defaultRaftOptions, type RaftOptions, type RequestVote } from '../raft';
import { type Run, SECOND } from '../sim';
import { createTrace } from '../trace/trace-operations';
import { type AnyLine, flatten } from './interpreter';
import { LINE_SWITCHES } from './line-switches';
import { LISTING } from './listing';
import { type ListingStep, listingStep, listingStepsBetween, needsRule } from './listing-step';
import { applyEdit, CORE_SWITCHES, listingFor, replace, skip } from './variants';
import { replyToCandidate, resetElectionTimer } from './vocabulary';

const LENGTH = (IS_FULL_TEST ? 20 : 4) * SECOND;
const SIZES = [5, 3, 4, 2, 7];

const chaos = (seed: number, options: Partial<RaftOptions> = {}, length = LENGTH): Run =>
  chaosRun(seed, SIZES[seed % SIZES.length], length, { ...defaultRaftOptions(), ...options }, seed % 2 === 1);

const stepsOf = (run: Run, until = LENGTH) => listingStepsBetween(createTrace(run), 0, until);

/** The steps that highlight no lines of the listing, with enough detail to reproduce them. */
const unlit = (steps: readonly ListingStep[]) =>
  steps.flatMap(({ extension, transition: { at, kind, rules } }) =>
    extension ? `${extension}: ${kind} at ${at}, ${rules}` : [],
  );

describe('the listing does what the engine does', () => {
  test.each(Array.from({ length: IS_FULL_TEST ? 80 : 5 }, (_, i) => TEST_SEED + i))('with seed %i', (seed) => {
    const steps = stepsOf(chaos(seed));
    expect(steps.length).toBeGreaterThan(20);
    expect(unlit(steps)).toEqual([]);
  });

  test.each([{ noop: false }, { batchMax: 1 }])('with %o', (options) => {
    expect(unlit(stepsOf(chaos(TEST_SEED, options)))).toEqual([]);
  });

  // After a violation, the engine meets situations that Raft has no lines for, such as two leaders in one term.
  test.each(CORE_SWITCHES)('with %s, up to the first violation of safety', (rule) => {
    const run = chaosRun(TEST_SEED, 3 + (TEST_SEED % 3), LENGTH, { ...defaultRaftOptions(), off: [rule] }, true);
    const [first] = findViolations(run, LENGTH);
    // The next test covers the step in which a leader overwrites its own log.
    const until = first?.property === 'leaderAppendOnly' ? first.at - 1 : first?.at;
    expect(unlit(stepsOf(run, until))).toEqual([]);
  });

  // The listing would replicate the foreign entries at once, while the engine waits for the next heartbeat.
  test('no lines are lit when a stale leader’s request makes the current leader’s log longer', () => {
    const run = chaosRun(140999855, 5, 20 * SECOND, { ...defaultRaftOptions(), off: ['acceptStaleLeader'] }, true);
    const [{ at, property }] = findViolations(run, 3 * SECOND);
    expect(property).toBe('leaderAppendOnly');
    const steps = stepsOf(run, at).filter(({ lines }) => lines.length === 0);
    expect(steps.map(({ transition, before }) => [transition.at, before.server.role])).toEqual([[at, 'leader']]);
  });

  test.each(CORE_SWITCHES)('in the shortest run that breaks with %s, but only with that edit', (rule) => {
    const { run, until } = LINKABLE_RAFT_SCENARIOS.find(({ id }) => id === `break-${rule}`)!;
    expect(stepsOf(run, until).some((step) => needsRule(step, rule))).toBe(true);
  });
});

describe('the comparison with the engine', () => {
  // The seeds are fixed because these runs must reach every line.
  const { run, until } = LINKABLE_RAFT_SCENARIOS.find(({ id }) => id === 'break-countStaleReplies')!;
  const lateVote = { ...run, config: { ...run.config, options: { ...run.config.options, off: [] } } };
  const steps = [
    ...[1, 5, 9].flatMap((seed) => stepsOf(chaos(seed, {}, 20 * SECOND), 20 * SECOND)),
    ...stepsOf(lateVote, until),
  ];
  const rejects = (listing: readonly AnyLine[], line: string) =>
    steps.some(
      ({ transition, before, after, lines }) =>
        lines.some(({ id, check }) => id === line && check?.holds !== false) &&
        listingStep(transition, before, after, listing).lines.length === 0,
    );

  test.each(flatten(LISTING).map(({ line }) => line.id))('fails if %s is skipped', (id) => {
    let fails = true;
    try {
      fails = rejects(applyEdit(LISTING, skip(id)), id);
    } catch (error) {
      // A later line needed a variable that the skipped line sets, or a loop no longer ends.
      expect(String(error)).toMatch(/undefined|never ends/);
    }
    expect(fails).toBe(true);
  });

  test('fails if denying a vote resets the election timer', () => {
    const mistake = replace<RequestVote>('upToDate', {
      act: (x) => {
        resetElectionTimer(x);
        replyToCandidate(x, false);
      },
    });
    expect(rejects(applyEdit(LISTING, mistake), 'upToDate')).toBe(true);
  });
});

test('each of the 12 switches beside a line changes only that line', () => {
  const switches = Object.entries(LINE_SWITCHES).flatMap(([id, rules]) => rules.map((rule) => ({ id, rule })));
  expect(switches).toHaveLength(12);
  for (const { id, rule } of switches) {
    const changed = flatten(listingFor({ noop: true, off: [rule] })).filter(({ line }) => line.changedBy);
    expect(changed.map(({ line }) => line.id)).toEqual([id]);
  }
});

describe('a step that the listing does not cover', () => {
  const unnamed = (steps: readonly ListingStep[]) => unlit(steps).filter((text) => text.startsWith('other'));

  test.each([
    ['preVote', { preVote: true }],
    ['snapshots', { snapshotEvery: 3 }],
    ['pipeline', { pipeline: true }],
    ['conflictHint', { conflictHint: true }],
    ['checkQuorum', { checkQuorum: true }],
  ] as const)('lights nothing and names %s', (name, options) => {
    const steps = stepsOf(chaos(5, options, 8 * SECOND), 8 * SECOND).filter(({ extension }) => extension !== null);
    expect(new Set(steps.map(({ extension }) => extension))).toEqual(new Set([name]));
    expect(steps.flatMap(({ lines }) => lines)).toEqual([]);
  });

  test.each(sampleUnlessFull([1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12], 2))(
    'has a name with all features on (seed %i)',
    (seed) => {
      expect(unnamed(stepsOf(allFeaturesChaosRun(seed, 5, LENGTH)))).toEqual([]);
    },
  );

  test.each(
    sampleUnlessFull(
      LINKABLE_RAFT_SCENARIOS.filter(({ rule }) => !rule),
      5,
    ),
  )('has a name in $id', ({ run, until }) => {
    expect(unnamed(stepsOf(run, findViolations(run, until)[0]?.at ?? until))).toEqual([]);
  });
});
