import type { boardTexts as english } from '../../en/board/board';
import { moveTexts } from './moves';
import { unwinnableTexts } from './unwinnable';

const TAPS = { restart: '重启', read: '读取', wipe: '清空磁盘' };

export const boardTexts: typeof english = {
  ...moveTexts,
  unwinnable: unwinnableTexts,
  title: '亲手让它出错',
  notRaft: '不是 Raft',
  firstGesture: (from, to) => `从 ${from} 拖到 ${to}，或者先点一个，再点另一个。`,
  gesture: (canWrite, actions) =>
    [
      '从一个节点拖到另一个，让它们通信。',
      canWrite && '按 + 写入。',
      actions.length > 0 && `点一下节点，可以${actions.map((action) => TAPS[action]).join('或')}。`,
    ]
      .filter(Boolean)
      .join(''),
  yourMoves: '你的走法',
  count: (count) => `${count} 步`,
  undo: '悔一步',
  hint: '提示',
  nextHint: '再提示',
  startOver: '重来',
  tryMove: (move, purpose) => `试试这一步：${move}。${purpose}`,
  learnsTerm: (from, to, term) =>
    `${to} 会拒绝，但 ${from} 能由此得知任期 ${term}，之后就可以在任期 ${term + 1} 竞选。`,
  raisesTerm: (to, term) => `${to} 不会投票，但两个节点都会处在任期 ${term}，下一次选举就能用更大的任期。`,
  searching: '正在搜索……',
  failed: '搜索程序没能加载。',
  distance: (count) => `从这里再走 ${count} 步就能赢。`,
  noWin: (covered) => (covered === 0 ? '从这里往下，我们没找到赢法。' : `从这里往下，${covered} 步之内赢不了。`),
  backTo: (count) => (count === 0 ? '回到开局' : `回到第 ${count} 步`),
  full: (most) => `已经走了 ${most} 步，棋盘放不下更多了。`,
  score: (count, fewest) => {
    if (fewest === null) return `你用了 ${count} 步。`;
    if (count > fewest) return `你用了 ${count} 步，其实 ${fewest} 步就够。`;
    return count < fewest ? `只用 ${count} 步，比我们知道的还少！` : `${count} 步，已是已知的最少步数。`;
  },
  tryAgain: '再试一次',
  byTheRules: '按 Raft 的规则再来',
  pick: '加上这条规则，你的哪一步最先走不一样？',
  picked: (own, right) => (own === right ? `对，是第 ${right} 步。` : `你选了第 ${own} 步，其实是第 ${right} 步。`),
  seeInTour: '去导览里看看',
  playAgain: '再玩一次',
  saveMoves: '把走法存为文本',
  openInEditor: '在编辑器中打开',
  openInFreePlay: '在沙盒中打开',
  check: {
    searching: '正在搜索赢法……',
    fewest: (count) => `这道题能赢，最少要 ${count} 步。`,
    won: (count) => `这道题 ${count} 步能赢。`,
    longer: (count) => `你的解法用了 ${count} 步。`,
    onlyOwn: (count) => `你的解法 ${count} 步获胜。`,
    noShorter: '没找到更短的赢法。',
    notFound: '没找到赢法。',
    covered: (count) => `${count} 步之内肯定赢不了。`,
    fails: '按棋盘上的走法，你的解法赢不了。',
    show: '看看这一局',
  },
  cutShort: (count) => `链接里的第 ${count} 步走不了，棋局停在它之前。`,
};
