/**
 * The proof of Leader Completeness, in which the reader tries four ways to elect the first leader that's missing a
 * committed entry. The steps are in the second tour. If a skipped step starts one of their scenes, the next step plays
 * from there.
 */
export const PROOF = {
  tour: 'tour-2',
  opening: ['completeness', 'late-copy', 'first-without'],
  /** The first way introduces the voter that the others are about. The reader tries those in any order. */
  ways: {
    avoid: ['assumption', 'overlap'],
    early: ['early-vote', 'voter'],
    delete: ['other-leader', 'still-has'],
    upToDate: ['fails', 'same-last-term', 'winner', 'later-terms', 'passed-on'],
  },
  /** The step that shows that the ways cover every election. */
  cases: 'no-first',
  conclusion: ['through-later', 'leader-completeness'],
} as const;

export type ProofWay = keyof typeof PROOF.ways;

export const PROOF_WAYS = Object.keys(PROOF.ways) as readonly ProofWay[];
