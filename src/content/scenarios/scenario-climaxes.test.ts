import { describe, expect, test } from 'vitest';
import { runOfRaftGroup } from '../../engine/sim';
import { mostNotableTransitionAt } from '../../engine/trace/explain/transition-topics';
import { createTrace, extendTrace } from '../../engine/trace/trace-operations';
import { scenarioClimaxTexts as en } from '../../i18n/en/core/scenarios';
import { scenarioClimaxTexts as zh } from '../../i18n/zh/core/scenarios';
import { findContradictedClaims } from '../../testing/teaching/find-false-caption-claims';
import { raftGroupClusterAt } from '../chapters/locate-steps';
import { SCENARIOS } from '.';
import { findScenarioClimaxTransition, scenarioClimaxOf } from './scenario-climaxes';

/** The servers that a text names. */
const named = (text: string) => [...new Set(text.match(/S\d/g))].sort();

describe.each(SCENARIOS)('$id', (scenario) => {
  const { id, run, until } = scenario;
  const found = findScenarioClimaxTransition(scenario);
  const words = [en, zh].map((all: Readonly<Record<string, { sees: string; tries: string }>>) => all[id]);

  test('has a climax at which its sentence is true', () => {
    if (found === null) throw new Error('add it to scenario-climaxes.ts');
    expect(found.at).toBeLessThanOrEqual(until);
    expect(scenarioClimaxOf(scenario)?.holds(raftGroupClusterAt(run, 1, found.at, found.seq))).toBe(true);
  });

  test('what its sentence counts is what one sees', () => {
    if (found === null) return;
    const at = raftGroupClusterAt(run, 1, found.at, found.seq);
    expect(findContradictedClaims('en', words[0].sees, at)).toEqual([]);
    expect(findContradictedClaims('zh-CN', words[1].sees, at)).toEqual([]);
  });

  test('the page explains the climax there, and not something else', () => {
    const trace = createTrace(runOfRaftGroup(run, 1));
    extendTrace(trace, found?.at ?? 0);
    expect(mostNotableTransitionAt(trace, found?.at ?? 0)?.seq).toBe(found?.seq);
  });

  test('says what to see and what to try in both languages, about the same servers', () => {
    const [english, chinese] = words;
    expect(english?.sees, 'say it in `scenarioClimaxTexts` of core/scenarios.ts').toBeTruthy();
    expect(english?.tries, 'say it in `scenarioClimaxTexts` of core/scenarios.ts').toBeTruthy();
    expect(named(chinese?.sees ?? '')).toEqual(named(english?.sees ?? ''));
    expect(named(chinese?.tries ?? '')).toEqual(named(english?.tries ?? ''));
  });
});
