import type { MarkTexts } from '../../mark-text-params';
import { commonPhrases } from '../core/common-phrases';

const { list, number, server, servers, share } = commonPhrases;

const SERVERS = {
  plain: '是一个节点：一台存着自己副本的计算机。',
  crashed: '宕机了，只留下磁盘上的东西。',
  paused: '暂停了，恢复之前什么也不处理。',
  leader: '是领导者：接收请求，再复制给别人。',
  stranded: '自以为是领导者，却没有多数派支持。',
  candidate: '正在拉票，过半才能当领导者。',
  follower: '是跟随者，定时器走完就会参选。',
  outsider: '没有投票权，不计入多数派。',
};

export const markTexts: MarkTexts = {
  server: ({ id, state }) => `${server(id)} ${SERVERS[state]}`,
  crown: ({ id, isWon }) =>
    isWon
      ? `王冠表示 ${server(id)} 赢得了选举。在得知更大的任期之前，它都是领导者。`
      : `空心王冠表示 ${server(id)} 想当领导者，还需要过半的选票。`,
  noop: () => '这是一个空条目。新领导者提交它，就连带提交了前面的所有条目。',
  timer: ({ id, milliseconds }) => `${server(id)} 的定时器：如果不被重置，${milliseconds} 毫秒后它就参选。`,
  entry: ({ id, index, term, holders, all, state }) => {
    const entry = index === null ? '这个条目' : `${server(id)} 的条目 ${index} `;
    const name = term === null ? entry : `${entry.trim()}（任期 ${term}）`;
    const where = `${name}存在${share(holders, all)}上`;
    return {
      plain: `${where}。`,
      known: `${where}，${server(id)} 知道它已提交。`,
      unaware: `${name}已经提交，只是 ${server(id)} 还不知道。`,
      minority: `${where}，所以没有提交。`,
      uncounted: `${where}，但还没有领导者提交它。`,
    }[state];
  },
  retry: ({ original, isSkipped }) =>
    `客户端把${original === null ? '前面的一个条目' : `条目 ${original} `}重发了一次。${
      isSkipped ? '两份的序列号相同，所以节点只执行第一份。' : '节点没有检查序列号，所以两份都会执行。'
    }`,
  entries: ({ from, to }) => `这是条目 ${from} 至 ${to}，画得窄，好给新条目让位。`,
  snapshot: ({ id, index }) => `${server(id)} 的快照：日志执行到条目 ${index} 的结果。`,
  values: ({ id }) => `这是 ${server(id)} 按顺序执行条目后得到的值。`,
  tally: ({ id, isVotes, yes, all }) =>
    `${server(id)} 数到了${number(yes)}${isVotes ? '张票' : '份副本'}，过半要${number(Math.floor(all / 2) + 1)}${isVotes ? '张' : '份'}。`,
  strip: () => '一个圆圈代表一个节点，超过一半才是多数派。',
  cut: ({ sides }) =>
    sides.length === 2
      ? `消息过不了这条线：${servers(sides[0])} 联系不上 ${servers(sides[1])}。`
      : `网络被切成了${number(sides.length)}块，消息过不了红线。`,
  link: ({ from, to }) => `${server(from)} 发给 ${server(to)} 的消息过不了这条链路。`,
  client: ({ open }) =>
    open.length === 0 ? '客户端负责发出读写请求，现在没有在等回答。' : `客户端在等 ${list(open)} 的回答。`,
};
