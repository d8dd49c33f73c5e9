/** How the listing changes when rules are switched off. */
import { type AppendEntries, type RaftOptions, type RequestVote, type RuleSwitch, termAt, truncateFrom } from '../raft';
import type { AnyLine, Disk, Line, LineScope } from './interpreter';
import { LISTING } from './listing';
import {
  both,
  check,
  compare,
  majority,
  raiseCommitIndex,
  replyToLeader,
  resetElectionTimer,
  set,
  setForPeer,
  storedIndexes,
} from './vocabulary';

interface Edit {
  /** The ID of a line in the correct listing. */
  readonly id: string;
  /** Returns the lines that take its place. */
  readonly apply: (line: AnyLine) => readonly AnyLine[];
}

/** Replaces some parts of a line and keeps the rest. */
export const replace = <M>(id: string, parts: Partial<Line<M>>): Edit => ({
  id,
  apply: (line) => [{ ...line, ...parts }],
});

export const skip = (id: string): Edit => replace(id, { isOff: true });

const insertBefore = <M>(id: string, added: Line<M>): Edit => ({ id, apply: (line) => [added, line] });

const compareLogs = (variant: string, when: NonNullable<Line<RequestVote>['when']>): Edit =>
  replace<RequestVote>('upToDate', { variant, when });

/** Leaves one variable out of the write, in addition to any that's already left out. */
const forget = (variant: string, blank: Partial<Disk>): Edit => ({
  id: 'save',
  apply: (line) => [
    { ...line, variant: line.variant ? 'saveOnlyLog' : variant, act: (x) => line.act?.({ ...x, ...blank }) },
  ],
});

const half = ({ peers }: LineScope<unknown>): number => Math.ceil((peers.length + 1) / 2);

