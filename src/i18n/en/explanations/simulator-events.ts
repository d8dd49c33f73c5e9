/** Explains events outside the protocol, such as those that come from the reader, the network, disks, or clients. */

import type { Setting, TransitionFacts } from '../../../engine/trace/explain/transition-fact-types';
import type { ExplanationTopicTexts, FactSentence } from '../../explanation-text-types';
import { formatDuration, formatPercent } from '../../format-numbers';
import { commonPhrases } from '../core/common-phrases';
import { optionChangesSentence } from './option-changes';

const { server, servers, capital, list } = commonPhrases;

export const explainEvent = (question: FactSentence, why: FactSentence, step: FactSentence): ExplanationTopicTexts => ({
  question,
  why,
  step,
});

/** Names a server, or the client if the ID is 0. */
const party = (id: number): string => (id === 0 ? 'the client' : server(id));
const me = (facts: TransitionFacts): string => party(facts.server);
const you = (facts: TransitionFacts): string => party(facts.other);
const message = (facts: TransitionFacts): string =>
  facts.heartbeat ? commonPhrases.heartbeat : commonPhrases.message[facts.message];
const way = (facts: TransitionFacts): string => `from ${me(facts)} to ${you(facts)}`;
const ways = (facts: TransitionFacts): string =>
  facts.isBothWays
    ? `between ${facts.site ? `${facts.site} and ${facts.otherSite}` : servers([facts.server, facts.other].sort())}`
    : way(facts);

const REASONS = {
  cut: 'the link is cut',
  loss: 'the network dropped it',
  dropped: 'it was dropped manually',
  crashed: 'the receiver has crashed',
};

const LOST = {
  cut: 'lost on a cut link',
  loss: 'lost in transit',
  dropped: 'dropped manually',
  crashed: 'lost because its receiver is down',
};

/** "S1 is cut off from S2 and S3", or a list of more than two sides. */
const parted = ({ groups }: TransitionFacts): string =>
  groups.length === 2
    ? `${servers(groups[0])} ${groups[0].length === 1 ? 'is' : 'are'} cut off from ${servers(groups[1])}`
    : `The network is split into ${groups.length} groups: ${groups.map((group) => servers(group)).join('; ')}`;

/** Which servers store a write that a client was told is done. Empty if that is unknown, as after a snapshot. */
const storedBy = ({ members, servers: all }: TransitionFacts): string => {
  if (members.length === 0) return '';
  return members.length === all ? ' Every server stores it.' : ` It’s stored on a majority (${servers(members)}).`;
};

/** Why a request to a server had no effect. */
const nothing = (f: TransitionFacts): string => {
  if (f.because === 'down') return 'It isn’t running, so nothing happens.';
  return f.because === 'notLeader'
    ? 'It isn’t the leader, so nothing happens.'
    : 'It’s the leader, but it can’t do that right now.';
};

const range = ({ min, max }: TransitionFacts['latency']): string =>
  min === max ? formatDuration(min) : `${formatDuration(min)} to ${formatDuration(max)}`;

const share = (millionths: number): string => (millionths === 0 ? 'no' : `${formatPercent(millionths)} of`);

/** One sentence about those of the settings that have changed. */
const changesOf = ({ unchanged }: TransitionFacts, clauses: { readonly [Name in Setting]?: string }): string =>
  capital(
    list(Object.entries(clauses).flatMap(([name, clause]) => (unchanged.includes(name as Setting) ? [] : clause))),
  );

const SHAPES = { uniform: 'a uniform distribution', triangular: 'a triangular distribution', tail: 'a long tail' };

/** @param near where the latency applies */
const linkChange = (f: TransitionFacts, where: string, near = where): string =>
  changesOf(f, {
    latency: `messages${near} now take ${range(f.quality.latency)}`,
    shape: `delays${where} now have ${SHAPES[f.quality.shape]}`,
    loss: `the network now loses ${share(f.quality.loss)} messages${where}`,
    duplication: `${share(f.quality.duplication)} messages${where} now arrive twice`,
  });

