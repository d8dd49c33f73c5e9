/** Short labels for the stage, including what a server decided and why. */
import type {
  DecisionEvidence,
  DecisionView,
  IndexAndTerm,
  VoteTallyRow,
} from '../../../engine/trace/decision-evidence';
import { formatDuration } from '../../format-numbers';
import { serverName as server } from '../../server-display-names';
import { arrowTexts } from './arrows';
import { commonPhrases } from './common-phrases';
import { stageDescriptionTexts } from './stage-description';

const { list, servers } = commonPhrases;

const granted = ({ votes }: VoteTallyRow): number => votes.filter((vote) => vote === 'granted').length;

const entries = (from: number, to: number): string => (from === to ? `entry ${to}` : `entries ${from}–${to}`);

function decided({ question, answer, asker, evidence }: DecisionView): string {
  const isYes = answer === 'yes';
  const other = server(asker ?? 0);
  switch (question.type) {
    case 'stand':
      return question.isPreVote ? 'asks for pre-votes' : `asks for votes in term ${question.term}`;
    case 'win':
      return isYes ? `wins term ${question.term}` : 'hasn’t won';
    case 'vote':
      if (question.isPreVote) return `${isYes ? 'would' : 'wouldn’t'} vote for ${other}`;
      if (evidence?.type === 'hearsLeader') return `ignores ${other}’s request`;
      return isYes ? `votes for ${server(question.candidate)}` : `denies ${other} its vote`;
    case 'append':
      if (question.to < question.from) return `${isYes ? 'accepts' : 'rejects'} ${other}’s heartbeat`;
      return `${isYes ? 'appends' : 'rejects'} ${entries(question.from, question.to)}`;
    case 'overwrite':
      return `deletes ${entries(question.from, question.to)}`;
    case 'commit':
      if (isYes) return `has committed entry ${question.index}`;
      return `can’t commit entry ${question.index}${answer === 'open' ? ' yet' : ''}`;
    case 'choose':
      return isYes ? `has chosen slot ${question.index}` : `can’t choose slot ${question.index}`;
    case 'callView':
      return `calls for view ${question.view}`;
    case 'sendLog':
      return `sends its log for view ${question.view}`;
    case 'startView':
      return isYes ? `starts view ${question.view}` : `can’t start view ${question.view} yet`;
    case 'enterView':
      return `enters view ${question.view}`;
    case 'lead':
      return 'is elected';
    case 'recover':
      return isYes ? 'has recovered' : 'can’t participate yet';
    case 'compact':
      return `replaces ${entries(question.from, question.to)} with a snapshot`;
    case 'install':
      return `${isYes ? 'installs' : 'doesn’t need'} ${other}’s snapshot`;
    case 'read':
      return isYes ? 'answers the read' : 'delays the read';
    case 'changeMembers':
      if (evidence?.type === 'tooSlow') return 'gives up on the change';
      return evidence?.type === 'changeOpen' ? 'rejects another change' : 'rejects the change';
    case 'stepBack':
      return `lowers nextIndex for ${server(question.follower)}`;
    case 'redirect':
      return question.leader === null ? 'turns the client away' : `redirects the client to ${server(question.leader)}`;
    case 'handOver':
      return question.heir === null
        ? 'cancels the leadership transfer'
        : `transfers leadership to ${server(question.heir)}`;
    case 'startEmpty':
      return 'starts with an empty disk';
    case 'abstain':
      return 'doesn’t start an election';
    case 'adopt':
      return `proposes ${question.value} instead of its own ${question.own}`;
    case 'stepDown':
      return 'steps down';
    case 'promise':
      return isYes ? `sends ${other} a promise` : `rejects ${other}`;
    case 'accept':
      return `${isYes ? 'accepts' : 'rejects'} ${other}’s value`;
    case 'propose':
      return isYes ? 'can propose' : 'can’t propose yet';
    case 'prepare':
      return isYes ? 'votes yes' : 'votes no';
    case 'transaction':
      return { yes: 'commits', no: 'aborts', open: 'waits for votes' }[answer];
  }
}

