import { expect, test } from 'vitest';
import { CHALLENGES, challengeInstanceOf, findChallenge } from '../../content/challenges';
import { entriesBetween } from '../../engine/cluster-model';
import { frameAt } from '../../engine/trace/frame-at';
import { challengeListTexts } from '../../i18n/en/challenges/contents';
import { traceOfStep } from '../../steps/step-stage';
import { outcomeSteps, questionStep } from './challenge-steps';

async function picturesOf(id: string) {
  const challenge = await findChallenge(id)?.load();
  if (challenge === undefined) throw new Error(`there is no challenge ${id}`);
  return [1, 2, 3].map((variant) => {
    const situation = challengeInstanceOf(challenge, variant);
    return { outcome: situation.outcome, ...questionStep({ ...challenge, situation }).picture };
  });
}

test.each([
  ['wrong-next-index', 2],
  ['snapshot-gap', 2],
  ['long-log', undefined],
  ['first-candidate', undefined],
])('%s draws %s servers alone, and the same parts whatever its answer is', async (id, count) => {
  const pictures = await picturesOf(id);
  expect(new Set(pictures.map(({ outcome }) => outcome)).size).toBeGreaterThan(1);
  for (const { focus, without, pointers } of pictures) {
    expect(focus?.servers.length).toBe(count);
    expect(without).toEqual(pictures[0].without);
    expect(without).toEqual(expect.arrayContaining(['client', 'tallies', 'values']));
    expect(pointers === 'both').toBe(id === 'wrong-next-index');
  }
});

test('everybody-off draws only three of its five servers', async () => {
  for (const { focus } of await picturesOf('everybody-off')) expect(new Set(focus?.servers).size).toBe(3);
});

test('twice draws every server, so that no leader seems to commit alone', async () => {
  for (const { focus } of await picturesOf('twice')) expect(focus).toBeNull();
});

test.each(CHALLENGES.map(({ id }) => id))('in %s, entries that are drawn as words have a word each', async (id) => {
  const challenge = await findChallenge(id)?.load();
  if (challenge === undefined) throw new Error(`there is no challenge ${id}`);
  for (const variant of [1, 2, 3]) {
    const situation = challengeInstanceOf(challenge, variant);
    const steps = outcomeSteps({ ...challenge, situation }, situation.play);
    const { without = [] } = steps[0].picture ?? {};
    if (!without.includes('keys') || without.includes('logs')) return;
    const logs = steps.flatMap((step) => frameAt(traceOfStep(step), step.time).servers.map(({ log }) => log));
    const writes = logs
      .flatMap((log) => entriesBetween(log, 1, log.index))
      .flatMap(({ command }) =>
        command.type === 'client' && command.operation.type === 'put' ? { ...command, ...command.operation } : [],
      );
    const requests = new Set(writes.map(({ client, serial }) => `${client} ${serial}`));
    const words = new Set(writes.map(({ value }) => challengeListTexts.values[Number(value) - 1] ?? value));
    expect(words.size).toBe(requests.size);
    // A choice that names a command would be wrong if the drawn run had different values.
    const namesCommands = /←/.test(JSON.stringify(situation.parts));
    expect(namesCommands && steps[0].run !== situation.play.run).toBe(false);
  }
});

test.each(['figure-8', 'safe-to-apply'])('the question of %s does not show what is committed', async (id) => {
  for (const { without } of await picturesOf(id)) expect(without).toContain('commit');
});
