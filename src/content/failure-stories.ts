/** For each line of the pseudocode that can be switched off, the steps that show what goes wrong without it. */
import type { Microseconds } from '../engine/sim';
import type { StepSubject } from '../engine/trace/step-subject';

/** A lesson in `tours`, and the names of the first and last step to take from it. */
type Passage = readonly [lesson: string, first: string, last: string];

export interface FailureOutline {
  /** The passages with the line of pseudocode turned off, from the beginning until the damage is done. */
  readonly off: readonly Passage[];
  /** The step of `off` after which the story stops to show the line. */
  readonly stop: string;
  /** Moves the stop partway into the next step, to show a request that this step both sends and delivers. */
  readonly inFlight?: { readonly after: Microseconds; readonly about: StepSubject };
  /** The same run with the line on. `prevents` is the step in which the line makes the difference. */
  readonly on: readonly Passage[];
  readonly prevents: string;
}

/** From easiest to hardest, which is how the site lists them. */
export const FAILURE_OUTLINES = {
  voteTwice: {
    off: [['failures', 'vote-twice', 'vote-twice-harm']],
    stop: 'vote-twice-asks',
    on: [['failures', 'vote-once', 'vote-once-safe']],
    prevents: 'vote-once-safe',
  },
  noPersistVote: {
    off: [['tour-2', 'disk', 'two-leaders']],
    stop: 'grants',
    on: [['tour-2', 'voted-for', 'remembers']],
    prevents: 'voted-for',
  },
  countStaleReplies: {
    off: [['bugs', 'stale-vote', 'stale-vote-harm']],
    stop: 'stale-vote-again',
    on: [['failures', 'checks-reply', 'checks-reply-safe']],
    prevents: 'checks-reply-safe',
  },
  noElectionRestriction: {
    off: [['failures', 'any-log', 'any-log-harm']],
    stop: 'any-log-asks',
    on: [['failures', 'checks-log', 'checks-log-safe']],
    prevents: 'checks-log-denies',
  },
  lastTermOnly: {
    off: [['failures', 'term-only', 'term-only-harm']],
    stop: 'term-only-asks',
    on: [['failures', 'checks-length', 'checks-length-safe']],
    prevents: 'checks-length-denies',
  },
  lengthOnly: {
    off: [['tour-2', 'longest', 'longest-harm']],
    stop: 'longest-rule',
    on: [['tour-2', 'longest-again', 'restriction']],
    prevents: 'last-term',
  },
  termAndLength: {
    off: [['bugs', 'log-comparison', 'log-comparison-harm']],
    stop: 'log-comparison-denied',
    on: [['bugs', 'log-comparison-rule', 'log-comparison-safe']],
    prevents: 'log-comparison-safe',
  },
  noTruncate: {
    off: [['failures', 'keeps', 'keeps-harm']],
    stop: 'keeps-sent',
    on: [['failures', 'deletes', 'deletes-safe']],
    prevents: 'deletes-safe',
  },
  ackBeforeFsync: {
    off: [['article', 'replies-first', 'write-lost']],
    stop: 'early-reply',
    on: [['article', 'flushes-first', 'write-kept']],
    prevents: 'no-reply-yet',
  },
  noPersistTerm: {
    off: [['failures', 'forgets-term', 'forgets-term-harm']],
    stop: 'forgets-term-votes',
    on: [['failures', 'saves-term', 'saves-term-safe']],
    prevents: 'saves-term',
  },
  commitNoMin: {
    off: [['failures', 'unchecked', 'unchecked-harm']],
    stop: 'unchecked-start',
    inFlight: { after: 8_000, about: { servers: [1, 2], cells: [{ servers: [1, 2], from: 1, to: 1 }] } },
    on: [['failures', 'capped', 'capped-safe']],
    prevents: 'capped-stops',
  },
  commitOldTerm: {
    off: [
      ['tour-2', 'on-majority', 'figure-8'],
      ['failures', 'client-retries', 'client-misled'],
    ],
    stop: 'returns',
    on: [
      ['failures', 'checks-term', 'checks-term-safe'],
      ['failures', 'client-waits', 'protected'],
    ],
    prevents: 'checks-term-waits',
  },
} as const satisfies Record<string, FailureOutline>;

export type FailureRule = keyof typeof FAILURE_OUTLINES;

export const FAILURE_RULES = Object.keys(FAILURE_OUTLINES) as FailureRule[];