function lastEntries(other: string, theirs: IndexAndTerm, own: IndexAndTerm): string {
  if (theirs.index === own.index && theirs.term === own.term) return 'I haven’t voted, and our last entries match';
  if (theirs.index === 0) return `${other}’s log is empty, but mine isn’t`;
  if (own.index === 0) return 'my log is empty';
  if (theirs.term !== own.term) return `${other}’s log ends in term ${theirs.term}, mine in term ${own.term}`;
  return `${other}’s log ends at entry ${theirs.index}, mine at ${own.index}`;
}

const UNITS = { term: 'term', ballot: 'ballot', epoch: 'epoch', view: 'view', zxid: 'last', id: 'id' };
const COUNTED = {
  votes: 'votes',
  prevotes: 'pre-votes',
  copies: 'acknowledged',
  promises: 'promises',
  calls: 'call for it',
  logs: 'logs',
  answers: 'replies',
};

function reason(evidence: DecisionEvidence, asker: number | null): string {
  const other = server(asker ?? 0);
  switch (evidence.type) {
    case 'lastEntries':
      return lastEntries(other, evidence.theirs, evidence.local);
    case 'slot': {
      const { theirs, found } = evidence;
      if (theirs.index === 0) return 'there’s no earlier entry to check';
      if (found === null) return `I don’t have entry ${theirs.index}`;
      if (found === theirs.term) return `entry ${theirs.index} matches: term ${found}`;
      return `my entry ${theirs.index} is from term ${found}, ${other}’s from term ${theirs.term}`;
    }
    case 'numbers': {
      const { unit, theirs, relation, local, rival } = evidence;
      return `${other}’s ${UNITS[unit]} ${theirs} ${relation} ${rival ? `${server(rival)}’s` : 'my'} ${local}`;
    }
    case 'voted':
      return `already voted for ${server(evidence.candidate)} in term ${evidence.term}`;
    case 'count': {
      const { rows, terms, of } = evidence;
      const shares = list(rows.map((row) => `${granted(row)} of ${row.voters.length}`));
      if (terms !== undefined) return `${shares}, but term ${terms.entry} ≠ ${terms.leader}`;
      if (rows.every((row) => granted(row) >= row.majority)) return `${shares} ${COUNTED[of]}`;
      return `${shares}, needs ${list(rows.map(({ majority }) => String(majority)))}`;
    }
    case 'committed':
      return `${other}’s commitIndex is ${evidence.index}`;
    case 'mismatch':
      return `${other}’s log doesn’t match at index ${evidence.index}`;
    case 'leads':
      return `${other} is the leader in term ${evidence.term}`;
    case 'applied':
      return `I’ve applied up to entry ${evidence.index}`;
    case 'keeps':
      return `and I keep my log up to entry ${evidence.index}`;
    case 'behind':
      return 'it replaces my whole log';
    case 'unasked':
      return 'from my own copy, without checking';
    case 'lease':
      return 'my lease is still valid';
    case 'noOwnCommit':
      return 'nothing from my term is committed yet';
    case 'changeOpen':
      return 'the previous one isn’t committed';
    case 'tooSlow':
      return 'the new server isn’t catching up';
    case 'notMember':
      return 'I’m not in the new configuration';
    case 'leaderLacks':
      return `not in ${other}’s log`;
    case 'timeout':
      return 'my timer ran out';
    case 'hearsLeader':
      return 'we still have a leader';
    case 'notLeader':
      return 'I’m not the leader';
    case 'noQuorum':
      return 'I can’t hear from a majority';
    case 'handsOver':
      return 'I’m transferring leadership';
    case 'told':
      return 'the leader told me to';
    case 'priority':
      return 'it has a higher priority';
    case 'noPriority':
      return 'my priority is 0';
    case 'noTakeover':
      return 'nobody took over in time';
    case 'noDecision':
      return 'my log has no commit record';
    case 'wiped':
      return 'my term, vote, and log are gone';
    case 'locked':
      return 'the key is locked';
  }
}

