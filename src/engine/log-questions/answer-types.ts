/**
 * The answers, as plain data, to the three questions about a table of logs: can it happen, who can win the next
 * election, and which entries are safe? Each language's `answers.ts` phrases them.
 */
import type { LogIndex, ServerId, Term } from '../cluster-model';
import type { VoteObstacle } from '../scenario-text/scenario-errors';
import type { LogCellRange } from '../trace/step-subject';

export interface LogAnswers {
  readonly possible: Possibility;
  /** Index 0 is server 1. */
  readonly candidates: readonly Candidate[];
  /**
   * Sorted by index, then by term. Empty if the logs contradict each other, because then an index and a term don't
   * identify an entry.
   */
  readonly entries: readonly EntryFate[];
}

export type Possibility =
  | {
      readonly answer: 'yes';
      readonly story: ProofStory;
      /** The index at which all logs end when `story` begins, which is just before the table's first column. */
      readonly after: LogIndex;
      /** The story's last term, if every possible story needs a term later than any in the table; otherwise null. */
      readonly laterTerm: Term | null;
      /** Set if the answer is about the table that a story started from, whose assumed terms or votes don't fit it. */
      readonly isAboutStart?: true;
    }
  | {
      readonly answer: 'no';
      readonly reason: Impossibility;
      readonly cells: readonly LogCellRange[];
      /** Set if the reason is about an earlier table, which the story started from. */
      readonly isAboutStart?: true;
    }
  | { readonly answer: 'unknown' };

/** The term that we assume for servers whose term isn't in the table. */
export interface AssumedTerm {
  readonly servers: readonly string[];
  readonly role: 'leader' | 'candidate' | 'follower';
  readonly term: Term;
}

export interface EntryId {
  readonly index: LogIndex;
  readonly term: Term;
}

/** The reason why a table is impossible. Servers are identified by name. */
export type Impossibility =
  /** Two servers have the entry, but they differ in an earlier entry or in its command. */
  | ({ readonly type: 'logMatching' | 'twoCommands'; readonly servers: readonly string[] } & EntryId)
  /** The entries from one term begin at different indexes on two servers. */
  | {
      readonly type: 'twoBeginnings';
      readonly servers: readonly string[];
      readonly term: Term;
      readonly indexes: readonly LogIndex[];
    }
  /**
   * No leader can be elected in `term`, because too many logs are more up to date than the one it must have had, which
   * ends at `base`. A null `base` is an empty log, and a `base` with term 0 is the entry just before the table.
   */
  | {
      readonly type: 'noMajority';
      readonly term: Term;
      readonly base: EntryId | null;
      readonly ahead: readonly EntryId[];
      readonly servers: number;
    }
  /**
   * The rest of the table is possible, but this server can't get this entry, or can't get it in time to become the
   * leader in term `toLead`.
   */
  | ({ readonly type: 'cannotSpread'; readonly server: string; readonly toLead: Term | null } & EntryId)
  /** The search found no history, and there is no simpler reason to give. */
  | { readonly type: 'noHistory' }
  /** The logs are possible in a history that ends in `term`, but not with the table's terms and votes. */
  | { readonly type: 'termsTooLow'; readonly term: Term }
  | { readonly type: 'twoLeaders'; readonly servers: readonly string[]; readonly term: Term }
  /** The term has had a leader, but only these servers, which aren't a majority, have reached it. */
  | { readonly type: 'tooFewInTerm'; readonly servers: readonly string[]; readonly term: Term }
  | { readonly type: 'cannotLead'; readonly servers: readonly string[] }
  | { readonly type: 'voteAhead'; readonly server: string; readonly candidate: string; readonly term: Term }
  | { readonly type: 'notCommitted'; readonly index: LogIndex }
  /** `server` has an entry from `laterTerm`, whose leader was missing an entry that is marked as committed. */
  | ({ readonly type: 'electedWithout'; readonly server: string; readonly laterTerm: Term } & EntryId)
  /** The story breaks safety after a disk was wiped, a decision was overridden, or a rule was off. */
  | { readonly type: 'wipe' | 'decide' | 'ruleWasOff' };

export interface Candidate {
  readonly name: string;
  readonly canWin: boolean;
  readonly down: boolean;
  /** The servers that would vote for this candidate, including itself unless it's down. */
  readonly voters: readonly string[];
  /** Why the other servers wouldn't vote for it. */
  readonly obstacles: readonly VoteObstacle[];
}

export type EntryFate = EntryId & { readonly servers: readonly ServerId[] } & (
    | { readonly fate: 'safe' | 'doomed' | 'unknown' }
    | { readonly fate: 'open'; readonly kept: Future; readonly lost: Future }
  );

/** A story that continues from the table, and ends when `leader` has committed its log. */
export interface Future extends ProofStory {
  readonly leader: string;
  /** Whether a leader has to overwrite or append entries before `leader` wins its final election. */
  readonly isIndirect: boolean;
}

/** A scenario whose sentences are still data (`StoryFact`). `storyText` turns it into text. */
export interface ProofStory {
  /** The source of the table that the scenario starts from. */
  readonly table: string;
  readonly steps: readonly StoryStep[];
}

export interface StoryStep {
  readonly fact: StoryFact;
  readonly lines: readonly string[];
}

export type StoryFact =
  | { readonly type: 'restart'; readonly servers: readonly string[] }
  /** A null `term` means the next term that the server can win. */
  | { readonly type: 'elect'; readonly server: string; readonly term: Term | null }
  | {
      readonly type: 'write';
      readonly server: string;
      readonly from: LogIndex;
      readonly to: LogIndex;
      readonly reached: readonly string[];
    }
  | { readonly type: 'copy'; readonly server: string; readonly reached: readonly string[]; readonly upTo: LogIndex }
  | { readonly type: 'commit'; readonly server: string };

/** How many states a search examines before it answers "unknown". */
export const SEARCH_EFFORT = 200_000;

export interface QuestionProgress {
  readonly question: 'possible' | 'entries';
  /** How many states the search has examined so far, up to SEARCH_EFFORT. */
  readonly states: number;
}

/** A search that yields its progress every few milliseconds, so that the caller can stop it. */
export type Search<T> = Generator<QuestionProgress, T, void>;

/** How many states to examine between progress reports. */
export const REPORT_EVERY = 1000;
