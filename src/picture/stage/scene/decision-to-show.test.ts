import { expect, test } from 'vitest';
import type { RuleId } from '../../../engine/raft';
import { frameAt } from '../../../engine/trace/frame-at';
import { createTrace, transitionsBetween } from '../../../engine/trace/trace-operations';
import { findProtocolViolations } from '../../../testing/runs/protocol-run-helpers';
import { runOfScenario } from '../../../testing/runs/simulator-test-helpers';
import { rejectedAppendCells } from './decision-to-show';
import { violationToShow } from './violation-to-show';

/** The frame `later` microseconds after a rule fires, skipping the first `skip` times that it does. */
function after(scenario: string, rule: RuleId, later = 0, skip = 0) {
  const trace = createTrace(runOfScenario(scenario));
  const { at } = transitionsBetween(trace, 0, 2_000_000).filter(({ rules }) => rules.includes(rule))[skip];
  return frameAt(trace, at + later);
}

test('refusals stay while the leader walks back, and go when the logs meet', () => {
  const walking = after('lagging-follower', 'failConsistencyCheck', 0, 2);
  expect(rejectedAppendCells(walking)).toMatchObject([6, 5, 4].map((index) => ({ server: 5, index })));
  expect(rejectedAppendCells(after('lagging-follower', 'failConsistencyCheck', 60_000, 4))).toEqual([]);
});

test('two leaders of a term are marked with the vote that both have counted, but not before', async () => {
  const run = runOfScenario('break-voteTwice');
  const [violation] = await findProtocolViolations(run, 2_000_000);
  const at = (time: number) => violationToShow([violation], frameAt(createTrace(run), time), 0);
  expect(at(violation.at - 1)).toBeNull();
  expect(at(violation.at)?.servers).toHaveLength(2);
  expect(at(violation.at)?.election?.voters).not.toEqual([]);
});
