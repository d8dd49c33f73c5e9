/** What is wrong with a scenario's text. */
import type {
  ReadingNote,
  ScenarioError,
  ScenarioLimit,
  ScenarioProblem,
  VoteObstacle,
} from '../../../engine/scenario-text';
import type { UnsayableTopic } from '../../../engine/scenario-text/scenario-errors';

export const listOf = (items: readonly string[]): string =>
  items.length < 2 ? items.join('') : `${items.slice(0, -1).join(', ')} and ${items.at(-1)}`;

const LIMITS: Readonly<Record<ScenarioLimit, (most: string) => string>> = {
  characters: (most) => `A scenario has at most ${most} characters. A Chinese one counts as three.`,
  lines: (most) => `A scenario has at most ${most} lines.`,
  scenes: (most) => `A text has at most ${most} scenes.`,
  clients: (most) => `Clients are numbered up to ${most} here.`,
  entries: (most) => `A line has at most ${most} entries.`,
  term: (most) => `Terms go up to ${most}.`,
  firstIndex: (most) => `The first index is at most ${most}.`,
  name: (most) => `A name has at most ${most} characters.`,
  command: (most) => `A key, a value or a command has at most ${most} characters.`,
  wait: (most) => `A time is at most ${most} seconds.`,
  priority: (most) => `Priorities go up to ${most}.`,
  percent: (most) => `A share of the messages is at most ${most}%.`,
  events: () => 'Too much has happened by this line. Shorten the scenario.',
};

const UNSAYABLE: Readonly<Record<UnsayableTopic, string>> = {
  backup: 'The simulator has no backups. “wipe S1” loses the whole disk.',
  corruption: 'The simulator damages no data, and no server lies. “wipe S1” loses a whole disk.',
  fullDisk: 'A disk never fills up here, but it can hang: “slow disk S1 60 s”.',
  learner: 'Every member votes here. “add S4” adds one, and “priority S4 0” keeps it from running for leader.',
  groups: 'A text has one Raft group. Free play can have more.',
  load: 'A client asks only when a line says so, as in “write 5 entries at S1”.',
};

export function describeObstacle(obstacle: VoteObstacle): string {
  const who = listOf(obstacle.servers);
  const [are, refuse, their] = obstacle.servers.length > 1 ? ['are', 'refuse', 'their'] : ['is', 'refuses', 'its'];
  switch (obstacle.type) {
    case 'laterTerm':
      return obstacle.own === 0
        ? `${who} ${refuse}: ${their} last term is ${obstacle.theirs}, and the candidate’s log is empty.`
        : `${who} ${refuse}: ${their} last term, ${obstacle.theirs}, is later than ${obstacle.own}.`;
    case 'beyondStart':
      return `${who} ${refuse}: the candidate’s log ends with entry ${obstacle.own}, and ${obstacle.servers.length > 1 ? 'theirs go' : 'its own goes'} on.`;
    case 'longerLog':
      return `${who} ${refuse}: ${their} last entry, ${obstacle.theirs}, is beyond ${obstacle.own}, in the same term.`;
    case 'down':
    case 'paused':
      return `${who} ${are} ${obstacle.type}.`;
    case 'cutOff':
      return `${who} ${are} cut off.`;
    case 'notAsked':
      return `${who} ${are} not asked.`;
  }
}

function describeNever({ what, server, seconds }: ScenarioProblem & { type: 'never' }): string {
  const verb = { answers: 'answer', hears: 'hear anything', leads: 'become leader', timesOut: 'time out' };
  if (what === 'sent') return 'Nothing is sent.';
  if (what === 'clientHears') return 'The client gets no answer.';
  if (seconds !== null) return `${server ?? 'A server'} does not ${verb[what]}, not even in ${seconds} seconds.`;
  if (what === 'timesOut') return 'Timers stand still here. Write “wait until S1 times out”.';
  if (what === 'leads')
    return server ? `${server} gets no majority of the votes.` : 'Nobody gets a majority of the votes.';
  return server ? `${server} never ${what}: no request reaches it.` : 'No request reaches a server.';
}

const describeWrapped = (text: string) =>
  `“${text}” is not read as a part of the sentence above it. Write a sentence on one line, or put an empty line between the two.`;

