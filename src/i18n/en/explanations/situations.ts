/** The one sentence about what is on stage. */
import type { MessageSymbol } from '../../../engine/cluster-model';
import type { ElectionCause, SituationTexts } from '../../situation-text-params';
import { commonPhrases } from '../core/common-phrases';
import { startupTexts } from '../core/startup-texts';
import { booleanOptionNames } from '../sandbox/option-names';

const { capital, list, number, server, servers, share } = commonPhrases;

const sizeOf = (members: number): string =>
  members === 1 ? 'Only one member is left.' : `A majority is now ${share(Math.floor(members / 2) + 1, members)}.`;

/** Votes and copies that were given before may still make a majority. */
const STALLED = 'New writes can’t commit, and no server can win a new election.';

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

function afterLostMessage(symbol: MessageSymbol, from: string, to: string): string {
  switch (symbol) {
    case 'heartbeat':
      return `${to} starts an election only if it times out before another one arrives.`;
    case 'append':
      return `A leader keeps resending them until ${to} acknowledges them.`;
    case 'snapshot':
      return `A leader keeps resending it until ${to} acknowledges it.`;
    case 'vote':
    case 'prevote':
      return `${from} needs a majority, not every vote.`;
    case 'granted':
    case 'pregranted':
      return `${to} counts only the votes that arrive.`;
    case 'denied':
    case 'predenied':
      return 'A missing reply has the same effect as a no.';
    case 'success':
    case 'rejected':
    case 'installed':
      return 'A leader tries again by its next heartbeat at the latest.';
    case 'handover':
      return `Without it, ${to} doesn’t know to start an election.`;
    case 'readindex':
    case 'readable':
      return 'The client has to retry.';
  }
}

const are = (ids: readonly number[]): string => `${servers(ids)} ${ids.length === 1 ? 'is' : 'are'}`;

/** Names up to three servers, and only counts more, to keep the sentence short. */
const few = (ids: readonly number[]): string =>
  ids.length > 3 ? `${capital(number(ids.length))} servers are` : are(ids);

const fewWrites = (writes: readonly string[]): string =>
  writes.length > 3 ? `${number(writes.length)} writes` : list(writes);

const CAUSES: Readonly<Record<ElectionCause, string>> = {
  split: 'After the split vote,',
  lostVotes: 'Votes were lost, so',
  lostHeartbeats: 'Heartbeats were lost, so',
  lateHeartbeats: 'No heartbeat arrived in time, so',
  cutLink: 'Cut off from the leader,',
};

const AWAY = { crashed: 'down', paused: 'paused', unreachable: 'unreachable' };

const WAYS_TO_READ = {
  log: 'The read went through the log, like a write.',
  confirmed: 'A majority confirmed the leader first.',
  lease: 'The leader knew it hadn’t been replaced.',
  unchecked: 'It didn’t check, so the value could be stale.',
};

const answer = (key: string, value: string | null): string =>
  value === null ? `that ${key} is empty` : `${key} = ${value}`;

