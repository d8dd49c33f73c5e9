import type { TransitionFacts } from '../../../engine/trace/explain/transition-fact-types';
import type { ruleExplanations as en } from '../../en/explanations/rules';
import { commonPhrases } from '../core/common-phrases';
import { overriddenDecisionExplanations } from './overridden-decisions';
import {
  actingServerName,
  defineExplanation,
  lastEntryPhrase,
  majoritySentence,
  otherServerName,
  otherServersPhrase,
  timeoutReasonSentence,
  votesNeededPhrase,
} from './rule-phrases';
import { leadershipRuleExplanations } from './rules-leadership';
import { membershipRuleExplanations } from './rules-members';
import { snapshotAndReadRuleExplanations } from './rules-snapshots-and-reads';

const { server, servers, entries } = commonPhrases;

/** Describes the vote that's on the server's disk. */
const vote = (facts: TransitionFacts): string => {
  if (facts.votedFor === 0) return '尚未投票';
  return facts.votedFor === facts.server ? '投给自己的票' : `投给 ${server(facts.votedFor)} 的票`;
};

/** Describes the log that's on the server's disk. */
const held = ({ base, ownIndex }: TransitionFacts): string => {
  const log = ownIndex === 0 ? '空日志' : `直到条目 ${ownIndex} 的日志`;
  return base === 0 ? log : `${log}（其中前 ${base} 个条目由快照代替）`;
};

/** Why a server starts an election. */
const GROUNDS = {
  timer: timeoutReasonSentence,
  preVotes: (f: TransitionFacts): string =>
    `加上 ${otherServerName(f)} 的预投票，多数派都愿意投票给 ${actingServerName(f)}，于是它参选。`,
  leader: (f: TransitionFacts): string =>
    `任期 ${f.otherTerm} 的领导者 ${otherServerName(f)} 把领导权移交给 ${actingServerName(f)}。`,
};

/** Why another election may not help. */
const ODDS: Readonly<Record<string, string | undefined>> = {
  minority: '，但联系不上多数派，不可能当选。',
  log: '，但太多节点的日志比它新，不可能当选。',
  tie: '，但各节点的超时时间相差太小，还不够送达一条消息：别人收到请求前也已参选，平局可能一直持续。',
};

/** Ends the sentence about accepting entries by saying whether the logs matched before them. */
const before = ({ from, broken }: TransitionFacts): string => {
  if (broken === 'noConsistencyCheck') return '；之前的日志并不一致，但这里不检查';
  return from === 1 ? '' : `：此前两份日志到条目 ${from - 1} 为止已经一致`;
};

/** Why a request failed the consistency check. */
export const mismatch = (f: TransitionFacts): string =>
  f.ownTerm < 0
    ? `${otherServerName(f)} 要求前一条是条目 ${f.index}，但 ${actingServerName(f)} 的日志${f.ownIndex === 0 ? '是空的' : `只到条目 ${f.ownIndex}`}。`
    : `在条目 ${f.index} 处，${otherServerName(f)} 的任期是 ${f.otherTerm}，${actingServerName(f)} 的任期是 ${f.ownTerm}。`;