function describeProblem(problem: ScenarioProblem): string {
  switch (problem.type) {
    case 'limit':
      return LIMITS[problem.limit](problem.most.toLocaleString('en'));
    case 'serverCount':
      return problem.count === 0
        ? 'Begin with the servers: lines such as “S1: 1 1 2”, or “servers 5”.'
        : problem.count < 3
          ? `A table has three to nine servers, and this one has ${problem.count}. The line “servers 3” adds empty ones, and “servers ${problem.count}” says that there are no more.`
          : `A cluster has at most nine servers, and this one has ${problem.count}.`;
    case 'unknownLine':
      if (problem.hint !== null) return `“${problem.text}” is not understood. Such a line reads “${problem.hint}”.`;
      return `“${problem.text}” is not understood. ${problem.isSentence ? 'A sentence begins with “>”.' : 'No known line is like it.'}`;
    case 'unsayable':
      return `A text cannot say “${problem.text}”. ${UNSAYABLE[problem.topic]}`;
    case 'clockRate':
      return 'A clock runs at 1% to 10000% of true speed.';
    case 'clientDown':
      return 'The client is down.';
    case 'clientRunning':
      return 'The client has not crashed.';
    case 'notIsolated':
      return `${problem.server} is not isolated. “heal” ends every cut.`;
    case 'leadsAlready':
      return `${problem.server} leads already.`;
    case 'cannotHandOver':
      return `${problem.server} cannot hand over while a change of members or another handover is under way.`;
    case 'noPriority':
      return `${problem.server} has priority 0, so it never runs for leader.`;
    case 'noMessage':
      return `No message from ${problem.server} to ${problem.other} is under way. End the line before with “, until sent”.`;
    case 'notCut':
      return `The link from ${problem.server} to ${problem.other} has not been cut by itself. “heal” ends a split.`;
    case 'notHeld':
      return `The messages from ${problem.server} to ${problem.other} are not held back.`;
    case 'unknownRule':
      return `There is no rule “${problem.text}”.${problem.hint === null ? '' : ` Did you mean ${problem.hint}?`}`;
    case 'unknownOption':
      return `There is no option “${problem.text}”. Try ${problem.hint ?? 'no-op or pre-vote'}.`;
    case 'unknownServer':
      return `There is no server “${problem.text}”, only ${listOf(problem.names)}.`;
    case 'badCell':
      return `“${problem.text}” is no entry. An entry is its term, such as 2, or 2:x←3 with a command.`;
    case 'badCommand':
      return `“${problem.text}” is no command. Write x←3, or put free text in quotes.`;
    case 'badPair':
      return `In “${problem.text}”, index and term cannot be told apart. Write only the terms, such as 1 1 2.`;
    case 'notRow':
      return `“${problem.text}” does not look like a server of this table. A row reads “S1: 1 1 | 2, term 3”; a comment begins with “//”.`;
    case 'unknownColumn':
      return `The column “${problem.text}” is not understood. A table has indexes or a log, and may have role, currentTerm, votedFor and commitIndex.`;
    case 'strayNumber':
      return `The ${problem.text} of ${problem.server} stands apart from its log. Write the entries together, and then such as “, term 3”.`;
    case 'badUntil':
      return `“${problem.text}” is not understood. Try “until S2 answers” or “until entry 3 commits”.`;
    case 'lateSetup':
      return 'Servers and options come before the first thing that happens. The line “scene” begins another cluster.';
    case 'aboveTable':
      return `“${problem.text}” stands above the servers. If it is a heading, begin it with “#”. If it should happen, put it below them.`;
    case 'allIncludes':
      return `“all” includes ${problem.text}. Leave it out: “cut ${problem.text}” cuts these off from the rest.`;
    case 'wrapped':
      return describeWrapped(problem.text);
    case 'strayOption':
      return 'An option belongs below a question, which begins with “?”.';
    case 'strayDetail':
      return 'This line describes a step, so it belongs below a sentence, which begins with “>”.';
    case 'twoQuestions':
      return 'A step asks one question. Begin another step with “>”.';
    case 'unansweredPrediction':
      return 'A prediction needs a step after it, which shows the answer.';
    case 'unansweredTurn':
      return 'A turn needs a step after it, in the same scene, which shows the right option and asks nothing.';
    case 'oneRightOption':
      return 'A turn has exactly one right option, marked “- [x]”.';
    case 'oneDetour':
      return `Say once what comes of the wrong option “${problem.text}”, on a line that begins “if ${problem.text}:”.`;
    case 'badSecondCase':
      return '“scene after a miss” follows a scene with a turn, and has two steps: a turn and its answer.';
    case 'neverDecides':
      return `${problem.server} has nothing of this kind to decide in this step. Put the decision before the line that brings it about.`;
    case 'asRaft':
      return `This option is marked as wrong, but ${problem.server} decides as Raft does.`;
    case 'notAsRaft':
      return `This step shows the right option, but ${problem.server} does not decide as Raft does.`;
    case 'emptyInvitation':
      return 'This step invites the reader to do something that the next step of its scene does not do.';
    case 'sameStepName':
      return `Two steps are named “${problem.text}”.`;
    case 'timeInLine':
      return `Time has a line of its own: “wait until ${problem.text}”, or “wait ${problem.text}”.`;
    case 'ownTermUncommitted':
      return `${problem.server} changes no members before it has committed an entry of its own term. Let a write reach a majority first.`;
    case 'fewOptions':
      return 'A question needs two options or more, each on a line that begins with “- [ ]” or “- [x]”.';
    case 'noLeader':
      return 'Nobody leads at this point.';
    case 'badHeader':
      return 'The indexes of a header count up by one, from the first index.';
    case 'firstIndexZero':
      return 'Indexes begin at 1.';
    case 'namedTwice':
      return `${problem.server} is named twice.`;
    case 'hole':
      return `The log of ${problem.server} has a hole. A server takes an entry only after the one before it.`;
    case 'termZero':
      return `${problem.server} needs terms from 1 on: nobody leads term 0.`;
    case 'sumRow':
      return `“${problem.server}” looks like a spreadsheet’s sum, not like a server. Remove this row, or give it another name.`;
    case 'twoBars':
      return `The log of ${problem.server} has two bars. One marks the end of what is committed.`;
    case 'down':
    case 'paused':
      return `${problem.server} is ${problem.type}.`;
    case 'running':
      return `${problem.server} has not crashed.`;
    case 'notPaused':
      return `${problem.server} is not paused.`;
    case 'notLeader':
      return `${problem.server} does not lead, and only a leader does that. Try “elect ${problem.server}” first.`;
    case 'leaderHasNoTimeout':
      return `${problem.server} leads, and a leader has no election timer.`;
    case 'never':
      return describeNever(problem);
    case 'timePassed':
      return `That time has passed: it is ${problem.ms} ms already.`;
    case 'shortTimer':
      return 'A timer runs for 1 ms or more.';
    case 'nothingToRetry':
      return 'The client waits for no answer, so it has nothing to ask again.';
    case 'nothingUnderWay':
      return 'No message is under way. To let timers run, write “wait 300 ms”.';
    case 'notStanding':
      return `${problem.server} is no candidate, so it cannot ask for a vote. Let it time out first.`;
    case 'notCandidate':
      return `${problem.server} cannot be a candidate. A candidate does not lead, has voted for itself, and is in a later term than its last entry.`;
    case 'notAdded':
      return `${problem.server} has not been added yet.`;
    case 'isMember':
      return `${problem.server} is a member already.`;
    case 'notMember':
      return `${problem.server} is no member.`;
    case 'lastMember':
      return 'One member must stay.';
    case 'changePending':
      return `${problem.server} starts no change of members before the last one is committed.`;
    case 'ownTermFirst':
      return `${problem.server} changes no members before it has committed an entry of its own term. Write one first, or add “with no-op”.`;
    case 'notChanged':
      return 'The change of members does not commit: it reaches no majority, or not the new server.';
    case 'nothingApplied':
      return `${problem.server} has applied nothing that a snapshot could replace.`;
    case 'termsFall':
      return `${problem.server} has term ${problem.term} after term ${problem.later}. That cannot happen: terms never go down along a log.`;
    case 'termBehindLog':
      return `${problem.server} cannot be in term ${problem.term}: it has an entry of term ${problem.later}.`;
    case 'termPassed':
      return `It is too late for term ${problem.term}: ${problem.server} is already in term ${problem.later}.`;
    case 'stillLeads':
      return `${problem.server} still leads term ${problem.term}, and a leader starts no election. Crash and restart it first.`;
    case 'cannotWin':
      return [`${problem.server} cannot win.`, ...problem.obstacles.map(describeObstacle)].join(' ');
    case 'cutOff':
      return `${problem.other} is cut off from ${problem.server}.`;
    case 'notCopied':
      return `${problem.other} does not take the entries of ${problem.server}.`;
    case 'deposed':
      return `${problem.server} is refused, and steps down: there is a later term, ${problem.term}.`;
    case 'noSuchEntry':
      return `${problem.server} has no entry ${problem.index}.`;
    case 'oldTermEntry':
      return `${problem.server} does not commit entry ${problem.index}: it is from term ${problem.term}, and a leader counts copies only for its own term.`;
    case 'neverCommits':
      return `Entry ${problem.index} does not commit: no leader gets it to a majority.`;
  }
}

