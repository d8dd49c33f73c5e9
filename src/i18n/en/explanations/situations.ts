/** The one sentence about what is on stage. */
import type { MessageSymbol } from '../../../engine/cluster-model';
import type { ElectionCause, SituationText, SituationTexts } from '../../situation-text-params';
import { commonPhrases } from '../core/common-phrases';
import { startupTexts } from '../core/startup-texts';
import { booleanOptionNames } from '../sandbox/option-names';

const { capital, list, number, server, servers, share } = commonPhrases;

const sizeOf = (members: number): string =>
  members === 1 ? 'Only one member is left.' : `A majority is now ${share(Math.floor(members / 2) + 1, members)}.`;

/** Votes and copies that were given before may still make a majority. */
const STALLED = 'New writes can’t commit, and no server can win a new election.';

function lostMessage(symbol: MessageSymbol, from: string, to: string): SituationText {
  switch (symbol) {
    case 'heartbeat':
      return {
        says: `${from}’s heartbeat to ${to} was lost.`,
        more: `${to} starts an election only if it times out before another one arrives.`,
      };
    case 'append':
      return {
        says: `${from}’s entries for ${to} were lost.`,
        more: `A leader keeps resending them until ${to} acknowledges them.`,
      };
    case 'snapshot':
      return {
        says: `${from}’s snapshot for ${to} was lost.`,
        more: `A leader keeps resending it until ${to} acknowledges it.`,
      };
    case 'vote':
    case 'prevote':
      return { says: `${from}’s vote request to ${to} was lost.`, more: `${from} needs a majority, not every vote.` };
    case 'granted':
    case 'pregranted':
      return { says: `${from}’s vote for ${to} was lost.`, more: `${to} counts only the votes that arrive.` };
    case 'denied':
    case 'predenied':
      return { says: `${from}’s “no” to ${to} was lost.`, more: 'A missing reply has the same effect as a no.' };
    case 'success':
    case 'rejected':
    case 'installed':
      return {
        says: `${from}’s reply to ${to} was lost.`,
        more: 'A leader tries again by its next heartbeat at the latest.',
      };
    case 'handover':
      return {
        says: `${from}’s TimeoutNow to ${to} was lost.`,
        more: `Without it, ${to} doesn’t know to start an election.`,
      };
    case 'readindex':
    case 'readable':
      return { says: `${from}’s message to ${to} about a read was lost.`, more: 'The client has to retry.' };
  }
}

const are = (ids: readonly number[]): string => `${servers(ids)} ${ids.length === 1 ? 'is' : 'are'}`;

/** Names up to three servers, and only counts more, to keep the sentence short. */
const few = (ids: readonly number[]): string =>
  ids.length > 3 ? `${capital(number(ids.length))} servers are` : are(ids);

