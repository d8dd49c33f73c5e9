/**
 * Core Raft as executable pseudocode, for two or more servers. A line's ID is the key of its text in
 * `i18n/en/sandbox/listing.ts`. Tests compare these functions with the engine, but only a reader can check that a text
 * says what its function does.
 */
import {
  type AppendEntries,
  type AppendEntriesResponse,
  appendToLog,
  type ClientCommand,
  entriesBetween,
  entryAt,
  type Message,
  type RequestVote,
  type RequestVoteResponse,
  termAt,
  truncateFrom,
} from '../raft';
import type { AnyLine, Disk, Line, ListingEvent } from './interpreter';
import {
  both,
  check,
  compare,
  eachPeer,
  isLeader,
  logRange,
  majority,
  raiseCommitIndex,
  replyToCandidate,
  replyToLeader,
  resetElectionTimer,
  send,
  set,
  setForPeer,
  storedIndexes,
} from './vocabulary';

const RESTART: Line<{ readonly disk: Disk }> = {
  id: 'restart',
  on: ({ m }) => m.type === 'restart',
  body: [
    {
      id: 'load',
      act: (x) => set(x, { currentTerm: x.m.disk.currentTerm, votedFor: x.m.disk.votedFor, log: x.m.disk.log }),
    },
    { id: 'forgetCommits', act: (x) => set(x, { commitIndex: 0, lastApplied: 0 }) },
    {
      id: 'startAsFollower',
      act: (x) => {
        set(x, { role: 'follower', leaderId: null });
        resetElectionTimer(x);
      },
    },
  ],
};

const ANY_MESSAGE: Line<Message> = {
  id: 'anyMessage',
  on: ({ m }) => 'term' in m,
  body: [
    {
      id: 'newerTerm',
      when: (x) => compare(x.m.term, '>', x.currentTerm),
      body: [
        { id: 'adoptTerm', act: (x) => set(x, { currentTerm: x.m.term, votedFor: null, leaderId: null }) },
        { id: 'leaderTimer', when: isLeader, act: resetElectionTimer },
        { id: 'stepDown', act: (x) => set(x, { role: 'follower' }) },
      ],
    },
    {
      id: 'staleReply',
      when: ({ m, currentTerm }) => ('re' in m ? compare(m.term, '<', currentTerm) : check(false, '')),
      stops: true,
    },
  ],
};

const ELECTION_TIMEOUT: Line = {
  id: 'electionTimeout',
  on: ({ m }) => m.type === 'electionTimeout',
  body: [
    { id: 'newTerm', act: (x) => set(x, { currentTerm: x.currentTerm + 1, votedFor: x.me, votes: [x.me] }) },
    {
      id: 'becomeCandidate',
      act: (x) => {
        set(x, { role: 'candidate', leaderId: null });
        resetElectionTimer(x);
      },
    },
    {
      id: 'askForVotes',
      each: eachPeer,
      act: (x) => send(x, x.p, { type: 'RequestVote', lastLogIndex: x.log.index, lastLogTerm: x.log.term }),
    },
  ],
};

const REJECT_VOTE: Pick<Line<RequestVote>, 'act' | 'stops'> = {
  act: (x) => replyToCandidate(x, false),
  stops: true,
};

const REQUEST_VOTE: Line<RequestVote> = {
  id: 'requestVote',
  on: ({ m }) => m.type === 'RequestVote',
  body: [
    { id: 'staleCandidate', when: (x) => compare(x.m.term, '<', x.currentTerm), ...REJECT_VOTE },
    {
      id: 'oneVote',
      when: ({ m, votedFor }) =>
        check(
          votedFor !== null && votedFor !== m.from,
          votedFor === null ? 'none ≠ none' : `S${votedFor} ≠ S${m.from}`,
        ),
      ...REJECT_VOTE,
    },
    {
      id: 'upToDate',
      when: ({ m, log }) =>
        check(
          m.lastLogTerm < log.term || (m.lastLogTerm === log.term && m.lastLogIndex < log.index),
          `(${m.lastLogTerm}, ${m.lastLogIndex}) < (${log.term}, ${log.index})`,
        ),
      ...REJECT_VOTE,
    },
    {
      id: 'grantVote',
      act: (x) => {
        x.votedFor = x.m.from;
        resetElectionTimer(x);
        replyToCandidate(x, true);
      },
    },
  ],
};

