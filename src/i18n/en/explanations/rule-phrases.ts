/** Shared pieces of the sentences about rules. */
import type { TransitionFacts } from '../../../engine/trace/explain/transition-fact-types';
import type { FactSentence } from '../../explanation-text-types';
import { commonPhrases } from '../core/common-phrases';

const { server, servers, share, number, capital } = commonPhrases;

export const defineExplanation = (question: FactSentence, why: FactSentence, step: FactSentence, neutral: string) => ({
  question,
  why,
  step,
  /** A statement of the rule that names no particular server. */
  neutral,
});

export const actingServerName = (facts: TransitionFacts): string => server(facts.server);
export const otherServerName = (facts: TransitionFacts): string => server(facts.other);

const isJoint = ({ nextVoters }: TransitionFacts): boolean => nextVoters.length > 0;

/** "Three of five is a majority." In a joint configuration, this covers both halves. */
export const majoritySentence = (facts: TransitionFacts): string => {
  const { count, servers: all, nextCount, nextVoters } = facts;
  const isHalf = count * 2 <= all || (isJoint(facts) && nextCount * 2 <= nextVoters.length);
  const shares = isJoint(facts)
    ? `${share(count, all)} in the old configuration and ${share(nextCount, nextVoters.length)} in the new one`
    : share(count, all);
  if (isHalf) return `${capital(shares)} isn’t a majority, but half is enough in this run.`;
  return isJoint(facts) ? `${capital(shares)} make a majority of both.` : `${capital(shares)} is a majority.`;
};

/** "three of five". In a joint configuration, this covers both halves and the votes so far. */
export const votesNeededPhrase = (facts: TransitionFacts): string => {
  const { majority, servers: all, count, nextMajority, nextVoters, nextCount } = facts;
  if (!isJoint(facts)) return `${number(majority)} of ${number(all)}`;
  const half = (most: number, of: number, has: number) => `${number(most)} of ${number(of)} (it has ${number(has)})`;
  return `${half(majority, all, count)} in the old configuration and ${half(nextMajority, nextVoters.length, nextCount)} in the new one`;
};

/** "one vote", "two votes". */
export const voteCountPhrase = (count: number, kind = 'vote'): string =>
  count === 1 ? `one ${kind}` : `${number(count)} ${kind}s`;

/** The servers that a candidate asks, such as "the other four servers". */
export const otherServersPhrase = ({ others, voters, nextVoters, server: id }: TransitionFacts): string => {
  if (others.length === 0) return 'no other servers';
  if (others.length === 1 || !(voters.includes(id) || nextVoters.includes(id))) return servers(others);
  return `the other ${number(others.length)} servers`;
};

/** The end of a log, as the up-to-date check compares it. */
export const lastEntryPhrase = (index: number, term: number): string =>
  index === 0 ? 'is empty' : `ends at index ${index} in term ${term}`;

/** Names the voters, as in "the voters are S1, S2, and S3". In a joint configuration, this covers both halves. */
export const votersPhrase = ({ voters, nextVoters }: TransitionFacts): string =>
  nextVoters.length === 0
    ? `the ${voters.length === 1 ? 'only voter is' : 'voters are'} ${servers(voters)}`
    : `the old voters are ${servers(voters)}, and the new ones are ${servers(nextVoters)}`;

export const singularOrPlural = (ids: readonly number[], one: string, several: string): string =>
  ids.length === 1 ? one : several;

/** Why a server's election timer ran out. */
export const timeoutReasonSentence = (f: TransitionFacts): string =>
  f.because === 'forced'
    ? `${actingServerName(f)} was forced to time out early.`
    : `${actingServerName(f)} didn’t hear from a leader before its election timer ran out.`;
