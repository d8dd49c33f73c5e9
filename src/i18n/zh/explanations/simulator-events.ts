import type { Setting, TransitionFacts } from '../../../engine/trace/explain/transition-fact-types';
import type { simulatorEventExplanations as en } from '../../en/explanations/simulator-events';
import type { ExplanationTopicTexts, FactSentence } from '../../explanation-text-types';
import { formatPercent } from '../../format-numbers';
import { commonPhrases } from '../core/common-phrases';
import { formatChineseDuration } from '../core/format-times';
import { optionChangesSentence } from './option-changes';

const { server, servers } = commonPhrases;

export const explainEvent = (question: FactSentence, why: FactSentence, step: FactSentence): ExplanationTopicTexts => ({
  question,
  why,
  step,
});

/** Names a server, or the client if the ID is 0. */
const party = (id: number): string => (id === 0 ? '客户端' : server(id));
const me = (facts: TransitionFacts): string => party(facts.server);
const you = (facts: TransitionFacts): string => party(facts.other);
const message = (facts: TransitionFacts): string =>
  facts.heartbeat ? commonPhrases.heartbeat : commonPhrases.message[facts.message];
const way = (facts: TransitionFacts): string => `${me(facts)} 到 ${you(facts)} 的链路`;
const ways = (facts: TransitionFacts): string =>
  facts.isBothWays
    ? `${facts.site ? `${facts.site}和${facts.otherSite}` : `${servers([facts.server, facts.other].sort())} `}之间`
    : `${me(facts)} 到 ${you(facts)} `;

const REASONS = {
  cut: '链路已切断',
  loss: '网络把它丢失了',
  dropped: '它被人为丢弃',
  crashed: '接收方已经宕机',
};

/** Adds a space before text that starts with a Latin letter or a digit, to separate it from the preceding Chinese. */
const spaced = (text: string): string => (/^[!-~]/.test(text) ? ` ${text}` : text);

const range = ({ min, max }: TransitionFacts['latency']): string =>
  min === max ? formatChineseDuration(min) : `${formatChineseDuration(min)}到 ${formatChineseDuration(max)}`;

const share = (millionths: number, verb: string): string =>
  millionths === 0 ? `不再${verb}` : `现在有 ${formatPercent(millionths)} 会${verb}`;

const changesOf = ({ unchanged }: TransitionFacts, clauses: { readonly [Name in Setting]?: string }): string =>
  Object.entries(clauses)
    .flatMap(([name, clause]) => (unchanged.includes(name as Setting) ? [] : clause))
    .join('，');

const SHAPES = { uniform: '均匀', triangular: '三角', tail: '长尾' };

const linkChange = (f: TransitionFacts, where: string, near = where): string =>
  changesOf(f, {
    latency: `${near}消息现在要走 ${range(f.quality.latency)}`,
    shape: `${where}延迟改为${SHAPES[f.quality.shape]}分布`,
    loss: `${where}消息${share(f.quality.loss, '丢失')}`,
    duplication: `${where}消息${share(f.quality.duplication, '重复')}`,
  });

const networkChange = (f: TransitionFacts): string => linkChange(f, '', f.hasSites ? '机房内的' : '');

function timingChange(f: TransitionFacts): string {
  const { electionMin: min, electionMax: max, heartbeat } = f.timing;
  if (f.isEtcd) return `集群改用 etcd 的默认设置，超时是 ${range({ min, max })}`;
  const timing = changesOf(f, {
    timeouts: `超时现在是 ${range({ min, max })}`,
    heartbeat: `心跳改为每 ${formatChineseDuration(heartbeat)}一次`,
  });
  return f.changes.length === 0 ? timing : `${timing}。${optionChangesSentence(f.changes).replace(/。$/, '')}`;
}

const LOST = { cut: '链路切断', loss: '途中丢失', dropped: '人为丢弃', crashed: '接收方已宕机' };

/** Which servers store a write that a client was told is done. Empty if that is unknown, as after a snapshot. */
const storedBy = ({ members, servers: all }: TransitionFacts): string => {
  if (members.length === 0) return '';
  return members.length === all ? '每个节点都存有它。' : `${servers(members)} 存有它，已是多数派。`;
};

