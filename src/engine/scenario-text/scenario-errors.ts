/** What can be wrong with a scenario, as data. Each language's `scenario-errors.ts` phrases it. */
import type { LogIndex, Term } from '../cluster-model';
import { RUN_LIMITS } from '../share/run-limits';

export const SCENARIO_LIMITS = {
  characters: RUN_LIMITS.scenario,
  lines: 3000,
  scenes: 100,
  clients: 2,
  /** Entries per log in the table, and per `write`. */
  entries: 100,
  /** The count in `S3 times out 4 times`. */
  repeats: 100,
  /** The `point at` lines in one step, and the characters in each one's label. */
  points: 3,
  label: 60,
  term: 9999,
  firstIndex: 1_000_000,
  name: RUN_LIMITS.name,
  siteName: RUN_LIMITS.siteName,
  /** Characters in a key, a value or free text. */
  command: RUN_LIMITS.text,
  /** Seconds in any one duration, such as that of a `wait`. */
  wait: 60,
  priority: RUN_LIMITS.priority,
  /** The rate of message loss or duplication. */
  percent: 100,
  /** Transitions in all scenes combined. */
  events: 50_000,
} as const;

export type ScenarioLimit = keyof typeof SCENARIO_LIMITS;

/**
 * Why some servers don't vote for a candidate. `theirs` and `own` are last terms for `laterTerm` and last indexes for
 * `longerLog`. `beyondStart` means that the candidate's log ends at `own`, before the table's first column.
 */
export type VoteObstacle =
  | {
      readonly type: 'laterTerm' | 'longerLog' | 'beyondStart';
      readonly servers: readonly string[];
      readonly theirs: number;
      readonly own: number;
    }
  | { readonly type: 'down' | 'paused' | 'cutOff' | 'notAsked'; readonly servers: readonly string[] };

/** Why some servers aren't taking part in the cluster. Each state is ended by a different line. */
export interface Absence {
  readonly type: 'down' | 'paused' | 'isolated' | 'cutOff' | 'removed';
  readonly servers: readonly string[];
}

/** A line to add before one that fails. It ends an absence, or makes a server win, run, write, or get a request. */
export interface Remedy {
  readonly type: Absence['type'] | 'elect' | 'stand' | 'write' | 'deliver';
  readonly servers: readonly string[];
}

/** What to suggest instead of a problem's usual remedy, which was tried and wasn't enough. */
export interface CheckedAdvice {
  /** The lines that do work, or none. */
  readonly remedies: readonly Remedy[];
  /** The problem that the attempt ran into, if it's a different one. */
  readonly setback?: ScenarioProblem;
}

/** Things that authors ask for but the scenario language can't express. */
export type MessageFate = 'duplicated' | 'delayed' | 'lost';

export type UnsayableTopic = 'backup' | 'corruption' | 'fullDisk' | 'learner' | 'groups' | 'load';

