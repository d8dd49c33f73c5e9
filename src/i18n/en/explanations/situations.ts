/** The one sentence about what is on stage. */
import type { MessageSymbol } from '../../../engine/cluster-model';
import type { ElectionCause, SituationText, SituationTexts } from '../../situation-text-params';
import { commonPhrases } from '../core/common-phrases';
import { startupTexts } from '../core/startup-texts';
import { booleanOptionNames } from '../sandbox/option-names';

const { capital, list, number, server, servers, share } = commonPhrases;

const sizeOf = (members: number): string =>
  members === 1 ? 'One member is left.' : `A majority is now ${share(Math.floor(members / 2) + 1, members)}.`;

/** Votes and copies that were given before may still make a majority. */
const STALLED = 'A write sent now cannot commit, and no new election can be won.';

function lostMessage(symbol: MessageSymbol, from: string, to: string): SituationText {
  switch (symbol) {
    case 'heartbeat':
      return {
        says: `${from}’s heartbeat to ${to} was lost.`,
        more: `${to} starts an election only if no other comes in time.`,
      };
    case 'append':
      return {
        says: `${from}’s entries for ${to} were lost.`,
        more: `A leader sends them again until ${to} confirms them.`,
      };
    case 'snapshot':
      return {
        says: `${from}’s snapshot for ${to} was lost.`,
        more: `A leader sends it again until ${to} confirms it.`,
      };
    case 'vote':
    case 'prevote':
      return { says: `${from}’s vote request to ${to} was lost.`, more: `${from} needs a majority, not every vote.` };
    case 'granted':
    case 'pregranted':
      return { says: `${from}’s vote for ${to} was lost.`, more: `${to} counts only the votes that arrive.` };
    case 'denied':
    case 'predenied':
      return { says: `${from}’s “no” to ${to} was lost.`, more: 'No answer is no vote, either.' };
    case 'success':
    case 'rejected':
    case 'installed':
      return {
        says: `${from}’s answer to ${to} was lost.`,
        more: 'A leader asks again, with its next heartbeat at the latest.',
      };
    case 'handover':
      return {
        says: `${from}’s TimeoutNow to ${to} was lost.`,
        more: `Without it, ${to} does not start its election.`,
      };
    case 'readindex':
    case 'readable':
      return { says: `${from}’s message to ${to} about a read was lost.`, more: 'The client has to ask again.' };
  }
}

const are = (ids: readonly number[]): string => `${servers(ids)} ${ids.length === 1 ? 'is' : 'are'}`;

/** Names up to three servers, and only counts more, to keep the sentence short. */
const few = (ids: readonly number[]): string =>
  ids.length > 3 ? `${capital(number(ids.length))} servers are` : are(ids);

const CAUSES: Readonly<Record<ElectionCause, string>> = {
  split: 'After the split vote,',
  lostVotes: 'Votes got lost, so',
  lostHeartbeats: 'Heartbeats got lost, so',
  lateHeartbeats: 'Heartbeats came too late, so',
  cutLink: 'Cut off from the leader,',
};

const AWAY = { crashed: 'down', paused: 'paused', unreachable: 'out of reach' };

const WAYS_TO_READ = {
  log: 'The read went through the log, like a write.',
  confirmed: 'A majority had confirmed the leader first.',
  lease: 'The leader knew that it still leads.',
  unchecked: 'It asked nobody, so that could have been stale.',
};

const answer = (key: string, value: string | null): string =>
  value === null ? `that ${key} is empty` : `${key} = ${value}`;

