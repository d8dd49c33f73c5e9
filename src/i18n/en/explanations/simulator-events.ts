/** Explains events outside of the protocol: actions of the reader, networks, disks, clients. */
import type { TransitionFacts } from '../../../engine/trace/explain/transition-fact-types';
import type { ExplanationTopicTexts } from '../../explanation-text-types';
import { formatDuration, formatPercent } from '../../format-numbers';
import { commonPhrases } from '../core/common-phrases';
import { optionChangesSentence } from './option-changes';

const { server, servers, capital } = commonPhrases;

const words = (
  question: ExplanationTopicTexts['question'],
  why: ExplanationTopicTexts['why'],
  step: ExplanationTopicTexts['step'],
): ExplanationTopicTexts => ({
  question,
  why,
  step,
});

/** The other end may be a client: 0. */
const party = (id: number): string => (id === 0 ? 'the client' : server(id));
const me = (facts: TransitionFacts): string => party(facts.server);
const you = (facts: TransitionFacts): string => party(facts.other);
const message = (facts: TransitionFacts): string =>
  facts.heartbeat ? commonPhrases.heartbeat : commonPhrases.message[facts.message];
const way = (facts: TransitionFacts): string => `from ${me(facts)} to ${you(facts)}`;

const REASONS = {
  cut: 'the link is cut',
  loss: 'the network lost it',
  dropped: 'it was dropped by hand',
  crashed: 'the receiver has crashed',
};

const LOST = {
  cut: 'lost at a cut link',
  loss: 'lost on the way',
  dropped: 'dropped by hand',
  crashed: 'lost because its receiver is down',
};

/** "S1 is cut off from S2 and S3", or a list of more than two sides. */
const parted = ({ groups }: TransitionFacts): string =>
  groups.length === 2
    ? `${servers(groups[0])} ${groups[0].length === 1 ? 'is' : 'are'} cut off from ${servers(groups[1])}`
    : `The network is cut into ${groups.length} sides: ${groups.map((group) => servers(group)).join('; ')}`;

/** Which servers store a write that a client was told is done. Empty if that is unknown, as after a snapshot. */
const storedBy = ({ members, servers: all }: TransitionFacts): string => {
  if (members.length === 0) return '';
  return members.length === all ? ' Every server stores it.' : ` ${servers(members)} store it: a majority.`;
};

/** Why a request to a server had no effect. */
const nothing = (f: TransitionFacts): string => {
  if (f.because === 'down') return `It is not running, so nothing happens.`;
  return f.because === 'notLeader'
    ? `It does not lead, so nothing happens.`
    : `It leads, but cannot do that right now.`;
};

const range = ({ min, max }: TransitionFacts['latency']): string =>
  min === max ? formatDuration(min) : `${formatDuration(min)} to ${formatDuration(max)}`;

const part = (millionths: number): string => (millionths === 0 ? 'none' : formatPercent(millionths));

/** How messages fare. */
const travel = ({ quality: { latency, shape, loss, duplication } }: TransitionFacts): string =>
  `take ${range(latency)} now${shape === 'tail' ? ', a few much longer' : ''}. ${capital(part(loss))} are lost, ${part(duplication)} arrive twice.`;

const TOO_FEW = 'Fewer than two election timers were running, so nothing changed.';

