/** What is wrong with a scenario's text. */
import type {
  PointNote,
  ReadingNote,
  ScenarioError,
  ScenarioLimit,
  ScenarioProblem,
  VoteObstacle,
} from '../../../engine/scenario-text';
import { englishLineOf } from '../../../engine/scenario-text/compile/remedy-lines';
import type { Absence, CheckedAdvice, UnsayableTopic } from '../../../engine/scenario-text/scenario-errors';
import { commonPhrases } from '../core/common-phrases';

export const listOf = commonPhrases.list;

const LIMITS: Readonly<Record<ScenarioLimit, (most: string) => string>> = {
  characters: (most) =>
    `A scenario can have at most ${most} characters, and a Chinese character counts as three. Shorten it or split it into two files.`,
  lines: (most) => `A scenario can have at most ${most} lines. Shorten it or split it into two files.`,
  scenes: (most) => `A lesson can have at most ${most} scenes. Split it into two files.`,
  clients: (most) => `A scenario can have at most ${most} clients. Use a lower client number.`,
  entries: (most) => `A line can have at most ${most} entries.`,
  repeats: (most) => `A line can repeat at most ${most} times.`,
  term: (most) => `A term can be at most ${most}.`,
  firstIndex: (most) => `The first index can be at most ${most}.`,
  name: (most) => `A name can have at most ${most} characters.`,
  siteName: (most) => `A site’s name can have at most ${most} characters.`,
  command: (most) => `A key, value, or command can have at most ${most} characters.`,
  wait: (most) => `A time can be at most ${most} seconds.`,
  priority: (most) => `A priority can be at most ${most}.`,
  percent: (most) => `A loss or duplication rate can be at most ${most}%.`,
  points: (most) => `A step can point at ${most} things at most. Move this line to a step of its own.`,
  label: (most) => `A label can have ${most} characters at most. Put the rest in the caption.`,
  events: () => 'The simulation reaches its event limit here. Use shorter waits or fewer actions.',
};

const UNSAYABLE: Readonly<Record<UnsayableTopic, string>> = {
  backup: 'The simulator has no backups. To erase a server’s disk, use “wipe”.',
  corruption: 'The simulator never corrupts data, and its servers never lie. To erase a server’s disk, use “wipe”.',
  fullDisk: 'Simulated disks never fill up, but you can stall one with “slow disk”.',
  learner: 'Scenarios have no permanent nonvoters. To keep a server from starting elections, set its “priority” to 0.',
  groups: 'A scenario has a single Raft group. Use the sandbox to run several.',
  load: 'Clients send only the requests you list. For a batch, use a line like “write 5 entries”.',
};

export function describeObstacle(obstacle: VoteObstacle): string {
  const who = listOf(obstacle.servers);
  const [are, voteNo, their] = obstacle.servers.length > 1 ? ['are', 'vote no', 'their'] : ['is', 'votes no', 'its'];
  switch (obstacle.type) {
    case 'laterTerm':
      return obstacle.own === 0
        ? `${who} ${voteNo} because ${their} last entry is from term ${obstacle.theirs} and the candidate’s log is empty.`
        : `${who} ${voteNo} because ${their} last entry is from term ${obstacle.theirs} and the candidate’s is from term ${obstacle.own}.`;
    case 'beyondStart':
      return `${who} ${voteNo} because the candidate’s log ends at index ${obstacle.own} and ${obstacle.servers.length > 1 ? 'theirs are' : 'its own is'} longer.`;
    case 'longerLog':
      return `${who} ${voteNo} because the logs end in the same term and the candidate’s is shorter (last index ${obstacle.own} versus ${obstacle.theirs}).`;
    case 'down':
    case 'paused':
      return `${who} ${are} ${obstacle.type}.`;
    case 'cutOff':
      return `${who} ${are} unreachable.`;
    case 'notAsked':
      return `${who} ${are}n’t asked to vote.`;
  }
}

/** Why the servers are unavailable, and the scenario line that brings them back. */
function explainAbsence(absence: Absence): { state: string; line: string } {
  const { type, servers } = absence;
  const [are, their] = servers.length > 1 ? ['are', 'their'] : ['is', 'its'];
  const state = {
    down: 'down',
    paused: 'paused',
    isolated: 'running but isolated',
    cutOff: `running, but some of ${their} messages can’t get through`,
    removed: 'running but not in the cluster',
  }[type];
  return { state: `${listOf(servers)} ${are} ${state}.`, line: englishLineOf(absence) };
}

