export interface ClassPollQuestion {
  /** The question's ID. For a challenge, that's the challenge's ID and variant, as in `healing.2`. */
  readonly question: string;
  /** The question's text, if it comes from a story. Students' phones look up a challenge's text by its ID instead. */
  readonly text?: string;
  readonly parts: readonly PollPart[];
}

/** The ID of a repeated question's poll, as in `healing--2.7`. */
export const repeatedPollId = (question: string, n: number): string => question.replace('.', `--${n}.`);

export function challengeOfPoll(question: string): { readonly challenge: string; readonly variant: number } {
  const [challenge, variant] = question.split(/(?:--\d+)?\./);
  return { challenge, variant: Number(variant) };
}

export interface PollPhase {
  /** The latest round of voting by phone, or 0 if the phones haven't been asked. */
  readonly round: number;
  readonly isOpen: boolean;
  /** The last round whose winning option was played, so that stepping back doesn't play it again. */
  readonly played?: number;
  /** Whether hands were counted after the phones were asked, so that the show of hands is the latest result. */
  readonly isByHand?: boolean;
  /** Whether the round was closed during an outage, when phones may still have been trying to send their answers. */
  readonly isCutShort?: boolean;
}

interface PollPart {
  readonly label: string;
  readonly choices: readonly string[];
  readonly answer: readonly number[];
}

/**
 * What the votes say about the option that's being played. The class `chose` it only if it won a complete count, or if
 * nobody counted because the class called it out.
 */
export function verdictOn(option: number, votes: readonly number[], isPartial: boolean): 'chose' | 'tied' | 'tried' {
  const most = Math.max(0, ...votes);
  if (most === 0) return 'chose';
  if (isPartial || votes[option] < most) return 'tried';
  return votes.filter((count) => count === most).length > 1 ? 'tied' : 'chose';
}

/**
 * The lengths of one part's bars in each round, from 0 to 1. They show shares instead of counts, because fewer students
 * may vote the second time.
 *
 * @param rounds the number of votes for each choice, in each round
 */
export function pollBarLengths(rounds: readonly (readonly number[])[]): readonly (readonly number[])[] {
  const shares = rounds.map((counts) => {
    const all = counts.reduce((sum, count) => sum + count, 0);
    return counts.map((count) => count / Math.max(1, all));
  });
  const most = Math.max(...shares.flat()) || 1;
  return shares.map((round) => round.map((share) => share / most));
}
