/** Events in recordings of another Raft, where the changes are known but not the rules behind them. */

import type { TransitionFacts } from '../../../engine/trace/explain/transition-fact-types';
import { commonPhrases } from '../core/common-phrases';
import { explainEvent } from './simulator-events';

const { server, servers } = commonPhrases;

const me = (facts: TransitionFacts): string => server(facts.server);
const entries = ({ from, index }: TransitionFacts): string =>
  from === index ? `entry ${index}` : `entries ${from} to ${index}`;
const message = (f: TransitionFacts): string =>
  f.heartbeat ? commonPhrases.heartbeat : commonPhrases.message[f.message];

export const recordedEventExplanations = {
  sawLeader: explainEvent(
    (f) => `How did ${me(f)} become leader?`,
    (f) =>
      f.members.length === 0
        ? `${me(f)} became the leader in term ${f.term}.`
        : `${me(f)} became the leader in term ${f.term} with ${f.members.length === 1 ? 'a vote' : 'votes'} from ${servers(f.members)}.`,
    (f) => `${me(f)} became the leader in term ${f.term}`,
  ),
  sawCandidate: explainEvent(
    (f) => `What is ${me(f)} doing?`,
    (f) => `${me(f)} starts an election in term ${f.term}.`,
    (f) => `${me(f)} started an election in term ${f.term}`,
  ),
  sawPreCandidate: explainEvent(
    (f) => `What is ${me(f)} doing?`,
    (f) => `${me(f)} asks whether it would win term ${f.term + 1}.`,
    (f) => `${me(f)} asked for pre-votes`,
  ),
  sawStepDown: explainEvent(
    (f) => `Is ${me(f)} still the leader?`,
    (f) => `${me(f)} is no longer the leader. It’s now in term ${f.term}.`,
    (f) => `${me(f)} stepped down`,
  ),
  sawTruncate: explainEvent(
    (f) => `What happened to ${me(f)}’s log?`,
    (f) => `${me(f)} deleted ${f.count === 1 ? `entry ${f.from}` : `${f.count} entries, starting at index ${f.from}`}.`,
    (f) => `${me(f)} truncated its log starting at entry ${f.from}`,
  ),
  sawCommit: explainEvent(
    (f) => `Which entries does ${me(f)} know are committed?`,
    (f) => `${me(f)} knows that ${entries(f)} ${f.from === f.index ? 'is' : 'are'} committed.`,
    (f) => `${me(f)} learned that ${entries(f)} ${f.from === f.index ? 'is' : 'are'} committed`,
  ),
  sawVote: explainEvent(
    (f) => `Who does ${me(f)} vote for?`,
    (f) => `${me(f)} votes for ${server(f.votedFor)} in term ${f.term}.`,
    (f) => `${me(f)} voted for ${server(f.votedFor)} in term ${f.term}`,
  ),
  sawAppend: explainEvent(
    (f) => `What is new in ${me(f)}’s log?`,
    (f) => `By now, ${me(f)} has ${entries(f)}.`,
    (f) => `${me(f)} appended ${entries(f)}`,
  ),
  sawTerm: explainEvent(
    (f) => `Which term is ${me(f)} in?`,
    (f) => `${me(f)} went from term ${f.oldTerm} to term ${f.term}.`,
    (f) => `${me(f)} moved to term ${f.term}`,
  ),
  sawSnapshot: explainEvent(
    (f) => `What happened to ${me(f)}’s log?`,
    (f) => `A snapshot replaces ${me(f)}’s log through entry ${f.base}.`,
    (f) => `${me(f)} has a snapshot up to entry ${f.base}`,
  ),
  sawCrash: explainEvent(
    (f) => `What happened to ${me(f)}?`,
    (f) => `${me(f)} has stopped running.`,
    (f) => `${me(f)} went down`,
  ),
  sawRestart: explainEvent(
    (f) => `What does ${me(f)} remember?`,
    (f) => `${me(f)} has started up.`,
    (f) => `${me(f)} started up`,
  ),
  sawTick: explainEvent(
    (f) => `What is ${me(f)} doing?`,
    (f) => `${me(f)}’s heartbeat timer ran out.`,
    (f) => `${me(f)}’s heartbeat timer ran out`,
  ),
  sawReceive: explainEvent(
    (f) => `What did ${me(f)} receive?`,
    (f) => `${me(f)} received ${server(f.other)}’s ${message(f)}.`,
    (f) => `${me(f)} received ${server(f.other)}’s ${message(f)}`,
  ),
};
