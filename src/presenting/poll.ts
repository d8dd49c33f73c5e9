/** A question of a lecture, as the class votes on it. */
export interface ClassPollQuestion {
  /** The challenge and its variant, as in `healing.2`. */
  readonly question: string;
  /** The words of a lecturer's own question, which has one part. Phones know those of a challenge. */
  readonly text?: string;
  readonly parts: readonly PollPart[];
}

interface PollPart {
  readonly label: string;
  readonly choices: readonly string[];
  /** The indexes of the right choices. */
  readonly answer: readonly number[];
}

/**
 * The lengths of the bars of a part in each round, up to 1. Fewer may vote the second time, so they compare shares.
 *
 * @param rounds how many chose each place
 */
export function pollBarLengths(rounds: readonly (readonly number[])[]): readonly (readonly number[])[] {
  const shares = rounds.map((counts) => {
    const all = counts.reduce((sum, count) => sum + count, 0);
    return counts.map((count) => count / Math.max(1, all));
  });
  const most = Math.max(...shares.flat()) || 1;
  return shares.map((round) => round.map((share) => share / most));
}
