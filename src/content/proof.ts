/**
 * The proof of Leader Completeness, as a dare: elect the first leader that's missing a committed entry. The reader
 * tries four ways in any order. The steps are in the second tour, where each way is a scene of its own.
 * A skipped step starts each scene, and the next step plays from there.
 */
export const PROOF = {
  tour: 'tour-2',
  dare: 'first-without',
  /** The step that says what "first" lets us assume. The reader picks the first way here. */
  assumption: 'assumption',
  ways: {
    avoid: ['overlap'],
    early: ['early-vote', 'voter'],
    delete: ['other-leader', 'still-has'],
    upToDate: ['fails', 'same-last-term', 'winner', 'later-terms', 'passed-on'],
  },
  /** The two ways for a log to be at least as up-to-date as another, with the steps that try each. */
  lastTerms: { same: ['same-last-term', 'winner'], higher: ['later-terms', 'passed-on'] },
  /** The step that shows that the ways cover every election. */
  cases: 'no-first',
  conclusion: ['through-later', 'leader-completeness'],
  /** The steps whose pictures state the reasoning, since the run alone doesn't show it. */
  remarks: {
    'first-without': 'first',
    assumption: 'assumption',
    'still-has': 'noConflict',
    winner: 'fromS1',
    'later-terms': 'earlierLeader',
    'passed-on': 'fromS2',
  },
  /** The committed entry. */
  entry: { index: 2, term: 2 },
} as const;

export type ProofWay = keyof typeof PROOF.ways;

export type ProofLastTerm = keyof typeof PROOF.lastTerms;

export const PROOF_WAYS = Object.keys(PROOF.ways) as readonly ProofWay[];