const BROKEN: Readonly<Record<string, string>> = {
  leaderAppendOnly: 'A leader overwrote its own log',
  logMatching: 'Same index and term, different logs',
  leaderCompleteness: 'A leader is missing a committed entry',
  stateMachineSafety: 'Different commands were applied',
};

export const decisionCardTexts = {
  /** "S4 denies S5 its vote". */
  decided: (decision: DecisionView): string => `${server(decision.server)} ${decided(decision)}`,
  /** The reason for a decision, in the voice of the server that made it. */
  reason,
  sentBy: (server: string): string => `from ${server}`,
  deletedFrom: (server: string): string => `deleted from ${server}`,
  withReason: (decided: string, why: string): string => `${decided}: ${why}`,
  twoLeaders: (term: number): string => `Two leaders in term ${term}`,
  votedForBoth: (ids: readonly number[]): string =>
    `Both counted ${ids.length > 1 ? `votes from ${servers(ids)}` : `${servers(ids)}’s vote`}`,
  broken: (property: string): string => BROKEN[property] ?? 'A safety property is violated',
  brokenEntry: (ids: readonly number[], index: number): string =>
    `${ids.length > 1 ? 'compare' : 'at'} index ${index} on ${servers(ids)}`,
  clock: (milliseconds: number): string => `at ${milliseconds} ms`,
  timeLeft: (milliseconds: number): string =>
    milliseconds < 2000 ? `${milliseconds} ms` : `${(milliseconds / 1000).toFixed(1)} s`,
  entries,
  /** The heading above the first column of the logs. */
  index: (index: number): string => `index ${index}`,
  you: 'You',
  /** Shown while the stage fades from one cluster to another, which may be one that the reader has seen before. */
  notices: { newExample: 'A different example', byTheRules: 'Again, with the rule on' },
  /** Shown while the reader acts as a server or client: a note below the picture, and labels for hidden state. */
  veil: {
    note: (id?: number): string => `You see only what ${id === undefined ? 'the client' : server(id)} knows`,
    unknown: 'unknown',
    silent: (wasLeader: boolean): string => (wasLeader ? 'Silent leader' : 'Silent'),
    restUnknown: 'the rest is unknown',
  },
  /** Labels a client whose acknowledged write was overwritten. */
  doneYetLost: '✕ done but lost',
  /** Labels a committed entry that was overwritten. */
  lost: 'committed but lost',
  /** Replaces `lost` while the entry can still be restored, such as from the leader's log. */
  deletedCopy: 'committed but deleted',
  /** Shown when a bad outcome, such as that of a wrong answer, is that the cluster stalls. */
  stalls: {
    noLeader: 'There’s no leader',
    clientWaits: 'The client is still waiting',
    noCommit: 'Nothing gets committed',
  },
  /** Short labels next to whatever has just changed. */
  changes: {
    leads: 'elected',
    committed: 'committed',
    deleted: 'deleted',
    refuses: 'says no',
    stepsDown: 'steps down',
    compacted: 'new snapshot',
    copied: 'replicated',
    appended: 'new entry',
    learned: 'committed',
    applied: 'applied',
    crashes: 'crashes',
    restarts: 'restarts',
    timesOut: 'times out',
  },
  committedIn: (write: string, took: number): string => `${write} committed in ${formatDuration(took)}`,
  /** Replace the labels of a crash when a server is shut down on purpose. */
  shutdown: { stops: 'stops', stopped: 'Stopped' },
  network: { splits: 'The network is partitioned', heals: 'The network heals' },
  /** Labels for the arrows of the state diagram. */
  causes: {
    timesOut: 'times out',
    again: 'times out again',
    wins: 'wins a majority',
    yields: 'finds a leader or a higher term',
    stepsDown: 'sees a higher term',
    restarts: 'restarts',
    takesOver: 'is told to take over',
    givesUp: 'steps down on its own',
  },
  /** The two parts of a server, and the word on the arrow between them. */
  logHeading: 'log',
  stateMachine: 'state machine',
  state: 'state',
  applies: 'applies',
  variables: {
    /** The other variables go by their names in the paper. */
    titles: { configuration: 'own config', timeout: 'timeout' } as Readonly<Record<string, string>>,
    viewpoint: (leader: number | null): string => (leader === null ? 'no leader' : `as ${server(leader)} sees them`),
    spoken: (name: string, value: number | string, leader?: number): string =>
      `${name} ${value}${leader === undefined ? '' : ` according to ${server(leader)}`}`,
  },
  progress: (follower: number, next: number, match: number): string =>
    `nextIndex for ${server(follower)} = ${next}${match > 0 ? `, matchIndex = ${match}` : ''}`,
  /** Labels for the strip that tallies progress toward a majority. */
  counts: {
    votes: 'votes',
    prevotes: 'pre-votes',
    copies: 'replicas',
    promises: 'promises',
    calls: 'calls',
    logs: 'logs',
    answers: 'replies',
  },
  running: 'running',
  countedBy: (what: string, id: number): string => `${what} counted by ${server(id)}`,
  stillWaiting: 'still waiting',
  stillLeader: (id: number): string => `${server(id)} still leader?`,
  ofAll: (count: number, all: number): string => `${count} of ${all}`,
  majority: (isReached: boolean): string => (isReached ? 'a majority' : 'no majority'),
  needs: (needed: number, all?: number): string => `needs ${needed}${all === undefined ? '' : ` of ${all}`}`,
  butTerm: (entry: number, leader: number): string => `but term ${entry} ≠ ${leader}`,
  /** Labels drawn on messages. */
  asksVote: 'vote?',
  answers: { granted: 'yes', denied: 'no' },
  asks: (what: string): string => `${what}?`,
  endsAt: ({ index, term }: IndexAndTerm): string =>
    index === 0 ? 'my log is empty' : `last term ${term}, index ${index}`,
  /** The lines of text on a message, by the kind of label that its protocol gives it. */
  messageLabels: {
    preVote: ([id, term]) => [`would you vote for ${server(Number(id))}?`, `pre-vote for term ${term}`],
    wouldVote: () => ['I would'],
    wouldNotVote: () => ['I wouldn’t'],
    timeoutNow: () => ['TimeoutNow', 'start an election'],
    snapshot: ([index]) => [`snapshot up to ${index}`],
    installed: ([index]) => [`installed up to ${index}`],
    askReadIndex: () => ['read index?'],
    readIndex: ([index]) => [`read index: ${index}`],
    confirm: () => ['still leader?'],
    confirmed: () => ['yes'],
  } as Readonly<Record<string, (numbers: readonly (number | string)[]) => readonly string[]>>,
  isHeartbeat: 'heartbeat',
  /** What has become of a message that a scenario delays. */
  late: {
    waits: 'delayed',
    arrived: 'arrived late',
    ignored: 'late, ignored',
    rejected: 'late, rejected',
    known: 'late, nothing new',
    tag: (ends: string, word: string, count: number): string =>
      `${ends && `${ends}: `}${count > 1 ? `${count} ` : ''}${word}`,
  },
  newerTerm: (term: number): string => `no: term ${term}`,
  again: (request: string): string => `${request} again`,
  snapshot: ({ index, term }: IndexAndTerm): string => `snapshot up to index ${index}, term ${term}`,
  /** Labels an entry whose command was already applied. */
  skipped: 'skipped',
  appliedTwice: 'applied twice',
  lease: (left: string | null): string => (left === null ? 'no lease' : `lease: ${left}`),
  loyal: (left: string): string => `won’t vote for ${left}`,
  round: (round: number): string => `round ${round}`,
  slowDisk: (time: string, isWriting: boolean): string =>
    isWriting ? `writing to disk: ${time}` : `slow disk: ${time}`,
  stuck: (areHeartbeats: boolean, count: number): string =>
    `${count} queued ${areHeartbeats ? 'heartbeat' : 'message'}${count === 1 ? '' : 's'}`,
  /** Follows the result of a stale read, and names the value that it missed. */
  butIs: (value: string): string => `but ${value}`,
  insteadOf: (word: string): string => `not ${word}`,
  /** Labels drawn on a configuration entry. */
  change: {
    add: (ids: readonly number[]): string => `add ${ids.map(server).join(' ')}`,
    remove: (ids: readonly number[]): string => `remove ${ids.map(server).join(' ')}`,
    members: (ids: readonly number[]): string => ids.map(server).join(' '),
    joint: (): string => 'old+new',
    newOnly: (): string => 'new only',
  },
  shortChange: { joint: 'joint', newOnly: 'new' },
  priority: (value: number): string => `priority ${value}`,
  halves: ['old config', 'new config'],
  shortHalves: ['old', 'new'],
  membersOf: (id: number | null): string => (id === null ? 'members' : `${server(id)}’s config`),
  /** @param what what's being counted. A number means the acknowledgments of the entry at that index. */
  counted: (what: 'running' | 'votes' | number, ids: readonly number[]): string =>
    `${typeof what === 'number' ? `Entry ${what} acknowledged by` : { running: 'Running:', votes: 'Votes from' }[what]} ${servers(ids) || 'no one'}`,
  /** Describes a log for screen readers. */
  log: (entries: readonly string[], commit: number | null): string =>
    `log: ${entries.join(', ') || 'empty'}${commit === null ? '' : `; commit ${commit}`}`,
  hold: (entry: string): string => `has ${entry}`,
  /** Says "acknowledged" because a leader counts only the replicas that it knows about, and there may be more. */
  confirmedTo: (entry: string, id: number): string => `acknowledged ${entry} to ${server(id)}`,
  confirmed: 'acks',
  votedTwice: 'voted twice',
  votedFor: (id: number): string => `voted for ${server(id)}`,
  inBoth: (ids: readonly number[]): string => `${servers(ids)} ${ids.length === 1 ? 'is' : 'are'} in both`,
  inBothMajorities: (ids: readonly number[]): string => `Both majorities include ${servers(ids)}`,
  /** Ends a label that another follows on the same line. */
  fullStop: '.',
  inParentheses: (text: string): string => `(${text})`,
  mustOverlap: (ids: readonly number[]): string => `The majorities must overlap, for example at ${servers(ids)}`,
  /** The title of a majority that's only supposed. `id` is null if there's no actual candidate. */
  wouldNeed: (id: number | null): string => `${id === null ? 'a rival' : server(id)} would need`,
  alreadyVoted: (ids: readonly number[]): string => `But ${servers(ids)} already voted in this term`,
  votedNo: (ids: readonly number[], id: number): string => `But ${servers(ids)} voted against ${server(id)}`,
  commitsHidden: 'This picture doesn’t show which entries are committed',
  disagree: 'The servers disagree',
  /** Describes two majorities that share as few servers as possible. */
  atLeastInBoth: (ids: readonly number[]): string =>
    ids.length === 0 ? 'These majorities don’t overlap' : `The majorities always overlap, here at ${servers(ids)}`,
  /** Compares the last entries of two logs: "S5 vs. S2: last term 3 > 2". */
  comparison: (id: number, other: number, unit: 'term' | 'entry', relation: string): string =>
    `${server(id)} vs. ${server(other)}: last ${unit === 'term' ? unit : 'index'} ${relation}`,
  clientReads: 'read',
  clientWaits: 'waiting',
  /** @param value what a read returned */
  clientResult: (status: 'ok' | 'fail' | 'unknown', value: string | null): string =>
    ({ ok: value === null ? '✓ done' : `reads ${value}`, fail: 'failed', unknown: 'no reply' })[status],
  noop: 'no-op',
  /** The long and short labels for a second copy of a client's command in the same log. */
  retry: (command: string): string[] => [`${command} retry`, 'retry'],
  /** The long and short labels for older entries that don't have room to show their commands. */
  older: (count: number): string[] => [`${count} earlier`, `+${count}`],
  client: 'Client',
  arrows: arrowTexts,
  spoken: stageDescriptionTexts,
  clientRedirect: (id: number | null): string => (id === null ? 'try later' : `ask ${server(id)}`),
};

export type DecisionCardTexts = typeof decisionCardTexts;
