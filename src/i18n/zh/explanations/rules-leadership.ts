import type { TransitionFacts } from '../../../engine/trace/explain/transition-fact-types';
import type { leadershipRuleExplanations as en } from '../../en/explanations/rules-leadership';
import { commonPhrases } from '../core/common-phrases';
import {
  actingServerName,
  defineExplanation,
  lastEntryPhrase,
  otherServerName,
  otherServersPhrase,
  timeoutReasonSentence,
  votesNeededPhrase,
} from './rule-phrases';

const { server, servers } = commonPhrases;

const target = (facts: TransitionFacts): string => (facts.target === 0 ? '另一个节点' : server(facts.target));

/** How a server knows that there is a leader. */
const hears = (f: TransitionFacts): string => {
  if (f.role === 'leader')
    return `${actingServerName(f)} 自己就是任期 ${f.oldTerm} 的领导者，而且不到一个选举超时之前刚当选或得到多数派确认`;
  return f.leader === 0
    ? `不到一个选举超时之前，${actingServerName(f)} 收到过领导者的消息，或者刚重启`
    : `不到一个选举超时之前，${actingServerName(f)} 还收到过领导者 ${server(f.leader)} 的消息`;
};

const REFUSALS = {
  leader: (f: TransitionFacts): string => `${hears(f)}。已有领导者，不需要再选。`,
  log: (f: TransitionFacts): string =>
    `${otherServerName(f)} 的日志${lastEntryPhrase(f.lastIndex, f.lastTerm)}；${actingServerName(f)} 的日志${lastEntryPhrase(f.ownIndex, f.ownTerm)}，${f.lastTerm > f.ownTerm ? '只是更长。按 Raft 的规则，最后任期更大的一方应当得票' : `比对方新。它不会投票给 ${otherServerName(f)}`}。`,
  term: (f: TransitionFacts): string =>
    `${otherServerName(f)} 要在任期 ${f.nextTerm} 参选，而 ${actingServerName(f)} 已处于任期 ${f.term}。`,
};