const NOTES: Readonly<Record<ReadingNote['type'], (text: string, hint?: string) => string>> = {
  heading: (text) => `“${text}” is taken for a heading, and passed over.`,
  indexes: (text) => `“${text}” is read as the indexes, not as a server.`,
  server: (text) => `“${text}” is read as a server. If it is none, put “//” before it.`,
  serverTerm: (text) =>
    `Term ${text} is read as the term of a server with an empty log. For an entry, write only ${text}.`,
  indexFirst: (text) => `“${text}” is read as index and term.`,
  termFirst: (text) => `“${text}” is read as term and index.`,
  twoEntries: () => 'Two numbers in brackets are read as the terms of two entries.',
  transposed: () => 'Each column is read as a server, and each line as an index.',
  cutsUnnamed: (text) =>
    `This also cuts ${text} off from the named servers. One broken link reads “cut between S1 and S3”.`,
  endsCut: () => 'This ends the earlier cut. To keep both, name all sides: “cut S1 | S2 | S3”.',
  knowsNoLeader: (text) =>
    `${text} does not lead and knows no leader, so it turns the request away. To make it the leader, write “elect ${text}” first.`,
  unknownStep: (text, hint) => `There is no step “${text}”.${hint === undefined ? '' : ` Did you mean ${hint}?`}`,
  moreRows: (text) => `There are more rows than servers were announced. All ${text} count.`,
  neverDecided: (text) =>
    `${text} never gets to decide this. A decision applies to what comes next, so put it before the line that brings it about.`,
  decidedLate: (text) =>
    `${text} decides this the next time, not for the line above. If you mean that line, put the decision before it.`,
  appendsText: (text, key) => `“${text}” appends text: 5 and 1 make 51. To add one, write ${key}++.`,
  storesText: (text, key) => `“${text}” stores these characters, and calculates nothing. To add one, write ${key}++.`,
  cross: (text) => `“${text}” marks this option as right. Leave the box of a wrong option empty.`,
  wrapped: describeWrapped,
  placeholder: (text) =>
    `“${text}” is shown as it is. Only {word} is replaced, in sentences and commands below a line such as “word tea”.`,
  harmless: (text) => `The wrong option “${text}” ends just like the right one. Play on until its harm shows.`,
  unknownEntry: (text) => `No server has entry ${text} in this step.`,
  unknownChapter: (text, hint) => `There is no chapter “${text}”.${hint === undefined ? '' : ` Did you mean ${hint}?`}`,
};

/** Figures show no notes, so they load only these. */
export const refusalTexts = {
  /** Without the line, for an editor that marks it. */
  problem: describeProblem,
  error: (error: ScenarioError): string => `Line ${error.line}: ${describeProblem(error)}`,
};

export const scenarioErrorTexts = {
  problem: refusalTexts.problem,
  error: refusalTexts.error,
  note: ({ type, line, text, hint }: ReadingNote): string => `Line ${line}: ${NOTES[type](text, hint)}`,
};
