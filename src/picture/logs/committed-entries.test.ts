import { expect, test } from 'vitest';
import { figure7Scenario, figure8Scenario, rebuildFromSurvivorScenario } from '../../content/scenarios';
import { withRecordedAction } from '../../engine/sim';
import { frameAt } from '../../engine/trace/frame-at';
import { createTrace } from '../../engine/trace/trace-operations';
import type { Trace } from '../../engine/trace/trace-types';
import { stepsOfChapter } from '../../testing/pictures/chapter-films';
import { lessonOrThrow } from '../../testing/runs/scenario-helpers';
import { testRun } from '../../testing/runs/simulator-test-helpers';
import { en } from '../../testing/wording';
import { describeMarks } from '../stage/describe-marks';
import { committedEntries } from './committed-entries';

/** How the picture shows entry 2 in each log. */
const statesAt = (trace: Trace, time: number) =>
  describeMarks({ trace, time, view: { arrangement: 'rows' } }, { texts: en.stage }).logs.map(
    ({ cells }) => cells[1]?.state,
  );

test('an entry is dashed only until it is committed, even if its leader crashes before anybody hears of it', () => {
  const write = { type: 'clientRequest', client: 1, operation: { type: 'put', key: 'x', value: '1' }, to: 1 } as const;
  const run = testRun({
    seed: 4,
    actions: [
      [1, { type: 'expireTimer', server: 1 }],
      [200, write],
    ],
  });
  const calm = createTrace(run);
  let commit = 200_000;
  while (frameAt(calm, commit).servers[0].commitIndex < 2) commit += 1000;
  const crashed = createTrace(withRecordedAction(run, commit, { type: 'crash', server: 1 }));
  expect(new Set(statesAt(crashed, commit - 2000))).toEqual(new Set(['open']));
  expect(new Set(statesAt(crashed, commit + 1000).slice(1))).toEqual(new Set(['unaware']));
});

test('with a rule off, a follower’s wrong commitIndex does not make an entry look committed', async () => {
  const { run, time } = (await stepsOfChapter('tour-2')).find(({ id }) => id === 'appended') ?? expect.fail();
  const trace = createTrace(run);
  expect(frameAt(trace, time).servers[0].commitIndex).toBe(2);
  expect(statesAt(trace, time).map((state) => state === 'open')).toEqual([true, false, false]);
});

test.each([
  ['Figure 7', figure7Scenario.run, [3]],
  ['Figure 8', figure8Scenario.run, [1]],
  ['a lone survivor', rebuildFromSurvivorScenario.run, [3]],
  ['text that marks none', lessonOrThrow('S1: 1\nS2: 1\nS3: 1').scenes[0].run, []],
])('the preset logs of %s start out committed as far as every voter agrees', (_, run, indexes) => {
  expect(committedEntries(createTrace(run), { time: 0, servers: [] }).map(({ index }) => index)).toEqual(indexes);
});
