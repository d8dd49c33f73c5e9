/** The list and the picture's labels for the proof of Leader Completeness. */
export const proofTexts = {
  name: 'The proof so far',
  goal: (word: string) => `Make S4 the first leader without the committed “${word}”`,
  impossible: (word: string) => `No later leader can be missing “${word}”`,
  earlierLeaders: 'Leaders from term 2 until S4’s term have it:',
  allLeaders: 'Every leader from term 2 on has it:',
  cases: 'Every election is one of these cases:',
  /** What the reader tries, why it fails, and which elections it covers. */
  ways: {
    avoid: { attempt: 'Win without S1, S2, or S3', reason: 'majorities overlap', covers: 'no vote from those three' },
    early: {
      attempt: 'Get S3 to vote before the entry reaches it',
      reason: 'then S1 can’t commit it',
      covers: 'S3 votes before getting it',
    },
    delete: { attempt: 'Make S3 delete it', reason: 'no earlier leader would', covers: 'S3 votes after losing it' },
    upToDate: {
      attempt: 'Look as up-to-date as S3',
      reason: 'any such log has it',
      covers: 'S3 votes while it has it',
    },
  },
  lastTerms: { same: 'case 1: same last term', higher: 'case 2: higher last term' },
  remarks: (word: string) => {
    const brings = (leader: string) => ({
      text: `Log Matching: entry 3 brings “${word}” along`,
      reason: `S4 accepts it only if all earlier entries match ${leader}’s`,
    });
    const earlier = `S2 is a leader before S4, so it has “${word}”`;
    const otherwise = 'Otherwise, S4 wouldn’t be the first without it';
    return {
      first: { text: `Suppose some later leaders are missing “${word}”`, reason: 'One of them has to be the first' },
      assumption: { text: `From term 2 until S4’s term, every leader has “${word}”`, reason: otherwise },
      noConflict: { text: earlier, reason: 'Nothing that S2 sends can conflict with it' },
      earlierLeader: { text: earlier, reason: otherwise },
      fromS1: brings('S1'),
      fromS2: brings('S2'),
    };
  },
  /** The same rows as whole sentences, for screen readers. */
  spoken: {
    leaders: (lead: string, leaders: readonly { name: string; term: number }[]) =>
      `${lead} ${leaders.map(({ name, term }) => `${name} in term ${term}`).join(', ')}.`,
    choices: (attempts: readonly string[]) =>
      `You can pick from the list in “The proof so far.” ${attempts.map((attempt) => `${attempt}.`).join(' ')}`,
    untried: (attempt: string) => `${attempt}. This hasn’t been tried yet.`,
    trying: (attempt: string) => `${attempt}. This is being tried now.`,
    tryingCase: (attempt: string, name: string) => `${attempt}. This is being tried now, in ${name}.`,
    failed: (attempt: string, reason: string) => `${attempt}. This fails because ${reason}.`,
    covers: (attempt: string, covers: string) => `${attempt}. This failed, which rules out the case “${covers}.”`,
  },
};