export type ScenarioProblem =
  | { readonly type: 'unsayable'; readonly text: string; readonly topic: UnsayableTopic }
  | { readonly type: 'limit'; readonly limit: ScenarioLimit; readonly most: number }
  /** With `isWrongLine`, the line tries to bring the servers back, but from a different state. */
  | (Absence & { readonly isWrongLine?: true })
  | { readonly type: 'serverCount' | 'siteCount'; readonly count: number }
  /** `part` is the character or word that the name can't have. */
  | { readonly type: 'siteName'; readonly site: string; readonly part: string }
  | { readonly type: 'siteIsServer' | 'siteTwice' | 'emptySite' | 'siteNotServer'; readonly site: string }
  | { readonly type: 'twoSites'; readonly server: string; readonly site: string; readonly other: string }
  | { readonly type: 'noSite'; readonly server: string }
  | { readonly type: 'addToSite'; readonly server: string; readonly site: string }
  | { readonly type: 'noRoundTrip'; readonly site: string; readonly other: string }
  | { readonly type: 'unknownSites'; readonly text: string; readonly names: readonly string[] }
  | {
      readonly type: 'unknownLine' | 'unknownRule' | 'unknownOption';
      readonly text: string;
      readonly hint: string | null;
      /** Whether the line reads like prose instead of a command. */
      readonly isSentence?: boolean;
      /** Examples of lines that start with the same keyword. */
      readonly forms?: readonly string[];
      /** The server to use in other examples. */
      readonly server?: string;
      readonly cause?: 'outcome' | 'vote' | 'severalActions' | undefined;
    }
  /** `mayBeName` is set if the servers have default names, and the author seems to expect others. */
  | {
      readonly type: 'unknownServer';
      readonly text: string;
      readonly names: readonly string[];
      readonly mayBeName?: boolean;
    }
  /** `fate` is what the suffix seems to want for the messages, and `from` and `to` are a link for the advice to use. */
  | {
      readonly type: 'badSuffix';
      readonly text: string;
      readonly fate: MessageFate | 'other';
      readonly from: string;
      readonly to: string;
    }
  /** A membership change hasn't begun, because the leader is waiting for its new servers. */
  | { readonly type: 'catchingUp'; readonly server: string; readonly newcomers: readonly string[] }
  | {
      readonly type:
        | 'badCell'
        | 'badName'
        | 'spacedName'
        | 'unclearNames'
        | 'badCommand'
        | 'badUntil'
        | 'badPair'
        | 'badIndex'
        | 'notRow'
        | 'unknownColumn'
        | 'sameStepName'
        | 'oneDetour'
        | 'timeInLine'
        | 'aboveTable'
        | 'allIncludes'
        | 'wrapped';
      readonly text: string;
    }
  | { readonly type: 'strayNumber'; readonly server: string; readonly text: string }
  | {
      readonly type:
        | 'colorCodes'
        | 'diagramSyntax'
        | 'sequenceView'
        | 'lateSetup'
        | 'lateRoundTrip'
        | 'roundTripLine'
        | 'siteLine'
        | 'siteFirst'
        | 'siteWord'
        | 'strayOption'
        | 'strayDetail'
        | 'twoQuestions'
        | 'twoPosters'
        | 'latePoster'
        | 'unansweredPrediction'
        | 'emptyInvitation'
        | 'unansweredTurn'
        | 'oneRightOption'
        | 'badSecondCase'
        | 'fewOptions'
        | 'noLeader'
        | 'badHeader'
        | 'firstIndexZero'
        | 'shortTimer'
        | 'clockRate'
        | 'clientDown'
        | 'clientRunning'
        | 'nothingToRetry'
        | 'nothingToRelease'
        | 'nothingUnderWay'
        | 'lastMember'
        | 'notChanged';
    }
  | {
      readonly type:
        | 'namedTwice'
        | 'hole'
        | 'termZero'
        | 'twoBars'
        | 'sumRow'
        | 'running'
        | 'notPaused'
        | 'notLeader'
        | 'leaderHasNoTimeout'
        | 'notCandidate'
        | 'notStanding'
        | 'needsPreVotes'
        | 'wonAlready'
        | 'notIsolated'
        | 'leadsAlready'
        | 'cannotHandOver'
        | 'noPriority'
        | 'notAdded'
        | 'isMember'
        | 'notMember'
        | 'changePending'
        | 'newcomerAway'
        | 'handingOver'
        | 'ownTermFirst'
        | 'ownTermUncommitted'
        | 'neverDecides'
        | 'asRaft'
        | 'notAsRaft'
        | 'nothingApplied';
      readonly server: string;
    }
  | {
      readonly type: 'termsFall' | 'termBehindLog' | 'termPassed';
      readonly server: string;
      readonly term: Term;
      readonly later: Term;
    }
  /**
   * The event that `until` waits for never happens or, in a `wait` line, doesn't happen within `seconds`. `server` is
   * null if the line doesn't name one.
   */
  | {
      readonly type: 'never';
      readonly what: 'answers' | 'hears' | 'leads' | 'timesOut' | 'sent' | 'clientHears';
      readonly server: string | null;
      readonly seconds: number | null;
      readonly absence: Absence | null;
    }
  /**
   * `other` is the leader. With `otherLeads`, the line needs `server` to be the leader. Otherwise, a `wait until` line
   * waited in vain for an election win (`otherWins`) or a timeout (`heartbeats`).
   */
  | { readonly type: 'otherWins' | 'otherLeads' | 'heartbeats'; readonly server: string; readonly other: string }
  | { readonly type: 'timePassed'; readonly ms: number }
  | { readonly type: 'stillLeads'; readonly server: string; readonly term: Term }
  | {
      readonly type: 'cannotWin';
      readonly server: string;
      readonly obstacles: readonly VoteObstacle[];
      readonly absences: readonly Absence[];
    }
  | {
      readonly type: 'notCopied' | 'noMessage' | 'notSentYet' | 'notCut' | 'notHeld';
      readonly server: string;
      readonly other: string;
    }
  | { readonly type: 'deposed'; readonly server: string; readonly term: Term }
  | { readonly type: 'noSuchEntry'; readonly server: string; readonly index: LogIndex }
  | { readonly type: 'oldTermEntry'; readonly server: string; readonly index: LogIndex; readonly term: Term }
  | { readonly type: 'neverCommits'; readonly index: LogIndex };

