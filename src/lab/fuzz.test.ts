import { describe, expect, it } from 'vitest';
import { findViolations } from '../engine/invariants/safety-monitor';
import { defaultRaftOptions } from '../engine/raft';
import { SECOND, simulateRaftRun } from '../engine/sim';
import {
  chaosRun,
  counterexampleLength,
  faultFreeRun,
  findViolationForSeed,
  fuzzUntilViolation,
  runGeneratorToEnd,
  shrinkCounterexamples,
} from '.';

const LENGTH = 20 * SECOND;

describe('chaos', () => {
  it('is the same for the same seed, and different for others', () => {
    expect(chaosRun(5, 5, LENGTH)).toEqual(chaosRun(5, 5, LENGTH));
    expect(chaosRun(5, 5, LENGTH)).not.toEqual(chaosRun(6, 5, LENGTH));
  });

  it('contains every kind of failure', () => {
    const types = new Set<string>();
    for (let seed = 0; seed < 6; seed++) {
      for (const { action } of chaosRun(seed, 5, 60 * SECOND, defaultRaftOptions(), true).actions)
        types.add(action.type);
    }
    const promised = ['crash', 'restart', 'pause', 'resume', 'partition', 'heal', 'isolate', 'rejoin', 'cut', 'repair'];
    for (const type of [...promised, 'setNetwork', 'hold', 'release', 'expireTimer']) expect(types).toContain(type);
    expect(chaosRun(0, 5, 60 * SECOND).actions.some(({ action }) => action.type === 'expireTimer')).toBe(false);
  });

  it('still lets clients get answers', () => {
    const cluster = simulateRaftRun(chaosRun(3, 5, 60 * SECOND), 60 * SECOND);
    expect(Math.max(...cluster.hosts.map(({ server }) => server.commitIndex))).toBeGreaterThan(50);
  });

  it('without failures elects one leader, once', () => {
    const cluster = simulateRaftRun(faultFreeRun(3, 5), 60 * SECOND);
    expect(cluster.hosts.map(({ server }) => server.currentTerm)).toEqual([1, 1, 1, 1, 1]);
  });
});

describe('the hunt', () => {
  const options = { ...defaultRaftOptions(), off: ['voteTwice'] as const };

  it('finds nothing in correct Raft', () => {
    expect(findViolationForSeed(1, 5, LENGTH, defaultRaftOptions())).toBeNull();
  });

  it('finds a planted fault, and shrinks the run to few actions that violate the same property', () => {
    const { runs, finding } = runGeneratorToEnd(fuzzUntilViolation, {
      seed: 0,
      runs: 5,
      servers: 5,
      length: LENGTH,
      options,
      wide: false,
    });
    expect(runs).toBe(1);
    expect(finding?.violation.property).toBe('electionSafety');
    if (finding === null) return;
    const { best } = runGeneratorToEnd(shrinkCounterexamples, [finding]);
    expect(counterexampleLength(best)).toBeLessThan(10);
    expect(findViolations(best.run, best.violation.at)).toEqual([best.violation]);
  });

  it('reports its progress', () => {
    const steps = fuzzUntilViolation({
      seed: 1,
      runs: 2,
      servers: 3,
      length: SECOND,
      options: defaultRaftOptions(),
      wide: true,
    });
    expect([...steps]).toEqual([1, 2]);
  });
});