/** Figures load only these. */
export const situationSentences: SituationTexts['sentences'] = {
  leaderless: ({ fallen, isPaused }) =>
    fallen === null
      ? startupTexts.app.quiet
      : `${server(fallen)} is ${isPaused ? 'paused' : 'down'}. Without its heartbeats, the followers will time out.`,
  outdatedLeader: ({ leader, term }) =>
    `${server(leader)} still thinks it’s the leader, but others have moved on to term ${term}.`,
  election: ({ candidates, term, isPreVote, cause, deposed, fallen }) => {
    const isOne = candidates.length === 1;
    const who =
      candidates.length > (cause === null ? 3 : 2) ? `${number(candidates.length)} candidates` : servers(candidates);
    if (isPreVote) return `${capital(who)} ${isOne ? 'asks whether it' : 'ask whether they'} could win an election.`;
    const asks = `${who} ${isOne ? 'asks' : 'ask'} for votes in term ${term}.`;
    if (fallen !== undefined) return `${server(fallen)} is down. ${capital(asks)}`;
    if (deposed !== undefined) return `${server(deposed)} has stepped down. ${capital(asks)}`;
    return cause === null ? capital(asks) : `${CAUSES[cause]} ${asks}`;
  },
  tooSlow: () => 'Messages take longer than the timeouts allow, so no election can finish.',
  elected: ({ leader: { id, term }, isAfterTie }) =>
    isAfterTie
      ? `Random timeouts broke the tie, and ${server(id)} won term ${term}.`
      : `${server(id)} wins the election and becomes the leader in term ${term}.`,
  deposed: ({ server: id, term }) => `${server(id)} learns about term ${term} and steps down.`,
  heartbeats: ({ leader }) => `${server(leader)} is the leader. Its heartbeats (the dots) reset the followers’ timers.`,
  stream: ({ leader }) => `${server(leader)} is the leader and replicates each request to the followers.`,
  away: ({ servers: ids, how, leader }) => `${few(ids)} ${AWAY[how]}, but ${server(leader)} still has a majority.`,
  termClimbs: ({ servers: ids }) => `${few(ids)} cut off. Each failed election pushes the term higher.`,
  returning: ({ server: id, term, leader }) =>
    `${server(id)} is back in term ${term}, which puts it ahead of the leader, ${server(leader)}.`,
  disrupted: ({ server: id, leader }) =>
    `${server(id)} came back with a higher term and forced ${server(leader)}, a healthy leader, to step down.`,
  back: ({ server: id }) => `${server(id)} is back and has reloaded its term and log from disk.`,
  healed: () => 'The network has healed.',
  snapshotTaken: ({ server: id, index }) => `${server(id)} has replaced its log up to entry ${index} with a snapshot.`,
  snapshotSent: ({ server: id, leader }) =>
    `${server(leader)} has discarded entries that ${server(id)} needs, so it sends its snapshot.`,
  catchingUp: ({ servers: ids, leader }) =>
    `${few(ids)} back and catching up. ${server(leader)} sends the missing entries.`,
  caughtUp: ({ servers: ids }) =>
    `${servers(ids)} ${ids.length === 1 ? 'has' : 'have'} caught up with the leader’s log.`,
  matchTooHigh: ({ server: id, leader, index }) =>
    `${server(leader)} thinks ${server(id)} still has entry ${index}, so it never resends it.`,
  seeksLeader: ({ write }) => `The client is waiting for a leader to accept ${write ?? 'its read'}.`,
  sending: ({ write, server: id }) => `The client sends ${write} to ${server(id)}.`,
  copying: ({ write, server: id }) => `${server(id)} appends ${write} and replicates it to the followers.`,
  stuck: ({ write, server: id }) => `${write} stays uncommitted because ${server(id)} can’t reach a majority.`,
  committed: ({ write, server: id, isByRules }) =>
    isByRules ? `A majority stores ${write}, so it’s committed.` : `${server(id)} has committed ${write}.`,
  unanswered: ({ write, server: id, isDown }) =>
    `${write ?? 'The read'} got no reply because ${server(id)} ${isDown ? 'is down' : 'is no longer the leader'}.`,
  lateWrite: ({ write, after }) => `${write} was sent before ${after} but arrived later, so it takes effect last.`,
  overwriting: ({ write, index, leader }) =>
    `${write ?? `Entry ${index}`} reached a majority but was never committed, so ${server(leader)} can overwrite it.`,
  reading: ({ server: id, isChecked }) =>
    isChecked
      ? `${server(id)} answers the read only after a majority has replied.`
      : `The client reads from ${server(id)}.`,
  readWaits: ({ server: id }) =>
    `The read has to wait. ${server(id)} can’t reach a majority, so its value may be stale.`,
  read: ({ server: id, key, value, how }) => `${server(id)} answered ${answer(key, value)}. ${WAYS_TO_READ[how]}`,
  staleRead: ({ server: id, key, value, newer }) =>
    `That’s a stale read. ${server(id)} answered ${answer(key, value)}, but ${newer} was already committed.`,
  lostCommit: ({ write, index, leader }) =>
    `${write ?? `Entry ${index}`} was committed, but ${server(leader)} became the leader without it.`,
  sharedTerm: ({ servers: ids, term }) =>
    `${servers(ids)} are leaders in the same term (${term}). That must never happen.`,
  twoLeaders: ({ leaders, able }) =>
    `There are ${number(leaders.length)} leaders, ${servers(leaders.map(({ id }) => id))}. ${able === null ? 'No leader' : `Only ${server(able)}`} has a majority behind it.`,
  leaderCutOff: ({ leader }) => `${server(leader)} can’t reach a majority, but it still thinks it’s the leader.`,
  tooFewUp: ({ down, all, isPaused }) => {
    const state = isPaused ? 'down or paused' : 'down';
    if (down === all) return `Every server is ${state}. Their data is still on disk.`;
    const rest = all - down === 1 ? 'One server isn’t' : 'The rest aren’t';
    return `${capital(share(down, all))} servers ${down === 1 ? 'is' : 'are'} ${state}. ${rest} a majority.`;
  },
  noMajority: () => 'No server can reach a majority.',
  removed: ({ server: id, deposed }) =>
    `${server(id)} doesn’t know it was removed. ${deposed === undefined ? 'Its elections keep disrupting the leader' : `Its election forced ${server(deposed)} to step down`}.`,
  deaf: ({ server: id, remedy }) =>
    `${server(id)} can’t receive messages${remedy ? ', so it starts elections it can’t win. PreVote fixes this.' : '. It keeps asking for votes but never hears back.'}`,
  brokenLink: ({ from, to, isOneWay, unled }) =>
    `The link ${isOneWay ? `from ${server(from)} to` : `between ${server(from)} and`} ${server(to)} is broken.${unled === null ? '' : ` ${server(unled)} gets no heartbeats.`}`,
  staleCandidate: ({ server: id, term, deposed }) =>
    `${server(id)} ${deposed === undefined ? '' : `forced ${server(deposed)} to step down but `}can’t win term ${term} because its log is behind.`,
  splitVote: ({ term }) => `The vote is split, so no candidate gets a majority in term ${term}.`,
  lostWrite: ({ writes, retried, by }, isOwn) => {
    if (retried.length > 0)
      return `${server(by)} overwrote ${fewWrites(writes)}, but the client got no reply and retried, so ${fewWrites(retried)} ${retried.length === 1 ? 'is' : 'are'} back.`;
    return writes.length === 1
      ? `${isOwn ? 'Your write ' : ''}${writes[0]} was lost before it committed, but the client has no way to know.`
      : `${server(by)} overwrote ${fewWrites(writes)} before they committed, but the client has no way to know.`;
  },
  lostMessage: ({ symbol, from, to }) => lostMessage(symbol, server(from), server(to)),
  spare: ({ server: id }) => `${server(id)} isn’t a member yet. Only a leader can add it.`,
  joining: ({ server: id }) => `${server(id)} is joining. It has to catch up before it becomes a voter.`,
  joined: ({ server: id, members }) => `${server(id)} has joined. ${sizeOf(members)}`,
  left: ({ server: id, members }) => `${server(id)} has left. ${sizeOf(members)}`,
};