/** `line` is 1-based. `others` are the later lines that can't be read either. */
export type ScenarioError = ScenarioProblem & {
  readonly advice?: CheckedAdvice;
  readonly line: number;
  readonly others?: readonly ScenarioError[];
};

/** An error for each faulty line. */
export const eachError = ({ others = [], ...first }: ScenarioError): ScenarioError[] => [first, ...others];

/** A line of text for each faulty line. */
export const describeEach = (error: ScenarioError, describe: (error: ScenarioError) => string): string =>
  eachError(error).map(describe).join('\n');

/** Whether the row's syntax is valid, but its state is impossible in Raft. That answers "Can this happen?". */
export const isImpossibleRow = ({ type }: ScenarioProblem): boolean =>
  ['termsFall', 'hole', 'termBehindLog', 'notCandidate'].includes(type);

export type ScenarioResult<T> =
  { readonly ok: true; readonly value: T } | { readonly ok: false; readonly error: ScenarioError };

class Refusal extends Error {
  readonly problem: ScenarioProblem;
  line: number | null = null;

  constructor(problem: ScenarioProblem) {
    super(problem.type);
    this.problem = problem;
  }
}

/**
 * Aborts parsing or compiling by throwing. `atLine` adds the line number, and `attempt` turns the error into a result.
 */
export function refuse(problem: ScenarioProblem): never {
  throw new Refusal(problem);
}

export function withinLimit(limit: ScenarioLimit, value: number): number {
  const most = SCENARIO_LIMITS[limit];
  return value <= most ? value : refuse({ type: 'limit', limit, most });
}

export function atLine<T>(line: number, work: () => T): T {
  try {
    return work();
  } catch (error) {
    if (error instanceof Refusal) error.line ??= line;
    throw error;
  }
}

export function attempt<T>(work: () => T): ScenarioResult<T> {
  try {
    return { ok: true, value: work() };
  } catch (error) {
    if (error instanceof Refusal) return { ok: false, error: { ...error.problem, line: error.line ?? 1 } };
    throw error;
  }
}

/**
 * Replaces bidirectional overrides and control characters other than tabs and newlines, which could garble a terminal.
 */
export const printable = (text: string): string =>
  text.replace(/[^\P{Cc}\t\n]|[\u202a-\u202e\u2066-\u2069]/gu, '\ufffd');

/** A piece of the user's text, shortened for an error message. */
export function excerpt(text: string): string {
  const letters = [...printable(text.trim().slice(0, 200))];
  return letters.length > 40 ? `${letters.slice(0, 40).join('')}…` : letters.join('');
}
