/** The captions that sum up what's happening on the stage. */

import type { MessageSymbol } from '../../../engine/cluster-model';
import { formatDuration, formatMillisecondRange } from '../../format-numbers';
import type { CommitAcrossSites, SituationTexts, TroubleFacts } from '../../situation-text-params';
import { commonPhrases } from '../core/common-phrases';
import { startupTexts } from '../core/startup-texts';
import { booleanOptionNames } from '../sandbox/option-names';

const { capital, list, number, server, servers, share } = commonPhrases;

export const slowMessages = ({ roundTrip, timing, hasSites }: TroubleFacts['slowMessages']): string =>
  `Servers keep timing out. A round trip ${hasSites ? 'between sites takes up to' : 'takes about'} ${formatDuration(roundTrip)}, and timeouts are ${formatMillisecondRange(timing.electionMin, timing.electionMax)}.`;

export const sameTimeouts = ({ servers: ids, timeout }: TroubleFacts['sameTimeouts']): string =>
  `The vote keeps splitting, because ${ids.length > 3 ? `${number(ids.length)} servers` : servers(ids)} have the same timeout (${formatDuration(timeout)}).`;

const sizeOf = (members: number): string =>
  members === 1 ? 'Only one member is left.' : `A majority is now ${share(Math.floor(members / 2) + 1, members)}.`;

function lostMessage(symbol: MessageSymbol, from: string, to: string): string {
  switch (symbol) {
    case 'heartbeat':
      return `${from}’s heartbeat to ${to} was lost.`;
    case 'append':
      return `${from}’s entries for ${to} were lost.`;
    case 'snapshot':
      return `${from}’s snapshot for ${to} was lost.`;
    case 'vote':
    case 'prevote':
      return `${from}’s vote request to ${to} was lost.`;
    case 'granted':
    case 'pregranted':
      return `${from}’s vote for ${to} was lost.`;
    case 'denied':
    case 'predenied':
      return `${from}’s “no” to ${to} was lost.`;
    case 'success':
    case 'rejected':
    case 'installed':
      return `${from}’s reply to ${to} was lost.`;
    case 'handover':
      return `${from}’s TimeoutNow to ${to} was lost.`;
    case 'readindex':
    case 'readable':
      return `${from}’s message to ${to} about a read was lost.`;
  }
}

/** A subject and its verb. To keep the sentence short, more than three servers are counted instead of named. */
const few = (ids: readonly number[], one = 'is', several = 'are', site?: string): string =>
  site
    ? `${site} ${one}`
    : `${ids.length > 3 ? `${capital(number(ids.length))} servers` : servers(ids)} ${ids.length === 1 ? one : several}`;

export const fewWrites = (writes: readonly string[]): string =>
  writes.length > 3 ? `${number(writes.length)} writes` : list(writes);

const STATUS = { up: 'isn’t the leader', crashed: 'is down', paused: 'is paused' };

const AWAY = { crashed: 'down', paused: 'paused', unreachable: 'unreachable' };

const WAYS_TO_READ = {
  log: 'The read went through the log, like a write.',
  confirmed: 'A majority confirmed the leader first.',
  lease: 'It relied on its lease instead of checking.',
  unchecked: 'It didn’t check, so the value could be stale.',
};

const answer = (key: string, value: string | null): string =>
  value === null ? `that ${key} is empty` : `${key} = ${value}`;

const unavailable = (length: number): string => `unavailable for ${formatDuration(length)}`;