const VOTE: Line<RequestVoteResponse> = {
  id: 'vote',
  on: ({ m, role }) => m.type === 'RequestVoteResponse' && role === 'candidate',
  body: [
    {
      id: 'countVote',
      when: ({ m }) => check(m.voteGranted, ''),
      act: (x) => x.votes.includes(x.m.from) || set(x, { votes: [...x.votes, x.m.from] }),
    },
    { id: 'majorityOfVotes', when: (x) => compare(x.votes.length, '<', majority(x)), stops: true },
    {
      id: 'initProgress',
      each: eachPeer,
      act: (x) => {
        setForPeer(x, 'nextIndex', x.log.index + 1);
        setForPeer(x, 'matchIndex', 0);
        setForPeer(x, 'sentIndex', 0);
      },
    },
    { id: 'becomeLeader', act: (x) => set(x, { role: 'leader' }) },
    {
      id: 'appendNoop',
      isChoice: true,
      act: (x) => set(x, { log: appendToLog(x.log, x.currentTerm, { type: 'noop' }) }),
    },
  ],
};

const HEARTBEAT: Line = {
  id: 'heartbeat',
  on: ({ m, role, before }) => role === 'leader' && (before.role !== 'leader' || m.type === 'heartbeatTimeout'),
  act: (x) => x.effects.push({ type: 'reset', timer: 'heartbeat' }),
  body: [{ id: 'replicateToAll', each: eachPeer, calls: 'replicate' }],
};

const COMMAND: Line<ClientCommand> = {
  id: 'command',
  on: ({ m }) => m.type === 'client' && m.operation.type !== 'read',
  body: [
    {
      id: 'redirect',
      when: ({ role }) => check(role !== 'leader', `${role} ≠ leader`),
      act: (x) => x.effects.push({ type: 'redirect', command: x.m, leader: x.leaderId }),
      stops: true,
    },
    {
      id: 'retriedCommand',
      isChoice: true,
      when: ({ m, log, lastApplied, currentTerm }) => {
        const found = entriesBetween(log, lastApplied + 1, log.index).find(
          ({ term, command: c }) =>
            term === currentTerm && c.type === 'client' && c.client === m.client && c.serial === m.serial,
        );
        return check(found !== undefined, found ? `log[${found.index}]` : '');
      },
      stops: true,
    },
    { id: 'appendCommand', act: (x) => set(x, { log: appendToLog(x.log, x.currentTerm, x.m) }) },
  ],
};

const REPLICATE: Line = {
  id: 'replicate',
  body: [
    { id: 'choosePrev', act: (x) => set(x, { prev: x.nextIndex[x.p] - 1 }), shows: (x) => `prev = ${x.prev}` },
    {
      id: 'chooseEntries',
      isChoice: true,
      act: (x) => set(x, { entries: entriesBetween(x.log, x.prev + 1, x.prev + x.batchMax) }),
      shows: (x) => logRange(x.prev + 1, x.prev + x.entries.length),
    },
    {
      id: 'sendEntries',
      act: (x) =>
        send(x, x.p, {
          type: 'AppendEntries',
          prevLogIndex: x.prev,
          prevLogTerm: entryAt(x.log, x.prev)?.term ?? 0,
          entries: x.entries,
          leaderCommit: x.commitIndex,
        }),
    },
    { id: 'noteSent', isChoice: true, act: (x) => setForPeer(x, 'sentIndex', x.entries.at(-1)?.index ?? 0) },
  ],
};

const REJECT_ENTRIES: Pick<Line<AppendEntries>, 'act' | 'stops'> = { act: (x) => replyToLeader(x, null), stops: true };

const APPEND_ENTRIES: Line<AppendEntries> = {
  id: 'appendEntries',
  on: ({ m }) => m.type === 'AppendEntries',
  body: [
    { id: 'staleLeader', when: (x) => compare(x.m.term, '<', x.currentTerm), ...REJECT_ENTRIES },
    {
      id: 'followLeader',
      act: (x) => {
        set(x, { role: 'follower', leaderId: x.m.from });
        resetElectionTimer(x);
      },
    },
    {
      id: 'consistencyCheck',
      when: ({ m, log }) =>
        m.prevLogIndex > log.index
          ? check(true, `log[${m.prevLogIndex}] missing`)
          : compare(termAt(log, m.prevLogIndex), '≠', m.prevLogTerm),
      ...REJECT_ENTRIES,
    },
    {
      id: 'eachEntry',
      shows: ({ m }) => logRange(m.prevLogIndex + 1, m.prevLogIndex + m.entries.length),
      each: ({ m }) => m.entries.map((e) => ({ e })),
      body: [
        {
          id: 'deleteConflict',
          when: ({ e, log }) =>
            e.index > log.index ? check(false, `log[${e.index}] missing`) : compare(termAt(log, e.index), '≠', e.term),
          act: (x) => set(x, { log: truncateFrom(x.log, x.e.index) }),
        },
        {
          id: 'appendMissing',
          when: ({ e, log }) => check(e.index > log.index, ''),
          act: (x) => set(x, { log: appendToLog(x.log, x.e.term, x.e.command) }),
        },
      ],
    },
    {
      id: 'acknowledge',
      shows: ({ m, match }) => `${m.prevLogIndex} + ${m.entries.length} = ${match}`,
      act: (x) => {
        x.match = x.m.prevLogIndex + x.m.entries.length;
        replyToLeader(x, x.match);
      },
    },
    {
      id: 'followCommit',
      shows: (x) => `min(${x.m.leaderCommit}, ${x.match})`,
      act: (x) => raiseCommitIndex(x, Math.min(x.m.leaderCommit, x.match)),
    },
  ],
};