/** States a problem, followed by its usual advice unless that was tried and wasn't enough. */
function advised(state: string, usual: string, advice: CheckedAdvice | undefined): string {
  if (advice === undefined) return `${state} ${usual}`;
  const { remedies, setback } = advice;
  if (remedies.length > 0)
    return `${state} Add ${listOf(remedies.map((one) => `“${englishLineOf(one)}”`))} before this line.`;
  if (setback === undefined) return `${state} Change or remove this line.`;
  if (setback.type !== 'cannotWin') return `${state} There’s a second problem too. ${describeProblem(setback)}`;
  return [state, `${setback.server} can’t win an election here.`, ...setback.obstacles.map(describeObstacle)].join(' ');
}

function describeAbsence(absence: Absence, isWrongLine = false, advice?: CheckedAdvice): string {
  const { state, line } = explainAbsence(absence);
  const them = absence.servers.length > 1 ? 'them' : 'it';
  const usual = isWrongLine ? `To bring ${them} back, write “${line}”.` : `Add “${line}” before this line.`;
  return advised(state, usual, advice);
}

function adviceToCandidate({ obstacles, absences }: ScenarioProblem & { type: 'cannotWin' }): string {
  if (obstacles.length === 0)
    return absences.map((one) => describeAbsence(one)).join(' ') || 'Too many of its messages are lost or late.';
  if (absences.length === 0)
    return obstacles.some(({ type }) => type === 'notAsked') ? 'Name more servers after “by”.' : '';
  return `To ask more servers, add ${listOf(absences.map((one) => `“${explainAbsence(one).line}”`))} before this line.`;
}

function describeNever(
  { what, server, seconds, absence }: ScenarioProblem & { type: 'never' },
  advice?: CheckedAdvice,
): string {
  const verb = { answers: 'answer', hears: 'receive anything', leads: 'become the leader', timesOut: 'time out' };
  if (what === 'sent') return 'This line doesn’t send any messages. Remove “until sent”.';
  if (what === 'clientHears')
    return 'The client never gets a response. Remove the “until” condition, or let the request reach a majority.';
  if (seconds !== null && server && absence && (what === 'leads' || what === 'timesOut')) {
    const { state, line } = explainAbsence(absence);
    return advised(
      state,
      `Fixing that may not be enough for ${server} to ${verb[what]}, so replace the wait with two lines, “${line}” and “${what === 'leads' ? `elect ${server}` : `${server} times out`}”.`,
      advice,
    );
  }
  if (seconds !== null)
    return `${server ? `${server} fails` : 'No server manages'} to ${verb[what]} within ${seconds} seconds. ${absence ? describeAbsence(absence, false, advice) : 'Wait for a fixed time instead, as in “wait 1 s”.'}`;
  if (what === 'timesOut')
    return `Timers only run during a wait. Put “wait until ${server ?? 'somebody'} times out” on its own line.`;
  if (what === 'leads')
    return `${server ? `${server} doesn’t get` : 'No candidate gets'} a majority of the votes. Remove the “until” condition to see why.`;
  return `No request reaches ${server ?? 'any server'}. ${absence ? describeAbsence(absence, false, advice) : 'Remove the “until” condition.'}`;
}

const describeWrapped = (text: string) =>
  `“${text}” looks like a continuation of the line above, but each line is read separately. Join the two lines, or put a blank line between them.`;

function describeUnknownLine({
  text,
  hint,
  cause,
  forms = [],
  server = 'S1',
}: Extract<ScenarioProblem, { hint: unknown }>): string {
  if (cause === 'vote' && hint !== null)
    return `“${text}” is about a vote, and the simulator decides those. To cause one, start the election with “${hint}”. If a line above already starts it, make this line a caption with “>”.`;
  if (cause === 'outcome')
    return `“${text}” describes an outcome, and the simulator decides those. To show it as a caption, start the line with “>”.${hint === null ? '' : ` To make it happen, write “${hint}”.`}`;
  if (cause === 'severalActions') return `“${text}” has more than one action. Put each action on its own line.`;
  if (hint !== null) return `“${text}” isn’t recognized. Did you mean “${hint}”?`;
  const syntax =
    forms.length > 0
      ? `Write it like ${forms.map((form) => `“${form}”`).join(' or ')}.`
      : `Actions look like “${server} times out”, “write x=1 at ${server}”, or “crash ${server}”.`;
  return `“${text}” isn’t recognized. ${syntax} If this is a caption, start the line with “>”.`;
}

