/** The three questions about a table of logs, and their answers. */
import type {
  AssumedTerm,
  Candidate,
  EntryFate,
  EntryId,
  Future,
  Happening,
  Impossibility,
  NotApplicable,
  Possibility,
  StoryFact,
} from '../../../engine/log-questions';
import { propertyNames } from '../core/property-names';
import { describeObstacle, listOf } from './scenario-errors';

const entry = ({ index, term }: EntryId) => (term === 0 ? `entry ${index}` : `entry ${index} of term ${term}`);

function impossibility(reason: Impossibility): string {
  switch (reason.type) {
    case 'logMatching':
      return `${listOf(reason.servers)} both have ${entry(reason)}, but differ before it. A server takes an entry only if the one before it matches the leader’s.`;
    case 'twoCommands':
      return `${listOf(reason.servers)} have different commands in ${entry(reason)}. That term had one leader, which wrote that entry once.`;
    case 'twoBeginnings':
      return `Term ${reason.term} begins at index ${reason.indexes[0]} on ${reason.servers[0]} and at index ${reason.indexes[1]} on ${reason.servers[1]}. It had one leader, whose entries begin at one index.`;
    case 'noMajority': {
      const log = reason.base === null ? 'an empty log' : `a log that ended with ${entry(reason.base)}`;
      return `The leader of term ${reason.term} was elected with ${log}. But ${reason.ahead.length} of the ${reason.servers} servers were ahead of that, with ${listOf(reason.ahead.map(entry))}, and refused. The rest is no majority.`;
    }
    case 'cannotSpread':
      return `${reason.server} cannot have got ${entry(reason)}${reason.toLead === null ? '' : ` in time to lead term ${reason.toLead}`}. Had it come early, ${reason.server} would have refused a vote that another leader needed; and later no leader could bring it.`;
    case 'noHistory':
      return 'No order of elections leads here: in each, some leader lacks the votes of a majority.';
    case 'termsTooLow':
      return `Not with these terms and votes. The logs alone can happen, by elections up to term ${reason.term}.`;
    case 'twoLeaders':
      return `${listOf(reason.servers)} each lead term ${reason.term}. A server votes once in a term, so only one gets a majority.`;
    case 'cannotLead':
      return `The logs can happen, but not with ${listOf(reason.servers)} leading. A leader has every entry of its term, and was as up to date as a majority.`;
    case 'voteAhead':
      return `${reason.server} has voted for ${reason.candidate} in term ${reason.term}, which ${reason.candidate} has not reached.`;
    case 'notCommitted':
      return `The logs can happen, but not with entry ${reason.index} committed. That takes an entry of the leader’s own term on a majority, and then every later leader has it.`;
  }
}

function possibility(found: Possibility): string {
  if (found.answer === 'no') return `No. ${impossibility(found.reason)}`;
  if (found.answer === 'unknown')
    return 'Not found. The search ended without a story, and without an argument against one.';
  if (found.laterTerm !== null) {
    return `Yes, but only after a later election: the story goes on to term ${found.laterTerm}, which leaves no entry.`;
  }
  const elections = found.story.steps.filter(({ fact }) => fact.type === 'elect').length;
  if (elections === 0) return found.after === 0 ? 'Yes, even before the first leader.' : 'Yes. All logs are the same.';
  const start = found.after === 0 ? 'empty logs' : `logs that end with entry ${found.after}`;
  return `Yes. From ${start} it takes ${elections === 1 ? 'one election' : `${elections} elections`}.`;
}

function candidate({ name, canWin, down, voters, obstacles }: Candidate): string {
  if (down) return `${name} is down.`;
  if (canWin) return `${name} can win, with the votes of ${listOf(voters)}.`;
  return [`${name} cannot win.`, ...obstacles.map(describeObstacle)].join(' ');
}

const wins = ({ leader, isIndirect }: Future) =>
  isIndirect ? `${leader} wins after another leader has overwritten some entries` : `${leader} wins`;

function fate(found: EntryFate): string {
  const subject = `Entry ${found.index} of term ${found.term}`;
  switch (found.fate) {
    case 'safe':
      return `${subject} is safe: nobody without it can win an election, now or later.`;
    case 'doomed':
      return `${subject} is doomed: nobody with it can win an election, now or later.`;
    case 'open':
      return `${subject} is open: it can stay if ${wins(found.kept)}, and be lost if ${wins(found.lost)}.`;
    case 'unknown':
      return `${subject} is not decided: there are too many futures to try.`;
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
          ? `Nobody else gets ${them}.`
          : `${listOf(fact.reached)} ${fact.reached.length === 1 ? 'gets' : 'get'} ${them}, too.`;
      return `${fact.server} appends ${what}. ${reach}`;
    }
    case 'copy':
      return `${fact.server} copies its log up to entry ${fact.upTo} to ${listOf(fact.reached)}.`;
    case 'commit':
      return `${fact.server} commits a new entry, and with it its whole log. Now all logs are the same.`;
  }
}

