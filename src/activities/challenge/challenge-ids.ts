import { CHALLENGES } from '../../content/challenges/catalog';

/** All challenges in the order of the list. */
export const CHALLENGE_IDS: readonly string[] = CHALLENGES.map(({ id }) => id);