function describeBadSuffix({ text, fate, from, to }: ScenarioProblem & { type: 'badSuffix' }): string {
  const link = `${from} to ${to}`;
  const advice = {
    duplicated: `To duplicate the messages from ${link}, add “hold ${link}” before this line, and “duplicate ${link}” and “release ${link}” after it.`,
    delayed: `To delay this action’s messages to ${to}, end it with “, held for ${to}”, and add “release ${link}” where they should arrive.`,
    lost: `To lose messages, write “, replies lost”, or list the servers that do get them, as in “, only to ${to}”.`,
    other: `An action can end with “, sent only to ${to}”, “, replies lost”, or “, until ${to} hears”. Anything else belongs on its own line or in a caption.`,
  }[fate];
  return `“${text}” isn’t a valid suffix. ${advice}`;
}

function describeProblem(problem: ScenarioProblem & { readonly advice?: CheckedAdvice }): string {
  const { advice } = problem;
  switch (problem.type) {
    case 'limit':
      return LIMITS[problem.limit](problem.most.toLocaleString('en'));
    case 'serverCount':
      return problem.count === 0
        ? 'Start by listing the servers, with rows like “S1: 1 1 2” or the line “servers 5”.'
        : problem.count < 3
          ? `A table needs three to nine servers, but this one has ${problem.count}. Add “servers 3” to fill it with empty servers, or “servers ${problem.count}” if you want a cluster this small.`
          : `A cluster can have at most nine servers, but this one has ${problem.count}.`;
    case 'unknownLine':
      return describeUnknownLine(problem);
    case 'badIndex':
      return `The index in “${problem.text}” doesn’t match its position. Number every entry consecutively, starting from the same index in each log.`;
    case 'unsayable':
      return `“${problem.text}” isn’t supported. ${UNSAYABLE[problem.topic]}`;
    case 'clockRate':
      return 'A clock’s speed must be between 1% and 10000%.';
    case 'clientDown':
      return 'The client is down. Add “restart client” before this line.';
    case 'clientRunning':
      return 'The client is already running. Add “crash client” before this line.';
    case 'notIsolated':
      return `${problem.server} is already running and connected. Remove this line.`;
    case 'leadsAlready':
      return `${problem.server} is already the leader. Choose a different server or remove this line.`;
    case 'cannotHandOver':
      return `${problem.server} can’t transfer leadership during a membership change or another transfer. Let that finish first.`;
    case 'noPriority':
      return `${problem.server} has priority 0, so it never starts an election. Raise its priority first.`;
    case 'noMessage':
      return `No message from ${problem.server} to ${problem.other} is in flight. Stop an earlier line while one is on its way, with “, until ${problem.server} hears” for a write or a reply, or “, until sent” for a timeout or a heartbeat.`;
    case 'notSentYet':
      return advised(
        `${problem.server} hasn’t received the request yet, so it has sent nothing to ${problem.other}.`,
        `Add “go on until ${problem.server} hears” before this line.`,
        advice,
      );
    case 'notCut':
      return `The link from ${problem.server} to ${problem.other} isn’t cut. Remove this line.`;
    case 'nothingToRelease':
      return 'No message is being held. To hold one, end the action that sends it with a suffix like “, held for S2”.';
    case 'notHeld':
      return `Messages from ${problem.server} to ${problem.other} aren’t being held. End the action that sends them with “, held for ${problem.other}”.`;
    case 'unknownRule':
      return `There’s no rule named “${problem.text}”.${problem.hint === null ? ' Name one as in “without election-restriction”.' : ` Did you mean ${problem.hint}?`}`;
    case 'unknownOption':
      return `“${problem.text}” isn’t a valid option. Try ${problem.hint ?? 'no-op or pre-vote'}.`;
    case 'unknownServer':
      return `There’s no server named “${problem.text}”. This cluster has ${listOf(problem.names)}.${problem.mayBeName ? ` To choose the names, start with a line like “servers A B C”.` : ''}`;
    case 'badSuffix':
      return describeBadSuffix(problem);
    case 'badCell':
      return `“${problem.text}” isn’t a valid entry. Write the entry’s term, like 2, or its term and command, like 2:x←3.`;
    case 'badName':
      return `“${problem.text}” isn’t a valid server name. Use one word, like S2 or Alice. Parentheses after a name can hold only its role or term.`;
    case 'spacedName':
      return `“${problem.text}” has a space, but a server’s name is one word. If it’s one server, write “${problem.text.replaceAll(' ', '-')}”. If it’s several, put commas between them.`;
    case 'unclearNames':
      return `It isn’t clear which servers “${problem.text}” stands for. List every server by a one-word name, as in “servers A, B, C”, or give only their number, as in “servers 5”.`;
    case 'diagramSyntax':
      return 'This looks like Mermaid or PlantUML. In a scenario, you write only what starts each exchange, and the simulator draws the arrows. Begin with “servers 3”, and then write “S1 times out” for RequestVote, “write x←1 at S1” for AppendEntries, and “> your text” for a note. The editor’s Download button has the sequence diagram.';
    case 'sequenceView':
      return 'A figure can’t show a sequence diagram, so remove this line. To get the diagram, choose Download in the editor, or run “raftarium draw FILE --as sequence --from 1”.';
    case 'colorCodes':
      return 'This line contains terminal color codes. Remove them, or save the text again with colors turned off.';
    case 'badCommand':
      return `“${problem.text}” isn’t a valid command. Write one command per line, as in “write x=1 at S1”, and put free text in quotes.`;
    case 'badPair':
      return `It isn’t clear which number in “${problem.text}” is the index and which is the term. List only the terms, as in 1 1 2.`;
    case 'notRow':
      return `“${problem.text}” doesn’t look like a server’s row. Use the form “S1: 1 1 | 2, term 3”, or start the line with “//” to make it a comment.`;
    case 'unknownColumn':
      return `The column “${problem.text}” isn’t recognized. Use one column for the log or one per index. You can also add role, currentTerm, votedFor, and commitIndex.`;
    case 'strayNumber':
      return `The ${problem.text} in ${problem.server}’s row is separate from its log. List the entries together, followed by details like “, term 3”.`;
    case 'badUntil':
      return `“${problem.text}” isn’t a valid condition. Write it like “until S2 answers”, “until S2 leads”, or “until entry 1 commits”.`;
    case 'lateSetup':
      return 'Servers and options must come before the first action. Move this line up, or start a new cluster with the line “scene”.';
    case 'lateRoundTrip':
      return 'Round trips must come before the first caption or action. Move this line up.';
    case 'roundTripLine':
      return 'Write the round trip between each pair of sites on its own line, as in “round trip Ohio Oregon 50 ms”.';
    case 'siteLine':
      return 'A site lists its servers by name, as in “site Ohio: S1 S2”.';
    case 'siteFirst':
      return 'Put the servers above the sites, as “servers 5” or as rows like “etcd1:”.';
    case 'siteWord':
      return 'To name a site, start the line with the word “site”, as in “site Ohio: S1 S2”.';
    case 'aboveTable':
      return `“${problem.text}” comes before the servers. If it’s a heading, start it with “#”. If it’s an action, move it below them.`;
    case 'allIncludes':
      return `“all” includes ${problem.text}. To separate ${problem.text} from the other servers, write “cut ${problem.text}”.`;
    case 'wrapped':
      return describeWrapped(problem.text);
    case 'strayOption':
      return 'This answer choice has no question. Add a line that starts with “?” above it.';
    case 'strayDetail':
      return 'This line describes a step, but no step has started. Add a caption that starts with “>” above it.';
    case 'twoPosters':
      return 'A figure opens on one step, and an earlier step already says “poster”. Remove one of the two lines.';
    case 'latePoster':
      return 'A figure that opened here would give away the answer to an earlier question. Move “poster” to that question or above it.';
    case 'twoQuestions':
      return 'A step can ask only one question. Start a new step with “>”.';
    case 'unansweredPrediction':
      return 'This prediction is never answered. Add a step after it that shows what happens.';
    case 'unansweredTurn':
      return 'This question is never answered. In the same scene, add a step that shows the correct choice and doesn’t ask another question.';
    case 'oneRightOption':
      return 'A “turn” question needs exactly one correct choice. Mark it with “- [x]”.';
    case 'oneDetour':
      return `The wrong choice “${problem.text}” needs exactly one outcome. Describe it on a line that starts with “if ${problem.text}:”.`;
    case 'badSecondCase':
      return '“scene after a miss” must follow a scene with a “turn” question, and it needs exactly two steps: a new “turn” and its answer.';
    case 'neverDecides':
      return `${problem.server} never faces this decision in this step. Put the decision before the action that triggers it.`;
    case 'asRaft':
      return `This choice is marked wrong, but ${problem.server} follows Raft’s rules here. Change the decision or mark the choice as correct.`;
    case 'notAsRaft':
      return `This step shows the correct choice, but ${problem.server} breaks Raft’s rules here. Change or remove the decision.`;
    case 'emptyInvitation':
      return 'This step invites the reader to do something that doesn’t happen in the next step. Add that action there, or remove “invite”.';
    case 'sameStepName':
      return `Two steps are named “${problem.text}”. Rename one of them.`;
    case 'timeInLine':
      return `An action can’t include a time. Put “wait until ${problem.text}” or “wait ${problem.text}” on its own line.`;
    case 'ownTermUncommitted':
      return `${problem.server} can’t change the configuration until it has committed an entry from its current term. Let a write reach a majority first.`;
    case 'fewOptions':
      return 'A question needs at least two choices, each on a line that starts with “- [ ]” or “- [x]”.';
    case 'noLeader':
      return 'There’s no leader at this point. Use “elect” first, or add “, leader” to a server’s row.';
    case 'badHeader':
      return 'The indexes in the header must be consecutive and start at the log’s first index.';
    case 'firstIndexZero':
      return 'Raft’s log indexes start at 1. Renumber the entries.';
    case 'siteCount':
      return `A cluster can have at most ${problem.count} sites.`;
    case 'siteName':
      return `“${problem.site}” can’t be a site’s name, because “${problem.part}” would be misread in other lines. Use letters, digits, and spaces, and no word that means something else in a scenario.`;
    case 'siteIsServer':
      return `${problem.site} is already the name of a server. Give the site another name.`;
    case 'siteTwice':
      return `There’s already a site named ${problem.site}. List all of its servers on one line.`;
    case 'emptySite':
      return `${problem.site} has no servers. List them after the colon.`;
    case 'siteNotServer':
      return `${problem.site} is a site with several servers, and this line needs just one of them.`;
    case 'twoSites':
      return `${problem.server} is in both ${problem.site} and ${problem.other}. A server can be in only one site.`;
    case 'noSite':
      return `${problem.server} isn’t in any site. List it in a “site” line.`;
    case 'addToSite':
      return `Say which of the cluster’s sites ${problem.server} joins, as in “add ${problem.server} to ${problem.site}”.`;
    case 'noRoundTrip':
      return `The round trip between ${problem.site} and ${problem.other} is missing. Before anything happens, add a line like “round trip ${problem.site} ${problem.other} 20 ms”.`;
    case 'unknownSites':
      return problem.names.length === 0
        ? 'A round trip is between sites, and there aren’t any yet. Add a line like “site Ohio: S1 S2” for each.'
        : `“${problem.text}” isn’t a pair of sites. Name two of ${listOf(problem.names)}, followed by the time.`;
    case 'namedTwice':
      return `${problem.server} appears twice. List each server only once.`;
    case 'hole':
      return `${problem.server}’s log has a gap. That’s impossible, because a server only accepts an entry if it has the previous one.`;
    case 'termZero':
      return `${problem.server} can’t be the leader or have an entry in term 0, because the first election starts term 1. Use term 1 or higher.`;
    case 'sumRow':
      return `“${problem.server}” looks like a spreadsheet total. Remove this row, or rename it if it’s a server.`;
    case 'twoBars':
      return `${problem.server}’s log has more than one commit marker. Use a single “|” after the last committed entry.`;
    case 'running':
      return `${problem.server} is already running. Add “crash ${problem.server}” before this line.`;
    case 'notPaused':
      return `${problem.server} isn’t paused. Pause it first or remove this line.`;
    case 'notLeader':
      return advised(
        `${problem.server} isn’t the leader, and only a leader can do this.`,
        `Add “elect ${problem.server}” before this line, or add “, leader” to its row if it should start as the leader.`,
        advice,
      );
    case 'otherLeads':
      return advised(
        `Only a leader can do this, and the leader is now ${problem.other}.`,
        `Name that server instead, or add “elect ${problem.server}” before this line.`,
        advice,
      );
    case 'leaderHasNoTimeout':
      return `${problem.server} is the leader, so it has no election timer. Let a follower time out instead.`;
    case 'never':
      return describeNever(problem, advice);
    case 'otherWins':
      return `${problem.other} won the election and stays the leader, so ${problem.server} never takes over. To accept any leader, write “wait until somebody leads”. To choose the winner, use an “elect” line, which also says if that server can’t win.`;
    case 'heartbeats':
      return `${problem.other} is the leader, and its heartbeats keep resetting ${problem.server}’s election timer. To force a timeout, write “${problem.server} times out”.`;
    case 'timePassed':
      return `The clock is already at ${problem.ms} ms. Choose a later time.`;
    case 'shortTimer':
      return 'A timer must be set to at least 1 ms.';
    case 'nothingToRetry':
      return 'The client has no unanswered request to retry. Add “, answer lost” to the earlier request, or send a new one.';
    case 'nothingUnderWay':
      return 'No messages are in flight. To let timers run, write “wait 300 ms”.';
    case 'notStanding':
      return advised(
        `${problem.server} is a follower at this point, and only a candidate can ask for a vote.`,
        `To start an election that stays open, add “${problem.server} times out, only to nobody” before this line.`,
        advice,
      );
    case 'needsPreVotes':
      return `${problem.server} isn’t a candidate, and with pre-vote it can’t become one on its own. To ask for votes one at a time, turn pre-vote off.`;
    case 'wonAlready':
      return `${problem.server} has already won its election, so it needs no more votes. Remove this line, or keep the election open by starting it with “${problem.server} times out, only to nobody”.`;
    case 'notCandidate':
      return `${problem.server} can’t be a candidate in this state. A candidate has voted for itself, isn’t the leader, and is in a later term than its last entry.`;
    case 'notAdded':
      return advised(
        `${problem.server} isn’t in the cluster yet.`,
        `Put “add ${problem.server}” before this line.`,
        advice,
      );
    case 'isMember':
      return `${problem.server} is already a member. Use a new name to add a server.`;
    case 'notMember':
      return `${problem.server} isn’t a member of the cluster. Add it first or choose a different server.`;
    case 'lastMember':
      return 'You can’t remove every server. Leave at least one in the cluster.';
    case 'catchingUp':
      return `${problem.server} is still waiting for ${listOf(problem.newcomers)} to catch up, so the previous membership change hasn’t begun. Let that change’s messages get through, or add “write 2 entries at ${problem.server}” once they can. To cancel that change instead, put “remove ${problem.newcomers.join(' ')}” on a line of its own above this one.`;
    case 'newcomerAway':
      return `The leader can’t reach ${problem.server}, so ${problem.server} never catches up and the change never begins. Bring it back first, or end this line with “, until sent” to leave the change waiting.`;
    case 'handingOver':
      return `${problem.server} is transferring leadership, so it can’t change the membership. Move this line above the transfer, or let the transfer finish first.`;
    case 'changePending':
      return `${problem.server} can’t start a membership change until the previous one commits. Let that change reach a majority first.`;
    case 'ownTermFirst':
      return advised(
        `${problem.server} can’t change the configuration until it has committed an entry from its current term.`,
        `Write one first, or add “with no-op”.`,
        advice,
      );
    case 'notChanged':
      return 'The membership change doesn’t take effect, because the leader steps down or a new server never catches up. To show only the attempt, end this line with “, not sent”.';
    case 'nothingApplied':
      return `${problem.server} has no applied entries to compact. Let it apply a write first.`;
    case 'termsFall':
      return `${problem.server} has term ${problem.term} after term ${problem.later}. That’s impossible, because the terms in a log never decrease.`;
    case 'termBehindLog':
      return `${problem.server} can’t be in term ${problem.term}, because it has an entry from term ${problem.later}. Its term must be at least ${problem.later}.`;
    case 'termPassed':
      return `It’s too late for term ${problem.term}, because ${problem.server} is already in term ${problem.later}. Choose a higher term.`;
    case 'stillLeads':
      return `${problem.server} is still the leader of term ${problem.term}, and leaders don’t start elections. Crash and restart it first.`;
    case 'cannotWin':
      return [`${problem.server} can’t win.`, ...problem.obstacles.map(describeObstacle), adviceToCandidate(problem)]
        .join(' ')
        .trim();
    case 'notCopied':
      return `${problem.other} doesn’t accept the entries from ${problem.server}. Use “${problem.server} sends heartbeats” instead to see why.`;
    case 'deposed':
      return advised(
        `${problem.server} discovers term ${problem.term} and steps down.`,
        `Use the current leader, or elect ${problem.server} again.`,
        advice,
      );
    case 'noSuchEntry':
      return `${problem.server} has no entry ${problem.index}. Use an index that’s in its log.`;
    case 'oldTermEntry':
      return `${problem.server} can’t commit entry ${problem.index}, which is from term ${problem.term}, because a leader counts replicas only for entries from its current term. Write a new entry first.`;
    case 'neverCommits':
      return `Entry ${problem.index} never commits, because no leader replicates it to a majority. Let it reach more servers, or remove the “until” condition.`;
    default:
      return describeAbsence(problem, problem.isWrongLine, advice);
  }
}

