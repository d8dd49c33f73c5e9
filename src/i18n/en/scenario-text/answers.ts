/** Texts that ask and answer whether a table of logs is possible, who can be elected, and which entries are safe. */
import type {
  AssumedTerm,
  Candidate,
  EntryFate,
  EntryId,
  Future,
  Impossibility,
  NotApplicable,
  Possibility,
  StoryFact,
} from '../../../engine/log-questions';
import type { Deed } from '../../../engine/log-questions/happenings';
import type { Denial } from '../../../engine/log-questions/vote-denials';
import { propertyNames } from '../core/property-names';
import { describeObstacle, listOf } from './scenario-errors';

const entry = ({ index, term }: EntryId) => (term === 0 ? `entry ${index}` : `entry ${index} from term ${term}`);

function impossibility(reason: Impossibility): string {
  switch (reason.type) {
    case 'logMatching':
      return `${listOf(reason.servers)} both have ${entry(reason)}, but their logs differ before it. A server accepts an entry only if the previous entry matches the leader’s.`;
    case 'twoCommands':
      return `${listOf(reason.servers)} have different commands in ${entry(reason)}. A term has only one leader, and a leader creates only one entry at each index.`;
    case 'twoBeginnings':
      return `Term ${reason.term} begins at index ${reason.indexes[0]} on ${reason.servers[0]} and at index ${reason.indexes[1]} on ${reason.servers[1]}. A term has only one leader, so its entries start at the same index in every log.`;
    case 'noMajority': {
      const log = reason.base === null ? 'an empty log' : `a log that ended with ${entry(reason.base)}`;
      return `The leader of term ${reason.term} must have been elected with ${log}. But ${reason.ahead.length} of the ${reason.servers} servers had more up-to-date logs, with ${listOf(reason.ahead.map(entry))}, and would have voted no. The remaining servers aren’t a majority.`;
    }
    case 'cannotSpread':
      return `${reason.server} couldn’t have received ${entry(reason)}${reason.toLead === null ? '' : ` in time to win term ${reason.toLead}`}. If the entry had arrived early, ${reason.server} would have denied a vote that another leader needed. After that election, no leader could have sent it.`;
    case 'noHistory':
      return 'In every sequence of elections that would produce these logs, some leader falls short of a majority.';
    case 'termsTooLow':
      return `These terms and votes are impossible. The logs themselves are possible, but they need elections up to term ${reason.term}.`;
    case 'twoLeaders':
      return `${listOf(reason.servers)} are each marked as the leader of term ${reason.term}. A server votes only once per term, so only one candidate can get a majority.`;
    case 'tooFewInTerm':
      return `Term ${reason.term} can’t have had a leader, because only ${listOf(reason.servers)} ${reason.servers.length === 1 ? 'has' : 'have'} reached it. A leader needs votes from a majority, and every voter moves to the candidate’s term.`;
    case 'cannotLead':
      return `The logs are possible, but not with ${listOf(reason.servers)} as leader. A leader has every entry from its own term, and its log was at least as up-to-date as its voters’ logs.`;
    case 'voteAhead':
      return `${reason.server} has voted for ${reason.candidate} in term ${reason.term}, but ${reason.candidate} hasn’t reached that term.`;
    case 'notCommitted':
      return `The logs are possible, but entry ${reason.index} can’t be committed. Committing requires a majority to store an entry from the leader’s current term, and every later leader would then have that entry.`;
    case 'electedWithout':
      return `${reason.server} has an entry from term ${reason.laterTerm}, so that term’s leader was elected without ${entry(reason)}, which can’t have been committed by then. A later leader can’t commit it just by counting replicas. It first has to replicate an entry from its own term, and no log with that entry has one.`;
    case 'wipe':
      return 'A server loses its disk in this story, and Raft’s guarantees assume that disks never lose data.';
    case 'decide':
      return 'A decision is overridden in this story, and Raft’s guarantees assume that every server follows the rules.';
    case 'ruleWasOff':
      return 'A rule was off earlier in this run, and Raft’s guarantees depend on all of its rules.';
  }
}

function possibility(found: Possibility): string {
  if (found.answer === 'no') {
    const start = found.isAboutStart ? 'This story starts from a table that Raft could never reach. ' : '';
    return `${found.reason.type === 'wipe' ? 'Not under Raft’s assumptions' : 'No'}. ${start}${impossibility(found.reason)}`;
  }
  if (found.answer === 'unknown')
    return 'Unknown. The search reached its limit before it could find a way to produce these logs or rule one out.';
  if (found.isAboutStart) {
    const later = `Its logs take an election in term ${found.laterTerm}, so the terms from there on would be higher.`;
    return `Yes, but not with the terms and votes that were assumed for the starting table.${found.laterTerm === null ? '' : ` ${later}`}`;
  }
  if (found.laterTerm !== null) {
    return `Yes, but it takes a later election, in term ${found.laterTerm}, that leaves no entries behind. Some servers would then be in a higher term than we assumed.`;
  }
  const elections = found.story.steps.filter(({ fact }) => fact.type === 'elect').length;
  if (elections === 0)
    return found.after === 0 ? 'Yes, even before any server becomes the leader.' : 'Yes. All logs are the same.';
  const start = found.after === 0 ? 'empty logs' : `logs that end with entry ${found.after}`;
  return `Yes. Starting from ${start}, it takes ${elections === 1 ? 'one election' : `${elections} elections`}.`;
}