/** The sentences are exported separately, because figures load only these. */
export const situationSentences: SituationTexts['sentences'] = {
  leaderless: ({ fallen, isPaused, hadLeader, site }) => {
    if (fallen === null) return hadLeader ? 'There’s no leader right now.' : startupTexts.app.quiet;
    if (site) return `${site} is down, and the leader, ${server(fallen)}, was there. The followers will time out.`;
    return `${server(fallen)} is ${isPaused ? 'paused' : 'down'}. Without its heartbeats, the followers will time out.`;
  },
  outdatedLeader: ({ leader, term }) =>
    `${server(leader)} still thinks it’s the leader, but term ${term} has already begun.`,
  preVote: ({ candidates: ids }) => `${few(ids, 'asks whether it', 'ask whether they')} could win an election.`,
  election: ({ candidates, term, isAfterTie, deposed }) => {
    const asks = `${few(candidates, 'asks', 'ask')} for votes in term ${term}.`;
    if (deposed !== undefined) return `${server(deposed)} has stepped down. ${asks}`;
    return isAfterTie ? `Term ${term - 1} ended in a split vote. ${asks}` : asks;
  },
  awaitingVotes: ({ candidates, term }) => `${few(candidates)} still short of a majority in term ${term}.`,
  elected: ({ leader: { id, term }, isAfterTie }) =>
    isAfterTie
      ? `After the split vote, ${server(id)} wins term ${term} and becomes the leader.`
      : `${server(id)} wins the election and becomes the leader in term ${term}.`,
  recovered: ({ leader, isNew, isAfterTie, length, withTransfer }) =>
    `${isAfterTie ? 'After a split vote, ' : ''}${server(leader)} ${isNew ? 'is the new leader' : 'has a majority again'}. The cluster was ${unavailable(length)}${withTransfer ? `, or ${formatDuration(withTransfer)} counting the transfer` : ''}.`,
  deposed: ({ server: id, term }) => `${server(id)} learns about term ${term} and steps down.`,
  heartbeats: ({ leader }) => `${server(leader)} is the leader. Its heartbeats (the dots) reset the followers’ timers.`,
  alone: ({ leader }) => `${server(leader)} is the leader and the only voter.`,
  stream: ({ leader }) => `${server(leader)} is the leader and replicates each write to the followers.`,
  away: ({ servers: ids, how, leader, site }) =>
    `${few(ids, 'is', 'are', site)} ${AWAY[how]}, but ${server(leader)} still has a majority.`,
  termClimbs: ({ servers: ids }) => `${few(ids)} cut off. Each failed election pushes the term higher.`,
  termStays: ({ servers: ids }) => `${few(ids)} cut off, but PreVote keeps the term from rising.`,
  ignored: ({ servers: ids, leader }) =>
    `${few(ids, 'was', 'were')} removed. With “${booleanOptionNames.stickyLeader}” on, ${server(leader)} ignores ${ids.length === 1 ? 'its' : 'their'} vote requests.`,
  returning: ({ server: id, term, leader }) =>
    `${server(id)} is back in term ${term}, which puts it ahead of the leader, ${server(leader)}.`,
  disrupted: ({ server: id, leader }) =>
    `${server(id)} came back with a higher term and forced the leader, ${server(leader)}, to step down.`,
  stopped: ({ server: id, isPaused, site }) =>
    site ? `${site} is down.` : `${server(id)} ${isPaused ? 'is paused' : 'has crashed'}.`,
  unsaved: ({ server: id, write, count, site }) =>
    `${site ? `${site} is down. ` : ''}${server(id)} crashed before ${count > 1 ? `${number(count)} entries` : (write ?? 'its last entry')} reached its disk, so it lost ${count > 1 ? 'them' : 'that entry'}.`,
  back: ({ servers: ids, site }) => `${few(ids, 'has', 'have', site)} restarted with only what was saved on disk.`,
  cutOff: ({ servers: ids, sides, site }) =>
    sides > 2 && !site
      ? `The network is partitioned into ${number(sides)} groups.`
      : `${few(ids, 'is', 'are', site)} cut off from the rest.`,
  healed: () => 'The network has healed.',
  snapshotSent: ({ server: id, leader }) =>
    `${server(leader)} had discarded entries that ${server(id)} was missing, so it sent its snapshot.`,
  catchingUp: ({ servers: ids, leader }) => `${few(ids)} behind and catching up with ${server(leader)}’s log.`,
  caughtUp: ({ servers: ids, index }) =>
    `${few(ids, 'has', 'have')} received the missing entries, up to entry ${index}.`,
  matchTooHigh: ({ server: id, leader, index }) =>
    `${server(leader)} thinks ${server(id)} still has entry ${index}, so it never resends it.`,
  sending: ({ write, server: id }) => `The client sends ${write} to ${server(id)}.`,
  copying: ({ write, server: id }) => `${server(id)} appends ${write} and replicates it to the followers.`,
  stuck: ({ write, server: id }) => `${write} stays uncommitted because ${server(id)} can’t reach a majority.`,
  committed: ({ write, server: id, isByRules, took, by, waited, slowDisks, isQueued, sites }) => {
    if (!isByRules) return `${server(id)} has committed ${write}.`;
    if (took === undefined) return `A majority stores ${write}, so it’s committed.`;
    const timed = `${waited ? 'A retry of ' : ''}${write} committed in ${formatDuration(took)}`;
    const total = waited ? ` By then, the client had waited ${formatDuration(waited)}.` : '';
    if (slowDisks)
      return `${timed}, held up by the slow disk${slowDisks.length > 1 ? 's' : ''} on ${servers(slowDisks)}.${total}`;
    if (isQueued && by) return `${timed}, after waiting behind an earlier request to ${server(by)}.${total}`;
    if (sites && !waited) return `${timed}. ${acrossSites(id, sites)}`;
    return `${timed}${by && !waited ? `, when ${server(by)}’s acknowledgment made a majority` : ''}.${total}`;
  },
  unanswered: ({ write, server: id, status, isCommitted, metTransfer }) =>
    isCommitted && write !== null
      ? `${write} is committed, but the client hasn’t gotten a reply, so it’s still waiting.`
      : metTransfer
        ? `${server(id)} rejected ${write ?? 'the read'} because it was transferring leadership.`
        : `The client is still waiting on ${write ?? 'its read'}. It last tried ${server(id)}, which ${STATUS[status]}.`,
  lateWrite: ({ write, after }) =>
    `${write} was sent before ${after} but reached the log later, so it took effect later.`,
  overwriting: ({ write, index, leader }) =>
    `${write ?? `Entry ${index}`} reached a majority but was never committed, so ${server(leader)} can overwrite it.`,
  heldBack: ({ write, index, term, leader, copies, all }) =>
    `${write ?? `Entry ${index}`} is on ${copies === all ? 'every server' : `${share(copies, all)} servers`} but isn’t committed. ${server(leader.id)} only counts entries from its own term, not term ${term}.`,
  reading: ({ server: id, isChecked }) =>
    isChecked
      ? `${server(id)} answers the read only after a majority has replied.`
      : `The client reads from ${server(id)}.`,
  readWaits: ({ server: id }) => `${server(id)} can’t reach a majority, so it can’t answer the read.`,
  read: ({ server: id, key, value, how }) => `${server(id)} answered ${answer(key, value)}. ${WAYS_TO_READ[how]}`,
  staleRead: ({ server: id, key, value, newer }) =>
    `That’s a stale read. ${server(id)} answered ${answer(key, value)}, but ${key} = ${newer} was already committed.`,
  lostCommit: ({ write, index, leader }) =>
    `Entry ${index}${write === null ? '' : ` (${write})`} was committed, but the leader, ${server(leader)}, doesn’t have it.`,
  sharedTerm: ({ servers: ids, term }) =>
    `${servers(ids)} are leaders in the same term (${term}). That must never happen.`,
  twoLeaders: ({ leaders, able }) =>
    `There are ${number(leaders.length)} leaders, ${servers(leaders.map(({ id }) => id))}.${able === 'several' ? '' : ` ${able === null ? 'No leader' : `Only ${server(able)}`} has a majority behind it.`}`,
  leaderCutOff: ({ leader, site }) =>
    `${site ? `${site} is cut off. ` : ''}${server(leader)} can’t reach a majority, but it still thinks it’s the leader.`,
  tooFewUp: ({ down, all, isPaused }) => {
    const state = isPaused ? 'down or paused' : 'down';
    if (down === all) return `Every server is ${state}.`;
    const up = all - down;
    return `${capital(share(up, all))} servers ${up === 1 ? 'is' : 'are'} ${isPaused ? 'running' : 'up'}, and a majority is ${number(Math.floor(all / 2) + 1)}.`;
  },
  noMajority: () => 'No server can reach a majority.',
  removed: ({ server: id, hasEntry, deposed }) =>
    `${server(id)} doesn’t know ${hasEntry ? 'that its removal is committed' : 'it was removed'}, so it starts elections.${deposed === undefined ? '' : ` It forced ${server(deposed)} to step down.`}`,
  deaf: ({ server: id }) => `${server(id)} can’t hear the other servers, so it asks for votes that it will never get.`,
  brokenLink: ({ from, to, isOneWay, unled, sites }) => {
    const [one, other] = sites ?? [server(from), server(to)];
    return `The link ${isOneWay ? `from ${one} to` : `between ${one} and`} ${other} is broken.${unled === null ? '' : ` ${server(unled)} gets no heartbeats.`}`;
  },
  staleCandidate: ({ server: id, term, deposed }) =>
    `${deposed === undefined ? '' : `${server(deposed)} has stepped down, but `}${server(id)} can’t win term ${term} because its log is behind.`,
  staleTerm: ({ server: id, term, voted, passed }) => {
    const why = passed.length === 0 ? 'voted in it' : voted.length === 0 ? 'moved past it' : 'voted or moved on';
    return `${server(id)}’s term was out of date, so it can’t win term ${term}. ${few([...voted, ...passed].sort(), 'has', 'have')} already ${why}.`;
  },
  splitVote: ({ term }) => `The vote is split, so no candidate has a majority in term ${term}.`,
  lostWrite: ({ writes, retried, by, isMinority }, isOwn) => {
    if (retried.length > 0)
      return `${server(by)} overwrote ${fewWrites(writes)}, but the client retried, so ${fewWrites(retried)} ${retried.length === 1 ? 'is' : 'are'} back.`;
    const never = isMinority ? 'never reached a majority' : 'never committed';
    return writes.length === 1
      ? `${isOwn ? 'Your write ' : ''}${writes[0]} was lost. It ${never}, and ${server(by)} overwrote it.`
      : `${writes.length > 3 ? capital(fewWrites(writes)) : list(writes)} were lost. They ${never}, and ${server(by)} overwrote them.`;
  },
  lostMessage: ({ symbol, from, to }) => lostMessage(symbol, server(from), server(to)),
  spare: ({ server: id }) => `${server(id)} isn’t a member yet. Only a leader can add it.`,
  joining: ({ server: id }) => `${server(id)} is joining. It has to catch up before it becomes a voter.`,
  stalledJoin: ({ server: id, how }) =>
    `${server(id)} can’t catch up while it’s ${AWAY[how]}. Other membership changes wait until it’s back or removed.`,
  canceledJoin: ({ leader, servers: ids }) =>
    `${server(leader)} canceled the change before appending it, so ${ids.length > 2 ? 'the new servers' : servers(ids)} won’t join.`,
  changeDropped: ({ server: id, leader, isRemoved, outlook }) => {
    const name = server(id);
    if (outlook === 'stillAhead')
      return `PreVote stops ${name}’s term from rising but can’t lower it, so you may have to add ${name} twice.`;
    const dropped = `higher term forced ${server(leader)} to step down, so ${name} wasn’t added.`;
    if (outlook === 'ready') return `${name}’s ${dropped} Try again now that the cluster’s term has caught up.`;
    return isRemoved ? `${name} kept timing out after its removal. Its ${dropped}` : `${name}’s ${dropped}`;
  },
  changing: ({ leader, phase }) =>
    ({
      single: `${server(leader)} replicates the new configuration. Only one server changes, so it needs no joint entry.`,
      joint: `${server(leader)} replicates the joint entry, which needs majorities of both the old and new configurations.`,
      afterJoint: `Both majorities accepted the joint entry, so ${server(leader)} replicates the new configuration.`,
    })[phase],
  changed: ({ members, resigned }) =>
    `Both majorities agreed, and the change is complete. ${resigned === null ? sizeOf(members) : `It removed ${server(resigned)}, which stepped down.`}`,
  joined: ({ server: id, members }) => `${server(id)} has joined. ${sizeOf(members)}`,
  left: ({ server: id, members }) => `${server(id)} has left. ${sizeOf(members)}`,
};

