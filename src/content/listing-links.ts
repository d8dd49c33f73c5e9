/** Connects the lines of the pseudocode to the article's sections, the exercises, and the course's rules. */
import type { DecisionId } from '../engine/raft';
import type { PartKey } from './course';

/** The lines that each section of the article explains. A line that isn't listed goes with its block's heading. */
const SECTIONS = {
  persistence: ['restart', 'save', 'awaitDisk'],
  'leader-election': [
    'electionTimeout',
    'requestVote',
    'vote',
    'heartbeat',
    'followLeader',
    'staleReply',
    'leaderTimer',
  ],
  'leader-failure': ['becomeCandidate'],
  'network-partitions': ['anyMessage', 'staleLeader'],
  'election-restriction': ['upToDate'],
  'log-replication': ['command', 'replicate', 'success', 'afterEvent'],
  'consistency-check': ['appendEntries'],
  'log-repair': [
    'initProgress',
    'choosePrev',
    'deleteConflict',
    'rejection',
    'nothingNew',
    'advanceMatch',
    'acknowledge',
    'followCommit',
  ],
  'commit-rule': ['appendNoop', 'commitOwnTerm'],
  'client-retries': ['redirect', 'retriedCommand', 'answer'],
  'in-production': ['chooseEntries', 'noteSent', 'noteAnswered', 'sendMissing', 'idleAndBehind'],
};

/** The lines that each exercise of "Write a rule" replaces. */
const EXERCISES = {
  standForElection: ['newTerm', 'becomeCandidate'],
  grantVote: ['staleCandidate', 'oneVote', 'upToDate', 'grantVote'],
  countVotes: ['countVote', 'majorityOfVotes'],
  acceptEntries: ['staleLeader', 'consistencyCheck'],
  keepEntries: ['deleteConflict'],
  commitEntries: ['countReplicas', 'commitOwnTerm'],
  persist: ['save'],
} satisfies Partial<Record<DecisionId | 'persist', readonly string[]>>;

export interface RuleLines {
  readonly lines: readonly string[];
  /** The step in which a reader can watch the rule at work. `lit` is the line to highlight there. */
  readonly step: string;
  readonly lit: string;
}

/** The lines that implement a part's rule. Some parts have none, such as those whose rule is a property. */
export const RULE_LINES: Readonly<Partial<Record<PartKey, RuleLines>>> = {
  'tour/raft': { lines: ['oneVote', 'majorityOfVotes', 'becomeLeader'], step: 'leader', lit: 'becomeLeader' },
  'tour/ready': { lines: ['appendCommand', 'countReplicas', 'commitOwnTerm'], step: 'committed', lit: 'commitOwnTerm' },
  'tour/what-if': { lines: ['newTerm', 'becomeCandidate', 'askForVotes'], step: 'tie', lit: 'newTerm' },
  'tour/lacks': { lines: ['upToDate', 'grantVote'], step: 'refused', lit: 'upToDate' },
  'tour/five': { lines: ['newerTerm', 'adoptTerm', 'stepDown'], step: 'steps-down', lit: 'stepDown' },
  'tour-2/entries': { lines: ['applyLoop', 'apply'], step: 'leader-commit', lit: 'apply' },
  'tour-2/append': { lines: ['consistencyCheck', 'acknowledge'], step: 'check', lit: 'consistencyCheck' },
  'tour-2/repair': { lines: ['eachEntry', 'deleteConflict', 'appendMissing'], step: 'conflict', lit: 'deleteConflict' },
  'tour-2/longest': { lines: ['upToDate', 'grantVote'], step: 'last-term', lit: 'upToDate' },
  'tour-2/on-majority': { lines: ['countReplicas', 'commitOwnTerm'], step: 'own-term', lit: 'commitOwnTerm' },
  'tour-2/disk': { lines: ['save', 'awaitDisk'], step: 'voted-for', lit: 'save' },
};

const keyOf = (table: Record<string, readonly string[]>, line: string) =>
  Object.keys(table).find((key) => table[key].includes(line));

export const articleSectionOf = (line: string, heading: string) => keyOf(SECTIONS, line) ?? keyOf(SECTIONS, heading);

export const exerciseOf = (line: string) => keyOf(EXERCISES, line);
