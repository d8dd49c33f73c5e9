import type { MessageSymbol } from '../../../engine/cluster-model';
import type { ElectionCause, SituationTexts } from '../../situation-text-params';
import { commonPhrases } from '../core/common-phrases';
import { startupTexts } from '../core/startup-texts';
import { booleanOptionNames } from '../sandbox/option-names';

const { number, server, servers } = commonPhrases;

const sizeOf = (members: number): string =>
  members === 1
    ? '只剩一个成员了。'
    : `现在有${number(members)}个成员，多数派要${number(Math.floor(members / 2) + 1)}个。`;

const STALLED = '新的写入无法提交，也没有节点能赢得新的选举。';

function lostMessage(symbol: MessageSymbol, from: string, to: string): string {
  switch (symbol) {
    case 'heartbeat':
      return `${from} 发给 ${to} 的心跳丢了。`;
    case 'append':
      return `${from} 发给 ${to} 的条目丢了。`;
    case 'snapshot':
      return `${from} 发给 ${to} 的快照丢了。`;
    case 'vote':
    case 'prevote':
      return `${from} 发给 ${to} 的投票请求丢了。`;
    case 'granted':
    case 'pregranted':
      return `${from} 投给 ${to} 的票丢了。`;
    case 'denied':
    case 'predenied':
      return `${from} 给 ${to} 的拒绝丢了。`;
    case 'success':
    case 'rejected':
    case 'installed':
      return `${from} 给 ${to} 的回复丢了。`;
    case 'handover':
      return `${from} 发给 ${to} 的 TimeoutNow 丢了。`;
    case 'readindex':
    case 'readable':
      return `${from} 发给 ${to} 的读取消息丢了。`;
  }
}

function afterLostMessage(symbol: MessageSymbol, from: string, to: string): string {
  switch (symbol) {
    case 'heartbeat':
      return `只要下一个及时赶到，${to} 就不会发起选举。`;
    case 'append':
      return `领导者会一直重发，直到 ${to} 确认。`;
    case 'snapshot':
      return `领导者会一直重发，直到 ${to} 确认。`;
    case 'vote':
    case 'prevote':
      return `${from} 不必拿到每一票，过半就够。`;
    case 'granted':
    case 'pregranted':
      return `没送到的票，${to} 不能算。`;
    case 'denied':
    case 'predenied':
      return '收不到回复，效果和被拒绝一样。';
    case 'success':
    case 'rejected':
    case 'installed':
      return '领导者最迟会在下一次心跳时重试。';
    case 'handover':
      return `收不到它，${to} 就不会马上发起选举。`;
    case 'readindex':
    case 'readable':
      return '客户端只能重试。';
  }
}

const few = (ids: readonly number[]): string => (ids.length > 3 ? `${number(ids.length)}个节点` : `${servers(ids)} `);

const fewWrites = (writes: readonly string[]): string =>
  writes.length > 3 ? `${writes[0]} 到 ${writes.at(-1)}` : writes.join('、');

const CAUSES: Readonly<Record<ElectionCause, string>> = {
  split: '上一轮票分散了，',
  lostVotes: '上一轮有选票丢了，',
  lostHeartbeats: '心跳丢了，于是 ',
  lateHeartbeats: '心跳来得太晚，于是 ',
  cutLink: '联系不上领导者，',
};

const AWAY = { crashed: '宕机了', paused: '暂停了', unreachable: '联系不上' };

const WAYS_TO_READ = {
  log: '这次读和写入一样走了日志。',
  confirmed: '回答之前，多数派确认了领导者仍然在任。',
  lease: '领导者确知自己还在任。',
  unchecked: '它没有向多数派确认，这个值可能已经过时。',
};

const answer = (key: string, value: string | null): string => (value === null ? `${key} 为空` : `${key} = ${value}`);

