import { expect, test } from 'vitest';
import { decodeRun, encodeRun } from '../../engine/protocols/link';
import { createTexts } from '../../i18n/all';
import { openScenario } from '../../lessons/listed';
import { loadPlan } from './load-plan';

test.each([
  ['two-phase-commit/giving-up', 'Agreement is broken: two servers have decided differently.'],
  ['zab/nothing-cut', 'Total order is broken'],
  ['figure-8-unsafe', 'Leader Completeness is broken'],
])('the lecture of %s stops where a promise breaks, and says so', async (id, says) => {
  const run = openScenario(id)?.run;
  const source = { type: 'own', run: run ? encodeRun(run) : '' } as const;
  const found = await loadPlan({ source, cue: null, time: null, until: null }, createTexts('en'), { decodeRun });
  const cues = found?.plan.cues ?? [];
  expect(cues.map(({ caption }) => caption)).toContainEqual(expect.stringContaining(says));
  expect(cues.map(({ time }) => time)).toEqual(cues.map(({ time }) => time).sort((a, b) => a - b));
});