const details: SituationTexts['details'] = {
  recovered: ({ length }) => ({ link: unavailable(length) }),
  unanswered: () => ({ button: 'Send again' }),
  lostWrite: ({ writes }) => ({ button: writes.length === 1 ? 'Send again' : `Send ${writes.at(-1)} again` }),
  removed: () => ({ button: `Replay with ${booleanOptionNames.stickyLeader}` }),
  changeDropped: () => ({ button: 'Turn on PreVote' }),
  deaf: () => ({ button: 'Replay with PreVote' }),
  disrupted: () => ({ button: 'Replay with PreVote' }),
};

export const situationTexts: SituationTexts = { sentences: situationSentences, details };

function acrossSites(
  leader: number,
  { home, last, majority, outside, isNearest, lost, areLostDown }: CommitAcrossSites,
): string {
  if (last === home)
    return outside === 0
      ? `${home} has a majority by itself.`
      : `The acknowledgment that made a majority came from within ${home}.`;
  const copy = `${['second', 'third', 'fourth', 'fifth'][majority - 2] ?? 'last'} copy had to come from ${last}.`;
  if (lost.length > 0) return `With ${list(lost)} ${areLostDown ? 'down' : 'out of reach'}, the ${copy}`;
  const needs = `${server(leader)} needs ${outside === 1 ? 'one copy' : `${commonPhrases.number(outside)} copies`} outside ${home}`;
  return isNearest ? `${needs}, and ${last} is nearest.` : `${needs}, and the ${copy}`;
}
