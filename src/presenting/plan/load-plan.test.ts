import { expect, test } from 'vitest';
import { resolveScenarioByName } from '../../content/scenario-registry';
import { decodeAnyRun, encodeAnyRun } from '../../engine/protocols/run-link';
import { createRaftRun, defaultRunConfig, SECOND, withMove } from '../../engine/sim';
import { loadAllTextsSync } from '../../i18n/all-texts-eager';
import { en, facts } from '../../testing/wording';
import { loadLecturePlan } from './load-plan';

test.each([
  ['two-phase-commit/giving-up', en.protocols.promises.agreement.broken(facts({}), [])],
  ['zab/nothing-cut', en.protocols.promises.totalOrder.broken(facts({}), [])],
  ['figure-8-unsafe', en.safety.properties.leaderCompleteness.broken(facts({}), []).split(':')[0]],
])('the lecture of %s stops where a promise breaks, and says so', async (id, says) => {
  const run = resolveScenarioByName(id)?.run;
  const source = { type: 'own', run: run ? encodeAnyRun(run) : '' } as const;
  const found = await loadLecturePlan({ source, stepId: null, time: null, until: null }, loadAllTextsSync('en'), {
    decodeRun: decodeAnyRun,
  });
  const steps = found?.plan.steps ?? [];
  expect(steps.map(({ sentence }) => sentence.text)).toContainEqual(expect.stringContaining(says));
  expect(steps.map(({ time }) => time)).toEqual(steps.map(({ time }) => time).sort((a, b) => a - b));
});

test('a move gets one generated step, however many servers it crashes', async () => {
  const crashes = [1, 2].map((server) => ({ type: 'crash', server }) as const);
  const run = withMove(createRaftRun(1, defaultRunConfig()), SECOND, crashes);
  const source = { type: 'own', run: encodeAnyRun(run) } as const;
  const found = await loadLecturePlan({ source, stepId: null, time: null, until: null }, loadAllTextsSync('en'), {
    decodeRun: decodeAnyRun,
  });
  const times = found?.plan.steps.map(({ time }) => time);
  expect(times?.filter((time) => Math.abs(time - SECOND) < 10)).toEqual([SECOND + 1]);
});

async function captionsOf(id: string, of: string) {
  const run = resolveScenarioByName(id)?.run;
  const source = { type: 'own', run: run ? encodeAnyRun(run) : '', of } as const;
  const found = await loadLecturePlan({ source, stepId: null, time: null, until: null }, loadAllTextsSync('en'), {
    decodeRun: decodeAnyRun,
  });
  return found?.plan.steps.map(({ sentence }) => sentence.text).filter((caption) => caption !== '');
}

test('the lecture of a scenario stops at what it is about, and at what comes of that', async () => {
  expect(await captionsOf('zab/cut-history', 'zab/cut-history')).toEqual(
    expect.arrayContaining([
      expect.stringContaining(en.protocols.scenes['cut-history'].see),
      en.protocols.rules.cutExtra(facts({ s: 'S5' })),
      en.protocols.requestNews.waits(facts({ value: 'x=5', to: 'S5' })),
    ]),
  );
  // A safety property is violated at the same instant, but the scenario's own caption is used, since it says why.
  expect(await captionsOf('paxos/broken-promise', 'paxos/broken-promise')).toContainEqual(
    expect.stringContaining(en.protocols.scenes['broken-promise'].see),
  );
  expect(await captionsOf('split-vote', 'split-vote')).toContainEqual(
    expect.stringContaining(en.scenarioClimax['split-vote'].sees),
  );
});

test('the words of a scenario are not said about another run', async () => {
  for (const of of ['zab/leader-dies', 'zab/none', 'none']) expect(await captionsOf('zab/cut-history', of)).toEqual([]);
});
