/** Searches that only Raft has, beside the guided search of all protocols. */

import { RAFT_KIT } from '../../engine/protocols/raft';

/** Raft's first rounds are like those of other protocols. Then its corners are searched. */
export const ROUNDS_BEFORE_CORNER_CASE_SEARCH = 2;

export const isCornerCaseRound = (protocol: string, round: number): boolean =>
  protocol === RAFT_KIT.id && round >= ROUNDS_BEFORE_CORNER_CASE_SEARCH;

/** Whether random runs full of failures can be searched for a violation. */
export const supportsRandomFuzzing = (protocol: string): boolean => protocol === RAFT_KIT.id;