export const situationSentences: SituationTexts['sentences'] = {
  leaderless: ({ fallen, isPaused }) =>
    fallen === null
      ? startupTexts.app.quiet
      : `${server(fallen)} ${isPaused ? '暂停' : '宕机'}了。收不到它的心跳，跟随者就会超时。`,
  outdatedLeader: ({ leader, term }) => `${server(leader)} 还以为自己是领导者，但其他节点已经进入任期 ${term}。`,
  tooSlow: () => '消息太慢，每次选举还没完成就超时了。',
  election: ({ candidates, term, isPreVote, cause, deposed, fallen }) => {
    if (isPreVote) return `${few(candidates)}先询问自己能否赢得选举。`;
    const asks = `${few(candidates)}在任期 ${term} 请求投票。`;
    if (fallen !== undefined) return `${server(fallen)} 宕机了。${asks}`;
    if (deposed !== undefined) return `${server(deposed)} 退位了。${asks}`;
    return cause === null ? asks : CAUSES[cause] + asks;
  },
  elected: ({ leader: { id, term }, isAfterTie }) =>
    isAfterTie
      ? `随机超时打破了僵局，${server(id)} 在任期 ${term} 当选。`
      : `${server(id)} 赢得选举，成为任期 ${term} 的领导者。`,
  deposed: ({ server: id, term }) => `${server(id)} 得知已经到了任期 ${term}，于是退位。`,
  heartbeats: ({ leader }) => `${server(leader)} 是领导者。它的心跳（小圆点）会重置跟随者的定时器。`,
  stream: ({ leader }) => `${server(leader)} 是领导者，把每个请求复制给其他节点。`,
  away: ({ servers: ids, how, leader }) => `${few(ids)}${AWAY[how]}，不过 ${server(leader)} 仍有多数派。`,
  termClimbs: ({ servers: ids }) => `${few(ids)}被隔离了。每次选举失败，任期都会再涨一次。`,
  returning: ({ server: id, term, leader }) =>
    `${server(id)} 带着任期 ${term} 回来了，比领导者 ${server(leader)} 的还高。`,
  disrupted: ({ server: id, leader }) =>
    `${server(id)} 带着更高的任期回来，迫使正常工作的领导者 ${server(leader)} 退位。`,
  back: ({ server: id }) => `${server(id)} 回来了，并从磁盘恢复了任期和日志。`,
  healed: () => '网络恢复了。',
  snapshotTaken: ({ server: id, index }) => `${server(id)} 把条目 ${index} 及之前的日志换成了快照。`,
  snapshotSent: ({ server: id, leader }) => `${server(id)} 缺的条目 ${server(leader)} 已经丢弃，只好发快照。`,
  catchingUp: ({ servers: ids, leader }) => `${few(ids)}回来了，${server(leader)} 正在补发缺少的条目。`,
  caughtUp: ({ servers: ids }) => `${few(ids)}追上了领导者的日志。`,
  matchTooHigh: ({ server: id, leader, index }) =>
    `${server(leader)} 以为 ${server(id)} 还有条目 ${index}，不会再发一遍。`,
  seeksLeader: ({ write }) => `${write === null ? '读请求' : `${write} `}还没有领导者接收，客户端在等。`,
  sending: ({ write, server: id }) => `客户端把 ${write} 发给 ${server(id)}。`,
  copying: ({ write, server: id }) => `${server(id)} 把 ${write} 追加到日志，再复制给跟随者。`,
  stuck: ({ write, server: id }) => `${server(id)} 联系不上多数派，所以 ${write} 一直无法提交。`,
  committed: ({ write, server: id, isByRules }) =>
    isByRules ? `${write} 已复制到多数派，因此已提交。` : `${server(id)} 提交了 ${write}。`,
  unanswered: ({ write, server: id, isDown }) =>
    `${write === null ? '读请求' : `${write} `}没有得到回复，因为 ${server(id)} ${isDown ? '宕机了' : '已不是领导者'}。`,
  lateWrite: ({ write, after }) => `${write} 比 ${after} 先发出，却后到，所以最后生效。`,
  overwriting: ({ write, index, leader }) =>
    `${write ?? `条目 ${index}`} 曾在多数节点上，却没提交过，${server(leader)} 可以覆盖它。`,
  reading: ({ server: id, isChecked }) =>
    isChecked ? `${server(id)} 要等多数派回应，才回答这次读。` : `客户端向 ${server(id)} 读取。`,
  readWaits: ({ server: id }) => `读请求只能等待。${server(id)} 联系不上多数派，它的值可能已经过时。`,
  read: ({ server: id, key, value, how }) => `${server(id)} 回答 ${answer(key, value)}。${WAYS_TO_READ[how]}`,
  staleRead: ({ server: id, key, value, newer }) =>
    `读到了旧值：${server(id)} 回答 ${answer(key, value)}，可 ${newer} 早已提交。`,
  lostCommit: ({ write, index, leader }) => `${write ?? `条目 ${index}`} 提交过，领导者 ${server(leader)} 却没有它。`,
  sharedTerm: ({ servers: ids, term }) => `${servers(ids)} 都是任期 ${term} 的领导者。这绝不该发生。`,
  twoLeaders: ({ leaders, able }) =>
    `${number(leaders.length)}个领导者：${servers(leaders.map(({ id }) => id))}。${able === null ? '谁都没有' : `只有 ${server(able)} 有`}多数派支持。`,
  leaderCutOff: ({ leader }) => `${server(leader)} 联系不上多数派，但还以为自己是领导者。`,
  tooFewUp: ({ down, all }) =>
    down === all
      ? '节点全都停了，不过数据还在磁盘上。'
      : `${number(all)}个节点停了${number(down)}个，剩下的凑不成多数派。`,
  noMajority: () => '谁都联系不上多数派。',
  removed: ({ server: id, deposed }) =>
    `${server(id)} 不知道自己已被移除，${deposed === undefined ? '它发起的选举不断干扰领导者' : `它发起的选举迫使 ${server(deposed)} 退位`}。`,
  deaf: ({ server: id, remedy }) =>
    `${server(id)} 收不到消息，${remedy ? '不停发起赢不了的选举。对策是 PreVote。' : '一再请求投票，却始终等不到回复。'}`,
  brokenLink: ({ from, to, isOneWay, unled }) =>
    `${server(from)} ${isOneWay ? '到' : '和'} ${server(to)} ${isOneWay ? '' : '之间'}的链路断了${unled === null ? '' : `，${server(unled)} 收不到心跳`}。`,
  staleCandidate: ({ server: id, term, deposed }) =>
    `${server(id)} ${deposed === undefined ? '' : `迫使 ${server(deposed)} 退位，自己却`}因为日志落后，无法在任期 ${term} 当选。`,
  splitVote: ({ term }) => `选票被瓜分了：任期 ${term} 没有候选人得票过半。`,
  lostWrite: ({ writes, retried, by }, isOwn) =>
    retried.length === 0
      ? `${isOwn ? '你写的 ' : ''}${fewWrites(writes)} 没提交就丢了。客户端对此却无从得知。`
      : `${server(by)} 覆盖了 ${fewWrites(writes)}。客户端没等到回复就重试了，所以 ${fewWrites(retried)} 又回来了。`,
  lostMessage: ({ symbol, from, to }) => lostMessage(symbol, server(from), server(to)),
  spare: ({ server: id }) => `${server(id)} 还不是成员，只有领导者能接纳它。`,
  joining: ({ server: id }) => `${server(id)} 正在加入：先追上日志，然后才有投票权。`,
  joined: ({ server: id, members }) => `${server(id)} 加入了。${sizeOf(members)}`,
  left: ({ server: id, members }) => `${server(id)} 退出了。${sizeOf(members)}`,
};

