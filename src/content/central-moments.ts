/** For each part of each tour, the steps that make its point in about 20 seconds. A GIF plays these by default. */
export const CENTRAL_MOMENTS: Readonly<Record<string, readonly string[]>> = {
  tour: [
    'survives misses disagree',
    'candidate votes leader',
    'log replicate confirm committed',
    'silence tie split',
    'majority never wins',
    'milk stuck other-side commits',
    'same available waits',
  ],
  'tour-2': [
    'alone successor differ',
    'append-entries prev-log check',
    'second-try steps-back conflict',
    'request-vote last-term restriction',
    'counted rival-returns rival-wins figure-8',
    'overlap early-vote voter',
    'votes forgets two-leaders',
  ],
  'tour-3': [
    'other-client retry twice',
    'deposed written stale',
    'too-short no-leader longer',
    'behind install installed',
    'switched old-list two-majorities',
  ],
};
