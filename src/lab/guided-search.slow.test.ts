import { describe, expect, it, test } from 'vitest';
import { findViolations } from '../engine/invariants/safety-monitor';
import type { RuleSwitch } from '../engine/raft';
import { decodeRun, encodeRun } from '../engine/share/run-link';
import { randomSample } from '../testing/seeded-sample';
import {
  counterexampleLength,
  findFirstViolation,
  type GuidedSearchProgress,
  guidedViolationSearch,
  runGeneratorToEnd,
  shrinkCounterexamples,
  type ViolatingRun,
} from '.';
import { ROUNDS_BEFORE_CORNER_CASE_SEARCH } from './raft/raft-only-searches';

/**
 * Rules that a safety property depends on. `most` is the longest counterexample allowed, usually twice the shortest
 * known schedule, counting an exchange of messages as one step. `seed` finds a violation quickly.
 */
const KNOWN: readonly (readonly [off: RuleSwitch, most: number, seed: number])[] = [
  ['voteTwice', 8, 14],
  ['noElectionRestriction', 12, 13],
  ['commitOldTerm', 26, 4],
  ['noConsistencyCheck', 12, 13],
  ['commitNoMin', 16, 4],
  ['acceptStaleLeader', 12, 7],
  ['quorumHalf', 8, 14],
  ['noPersistVote', 10, 13],
  ['noPersistTerm', 10, 4],
  ['ackBeforeFsync', 14, 11],
  ['sameTermClearsVote', 10, 13],
  ['lengthOnly', 20, 6],
  ['lastTermOnly', 16, 8],
  ['noTruncate', 16, 12],
  ['overTruncate', 14, 5],
  ['countSentAsAcked', 10, 12],
  ['countStaleReplies', 16, 12],
  ['configJump', 16, 8],
  ['configBeforeNoop', 24, 8],
  ['configOverlap', 14, 14],
  ['readLocal', 14, 2],
  ['readNoNoop', 14, 11],
  ['leaseDrift', 12, 12],
  ['noDedup', 12, 8],
];

/** The findings of the first round of the corner-case search that has any. */
function search(seed: number, off: readonly RuleSwitch[], rounds = 30): readonly ViolatingRun[] {
  for (let round = ROUNDS_BEFORE_CORNER_CASE_SEARCH; round < rounds; round++) {
    const { findings } = runGeneratorToEnd(guidedViolationSearch, { seed, off, round, moves: 20_000 });
    if (findings.length > 0) return findings;
  }
  return [];
}

test.each(randomSample(KNOWN))(
  'without the rule, %s is broken in at most %i actions',
  (off, most, seed) => {
    const findings = search(seed, [off]);
    expect(findings.length).toBeGreaterThan(0);
    const { best } = runGeneratorToEnd(shrinkCounterexamples, findings);
    expect(counterexampleLength(best)).toBeLessThanOrEqual(most);
    // A link replays the run, and nothing breaks when the rule is on.
    const link = decodeRun(encodeRun(best.run));
    expect(link.ok && findViolations(link.value, best.violation.at)).toEqual([best.violation]);
    const { config } = best.run;
    const sound = { ...best.run, config: { ...config, options: { ...config.options, off: [] } } };
    expect(findFirstViolation(sound, 2 * best.violation.at)).toBeNull();
  },
  180_000,
);

describe('the guided search', () => {
  const task = { seed: 5, off: ['voteTwice'] as const, round: 0, moves: 2000 };

  it('is the same for the same seed, and different for others', () => {
    expect([...guidedViolationSearch(task)]).toEqual([...guidedViolationSearch(task)]);
    expect(runGeneratorToEnd(guidedViolationSearch, task)).not.toEqual(
      runGeneratorToEnd(guidedViolationSearch, { ...task, seed: 6 }),
    );
  });

  it.each(Array.from({ length: 6 }, (_, i) => i))('finds nothing in correct Raft, in any style (%i)', (part) => {
    for (let round = part * 9; round < part * 9 + 9; round++) {
      expect(runGeneratorToEnd(guidedViolationSearch, { seed: 3, off: [], round, moves: 700 }).findings).toEqual([]);
    }
  });

  it('never expires a timer that a lease depends on', () => {
    // These rounds use the style with leases, once with few servers and once with more.
    for (const round of [37, 79]) {
      expect(runGeneratorToEnd(guidedViolationSearch, { seed: 1, off: [], round, moves: 8000 }).findings).toEqual([]);
    }
  });

  it('reports its progress', () => {
    const words: GuidedSearchProgress[] = [...guidedViolationSearch({ ...task, off: [] })];
    expect(words.length).toBeGreaterThan(10);
    expect(words.map(({ moves }) => moves)).toEqual(words.map(({ moves }) => moves).toSorted((a, b) => a - b));
    expect(words.at(-1)?.places).toBeGreaterThan(words[0].places);
  });

  it('respects its limit of moves', () => {
    expect(runGeneratorToEnd(guidedViolationSearch, { ...task, off: [], moves: 500 }).moves).toBeLessThan(505);
  });
});

describe('shrinking', () => {
  const findings = search(2, ['noElectionRestriction']);
  const { best } = runGeneratorToEnd(shrinkCounterexamples, findings);

  it('keeps the violated property and never lengthens the run', () => {
    for (const { best: shortest } of shrinkCounterexamples(findings)) {
      expect(counterexampleLength(shortest)).toBeLessThanOrEqual(Math.max(...findings.map(counterexampleLength)));
      expect(findFirstViolation(shortest.run, shortest.violation.at)).toEqual(shortest);
    }
    expect(findings.map(({ violation }) => violation.property)).toContain(best.violation.property);
  });

  it('leaves no unnecessary action', () => {
    const { actions } = best.run;
    for (const action of actions) {
      const run = { ...best.run, actions: actions.filter((other) => other !== action) };
      expect(findFirstViolation(run, 2 * best.violation.at)?.violation.property).not.toBe(best.violation.property);
    }
  });

  it('leaves no unnecessary special setting', () => {
    expect(best.run.config.servers).toBe(3);
    expect(best.run.config.options.batchMax).toBe(8);
    expect(best.run.config.options.off).toEqual(['noElectionRestriction']);
  });

  it('restores rules that were switched off unnecessarily', () => {
    const [finding] = search(1, ['voteTwice', 'noDedup']);
    const shortest = runGeneratorToEnd(shrinkCounterexamples, [finding]).best;
    expect(shortest.run.config.options.off).toHaveLength(1);
  });
});
