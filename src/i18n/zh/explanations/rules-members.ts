import type { TransitionFacts } from '../../../engine/trace/explain/transition-fact-types';
import type { membershipRuleExplanations as en } from '../../en/explanations/rules-members';
import { commonPhrases } from '../core/common-phrases';
import { actingServerName, defineExplanation, votersPhrase } from './rule-phrases';

const { server, servers } = commonPhrases;

/** The new servers. Names in Latin letters get a space on each side. */
const newcomers = ({ newcomers: ids }: TransitionFacts): string => (ids.length === 0 ? '新节点' : ` ${servers(ids)} `);

const without = (ids: readonly number[], others: readonly number[]) => ids.filter((id) => !others.includes(id));

const oneChange = ({ voters, oldVoters }: TransitionFacts): string => {
  const [came, left] = [without(voters, oldVoters), without(oldVoters, voters)];
  return came.length > 0 ? `只增加 ${server(came[0])} 一个节点` : `只移除 ${server(left[0] ?? 0)} 一个节点`;
};

const BROKEN = {
  configJump: '这里允许一次变更多个节点：新旧多数派不一定有交集。',
  configOverlap: '上一次变更还没有提交，但这里不等待。',
  configBeforeNoop: '领导者自己的任期还没有条目提交，但这里不等待。',
};

const broken = ({ broken: rule }: TransitionFacts): string | null =>
  rule === 'configJump' || rule === 'configOverlap' || rule === 'configBeforeNoop' ? BROKEN[rule] : null;