const isReplyToLeader = (m: ListingEvent, role: string, success: boolean): boolean =>
  m.type === 'AppendEntriesResponse' && m.success === success && role === 'leader';

const REJECTION: Line<AppendEntriesResponse> = {
  id: 'rejection',
  on: ({ m, role }) => isReplyToLeader(m, role, false),
  act: (x) => set(x, { p: x.m.from }),
  body: [
    {
      id: 'latestProbe',
      when: ({ m, p, nextIndex, matchIndex }) =>
        both(compare(m.prevLogIndex, '=', nextIndex[p] - 1), compare(m.prevLogIndex, '>', matchIndex[p])),
      body: [{ id: 'stepBack', act: (x) => setForPeer(x, 'nextIndex', x.nextIndex[x.p] - 1), calls: 'replicate' }],
    },
  ],
};

const SUCCESS: Line<AppendEntriesResponse> = {
  id: 'success',
  on: ({ m, role }) => isReplyToLeader(m, role, true),
  act: (x) => set(x, { p: x.m.from, match: x.m.matchIndex }),
  body: [
    {
      id: 'noteAnswered',
      isChoice: true,
      when: (x) => compare(x.match, '≥', x.sentIndex[x.p]),
      act: (x) => setForPeer(x, 'sentIndex', 0),
    },
    { id: 'nothingNew', when: (x) => compare(x.match, '≤', x.matchIndex[x.p]), stops: true },
    {
      id: 'advanceMatch',
      act: (x) => {
        setForPeer(x, 'matchIndex', x.match);
        setForPeer(x, 'nextIndex', Math.max(x.nextIndex[x.p], x.match + 1));
      },
    },
    {
      id: 'countReplicas',
      shows: (x) => `[${storedIndexes(x).join(' ')}], N = ${x.N}`,
      act: (x) => set(x, { N: storedIndexes(x)[majority(x) - 1] }),
    },
    {
      id: 'commitOwnTerm',
      when: (x) => compare(termAt(x.log, x.N), '=', x.currentTerm),
      act: (x) => raiseCommitIndex(x, x.N),
    },
  ],
};

const SAVE: Line = {
  id: 'save',
  when: (x) => {
    const changed = (['currentTerm', 'votedFor', 'log'] as const).filter((name) => x[name] !== x.saved[name]);
    return check(changed.length > 0, changed.join(', '));
  },
  act: ({ effects, currentTerm, votedFor, log }) =>
    effects.push({ type: 'save', disk: { currentTerm, votedFor, log } }),
};

const AFTER_EVENT: Line = {
  id: 'afterEvent',
  body: [
    {
      id: 'sendMissing',
      isChoice: true,
      each: (x) => (x.role === 'leader' ? eachPeer(x) : []),
      body: [
        {
          id: 'idleAndBehind',
          isChoice: true,
          when: ({ p, sentIndex, nextIndex, log }) =>
            both(compare(sentIndex[p], '=', 0), compare(nextIndex[p], '≤', log.index)),
          calls: 'replicate',
        },
      ],
    },
    {
      id: 'applyLoop',
      when: (x) => compare(x.lastApplied, '<', x.commitIndex),
      repeats: true,
      body: [
        { id: 'apply', act: (x) => x.effects.push({ type: 'apply', index: ++x.lastApplied }) },
        {
          id: 'answer',
          when: (x) =>
            x.role === 'leader' ? compare(termAt(x.log, x.lastApplied), '=', x.currentTerm) : check(false, ''),
          act: ({ effects, log, lastApplied: index }) => {
            const command = entryAt(log, index)?.command;
            // Don't answer client 0, which is a placeholder for the entries in the initial logs.
            if (command?.type === 'client' && command.client > 0) effects.push({ type: 'answer', command, index });
          },
        },
      ],
    },
    SAVE,
    {
      id: 'awaitDisk',
      when: ({ effects }) => check(effects.at(-1)?.type === 'save', ''),
      act: ({ effects }) => effects.push({ type: 'holdMessages' }),
    },
  ],
};

export const LISTING: readonly AnyLine[] = [
  RESTART,
  ANY_MESSAGE,
  ELECTION_TIMEOUT,
  REQUEST_VOTE,
  VOTE,
  HEARTBEAT,
  COMMAND,
  REPLICATE,
  APPEND_ENTRIES,
  REJECTION,
  SUCCESS,
  AFTER_EVENT,
];