const sides = ({ groups }: TransitionFacts): string => groups.map((group) => `一侧是 ${servers(group)}`).join('，');

/** Why a request to a server had no effect. */
const nothing = (f: TransitionFacts): string => {
  if (f.because === 'down') return '它没有运行，所以什么也没有发生。';
  return f.because === 'notLeader'
    ? '它不是领导者，所以什么也没有发生。'
    : '它是领导者，但目前不能这样做，所以什么也没有发生。';
};

const TOO_FEW = '正在运行的选举定时器不到两个，什么都没有改变。';

export const simulatorEventExplanations: typeof en = {
  electionTimer: explainEvent(
    (f) => `为什么 ${me(f)} 的定时器到期了？`,
    (f) => `整个选举超时期间，${me(f)} 都没有收到领导者的消息。`,
    (f) => (f.because === 'forced' ? `${me(f)} 被人为提前超时` : `${me(f)} 的选举定时器到期`),
  ),
  crash: explainEvent(
    (f) => `${me(f)} 失去了什么？`,
    (f) =>
      f.broken === ''
        ? `${me(f)} 宕机了。已写入磁盘的${f.hasDecisions ? '内容' : '任期、投票和日志'}都还在，其余全部丢失。`
        : `${me(f)} 宕机了。任期和日志在磁盘上，但这里不把投票写入磁盘：它忘记了自己在任期 ${f.term} 投给了 ${server(f.votedFor)}。`,
    (f) => `${me(f)} 宕机${f.broken === '' ? '' : '，丢失了投票'}`,
  ),
  pause: explainEvent(
    (f) => `${me(f)} 现在做什么？`,
    (f) => `${me(f)} 已暂停。它保留状态但不处理任何事情，到达的消息排队等待。`,
    (f) => `${me(f)} 被暂停`,
  ),
  resume: explainEvent(
    (f) => `${me(f)} 现在做什么？`,
    (f) => `${me(f)} 继续运行。它按顺序处理等待的消息，也许会发现情况早已变化。`,
    (f) => `${me(f)} 继续运行`,
  ),
  expireTimer: explainEvent(
    (f) => `${me(f)} 接下来会怎样？`,
    (f) => `${me(f)} 的定时器被人为提前到期。`,
    (f) => `${me(f)} 的定时器被人为提前到期`,
  ),
  alignTimers: explainEvent(
    () => '大家同时超时会怎样？',
    (f) =>
      f.because === '' ? TOO_FEW : '所有选举定时器在此刻同时到期。候选人都先投自己一票，几乎没有谁能得到多数派。',
    () => '所有选举定时器被人为同时到期',
  ),
  spreadTimers: explainEvent(
    () => '现在谁来参选？',
    (f) =>
      f.because === '' ? TOO_FEW : `${me(f)} 现在超时，其余节点每隔 ${f.count} 毫秒才轮到一个，这段时间足够它当选。`,
    () => '选举定时器被人为依次到期',
  ),
  setClock: explainEvent(
    (f) => `${me(f)} 的时钟现在走得怎样？`,
    (f) => `${me(f)} 的时钟现在以真实时间 ${formatPercent(f.rate)} 的速度走。它的定时器以自己的时钟为准。`,
    (f) => `${me(f)} 的时钟改变`,
  ),
  setDisk: explainEvent(
    (f) => `${me(f)} 的磁盘现在有多快？`,
    (f) => `${me(f)} 的磁盘现在写一次需要 ${range(f.latency)}。写入完成之后它才会回复。`,
    (f) => (f.isOneOfSeveral ? '多个节点的磁盘速度改变' : `${me(f)} 的磁盘速度改变`),
  ),
  partition: explainEvent(
    () => '谁能与谁通信？',
    (f) =>
      f.groups.length < 2 ? '网络不再有分区。' : `网络断开了：${sides(f)}。只有拥有多数派的一侧才能选出领导者并提交。`,
    (f) => (f.groups.length < 2 ? '分区结束' : '网络被分区'),
  ),
  isolate: explainEvent(
    (f) => `${me(f)} 能与谁通信？`,
    (f) => `${me(f)} 被隔离。它和其他节点互相连不上。`,
    (f) => `${me(f)} 被隔离`,
  ),
  rejoin: explainEvent(
    (f) => `${me(f)} 能与谁通信？`,
    (f) => `${me(f)} 重新接入网络。`,
    (f) => `${me(f)} 重新接入网络`,
  ),
  cut: explainEvent(
    (f) => `${me(f)} 能把消息送到 ${you(f)} 吗？`,
    (f) => `${way(f)}被切断。相反方向是另一条链路。`,
    (f) => `${way(f)}被切断`,
  ),
  repair: explainEvent(
    (f) => `${me(f)} 能把消息送到 ${you(f)} 吗？`,
    (f) => `${ways(f)}的链路恢复畅通。`,
    (f) => `${ways(f)}的链路恢复畅通`,
  ),
  heal: explainEvent(
    () => '谁能与谁通信？',
    () => '网络已恢复：所有节点又能互相通信。',
    () => '网络恢复',
  ),
  hold: explainEvent(
    (f) => `从 ${me(f)} 到 ${you(f)} 的消息会怎样？`,
    (f) => `${way(f)}被拦截。消息在末端等待，直到放行。`,
    (f) => `${way(f)}被拦截`,
  ),
  release: explainEvent(
    (f) => `从 ${me(f)} 到 ${you(f)} 的消息会怎样？`,
    (f) => `${way(f)}已放行。在那里等待的消息现在到达。`,
    (f) => `${way(f)}已放行`,
  ),
  setNetwork: explainEvent(
    () => '网络现在状况如何？',
    (f) => `${networkChange(f)}。`,
    networkChange,
  ),
  setLink: explainEvent(
    (f) => `${ways(f)}的链路现在状况如何？`,
    (f) => `${linkChange(f, `${ways(f)}的`)}。`,
    (f) => linkChange(f, `${ways(f)}的`),
  ),
  resetLink: explainEvent(
    (f) => `${ways(f)}的链路现在状况如何？`,
    (f) => `${ways(f)}的链路恢复成和网络其余部分一样。`,
    (f) => `${ways(f)}的链路恢复正常`,
  ),
  setRoundTrip: explainEvent(
    ({ site, otherSite }) => `${site}和${otherSite}现在相隔多远？`,
    ({ site, otherSite, latency }) => `${site}和${otherSite}之间的往返时间现在是 ${range(latency)}。`,
    ({ site, otherSite, latency, isOneOfSeveral }) =>
      isOneOfSeveral ? '机房之间的往返时间改变' : `${site}和${otherSite}之间的往返时间现在是 ${range(latency)}`,
  ),
  setClientTimeout: explainEvent(
    () => '客户端要等多久？',
    (f) => `从现在起，新的请求如果 ${formatChineseDuration(f.interval)}内没有回复，客户端就会重试。`,
    () => '客户端的超时改变',
  ),
  resetTimeout: explainEvent(
    (f) => `${me(f)} 要等多久？`,
    (f) => `${me(f)} 现在和其他节点一样，从同一个范围里随机选取选举超时。`,
    (f) => `${me(f)} 改用集群的选举超时`,
  ),
  awaitHeartbeats: explainEvent(
    () => '定时器开始运行时会怎样？',
    () => '定时器即将开始运行。离领导者较远的跟随者会把第一个心跳在路上的时间也算进去。',
    () => '定时器即将开始运行',
  ),
  talk: explainEvent(
    (f) => `谁能收到 ${me(f)} 的消息？`,
    (f) => `定时器暂停，${f.other === 0 ? '没有节点' : `只有 ${you(f)} `}能收到 ${me(f)} 的消息。`,
    (f) => `${me(f)} 由你手动指挥`,
  ),
  submit: explainEvent(
    (f) => `${me(f)} 怎么处理这个请求？`,
    (f) => `定时器暂停期间，${me(f)} 收到 ${f.command}，但还没有发给其他节点。`,
    (f) => `${me(f)} 收到 ${f.command}`,
  ),
  letRun: explainEvent(
    () => '现在会怎样？',
    () => '定时器和客户端恢复运行。',
    () => '定时器和客户端恢复运行',
  ),
  lead: explainEvent(
    (f) => `${me(f)} 现在做什么？`,
    (f) =>
      f.count === 0
        ? `${me(f)} 把各个跟随者缺少的条目发给它们。`
        : `${me(f)} 追加一个空条目，因为旧任期的条目只能随本任期的条目一起提交。`,
    (f) => (f.count === 0 ? `${me(f)} 重新发送心跳` : `${me(f)} 追加空条目`),
  ),
  drop: explainEvent(
    () => '这条消息怎么了？',
    () => '一条消息被丢弃。Raft 能应对：重要的内容会重新发送。',
    () => '一条消息被丢弃',
  ),
  duplicate: explainEvent(
    () => '这条消息怎么了？',
    () => '一条消息被重复投递。Raft 能应对：重复的消息没有害处。',
    () => '一条消息被重复投递',
  ),
  deliver: explainEvent(
    () => '这条消息怎么了？',
    () => '一条消息被立即送达。',
    () => '一条消息被立即送达',
  ),
  clientRequest: explainEvent(
    (f) => `客户端 ${f.client} 想要什么？`,
    (f) => `客户端 ${f.client} 要把 ${f.command} 发给${f.other === 0 ? '它认为的领导者' : ` ${you(f)}`}。`,
    (f) => `客户端 ${f.client} 要发送 ${f.command}`,
  ),
  setClients: explainEvent(
    () => '客户端多久请求一次？',
    (f) =>
      f.interval === 0
        ? '客户端现在不再自动发送请求。'
        : `每个客户端现在约每 ${formatChineseDuration(f.interval)}自动发送一次请求，还在等回复时除外。`,
    () => '客户端负载改变',
  ),
  setTiming: explainEvent(
    () => '节点要等待多久？',
    (f) => `${timingChange(f)}。`,
    timingChange,
  ),
  setElectionTimeout: explainEvent(
    (f) => `${me(f)} 要等多久？`,
    (f) => `${me(f)} 的选举超时现在是 ${range(f.latency)}，定时器重新开始计时。`,
    (f) => `${me(f)} 的选举超时改变`,
  ),
  setElectionMin: explainEvent(
    (f) => `领导者没有消息，${me(f)} 还信它多久？`,
    (f) => `从现在起，${range(f.latency)}没有消息，${me(f)} 就认为领导者或多数派已经失联。`,
    (f) => `${me(f)} 的最短选举超时改变`,
  ),
  askVote: explainEvent(
    (f) => `${me(f)} 可以再要一次票吗？`,
    (f) =>
      f.count === 0
        ? `${me(f)} 不是候选人，不向谁要票。`
        : `${me(f)} 在同一任期再向 ${you(f)} 要票。没有回音的请求可以重发。`,
    (f) => `${me(f)} 再次要票`,
  ),
  retryRequest: explainEvent(
    (f) => `客户端 ${f.client} 等不到回复怎么办？`,
    (f) =>
      f.count === 0
        ? `客户端 ${f.client} 没有可以重试的请求。`
        : `客户端 ${f.client} 用原来的序列号向 ${me(f)} 重试，所以命令不会执行两次。`,
    (f) => `客户端 ${f.client} 重试`,
  ),
  setOptions: explainEvent(
    () => '现在哪些规则有效？',
    (f) => `${optionChangesSentence(f.changes)}所有节点立即照此运行。`,
    (f) => optionChangesSentence(f.changes).replace(/。$/, ''),
  ),
  crashClient: explainEvent(
    (f) => `客户端 ${f.client} 还记得什么？`,
    (f) => `客户端 ${f.client} 崩溃了。未完成的请求已有记录，但现在它收不到任何回复。`,
    (f) => `客户端 ${f.client} 崩溃`,
  ),
  restartClient: explainEvent(
    (f) => `客户端 ${f.client} 现在做什么？`,
    (f) =>
      f.count === 0
        ? `客户端 ${f.client} 回来了，没有未完成的请求。`
        : `客户端 ${f.client} 回来了，用原来的序列号重试未完成的请求，所以什么都不会执行两次。`,
    (f) => `客户端 ${f.client} 重启`,
  ),
  addServer: explainEvent(
    (f) => `${me(f)} 可以做什么？`,
    (f) => `${me(f)} 已启动，日志为空。它还不属于任何配置，等待领导者把它加入。`,
    (f) => `增加 ${me(f)}`,
  ),
  changeMembers: explainEvent(
    (f) => `为什么 ${me(f)} 没有任何变化？`,
    (f) => `${me(f)} 被要求变更成员。${nothing(f)}`,
    (f) => `${me(f)} 被要求变更成员`,
  ),
  transfer: explainEvent(
    (f) => `为什么 ${me(f)} 没有移交领导权？`,
    (f) => `${me(f)} 被要求把领导权移交给 ${server(f.target)}。${nothing(f)}`,
    (f) => `${me(f)} 被要求把领导权移交给 ${server(f.target)}`,
  ),
  compact: explainEvent(
    (f) => `为什么 ${me(f)} 没有生成快照？`,
    (f) =>
      f.because === 'down'
        ? `${me(f)} 被要求生成快照，但它没有运行。`
        : `${me(f)} 被要求生成快照，但上次快照之后它没有应用新的条目。`,
    (f) => `${me(f)} 被要求生成快照`,
  ),
  wipe: explainEvent(
    (f) => `${me(f)} 忘掉了什么？`,
    (f) => `${me(f)} 的磁盘被清空，任期、选票、日志和快照都没了。Raft 假定这种事不会发生。`,
    (f) => `${me(f)} 的磁盘被清空：任期、选票和日志都没了`,
  ),
  decide: explainEvent(
    (f) => `谁替 ${me(f)} 做决定？`,
    (f) => `${me(f)} 的下一个决定，已经有人替它做好了。`,
    (f) => `有人替 ${me(f)} 做了决定`,
  ),

  answersUnchecked: explainEvent(
    (f) => `${me(f)} 怎么知道自己还是领导者？`,
    (f) =>
      `它不知道。这里关闭了先确认的规则：${me(f)} 直接把 ${f.key} 在条目 ${f.index} 之后的值告诉客户端 ${f.client}，哪怕新的领导者早已改过它。`,
    (f) => `${me(f)} 未经确认就回复客户端 ${f.client}`,
  ),
  dropsPreVote: explainEvent(
    (f) => `为什么 ${me(f)} 不回复 ${you(f)}？`,
    (f) =>
      `${you(f)} 处于任期 ${f.otherTerm}，${me(f)} 处于任期 ${f.term}。这里旧任期的预投票请求得不到回复，所以 ${you(f)} 无从得知更高的任期。`,
    (f) => `${me(f)} 丢弃了 ${you(f)} 的预投票请求`,
  ),
  lastAnswer: explainEvent(
    (f) => `${you(f)} 最后一次回复是什么时候？`,
    (f) => `这是到达 ${me(f)} 的 ${you(f)} 的最后一条回复。`,
    (f) => `${you(f)} 的最后一条回复到达 ${me(f)}`,
  ),
  lastHeard: explainEvent(
    (f) => `${me(f)} 最后一次收到 ${you(f)} 的消息是什么时候？`,
    (f) => `这是 ${me(f)} 的选举定时器到期之前，最后一次收到 ${you(f)} 的消息。`,
    (f) => `${me(f)} 最后一次收到 ${you(f)} 的消息`,
  ),
  slowWrite: explainEvent(
    (f) => `${me(f)} 为什么没有动静？`,
    (f) => `${me(f)} 等磁盘等了 ${f.count} 毫秒，其间什么也发不出去，心跳也不例外。`,
    (f) => `${me(f)} 开始写磁盘，用时 ${f.count} 毫秒，其间没有发出任何消息`,
  ),
  lose: explainEvent(
    (f) => `为什么 ${me(f)} 的${message(f)}没有到达？`,
    (f) => `从 ${me(f)} 到 ${you(f)} 的${message(f)}丢失了：${REASONS[f.reason]}。`,
    (f) => `从 ${me(f)} 到 ${you(f)} 的${spaced(message(f))}未能到达（${LOST[f.reason]}）`,
  ),
  wait: explainEvent(
    (f) => `为什么这条${message(f)}没有被处理？`,
    (f) => `${me(f)} 的${message(f)}已在 ${you(f)} 处，但必须等待：${you(f)} 正忙于写磁盘、已暂停，或链路被拦截。`,
    (f) => `${me(f)} 的${message(f)}在 ${you(f)} 处等待`,
  ),
  diskWrite: explainEvent(
    (f) => `${me(f)} 刚才在等什么？`,
    (f) => `${me(f)} 的任期、投票和日志已写入磁盘，依赖它们的消息可以发出了。`,
    (f) => `${me(f)} 已写入磁盘`,
  ),
  clientAsks: explainEvent(
    (f) => `客户端 ${f.client} 想要什么？`,
    (f) => `客户端 ${f.client} 把 ${f.command} 发给 ${you(f)}。`,
    (f) => `客户端 ${f.client} 发送 ${f.command}`,
  ),
  clientRetries: explainEvent(
    (f) => `为什么客户端 ${f.client} 再次请求？`,
    (f) =>
      f.because === 'named'
        ? `客户端 ${f.client} 没有及时得到回复，于是再次询问 ${you(f)}。这个请求当初指定了节点，所以客户端不会自己另找别的节点：${f.command} 只能等 ${you(f)}。`
        : `客户端 ${f.client} 没有及时得到回复，于是把 ${f.command} 发给 ${you(f)}。序列号保证命令不会执行两次。`,
    (f) => `客户端 ${f.client} 再次发送 ${f.command}`,
  ),
  clientGivesUp: explainEvent(
    (f) => `客户端 ${f.client} 的请求结果如何？`,
    (f) =>
      f.key === ''
        ? `客户端 ${f.client} 放弃了 ${f.command}。它无法知道命令是否会生效。`
        : `客户端 ${f.client} 不再等 ${f.key} 的值。它没有得到回复，不过读请求什么都不改变，重新读一次就行。`,
    (f) => `客户端 ${f.client} 放弃了 ${f.command}`,
  ),
  clientDone: explainEvent(
    (f) => `客户端 ${f.client} 的请求结果如何？`,
    (f) => {
      if (f.other === 0) return `客户端 ${f.client} 收到了对 ${f.command} 的回复。`;
      if (f.key !== '') return `${you(f)} 已把 ${f.key} 的值告诉客户端 ${f.client}。`;
      const done = `客户端 ${f.client} 从 ${you(f)} 得到了回复：${f.command} 已完成`;
      if (f.broken !== '') return `${done}，但仍可能丢失：这里有规则被关闭。`;
      return `${done}${f.hasDecisions ? '' : '，不会再丢失'}。${storedBy(f)}`;
    },
    (f) => `客户端 ${f.client} 的 ${f.command} 已完成`,
  ),
  clientRefused: explainEvent(
    (f) => `为什么 ${f.command} 没有改动任何值？`,
    (f) =>
      f.isIncrement
        ? `${f.command} 要把键的值加 1，但现在的值不是能加 1 的整数，所以什么都没改。`
        : `只有旧值与 ${f.command} 写明的一致，它才生效。${f.other === 0 ? '集群中' : `${you(f)} 上`}的旧值不同，所以什么都没改。`,
    (f) => `${f.command} 没有改动任何值`,
  ),
  clientRedirected: explainEvent(
    (f) => `客户端 ${f.client} 转向哪里？`,
    (f) =>
      f.leader === 0
        ? `${you(f)} 不是领导者，也不知道谁是，所以客户端 ${f.client} 会改问另一个节点。`
        : `${you(f)} 不是领导者，所以客户端 ${f.client} 转向 ${server(f.leader)}。`,
    (f) => `客户端 ${f.client} 转向${f.leader === 0 ? '另一个节点' : spaced(server(f.leader))}`,
  ),
  clientIgnores: explainEvent(
    () => '为什么这条回复不起作用？',
    (f) => `客户端 ${f.client} 已不再等待这条回复。`,
    (f) => `客户端 ${f.client} 忽略了一条回复`,
  ),
  quiet: explainEvent(
    () => '发生了什么？',
    (f) => (f.server === 0 ? '没有任何变化。' : `${me(f)} 没有任何变化。`),
    () => '没有变化',
  ),
};
