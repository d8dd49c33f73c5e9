/** Searches that only Raft has, in addition to the guided search of all protocols. */

import { RAFT_KIT } from '../../engine/protocols/raft';

/** Raft's first rounds use the generic search. Later rounds use the search for its corner cases. */
export const ROUNDS_BEFORE_CORNER_CASE_SEARCH = 2;

export const isCornerCaseRound = (protocol: string, round: number): boolean =>
  protocol === RAFT_KIT.id && round >= ROUNDS_BEFORE_CORNER_CASE_SEARCH;

/** Whether a protocol can be fuzzed with runs full of random failures. */
export const supportsRandomFuzzing = (protocol: string): boolean => protocol === RAFT_KIT.id;
