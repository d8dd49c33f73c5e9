/** What pictures say of a decision: a few words for what was decided, and a few for why. */
import type {
  DecisionEvidence,
  DecisionView,
  IndexAndTerm,
  VoteTallyRow,
} from '../../../engine/trace/decision-evidence';
import { serverName as server } from '../../server-display-names';

const granted = ({ votes }: VoteTallyRow): number => votes.filter((vote) => vote === 'granted').length;

const entries = (from: number, to: number): string => (from === to ? `entry ${to}` : `entries ${from}–${to}`);

function decided({ question, answer, asker }: DecisionView): string {
  const isYes = answer === 'yes';
  const other = server(asker ?? 0);
  switch (question.type) {
    case 'stand':
      return question.isPreVote ? 'asks for pre-votes' : `asks for votes in term ${question.term}`;
    case 'win':
      return isYes ? `wins term ${question.term}` : 'has not won';
    case 'vote':
      if (question.isPreVote) return `${isYes ? 'would' : 'would not'} vote for ${other}`;
      return isYes ? `votes for ${server(question.candidate)}` : `denies ${other} its vote`;
    case 'append':
      if (question.to < question.from) return `${isYes ? 'accepts' : 'refuses'} ${other}’s heartbeat`;
      return `${isYes ? 'stores' : 'refuses'} ${entries(question.from, question.to)}`;
    case 'overwrite':
      return `deletes its ${entries(question.from, question.to)}`;
    case 'commit':
      if (isYes) return `has committed entry ${question.index}`;
      return `cannot commit entry ${question.index}${answer === 'open' ? ' yet' : ''}`;
    case 'choose':
      return isYes ? `has chosen slot ${question.index}` : `cannot choose slot ${question.index}`;
    case 'callView':
      return `calls for view ${question.view}`;
    case 'sendLog':
      return `hands in its log for view ${question.view}`;
    case 'startView':
      return isYes ? `starts view ${question.view}` : `cannot start view ${question.view} yet`;
    case 'enterView':
      return `enters view ${question.view}`;
    case 'lead':
      return 'is elected';
    case 'recover':
      return isYes ? 'has recovered' : 'may not take part yet';
    case 'compact':
      return `replaces ${entries(question.from, question.to)} by a snapshot`;
    case 'install':
      return `${isYes ? 'installs' : 'does not need'} ${other}’s snapshot`;
    case 'read':
      return isYes ? 'answers the read' : 'lets the read wait';
    case 'changeMembers':
      return 'refuses the change';
    case 'stepBack':
      return `lowers nextIndex of ${server(question.follower)}`;
    case 'redirect':
      return question.leader === null ? 'turns the client away' : `sends the client to ${server(question.leader)}`;
    case 'handOver':
      return question.heir === null ? 'gives up the handover' : `hands over to ${server(question.heir)}`;
    case 'startEmpty':
      return 'starts with an empty disk';
    case 'abstain':
      return 'starts no election';
    case 'adopt':
      return `proposes ${question.value}, not its own ${question.own}`;
    case 'stepDown':
      return 'steps down';
    case 'promise':
      return isYes ? `promises ${other}` : `refuses ${other}`;
    case 'accept':
      return `${isYes ? 'accepts' : 'refuses'} ${other}’s value`;
    case 'propose':
      return isYes ? 'may propose' : 'may not propose yet';
    case 'prepare':
      return isYes ? 'says yes' : 'says no';
    case 'transaction':
      return { yes: 'commits', no: 'calls it off', open: 'waits for votes' }[answer];
  }
}

function lastEntries(other: string, theirs: IndexAndTerm, own: IndexAndTerm): string {
  if (theirs.index === own.index && theirs.term === own.term) return 'I have not voted, our logs end alike';
  if (theirs.index === 0) return `${other}’s log is empty, mine is not`;
  if (own.index === 0) return 'my log is empty';
  if (theirs.term !== own.term) return `${other}’s log ends in term ${theirs.term}, mine in ${own.term}`;
  return `${other}’s log ends at entry ${theirs.index}, mine at ${own.index}`;
}

