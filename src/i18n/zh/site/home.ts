import type { homePageTexts as en } from '../../en/site/home';
import { commonPhrases } from '../core/common-phrases';

const { server, servers, number } = commonPhrases;

/** Inserts word joiners, so that the text is never broken across lines. */
const whole = (words: string): string => [...words].join('\u2060');
const said = (word: string): string => whole(`“${word}”`);
const enough = (all: number): number => Math.floor(all / 2) + 1;

interface Strength {
  readonly up: number;
  readonly all: number;
}

const isEnough = ({ up, all }: Strength): boolean => up >= enough(all);

const rest = ({ up, all }: Strength): string =>
  up === enough(all) ? `还剩${number(up)}个，刚好够多数。` : `还剩${number(up)}个，有${number(enough(all))}个就够。`;

export const homePageTexts: typeof en = {
  title: `${whole('看五个节点')}${whole('达成一致')}`,
  about: 'Raft 让多个节点保存同样的数据，坏掉几个也不丢。',
  words: ['茶', '面包', '牛奶', '豆腐', '果酱', '燕麦', '梨', '汤', '红豆', '玉米', '花生', '柠檬'],
  suggestions: ['李子', '鸡蛋', '盐', '大米'],
  word: '要保存的词',
  tell: '发送',
  sandbox: '打开沙盒',
  vote: '投下关键一票',
  stage: '实时集群',
  play: '播放',
  pause: '暂停',
  send: '复制这次运行的链接',
  sent: '链接已复制，朋友会看到你做的一切。',
  noLink: '链接已损坏，这里是一个新的集群。',
  crashMe: '让我宕机',
  restartMe: '重启我',

  say: {
    leads: ({ server: id, all }) => `现在由 ${server(id)} 领导。告诉它一个词，${number(all)}个节点都会记住。`,
    told: ({ word, leader, ...strength }) => {
      const { up, all } = strength;
      if (up === 0) return `没有一个节点在运行，${said(word)}要等${number(enough(all))}个节点回来。`;
      if (!isEnough(strength)) {
        return leader === null
          ? `${number(all)}个节点只剩${number(up)}个，不够多数，${said(word)}只能先等着。`
          : `${server(leader)} 记下了${said(word)}，但只剩${number(up)}个节点，谁也不能保证它不丢。`;
      }
      if (leader === null) return `现在没有领导者，${said(word)}要等一等。`;
      return `${server(leader)} 是领导者。它记下${said(word)}，再告诉其他节点。`;
    },
    kept: ({ word, leader, isFirst, newTerm }) => {
      const committed = `过半节点存下了${said(word)}，它已提交。`;
      if (isFirst) return `${committed}如果 ${server(leader)} 现在宕机呢？`;
      return committed + (newTerm === null ? '它不会再丢了。' : `颜色表示它写于任期 ${newTerm}。`);
    },
    leaderDown: ({ server: id }) => `领导者 ${server(id)} 宕机了。收不到心跳，其他节点的定时器就会走完。`,
    down: ({ server: id, ...strength }) => `${server(id)} 宕机了。${rest(strength)}`,
    tooFew: ({ up, all, word }) =>
      up === 0
        ? `${number(all)}个节点全部宕机，但记下的词都还在磁盘上。`
        : `${number(all)}个只剩${number(up)}个，什么也决定不了。` +
          (word === null ? '重启一个吧。' : `不过${said(word)}还在。重启一个吧。`),
    back: ({ server: id, leader, isBehind, ...strength }) => {
      const { up, all } = strength;
      if (!isEnough(strength)) return `${server(id)} 回来了，但只有${number(up)}个节点，还是不够。`;
      const again = up === enough(all) ? `有${number(up)}个节点，又够多数了。` : '';
      if (leader === null) return `${server(id)} 回来了。${again || '它记下的词都还在。'}`;
      if (isBehind) return `${server(id)} 回来了，${server(leader)} 把它错过的补给它。`;
      return `${server(id)} 回来了。${again || '它什么都没忘。'}`;
    },
    asks: ({ server: id, term, again, isFirst, all }) => {
      if (again) return `谁也没有得到${number(enough(all))}票，${server(id)} 在任期 ${term} 再次拉票。`;
      return isFirst
        ? `${server(id)} 超时，开启任期 ${term}。每个任期从一次选举开始，最多只有一个领导者。`
        : `${server(id)} 最先超时，开启任期 ${term}，向大家拉票。`;
    },
    asksToo: ({ server: id, all }) => `${server(id)} 也来拉票。只有一个能得到${number(enough(all))}票。`,
    vote: ({ voter, server: id, votes, all }) =>
      `${server(voter)} 投给 ${server(id)}：已有${number(votes)}票，需要${number(enough(all))}票。`,
    elected: ({ server: id, term, votes, word, knows, all }) => {
      const won = `${number(all)}票中得了${number(votes)}票，${server(id)} 当选任期 ${term} 的领导者`;
      if (word === null) return `${won}。`;
      return knows ? `${won}，${said(word)}也还在。` : `${won}。它没收到过${said(word)}，所以客户端会重试。`;
    },
    partitioned: ({ majority, stranded, word }) => {
      if (majority.length === 0) return '两边都不够多数，什么也提交不了。试试恢复网络吧。';
      if (word !== null) return `只有占多数的一边才能提交${said(word)}，客户端会一直重试，直到找对节点。`;
      return stranded === null
        ? `${servers(majority)} 还能互相通信，它们这一边占多数。`
        : `${server(stranded)} 联系不上多数节点了。它还以为自己是领导者，却提交不了新的写入。`;
    },
    stranded: ({ server: id, word, term }) =>
      `${server(id)} 还停留在任期 ${term}。它记下了${said(word)}，但联系不上多数节点，提交不了。`,
    replaced: ({ server: id, word, term }) =>
      `${said(word)}从未提交，任期 ${term} 的领导者在同一位置另有条目，所以 ${server(id)} 删掉了它。`,
    healed: (strength) =>
      isEnough(strength) ? '网络恢复了，节点之间又能通信了。' : '网络恢复了，但宕机的节点太多。重启一个吧。',
    stepsDown: ({ server: id, term }) => `${server(id)} 得知现在已是任期 ${term}，于是退位，成为跟随者。`,
  },
};