const notApplicable: Readonly<Record<NotApplicable, string>> = {
  otherProtocol: 'These questions are about Raft, and do not apply to this protocol.',
  ruleOff: 'These questions do not apply while a rule is off.',
  membersChange: 'These questions do not apply where members change.',
  priorities: 'These questions do not apply while a server may not become a candidate.',
  unknownEntries: 'These questions need whole logs, and some entries are not known.',
  tooLong:
    'These logs are too long for the questions: they take 100 entries after what all have in common, and terms up to 9,999.',
};

function assumed(all: readonly AssumedTerm[]): string {
  const parts = all.map(({ servers, role, term }) => {
    const verb = { leader: 'leads', candidate: 'stands in', follower: 'is in' }[role];
    const plural = { leader: 'lead', candidate: 'stand in', follower: 'are in' }[role];
    return `${listOf(servers)} ${servers.length > 1 ? plural : verb} term ${term}`;
  });
  return `Assumed: ${parts.join('; ')}.`;
}

function happening(event: Happening): string {
  switch (event.what) {
    case 'votes':
      return `votes for ${event.candidate}`;
    case 'refuses':
      return `refuses ${event.candidate}`;
    case 'ignores':
      return `ignores ${event.candidate}, since it hears a leader`;
    case 'grantsPreVote':
      return `gives ${event.candidate} its pre-vote`;
    case 'refusesPreVote':
      return `refuses ${event.candidate} its pre-vote`;
    case 'commits':
      return `commits entry ${event.index}`;
    case 'deletes':
      return event.index === event.last
        ? `deletes entry ${event.index}`
        : `deletes entries ${event.index} to ${event.last}`;
    case 'refusesEntries':
      return `tells ${event.leader} that their logs do not match`;
    case 'refusesOldLeader':
      return `tells ${event.leader} that there is a later term`;
    case 'takesSnapshot':
      return `takes a snapshot up to entry ${event.index}`;
    case 'installsSnapshot':
      return `installs a snapshot up to entry ${event.index}`;
    case 'hasMembers':
      return `now has the members ${event.members.join(', ')}${event.next ? `, jointly with ${event.next.join(', ')}` : ''}`;
    case 'isCutOff':
      return event.others.length === 0 ? 'is no longer cut off' : `is cut off from ${listOf(event.others)}`;
    case 'isAskedToWrite':
      return `is asked by client ${event.client} to write ${event.command || 'an entry'}`;
    case 'isAskedToRead':
      return `is asked by client ${event.client} for ${event.command}`;
    case 'answers':
      return `has answered client ${event.client}: done, ${event.value === null ? 'no value' : `value ${event.value}`}`;
    case 'redirects':
      return `has told client ${event.client} that it does not lead`;
    case 'losesAnswer':
      return `answers client ${event.client}, but the answer is lost`;
    case 'breaks':
      return `breaks ${propertyNames[event.property]}`;
    default:
      return {
        timesOut: 'times out',
        leads: 'becomes leader',
        follows: 'becomes a follower',
        crashes: 'crashes',
        losesDisk: 'loses its disk',
        restarts: 'restarts',
        pauses: 'is paused',
        resumes: 'goes on',
        readAwaitsMajority: 'lets the read wait until a majority confirms that it leads',
        readAwaitsOwnTerm: 'lets the read wait until an entry of its own term commits',
      }[event.what];
  }
}

export const answerTexts = {
  /** Which table the answers are about. */
  about: {
    table: 'The table, as it was read:',
    start: 'The table at the start, before anything happens (--step N or --step last asks later):',
    step: (step: number) => `The cluster after step ${step}:`,
    end: 'The cluster after the last line:',
    instant: 'The cluster at this instant:',
  },
  noSuchStep: (steps: number) =>
    steps === 0 ? 'This text has no steps. “last” asks about its end.' : `The steps of this text are 1 to ${steps}.`,
  impossibleRow: (why: string) => `No. ${why}`,
  cutsIgnored: 'The network is cut. These answers are for when it has healed.',
  wipesIgnored: 'A disk was wiped. These answers assume disks that last, as Raft does.',
  assumed,
  happened: { title: 'What happened', columns: ['ms', 'who', 'what', 'term'], what: happening },
  questions: {
    possible: 'Can this happen?',
    candidates: 'Who can win the next election?',
    entries: 'Which entries are safe?',
  },
  fateNames: { safe: 'safe', doomed: 'doomed', open: 'open', unknown: 'not decided' },
  possibility,
  candidate,
  fate,
  story,
  notApplicable,
};
