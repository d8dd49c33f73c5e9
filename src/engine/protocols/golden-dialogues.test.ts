/** Prints every non-Raft scenario as a dialogue that shows what happened and which rules fired. */
import { describe, expect, test } from 'vitest';
import { nonRaftScenarioById, SCENARIO_PLANS, scenarioPlansOf } from '../../content/protocols';
import { nonRaftProtocolTexts as texts } from '../../i18n/en/protocols/protocols';
import { notableTransitionSentence } from '../../picture/texts/protocol-sentences';
import { expectGolden } from '../../testing/golden';
import { findProtocolViolations, transitionsOf } from '../../testing/runs/protocol-run-helpers';
import { MILLISECOND } from '../sim';
import type { NonRaftProtocolId } from './protocol-definition';

/** How far past a scenario's key moment the dialogue goes, to include its consequences. */
const LATER = 60 * MILLISECOND;

async function dialogueOf(id: NonRaftProtocolId, scenario: string): Promise<string> {
  const { run, climax } = nonRaftScenarioById(id, scenario);
  const violations = await findProtocolViolations(run, climax + LATER);
  const lines = transitionsOf(run, climax + LATER).flatMap((step) => {
    const sentence = notableTransitionSentence(texts, id, step);
    const broken = violations.filter(({ seq }) => seq === step.seq).map(({ text }) => `            !! ${text}`);
    if (sentence === null) return broken;
    const mark = step.at === climax ? '*' : ' ';
    const rules = step.rules.length === 0 ? '' : `  [${step.rules.join(' ')}]`;
    return [`${(step.at / MILLISECOND).toFixed(3).padStart(9)} ${mark}${sentence}${rules}`, ...broken];
  });
  return [`# ${texts.scenes[scenario].title}`, ...lines].join('\n');
}

describe.each(Object.keys(SCENARIO_PLANS) as NonRaftProtocolId[])('%s', (id) => {
  const scenarios = scenarioPlansOf(id).map((plan) => plan.id);

  test.each(scenarios)('%s', async (scenario) => {
    expectGolden(`protocols/${id}-${scenario}`, await dialogueOf(id, scenario));
  });

  test('each scenario has an id of its own', () => {
    expect(new Set(scenarios).size).toBe(scenarios.length);
  });
});
