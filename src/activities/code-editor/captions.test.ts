/** The captions of a run in which the reader's own function makes the decisions. */
import { expect, test } from 'vitest';
import { type Run, SECOND } from '../../engine/sim';
import { explainTransition } from '../../engine/trace/explain/explain-transition';
import { createTrace, extendTrace, transitionsBetween } from '../../engine/trace/trace-operations';
import type { RaftTrace } from '../../engine/trace/trace-types';
import { topicTextsOf } from '../../i18n';
import { explanationTexts } from '../../i18n/en/explanations/explanations';
import { exactly, facts } from '../../testing/wording';
import { simulateUserFunction, type UserFunctionId } from '../../user-code/rules';
import { FUZZ_RUN_DURATION, nthFuzzRun } from '../../user-code/rules/demo-and-fuzz-runs';

function captionsOf(run: Run, rule: string): readonly string[] {
  const trace = createTrace(run) as unknown as RaftTrace;
  extendTrace(trace, 5 * SECOND);
  return transitionsBetween(trace, 0, 5 * SECOND)
    .filter(({ rules }) => (rules as readonly string[]).includes(rule))
    .slice(0, 40)
    .map((transition) => {
      const { topic, facts } = explainTransition(trace, transition);
      if (rule === 'overruled') expect(topic).toBe(rule);
      return (topic === 'overruled' ? explanationTexts.overruledByFunction : topicTextsOf(explanationTexts, topic)).why(
        facts,
      );
    });
}

const captions = (id: UserFunctionId, answer: string, rule: string): readonly string[] => {
  const source = `const ${id} = (me, request) => ${answer};`;
  for (let place = 0; place < 100; place++) {
    const { run, differences } = simulateUserFunction(nthFuzzRun(id, 1, place), FUZZ_RUN_DURATION, { id, source });
    if (differences.length > 0) return captionsOf(run, rule);
  }
  return [];
};

const overruled = (known: object) => exactly(explanationTexts.overruledByFunction.why(facts(known)));

test.each([
  ['keepEntries', 'Math.max(0, request.prevLogIndex - 2)', { decision: { type: 'keepEntries' }, count: 2 }],
  ['keepEntries', 'me.lastLogIndex', { decision: { type: 'keepEntries' }, count: 0 }],
  ['grantVote', 'false', { decision: { type: 'grantVote', answer: false } }],
  ['persist', "['currentTerm', 'log']", { decision: { type: 'storeVote' } }],
  ['countVotes', 'true', { decision: { type: 'countVotes', answer: true } }],
] as const)('%s returns %s', (id, answer, known) => {
  const told = captions(id, answer, 'overruled');
  expect(told).toContainEqual(expect.stringMatching(overruled(known)));
  expect(told).not.toContainEqual(expect.stringMatching(overruled({ decision: undefined })));
});

test('Raft’s rules do not tell who can win, where a function decides', () => {
  const told = captions('grantVote', 'request.lastLogIndex > me.lastLogIndex', 'electAgain');
  expect(told.length).toBeGreaterThan(0);
  expect(new Set(told.map((one) => one.replace(/\d+/g, '#')))).toMatchInlineSnapshot(`
    Set {
      "S# timed out again without winning term # or hearing from a winner. It starts term #.",
    }
  `);
});
