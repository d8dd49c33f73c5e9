import { expect, test } from 'vitest';
import type { RuleId } from '../../../engine/raft';
import { frameAt } from '../../../engine/trace/frame-at';
import { createTrace, transitionsBetween } from '../../../engine/trace/trace-operations';
import { findProtocolViolations } from '../../../testing/runs/protocol-run-helpers';
import { runOfScenario } from '../../../testing/runs/simulator-test-helpers';
import { decisionToShow, rejectedAppendCells, violationLocationOf } from './decision-to-show';

/** The frame `later` microseconds after a rule fires, skipping the first `skip` times that it does. */
function after(scenario: string, rule: RuleId, later = 0, skip = 0) {
  const trace = createTrace(runOfScenario(scenario));
  const { at } = transitionsBetween(trace, 0, 2_000_000).filter(({ rules }) => rules.includes(rule))[skip];
  return frameAt(trace, at + later);
}

test('the last decision is shown, or that of the selected server or reply', () => {
  const frame = after('stale-candidate', 'refuseStaleLog', 3000);
  const first = frame.decisions.find(({ evidence, answer }) => evidence?.type === 'lastEntries' && answer === 'no');
  const reply = frame.messages.find(({ from, positive }) => from === first?.server && positive === false);
  expect(decisionToShow(frame, null)).toBe(frame.decisions.at(-1));
  expect(decisionToShow(frame, { type: 'server', id: 5 })?.question.type).toBe('stand');
  expect(reply && decisionToShow(frame, { type: 'message', key: reply.key })).toBe(first);
});

test('beside a sentence, only a recent decision of a server that it names is shown', () => {
  const frame = after('stale-candidate', 'refuseStaleLog');
  expect(decisionToShow(frame, null, [4])?.server).toBe(4);
  expect(decisionToShow(frame, null, [1])).toBeNull();
  expect(decisionToShow(after('stale-candidate', 'refuseStaleLog', 30_000), null, [4])).toBeNull();
});

test('refusals stay while the leader walks back, and go when the logs meet', () => {
  const walking = after('lagging-follower', 'failConsistencyCheck', 0, 2);
  expect(rejectedAppendCells(walking)).toMatchObject([6, 5, 4].map((index) => ({ server: 5, index })));
  expect(rejectedAppendCells(after('lagging-follower', 'failConsistencyCheck', 60_000, 4))).toEqual([]);
});

test('two leaders of a term are marked with the vote that both have counted, but not before', async () => {
  const run = runOfScenario('break-voteTwice');
  const [violation] = await findProtocolViolations(run, 2_000_000);
  const at = (time: number) => violationLocationOf(violation, frameAt(createTrace(run), time));
  expect(at(violation.at - 1)).toBeNull();
  expect(at(violation.at)?.servers).toHaveLength(2);
  expect(at(violation.at)?.election?.voters).not.toEqual([]);
});
