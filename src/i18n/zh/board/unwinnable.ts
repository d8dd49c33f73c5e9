import type { unwinnableTexts as english, Scope } from '../../en/board/unwinnable';

const grouped = (count: number): string => count.toLocaleString('zh-CN');

function scope({ servers, words, reads, actions }: Scope): string {
  return [
    `${servers} 个节点`,
    actions.includes('restart') ? '通信和重启不限' : '通信不限',
    `最多写 ${words} 个词`,
    ...(actions.includes('read') ? [`最多读 ${reads} 次`] : []),
  ].join('，');
}

export const unwinnableTexts: typeof english = {
  giveUp: '我认输',
  keepTrying: '接着试',
  replay: (title, isOwn, place, count) =>
    `${isOwn ? `你在“${title}”里的赢法` : `“${title}”的一种赢法`}，对上真正的 Raft（${place}/${count}）`,
  stopped: (move) => `Raft 在第 ${move} 步拦住了它。`,
  notStopped: '这一局哪条规则也拦不住：被打破的是一个假定。',
  next: '下一个',
  skip: '跳过',
  offer: '你没找到办法。你的设备可以把短的对局全试一遍。',
  scope: (what) => `范围：${scope(what)}。`,
  start: '试遍所有对局',
  stop: '停止',
  running: (positions, move) => `已有 ${grouped(positions)} 个局面，正在试第 ${move} 步。`,
  chart: '每一步新增的局面',
  depth: (count) => `${count} 步`,
  positions: grouped,
  unfinished: '未试完',
  safe: (moves) => `在消息不会延迟、也不会重复的棋盘上，${moves} 步之内没有一局能攻破 Raft。`,
  covered: (what, positions) =>
    `范围：${scope(what)}，共 ${grouped(positions)} 个局面。这不是证明：有些真实的 bug 要靠迟到的消息或更长的对局才能触发，这里搜不到。`,
  proof: '去看证明梗概',
  switchOff: '关掉一条规则',
  allOn: '规则全开',
  found: (moves, positions, title) =>
    `用“${title}”的节点和走法，最少 ${moves} 步就能造成这种后果。搜索看了 ${grouped(positions)} 个局面。`,
  rules: {
    'two-votes': '一个任期只投一票',
    'anybody-leads': '投票要比日志',
    half: '必须过半',
    'forgotten-vote': '选票写进磁盘',
    'old-leader': '拒绝旧任期',
    'last-term-only': '投票要比长短',
    'wiped-disk': '磁盘不丢数据（假定）',
    'stale-read': '读之前先确认在位',
    'forgotten-term': '任期写进磁盘',
    'just-append': '前一个条目要对得上',
    longest: '投票要比末尾任期',
    'figure-8': '只为本任期的条目数副本',
  },
};
