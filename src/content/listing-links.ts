/** Maps each line of the pseudocode to its article section and its exercise. */
import type { DecisionId } from '../engine/raft';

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

const keyOf = (table: Record<string, readonly string[]>, line: string) =>
  Object.keys(table).find((key) => table[key].includes(line));

export const articleSectionOf = (line: string, heading: string) => keyOf(SECTIONS, line) ?? keyOf(SECTIONS, heading);

export const exerciseOf = (line: string) => keyOf(EXERCISES, line);
