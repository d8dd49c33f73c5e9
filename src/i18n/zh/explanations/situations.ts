import type { MessageSymbol } from '../../../engine/cluster-model';
import type { SituationText, SituationTexts } from '../../situation-text-params';
import { commonPhrases } from '../core/common-phrases';
import { booleanOptionNames } from '../player/option-names';

const { number, server, servers } = commonPhrases;

const sizeOf = (members: number): string =>
  members === 1
    ? '只剩一个成员了。'
    : `现在有${number(members)}个成员，多数派要${number(Math.floor(members / 2) + 1)}个。`;

const STALLED = '现在发出的写入提交不了，再发起选举也赢不了。';

function lostMessage(symbol: MessageSymbol, from: string, to: string): SituationText {
  switch (symbol) {
    case 'heartbeat':
      return [`${from} 发给 ${to} 的心跳丢了。`, `只要下一个及时赶到，${to} 就不会发起选举。`];
    case 'append':
      return [`${from} 发给 ${to} 的条目丢了。`, `领导者会一直重发，直到 ${to} 确认。`];
    case 'snapshot':
      return [`${from} 发给 ${to} 的快照丢了。`, `领导者会一直重发，直到 ${to} 确认。`];
    case 'vote':
    case 'prevote':
      return [`${from} 发给 ${to} 的投票请求丢了。`, `${from} 不必拿到每一票，过半就够。`];
    case 'granted':
    case 'pregranted':
      return [`${from} 投给 ${to} 的票丢了。`, `没送到的票，${to} 不能算。`];
    case 'denied':
    case 'predenied':
      return [`${from} 给 ${to} 的拒绝丢了。`, '没有回音，同样不算一票。'];
    case 'success':
    case 'rejected':
    case 'installed':
      return [`${from} 给 ${to} 的回复丢了。`, '领导者最迟在下一次心跳时再问。'];
    case 'handover':
      return [`${from} 发给 ${to} 的 TimeoutNow 丢了。`, `收不到它，${to} 就不会马上发起选举。`];
    case 'readindex':
    case 'readable':
      return [`${from} 发给 ${to} 的读取消息丢了。`, '客户端只好再问一次。'];
  }
}

export const situationTexts: SituationTexts = {
  twoLeaders: ({ leaders, able }) => [
    `${number(leaders.length)}个领导者：`,
    `${leaders.map(({ id, term }) => `任期 ${term} 的 ${server(id)}`).join('、')}。${able === null ? '谁都提交不了' : `只有 ${server(able)} 能提交`}新的写入。`,
  ],
  leaderCutOff: ({ leader }) => [
    `${server(leader)} 联系不上多数派。`,
    '它还以为自己是领导者，可现在发给它的写入提交不了。',
  ],
  tooFewUp: ({ down, all }) => [`${number(all)}个节点停了${number(down)}个：`, STALLED],
  noMajority: () => ['谁都联系不上多数派：', STALLED],
  removed: ({ server: id }) => [
    `${server(id)} 已被移除，自己却不知道。`,
    `它不停发起选举，把领导者一个个拉下台。对策是规则“${booleanOptionNames.stickyLeader}”。`,
  ],
  deaf: ({ server: id, disrupts }) => [
    `${server(id)} 发得出消息，却收不到。`,
    disrupts ? '它不停发起选举，把领导者一个个拉下台。对策是 PreVote。' : '它一遍遍拉票，都是白费。',
  ],
  brokenLink: ({ from, to, isOneWay, unled }) => [
    `${server(from)} ${isOneWay ? '到' : '和'} ${server(to)} ${isOneWay ? '' : '之间'}的链路断了。`,
    unled === null ? '领导者联系得上多数派就够了。' : `${server(unled)} 收不到心跳，所以会超时。`,
  ],
  staleCandidate: ({ server: id, term, ahead }) => [
    `${server(id)} 赢不了任期 ${term}：`,
    `它的日志落后，${servers(ahead)} 不投给它。`,
  ],
  splitVote: ({ term, candidates, isOver, winner }) => [
    '选票被瓜分了：',
    isOver
      ? `${servers(candidates)} 在任期 ${term} 都没过半。${winner === null ? '随机的超时会打破僵局。' : `后来 ${server(winner.id)} 赢得了任期 ${winner.term}。`}`
      : `${servers(candidates)} 都是任期 ${term} 的候选人，谁也过不了半数。`,
  ],
  lostWrite: ({ write, by, again }, isOwn) => [
    `${isOwn ? '你写的 ' : ''}${write} 丢了：`,
    `${server(by)} 覆盖了它。${again === null ? '它从来没有提交过。' : `客户端重发之后，它成了条目 ${again}。`}`,
  ],
  lostMessage: ({ symbol, from, to }) => lostMessage(symbol, server(from), server(to)),
  spare: ({ server: id }) => [`${server(id)} 还不是成员。`, '只有领导者能接纳它。'],
  joining: ({ server: id }) => [`${server(id)} 正在加入。`, '它先追上日志，然后才有投票权。'],
  joined: ({ server: id, members }) => [`${server(id)} 加入了。`, sizeOf(members)],
  left: ({ server: id, members }) => [`${server(id)} 退出了。`, sizeOf(members)],
};