const CAUSES: Readonly<Record<ElectionCause, string>> = {
  split: 'After the split vote,',
  lostVotes: 'Votes were lost, so',
  lostHeartbeats: 'Heartbeats were lost, so',
  lateHeartbeats: 'Heartbeats came too late, so',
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

export const situationTexts: SituationTexts = {
  leaderless: ({ fallen, isPaused }) => ({
    says:
      fallen === null
        ? startupTexts.app.quiet
        : `${server(fallen)} is ${isPaused ? 'paused' : 'down'}. Without its heartbeats, the followers will time out.`,
  }),
  outdatedLeader: ({ leader, term }) => ({
    says: `${server(leader)} still thinks it’s the leader, but others have moved on to term ${term}.`,
  }),
  election: ({ candidates, term, isPreVote, cause, deposed, fallen }) => {
    const isOne = candidates.length === 1;
    const who =
      candidates.length > (cause === null ? 3 : 2) ? `${number(candidates.length)} candidates` : servers(candidates);
    if (isPreVote)
      return { says: `${capital(who)} ${isOne ? 'asks whether it' : 'ask whether they'} could win an election.` };
    const asks = `${who} ${isOne ? 'asks' : 'ask'} for votes in term ${term}.`;
    if (fallen !== undefined) return { says: `${server(fallen)} is down. ${capital(asks)}` };
    if (deposed !== undefined) return { says: `${server(deposed)} has stepped down. ${capital(asks)}` };
    return { says: cause === null ? capital(asks) : `${CAUSES[cause]} ${asks}` };
  },
  tooSlow: () => ({
    says: 'Messages are so slow that servers time out before an election can finish.',
    more: 'Raft stays safe, but it can’t make progress unless timeouts are much longer than a round trip.',
    button: 'Reduce latency',
  }),
  elected: ({ leader: { id, term }, isAfterTie }) => ({
    says: isAfterTie
      ? `Random timeouts broke the tie, and ${server(id)} won term ${term}.`
      : `${server(id)} wins the election and becomes the leader in term ${term}.`,
  }),
  deposed: ({ server: id, term }) => ({ says: `${server(id)} learns about term ${term} and steps down.` }),
  heartbeats: ({ leader }) => ({
    says: `${server(leader)} is the leader. Its heartbeats (the dots) reset the followers’ timers.`,
  }),
  stream: ({ leader }) => ({ says: `${server(leader)} is the leader and replicates each request to the followers.` }),
  away: ({ servers: ids, how, leader }) => ({
    says: `${few(ids)} ${AWAY[how]}, but ${server(leader)} still has a majority.`,
  }),
  termClimbs: ({ servers: ids }) => ({
    says: `${few(ids)} cut off. Each failed election pushes the term higher.`,
    more: 'A follower that gets no heartbeats times out, but it can’t win without a majority.',
  }),
  returning: ({ server: id, term, leader }) => ({
    says: `${server(id)} is back in term ${term}, which puts it ahead of the leader, ${server(leader)}.`,
    more: 'A leader that sees a higher term must step down.',
  }),
  disrupted: ({ server: id, leader }) => ({
    says: `${server(id)} came back with a higher term and forced ${server(leader)}, a healthy leader, to step down.`,
    more: 'With PreVote, a server doesn’t increase its term while it’s cut off.',
  }),
  back: ({ server: id }) => ({ says: `${server(id)} is back and has reloaded its term and log from disk.` }),
  healed: () => ({ says: 'The network has healed.' }),
  snapshotTaken: ({ server: id, index }) => ({
    says: `${server(id)} has replaced its log up to entry ${index} with a snapshot.`,
    more: 'The snapshot stores the state that those entries produced.',
  }),
  snapshotSent: ({ server: id, leader }) => ({
    says: `${server(leader)} has discarded entries that ${server(id)} needs, so it sends its snapshot.`,
  }),
  catchingUp: ({ servers: ids, leader }) => ({
    says: `${few(ids)} back and catching up. ${server(leader)} sends the missing entries.`,
  }),
  caughtUp: ({ servers: ids }) => ({
    says: `${servers(ids)} ${ids.length === 1 ? 'has' : 'have'} caught up with the leader’s log.`,
  }),
  matchTooHigh: ({ server: id, leader, index }) => ({
    says: `${server(leader)} thinks ${server(id)} still has entry ${index}, so it never resends it.`,
    more: `matchIndex never decreases, so ${server(id)} stays behind until the next election or until it’s removed and added again.`,
  }),
  seeksLeader: ({ write }) => ({ says: `The client is waiting for a leader to accept ${write ?? 'its read'}.` }),
  sending: ({ write, server: id }) => ({ says: `The client sends ${write} to ${server(id)}.` }),
  copying: ({ write, server: id }) => ({ says: `${server(id)} appends ${write} and replicates it to the followers.` }),
  stuck: ({ write, server: id }) => ({
    says: `${write} stays uncommitted because ${server(id)} can’t reach a majority.`,
    more: 'Uncommitted entries have a dashed outline. A later leader may overwrite them.',
  }),
  committed: ({ write, server: id, isByRules }) => ({
    says: isByRules ? `A majority stores ${write}, so it’s committed.` : `${server(id)} has committed ${write}.`,
  }),
  unanswered: ({ write, server: id, isDown }) => ({
    says: `${write ?? 'The read'} got no reply because ${server(id)} ${isDown ? 'is down' : 'is no longer the leader'}.`,
    more: 'The client can’t tell what happened to its request. If it retries a write, the serial number keeps it from being applied twice.',
    button: 'Send again',
  }),
  lateWrite: ({ write, after }) => ({
    says: `${write} was sent before ${after} but arrived later, so it takes effect last.`,
    more: 'The writes were concurrent, so either order is correct. The log determines which comes first.',
  }),
  overwriting: ({ write, index, leader }) => ({
    says: `${write ?? `Entry ${index}`} reached a majority but was never committed, so ${server(leader)} can overwrite it.`,
    more: 'Counting replicas commits an entry only during the term in which it was created.',
  }),
  reading: ({ server: id, isChecked }) => ({
    says: isChecked
      ? `${server(id)} answers the read only after a majority has replied.`
      : `The client reads from ${server(id)}.`,
  }),
  readWaits: ({ server: id }) => ({
    says: `The read has to wait. ${server(id)} can’t reach a majority, so its value may be stale.`,
  }),
  read: ({ server: id, key, value, how }) => ({
    says: `${server(id)} answered ${answer(key, value)}. ${WAYS_TO_READ[how]}`,
  }),
  staleRead: ({ server: id, key, value, newer }) => ({
    says: `That’s a stale read. ${server(id)} answered ${answer(key, value)}, but ${newer} was already committed.`,
    more: `${server(id)} answered from its local copy without checking with a majority.`,
  }),
  lostCommit: ({ write, index, leader }) => ({
    says: `${write ?? `Entry ${index}`} was committed, but ${server(leader)} became the leader without it.`,
  }),
  sharedTerm: ({ servers: ids, term }) => ({
    says: `${servers(ids)} are leaders in the same term (${term}). That must never happen.`,
  }),
  twoLeaders: ({ leaders, able }) => ({
    says: `There are ${number(leaders.length)} leaders, ${servers(leaders.map(({ id }) => id))}. ${able === null ? 'No leader' : `Only ${server(able)}`} has a majority behind it.`,
    more: `${list(leaders.map(({ id, term }) => `${server(id)} is the leader in term ${term}`))}. ${able === null ? 'None of them can' : `Only ${server(able)} can`} commit new writes.`,
  }),
  leaderCutOff: ({ leader }) => ({
    says: `${server(leader)} can’t reach a majority, but it still thinks it’s the leader.`,
    more: 'It can still accept new writes, but it can’t commit them.',
  }),
  tooFewUp: ({ down, all, isPaused }) => {
    const state = isPaused ? 'down or paused' : 'down';
    if (down === all) return { says: `Every server is ${state}. Their data is still on disk.`, more: STALLED };
    const rest = all - down === 1 ? 'One server isn’t' : 'The rest aren’t';
    return {
      says: `${capital(share(down, all))} servers ${down === 1 ? 'is' : 'are'} ${state}. ${rest} a majority.`,
      more: STALLED,
    };
  },
  noMajority: () => ({ says: 'No server can reach a majority.', more: STALLED }),
  removed: ({ server: id, deposed }) => ({
    says: `${server(id)} doesn’t know it was removed. ${deposed === undefined ? 'Its elections keep disrupting the leader' : `Its election forced ${server(deposed)} to step down`}.`,
    more: `The “${booleanOptionNames.stickyLeader}” option prevents this.`,
    button: `Turn on “${booleanOptionNames.stickyLeader}”`,
  }),
  deaf: ({ server: id, remedy }) => ({
    says: `${server(id)} can’t receive messages${remedy ? ', and its elections disrupt the leader. PreVote fixes this.' : '. It keeps asking for votes but never hears back.'}`,
    button: 'Turn on PreVote',
  }),
  brokenLink: ({ from, to, isOneWay, unled }) => ({
    says: `The link ${isOneWay ? `from ${server(from)} to` : `between ${server(from)} and`} ${server(to)} is broken.${unled === null ? '' : ` ${server(unled)} gets no heartbeats.`}`,
    more: unled === null ? 'A leader only needs to reach a majority.' : `Without them, ${server(unled)} times out.`,
  }),
  staleCandidate: ({ server: id, term, ahead, deposed }) => ({
    says: `${server(id)} ${deposed === undefined ? '' : `forced ${server(deposed)} to step down but `}can’t win term ${term} because its log is behind.`,
    more: `${servers(ahead)} won’t vote for it.`,
  }),
  splitVote: ({ term, candidates }) => ({
    says: `The vote is split, so no candidate gets a majority in term ${term}.`,
    more: `${servers(candidates)} became candidates at about the same time. Random timeouts will break the tie.`,
  }),
  lostWrite: ({ write, by, again }, isOwn) =>
    again === null
      ? {
          says: `${isOwn ? 'Your write ' : ''}${write} was lost before it committed, but the client has no way to know.`,
          more: `${server(by)} overwrote it. To the client, that looks the same as a slow reply.`,
          button: 'Send again',
        }
      : { says: `${server(by)} overwrote ${write}. The client retried, and it became entry ${again}.` },
  lostMessage: ({ symbol, from, to }) => lostMessage(symbol, server(from), server(to)),
  spare: ({ server: id }) => ({ says: `${server(id)} isn’t a member yet. Only a leader can add it.` }),
  joining: ({ server: id }) => ({ says: `${server(id)} is joining. It has to catch up before it becomes a voter.` }),
  joined: ({ server: id, members }) => ({ says: `${server(id)} has joined. ${sizeOf(members)}` }),
  left: ({ server: id, members }) => ({ says: `${server(id)} has left. ${sizeOf(members)}` }),
};
