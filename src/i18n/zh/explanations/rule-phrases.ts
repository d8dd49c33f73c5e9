import type { TransitionFacts } from '../../../engine/trace/explain/transition-fact-types';
import type { FactSentence } from '../../explanation-text-types';
import { commonPhrases } from '../core/common-phrases';

const { server, servers, share, number } = commonPhrases;

/** Removes spaces before punctuation and between Chinese characters. */
const tidied =
  (say: FactSentence): FactSentence =>
  (facts) =>
    say(facts)
      .replace(/ (?=[，。；：？])/g, '')
      .replace(/([\u3400-\u9fff]) (?=[\u3400-\u9fff])/g, '$1')
      .trim();

export const defineExplanation = (question: FactSentence, why: FactSentence, step: FactSentence, neutral: string) => ({
  question: tidied(question),
  why: tidied(why),
  step: tidied(step),
  neutral,
});

export const actingServerName = (facts: TransitionFacts): string => server(facts.server);
export const otherServerName = (facts: TransitionFacts): string => server(facts.other);

const isJoint = ({ nextVoters }: TransitionFacts): boolean => nextVoters.length > 0;

export const majoritySentence = (facts: TransitionFacts): string => {
  const { count, servers: all, nextCount, nextVoters } = facts;
  const isHalf = count * 2 <= all || (isJoint(facts) && nextCount * 2 <= nextVoters.length);
  const shares = isJoint(facts)
    ? `旧配置${share(count, all)}、新配置${share(nextCount, nextVoters.length)}`
    : share(count, all);
  if (isHalf) return `${shares}并未超过半数，但这里一半就够了。`;
  return isJoint(facts) ? `${shares}：两边都是多数派。` : `${shares}，过半了。`;
};

/** The votes needed. In a joint configuration, this covers both halves and the votes so far. */
export const votesNeededPhrase = (facts: TransitionFacts): string => {
  const { majority, servers: all, count, nextMajority, nextVoters, nextCount } = facts;
  if (!isJoint(facts)) return `需要 ${all} 票中的 ${majority} 票`;
  const half = (most: number, of: number, has: number) => `${of} 票中的 ${most} 票（已有 ${has}）`;
  return `需要旧配置 ${half(majority, all, count)}和新配置 ${half(nextMajority, nextVoters.length, nextCount)}`;
};

/** The servers that a candidate asks. Names in Latin letters get a space on each side. */
export const otherServersPhrase = ({ others, voters, nextVoters, server: id }: TransitionFacts): string => {
  if (others.length === 0) return '任何节点';
  const isMember = voters.includes(id) || nextVoters.includes(id);
  return others.length === 1 || !isMember ? ` ${servers(others)} ` : `另外${number(others.length)}个节点`;
};

export const lastEntryPhrase = (index: number, term: number): string =>
  index === 0 ? '是空的' : `到任期 ${term} 的条目 ${index}`;

/** The voters. In a joint configuration, this covers both halves. */
export const votersPhrase = ({ voters, nextVoters }: TransitionFacts): string =>
  nextVoters.length === 0
    ? `投票成员为 ${servers(voters)}`
    : `旧配置的投票成员为 ${servers(voters)}，新配置的为 ${servers(nextVoters)}`;

/** Why a server's election timer ran out. */
export const timeoutReasonSentence = (f: TransitionFacts): string =>
  f.because === 'forced'
    ? `${actingServerName(f)} 被人为提前超时。`
    : `直到选举定时器到期，${actingServerName(f)} 都没有收到领导者的消息。`;
