/** One round of voting on a question: who was there, and who chose what. Phones are identified by their numbers. */
import type { ActivePollQuestion, PollBallot, PollCounts, PollRoundResult } from '../presenting/sync/class-messages';

/** There may be slightly more answers than phones, because some students arrive late and lock their phones at once. */
const PLAUSIBLE_ANSWERS_PER_PHONE = 1.1;

export class PollRound {
  readonly ballots = new Map<number, PollBallot>();
  private readonly seen = new Set<number>();
  /** How many phones had ever joined the class when the round opened. Phones with higher numbers are new. */
  private knownAtStart: number | null = null;
  private mostAtOnce = 0;

  /** Notes that these phones are connected while the round is open. */
  see(phones: Iterable<number>, { connected, known }: { readonly connected: number; readonly known: number }): void {
    for (const phone of phones) this.seen.add(phone);
    this.knownAtStart ??= known;
    this.mostAtOnce = Math.max(this.mostAtOnce, connected);
  }

  result({ parts }: ActivePollQuestion, isReplaced: (phone: number) => boolean): PollRoundResult {
    const tally = parts.map((choices) => Array.from({ length: choices }, () => 0));
    for (const ballot of this.ballots.values()) {
      for (const [part, places] of ballot.entries()) for (const place of places) tally[part][place] += 1;
    }
    const departed = [...this.ballots.keys()].filter(isReplaced).length;
    return { answered: this.ballots.size, phones: this.seen.size, departed, tally };
  }

  /**
   * Someone who votes again and again needs a new name each time. A locked phone keeps its name, so phones that had
   * joined before the round never count against it.
   */
  surplus(): PollCounts['surplus'] {
    const regulars = [...this.seen].filter((phone) => phone <= (this.knownAtStart ?? 0)).length;
    const [answers, phones] = [this.ballots.size, Math.max(regulars, this.mostAtOnce)];
    return answers > phones * PLAUSIBLE_ANSWERS_PER_PHONE ? { answers, phones } : null;
  }
}