const UNITS = { term: 'term', ballot: 'no.', epoch: 'epoch', view: 'view', zxid: 'last', id: 'id' };
const COUNTED = {
  votes: 'votes',
  prevotes: 'pre-votes',
  copies: 'confirmed',
  promises: 'promises',
  calls: 'call for it',
  logs: 'logs',
  answers: 'answers',
};

function reason(evidence: DecisionEvidence, asker: number | null): string {
  const other = server(asker ?? 0);
  switch (evidence.type) {
    case 'lastEntries':
      return lastEntries(other, evidence.theirs, evidence.local);
    case 'slot': {
      const { theirs, found } = evidence;
      if (theirs.index === 0) return 'nothing has to come before';
      if (found === null) return `I have no entry ${theirs.index}`;
      if (found === theirs.term) return `entry ${theirs.index} matches: term ${found}`;
      return `my entry ${theirs.index} has term ${found}, ${other}’s has term ${theirs.term}`;
    }
    case 'numbers': {
      const { unit, theirs, relation, local, rival } = evidence;
      return `${other}’s ${UNITS[unit]} ${theirs} ${relation} ${rival ? `${server(rival)}’s` : 'my'} ${local}`;
    }
    case 'voted':
      return `already voted for ${server(evidence.candidate)} in term ${evidence.term}`;
    case 'count': {
      const { rows, terms, of } = evidence;
      const shares = rows.map((row) => `${granted(row)} of ${row.voters.length}`).join(' and ');
      if (terms !== undefined) return `${shares}, but term ${terms.entry} ≠ ${terms.leader}`;
      if (rows.every((row) => granted(row) >= row.majority)) return `${shares} ${COUNTED[of]}`;
      return `${shares}, needs ${rows.map(({ majority }) => majority).join(' and ')}`;
    }
    case 'committed':
      return `${other} says: committed up to ${evidence.index}`;
    case 'mismatch':
      return `${other} has no match at entry ${evidence.index}`;
    case 'leads':
      return `${other} leads term ${evidence.term}`;
    case 'applied':
      return `I have applied up to entry ${evidence.index}`;
    case 'keeps':
      return `and I keep my log up to entry ${evidence.index}`;
    case 'behind':
      return 'it replaces my whole log';
    case 'unasked':
      return 'from my own copy, without asking anybody';
    case 'lease':
      return 'at once: my lease still holds';
    case 'noOwnCommit':
      return 'nothing of my term is committed';
    case 'changeOpen':
      return 'the last one is not committed';
    case 'tooSlow':
      return 'the newcomer does not catch up';
    case 'notMember':
      return 'I am not among the new members';
    case 'leaderLacks':
      return `not in ${other}’s log`;
    case 'timeout':
      return 'my timer ran out';
    case 'hearsLeader':
      return 'a leader is still at work';
    case 'notLeader':
      return 'I do not lead';
    case 'noQuorum':
      return 'no majority answers';
    case 'handsOver':
      return 'I am handing over';
    case 'told':
      return 'the leader told me to';
    case 'priority':
      return 'it has the higher priority';
    case 'noPriority':
      return 'my priority is 0';
    case 'noTakeover':
      return 'nobody took over in time';
    case 'noDecision':
      return 'my log has no commit';
    case 'wiped':
      return 'term, vote and log are gone';
    case 'locked':
      return 'the key is locked';
  }
}

const BROKEN: Readonly<Record<string, string>> = {
  leaderAppendOnly: 'A leader has changed its own log',
  logMatching: 'Same index and term, different logs',
  leaderCompleteness: 'A leader lacks a committed entry',
  stateMachineSafety: 'Different commands were applied',
};

