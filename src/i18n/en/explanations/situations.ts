/** What the reader has brought about. */
import type { MessageSymbol } from '../../../engine/cluster-model';
import type { SituationText, SituationTexts } from '../../situation-text-params';
import { commonPhrases } from '../core/common-phrases';
import { booleanOptionNames } from '../player/option-names';

const { capital, list, number, server, servers, share } = commonPhrases;

const sizeOf = (members: number): string =>
  members === 1
    ? 'One member is left.'
    : `There are ${number(members)} members now, and a majority is ${number(Math.floor(members / 2) + 1)}.`;

/** Votes and copies that were given before may still make a majority. */
const STALLED = 'a write sent now cannot commit, and no new election can be won.';

function lostMessage(symbol: MessageSymbol, from: string, to: string): SituationText {
  switch (symbol) {
    case 'heartbeat':
      return [`${from}’s heartbeat to ${to} was lost.`, `${to} starts an election only if no other comes in time.`];
    case 'append':
      return [`${from}’s entries for ${to} were lost.`, `A leader sends them again until ${to} confirms them.`];
    case 'snapshot':
      return [`${from}’s snapshot for ${to} was lost.`, `A leader sends it again until ${to} confirms it.`];
    case 'vote':
    case 'prevote':
      return [`${from}’s vote request to ${to} was lost.`, `${from} needs a majority, not every vote.`];
    case 'granted':
    case 'pregranted':
      return [`${from}’s vote for ${to} was lost.`, `${to} counts only the votes that arrive.`];
    case 'denied':
    case 'predenied':
      return [`${from}’s “no” to ${to} was lost.`, 'No answer is no vote, either.'];
    case 'success':
    case 'rejected':
    case 'installed':
      return [`${from}’s answer to ${to} was lost.`, 'A leader asks again, with its next heartbeat at the latest.'];
    case 'handover':
      return [`${from}’s TimeoutNow to ${to} was lost.`, `Without it, ${to} does not start its election.`];
    case 'readindex':
    case 'readable':
      return [`${from}’s message to ${to} about a read was lost.`, 'The client has to ask again.'];
  }
}

export const situationTexts: SituationTexts = {
  twoLeaders: ({ leaders, able }) => [
    `${capital(number(leaders.length))} leaders:`,
    `${list(leaders.map(({ id, term }) => `${server(id)} of term ${term}`))}. ${able === null ? 'None of them can' : `Only ${server(able)} can`} commit new writes.`,
  ],
  leaderCutOff: ({ leader }) => [
    `${server(leader)} is cut off from a majority.`,
    'It still believes that it leads, but cannot commit a write sent now.',
  ],
  tooFewUp: ({ down, all }) => [`${capital(share(down, all))} ${down === 1 ? 'is' : 'are'} down:`, STALLED],
  noMajority: () => ['Nobody reaches a majority:', STALLED],
  removed: ({ server: id }) => [
    `${server(id)} was removed, but does not know.`,
    `Its elections depose leader after leader. The cure is the rule “${booleanOptionNames.stickyLeader}”.`,
  ],
  deaf: ({ server: id, disrupts }) => [
    `${server(id)} is heard, but hears nobody.`,
    disrupts ? 'Its elections depose leader after leader. The cure is PreVote.' : 'It keeps asking for votes, in vain.',
  ],
  brokenLink: ({ from, to, isOneWay, unled }) => [
    `The link ${isOneWay ? `from ${server(from)} to` : `between ${server(from)} and`} ${server(to)} is broken.`,
    unled === null
      ? 'A leader needs a majority, not every link.'
      : `${server(unled)} gets no heartbeats, so it times out.`,
  ],
  staleCandidate: ({ server: id, term, ahead }) => [
    `${server(id)} cannot win term ${term}:`,
    `its log is behind, so ${servers(ahead)} ${ahead.length === 1 ? 'refuses' : 'refuse'} to vote for it.`,
  ],
  splitVote: ({ term, candidates, isOver, winner }) => [
    'A split vote:',
    isOver
      ? `${servers(candidates)} each fell short of a majority in term ${term}. ${winner === null ? 'Random timeouts break the tie.' : `${server(winner.id)} won term ${winner.term}.`}`
      : `${servers(candidates)} are candidates in term ${term}, and none can get a majority.`,
  ],
  lostWrite: ({ write, by, again }, isOwn) => [
    `${isOwn ? 'Your ' : ''}${write} ${again === null ? 'is' : 'was'} lost:`,
    `${server(by)} overwrote it. ${again === null ? 'It had never been committed.' : `The client sent it again, and it became entry ${again}.`}`,
  ],
  lostMessage: ({ symbol, from, to }) => lostMessage(symbol, server(from), server(to)),
  spare: ({ server: id }) => [`${server(id)} is no member yet.`, 'Only a leader can let it in.'],
  joining: ({ server: id }) => [`${server(id)} is joining.`, 'It first catches up with the log, and then gets a vote.'],
  joined: ({ server: id, members }) => [`${server(id)} has joined.`, sizeOf(members)],
  left: ({ server: id, members }) => [`${server(id)} has left.`, sizeOf(members)],
};