const TO_LOSE_A_WRITE = 'To lose a write, put “slow disk 5000 ms” before it and “crash all” right after it.';

const POINT_NOTES: Readonly<Record<PointNote['type'], (text: string) => string>> = {
  unknownTarget: (text) =>
    `There’s no “${text}” to point at, so this line is left out. Name a server (S2), an entry (S2 entry 3), the client, or an arrow (S2 to S1).`,
  absentTarget: (text) => `“${text}” doesn’t exist at the end of this step, so this line is left out.`,
  noSuchArrow: (text) => `No message goes from ${text} in this step, so this line is left out.`,
  hiddenTarget: (text) => `This step doesn’t show “${text}”, so this line is left out.`,
};

const NOTES: Readonly<Record<ReadingNote['type'], (text: string, hint?: string) => string>> = {
  heading: (text) => `“${text}” looks like a heading, so it was skipped.`,
  indexes: (text) => `“${text}” was read as a header of indexes rather than a server.`,
  server: (text) => `“${text}” was read as a server. If it isn’t one, start the line with “//”.`,
  serverTerm: (text) =>
    `Term ${text} was read as the current term of a server with an empty log. If you meant an entry, write just ${text}.`,
  indexFirst: (text) => `“${text}” was read as an index and a term.`,
  termFirst: (text) => `“${text}” was read as a term and an index.`,
  twoEntries: () => 'Each pair of numbers in parentheses was read as the terms of two entries.',
  transposed: () => 'Each column was read as a server and each row as an index.',
  cutsUnnamed: (text) =>
    `This also separates ${text} from the servers you listed. To break a single link, use “cut between … and …”.`,
  endsCut: () => 'This replaces the previous partition. To keep both, list every group, as in “cut S1 | S2 | S3”.',
  knowsNoLeader: (text) =>
    `${text} isn’t the leader and doesn’t know of one, so it rejects the request. To make it the leader, add “, leader” to its row or write “elect ${text}” first.`,
  needsElection: (text) =>
    `${text} isn’t the leader and doesn’t know of one, so it rejects the request. To make it the leader, write “elect ${text}” first.`,
  cannotLead: (text) =>
    `${text} isn’t the leader and doesn’t know of one, so it rejects the request. It can’t win an election at this point either.`,
  askedWhileDown: (text) => `The request goes to ${text}, which is down, so it’s lost.`,
  neverAccepted: () => 'No leader ever accepts this request, so it has no effect.',
  readWaits: (text) =>
    `${text} never answers this read. A leader has to commit an entry from its current term first, and ${text} doesn’t.`,
  neverBegins: () =>
    'This line appends no configuration entry. The leader first waits for the new servers to catch up, so its messages have to reach them, and their replies have to come back.',
  neverTakesOver: (text) =>
    `The transfer doesn’t make ${text} the leader. ${text} has to get the leader’s whole log and its request to start an election, and then win a majority.`,
  leadsAlready: () => 'This server is already a leader, so there’s no new election.',
  holdsAlready: () => 'The condition is already met, so this line does nothing.',
  nothingInFlight: () => 'No messages are in flight, so this line does nothing.',
  healsNothing: () =>
    'No link is cut or held, so this line does nothing. It doesn’t restart servers or reset delays and loss rates.',
  changesNothing: () => 'The cluster is already in this state, so this line changes nothing.',
  stillCut: () => 'Another cut or partition still blocks these links. To end them all, write “heal”.',
  notReached: (text) => `This line’s messages don’t reach ${text}, because of an earlier crash or cut.`,
  notPeer: (text, sender) =>
    `${sender} sends nothing to ${text}. A server sends only to the members of its latest configuration, and a removal takes effect as soon as the leader appends it.`,
  heldLost: (from, to) =>
    `A held message from ${from} to ${to} is lost here, because a cut destroys the messages on its links. To have it arrive later, leave that direction to “hold”, and use one-way cuts like “cut ${to} to ${from}” for the rest.`,
  waitingLost: (from, to) =>
    `A message from ${from} that’s waiting for ${to} to resume is lost here, because a cut destroys the messages on its links. To have it arrive later, use one-way cuts like “cut ${to} to ${from}”.`,
  skipsHeartbeats: (text, leader) =>
    `The other servers still hear from ${leader} and would refuse ${text}, so this line first lets an election timeout pass without heartbeats. To see them refuse, write “${text} times out”.`,
  noAnswer: () =>
    'No client is waiting for an answer, so “answer lost” does nothing. To lose the servers’ replies, write “replies lost”.',
  nothingLate: () => 'None of this action’s messages gets as far as that server, so “held for” does nothing.',
  nothingHeld: () => 'No message is ever held here. A hold only stops the messages that arrive after it.',
  nothingLost: () =>
    'No message is lost at this rate before the scenario ends. To lose specific messages, add “, only to” and the servers that do get them to an action.',
  settingUnused: () => 'This setting only applies from here on, and it affects nothing before the scenario ends.',
  noHeartbeat: () => 'A leader only acts on priorities when it sends heartbeats, and no such line or wait follows.',
  noWait: () => 'Timers run only during a wait, and none follows. To let them run, add a line like “wait 300 ms”.',
  disksFinished: () =>
    `The disks finished writing before this crash, so it loses nothing. On a real machine, a write that isn’t synced can sit in the page cache for seconds. ${TO_LOSE_A_WRITE}`,
  luckyWrite: () =>
    `This crash erases an entry that wasn’t on disk yet. The entry survives only because another server still has it. ${TO_LOSE_A_WRITE}`,
  unknownStep: (text, hint) => `There’s no step named “${text}”.${hint === undefined ? '' : ` Did you mean ${hint}?`}`,
  moreRows: (text) => `The table has more rows than the “servers” line specifies. All ${text} rows are used.`,
  neverDecided: (text) =>
    `${text} never faces this decision. A decision applies to what happens next, so put it before the action that triggers it.`,
  decidedLate: (text) =>
    `${text} has already handled the previous action, so this decision applies to the next one. If you meant the previous action, move the decision above it.`,
  appendsText: (text, key) => `“${text}” appends text, so 5 followed by 1 becomes 51. To add one, write ${key}++.`,
  storesText: (text, key) =>
    `“${text}” stores the expression as text without evaluating it. Write the result instead. The only arithmetic available is ${key}++.`,
  keyIsServer: (name) => `This reads a key named ${name}. To ask that server for a value, write “read x at ${name}”.`,
  termAndCommand: (text) =>
    `“${text}” was read as a term and a command. If you meant an index and a term, list only the terms, as in 1 1 2.`,
  termsCountUp: (text) =>
    `The numbers ${text} were read as terms. If they’re indexes, write each entry’s term instead, as in 1:x=3 1:y=7.`,
  namedLeader: (text) =>
    `“${text}” is only a name, so this server starts as a follower. To make it the leader, add “, leader” to its row.`,
  twoSides: (text, other) =>
    `The two sides were read as “${text}” and “${other}”. Use “and” only between the sides, and spaces between the servers on each side.`,
  unsettled: (text, leader) =>
    `This ends with two leaders, because ${text} hasn’t heard about the newer term yet. To see it step down, add “${leader} sends heartbeats”.`,
  shortTimeouts: (text, range) =>
    `A round trip can take ${text} ms, so a candidate may time out before its votes come back, again and again. Use longer election timeouts, such as “timeout ${range} ms”.`,
  sameTimeouts: (text, range) =>
    `Every server times out after exactly ${text} ms, so they can split the vote forever. To let them pick random timeouts, write “timeout ${range} ms”.`,
  lateCaptions: () =>
    'This caption seems to describe the action above it, but it’s shown with the actions below it. Put each caption before its actions.',
  visibleComment: (text) => `Your audience will see “${text}”. To keep it private, start it with “// note”.`,
  cross: (text) => `“${text}” marks this choice as correct. Leave the box empty for a wrong choice.`,
  wrapped: describeWrapped,
  placeholder: (text) =>
    `“${text}” will appear exactly as typed. The only placeholder is {word}, and it needs a line like “word tea” above it.`,
  harmless: (text) =>
    `The wrong choice “${text}” ends the same way as the correct one. Add actions that show what goes wrong.`,
  ...POINT_NOTES,
  unknownEntry: (text) => `No server has entry ${text} in this step.`,
  unknownChapter: (text, hint) =>
    `There’s no chapter named “${text}”.${hint === undefined ? '' : ` Did you mean ${hint}?`}`,
};

/** Figures report no notes except those about `point at`, so they load only these texts. */
export const refusalTexts = {
  /** Like `error`, but without the line number. */
  problem: describeProblem,
  error: (error: ScenarioError): string => `Line ${error.line}: ${describeProblem(error)}`,
  point: ({ type, line, text }: PointNote): string => `Line ${line}: ${POINT_NOTES[type](text)}`,
};

export const scenarioErrorTexts = {
  problem: refusalTexts.problem,
  error: refusalTexts.error,
  point: refusalTexts.point,
  note: ({ type, line, text, hint }: ReadingNote): string => `Line ${line}: ${NOTES[type](text, hint)}`,
};