export const decisionCardTexts = {
  /** "S4 denies S5 its vote". */
  decided: (decision: DecisionView): string => `${server(decision.server)} ${decided(decision)}`,
  /** In the words of the server that decided. */
  reason,
  withReason: (decided: string, why: string): string => `${decided}: ${why}`,
  twoLeaders: (term: number): string => `Two leaders in term ${term}`,
  votedForBoth: (ids: readonly number[]): string => `${ids.map(server).join(', ')} voted for both`,
  broken: (property: string): string => BROKEN[property] ?? 'A promise is broken here',
  brokenEntry: (ids: readonly number[], index: number): string =>
    `entry ${index}: see ${ids.map(server).join(' and ')}`,
  clock: (milliseconds: number): string => `at ${milliseconds} ms`,
  timeLeft: (milliseconds: number): string =>
    milliseconds < 2000 ? `${milliseconds} ms` : `${(milliseconds / 1000).toFixed(1)} s`,
  entries,
  you: 'You',
  /** Shown while the stage fades from one cluster to another. */
  notices: { newExample: 'A new example', byTheRules: 'Once more, by Raft’s rules' },
  /** While the reader decides: the line below the picture, and the words for what she cannot know. */
  veil: {
    note: (id?: number): string => `You see only what ${id === undefined ? 'the client' : server(id)} knows`,
    unknown: 'unknown',
    restUnknown: 'the rest is unknown',
  },
  /** At a client whose write was overwritten. */
  doneYetLost: '✕ done, yet lost',
  /** At an entry that was overwritten. */
  lost: 'committed, yet lost',
  /** The same while the leader still holds it. */
  deletedCopy: 'committed, yet deleted',
  /** After a wrong turn. */
  stalls: { noLeader: 'Nobody leads', clientWaits: 'The client waits, and waits', noCommit: 'Nothing commits' },
  /** The one word at what has just changed. */
  beats: {
    leads: 'elected',
    committed: 'committed',
    deleted: 'deleted',
    refuses: 'refuses',
    stepsDown: 'steps down',
    compacted: 'new snapshot',
    copied: 'copied',
    appended: 'new entry',
    learned: 'committed',
    applied: 'applied',
    crashes: 'crashes',
    restarts: 'restarts',
    timesOut: 'times out',
  },
  network: { splits: 'The network splits', heals: 'The network heals' },
  /** At the arrows of the state diagram. */
  causes: {
    timesOut: 'times out',
    again: 'times out again',
    wins: 'wins a majority',
    yields: 'finds the leader, or a higher term',
    stepsDown: 'sees a higher term',
    restarts: 'restarts',
    takesOver: 'is told to take over',
    givesUp: 'steps down by itself',
  },
  /** The two parts of a server, and the word on the arrow between them. */
  logHeading: 'log',
  stateMachine: 'state machine',
  applies: 'applies',
  /** What a leader notes about a follower. */
  progress: (leader: number, next: number, match: number): string =>
    `${server(leader)}’s nextIndex ${next}${match > 0 ? `, matchIndex ${match}` : ''}`,
  /** The texts of a strip, which counts towards a majority: what is counted, how many so far, and what that means. */
  counts: {
    votes: 'votes',
    prevotes: 'pre-votes',
    copies: 'copies',
    promises: 'promises',
    calls: 'calls',
    logs: 'logs',
    answers: 'answers',
  },
  stillLeader: 'still leader',
  ofAll: (count: number, all: number): string => `${count} of ${all}`,
  majority: (isReached: boolean): string => (isReached ? 'a majority' : 'no majority'),
  needs: (needed: number, all?: number): string => `needs ${needed}${all === undefined ? '' : ` of ${all}`}`,
  butTerm: (entry: number, leader: number): string => `but term ${entry} ≠ ${leader}`,
  /** On a message. */
  asksVote: 'vote?',
  answers: { granted: 'yes', denied: 'no' },
  asks: (what: string): string => `${what}?`,
  endsAt: ({ index, term }: IndexAndTerm): string =>
    index === 0 ? 'its log is empty' : `last: entry ${index}, term ${term}`,
  /** The lines of text on a message, by the kind of label that its protocol gives it. */
  messageLabels: {
    preVote: ([id, term]) => [`would you vote for ${server(Number(id))}?`, `pre-vote for term ${term}`],
    wouldVote: () => ['I would'],
    wouldNotVote: () => ['I would not'],
    timeoutNow: () => ['TimeoutNow', 'start an election'],
    snapshot: ([index]) => [`snapshot up to ${index}`],
    installed: ([index]) => [`I have all up to ${index}`],
    askReadIndex: () => ['read index?'],
    readIndex: ([index]) => [`read index: ${index}`],
    confirm: () => ['still leader?'],
    confirmed: () => ['yes, still leader'],
  } as Readonly<Record<string, (numbers: readonly (number | string)[]) => readonly string[]>>,
  isHeartbeat: 'heartbeat',
  newerTerm: (term: number): string => `no: term ${term}`,
  again: (request: string): string => `${request} again`,
  snapshot: ({ index, term }: IndexAndTerm): string => `snapshot to ${index}, term ${term}`,
  /** At an entry whose command was applied before. */
  skipped: 'skipped',
  appliedTwice: 'applied twice',
  lease: (left: string | null): string => (left === null ? 'no lease' : `lease: ${left}`),
  loyal: (left: string): string => `no vote for ${left}`,
  slowDisk: (time: string, isWriting: boolean): string => (isWriting ? `disk writes: ${time}` : `slow disk: ${time}`),
  stuck: (areHeartbeats: boolean, count: number): string =>
    `${count} ${areHeartbeats ? 'heartbeat' : 'message'}${count === 1 ? ' waits' : 's wait'}`,
  /** Follows the result of a stale read, and names the value that it missed. */
  butIs: (value: string): string => `but ${value}`,
  insteadOf: (word: string): string => `not ${word}`,
  /** On a configuration entry. */
  change: {
    add: (ids: readonly number[]): string => `add ${ids.map(server).join(' ')}`,
    remove: (ids: readonly number[]): string => `remove ${ids.map(server).join(' ')}`,
    members: (ids: readonly number[]): string => ids.map(server).join(' '),
    joint: (): string => 'old+new',
    newOnly: (): string => 'new only',
  },
  halves: ['old members', 'new members'],
  membersOf: (id: number | null): string => (id === null ? 'members' : `${server(id)}’s members`),
  /** @param what a number is the index of an entry */
  counted: (what: 'running' | 'votes' | number, ids: readonly number[]): string =>
    `${typeof what === 'number' ? `confirmed entry ${what}` : what}: ${ids.map(server).join(' ') || 'none'}`,
  /** For screen readers. */
  log: (entries: readonly string[], commit: number | null): string =>
    `log: ${entries.join(', ') || 'empty'}${commit === null ? '' : `; commit ${commit}`}`,
  hold: (entry: string): string => `copies of ${entry}`,
  /** A leader counts only the copies that were confirmed to it. There may be more. */
  confirmedTo: (entry: string, id: number): string => `${entry}, confirmed to ${server(id)}`,
  confirmed: 'confirmed',
  votedFor: (id: number): string => `voted for ${server(id)}`,
  inBoth: (ids: readonly number[]): string => `${ids.map(server).join(', ')}: in both`,
  mustOverlap: (ids: readonly number[]): string =>
    `The majorities must overlap, for example at ${ids.map(server).join(', ')}`,
  disagree: 'The servers disagree',
  /** Of two majorities that share as few servers as possible. */
  atLeastInBoth: (ids: readonly number[]): string =>
    ids.length === 0
      ? 'These majorities share no server'
      : `Even the most distant majorities share ${ids.map(server).join(', ')}`,
  /** The end of a server's log against that of another: "S5 against S2: last term 3 > 2". */
  comparison: (id: number, other: number, unit: 'term' | 'entry', relation: string): string =>
    `${server(id)} against ${server(other)}: last ${unit} ${relation}`,
  clientReads: 'read',
  clientWaits: 'waits',
  /** @param value what a read returned */
  clientResult: (status: 'ok' | 'fail' | 'unknown', value: string | null): string =>
    ({ ok: value === null ? '✓ done' : `reads ${value}`, fail: 'failed', unknown: 'no answer' })[status],
  noop: 'no-op',
  client: 'Client',
  clientRedirect: (id: number | null): string => (id === null ? 'no leader' : `ask ${server(id)}`),
};

export type DecisionCardTexts = typeof decisionCardTexts;