export const situationTexts: SituationTexts = {
  leaderless: ({ fallen, isPaused }) => ({
    says:
      fallen === null
        ? startupTexts.app.quiet
        : `${server(fallen)} is ${isPaused ? 'paused' : 'down'}. Without its heartbeats, the timers on the rims run out.`,
  }),
  outdatedLeader: ({ leader, term }) => ({
    says: `${server(leader)} still wears its crown, but others have moved on to term ${term}.`,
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
    says: 'Messages are too slow: timers run out before an election can finish.',
    more: 'Raft stays safe, but needs timeouts well above the time that a message takes.',
    button: 'Speed them up',
  }),
  elected: ({ leader: { id, term }, isAfterTie }) => ({
    says: isAfterTie
      ? `Random timeouts broke the tie: ${server(id)} wins term ${term}.`
      : `${server(id)} wins term ${term}, and gets the crown.`,
  }),
  deposed: ({ server: id, term }) => ({ says: `${server(id)} hears of term ${term}, and gives up its crown.` }),
  heartbeats: ({ leader }) => ({
    says: `${server(leader)} leads. Its heartbeats travel as dots, and refill the others’ timers.`,
  }),
  stream: ({ leader }) => ({ says: `${server(leader)} leads, and copies each request to the others.` }),
  away: ({ servers: ids, how, leader }) => ({
    says: `${few(ids)} ${AWAY[how]}, but ${server(leader)} still has a majority.`,
  }),
  termClimbs: ({ servers: ids }) => ({
    says: `${few(ids)} cut off. Each election there fails, and raises the term.`,
    more: 'Without heartbeats a follower times out, and without a majority it cannot win.',
  }),
  returning: ({ server: id, term, leader }) => ({
    says: `${server(id)} is back with term ${term}, higher than that of ${server(leader)}, the leader.`,
    more: 'A leader that hears of a higher term must step down.',
  }),
  disrupted: ({ server: id, leader }) => ({
    says: `${server(id)} came back with a higher term. That deposed ${server(leader)}, a healthy leader.`,
    more: 'With PreVote, a server that is cut off does not raise its term.',
  }),
  back: ({ server: id }) => ({ says: `${server(id)} is back, with the term and the log from its disk.` }),
  healed: () => ({ says: 'The network is whole again.' }),
  snapshotTaken: ({ server: id, index }) => ({
    says: `${server(id)} has replaced its log up to entry ${index} with a snapshot.`,
    more: 'The snapshot keeps the values that those entries led to.',
  }),
  snapshotSent: ({ server: id, leader }) => ({
    says: `${server(leader)} has discarded entries that ${server(id)} lacks, so it sends its snapshot.`,
  }),
  catchingUp: ({ servers: ids, leader }) => ({
    says: `${few(ids)} back, but behind. ${server(leader)} sends what is missing.`,
  }),
  caughtUp: ({ servers: ids }) => ({
    says: `${servers(ids)} ${ids.length === 1 ? 'has' : 'have'} caught up with the leader’s log.`,
  }),
  matchTooHigh: ({ server: id, leader, index }) => ({
    says: `${server(leader)} believes that ${server(id)} still has entry ${index}, and never sends it again.`,
    more: `A matchIndex never goes down. ${server(id)} stays behind until the next election, or until it is removed and added anew.`,
  }),
  seeksLeader: ({ write }) => ({ says: `The client waits until a leader takes ${write ?? 'its read'}.` }),
  sending: ({ write, server: id }) => ({ says: `${write} goes to ${server(id)}.` }),
  copying: ({ write, server: id }) => ({ says: `${server(id)} takes ${write}, and sends out copies.` }),
  stuck: ({ write, server: id }) => ({
    says: `${write} stays dashed: ${server(id)} cannot reach a majority.`,
    more: 'A dashed entry is not committed, and a later leader may overwrite it.',
  }),
  committed: ({ write, server: id, isByRules }) => ({
    says: isByRules ? `A majority has ${write}, so it is committed.` : `${server(id)} has committed ${write}.`,
  }),
  unanswered: ({ write, server: id, isDown }) => ({
    says: `${write ?? 'The read'} got no answer: ${server(id)} ${isDown ? 'is down' : 'no longer leads'}.`,
    more: 'The client cannot know what became of it. If it asks again, its serial number keeps the write from being executed twice.',
    button: 'Send again',
  }),
  lateWrite: ({ write, after }) => ({
    says: `${write} was sent before ${after}, but arrived later. So it takes effect last.`,
    more: 'Both were open at once, so either order is correct. The log decides.',
  }),
  overwriting: ({ write, index, leader }) => ({
    says: `${write ?? `Entry ${index}`} was on a majority, but never committed. So ${server(leader)} may overwrite it.`,
    more: 'Copies commit an entry only in the term in which it was made.',
  }),
  reading: ({ server: id, isChecked }) => ({
    says: isChecked
      ? `${server(id)} answers the read only after a majority has replied.`
      : `The client reads from ${server(id)}.`,
  }),
  readWaits: ({ server: id }) => ({
    says: `The read waits: ${server(id)} cannot reach a majority, so its value may be old.`,
  }),
  read: ({ server: id, key, value, how }) => ({
    says: `${server(id)} answered ${answer(key, value)}. ${WAYS_TO_READ[how]}`,
  }),
  staleRead: ({ server: id, key, value, newer }) => ({
    says: `A stale read: ${server(id)} answered ${answer(key, value)}, but ${newer} was already committed.`,
    more: `${server(id)} answered from its own copy, without asking a majority.`,
  }),
  lostCommit: ({ write, index, leader }) => ({
    says: `${write ?? `Entry ${index}`} was committed, yet ${server(leader)} leads without it.`,
  }),
  sharedTerm: ({ servers: ids, term }) => ({
    says: `${servers(ids)} lead the same term, ${term}. That must never happen.`,
  }),
  twoLeaders: ({ leaders, able }) => ({
    says: `${capital(number(leaders.length))} leaders, ${servers(leaders.map(({ id }) => id))}. ${able === null ? 'None' : `Only ${server(able)}`} has a majority behind it.`,
    more: `${list(leaders.map(({ id, term }) => `${server(id)} leads term ${term}`))}. ${able === null ? 'None of them can' : `Only ${server(able)} can`} commit new writes.`,
  }),
  leaderCutOff: ({ leader }) => ({
    says: `${server(leader)} is cut off from a majority, but still wears its crown.`,
    more: 'It still believes that it leads, but cannot commit a write sent now.',
  }),
  tooFewUp: ({ down, all, isPaused }) => {
    const state = isPaused ? 'down or paused' : 'down';
    if (down === all) return { says: `Every server is ${state}. Only their disks remember.`, more: STALLED };
    const rest = all - down === 1 ? 'One alone is' : 'The rest are';
    return {
      says: `${capital(share(down, all))} ${down === 1 ? 'is' : 'are'} ${state}. ${rest} no majority.`,
      more: STALLED,
    };
  },
  noMajority: () => ({ says: 'Nobody reaches a majority.', more: STALLED }),
  removed: ({ server: id, deposed }) => ({
    says: `${server(id)} was removed, but does not know. ${deposed === undefined ? 'Its elections depose leaders' : `Its election has deposed ${server(deposed)}`}.`,
    more: `The cure is the rule “${booleanOptionNames.stickyLeader}”.`,
    button: `Turn on “${booleanOptionNames.stickyLeader}”`,
  }),
  deaf: ({ server: id, remedy }) => ({
    says: `${server(id)} hears nobody${remedy ? ', and its elections depose leaders. The cure is PreVote.' : '. It keeps asking for votes, in vain.'}`,
    button: 'Turn on PreVote',
  }),
  brokenLink: ({ from, to, isOneWay, unled }) => ({
    says: `The link ${isOneWay ? `from ${server(from)} to` : `between ${server(from)} and`} ${server(to)} is broken.${unled === null ? '' : ` ${server(unled)} gets no heartbeats.`}`,
    more: unled === null ? 'A leader needs a majority, not every link.' : `So ${server(unled)} times out.`,
  }),
  staleCandidate: ({ server: id, term, ahead, deposed }) => ({
    says: `${server(id)} ${deposed === undefined ? '' : `has deposed ${server(deposed)}, but `}cannot win term ${term}: its log is behind.`,
    more: `So ${servers(ahead)} ${ahead.length === 1 ? 'refuses' : 'refuse'} to vote for it.`,
  }),
  splitVote: ({ term, candidates }) => ({
    says: `A split vote: nobody gets a majority in term ${term}.`,
    more: `${servers(candidates)} are candidates at once. Random timeouts break the tie.`,
  }),
  lostWrite: ({ write, by, again }, isOwn) =>
    again === null
      ? {
          says: `${isOwn ? 'Your ' : ''}${write} is lost, never committed. The client has no answer, and cannot know.`,
          more: `${server(by)} overwrote it. To the client, that looks the same as a slow answer.`,
          button: 'Send again',
        }
      : { says: `${server(by)} overwrote ${write}. Sent again, it became entry ${again}.` },
  lostMessage: ({ symbol, from, to }) => lostMessage(symbol, server(from), server(to)),
  spare: ({ server: id }) => ({ says: `${server(id)} is no member yet. Only a leader can let it in.` }),
  joining: ({ server: id }) => ({ says: `${server(id)} is joining. It first catches up, and then gets a vote.` }),
  joined: ({ server: id, members }) => ({ says: `${server(id)} has joined. ${sizeOf(members)}` }),
  left: ({ server: id, members }) => ({ says: `${server(id)} has left. ${sizeOf(members)}` }),
};