/** Edits apply in this order, so if two replace the same part of a line, the later one wins. */
const EDITS = {
  voteTwice: [skip('oneVote')],
  noElectionRestriction: [skip('upToDate')],
  noTruncate: [skip('deleteConflict')],
  countStaleReplies: [skip('staleReply')],
  ackBeforeFsync: [skip('awaitDisk')],
  termAndLength: [
    compareLogs('termAndLength', ({ m, log }) =>
      m.lastLogTerm < log.term ? compare(m.lastLogTerm, '<', log.term) : compare(m.lastLogIndex, '<', log.index),
    ),
  ],
  lastTermOnly: [compareLogs('lastTermOnly', (x) => compare(x.m.lastLogTerm, '<', x.log.term))],
  lengthOnly: [compareLogs('lengthOnly', (x) => compare(x.m.lastLogIndex, '<', x.log.index))],
  commitOldTerm: [replace('commitOwnTerm', { variant: 'commitAnyTerm', when: undefined })],
  noPersistVote: [forget('saveWithoutVote', { votedFor: null })],
  noPersistTerm: [forget('saveWithoutTerm', { currentTerm: 0 })],
  quorumHalf: [
    replace('majorityOfVotes', {
      variant: 'halfOfVotes',
      when: (x) => compare(x.votes.length, '<', half(x)),
    }),
    replace('countReplicas', {
      variant: 'countHalf',
      act: (x) => set(x, { N: storedIndexes(x)[half(x) - 1] }),
    }),
  ],
  noConsistencyCheck: [
    skip('consistencyCheck'),
    replace<AppendEntries>('followCommit', {
      variant: 'followCommitInLog',
      shows: (x) => `min(${x.m.leaderCommit}, ${x.match}, ${x.log.index})`,
      act: (x) => raiseCommitIndex(x, Math.min(x.m.leaderCommit, x.match, x.log.index)),
    }),
  ],
  commitNoMin: [
    replace<AppendEntries>('followCommit', {
      variant: 'followCommitUnchecked',
      shows: (x) => `min(${x.m.leaderCommit}, ${x.log.index})`,
      act: (x) => raiseCommitIndex(x, Math.min(x.m.leaderCommit, x.log.index)),
    }),
  ],
  acceptStaleLeader: [
    skip('staleLeader'),
    replace<AppendEntries>('followLeader', {
      variant: 'followCurrentLeader',
      when: (x) => compare(x.m.term, '=', x.currentTerm),
    }),
    replace<AppendEntries>('acknowledge', {
      variant: 'acknowledgeInOldTerm',
      act: (x) => {
        x.match = x.m.prevLogIndex + x.m.entries.length;
        replyToLeader(x, x.match, x.m.term);
      },
    }),
  ],
  matchWholeLog: [
    replace<AppendEntries>('acknowledge', {
      variant: 'acknowledgeWholeLog',
      act: (x) => {
        x.match = x.m.prevLogIndex + x.m.entries.length;
        replyToLeader(x, x.log.index);
      },
    }),
    insertBefore('noteAnswered', {
      id: 'limitMatch',
      act: (x) => set(x, { match: Math.min(x.match, x.log.index) }),
    }),
  ],
  timerOnAnyRpc: [insertBefore('newerTerm', { id: 'resetAlways', act: resetElectionTimer })],
  overTruncate: [
    insertBefore<AppendEntries>('eachEntry', {
      id: 'deleteAlways',
      act: (x) => set(x, { log: truncateFrom(x.log, x.m.prevLogIndex + 1) }),
    }),
  ],
  sameTermClearsVote: [
    insertBefore('consistencyCheck', {
      id: 'clearVote',
      act: (x) => set(x, { votedFor: null, saved: { ...x.saved, votedFor: undefined } }),
    }),
  ],
  countSentAsAcked: [
    replace('nothingNew', {
      variant: 'nothingNewOrSent',
      when: ({ match, p, matchIndex, nextIndex }) =>
        both(compare(match, '≤', matchIndex[p]), compare(match, '<', nextIndex[p])),
    }),
    replace('advanceMatch', {
      variant: 'raiseMatch',
      act: (x) => {
        setForPeer(x, 'matchIndex', Math.max(x.matchIndex[x.p], x.match));
        setForPeer(x, 'nextIndex', Math.max(x.nextIndex[x.p], x.match + 1));
      },
    }),
    insertBefore('noteSent', {
      id: 'countSent',
      when: (x) => compare(x.entries.length, '>', 0),
      act: (x) => setForPeer(x, 'matchIndex', x.prev + x.entries.length),
    }),
    insertBefore('applyLoop', {
      id: 'commitSent',
      when: (x) => check(x.m.type === 'client' && x.log !== x.before.log, ''),
      act: (x: LineScope) => {
        x.N = storedIndexes(x)[majority(x) - 1];
        if (termAt(x.log, x.N) === x.currentTerm) raiseCommitIndex(x, x.N);
      },
    } satisfies Line),
  ],
} as const satisfies Partial<Record<RuleSwitch, readonly Edit[]>>;

/** The rule switches that change the listing. */
export const CORE_SWITCHES = Object.keys(EDITS) as (keyof typeof EDITS)[];

/** @param rules the switches to record as the cause of the edit */
export function applyEdit(
  lines: readonly AnyLine[],
  edit: Edit,
  rules: readonly RuleSwitch[] = [],
): readonly AnyLine[] {
  return lines.flatMap((line) => {
    if (line.id !== edit.id) return line.body ? { ...line, body: applyEdit(line.body, edit, rules) } : line;
    return edit
      .apply(line)
      .map((one) => (one === line ? one : { ...one, changedBy: [...(one.changedBy ?? []), ...rules] }));
  });
}

/** The listing that servers with these options follow. */
export function listingFor({ noop, off }: Pick<RaftOptions, 'noop' | 'off'>): readonly AnyLine[] {
  let listing = noop ? LISTING : applyEdit(LISTING, skip('appendNoop'));
  for (const rule of CORE_SWITCHES.filter((one) => off.includes(one))) {
    for (const edit of EDITS[rule]) listing = applyEdit(listing, edit, [rule]);
  }
  return listing;
}
