import { expect, test } from 'vitest';
import { createRaftRun, defaultRunConfig, type RecordedAction, SECOND } from '../../engine/sim';
import { runGeneratorToEnd } from '../run-generator-task';
import { findNeededRules } from './needed-rules';

const config = defaultRunConfig();

/** With seed 1, S4 is the leader, and S5 misses its write. */
const LAGGING: readonly RecordedAction[] = [
  { at: 421_994, action: { type: 'isolate', server: 5 } },
  {
    at: 421_995,
    action: { type: 'clientRequest', client: 1, operation: { type: 'put', key: 'x', value: '1' }, to: 4 },
  },
  { at: 1_021_996, action: { type: 'heal' } },
];

const check = (actions: readonly RecordedAction[], rules: readonly string[], seen = 0) =>
  runGeneratorToEnd(findNeededRules, { run: { ...createRaftRun(1), actions }, group: 1, seen, rules });

test('a long run is checked only at its start, and says where that ended', () => {
  const late: RecordedAction = { at: 3600 * SECOND, action: { type: 'drop', message: 1 } };
  const { needed, cutAt } = check([...LAGGING, late], ['noElectionRestriction']);
  expect(needed).toMatchObject([{ rule: 'noElectionRestriction' }]);
  expect(cutAt).toBeLessThan(120 * SECOND);
});

test('only the rule that’s off is blamed for a violation in the reader’s own run', () => {
  const off: RecordedAction = {
    at: 400_000,
    action: { type: 'setOptions', options: { ...config.options, off: ['noElectionRestriction'] } },
  };
  expect(check([off, ...LAGGING], ['noElectionRestriction', 'configJump'])).toMatchObject({
    needed: [{ rule: 'noElectionRestriction', decision: { isOn: false } }],
    broken: { off: ['noElectionRestriction'] },
  });
});

test('a run with PreVote depends on it when a server comes back', () => {
  const on: RecordedAction = {
    at: 400_000,
    action: { type: 'setOptions', options: { ...config.options, preVote: true } },
  };
  expect(check([on, ...LAGGING], ['noPreVote', 'stickyLeader'])).toMatchObject({
    needed: [{ rule: 'noPreVote', harm: { type: 'deposed', leader: 4, by: 5 } }],
    cutAt: null,
  });
});
