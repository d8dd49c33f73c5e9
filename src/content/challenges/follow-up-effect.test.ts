import { expect, test } from 'vitest';
import { challengeInstanceOf, findChallenge } from '.';
import { isFollowUpWithoutEffect } from './follow-up-effect';

test.each([
  ['go-worldwide', 1, false],
  ['go-worldwide', 2, false],
  ['wrong-next-index', 1, false],
  // Conflict hints only reduce the number of rejections, and this variant has no rejections.
  ['wrong-next-index', 2, true],
])('the follow-up of %s, variant %i, is without effect: %s', async (id, variant, expected) => {
  const challenge = await findChallenge(id)?.load();
  expect(challenge && isFollowUpWithoutEffect(challengeInstanceOf(challenge, variant))).toBe(expected);
});
