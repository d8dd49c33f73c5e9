/** The lines of "Raft on one page", in order. Their texts are in `i18n`, under the same IDs. */
import { RAFT_RULES, RULE_IDS, type RuleId, type RuleSwitch } from '../../engine/raft';
import type { PuzzleId } from '../puzzles';
import type { SummaryFigureId } from './summary-figures';

export interface SummaryLine {
  readonly id: string;
  /** The tour and the name of the step that teaches this line. */
  readonly step: readonly [tour: string, name: string];
  readonly figure: SummaryFigureId;
  /** The engine's rules that this line states. */
  readonly rules?: readonly RuleId[];
  /** The rule switch whose counterexample shows what breaks without this line. */
  readonly without?: RuleSwitch;
  /** The puzzle in which this line's rule is off. */
  readonly puzzle?: PuzzleId;
  /** This line's function in "Write a rule". */
  readonly write?: string;
}

export const SUMMARY_PARTS = {
  state: [
    {
      id: 'current-term',
      step: ['tour-2', 'voted-for'],
      figure: 'restart',
      without: 'noPersistTerm',
      puzzle: 'forgotten-term',
      write: 'persist',
    },
    {
      id: 'voted-for',
      step: ['tour-2', 'voted-for'],
      figure: 'restart',
      without: 'noPersistVote',
      puzzle: 'forgotten-vote',
      write: 'persist',
    },
    { id: 'log', step: ['tour-2', 'index'], figure: 'write' },
    {
      id: 'on-disk',
      step: ['tour-2', 'disk-first'],
      figure: 'restart',
      rules: ['persistBeforeSend'],
      without: 'ackBeforeFsync',
      puzzle: 'wiped-disk',
      write: 'persist',
    },
    { id: 'volatile', step: ['tour-2', 'volatile'], figure: 'restart', rules: ['restartFromDisk'] },
    { id: 'leader-state', step: ['tour-2', 'next-index'], figure: 'gap', rules: ['initLeader'] },
  ],
  messages: [
    { id: 'request-vote', step: ['tour-2', 'request-vote'], figure: 'election' },
    { id: 'append-entries', step: ['tour-2', 'append-entries'], figure: 'write' },
  ],
  all: [
    {
      id: 'newer-term',
      step: ['tour', 'steps-down'],
      figure: 'old-leader',
      rules: ['adoptNewerTerm', 'leaderStepsDown'],
    },
    {
      id: 'older-term',
      step: ['tour-2', 'older-term'],
      figure: 'old-leader',
      rules: ['refuseOlderTerm', 'ignoreOlderResponse'],
      without: 'acceptStaleLeader',
      puzzle: 'old-leader',
      write: 'acceptEntries',
    },
    { id: 'apply', step: ['tour-2', 'state-machine'], figure: 'write', rules: ['applyCommitted'] },
  ],
  follower: [
    {
      id: 'timer',
      step: ['tour', 'timer'],
      figure: 'silence',
      rules: ['resetTimerByLeader', 'resetTimerByVote', 'acceptHeartbeat'],
    },
    {
      id: 'one-vote',
      step: ['tour', 'votes'],
      figure: 'one-vote',
      rules: ['grantVote', 'grantVoteAgain', 'refuseSecondVote'],
      without: 'voteTwice',
      puzzle: 'two-votes',
      write: 'grantVote',
    },
    {
      id: 'up-to-date',
      step: ['tour-2', 'last-term'],
      figure: 'up-to-date',
      rules: ['refuseStaleLog'],
      without: 'noElectionRestriction',
      puzzle: 'longest',
      write: 'grantVote',
    },
    {
      id: 'check',
      step: ['tour-2', 'check'],
      figure: 'gap',
      rules: ['failConsistencyCheck'],
      without: 'noConsistencyCheck',
      puzzle: 'just-append',
      write: 'acceptEntries',
    },
    {
      id: 'conflict',
      step: ['tour-2', 'conflict'],
      figure: 'conflict',
      rules: ['truncateConflict'],
      without: 'noTruncate',
      write: 'keepEntries',
    },
    {
      id: 'append',
      step: ['tour-2', 'only-conflict'],
      figure: 'write',
      rules: ['appendEntries', 'keepEntries'],
      without: 'overTruncate',
      write: 'keepEntries',
    },
    {
      id: 'follow-commit',
      step: ['tour-2', 'capped'],
      figure: 'write',
      rules: ['followCommit'],
      without: 'commitNoMin',
    },
  ],
  candidate: [
    {
      id: 'begin',
      step: ['tour', 'candidate'],
      figure: 'election',
      rules: ['beginElection'],
      write: 'standForElection',
    },
    {
      id: 'win',
      step: ['tour', 'leader'],
      figure: 'election',
      rules: ['winElection', 'countVote', 'countRefusal', 'ignoreLateVote'],
      without: 'quorumHalf',
      puzzle: 'half',
      write: 'countVotes',
    },
    { id: 'yield', step: ['tour-2', 'gives-way'], figure: 'yield', rules: ['yieldToLeader'] },
    { id: 'again', step: ['tour', 'split'], figure: 'tie', rules: ['electAgain'], write: 'standForElection' },
  ],
  leader: [
    { id: 'heartbeat', step: ['tour', 'heartbeats'], figure: 'silence', rules: ['heartbeat'] },
    { id: 'accept', step: ['tour', 'request'], figure: 'write', rules: ['acceptCommand', 'respondAfterApply'] },
    {
      id: 'send',
      step: ['tour-2', 'steps-back'],
      figure: 'gap',
      rules: ['sendEntries', 'advanceMatch', 'stepBack', 'jumpBack'],
      without: 'countSentAsAcked',
    },
    {
      id: 'commit',
      step: ['tour-2', 'own-term'],
      figure: 'old-entry',
      rules: ['commitByCounting', 'holdBackOldTerm', 'commitEarlier'],
      without: 'commitOldTerm',
      puzzle: 'figure-8',
      write: 'commitEntries',
    },
  ],
  clients: [
    { id: 'serial', step: ['tour-3', 'serial'], figure: 'retry', without: 'noDedup' },
    {
      id: 'read',
      step: ['tour-3', 'asks-first'],
      figure: 'read',
      rules: ['beginRead', 'serveRead'],
      without: 'readLocal',
      puzzle: 'stale-read',
    },
    { id: 'no-op', step: ['tour-3', 'read-own-term'], figure: 'no-op', rules: ['appendNoop', 'readAwaitsOwnTerm'] },
    { id: 'timing', step: ['tour-3', 'timing'], figure: 'slow-votes' },
  ],
  snapshots: [
    {
      id: 'snapshot',
      step: ['tour-3', 'snapshot'],
      figure: 'snapshot',
      rules: ['takeSnapshot'],
      write: 'takeSnapshot',
    },
    {
      id: 'install',
      step: ['tour-3', 'install'],
      figure: 'snapshot',
      rules: ['sendSnapshot', 'installSnapshot', 'keepAfterSnapshot'],
    },
  ],
  members: [
    { id: 'configuration', step: ['tour-3', 'in-force'], figure: 'one-more', rules: ['adoptConfiguration', 'catchUp'] },
    {
      id: 'joint',
      step: ['tour-3', 'joint'],
      figure: 'joint',
      rules: ['beginJoint', 'leaveJoint'],
      without: 'configJump',
    },
    {
      id: 'one-server',
      step: ['tour-3', 'one-server'],
      figure: 'one-more',
      rules: ['changeMember', 'refuseSecondChange', 'refuseEarlyChange'],
      without: 'configOverlap',
    },
    { id: 'leave', step: ['tour-3', 'leads-on'], figure: 'leave', rules: ['leaveCluster'] },
  ],
  properties: [
    {
      id: 'election-safety',
      step: ['tour', 'only-one'],
      figure: 'one-vote',
      without: 'voteTwice',
      puzzle: 'two-votes',
    },
    { id: 'append-only', step: ['tour-2', 'append-only'], figure: 'conflict' },
    { id: 'log-matching', step: ['tour-2', 'log-matching'], figure: 'conflict', without: 'noTruncate' },
    {
      id: 'leader-completeness',
      step: ['tour-2', 'leader-completeness'],
      figure: 'up-to-date',
      without: 'noElectionRestriction',
      puzzle: 'anybody-leads',
    },
    { id: 'state-machine-safety', step: ['tour-2', 'state-machine-safety'], figure: 'write', without: 'commitNoMin' },
  ],
} as const satisfies Record<string, readonly SummaryLine[]>;

