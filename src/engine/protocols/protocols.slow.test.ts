/** The non-Raft protocols stay safe through thousands of faults, and violate a property when a rule is off. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { chaosProtocolRun } from '../../lab/random-protocol-runs';
import { findProtocolViolations } from '../../testing/runs/protocol-run-helpers';
import { SECOND } from '../sim';
import type { NonRaftOptions } from './default-config';
import { findProtocolKit } from './kit-registry';
import type { NonRaftProtocolId } from './protocol-definition';
import { NON_RAFT_PROTOCOL_IDS } from './protocol-registry';

const brokenBy = (
  id: NonRaftProtocolId,
  seed: number,
  servers: number,
  options: Partial<NonRaftOptions>,
  length = 4 * SECOND,
) => findProtocolViolations(chaosProtocolRun(id, seed, servers, length, options), length);

// Naive replication is skipped: it exists to show a protocol that is not safe.
describe.each(NON_RAFT_PROTOCOL_IDS.filter((id) => id !== 'copying'))('%s', (id) => {
  const modes = [null, ...(findProtocolKit(id)?.modes ?? [])];

  test('keeps its promises, whatever fails', async () => {
    await fc.assert(
      fc.property(
        fc.nat(1_000_000),
        fc.integer({ min: 3, max: 7 }),
        fc.constantFrom(...modes),
        async (seed, servers, mode) => {
          expect(await brokenBy(id, seed, servers, { mode }, 2 * SECOND)).toEqual([]);
        },
      ),
      { seed: 20, numRuns: 200 },
    );
  });
});

// Without each of these rules, some run violates a property. Naive replication does so with no rule turned off. The
// search starts at a seed that is known to find a violation.
describe.each([
  ['two-phase-commit', 'persistFirst', 'agreement', 360],
  ['two-phase-commit', 'waitInDoubt', 'agreement', 1],
  ['two-phase-commit', 'needAllVotes', 'unanimity', 1],
  ['paxos', 'persistFirst', 'majority', 141],
  ['paxos', 'keepPromise', 'agreement', 38],
  ['paxos', 'adoptValue', 'agreement', 132],
  ['zab', 'latestHistory', 'totalOrder', 15],
  ['zab', 'latestHistory', 'confirmed', 15],
  ['zab', 'cutExtra', 'totalOrder', 60],
  ['zab', 'needMajority', 'totalOrder', 60],
  ['copying', 'nothing', 'confirmed', 1],
] as const)('%s without %s', (id, rule, promise, first) => {
  test(`breaks ${promise}`, async () => {
    const modes = [null, ...(findProtocolKit(id)?.modes ?? [])];
    const broken = new Set<string>();
    for (let seed = first; seed < first + 1500 && !broken.has(promise); seed++) {
      const options = { off: [rule], mode: modes[seed % modes.length] };
      for (const { property } of await brokenBy(id, seed, 3 + (seed % 5), options)) broken.add(property);
    }
    expect([...broken]).toContain(promise);
  });
});