export const ruleExplanations: typeof en = {
  adoptNewerTerm: defineExplanation(
    (f) => `为什么 ${actingServerName(f)} 现在处于任期 ${f.term}？`,
    (f) =>
      `${actingServerName(f)} 原处于任期 ${f.oldTerm}，从 ${otherServerName(f)} 那里得知了任期 ${f.term}。总是以较新的任期为准。`,
    (f) => `${actingServerName(f)} 进入任期 ${f.term}`,
    '得知更高任期的节点进入该任期，并成为跟随者。',
  ),
  leaderStepsDown: defineExplanation(
    (f) => `为什么 ${actingServerName(f)} 又成了跟随者？`,
    (f) =>
      `${actingServerName(f)} 曾是任期 ${f.oldTerm} 的${commonPhrases.role[f.role]}，从 ${otherServerName(f)} 那里得知了任期 ${f.term}。过时的${commonPhrases.role[f.role]}立即退位。`,
    (f) => `${actingServerName(f)} 退位`,
    '得知更高任期的领导者或候选人转为跟随者。',
  ),
  refuseOlderTerm: defineExplanation(
    (f) => `为什么 ${actingServerName(f)} 拒绝了？`,
    (f) =>
      `${otherServerName(f)} 的请求属于任期 ${f.otherTerm}，而 ${actingServerName(f)} 已处于任期 ${f.term}。旧任期的请求一律拒绝。`,
    (f) => `${actingServerName(f)} 拒绝：任期 ${f.otherTerm} 已过时`,
    '来自旧任期的请求被拒绝，回复中带上更高的任期。',
  ),
  ignoreOlderResponse: defineExplanation(
    (f) => `为什么 ${actingServerName(f)} 忽略了这条回复？`,
    (f) => `${otherServerName(f)} 的回复属于任期 ${f.otherTerm}，而 ${actingServerName(f)} 现在已处于任期 ${f.term}。`,
    (f) => `${actingServerName(f)} 忽略了任期 ${f.otherTerm} 的回复`,
    '来自旧任期的回复被忽略。',
  ),
  applyCommitted: defineExplanation(
    (f) => `为什么 ${actingServerName(f)} 应用了${entries(f.from, f.index)}？`,
    (f) => `${actingServerName(f)} 得知${entries(f.from, f.index)} 已提交，因此状态机可以执行。`,
    (f) => `${actingServerName(f)} 应用了${entries(f.from, f.index)}`,
    '已提交的日志条目按日志顺序应用到状态机。',
  ),
  persistBeforeSend: defineExplanation(
    (f) => `${actingServerName(f)} 在等什么？`,
    (f) => `${actingServerName(f)} 先把任期、投票和日志写入磁盘，再发送依赖它们的消息，这样宕机也不会让它食言。`,
    (f) => `${actingServerName(f)} 开始写磁盘`,
    '任期、投票和日志先落盘，依赖它们的消息才能发出。',
  ),
  restartFromDisk: defineExplanation(
    (f) => `${actingServerName(f)} 还记得什么？`,
    (f) =>
      `${actingServerName(f)} 带着磁盘上的内容回来了：任期 ${f.term}、${vote(f)}，以及${held(f)}。其余全部丢失，所以它是跟随者。`,
    (f) => `${actingServerName(f)} 从磁盘重启`,
    '重启的节点只有任期、投票、日志和快照。',
  ),

  overruled: overriddenDecisionExplanations('有人'),

  beginElection: defineExplanation(
    (f) => `为什么 ${actingServerName(f)} 发起选举？`,
    (f) =>
      `${GROUNDS[f.because === 'preVotes' || f.because === 'leader' ? f.because : 'timer'](f)}它开始任期 ${f.term}，先投自己一票，${f.others.length === 0 ? '不需要别的票' : `再向${otherServersPhrase(f)}请求投票`}。`,
    (f) => `${actingServerName(f)} 开始任期 ${f.term}，投票给自己`,
    '收不到领导者消息的跟随者在新任期发起选举，并投票给自己。',
  ),
  electAgain: defineExplanation(
    (f) => `为什么 ${actingServerName(f)} 再次发起选举？`,
    (f) =>
      f.because === 'forced'
        ? `${actingServerName(f)} 再次被人为提前超时，于是放弃任期 ${f.oldTerm}，开始任期 ${f.term}。`
        : `${actingServerName(f)} 的选举定时器再次到期：任期 ${f.oldTerm} 它既没有当选，也没有得知谁当选。它开始任期 ${f.term}${f.hasDecisions ? '。' : (ODDS[f.because] ?? '；超时时间是随机的，平局不会一直持续。')}`,
    (f) => `${actingServerName(f)} 开始任期 ${f.term}，投票给自己`,
    '无人当选，就进入下一个任期重新选举。',
  ),
  grantVote: defineExplanation(
    (f) => `为什么 ${actingServerName(f)} 投票给 ${otherServerName(f)}？`,
    (f) => {
      if (f.broken === 'voteTwice')
        return `${actingServerName(f)} 在任期 ${f.term} 已投票给另一个候选人。这里它仍然再投一次。`;
      if (f.broken !== '') {
        return `${actingServerName(f)} 在任期 ${f.term} 还没有投过票。它的日志比 ${otherServerName(f)} 的新，但这里没有按规则比较日志。`;
      }
      return `${actingServerName(f)} 在任期 ${f.term} 还没有投过票，而且 ${otherServerName(f)} 的日志至少与它的一样新。先到先得。`;
    },
    (f) => `${actingServerName(f)} 投出赞成票`,
    '每个节点每个任期只投一票，投给第一个日志足够新的候选人。',
  ),
  grantVoteAgain: defineExplanation(
    (f) => `为什么 ${actingServerName(f)} 又投票给 ${otherServerName(f)}？`,
    (f) =>
      `${otherServerName(f)} 已得到 ${actingServerName(f)} 在任期 ${f.term} 的票，只是又问了一次。这是同一张票的重复。`,
    (f) => `${actingServerName(f)} 重复了它的投票`,
    '候选人再次请求时，会再次得到同一张票。',
  ),
  refuseSecondVote: defineExplanation(
    (f) => `为什么 ${actingServerName(f)} 拒绝了 ${otherServerName(f)}？`,
    (f) =>
      `${actingServerName(f)} 在任期 ${f.term} 的票已经投给了${f.votedFor === f.server ? '自己' : ` ${server(f.votedFor)}`}。每个节点每个任期只有一票。`,
    (f) => `${actingServerName(f)} 拒绝：票已投出`,
    '本任期已投过票的节点拒绝其他候选人。',
  ),
  refuseStaleLog: defineExplanation(
    (f) => `为什么 ${actingServerName(f)} 拒绝了 ${otherServerName(f)}？`,
    (f) =>
      `${otherServerName(f)} 的日志${lastEntryPhrase(f.lastIndex, f.lastTerm)}；${actingServerName(f)} 的日志${lastEntryPhrase(f.ownIndex, f.ownTerm)}，${f.lastTerm > f.ownTerm ? '只是更长。按 Raft 的规则，最后任期更大的一方应当得票' : `比对方新。${otherServerName(f)} 可能缺少已提交的条目`}。`,
    (f) => `${actingServerName(f)} 拒绝：自己的日志比对方${f.lastTerm > f.ownTerm ? '长' : '新'}`,
    '日志较旧的候选人得不到投票。',
  ),
  countVote: defineExplanation(
    (f) => `为什么 ${actingServerName(f)} 仍是候选人？`,
    (f) =>
      `${actingServerName(f)} 在任期 ${f.term} 已得 ${f.members.length} 票，来自 ${servers(f.members)}；${votesNeededPhrase(f)}。`,
    (f) => `${otherServerName(f)} 的票到达 ${actingServerName(f)}`,
    '每张赞成票为候选人计一次。',
  ),
  countRefusal: defineExplanation(
    (f) => `为什么 ${actingServerName(f)} 还在等待？`,
    (f) =>
      `${otherServerName(f)} ${f.message === 'PreVoteResponse' ? '不会投票给它' : '拒绝投票'}。${actingServerName(f)} 已有 ${f.members.length} ${f.message === 'PreVoteResponse' ? '张预投票' : '票'}，${votesNeededPhrase(f)}，${f.because === 'lost' && !f.hasDecisions ? '已经不可能凑够：它等待领导者出现，或者自己的选举定时器到期' : '所以继续等待其他节点'}。`,
    (f) => `${otherServerName(f)} 的拒绝到达 ${actingServerName(f)}`,
    '被拒绝后，候选人继续等待其他节点。',
  ),
  ignoreLateVote: defineExplanation(
    () => '为什么这张票不起作用？',
    (f) =>
      f.message === 'PreVoteResponse'
        ? `${actingServerName(f)} 已不再征集任期 ${f.nextTerm} 的预投票，${otherServerName(f)} 的回复来晚了。`
        : `对 ${actingServerName(f)} 来说选举已经结束：它在任期 ${f.term} 不再是候选人，${otherServerName(f)} 的回复来晚了。`,
    (f) => `${otherServerName(f)} 迟到的回复到达 ${actingServerName(f)}`,
    '选举结果已定之后到达的回复不起作用。',
  ),
  winElection: defineExplanation(
    (f) => `为什么 ${actingServerName(f)} 是领导者？`,
    (f) =>
      `${actingServerName(f)} 在任期 ${f.term} ${f.members.length === 1 ? '只有自己的一票' : `得到 ${servers(f.members)} 的投票`}。${majoritySentence(f)}`,
    (f) =>
      f.count === f.majority && f.count > 1 && f.nextVoters.length === 0
        ? `第 ${f.count} 票到达：成为领导者`
        : '获得多数票：成为领导者',
    '候选人在当前任期内得到全体投票成员（宕机的也计入总数）的多数票，就成为领导者。',
  ),
  yieldToLeader: defineExplanation(
    (f) => `为什么 ${actingServerName(f)} 放弃竞选？`,
    (f) =>
      f.role === 'precandidate'
        ? `${actingServerName(f)} 正在征集预投票，却收到了任期 ${f.term} 的领导者 ${otherServerName(f)} 的消息。已有领导者，所以它成为跟随者。`
        : `${actingServerName(f)} 收到了 ${otherServerName(f)} 的消息，后者已在任期 ${f.term} 当选。候选人跟随本任期的领导者。`,
    (f) => `${actingServerName(f)} 让位给 ${otherServerName(f)}`,
    '候选人收到本任期领导者的消息后成为跟随者。',
  ),
  resetTimerByLeader: defineExplanation(
    (f) => `为什么 ${actingServerName(f)} 的定时器重新开始？`,
    (f) =>
      `${actingServerName(f)} 收到了任期 ${f.term} 的领导者 ${otherServerName(f)} 的消息。只要收得到领导者的消息，它就不发起选举。`,
    (f) => `${actingServerName(f)} 收到领导者的消息`,
    '收到当前领导者的消息会重置选举定时器。',
  ),
  resetTimerByVote: defineExplanation(
    (f) => `为什么 ${actingServerName(f)} 的定时器重新开始？`,
    (f) => `${actingServerName(f)} 把票投给了 ${otherServerName(f)}，留出时间让这次选举完成。`,
    (f) => `${actingServerName(f)} 重置选举定时器`,
    '投出赞成票会重置选举定时器。',
  ),

  initLeader: defineExplanation(
    (f) => `${actingServerName(f)} 对其他节点了解多少？`,
    (f) =>
      `${actingServerName(f)} 刚成为领导者，还一无所知：它先假定所有日志${f.index === 1 ? '都与自己一样是空的' : `到条目 ${f.index - 1} 为止都与自己一致`}，不一致时再后退。`,
    (f) => `${actingServerName(f)} 将 nextIndex 设为 ${f.index}`,
    '新领导者把 nextIndex 设为最后索引加一，把 matchIndex 设为 0。',
  ),
  appendNoop: defineExplanation(
    (f) => `为什么条目 ${f.index} 是空的？`,
    (f) => `${actingServerName(f)} 用一个空条目开始任期 ${f.term}。它一旦提交，之前的所有条目也随之提交。`,
    (f) => `${actingServerName(f)} 追加空条目 ${f.index}`,
    '新领导者追加一个属于自己任期的空条目。',
  ),
  heartbeatsWait: defineExplanation(
    (f) => `为什么 ${actingServerName(f)} 的心跳要等待？`,
    (f) =>
      `这里的心跳要等磁盘，和 etcd 一样：写日志和发消息在同一个循环里。这次写入需要 ${f.count} 毫秒，在此之前谁也收不到 ${actingServerName(f)} 的消息。`,
    (f) => `${actingServerName(f)} 写磁盘 ${f.count} 毫秒之后才发出心跳`,
    '心跳在写完磁盘之后才发出，和繁忙的 etcd 一样。',
  ),
  heartbeat: defineExplanation(
    (f) => `为什么 ${actingServerName(f)} 向所有节点发送消息？`,
    (f) => `${actingServerName(f)} 是任期 ${f.term} 的领导者，每隔一个心跳间隔就通知所有节点，这样就没有谁会发起选举。`,
    (f) => `${actingServerName(f)} ${f.heartbeat ? '发送心跳' : '向所有节点发送 AppendEntries'}`,
    '领导者每隔一个心跳间隔向所有节点发送 AppendEntries。',
  ),
  acceptCommand: defineExplanation(
    (f) => `为什么 ${actingServerName(f)} 的日志变长了？`,
    (f) =>
      `客户端 ${f.client} 把命令 ${f.command} 发给领导者 ${actingServerName(f)}，后者将其追加为日志条目 ${f.index}。存到多数节点上，才算提交。`,
    (f) => `${actingServerName(f)} 追加日志条目 ${f.index}：${f.command}`,
    '领导者把客户端的每条命令追加到日志。',
  ),
  awaitCommand: defineExplanation(
    (f) => `为什么 ${actingServerName(f)} 的日志没有变化？`,
    (f) =>
      `客户端 ${f.client} 再次向 ${actingServerName(f)} 请求 ${f.command}。这条命令已在 ${actingServerName(f)} 的日志中等待提交，所以不会追加第二次。`,
    (f) => `${actingServerName(f)} 再次收到请求 ${f.command}`,
    '命令已在领导者的日志中等待提交时，不会再次追加。',
  ),
  sendEntries: defineExplanation(
    (f) => `为什么 ${actingServerName(f)} 发送日志条目？`,
    (f) =>
      `${servers(f.others)} 可能缺少${entries(f.from, f.index)}，所以 ${actingServerName(f)} 从 nextIndex 开始发送。`,
    (f) => `${actingServerName(f)} 发送${entries(f.from, f.index)}`,
    '向缺少条目的节点发送从 nextIndex 开始的条目。',
  ),
  advanceMatch: defineExplanation(
    (f) => `${actingServerName(f)} 现在对 ${otherServerName(f)} 了解多少？`,
    (f) =>
      `${otherServerName(f)} 确认日志已经保存到条目 ${f.index}，所以 ${actingServerName(f)} 把它的 matchIndex 提高到 ${f.index}。`,
    (f) => `${otherServerName(f)} 确认日志条目 ${f.index}`,
    '成功后，matchIndex 和 nextIndex 越过已保存的条目。',
  ),
  stepBack: defineExplanation(
    (f) => `${actingServerName(f)} 为什么把 ${otherServerName(f)} 的 nextIndex 往回调？`,
    (f) =>
      `${otherServerName(f)} 的日志在条目 ${f.index} 处不一致，所以 ${actingServerName(f)} 把它的 nextIndex 降到 ${f.index}。`,
    (f) => `${actingServerName(f)} 把 ${otherServerName(f)} 的 nextIndex 调回 ${f.index}`,
    '被拒绝后，领导者往前再试一个条目。',
  ),
  jumpBack: defineExplanation(
    (f) => `${actingServerName(f)} 为什么把 ${otherServerName(f)} 的 nextIndex 往回调这么多？`,
    (f) =>
      f.otherTerm === 0
        ? `${otherServerName(f)} 的日志${f.lastIndex === 0 ? '是空的' : `止于条目 ${f.lastIndex}`}，所以 ${actingServerName(f)} 直接退到那里：nextIndex 为 ${f.index}。`
        : `${otherServerName(f)} 指明了冲突的任期 ${f.otherTerm}，所以 ${actingServerName(f)} 不必逐条后退：nextIndex 为 ${f.index}。`,
    (f) => `${actingServerName(f)} 把 ${otherServerName(f)} 的 nextIndex 一下调回 ${f.index}`,
    '有了提示，领导者一次跳过整个冲突的任期。',
  ),
  ignoreStaleResponse: defineExplanation(
    () => '为什么这条回复不起作用？',
    (f) => `${otherServerName(f)} 的回复没有告诉 ${actingServerName(f)} 任何新情况。`,
    (f) => `${actingServerName(f)} 没有从 ${otherServerName(f)} 得到新信息`,
    '没有新信息的回复不改变任何状态。',
  ),
  commitByCounting: defineExplanation(
    (f) => `为什么${entries(f.from, f.index)} 已提交？`,
    (f) => {
      const enough = f.broken === 'countSentAsAcked' ? '发出' : '确认过';
      const stores = f.broken === '' ? '已经保存' : `被算作已保存（这里${enough}就算）`;
      const own = f.otherTerm === f.term;
      return own
        ? `条目 ${f.index} 属于领导者当前的任期 ${f.term}，${servers(f.members)} ${stores}。${majoritySentence(f)}`
        : `条目 ${f.index} 属于任期 ${f.otherTerm}，${servers(f.members)} ${stores}。${actingServerName(f)} 是任期 ${f.term} 的领导者，但这里把旧条目的副本也计数。${majoritySentence(f)}`;
    },
    (f) => `${actingServerName(f)} 提交${entries(f.from, f.index)}`,
    '领导者自己任期的条目被多数派保存后即提交。',
  ),
  holdBackOldTerm: defineExplanation(
    (f) => `为什么条目 ${f.index} 没有提交？`,
    (f) =>
      `多数派都确认保存了条目 ${f.index}，但它属于任期 ${f.otherTerm}，而 ${actingServerName(f)} 是任期 ${f.term} 的领导者。旧条目的副本数不算数：以后的领导者仍可能覆盖它们。`,
    (f) => `${actingServerName(f)} 暂不提交任期 ${f.otherTerm} 的条目 ${f.index}`,
    '旧任期的条目不会因副本数而提交。',
  ),
  commitEarlier: defineExplanation(
    () => '为什么之前的条目也提交了？',
    (f) => `条目 ${f.index} 已提交，它之前的一切也随之提交：${entries(f.from, f.index - 1)}。`,
    (f) => `${entries(f.from, f.index)} 一并提交`,
    '一个条目提交时，它之前的所有条目也随之提交。',
  ),
  respondAfterApply: defineExplanation(
    () => '为什么现在才回复客户端？',
    (f) =>
      `${actingServerName(f)} 已应用日志条目 ${f.index}，可以告诉客户端了${f.hasDecisions ? '' : f.broken === '' ? '：它的命令不会再丢失' : '。但它的命令仍可能丢失：这里有规则被关闭'}。`,
    (f) => `${actingServerName(f)} 回复客户端 ${f.client}`,
    '条目应用之后才回复客户端。',
  ),

  acceptHeartbeat: defineExplanation(
    (f) => `这条消息给 ${actingServerName(f)} 带来了什么？`,
    (f) => `心跳不带任何条目：${otherServerName(f)} 借此表明自己仍是任期 ${f.term} 的领导者。`,
    (f) => `${actingServerName(f)} 接受心跳`,
    '不带条目的 AppendEntries 不改变日志。',
  ),
  failConsistencyCheck: defineExplanation(
    (f) => `为什么 ${actingServerName(f)} 拒绝了这些条目？`,
    (f) => `${mismatch(f)}只有之前的日志一致，条目才会被接受。`,
    (f) => `${actingServerName(f)} 拒绝：条目 ${f.index} 处不一致`,
    '之前的日志不一致时，条目被拒绝。',
  ),
  truncateConflict: defineExplanation(
    (f) => `为什么 ${actingServerName(f)} 删除了日志条目？`,
    (f) =>
      f.broken === 'overTruncate'
        ? `${otherServerName(f)} 的消息只到条目 ${f.from - 1} 为止。这里 ${actingServerName(f)} 把其后的条目一概删除，不论是否冲突。`
        : `${actingServerName(f)} 的${entries(f.from, f.from + f.count - 1)} 与任期 ${f.term} 的领导者 ${otherServerName(f)} 的日志冲突。以领导者的日志为准。`,
    (f) => `${actingServerName(f)} 删除${entries(f.from, f.from + f.count - 1)}`,
    '与领导者冲突的条目及其后的所有条目都被删除。',
  ),
  appendEntries: defineExplanation(
    (f) => `为什么 ${actingServerName(f)} 的日志变长了？`,
    (f) =>
      `${actingServerName(f)} 缺少${entries(f.from, f.index)}，于是从 ${otherServerName(f)} 那里取来${before(f)}。`,
    (f) => `${actingServerName(f)} 保存${entries(f.from, f.index)}`,
    '日志中还没有的条目被追加。',
  ),
  keepEntries: defineExplanation(
    (f) => `为什么 ${actingServerName(f)} 保留了这些条目？`,
    (f) => `${otherServerName(f)} 发来的条目 ${actingServerName(f)} 已经有了。不冲突的条目从不删除。`,
    (f) => `${actingServerName(f)} 已有这些条目`,
    '日志中已有的条目保持不变。',
  ),
  followCommit: defineExplanation(
    (f) => `${actingServerName(f)} 怎么知道条目 ${f.index} 已提交？`,
    (f) =>
      `领导者 ${otherServerName(f)} 在每条消息中都会说明。${actingServerName(f)} 跟着推进，但只到它确知一致的位置。`,
    (f) => `${actingServerName(f)} 将 commitIndex 提高到 ${f.index}`,
    'commitIndex 跟随领导者，但不超过消息已核对到的条目。',
  ),

  redirectClient: defineExplanation(
    (f) => `为什么 ${actingServerName(f)} 让客户端另找节点？`,
    (f) =>
      f.leader === 0
        ? `${actingServerName(f)} 不是领导者，也不知道谁是。${f.key === '' ? '只有领导者接受命令。' : '只有领导者能确定这样的读取是最新的。'}`
        : `${actingServerName(f)} 不是领导者。它让客户端 ${f.client} 去找任期 ${f.term} 的领导者 ${server(f.leader)}。`,
    (f) => `${actingServerName(f)} 让客户端 ${f.client} 另找节点`,
    '不是领导者的节点让客户端去找领导者。',
  ),

  ...leadershipRuleExplanations,
  ...membershipRuleExplanations,
  ...snapshotAndReadRuleExplanations,
};
