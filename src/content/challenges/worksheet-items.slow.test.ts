import { expect, it } from 'vitest';
import { CHALLENGES, findChallenge } from './catalog';
import { challengeInstanceOf } from './challenge-builders';
import { parseWorksheet, serializeWorksheet, variantForNeighboringStudent } from './worksheet-items';

it('an address holds the challenges and their variants', () => {
  const items = parseWorksheet('near-tie.3,figure-8,unknown.1,near-tie.4,twice.0,who-waits.2,healing.x,stale-read.99');
  expect(serializeWorksheet(items)).toBe('near-tie.3,figure-8.1,twice.1,who-waits.2,healing.1,stale-read.99');
  expect(parseWorksheet(serializeWorksheet(items))).toEqual(items);
  expect(parseWorksheet('')).toEqual([]);
});

it('neighbors get the same question about another run', async () => {
  for (const entry of CHALLENGES) {
    const challenge = await entry.load();
    const other = variantForNeighboringStudent(challenge, 1);
    const [own, next] = [1, other].map((variant) => challengeInstanceOf(challenge, variant));
    expect(other, entry.id).not.toBe(1);
    expect(next.ask, entry.id).toBe(own.ask);
    expect(next.run, entry.id).not.toEqual(own.run);
  }
});

it('printed sheets keep their neighbors', async () => {
  const load = (id: string) => findChallenge(id)?.load();
  const [tie, vote] = await Promise.all([load('near-tie'), load('forgotten-vote')]);
  if (tie === undefined || vote === undefined) throw new Error('There is no such challenge.');
  expect([
    variantForNeighboringStudent(tie, 99),
    variantForNeighboringStudent(vote, 1),
    variantForNeighboringStudent(vote, 3),
  ]).toEqual([2, 2, 8]);
});
