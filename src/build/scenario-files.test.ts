import { runInNewContext } from 'node:vm';
import { expect, test } from 'vitest';
import { SCENARIOS } from '../lessons/scenarios';
import { SCENARIO_DATA } from '../lessons/scenarios/data';
import { scenarioFiles } from './scenario-files';

test('each scenario is in the file that its id leads to, as the page has it', () => {
  const files = scenarioFiles(SCENARIOS);
  for (const { id, run, until } of SCENARIOS) {
    const code = files.findLast(({ first }) => first <= id)?.code ?? '';
    expect([...runInNewContext(code, { exports: {} })]).toContainEqual({ id, run, until });
  }
});

test('the data of the page loses nothing when it is written out', () => {
  expect(JSON.parse(JSON.stringify(SCENARIO_DATA))).toEqual(SCENARIO_DATA);
  expect(SCENARIO_DATA.find(({ id }) => id === 'figure-8')?.moment).toBeGreaterThan(0);
});

test('a file with another run has another name', () => {
  const [first] = SCENARIOS;
  const [before, after] = [first, { ...first, until: first.until + 1 }].map((one) => scenarioFiles([one])[0].fileName);
  expect(after).not.toBe(before);
});
