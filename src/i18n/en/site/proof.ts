/** The list of ways in the proof of Leader Completeness. */
export const proofTexts = {
  name: 'The proof so far',
  pick: 'Pick a way to try next',
  /** What the reader tries, and why it fails. */
  ways: {
    avoid: { attempt: 'Win without S1, S2, or S3', reason: 'majorities overlap' },
    early: { attempt: 'Get S3’s vote early', reason: 'then it never commits' },
    delete: { attempt: 'Make S3 delete it', reason: 'no earlier leader would' },
    upToDate: { attempt: 'Make S4 look up-to-date', reason: 'any such log has it' },
  },
  /** Whole sentences, for screen readers. */
  spoken: {
    choices: (attempts: readonly string[]) =>
      `You can pick from the list in “The proof so far.” ${attempts.map((attempt) => `${attempt}.`).join(' ')}`,
    failed: (attempt: string, reason: string) => `${attempt}. This fails because ${reason}.`,
  },
};
