import { CHALLENGES } from '../../content/challenges/catalog';

export const CHALLENGE_IDS: readonly string[] = CHALLENGES.map(({ id }) => id);