const networkChange = (f: TransitionFacts): string => linkChange(f, '', f.hasSites ? ' within a site' : '');

function timingChange(f: TransitionFacts): string {
  const { electionMin: min, electionMax: max, heartbeat } = f.timing;
  if (f.isEtcd) return `The cluster now uses etcd’s defaults, with timeouts of ${range({ min, max })}`;
  const timing = changesOf(f, {
    timeouts: `timeouts now last ${range({ min, max })}`,
    heartbeat: `heartbeats now come every ${formatDuration(heartbeat)}`,
  });
  return f.changes.length === 0 ? timing : `${timing}. ${optionChangesSentence(f.changes).replace(/\.$/, '')}`;
}

const TOO_FEW = 'Fewer than two election timers were running, so nothing changed.';

export const simulatorEventExplanations = {
  electionTimer: explainEvent(
    (f) => `Why did ${me(f)}’s timer run out?`,
    (f) => `${me(f)} didn’t hear from a leader for a full election timeout.`,
    (f) => (f.because === 'forced' ? `${me(f)} was forced to time out` : `${me(f)}’s election timer ran out`),
  ),
  crash: explainEvent(
    (f) => `What did ${me(f)} lose?`,
    (f) =>
      f.broken === ''
        ? `${me(f)} crashed. What it had written to disk is safe${f.hasDecisions ? '' : ', including its term, vote, and log'}. Everything else is gone.`
        : `${me(f)} crashed. Its term and log are on disk, but this run doesn’t persist votes, so it forgets that it voted for ${server(f.votedFor)} in term ${f.term}.`,
    (f) => `${me(f)} crashed${f.broken === '' ? '' : ' and lost its vote'}`,
  ),
  pause: explainEvent(
    (f) => `What does ${me(f)} do now?`,
    (f) => `${me(f)} is paused. It keeps its state but does nothing, so incoming messages queue up.`,
    (f) => `${me(f)} was paused`,
  ),
  resume: explainEvent(
    (f) => `What does ${me(f)} do now?`,
    (f) => `${me(f)} is running again. It handles the queued messages in order and may find that a lot has changed.`,
    (f) => `${me(f)} was resumed`,
  ),
  expireTimer: explainEvent(
    (f) => `What happens to ${me(f)} now?`,
    (f) => `${me(f)}’s timer was forced to run out.`,
    (f) => `${me(f)}’s timer was forced to run out`,
  ),
  alignTimers: explainEvent(
    () => 'What if every server times out at once?',
    (f) =>
      f.because === ''
        ? TOO_FEW
        : 'All the election timers run out together. Every candidate votes for itself, so it’s unlikely that any of them gets a majority.',
    () => 'All election timers were forced to run out at once',
  ),
  spreadTimers: explainEvent(
    () => 'Who becomes a candidate now?',
    (f) =>
      f.because === ''
        ? TOO_FEW
        : `${me(f)} times out now. The other timers are spaced ${f.count} ms apart, which gives it enough time to win.`,
    () => 'The election timers were forced to run out one by one',
  ),
  setClock: explainEvent(
    (f) => `How fast is ${me(f)}’s clock now?`,
    (f) => `${me(f)}’s clock now runs at ${formatPercent(f.rate)} of normal speed, and so do its timers.`,
    (f) => `${me(f)}’s clock was changed`,
  ),
  setDisk: explainEvent(
    (f) => `How fast is ${me(f)}’s disk now?`,
    (f) => `Disk writes on ${me(f)} now take ${range(f.latency)}. ${me(f)} replies only after a write finishes.`,
    (f) => (f.isOneOfSeveral ? 'The speed of several disks was changed' : `${me(f)}’s disk speed was changed`),
  ),
  partition: explainEvent(
    () => 'Which servers can reach each other?',
    (f) =>
      f.groups.length < 2
        ? 'The network is no longer partitioned.'
        : `${parted(f)}. Only a side with a majority can elect a leader and commit.`,
    (f) => (f.groups.length < 2 ? 'The partition ended' : 'The network was partitioned'),
  ),
  isolate: explainEvent(
    (f) => `Who can ${me(f)} reach?`,
    (f) => `${me(f)} is isolated, so it can’t exchange messages with any other server.`,
    (f) => `${me(f)} was isolated`,
  ),
  rejoin: explainEvent(
    (f) => `Who can ${me(f)} reach?`,
    (f) => `${me(f)} is back on the network.`,
    (f) => `${me(f)} rejoined the network`,
  ),
  cut: explainEvent(
    (f) => `Can ${me(f)} reach ${you(f)}?`,
    (f) => `The link ${way(f)} is cut. The other direction is a separate link.`,
    (f) => `The link ${way(f)} was cut`,
  ),
  repair: explainEvent(
    (f) => `Can ${me(f)} reach ${you(f)}?`,
    (f) => `The link ${ways(f)} works again.`,
    (f) => `The link ${ways(f)} was repaired`,
  ),
  heal: explainEvent(
    () => 'Which servers can reach each other?',
    () => 'The network has healed, and all the servers can reach each other again.',
    () => 'The network was healed',
  ),
  hold: explainEvent(
    (f) => `What happens to messages ${way(f)}?`,
    (f) => `The link ${way(f)} is held. Messages queue up until it’s released.`,
    (f) => `The link ${way(f)} was held`,
  ),
  release: explainEvent(
    (f) => `What happens to messages ${way(f)}?`,
    (f) => `The link ${way(f)} is released. The messages waiting there arrive now.`,
    (f) => `The link ${way(f)} was released`,
  ),
  setNetwork: explainEvent(
    () => 'What are the network conditions now?',
    (f) => `${networkChange(f)}.`,
    networkChange,
  ),
  setLink: explainEvent(
    (f) => `What are the conditions on the link ${ways(f)} now?`,
    (f) => `${linkChange(f, ` ${ways(f)}`)}.`,
    (f) => linkChange(f, ` ${ways(f)}`),
  ),
  resetLink: explainEvent(
    (f) => `What are the conditions on the link ${ways(f)} now?`,
    (f) => `The link ${ways(f)} is like the rest of the network again.`,
    (f) => `The link ${ways(f)} is back to normal`,
  ),
  setRoundTrip: explainEvent(
    ({ site, otherSite }) => `How far is ${site} from ${otherSite} now?`,
    ({ site, otherSite, latency }) => `A round trip between ${site} and ${otherSite} now takes ${range(latency)}.`,
    ({ site, otherSite, latency, isOneOfSeveral }) =>
      isOneOfSeveral
        ? 'The round trips between sites were changed'
        : `A round trip between ${site} and ${otherSite} now takes ${range(latency)}`,
  ),
  setClientTimeout: explainEvent(
    () => 'How long do clients wait?',
    (f) => `From now on, a client retries a new request after ${formatDuration(f.interval)} without a reply.`,
    () => 'The clients’ timeout was changed',
  ),
  resetTimeout: explainEvent(
    (f) => `How long does ${me(f)} wait?`,
    (f) => `${me(f)} now picks its election timeouts from the same range as the other servers.`,
    (f) => `${me(f)} uses the cluster’s timeouts again`,
  ),
  awaitHeartbeats: explainEvent(
    () => 'What happens when the timers start?',
    () => 'The timers are about to run. A follower far from the leader allows for the first heartbeat’s trip.',
    () => 'The timers are about to run',
  ),
  talk: explainEvent(
    (f) => `Who can hear ${me(f)}?`,
    (f) => `The timers are held, and ${f.other === 0 ? 'nobody' : `only ${you(f)}`} hears from ${me(f)}.`,
    (f) => `${me(f)} is directed by hand`,
  ),
  submit: explainEvent(
    (f) => `What does ${me(f)} do with the request?`,
    (f) => `${me(f)} gets ${f.command} while the timers are held, and sends nothing to the others yet.`,
    (f) => `${me(f)} gets ${f.command}`,
  ),
  letRun: explainEvent(
    () => 'What happens now?',
    () => 'The timers and the clients run again.',
    () => 'The timers and the clients run again',
  ),
  lead: explainEvent(
    (f) => `What does ${me(f)} do now?`,
    (f) =>
      f.count === 0
        ? `${me(f)} sends every follower what it’s missing.`
        : `${me(f)} appends a no-op, because it can commit older entries only along with one from its own term.`,
    (f) => (f.count === 0 ? `${me(f)} sends heartbeats again` : `${me(f)} appends its no-op`),
  ),
  drop: explainEvent(
    () => 'What happened to the message?',
    () => 'A message was dropped. Raft handles this by resending anything important.',
    () => 'A message was dropped',
  ),
  duplicate: explainEvent(
    () => 'What happened to the message?',
    () => 'A message was duplicated. In Raft, receiving the same message twice is harmless.',
    () => 'A message was duplicated',
  ),
  deliver: explainEvent(
    () => 'What happened to the message?',
    () => 'A message was delivered early.',
    () => 'A message was delivered early',
  ),
  clientRequest: explainEvent(
    (f) => `What does client ${f.client} want?`,
    (f) =>
      `Client ${f.client} sends ${f.command} to ${f.other === 0 ? 'the server that it believes is the leader' : you(f)}.`,
    (f) => `Client ${f.client} sends ${f.command}`,
  ),
  setClients: explainEvent(
    () => 'How often do clients send requests?',
    (f) =>
      f.interval === 0
        ? 'Clients no longer send requests automatically.'
        : `Each client now sends a request about every ${formatDuration(f.interval)}, unless it’s still waiting for a reply.`,
    () => 'The client load was changed',
  ),
  setTiming: explainEvent(
    () => 'How long do servers wait?',
    (f) => `${timingChange(f)}.`,
    timingChange,
  ),
  setElectionTimeout: explainEvent(
    (f) => `How long does ${me(f)} wait?`,
    (f) => `${me(f)}’s election timeout is now ${range(f.latency)}, and its timer has been reset.`,
    (f) => `${me(f)} got its own election timeout`,
  ),
  setElectionMin: explainEvent(
    (f) => `How long does ${me(f)} trust a silent leader?`,
    (f) =>
      `After ${range(f.latency)} of silence, ${me(f)} now assumes that it has lost contact with the leader or the majority.`,
    (f) => `${me(f)} got its own minimum timeout`,
  ),
  askVote: explainEvent(
    (f) => `Can ${me(f)} ask for a vote again?`,
    (f) =>
      f.count === 0
        ? `${me(f)} isn’t a candidate, so it doesn’t ask for votes.`
        : `${me(f)} asks ${you(f)} again in the same term. It’s safe to repeat a request that got no reply.`,
    (f) => `${me(f)} asked for a vote again`,
  ),
  retryRequest: explainEvent(
    (f) => `What does client ${f.client} do when it gets no reply?`,
    (f) =>
      f.count === 0
        ? `Client ${f.client} has nothing to retry.`
        : `Client ${f.client} resends its request to ${me(f)} with the same serial number, so nothing is executed twice.`,
    (f) => `Client ${f.client} retried`,
  ),
  setOptions: explainEvent(
    () => 'Which rules apply now?',
    (f) => `${optionChangesSentence(f.changes)} The change applies to every server immediately.`,
    (f) => optionChangesSentence(f.changes).replace(/\.$/, ''),
  ),
  crashClient: explainEvent(
    (f) => `What does client ${f.client} remember?`,
    (f) => `Client ${f.client} crashed. Its pending requests are saved, but it can’t receive replies.`,
    (f) => `Client ${f.client} crashed`,
  ),
  restartClient: explainEvent(
    (f) => `What does client ${f.client} do now?`,
    (f) =>
      f.count === 0
        ? `Client ${f.client} is back. It had no pending requests.`
        : `Client ${f.client} is back and retries its pending requests with the same serial numbers, so nothing is executed twice.`,
    (f) => `Client ${f.client} restarted`,
  ),
  addServer: explainEvent(
    (f) => `What can ${me(f)} do?`,
    (f) => `${me(f)} started with an empty log. It isn’t part of the configuration until a leader adds it.`,
    (f) => `${me(f)} was added`,
  ),
  changeMembers: explainEvent(
    (f) => `Why does nothing change at ${me(f)}?`,
    (f) => `${me(f)} was asked to change the configuration. ${nothing(f)}`,
    (f) => `${me(f)} was asked to change the configuration`,
  ),
  transfer: explainEvent(
    (f) => `Why doesn’t ${me(f)} transfer leadership?`,
    (f) => `${me(f)} was asked to transfer leadership to ${server(f.target)}. ${nothing(f)}`,
    (f) => `${me(f)} was asked to transfer leadership to ${server(f.target)}`,
  ),
  compact: explainEvent(
    (f) => `Why doesn’t ${me(f)} take a snapshot?`,
    (f) =>
      f.because === 'down'
        ? `${me(f)} was asked to take a snapshot but isn’t running.`
        : `${me(f)} was asked to take a snapshot but hasn’t applied anything since its last one.`,
    (f) => `${me(f)} was asked to take a snapshot`,
  ),
  wipe: explainEvent(
    (f) => `What has ${me(f)} forgotten?`,
    (f) =>
      `${me(f)} has lost its disk, including its term, vote, log, and snapshot. Raft assumes that this never happens.`,
    (f) => `${me(f)} lost its disk, along with its term, vote, and log`,
  ),
  decide: explainEvent(
    (f) => `Who decides for ${me(f)}?`,
    (f) => `Someone has overridden ${me(f)}’s next decision.`,
    (f) => `${me(f)}’s decision was overridden`,
  ),

  answersUnchecked: explainEvent(
    (f) => `How does ${me(f)} know that it’s still the leader?`,
    (f) =>
      `It doesn’t, because that check is turned off in this run. ${me(f)} tells client ${f.client} the value of ${f.key} as of entry ${f.index}, even if a newer leader has changed it since.`,
    (f) => `${me(f)} answered client ${f.client} without confirming its leadership`,
  ),
  dropsPreVote: explainEvent(
    (f) => `Why didn’t ${me(f)} reply to ${you(f)}?`,
    (f) =>
      `${you(f)} is in term ${f.otherTerm}, and ${me(f)} is in term ${f.term}. In this run, pre-vote requests from an older term get no reply, so ${you(f)} never learns about the newer term.`,
    (f) => `${me(f)} dropped ${you(f)}’s pre-vote request`,
  ),
  lastAnswer: explainEvent(
    (f) => `When did ${you(f)} last reply?`,
    (f) => `This is the last reply from ${you(f)} to reach ${me(f)}.`,
    (f) => `The last reply from ${you(f)} reached ${me(f)}`,
  ),
  lastHeard: explainEvent(
    (f) => `When did ${me(f)} last hear from ${you(f)}?`,
    (f) => `This is the last time ${me(f)} heard from ${you(f)} before its election timer ran out.`,
    (f) => `${me(f)} last heard from ${you(f)}`,
  ),
  slowWrite: explainEvent(
    (f) => `Why was ${me(f)} silent?`,
    (f) =>
      `${me(f)} waited ${f.count} ms for its disk. During that time, it couldn’t send anything, not even heartbeats.`,
    (f) => `${me(f)} went silent during a ${f.count} ms disk write`,
  ),
  lose: explainEvent(
    (f) => `Why didn’t ${me(f)}’s ${message(f)} arrive?`,
    (f) => `The ${message(f)} from ${me(f)} to ${you(f)} was lost because ${REASONS[f.reason]}.`,
    (f) => `${capital(message(f))} from ${me(f)} to ${you(f)} ${LOST[f.reason]}`,
  ),
  wait: explainEvent(
    (f) => `Why hasn’t the ${message(f)} been handled?`,
    (f) =>
      `The ${message(f)} from ${me(f)} is queued at ${you(f)}. Either ${you(f)} is paused or busy with its disk, or the link is held.`,
    (f) => `The ${message(f)} from ${me(f)} is queued at ${you(f)}`,
  ),
  diskWrite: explainEvent(
    (f) => `What was ${me(f)} waiting for?`,
    (f) => `${me(f)}’s term, vote, and log are now on disk, so it can send the messages that depend on them.`,
    (f) => `${me(f)} finished writing to disk`,
  ),
  clientAsks: explainEvent(
    (f) => `What does client ${f.client} want?`,
    (f) => `Client ${f.client} sends ${f.command} to ${you(f)}.`,
    (f) => `Client ${f.client} sent ${f.command}`,
  ),
  clientRetries: explainEvent(
    (f) => `Why does client ${f.client} retry?`,
    (f) =>
      f.because === 'named'
        ? `Client ${f.client} timed out and tries ${you(f)} again. It was told to use that server, so it doesn’t look for another one, and ${f.command} has to wait for ${you(f)}.`
        : `Client ${f.client} timed out and resends ${f.command} to ${you(f)}. Its serial number keeps the command from being executed twice.`,
    (f) => `Client ${f.client} sent ${f.command} again`,
  ),
  clientGivesUp: explainEvent(
    (f) => `What happened to client ${f.client}’s request?`,
    (f) =>
      f.key === ''
        ? `Client ${f.client} gave up on ${f.command}. It can’t tell whether the command will take effect.`
        : `Client ${f.client} gave up on reading ${f.key}. Reads don’t change anything, so it’s safe to try again.`,
    (f) => `Client ${f.client} gave up on ${f.command}`,
  ),
  clientDone: explainEvent(
    (f) => `What happened to client ${f.client}’s request?`,
    (f) => {
      // Recordings don't say which server replied.
      if (f.other === 0) return `Client ${f.client} got a reply to ${f.command}.`;
      if (f.key !== '') return `${you(f)} told client ${f.client} the value of ${f.key}.`;
      const done = `${you(f)} told client ${f.client} that ${f.command} succeeded`;
      if (f.broken !== '') return `${done}, but it could still be lost because this run breaks a rule.`;
      return `${done}${f.hasDecisions ? '' : ', and now it can’t be lost'}.${storedBy(f)}`;
    },
    (f) => `Client ${f.client}’s ${f.command} succeeded`,
  ),
  clientRefused: explainEvent(
    (f) => `Why does ${f.command} have no effect?`,
    (f) =>
      f.isIncrement
        ? `${f.command} adds 1 to the key’s value. That value isn’t a number that it can increment, so nothing changed.`
        : `${f.command} applies only if the key has the expected value. ${f.other === 0 ? 'The cluster' : you(f)} found a different value, so nothing changed.`,
    (f) => `${f.command} had no effect`,
  ),
  clientRedirected: explainEvent(
    (f) => `Where does client ${f.client} go?`,
    (f) =>
      f.leader === 0
        ? `${you(f)} isn’t the leader and doesn’t know who is, so client ${f.client} tries another server.`
        : `${you(f)} isn’t the leader, so it redirects client ${f.client} to ${server(f.leader)}.`,
    (f) => `Client ${f.client} switched to ${f.leader === 0 ? 'another server' : server(f.leader)}`,
  ),
  clientIgnores: explainEvent(
    () => 'Why does this reply have no effect?',
    (f) => `Client ${f.client} is no longer waiting for this reply.`,
    (f) => `Client ${f.client} ignored a reply`,
  ),
  quiet: explainEvent(
    () => 'What happened?',
    (f) => `${f.server === 0 ? capital('nothing changed') : `Nothing changed at ${me(f)}`}.`,
    () => 'Nothing changed',
  ),
};