export type SummaryPartId = keyof typeof SUMMARY_PARTS;

const FIGURE_2: readonly SummaryPartId[] = ['state', 'messages', 'all', 'follower', 'candidate', 'leader'];

/** Whether a part comes from Figure 2. The other parts come from the paper's text. */
export const isInFigure2 = (part: SummaryPartId): boolean => FIGURE_2.includes(part);

/** The sections of the paper that cover each part. */
export const SUMMARY_SECTIONS: Readonly<Record<SummaryPartId, string>> = {
  state: '§5.1, §5.3',
  messages: '§5.2, §5.3',
  all: '§5.1',
  follower: '§5.2–§5.4',
  candidate: '§5.2',
  leader: '§5.3, §5.4.2',
  clients: '§5.6, §8',
  snapshots: '§7',
  members: '§6',
  properties: '§5.2–§5.4',
};

type ListedLine = (typeof SUMMARY_PARTS)[SummaryPartId][number];
export type SummaryLineId = ListedLine['id'];
export type SummarySwitch = Extract<ListedLine, { without: string }>['without'];
export type KnownLine = SummaryLine & { readonly id: SummaryLineId; readonly without?: SummarySwitch };

export const SUMMARY_LINES: readonly KnownLine[] = Object.values(SUMMARY_PARTS).flat();

/**
 * Finds a line by its ID, by a rule that it states, or by a place in the paper's Figure 2, such as `AppendEntries 3`.
 */
export function findSummaryLine(name: string): KnownLine | undefined {
  const rule =
    RULE_IDS.find((id) => id === name) ??
    RULE_IDS.find((id) => RAFT_RULES[id].section.split('; ')[0] === `Figure 2, ${name}`);
  return SUMMARY_LINES.find(({ id, rules }) => id === name || (rule !== undefined && rules?.includes(rule)));
}
