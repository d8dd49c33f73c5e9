/** The Algorithm pane. The pseudocode itself is in `listing.ts`. */
import { commonPhrases } from '../core/common-phrases';

const { entries } = commonPhrases;

interface IndexAndTerm {
  readonly index: number;
  readonly term: number;
}

/** An entry in a leader's log, and how many servers store it as far as the leader knows. */
type Counted = IndexAndTerm & { readonly count: number };

/** What one server saw in one step. A field means something only for the lines that use it. */
export interface StepFacts {
  readonly me: string;
  /** The sender of the message. */
  readonly from: string;
  readonly term: number;
  readonly theirTerm: number;
  readonly servers: number;
  readonly wasCandidate: boolean;
  /** The vote before the step: a server's name, "itself", or null. */
  readonly oldVote: string | null;
  readonly hasGranted: boolean;
  /** Whether the run has followed Raft's rules so far, with no disk wiped. If not, a vote may have been forgotten. */
  readonly isByRules: boolean;
  readonly leader: string | null;
  /** The server's last entry before the step, and the candidate's last entry. */
  readonly ownLast: IndexAndTerm;
  readonly theirLast: IndexAndTerm;
  /** The first entry of a request that conflicts with the log, with both terms. */
  readonly conflict: { readonly index: number; readonly own: number; readonly theirs: number } | undefined;
  /** A request's prevLogIndex, and the last index that it covers. */
  readonly prev: number;
  readonly match: number;
  readonly lastIndex: number;
  readonly committed: { readonly from: number; readonly to: number };
  readonly acknowledged: Counted;
  readonly onMajority: Counted;
}

/** Sentences keyed by the ID of a line of pseudocode. */
export type LineSentences = Readonly<Record<string, ((facts: StepFacts) => string) | undefined>>;

function behind({ me, from, ownLast, theirLast }: StepFacts): string {
  if (theirLast.index === 0) return `${from}’s log is empty, but ${me}’s isn’t`;
  return theirLast.term < ownLast.term
    ? `${from}’s log ends in term ${theirLast.term}, but ${me}’s ends in term ${ownLast.term}`
    : `Both logs end in term ${ownLast.term}, but ${from}’s is shorter`;
}

const conflicts = ({ me, conflict }: StepFacts): string =>
  `${me}’s entry ${conflict?.index} is from term ${conflict?.own}, but the leader’s is from term ${conflict?.theirs}`;

const reasons: LineSentences = {
  newTerm: ({ me, term, wasCandidate }) =>
    `${wasCandidate ? `${me} didn’t win before its timer ran out` : `${me}’s election timer ran out`}, so it starts term ${term}, votes for itself, and asks the others for their votes.`,
  upToDate: (f) => `${behind(f)}. ${f.from} might be missing a committed entry, so ${f.me} votes no.`,
  grantVote: ({ me, from, term, isByRules }) =>
    `${me} ${isByRules ? 'hasn’t voted' : 'remembers no other vote'} in term ${term}, and ${from}’s log isn’t behind its own, so it votes for ${from}.`,
  countVote: ({ me, from }) => `${from} voted no, so ${me} has no new vote to count.`,
  redirect: ({ me, leader }) =>
    `Only the leader accepts commands, so ${me} ${leader === null ? 'turns the client away' : `sends the client to ${leader}`}.`,
  deleteConflict: (f) =>
    f.conflict
      ? `${conflicts(f)}. ${f.me} deletes that entry and any after it, and appends the leader’s.`
      : `${f.me} already has these entries, so it keeps them.`,
  appendMissing: ({ me, prev, ownLast, lastIndex }) =>
    `${prev === 0 ? 'There’s no earlier entry to check' : `Entry ${prev} passed the consistency check`}, so ${me} appends ${entries(ownLast.index + 1, lastIndex)} and acknowledges ${ownLast.index + 1 === lastIndex ? 'it' : 'them'}.`,
  followCommit: ({ me, committed: { from, to } }) =>
    `The leader says that it has committed ${entries(from, to)}, so ${me} commits and applies ${from === to ? 'it' : 'them'} too.`,
  countReplicas: ({ me, servers, acknowledged: { index, count } }) =>
    `As far as ${me} knows, only ${count} of ${servers} servers store entry ${index}. That’s not a majority, so it can’t commit yet.`,
  commitOwnTerm: ({ me, term, servers, committed, onMajority: entry }) =>
    committed.to >= committed.from
      ? `${entry.count} of ${servers} servers have acknowledged entry ${entry.index}, and it’s from ${me}’s current term, so ${me} commits it${committed.from < committed.to ? ' and everything before it' : ''}.`
      : `A majority has stored entry ${entry.index}, but it’s from term ${entry.term}, and ${me} is in term ${term}. Counting replicas can’t commit an older entry.`,
};

/** What a server did because a line is switched off. */
const faults: LineSentences = {
  staleReply: ({ me, term, theirTerm }) =>
    `This reply is from term ${theirTerm}, and ${me} is in term ${term}. Without this line, ${me} acts on it anyway.`,
  oneVote: ({ me, from, term, oldVote }) =>
    `${me} already voted for ${oldVote} in term ${term}. Without this line, it votes for ${from} too.`,
  upToDate: (f) =>
    f.hasGranted
      ? `${behind(f)}. The correct line would vote no, but ${f.me} votes for ${f.from}.`
      : `${f.from}’s log is shorter, but it ends in a later term. The correct line would vote for ${f.from}, but ${f.me} votes no.`,
  deleteConflict: (f) => `${conflicts(f)}. Without this line, ${f.me} keeps its own and still reports success.`,
  followCommit: ({ me, match, committed }) =>
    `This request checked ${me}’s log only through entry ${match}, but ${me} commits through entry ${committed.to}.`,
  commitOwnTerm: ({ me, term, onMajority }) =>
    `Entry ${onMajority.index} is from term ${onMajority.term}, and ${me} is in term ${term}. The correct line would wait, but ${me} commits it.`,
  save: ({ me }) => `${me} doesn’t write all three to disk, so a crash would make it forget the rest.`,
  awaitDisk: ({ me }) => `${me} doesn’t wait for its disk. A crash now would lose something that its messages promise.`,
};

