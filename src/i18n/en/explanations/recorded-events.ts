/** Events in recordings of another Raft, where the changes are known but not the rules behind them. */
import type { TransitionFacts } from '../../../engine/trace/explain/transition-fact-types';
import type { ExplanationTopicTexts } from '../../explanation-text-types';
import { commonPhrases } from '../core/common-phrases';

const { server, servers } = commonPhrases;

const words = (
  question: ExplanationTopicTexts['question'],
  why: ExplanationTopicTexts['why'],
  step: ExplanationTopicTexts['step'],
): ExplanationTopicTexts => ({
  question,
  why,
  step,
});
const me = (facts: TransitionFacts): string => server(facts.server);
const entries = ({ from, index }: TransitionFacts): string =>
  from === index ? `entry ${index}` : `entries ${from} to ${index}`;
const message = (f: TransitionFacts): string =>
  f.heartbeat ? commonPhrases.heartbeat : commonPhrases.message[f.message];

export const recordedEventExplanations = {
  sawLeader: words(
    (f) => `How did ${me(f)} become leader?`,
    (f) =>
      f.members.length === 0
        ? `${me(f)} became leader of term ${f.term}.`
        : `${me(f)} became leader of term ${f.term}, with the ${f.members.length === 1 ? 'vote' : 'votes'} of ${servers(f.members)}.`,
    (f) => `${me(f)} became leader of term ${f.term}`,
  ),
  sawCandidate: words(
    (f) => `What does ${me(f)} do?`,
    (f) => `${me(f)} starts an election in term ${f.term}.`,
    (f) => `${me(f)} started an election in term ${f.term}`,
  ),
  sawPreCandidate: words(
    (f) => `What does ${me(f)} do?`,
    (f) => `${me(f)} asks whether it would win term ${f.term + 1}.`,
    (f) => `${me(f)} asked for pre-votes`,
  ),
  sawStepDown: words(
    (f) => `Does ${me(f)} still lead?`,
    (f) => `${me(f)} is no longer the leader. It is in term ${f.term} now.`,
    (f) => `${me(f)} stepped down`,
  ),
  sawTruncate: words(
    (f) => `What happened to the log of ${me(f)}?`,
    (f) => `${me(f)} deleted ${f.count === 1 ? `entry ${f.from}` : `${f.count} entries, from ${f.from} on`}.`,
    (f) => `${me(f)} deleted entries from ${f.from} on`,
  ),
  sawCommit: words(
    (f) => `What does ${me(f)} know to be committed?`,
    (f) => `${me(f)} knows that ${entries(f)} ${f.from === f.index ? 'is' : 'are'} committed.`,
    (f) => `${me(f)} learned that ${entries(f)} ${f.from === f.index ? 'is' : 'are'} committed`,
  ),
  sawVote: words(
    (f) => `Who does ${me(f)} vote for?`,
    (f) => `${me(f)} votes for ${server(f.votedFor)} in term ${f.term}.`,
    (f) => `${me(f)} voted for ${server(f.votedFor)} in term ${f.term}`,
  ),
  sawAppend: words(
    (f) => `What is new in the log of ${me(f)}?`,
    (f) => `${me(f)} has ${entries(f)} now.`,
    (f) => `${me(f)} appended ${entries(f)}`,
  ),
  sawTerm: words(
    (f) => `Which term is ${me(f)} in?`,
    (f) => `${me(f)} went from term ${f.oldTerm} to term ${f.term}.`,
    (f) => `${me(f)} went to term ${f.term}`,
  ),
  sawSnapshot: words(
    (f) => `What happened to the log of ${me(f)}?`,
    (f) => `A snapshot replaces the entries of ${me(f)} up to ${f.base}.`,
    (f) => `${me(f)} has a snapshot up to entry ${f.base}`,
  ),
  sawRestart: words(
    (f) => `What does ${me(f)} still know?`,
    (f) => `${me(f)} is back, in term ${f.term}.`,
    (f) => `${me(f)} restarted`,
  ),
  sawTick: words(
    (f) => `What does ${me(f)} do?`,
    (f) => `The heartbeat timer of ${me(f)} ran out.`,
    (f) => `The heartbeat timer of ${me(f)} ran out`,
  ),
  sawReceive: words(
    (f) => `What did ${me(f)} receive?`,
    (f) => `${me(f)} received the ${message(f)} of ${server(f.other)}.`,
    (f) => `${me(f)} received the ${message(f)} of ${server(f.other)}`,
  ),
};