export const membershipRuleExplanations: typeof en = {
  catchUp: defineExplanation(
    (f) => `为什么${newcomers(f)}还不能投票？`,
    (f) =>
      `${actingServerName(f)} 被要求让${newcomers(f)}加入，先把${f.index === 0 ? '已有的日志' : `直到条目 ${f.index} 的日志`}发过去。在此之前${newcomers(f)}只是没有投票权的学习者，这样多数派就不必等待空日志。`,
    (f) => `${actingServerName(f)} 开始让${newcomers(f)}追赶日志`,
    '新节点在成员变更之前，先作为没有投票权的学习者追赶日志。',
  ),
  nextRound: defineExplanation(
    (f) => `为什么${newcomers(f)}仍不能投票？`,
    (f) =>
      `第 ${f.round - 1} 轮追赶用了一个最短选举超时或更久。第 ${f.round} 轮把期间追加的条目发给${newcomers(f)}，直到条目 ${f.index}。`,
    (f) => `${actingServerName(f)} 为${newcomers(f)}开始第 ${f.round} 轮`,
    '一轮追赶期间追加的条目在下一轮发送。',
  ),
  caughtUp: defineExplanation(
    (f) => `为什么${newcomers(f)}现在可以加入？`,
    (f) => `最后一轮追赶，${newcomers(f)}用了不到一个最短选举超时，缺少的不会多。现在开始变更成员。`,
    (f) => `${newcomers(f)}已追上日志`,
    '某一轮用时短于最短选举超时，追赶就结束。',
  ),
  giveUpCatchUp: defineExplanation(
    (f) => `为什么没有让${newcomers(f)}加入？`,
    (f) =>
      `十轮之中，${newcomers(f)}没有一轮在一个最短选举超时之内追上。${actingServerName(f)} 放弃这次变更，因为这么慢的投票成员会拖住提交。`,
    (f) => `${actingServerName(f)} 放弃让${newcomers(f)}加入`,
    '十轮都没有追上的新节点不能加入。',
  ),
  cancelCatchUp: defineExplanation(
    (f) => `为什么${newcomers(f)}没有加入？`,
    (f) =>
      `在${newcomers(f)}追赶日志期间，${actingServerName(f)} 收到了取消变更的请求。这次变更还没有写进日志，所以无需撤销任何条目，下一次变更可以立即开始。`,
    (f) => `${actingServerName(f)} 取消了加入${newcomers(f)}的变更`,
    '移除仍在追赶日志的节点，就会取消它的那次变更。',
  ),
  changeMember: defineExplanation(
    () => '现在由谁投票？',
    (f) =>
      `${actingServerName(f)} 追加日志条目 ${f.index}：从这里开始，${votersPhrase(f)}。${broken(f) ?? `${oneChange(f)}，所以每个旧多数派与每个新多数派都有共同的节点。`}`,
    (f) => `${actingServerName(f)} 追加日志条目 ${f.index}：${votersPhrase(f)}`,
    '一个条目添加或移除一个节点。',
  ),
  beginJoint: defineExplanation(
    () => '为什么现在需要两个多数派？',
    (f) =>
      `${actingServerName(f)} 追加日志条目 ${f.index}，即联合配置：${votersPhrase(f)}。${broken(f) ?? '联合配置结束之前，每次选举和提交都需要两边的多数派。'}`,
    (f) => `${actingServerName(f)} 追加联合配置，即日志条目 ${f.index}`,
    '联合配置开始：决定需要旧配置和新配置各自的多数派。',
  ),
  leaveJoint: defineExplanation(
    () => '为什么旧配置不再算数？',
    (f) =>
      `旧配置和新配置各有多数派保存了联合配置，谁也不能再单凭旧配置作决定。${actingServerName(f)} 追加日志条目 ${f.index}：从这里开始，${votersPhrase(f)}。`,
    (f) => `${actingServerName(f)} 追加日志条目 ${f.index}：${votersPhrase(f)}`,
    '联合配置提交之后，接着是新配置。',
  ),
  adoptConfiguration: defineExplanation(
    (f) => `${actingServerName(f)} 现在按谁来计数？`,
    (f) =>
      `按 ${actingServerName(f)} 日志中${f.index === 0 ? '最新的配置' : `条目 ${f.index} 的配置`}，${votersPhrase(f)}。节点总是使用日志中最新的配置，不论是否已提交。`,
    (f) => `${actingServerName(f)} 使用${f.index === 0 ? '另一个配置' : `条目 ${f.index} 的配置`}`,
    '节点使用日志中最新的配置，不论是否已提交。',
  ),
  rollBackConfiguration: defineExplanation(
    (f) => `为什么 ${actingServerName(f)} 回到之前的配置？`,
    (f) =>
      `${actingServerName(f)} 删除了${f.index === 0 ? '一个' : `条目 ${f.index}，那是一个`}从未提交的配置。之前的配置重新生效：${votersPhrase(f)}。`,
    (f) => `${actingServerName(f)} 回到之前的配置`,
    '删除配置条目后，之前的配置重新生效。',
  ),
  leaveCluster: defineExplanation(
    (f) => `为什么 ${actingServerName(f)} 离开？`,
    (f) =>
      f.broken === 'removeSelfEarly'
        ? `${actingServerName(f)} 只是保存了条目 ${f.index}，按它${votersPhrase(f)}。${actingServerName(f)} 在其中没有投票权，这里它立即离开，尽管提交该条目可能还需要它的票。`
        : `条目 ${f.index} 已提交：${votersPhrase(f)}，不再包括 ${actingServerName(f)}。它一直领导到现在，是为了让这次变更提交；现在它退位。`,
    (f) => `${actingServerName(f)} 离开集群`,
    '不在新配置中的领导者，在新配置提交时退位。',
  ),
  refuseSecondChange: defineExplanation(
    (f) => `为什么 ${actingServerName(f)} 拒绝这次变更？`,
    (f) =>
      `${SECOND[f.because === 'catchUp' || f.because === 'joint' ? f.because : 'pending'](f)}成员变更一次只走一步。`,
    (f) => `${actingServerName(f)} 拒绝第二次变更`,
    '成员变更一次只走一步：上一次必须先提交。',
  ),
  refuseEarlyChange: defineExplanation(
    (f) => `为什么 ${actingServerName(f)} 拒绝这次变更？`,
    (f) =>
      `${actingServerName(f)} 是任期 ${f.term} 的领导者，但该任期还没有条目提交。之前的领导者开始的变更可能生效，也可能消失；弄清之前 ${actingServerName(f)} 不开始新的变更。`,
    (f) => `${actingServerName(f)} 在首次提交之前拒绝变更`,
    '领导者自己的任期有条目提交之前，不变更成员。',
  ),
};

const SECOND = {
  catchUp: (f: TransitionFacts): string => `${actingServerName(f)} 还在为上一次变更让${newcomers(f)}追赶日志。`,
  joint: (f: TransitionFacts): string => `条目 ${f.index} 的联合配置还没有结束。`,
  pending: (f: TransitionFacts): string => `上一次变更，即条目 ${f.index}，还没有提交。`,
};