export const leadershipRuleExplanations: typeof en = {
  stayQuiet: defineExplanation(
    (f) => `为什么 ${actingServerName(f)} 不发起选举？`,
    (f) => {
      if (f.because === 'priority')
        return `${actingServerName(f)} 的选举定时器到期，但它的优先级为 0：只投票，从不自行参选。`;
      const voters = f.members.length === 0 ? '它还不属于任何配置' : `只有 ${servers(f.members)} 可以参选`;
      return `${actingServerName(f)} 的选举定时器到期，但${voters}。不是投票成员的节点把选举留给别人。`;
    },
    (f) => `${actingServerName(f)} 没有参选`,
    '不是投票成员或优先级为 0 的节点不发起选举。',
  ),
  askPreVote: defineExplanation(
    (f) => `为什么 ${actingServerName(f)} 在参选前先询问？`,
    (f) =>
      `${timeoutReasonSentence(f)}在开始任期 ${f.oldTerm + 1} 之前，它先向${otherServersPhrase(f)}征集预投票：如果赢不了，任期保持不变，也不会打扰任何节点。`,
    (f) => `${actingServerName(f)} 为任期 ${f.oldTerm + 1} 征集预投票`,
    '可以参选的节点先询问能否当选，期间任期不变。',
  ),
  grantPreVote: defineExplanation(
    (f) => `为什么 ${actingServerName(f)} 愿意投票给 ${otherServerName(f)}？`,
    (f) => {
      const heard = f.role === 'leader' ? '多数派的回复' : '领导者的消息';
      const log = f.broken === '' ? `${otherServerName(f)} 的日志至少与它的一样新` : '这里没有按规则比较日志';
      return `至少一个最短选举超时以来，${actingServerName(f)} 没有收到${heard}，而且 ${log}。预投票不作任何承诺：${actingServerName(f)} 的任期和投票都不变。`;
    },
    (f) => `${actingServerName(f)} 愿意投票给 ${otherServerName(f)}`,
    '预投票只说明正式投票时会怎样，不改变任何状态。',
  ),
  refusePreVote: defineExplanation(
    (f) => `为什么 ${actingServerName(f)} 不愿投票给 ${otherServerName(f)}？`,
    (f) => REFUSALS[f.because === 'leader' || f.because === 'log' ? f.because : 'term'](f),
    (f) =>
      f.because === 'leader'
        ? `${actingServerName(f)} 拒绝预投票：领导者还在`
        : `${actingServerName(f)} 不愿投票给 ${otherServerName(f)}`,
    '日志较旧、任期过时或领导者还在时，不给预投票。',
  ),
  countPreVote: defineExplanation(
    (f) =>
      f.newRole === 'precandidate'
        ? `为什么 ${actingServerName(f)} 还没有参选？`
        : `为什么 ${actingServerName(f)} 现在可以参选？`,
    (f) =>
      f.newRole === 'precandidate'
        ? `${actingServerName(f)} 为任期 ${f.nextTerm} 已得 ${f.members.length} 张预投票，来自 ${servers(f.members)}；${votesNeededPhrase(f)}。`
        : `加上 ${otherServerName(f)} 的预投票，多数派都愿意投票给 ${actingServerName(f)}。它现在正式开始任期 ${f.nextTerm}。`,
    (f) => `${otherServerName(f)} 的预投票到达 ${actingServerName(f)}`,
    '得到多数派的预投票后，节点才发起选举。',
  ),
  ignoreWhileLed: defineExplanation(
    (f) => `为什么 ${actingServerName(f)} 不理会 ${otherServerName(f)} 的投票请求？`,
    (f) =>
      `${hears(f)}。${f.role === 'leader' ? '它不会因此让位' : '它仍跟随这个领导者'}：${otherServerName(f)} 为任期 ${f.otherTerm} 发来的请求得不到回复，${actingServerName(f)} 的任期仍是 ${f.term}。`,
    (f) => `${actingServerName(f)} 不理会 ${otherServerName(f)} 的投票请求`,
    '收到领导者的消息后，一个最短选举超时之内忽略投票请求。',
  ),

  quorumLost: defineExplanation(
    (f) => `为什么 ${actingServerName(f)} 退位？`,
    (f) => {
      const answered = f.members.filter((id) => id !== f.server);
      const who = answered.length === 0 ? '没有任何回复' : `只有 ${servers(answered)} 回复`;
      const heard =
        f.members.length === 0
          ? `一个最短选举超时之内，${actingServerName(f)} 没有得到多数派的回复。`
          : `对 ${actingServerName(f)} 在最近一个最短选举超时之内发出的消息，${who}，不成多数派。`;
      return `${heard}联系不上多数派的领导者无法提交任何条目，所以它退位，让客户端另找领导者。`;
    },
    (f) => `${actingServerName(f)} 失去多数派并退位`,
    '在最短选举超时时间内得不到多数派回复，领导者就退位。',
  ),
  beginTransfer: defineExplanation(
    (f) => `为什么 ${actingServerName(f)} 把领导权移交给 ${target(f)}？`,
    (f) =>
      `${f.because === 'priority' ? `${target(f)} 的优先级更高` : `${actingServerName(f)} 被要求把领导权移交给 ${target(f)}`}。${actingServerName(f)} 先确保 ${target(f)} 拥有全部条目；在 ${target(f)} 当选或过了一个选举超时之前，它不接受命令。`,
    (f) => `${actingServerName(f)} 开始把领导权移交给 ${target(f)}`,
    '移交领导权之前，领导者先让对方追上日志。',
  ),
  sendTimeoutNow: defineExplanation(
    (f) => `为什么 ${actingServerName(f)} 让 ${target(f)} 参选？`,
    (f) =>
      `${target(f)} 已保存 ${actingServerName(f)} 的全部日志${f.index === 0 ? '' : `，直到条目 ${f.index}`}，所以它能当选。${actingServerName(f)} 用 TimeoutNow 让它立即参选。`,
    (f) => `${actingServerName(f)} 让 ${target(f)} 立即参选`,
    '领导者通知拥有全部条目的节点立即参选。',
  ),
  electAtOnce: defineExplanation(
    (f) => `为什么 ${actingServerName(f)} 不等待就参选？`,
    (f) =>
      `任期 ${f.otherTerm} 的领导者 ${otherServerName(f)} 把领导权移交给 ${actingServerName(f)}。于是 ${actingServerName(f)} 开始任期 ${f.term}，投自己一票，并向${otherServersPhrase(f)}请求投票；请求中注明这是领导者的要求，所以投票者不必再跟随 ${otherServerName(f)}。`,
    (f) => `${actingServerName(f)} 应领导者的要求开始任期 ${f.term}`,
    '收到 TimeoutNow 的节点立即参选，投票者也会受理它的请求。',
  ),
  holdForTransfer: defineExplanation(
    (f) => `为什么 ${actingServerName(f)} 不接受命令？`,
    (f) =>
      `${actingServerName(f)} 正把领导权移交给 ${target(f)}，后者必须拥有全部条目。新条目会拖延移交，所以客户端 ${f.client} 要稍后重试。`,
    (f) => `${actingServerName(f)} 没有接受客户端 ${f.client} 的命令`,
    '移交领导权期间，领导者不接受命令。',
  ),
  abandonTransfer: defineExplanation(
    (f) => `为什么 ${actingServerName(f)} 继续当领导者？`,
    (f) =>
      `${actingServerName(f)} 在至少一个最短选举超时之前开始向 ${target(f)} 移交，现在仍是任期 ${f.term} 的领导者。它放弃移交，重新接受命令。`,
    (f) => `${actingServerName(f)} 放弃向 ${target(f)} 移交`,
    '超过一个最短选举超时仍未完成的移交会被放弃。',
  ),
  yieldToPriority: defineExplanation(
    (f) => `为什么 ${actingServerName(f)} 把领导权移交给 ${target(f)}？`,
    (f) =>
      `${target(f)} 的优先级是 ${f.priority}，${actingServerName(f)} 只有 ${f.ownPriority}。${target(f)} 有回复，而且拥有全部条目，所以 ${actingServerName(f)} 把领导权移交给它。`,
    (f) => `${actingServerName(f)} 开始向优先级更高的 ${target(f)} 移交`,
    '领导者把领导权移交给优先级更高、有回复且拥有全部条目的节点。',
  ),
};