export const simulatorEventExplanations = {
  electionTimer: words(
    (f) => `Why did the timer of ${me(f)} run out?`,
    (f) => `${me(f)} heard from no leader for a whole election timeout.`,
    (f) => `${me(f)}’s election timer ran out`,
  ),
  crash: words(
    (f) => `What did ${me(f)} lose?`,
    (f) =>
      f.broken === ''
        ? `${me(f)} crashed. What it had written to disk is safe${f.hasDecisions ? '' : ': its term, vote and log'}. Everything else is gone.`
        : `${me(f)} crashed. Its term and log are on disk, but in this run votes are not: it forgets that it voted for ${server(f.votedFor)} in term ${f.term}.`,
    (f) => `${me(f)} crashed${f.broken === '' ? '' : ' and lost its vote'}`,
  ),
  pause: words(
    (f) => `What does ${me(f)} do now?`,
    (f) => `${me(f)} is paused. It keeps its state but handles nothing, and messages wait.`,
    (f) => `${me(f)} was paused`,
  ),
  resume: words(
    (f) => `What does ${me(f)} do now?`,
    (f) => `${me(f)} runs again. It handles the waiting messages in order, and may find that much has changed.`,
    (f) => `${me(f)} was resumed`,
  ),
  expireTimer: words(
    (f) => `What happens to ${me(f)} now?`,
    (f) => `The timer of ${me(f)} was forced to run out.`,
    (f) => `The timer of ${me(f)} was forced to run out`,
  ),
  alignTimers: words(
    () => 'What if all time out at once?',
    (f) =>
      f.because === ''
        ? TOO_FEW
        : 'All election timers run out at this moment. Every candidate votes for itself, so hardly anybody gets a majority.',
    () => 'All election timers were forced to run out at once',
  ),
  spreadTimers: words(
    () => 'Who becomes a candidate now?',
    (f) =>
      f.because === ''
        ? TOO_FEW
        : `${me(f)} times out now. The others would follow ${f.count} ms apart, which is time enough to win.`,
    () => 'The election timers were forced to run out one by one',
  ),
  setClock: words(
    (f) => `How does the clock of ${me(f)} run now?`,
    (f) => `The clock of ${me(f)} runs at ${formatPercent(f.rate)} of real time now. Its timers follow its own clock.`,
    (f) => `The clock of ${me(f)} was changed`,
  ),
  setDisk: words(
    (f) => `How fast is the disk of ${me(f)} now?`,
    (f) => `Writes to the disk of ${me(f)} take ${range(f.latency)} now. ${me(f)} replies only after they are done.`,
    (f) => `The disk of ${me(f)} was changed`,
  ),
  partition: words(
    () => 'Who can reach whom?',
    (f) => `${parted(f)}. Only a side with a majority can elect a leader and commit.`,
    () => 'The network was partitioned',
  ),
  isolate: words(
    (f) => `Who can ${me(f)} reach?`,
    (f) => `${me(f)} is isolated. No other server can reach it, and it can reach none.`,
    (f) => `${me(f)} was isolated`,
  ),
  rejoin: words(
    (f) => `Who can ${me(f)} reach?`,
    (f) => `${me(f)} is back on the network.`,
    (f) => `${me(f)} rejoined the network`,
  ),
  cut: words(
    (f) => `Can ${me(f)} reach ${you(f)}?`,
    (f) => `The link ${way(f)} is cut. The other direction is a separate link.`,
    (f) => `The link ${way(f)} was cut`,
  ),
  repair: words(
    (f) => `Can ${me(f)} reach ${you(f)}?`,
    (f) => `The link ${way(f)} works again.`,
    (f) => `The link ${way(f)} was repaired`,
  ),
  heal: words(
    () => 'Who can reach whom?',
    () => 'The network is healed: every server reaches every other again.',
    () => 'The network was healed',
  ),
  hold: words(
    (f) => `What happens to messages ${way(f)}?`,
    (f) => `The link ${way(f)} is held. Messages wait at its end until it is released.`,
    (f) => `The link ${way(f)} was held`,
  ),
  release: words(
    (f) => `What happens to messages ${way(f)}?`,
    (f) => `The link ${way(f)} is released. The messages waiting there arrive now.`,
    (f) => `The link ${way(f)} was released`,
  ),
  setNetwork: words(
    () => 'How good is the network now?',
    (f) => `Messages between servers ${travel(f)}`,
    ({ quality: { latency, loss } }) => `Messages now take ${range(latency)}, and ${part(loss)} get lost`,
  ),
  setLink: words(
    (f) => `How good is the link ${way(f)} now?`,
    (f) => `Messages ${way(f)} ${travel(f)}`,
    (f) => `The link ${way(f)} was changed`,
  ),
  drop: words(
    () => 'What happened to the message?',
    () => 'A message was dropped. Raft copes: whatever matters is sent again.',
    () => 'A message was dropped',
  ),
  duplicate: words(
    () => 'What happened to the message?',
    () => 'A message was duplicated. Raft copes: a repeated message does no harm.',
    () => 'A message was duplicated',
  ),
  deliver: words(
    () => 'What happened to the message?',
    () => 'A message was delivered early.',
    () => 'A message was delivered early',
  ),
  clientRequest: words(
    (f) => `What does client ${f.client} want?`,
    (f) =>
      `Client ${f.client} sends ${f.command} to ${f.other === 0 ? 'the server that it believes is the leader' : you(f)}.`,
    (f) => `Client ${f.client} sends ${f.command}`,
  ),
  setClients: words(
    () => 'How often do clients ask?',
    (f) =>
      f.interval === 0
        ? 'Clients now send no requests by themselves.'
        : `Each client now sends a request about every ${formatDuration(f.interval)}, unless it still waits for a reply.`,
    () => 'The client load was changed',
  ),
  setTiming: words(
    () => 'How long do servers wait?',
    ({ timing: { electionMin: min, electionMax: max, heartbeat } }) =>
      `Election timeouts last ${range({ min, max })} now, and leaders send heartbeats every ${formatDuration(heartbeat)}. Timers already running are not affected.`,
    ({ timing: { electionMin: min, electionMax: max, heartbeat } }) =>
      `Timeouts now last ${range({ min, max })}, and heartbeats come every ${formatDuration(heartbeat)}`,
  ),
  setElectionTimeout: words(
    (f) => `How long does ${me(f)} wait?`,
    (f) => `The election timeout of ${me(f)} is ${range(f.latency)} now. Its timer starts anew.`,
    (f) => `${me(f)} got its own election timeout`,
  ),
  setElectionMin: words(
    (f) => `How long does ${me(f)} trust a silent leader?`,
    (f) => `After ${range(f.latency)} of silence, ${me(f)} now takes a leader or a majority to be gone.`,
    (f) => `${me(f)} got its own minimum timeout`,
  ),
  askVote: words(
    (f) => `May ${me(f)} ask for a vote again?`,
    (f) =>
      f.count === 0
        ? `${me(f)} is no candidate, so it asks nobody.`
        : `${me(f)} asks ${you(f)} once more, in the same term. A request that got no answer may be repeated.`,
    (f) => `${me(f)} asked for a vote again`,
  ),
  retryRequest: words(
    (f) => `What does client ${f.client} do without an answer?`,
    (f) =>
      f.count === 0
        ? `Client ${f.client} has nothing to ask again.`
        : `Client ${f.client} asks ${me(f)} again, with the same serial number, so nothing is executed twice.`,
    (f) => `Client ${f.client} asked again`,
  ),
  setOptions: words(
    () => 'Which rules hold now?',
    (f) => `${optionChangesSentence(f.changes)} All servers follow this at once.`,
    (f) => optionChangesSentence(f.changes).replace(/\.$/, ''),
  ),
  crashClient: words(
    (f) => `What does client ${f.client} remember?`,
    (f) => `Client ${f.client} crashed. Its open requests are saved, but no reply reaches it now.`,
    (f) => `Client ${f.client} crashed`,
  ),
  restartClient: words(
    (f) => `What does client ${f.client} do now?`,
    (f) =>
      f.count === 0
        ? `Client ${f.client} is back. It had no open requests.`
        : `Client ${f.client} is back and retries its open requests with the same serial numbers, so nothing is executed twice.`,
    (f) => `Client ${f.client} restarted`,
  ),
  addServer: words(
    (f) => `What can ${me(f)} do?`,
    (f) => `${me(f)} was started with an empty log. It is in no configuration until a leader adds it.`,
    (f) => `${me(f)} was added`,
  ),
  changeMembers: words(
    (f) => `Why does nothing change at ${me(f)}?`,
    (f) => `${me(f)} was asked to change the members. ${nothing(f)}`,
    (f) => `${me(f)} was asked to change the members`,
  ),
  transfer: words(
    (f) => `Why does ${me(f)} not hand over?`,
    (f) => `${me(f)} was asked to hand over to ${server(f.target)}. ${nothing(f)}`,
    (f) => `${me(f)} was asked to hand over to ${server(f.target)}`,
  ),
  compact: words(
    (f) => `Why does ${me(f)} take no snapshot?`,
    (f) =>
      f.because === 'down'
        ? `${me(f)} was asked for a snapshot but is not running.`
        : `${me(f)} was asked for a snapshot but has applied nothing since its last one.`,
    (f) => `${me(f)} was asked for a snapshot`,
  ),
  wipe: words(
    (f) => `What has ${me(f)} forgotten?`,
    (f) => `${me(f)} has lost its disk, with its term, vote, log and snapshot. Raft assumes that this never happens.`,
    (f) => `${me(f)} lost its disk: term, vote and log are gone`,
  ),
  decide: words(
    (f) => `Who decides for ${me(f)}?`,
    (f) => `Somebody has made the next decision of ${me(f)} in its place.`,
    (f) => `${me(f)} was told how to decide`,
  ),

  answersUnchecked: words(
    (f) => `How does ${me(f)} know that it still leads?`,
    (f) =>
      `It does not: the check is switched off in this run. ${me(f)} tells client ${f.client} the value of ${f.key} after entry ${f.index}, even if a newer leader has changed it since.`,
    (f) => `${me(f)} answered client ${f.client} without making sure that it leads`,
  ),
  dropsPreVote: words(
    (f) => `Why did ${me(f)} not answer ${you(f)}?`,
    (f) =>
      `${you(f)} is in term ${f.otherTerm}, ${me(f)} in term ${f.term}. In this run pre-vote requests from an older term get no reply, so ${you(f)} never learns of the newer one.`,
    (f) => `${me(f)} dropped the pre-vote request of ${you(f)}`,
  ),
  lastAnswer: words(
    (f) => `When did ${you(f)} last reply?`,
    (f) => `This is the last reply from ${you(f)} to reach ${me(f)}.`,
    (f) => `The last reply from ${you(f)} reached ${me(f)}`,
  ),
  lastHeard: words(
    (f) => `When did ${me(f)} last hear from ${you(f)}?`,
    (f) => `This is the last time ${me(f)} heard from ${you(f)} before its election timer ran out.`,
    (f) => `${me(f)} last heard from ${you(f)}`,
  ),
  slowWrite: words(
    (f) => `Why was ${me(f)} silent?`,
    (f) => `${me(f)} waited ${f.count} ms for its disk. Meanwhile it could send nothing, not even heartbeats.`,
    (f) => `${me(f)} began a disk write of ${f.count} ms and sent nothing meanwhile`,
  ),
  lose: words(
    (f) => `Why did the ${message(f)} of ${me(f)} not arrive?`,
    (f) => `The ${message(f)} from ${me(f)} to ${you(f)} was lost: ${REASONS[f.reason]}.`,
    (f) => `${capital(message(f))} from ${me(f)} to ${you(f)} ${LOST[f.reason]}`,
  ),
  wait: words(
    (f) => `Why is the ${message(f)} not handled?`,
    (f) =>
      `The ${message(f)} of ${me(f)} is at ${you(f)} but has to wait: ${you(f)} is busy with its disk, paused, or the link is held.`,
    (f) => `The ${message(f)} of ${me(f)} waits at ${you(f)}`,
  ),
  diskWrite: words(
    (f) => `What was ${me(f)} waiting for?`,
    (f) => `The term, vote and log of ${me(f)} are on disk now, so messages that depend on them can leave.`,
    (f) => `${me(f)} finished writing to disk`,
  ),
  clientAsks: words(
    (f) => `What does client ${f.client} want?`,
    (f) => `Client ${f.client} sends ${f.command} to ${you(f)}.`,
    (f) => `Client ${f.client} sent ${f.command}`,
  ),
  clientRetries: words(
    (f) => `Why does client ${f.client} ask again?`,
    (f) =>
      f.because === 'named'
        ? `Client ${f.client} got no reply in time and asks ${you(f)} again. It was told whom to ask, so it looks for no other server by itself: ${f.command} has to wait for ${you(f)}.`
        : `Client ${f.client} got no reply in time and sends ${f.command} to ${you(f)}. Its serial number keeps the command from being executed twice.`,
    (f) => `Client ${f.client} sent ${f.command} again`,
  ),
  clientGivesUp: words(
    (f) => `What happened to the request of client ${f.client}?`,
    (f) =>
      f.key === ''
        ? `Client ${f.client} gave up on ${f.command}. It cannot know whether the command takes effect.`
        : `Client ${f.client} gave up asking for ${f.key}. It has no answer, but a read changes nothing, so it can simply ask again.`,
    (f) => `Client ${f.client} gave up on ${f.command}`,
  ),
  clientDone: words(
    (f) => `What happened to the request of client ${f.client}?`,
    (f) => {
      // Recordings do not tell who answered.
      if (f.other === 0) return `Client ${f.client} has its reply to ${f.command}.`;
      if (f.key !== '') return `${you(f)} told client ${f.client} the value of ${f.key}.`;
      const done = `Client ${f.client} has its reply from ${you(f)}: ${f.command} is done`;
      if (f.broken !== '') return `${done}, but may be lost: this run breaks a rule.`;
      return `${done}${f.hasDecisions ? '' : ' and cannot be lost'}.${storedBy(f)}`;
    },
    (f) => `${f.command} is done for client ${f.client}`,
  ),
  clientRefused: words(
    (f) => `Why does ${f.command} change nothing?`,
    (f) =>
      `${f.command} only applies if the old value is the one it names. ${f.other === 0 ? 'The cluster' : you(f)} found another and changed nothing.`,
    (f) => `${f.command} changed nothing`,
  ),
  clientRedirected: words(
    (f) => `Where does client ${f.client} go?`,
    (f) =>
      f.leader === 0
        ? `${you(f)} does not lead and knows of no leader, so client ${f.client} tries another server.`
        : `${you(f)} does not lead, so client ${f.client} turns to ${server(f.leader)}.`,
    (f) => `Client ${f.client} turned to ${f.leader === 0 ? 'another server' : server(f.leader)}`,
  ),
  clientIgnores: words(
    () => 'Why does this reply change nothing?',
    (f) => `Client ${f.client} is no longer waiting for this reply.`,
    (f) => `Client ${f.client} ignored a reply`,
  ),
  quiet: words(
    () => 'What happened?',
    (f) => `${f.server === 0 ? capital('nothing changed') : `Nothing changed at ${me(f)}`}.`,
    () => 'Nothing changed',
  ),
};