function candidate({ name, canWin, down, voters, obstacles }: Candidate): string {
  if (down) return `${name} is down.`;
  if (canWin) return `${name} can win with votes from ${listOf(voters)}.`;
  return [`${name} can’t win.`, ...obstacles.map(describeObstacle)].join(' ');
}

const wins = ({ leader, isIndirect }: Future) =>
  isIndirect ? `${leader} wins after more entries are written or replicated` : `${leader} wins`;

function fate(found: EntryFate): string {
  const subject = `Entry ${found.index} from term ${found.term}`;
  switch (found.fate) {
    case 'safe':
      return `${subject} is safe, because no server without it can win an election, now or later.`;
    case 'doomed':
      return `${subject} is doomed, because no server that has it can win an election, now or later.`;
    case 'open':
      return `${subject} is at risk. It can survive if ${wins(found.kept)}, but it can be lost if ${wins(found.lost)}.`;
    case 'unknown':
      return `${subject} may or may not be safe. There are too many possibilities to check.`;
  }
}

function story(fact: StoryFact): string {
  switch (fact.type) {
    case 'restart':
      return `${listOf(fact.servers)} ${fact.servers.length === 1 ? 'comes' : 'come'} back.`;
    case 'elect':
      return `${fact.server} wins ${fact.term === null ? 'an election' : `term ${fact.term}`}.`;
    case 'write': {
      const [what, them] =
        fact.from === fact.to ? [`entry ${fact.to}`, 'it'] : [`entries ${fact.from} to ${fact.to}`, 'them'];
      const reach =
        fact.reached.length === 0
          ? `No other server receives ${them}.`
          : `${listOf(fact.reached)} ${fact.reached.length === 1 ? 'receives' : 'receive'} ${them}.`;
      return `${fact.server} appends ${what}. ${reach}`;
    }
    case 'copy':
      return `${fact.server} replicates its log to ${listOf(fact.reached)}, up to entry ${fact.upTo}.`;
    case 'commit':
      return `${fact.server} commits a new entry, which also commits everything before it. Now all the logs match.`;
  }
}

const notApplicable: Readonly<Record<NotApplicable, string>> = {
  otherProtocol: 'These questions only apply to Raft.',
  ruleOff: 'These questions don’t apply while a rule is off.',
  membersChange: 'These questions don’t apply to runs with membership changes.',
  priorities: 'These questions don’t apply while a server has priority 0.',
  unknownEntries: 'These questions need complete logs, but some entries are unknown.',
  tooLong:
    'These logs are too long to analyze. The limit is 100 entries after their common prefix, with terms up to 9,999.',
};

function listAssumed(all: readonly AssumedTerm[]): string {
  const parts = all.map(({ servers, role, term }) => {
    const verb = { leader: 'is the leader of', candidate: 'is a candidate in', follower: 'is in' }[role];
    const plural = { leader: 'are leaders of', candidate: 'are candidates in', follower: 'are in' }[role];
    return `${listOf(servers)} ${servers.length > 1 ? plural : verb} term ${term}`;
  });
  return parts.join('; ');
}

export const assumedAtStart = (all: readonly AssumedTerm[]): string => `Assumed at the start: ${listAssumed(all)}.`;

function whyDenied({ candidate, because }: Denial): string {
  switch (because.type) {
    case 'olderTerm':
      return `${candidate} is still in term ${because.term}`;
    case 'votedFor':
      return `it already voted for ${because.server} in this term`;
    case 'lastTerm':
      return `its own last entry is from term ${because.own} and ${candidate}’s is from term ${because.theirs}`;
    case 'shorterLog':
      return `its own log ends at entry ${because.own} and ${candidate}’s ${because.theirs === 0 ? 'is empty' : `ends at entry ${because.theirs}`}`;
    case 'isLeader':
      return 'it’s the leader';
    case 'hasLeader':
      return 'it recently heard from a leader';
    case 'overridden':
      return 'its decision was overridden';
  }
}

