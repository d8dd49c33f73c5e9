import type { homePageTexts as en } from '../../en/site/home';
import { commonPhrases } from '../core/common-phrases';

const { server, number } = commonPhrases;

/** Never broken between two lines. */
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
  words: ['茶', '面包', '牛奶'],
  suggestions: ['李子', '鸡蛋', '盐', '大米'],
  word: '一个词',
  tell: '告诉它们',
  sandbox: '打开沙盒',
  stage: '实时集群',
  play: '播放',
  pause: '暂停',
  send: '把这一幕发给朋友',
  sent: '链接已复制，朋友会看到你做的一切。',
  noLink: '链接已损坏，这里是一个新的集群。',
  crash: (id) => `让 ${server(id)} 宕机`,
  restart: (id) => `重启 ${server(id)}`,
  crashMe: '让我宕机',
  restartMe: '重启我',
  stored: (words) => (words.length === 0 ? '什么也没有保存' : `保存着${words.join('、')}`),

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
    kept: ({ word, leader, isFirst }) =>
      `过半节点已确认记下${said(word)}。${isFirst ? `现在让 ${server(leader)} 宕机，它会丢吗？` : '它不会再丢了。'}`,
    leaderDown: ({ server: id }) => `${server(id)} 宕机了。其他节点察觉到它没了声音。`,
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
    asks: ({ server: id, again, all }) =>
      again
        ? `谁也没有得到${number(enough(all))}票，${server(id)} 再次拉票。`
        : `${server(id)} 最先等不及，开始向大家拉票。`,
    asksToo: ({ server: id, all }) => `${server(id)} 也来拉票。只有一个能得到${number(enough(all))}票。`,
    vote: ({ voter, server: id, votes, all }) =>
      `${server(voter)} 投给 ${server(id)}：已有${number(votes)}票，需要${number(enough(all))}票。`,
    elected: ({ server: id, votes, word, knows, ...strength }) => {
      const { up, all } = strength;
      const won = `${number(all)}票中得了${number(votes)}票，${server(id)} 当选新的领导者`;
      if (!isEnough(strength)) return `${won}，但只剩${number(up)}个节点，什么也决定不了。重启一个吧。`;
      if (word !== null && !knows) return `${won}。它没听说过${said(word)}，你又告诉了它一遍。`;
      const more = up - enough(all) + 1;
      return (
        `${won}${word === null ? '' : `，而且还记得${said(word)}`}。` +
        (up < all ? `现在再让${number(more)}个宕机。` : '')
      );
    },
  },
};