export const algorithmTexts = {
  follow: 'Server to follow',
  latest: 'Latest',
  back: 'Back',
  next: 'Next',
  stepOf: (button: string, server: string) => `${button} (${server})`,
  showAll: 'Show all',
  showLess: 'Show less',
  close: 'Close the algorithm',
  hint: 'Select a line to learn more about it, or to stop when it runs.',
  playing: 'Pause, or press Next, to see each line and its values.',
  start: 'Every server starts as a follower and waits for its election timer. Press Next to see whose runs out first.',
  notYet: (server: string) => `${server} hasn’t handled an event yet.`,
  acted: 'Press Next to see what the servers do about it.',
  /** @param server the followed server, or null for all */
  idle: (server: string | null, hasLeader: boolean): string =>
    server !== null
      ? `${server} has nothing new to do until you change something.`
      : hasLeader
        ? 'From here on, there are only heartbeats. Give the cluster something to do.'
        : 'Nothing new will happen until you restart a server or heal the network.',
  sendWrite: 'Send a write',
  crashLeader: 'Crash the leader',
  /** Each of these phrases follows the server's name. */
  events: {
    electionTimeout: 'times out',
    heartbeatTimeout: 'is due to send heartbeats',
    restart: 'restarts',
    command: 'receives a command from a client',
    request: (type: string, from: string) => `receives ${type} from ${from}`,
    reply: (type: string, from: string) => `receives ${from}’s reply to ${type}`,
  },
  reasons,
  faults,
  applies: ({ me, committed: { from, to } }: StepFacts) =>
    `${me} has just raised its commitIndex to ${to}, so it applies ${entries(from, to)} and nothing further.`,
  withNoop: (reason: string) => `${reason} The new leader begins its term with an empty “no-op” entry.`,
  nothingChanges: (server: string) => `This message no longer matters, so ${server} ignores it.`,
  conditionIsFalse: 'The condition is false here, so this line does nothing.',
  ranWith: (values: readonly string[]) => `This line just ran${values.length === 0 ? '' : `: ${values.join('; ')}`}.`,
  down: (server: string) => `${server} is down, so it runs nothing.`,
  rulesChanged: 'The rules have changed. Press Next to see them run.',
  stepAt: (server: string, time: string) => `${server} at ${time}`,
  takenOver: (extension: string) => `This step involves ${extension}, which the pseudocode doesn’t cover.`,
  extensions: {
    override: 'a decision that was overridden',
    preVote: 'PreVote',
    stickyLeader: 'ignoring candidates while a leader is alive',
    checkQuorum: 'CheckQuorum',
    snapshots: 'a snapshot',
    transfer: 'a leadership transfer',
    reads: 'a read that bypasses the log',
    membership: 'a membership change',
    conflictHint: 'a conflict hint',
    heartbeatsWait: 'a heartbeat that waits for the disk',
    priorities: 'a server’s election priority',
    pipeline: 'pipelining',
    retryLookup: 'finding a retried command in an earlier term',
    singleServer: 'a server that’s a majority by itself',
    other: 'a scripted action or the damage from a broken rule',
  },
  values: {
    true: 'true',
    false: 'false',
    check: (values: string, result: string) => `${values}, ${result}`,
    from: (server: string) => `from ${server}`,
    to: (servers: string) => `to ${servers}`,
    deleted: (entries: string) => `deleted ${entries}`,
    appended: (entries: string) => `appended ${entries}`,
    words: {
      none: 'none',
      missing: 'missing',
      follower: 'follower',
      precandidate: 'pre-candidate',
      candidate: 'candidate',
      leader: 'leader',
    },
  },
  emptyLog: 'empty',
  changed: 'a rule is off',
  ran: 'ran',
  lineSwitch: (number: string) => `Line ${number}`,
  needed: 'With the correct line, this step would have gone differently.',
  /** Follows a line whose condition was false. The word "false" would read as code, or as the switch's label. */
  notMet: 'not met',
  noopOff: 'not used in this run',
  stopNext: 'Stop here next time',
  showLast: 'Go to the last time',
  waiting: 'Playback will stop when a server runs this line.',
  notSoon: (seconds: number, isCondition: boolean) =>
    `${isCondition ? 'This condition won’t be true on any server' : 'No server will run this line'} in the next ${seconds} simulated seconds. If you make it happen, playback will stop here.`,
  notLately: (seconds: number, isCondition: boolean) =>
    `${isCondition ? 'This condition wasn’t true on any server' : 'No server ran this line'} in the last ${seconds} simulated seconds.`,
  skipped: (extension: string) =>
    `Steps that involve ${extension} don’t count, because the pseudocode doesn’t cover them.`,
  recipes: {
    deleteConflict:
      'To cause a conflict, partition the network, send a write to the old leader, wait for a new leader, and heal the network.',
  } as Readonly<Record<string, string>>,
  write: 'Write this rule',
  print: 'Print or copy the pseudocode',
};
