/** Variants are numbered from 1, so that a class can get different ones. */
export const MAX_CHALLENGE_VARIANTS = 99;

/** Numbers up to the count of variants choose one; larger numbers wrap around. */
export const challengeVariantOfSeed = (seed: number): number =>
  1 + ((seed + MAX_CHALLENGE_VARIANTS - 1) % MAX_CHALLENGE_VARIANTS);

/** Each test has a variant of its own. They count down from the last, far from those that practice uses. */
export const SELF_TESTS = 50;
