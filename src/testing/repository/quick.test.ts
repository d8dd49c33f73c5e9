import { expect, test } from 'vitest';
import { chooseChecks, readSources } from './quick';

const sources = readSources();
const checksOf = (file: string) => chooseChecks([file], sources);

test.each([
  ['src/content/tours/tour.en.raft', 'src/activities/chapter/step-events.test.ts'],
  ['src/engine/raft/send-entries.ts', 'src/engine/raft/step.test.ts'],
  ['src/engine/protocols/paxos/protocol.ts', 'src/engine/protocols/protocols.test.ts'],
  ['src/i18n/en/sandbox/comparison.ts', 'src/tools/compare/truth.test.ts'],
  ['src/i18n/zh/sandbox/comparison.ts', 'src/tools/compare/truth.test.ts'],
  ['src/i18n/en/core/app.ts', 'src/i18n/i18n.test.ts'],
  ['docs/guides/scenarios.md', 'src/testing/repository/docs.test.ts'],
  ['docs/guides/trace.md', 'src/tools/recording/example-recording.test.ts'],
  ['src/deleted.ts', 'src/testing/repository/docs.test.ts'],
])('a change to %s selects %s, and few other tests', (file, covering) => {
  const { tests, unchecked } = checksOf(file);
  expect(tests).toContain(covering);
  expect(tests.length).toBeLessThan(30);
  expect(unchecked.size).toBe(0);
});

test.each([
  ['src/steps/StepQuestion.tsx', /^npx playwright test .*answers\.spec\.ts/],
  ['src/tools/algorithm/focus.css', /^npx playwright test algorithm\.spec\.ts/],
  ['e2e/class.spec.ts', /^npx playwright test class\.spec\.ts$/],
  ['src/cli/class.slow.test.ts', /^npx vitest run src\/cli\/class\.slow\.test\.ts$/],
  ['package.json', /^npm test$/],
])('%s counts as unchecked, with the command that checks it', (file, command) => {
  expect(checksOf(file).unchecked.get(file)).toMatch(command);
});

test('tests in a folder don’t cover a file that none of them loads', () => {
  const project = new Map([
    ['src/a/used.ts', ''],
    ['src/a/unused.ts', ''],
    ['src/a/a.test.ts', "import { used } from './used';"],
  ]);
  const { tests, unchecked } = chooseChecks(['src/a/used.ts', 'src/a/unused.ts'], project);
  expect([tests, [...unchecked]]).toEqual([['src/a/a.test.ts'], [['src/a/unused.ts', 'npm test']]]);
});