const details: SituationTexts['details'] = {
  tooSlow: () => ({ more: 'Raft 依然安全，但超时必须远长于消息的往返时间，集群才能继续工作。', button: '恢复网速' }),
  termClimbs: () => ({ more: '收不到心跳就会超时，凑不齐多数又赢不了。' }),
  returning: () => ({ more: '领导者一听说更高的任期，就必须退位。' }),
  disrupted: () => ({ more: '有了 PreVote，被隔离的节点就不会增加任期。' }),
  snapshotTaken: () => ({ more: '快照里存着这些条目执行后的值。' }),
  matchTooHigh: ({ server: id }) => ({
    more: `matchIndex 只增不减。要等到下一次选举，或者把 ${server(id)} 移除后重新加入，它才能追上。`,
  }),
  stuck: () => ({ more: '虚线的条目还没有提交，以后的领导者可以覆盖它。' }),
  unanswered: () => ({ more: '客户端无从知道结果。重发时带着同一个序号，所以不会执行两次。', button: '再发一次' }),
  lateWrite: () => ({ more: '这两次写入是并发的，谁先谁后都正确，顺序由日志决定。' }),
  overwriting: () => ({ more: '只有领导者当前任期的条目，才能靠统计副本数来提交。' }),
  staleRead: ({ server: id }) => ({ more: `${server(id)} 没问多数派，直接用自己的副本回答。` }),
  twoLeaders: ({ leaders, able }) => ({
    more: `${leaders.map(({ id, term }) => `${server(id)} 在任期 ${term}`).join('，')}。${able === null ? '谁都提交不了' : `只有 ${server(able)} 能提交`}新的写入。`,
  }),
  leaderCutOff: () => ({ more: '它仍然能接收新的写入，但无法提交。' }),
  tooFewUp: () => ({ more: STALLED }),
  noMajority: () => ({ more: STALLED }),
  removed: () => ({
    more: `对策是规则“${booleanOptionNames.stickyLeader}”。`,
    button: `打开“${booleanOptionNames.stickyLeader}”`,
  }),
  deaf: () => ({ button: '打开 PreVote' }),
  brokenLink: ({ unled }) => ({
    more: unled === null ? '领导者联系得上多数派就够了。' : `所以 ${server(unled)} 会超时。`,
  }),
  staleCandidate: ({ ahead }) => ({ more: `${servers(ahead)} 的日志比它新，不会投票给它。` }),
  splitVote: ({ candidates }) => ({ more: `${servers(candidates)} 同时参选。随机的超时会打破僵局。` }),
  lostWrite: ({ writes, retried, by }) =>
    retried.length === 0
      ? {
          more: `写入被 ${server(by)} 覆盖了。在客户端看来，这和回复来得慢没有区别。`,
          button: writes.length === 1 ? '再发一次' : `重发 ${writes.at(-1)}`,
        }
      : { more: '新领导者把重发的请求追加成了自己任期里的新条目。' },
  lostMessage: ({ symbol, from, to }) => ({ more: afterLostMessage(symbol, server(from), server(to)) }),
};

export const situationTexts: SituationTexts = { sentences: situationSentences, details };
