import { expect, test } from 'vitest';
import { challengeInstanceOf, findChallenge } from '../../content/challenges';
import { questionStep } from './challenge-steps';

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
  for (const { focus, without, showsNext } of pictures) {
    expect(focus?.servers.length).toBe(count);
    expect(without).toEqual(pictures[0].without);
    expect(without).toEqual(expect.arrayContaining(['client', 'tallies', 'values']));
    expect(showsNext).toBe(id === 'wrong-next-index');
  }
});

test.each([
  ['twice', 2],
  ['everybody-off', 3],
])('%s draws only %s of its five servers', async (id, count) => {
  for (const { focus } of await picturesOf(id)) expect(new Set(focus?.servers).size).toBe(count);
});
