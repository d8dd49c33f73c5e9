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
        ? `${me(f)} became the leader in term ${f.term}.`
        : `${me(f)} became the leader in term ${f.term} with ${f.members.length === 1 ? 'a vote' : 'votes'} from ${servers(f.members)}.`,
    (f) => `${me(f)} became the leader in term ${f.term}`,
  ),
  sawCandidate: words(
    (f) => `What is ${me(f)} doing?`,
    (f) => `${me(f)} starts an election in term ${f.term}.`,
    (f) => `${me(f)} started an election in term ${f.term}`,
  ),
  sawPreCandidate: words(
    (f) => `What is ${me(f)} doing?`,
    (f) => `${me(f)} asks whether it would win term ${f.term + 1}.`,
    (f) => `${me(f)} asked for pre-votes`,
  ),
  sawStepDown: words(
    (f) => `Is ${me(f)} still the leader?`,
    (f) => `${me(f)} is no longer the leader. It’s now in term ${f.term}.`,
    (f) => `${me(f)} stepped down`,
  ),
  sawTruncate: words(
    (f) => `What happened to ${me(f)}’s log?`,
    (f) => `${me(f)} deleted ${f.count === 1 ? `entry ${f.from}` : `${f.count} entries, starting at index ${f.from}`}.`,
    (f) => `${me(f)} truncated its log starting at entry ${f.from}`,
  ),
  sawCommit: words(
    (f) => `Which entries does ${me(f)} know are committed?`,
    (f) => `${me(f)} knows that ${entries(f)} ${f.from === f.index ? 'is' : 'are'} committed.`,
    (f) => `${me(f)} learned that ${entries(f)} ${f.from === f.index ? 'is' : 'are'} committed`,
  ),
  sawVote: words(
    (f) => `Who does ${me(f)} vote for?`,
    (f) => `${me(f)} votes for ${server(f.votedFor)} in term ${f.term}.`,
    (f) => `${me(f)} voted for ${server(f.votedFor)} in term ${f.term}`,
  ),
  sawAppend: words(
    (f) => `What is new in ${me(f)}’s log?`,
    (f) => `By now, ${me(f)} has ${entries(f)}.`,
    (f) => `${me(f)} appended ${entries(f)}`,
  ),
  sawTerm: words(
    (f) => `Which term is ${me(f)} in?`,
    (f) => `${me(f)} went from term ${f.oldTerm} to term ${f.term}.`,
    (f) => `${me(f)} moved to term ${f.term}`,
  ),
  sawSnapshot: words(
    (f) => `What happened to ${me(f)}’s log?`,
    (f) => `A snapshot replaces ${me(f)}’s log through entry ${f.base}.`,
    (f) => `${me(f)} has a snapshot up to entry ${f.base}`,
  ),
  sawCrash: words(
    (f) => `What happened to ${me(f)}?`,
    (f) => `${me(f)} has stopped running.`,
    (f) => `${me(f)} went down`,
  ),
  sawRestart: words(
    (f) => `What does ${me(f)} remember?`,
    (f) => `${me(f)} has started up.`,
    (f) => `${me(f)} started up`,
  ),
  sawTick: words(
    (f) => `What is ${me(f)} doing?`,
    (f) => `${me(f)}’s heartbeat timer ran out.`,
    (f) => `${me(f)}’s heartbeat timer ran out`,
  ),
  sawReceive: words(
    (f) => `What did ${me(f)} receive?`,
    (f) => `${me(f)} received ${server(f.other)}’s ${message(f)}.`,
    (f) => `${me(f)} received ${server(f.other)}’s ${message(f)}`,
  ),
};