const details: SituationTexts['details'] = {
  tooSlow: () => ({
    more: 'Raft stays safe, but it can’t make progress unless timeouts are much longer than a round trip.',
    button: 'Reduce latency',
  }),
  termClimbs: () => ({ more: 'A follower that gets no heartbeats times out, but it can’t win without a majority.' }),
  returning: () => ({ more: 'A leader that sees a higher term must step down.' }),
  disrupted: () => ({ more: 'With PreVote, a server doesn’t increase its term while it’s cut off.' }),
  snapshotTaken: () => ({ more: 'The snapshot stores the state that those entries produced.' }),
  matchTooHigh: ({ server: id }) => ({
    more: `matchIndex never decreases, so ${server(id)} stays behind until the next election or until it’s removed and added again.`,
  }),
  stuck: () => ({ more: 'Uncommitted entries have a dashed outline. A later leader may overwrite them.' }),
  unanswered: () => ({
    more: 'The client can’t tell what happened to its request. If it retries a write, the serial number keeps it from being applied twice.',
    button: 'Send again',
  }),
  lateWrite: () => ({
    more: 'The writes were concurrent, so either order is correct. The log determines which comes first.',
  }),
  overwriting: () => ({ more: 'Counting replicas commits an entry only during the term in which it was created.' }),
  staleRead: ({ server: id }) => ({
    more: `${server(id)} answered from its local copy without checking with a majority.`,
  }),
  twoLeaders: ({ leaders, able }) => ({
    more: `${list(leaders.map(({ id, term }) => `${server(id)} is the leader in term ${term}`))}. ${able === null ? 'None of them can' : `Only ${server(able)} can`} commit new writes.`,
  }),
  leaderCutOff: () => ({ more: 'It can still accept new writes, but it can’t commit them.' }),
  tooFewUp: () => ({ more: STALLED }),
  noMajority: () => ({ more: STALLED }),
  removed: () => ({
    more: `The “${booleanOptionNames.stickyLeader}” option prevents this.`,
    button: `Turn on “${booleanOptionNames.stickyLeader}”`,
  }),
  deaf: () => ({ button: 'Turn on PreVote' }),
  brokenLink: ({ unled }) => ({
    more: unled === null ? 'A leader only needs to reach a majority.' : `Without them, ${server(unled)} times out.`,
  }),
  staleCandidate: ({ ahead }) => ({ more: `${servers(ahead)} won’t vote for it.` }),
  splitVote: ({ candidates }) => ({
    more: `${servers(candidates)} became candidates at about the same time. Random timeouts will break the tie.`,
  }),
  lostWrite: ({ writes, retried, by }) => {
    if (retried.length > 0) return { more: 'The new leader appended the retry as a new entry in its own term.' };
    const more = 'To the client, that looks the same as a slow reply.';
    return writes.length === 1
      ? { more: `${server(by)} overwrote it. ${more}`, button: 'Send again' }
      : { more, button: `Send ${writes.at(-1)} again` };
  },
  lostMessage: ({ symbol, from, to }) => ({ more: afterLostMessage(symbol, server(from), server(to)) }),
};

export const situationTexts: SituationTexts = { sentences: situationSentences, details };
