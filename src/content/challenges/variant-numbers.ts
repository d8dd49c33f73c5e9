/**
 * How many variants each challenge has, numbered from 1. There are many so that each student in a class can get a
 * different one.
 */
export const MAX_CHALLENGE_VARIANTS = 99;

/** The variant for a seed. Seeds from 1 to the number of variants map to themselves, and the others wrap around. */
export const challengeVariantOfSeed = (seed: number): number =>
  1 + ((seed + MAX_CHALLENGE_VARIANTS - 1) % MAX_CHALLENGE_VARIANTS);

/**
 * The number of self-tests. Each uses its own variant of a challenge, counting down from the last, while practice
 * counts up from the first.
 */
export const SELF_TESTS = 50;