export function happening(event: Deed): string {
  switch (event.what) {
    case 'votes':
      return `votes for ${event.candidate}`;
    case 'refuses':
      return `denies ${event.candidate} its vote because ${whyDenied(event)}`;
    case 'ignores':
      return `ignores ${event.candidate} because it recently heard from a leader`;
    case 'grantsPreVote':
      return `grants ${event.candidate} its pre-vote`;
    case 'refusesPreVote':
      return `denies ${event.candidate} its pre-vote because ${whyDenied(event)}`;
    case 'commits':
      return `commits entry ${event.index}`;
    case 'deletes':
      return event.index === event.last
        ? `deletes entry ${event.index}`
        : `deletes entries ${event.index} to ${event.last}`;
    case 'losesUnsaved':
      return event.index === event.last
        ? `loses entry ${event.index}, which wasn’t on its disk yet`
        : `loses entries ${event.index} to ${event.last}, which weren’t on its disk yet`;
    case 'refusesEntries':
      return `rejects ${event.leader}’s request because it doesn’t have ${entry(event.missing)}`;
    case 'refusesOldLeader':
      return `rejects ${event.leader}’s request because it’s from an older term`;
    case 'asksToTakeOver':
      return `asks ${event.candidate} to start an election immediately`;
    case 'startsElectionFor':
      return `starts an election at ${event.leader}’s request`;
    case 'takesSnapshot':
      return `takes a snapshot up to entry ${event.index}`;
    case 'installsSnapshot':
      return `installs a snapshot up to entry ${event.index}`;
    case 'hasMembers':
      return `switches to the configuration ${event.members.join(', ')}${event.next ? `, jointly with ${event.next.join(', ')}` : ''}`;
    case 'isCutOff':
      return event.others.length === 0 ? 'is reconnected' : `is partitioned from ${listOf(event.others)}`;
    case 'isAskedToWrite':
      return `is asked by client ${event.client} to write ${event.command || 'an entry'}`;
    case 'isAskedToRead':
      return `is asked by client ${event.client} to read ${event.command}`;
    case 'answers':
      return `responds to client ${event.client}: done, ${event.value === null ? 'no value' : `value ${event.value}`}`;
    case 'redirects':
      return `tells client ${event.client} to try another server`;
    case 'losesAnswer':
      return `responds to client ${event.client}, but the response is lost`;
    case 'uncheckedRead':
      return 'answered from its local copy, so this read isn’t checked for linearizability';
    case 'uncheckedKey':
      return `has too many overlapping operations on ${event.key}, so linearizability is only partly checked`;
    case 'breaks':
      return `violates ${propertyNames[event.property]}`;
    default:
      return {
        timesOut: 'times out',
        leads: 'becomes leader',
        follows: 'becomes a follower',
        crashes: 'crashes',
        losesDisk: 'loses its disk',
        restarts: 'restarts',
        pauses: 'is paused',
        resumes: 'resumes',
        beginsTransfer: 'begins to transfer leadership',
        abandonsTransfer: 'gives up on the transfer',
        refusesDuringTransfer: 'rejects the write because it’s transferring leadership',
        beginsCatchUp: 'begins to bring the new servers up to date',
        abandonsCatchUp: 'gives up on the new servers because they’re too slow to catch up',
        cancelsCatchUp: 'cancels the membership change before appending a configuration entry',
        losesQuorum: 'hasn’t heard from a majority for an election timeout',
        readAwaitsMajority: 'holds the read until a majority confirms that it’s still the leader',
        readAwaitsOwnTerm: 'holds the read until an entry from its current term commits',
      }[event.what];
  }
}

export const answerTexts = {
  /** Headings that say which table the answers are about. */
  about: {
    table: 'How the table was read:',
    start: 'The starting table (use --step N or --step last to ask about a later point):',
    step: (step: number) => `The cluster after step ${step}:`,
    end: 'The cluster after the last line:',
    instant: 'The cluster at this moment:',
  },
  noSuchStep: (steps: number) =>
    steps === 0
      ? 'This scenario has no steps. Use “last” to ask about its final state.'
      : `Choose a step from 1 to ${steps}.`,
  impossibleRow: (why: string) => `No. ${why}`,
  cutsIgnored: 'The network is partitioned. These answers assume that it heals first.',
  wipesIgnored: 'A disk was wiped. These answers assume that disks never lose data, as Raft does.',
  assumed: (all: readonly AssumedTerm[]) => `Assumed: ${listAssumed(all)}.`,
  assumedAtStart,
  /** What `ask` adds to the rows of a running cluster. */
  rowMarks: {
    configuration: (members: readonly string[], next: readonly string[] | null) =>
      `config ${members.join(' ')}${next ? ` → ${next.join(' ')}` : ''}`,
    snapshot: (index: number) => `snapshot up to entry ${index}`,
  },
  happened: { title: 'What happened', columns: ['ms', 'who', 'what', 'term'], what: happening },
  questions: {
    possible: 'Can this happen?',
    candidates: 'Who can win the next election?',
    entries: 'Which entries are safe?',
  },
  safeOrCommitted:
    'Safe isn’t the same as committed. A safe entry will be in every future leader’s log, but it’s committed only when a leader knows that a majority stores an entry from its own term at that index or later.',
  fateNames: { safe: 'safe', doomed: 'doomed', open: 'at risk', unknown: 'unknown' },
  possibility,
  candidate,
  fate,
  story,
  notApplicable,
};
