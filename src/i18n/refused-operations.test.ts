import { expect, test } from 'vitest';
import { compileScenario } from '../engine/scenario-text';
import { SECOND } from '../engine/sim';
import { explainTransition } from '../engine/trace/explain/explain-transition';
import { createTrace, transitionsBetween } from '../engine/trace/trace-operations';
import { EXPLANATION_TEXTS, topicTextsOf } from '.';

test.each([
  ['x++', 'en', 'isn’t a number'],
  ['x++', 'zh-CN', '整数'],
  ['x:milk→jam', 'en', 'expected value'],
])('a failed %s is explained by its own cause in %s', async (operation, language, cause) => {
  const scenario = compileScenario(`S1: 1:x=tea |, leader\nS2: 1 |\nS3: 1 |\nwrite ${operation} at S1`);
  if (!scenario.ok) throw new Error(JSON.stringify(scenario.error));
  const trace = createTrace(scenario.value.run);
  const { why } = topicTextsOf(await EXPLANATION_TEXTS.load(language), 'clientRefused');
  const reasons = transitionsBetween(trace, 0, SECOND)
    .map((transition) => explainTransition(trace, transition))
    .flatMap(({ topic, facts }) => (topic === 'clientRefused' ? why(facts) : []));
  expect(reasons).toEqual([expect.stringContaining(cause)]);
});
