/** The harm in the run that the comparison tests open, once the election restriction is off. */
export const LOST_WRITE = {
  type: 'lostWrite',
  at: 0,
  write: { client: 1, serial: 1, text: 'x←1' },
  isByHand: true,
  index: 2,
  term: 1,
} as const;
