/** Rewrites Chinese instructions and settings to their English form, so that there's only one grammar to parse. */
import type { Site } from '../../sim';
import { inUsualSpelling } from './other-spellings';
import { QUOTED } from './quotes';
import type { ServerNames } from './words';

type Rewrite = readonly [pattern: RegExp, english: string];

/** Compiles a table of Chinese patterns and their English replacements. Spaces in a pattern are optional. */
const rewrites = (table: Readonly<Record<string, string>>): readonly Rewrite[] =>
  Object.entries(table).map(([zh, en]) => [new RegExp(`^${zh.replaceAll(' ', ' ?')}$`, 'u'), en]);

const WHO = '([^:]+?)';
const TIME = String.raw`(?<![\w.])(\d[\d.]*(?: [~到至-] \d[\d.]*)? (?:毫秒|秒|ms|s))`;

const PERCENT = String.raw`(?<![\w.])(\d[\d.]* %)`;

const TIMES = String.raw`((?<![\w.])\d+|[一二两三四五六七八九十]) 次`;

const LINK_VERBS = {
  切断: 'cut',
  修复: 'repair',
  扣住: 'hold',
  放行: 'release',
  丢弃: 'drop',
  重复: 'duplicate',
  送达: 'deliver',
};

const LINK_LINES = Object.entries(LINK_VERBS).flatMap(([zh, en]) => [
  [`${zh} ${WHO} (?:到|发给) ${WHO} (?:的(?:消息|链路|连接))?`, `${en} $1 to $2`],
  [`${zh} ${WHO} [和与] ${WHO} (?:之间)?(?:的(?:消息|链路|连接))?`, `${en} between $1 and $2`],
  [`${zh} ([^:]+[>→←↔][^:]+)`, `${en} $1`],
]);

const LINK_SETTINGS = [
  ['丢包率?', 'loss', PERCENT],
  ['重复率', 'duplication', PERCENT],
  ['延迟', 'delay', TIME],
].flatMap(([zh, en, amount]) => [
  [`${zh} ${amount}`, `${en} $1`],
  [`${zh} ${WHO} 到 ${WHO} ${amount}`, `${en} $1 to $2 $3`],
  [`${zh} ${WHO} [和与] ${WHO} 之间 ${amount}`, `${en} between $1 and $2 $3`],
  [`${zh} ${WHO} [和与] ${WHO} ${amount}`, `${en} $1 and $2 $3`],
  [`${zh} ${WHO} ${amount}`, `${en} $1 $2`],
]);

const SLOW_DISK = '(?:慢磁?盘|磁盘(?:变慢|耗时|延迟))';

const CONDITIONS = rewrites({
  '(?:消息)? 发出': 'sent',
  '客户端 收到(?:回复)?': 'the client hears',
  '(?:条目|第) (\\d+) 条? (?:被|已)?提交': 'entry $1 commits',
  '(?:有人|有节点) (?:当选|成为领导者)': 'somebody leads',
  '(?:有人|有节点) 超时': 'somebody times out',
  [`${WHO} (?:当选|成为领导者)`]: '$1 leads',
  [`${WHO} 超时`]: '$1 times out',
  [`${WHO} 回复`]: '$1 answers',
  [`${WHO} 收到`]: '$1 hears',
});

const CLAUSE_START =
  /,? ?(?=来自客户端|(?<!, ?先)只发给|谁也收不到|直到|给客户端的回复丢失|(?<!给客户端的)回复丢失)|, ?(?=先只发给|暂不发送|扣住发[给往]|(?:sent )?only to |not sent|held for |until |from client |\w+ lost)/i;

const CLAUSES = rewrites({
  '只发给 (.+)': 'only to $1',
  '先只发给 (.+)': 'sent only to $1',
  暂不发送: 'not sent',
  '扣住发[给往] (.+?) (?:的消息)?': 'held for $1',
  '来自客户端 (\\d+)': 'from client $1',
  谁也收不到: 'only to nobody',
  给客户端的回复丢失: 'answer lost',
  回复丢失: 'replies lost',
});

const LINES = rewrites({
  '(\\d+) [个台](?:节点|服务器)': 'servers $1',
  '(?:机房|站点) ([^:]+?) : ([^:]*)': 'site $1: $2',
  [`往返(?:时间|延迟)? ${WHO} ${TIME}`]: 'round trip $1 $2',
  '起始索引:? (\\d+)': 'first entry $1',
  '启用 ([^:]+)': 'with $1',
  '关闭 ([^:]+)': 'without $1',
  '插图:? (\\p{L}.*)': 'figure $1',
  '(?:网络|(?:网络)?分区)(?:恢复(?:正常)?|愈合|修复|解除|结束|消失)了?': 'heal',
  '(?:恢复|修复|解除|结束)(?:网络|(?:网络)?分区)': 'heal',
  [`${WHO} (?:宕机|崩溃)了?,? (?:并且?|[然之随]?后)?[又再]?(?:重启|恢复)`]: 'crash and restart $1',
  继续: 'go on',
  '放行(?:全部|所有)?(?:消息)?': 'release',
  [`等待? ${TIME}`]: 'wait $1',
  [`(?:等到|等待) ${WHO}`]: 'wait until $1',
  ...Object.fromEntries(LINK_SETTINGS),
  [`(?:选举)?超时(?:时间)? ${TIME}`]: 'timeout $1',
  [`(?:选举)?超时(?:时间)? ${WHO} ${TIME}`]: 'timeout $1 $2',
  [`${WHO} 的?(?:选举)?超时(?:时间)?[是为]? ${TIME}`]: 'timeout $1 $2',
  [`心跳(?:间隔)? ${TIME}`]: 'heartbeat $1',
  '聚焦 全部': 'focus all',
  [`聚焦 ${WHO}`]: 'focus $1',
  [`显示 ${WHO}`]: 'show $1',
  [`隐藏 ${WHO}`]: 'hide $1',
  '排成 环形?': 'as ring',
  '排成 行': 'as rows',
  '排成 状态图': 'as roles',
  ...Object.fromEntries(LINK_LINES),
  [`${SLOW_DISK} ${TIME}`]: 'slow disk $1',
  [`${SLOW_DISK} ${WHO} ${TIME}`]: 'slow disk $1 $2',
  [`${WHO} 的?${SLOW_DISK} ${TIME}`]: 'slow disk $1 $2',
  [`时钟 ${WHO} ${PERCENT}`]: 'clock $1 $2',
  [`时钟 ${WHO} 快 ${TIME}`]: 'clock $1 $2 ahead',
  [`时钟 ${WHO} 慢 ${TIME}`]: 'clock $1 $2 behind',
  [`优先级 ${WHO} (?<![\\w.])(\\d+)`]: 'priority $1 $2',
  [`${WHO} 的?优先级[是为]? (\\d+)`]: 'priority $1 $2',
  [`(?:把?领导权(?:转移|转让|移交|交)|(?:转移|转让|移交)领导权)[给到] ${WHO}`]: 'transfer leadership to $1',
  [`${WHO} 断网`]: 'isolate $1',
  [`${WHO} 重新联网`]: 'rejoin $1',
  [`(?:(?:网络)?分区|隔离) ${WHO}`]: 'cut $1',
  [`(?:加入|添加) ${WHO} 到 ${WHO}`]: 'add $1 to $2',
  [`[把将] ${WHO} (?:加入|添加)到? ${WHO}`]: 'add $1 to $2',
  [`[在向] ${WHO} (?:加入|添加) ${WHO}`]: 'add $2 to $1',
  [`(?:加入|添加) ${WHO}`]: 'add $1',
  [`移除 ${WHO}`]: 'remove $1',
  [`(?:客户端)? [向在] ${WHO} 写入 (.*)`]: 'write $2 at $1',
  '写入 (?!:)(.*)': 'write $1',
  [`(?:客户端)? [从在向] ${WHO} 读取 (.+)`]: 'read $2 at $1',
  '读取 (?!:)(.+)': 'read $1',
  [`(?:客户端)? [向在] ${WHO} 重试`]: 'retry at $1',
  '(?:客户端)? 重试': 'retry',
  [`${WHO} 再?向 ${WHO} (?:拉票|要票)`]: '$1 asks $2 for its vote',
  [`${WHO} 同意投票`]: '$1 grants the vote',
  [`${WHO} 拒绝投票`]: '$1 refuses the vote',
  [`${WHO} 收下条目`]: '$1 takes the entries',
  [`${WHO} 拒收条目`]: '$1 refuses the entries',
  [`${WHO} 保留到条目 (\\d+)`]: '$1 keeps up to entry $2',
  [`${WHO} 提交到条目 (\\d+)`]: '$1 commits up to entry $2',
  [`${WHO} 快照到条目 (\\d+)`]: '$1 snapshots up to entry $2',
  [`${WHO} 不保存任期`]: '$1 does not save its term',
  [`${WHO} 不保存选票`]: '$1 does not save its vote',
  [`${WHO} 不保存日志`]: '$1 does not save its log',
  [`${WHO} 在任期 (\\d+) 当选,? 由 ${WHO} 投票`]: 'elect $1 in term $2 by $3',
  [`${WHO} 在任期 (\\d+) 当选`]: 'elect $1 in term $2',
  [`${WHO} 当选,? 由 ${WHO} 投票`]: 'elect $1 by $2',
  [`${WHO} 当选`]: 'elect $1',
  [`${WHO} 复制[给到] ${WHO},? 到条目 (\\d+) (?:为止)?`]: 'copy $1 to $2 up to entry $3',
  [`${WHO} 复制[给到] ${WHO}`]: 'copy $1 to $2',
  [`${WHO} [又再]?(?:连续)? (?:(?:选举)?超时了? ${TIMES}|${TIMES}超时)`]: '$1 times out $2$3 times',
  [`${WHO} [又再]?(?:连续)?发送?(?:心跳 ${TIMES}| ${TIMES}心跳)`]: '$1 sends heartbeats $2$3 times',
  [`${WHO} (?:同时)?(?:(?:选举)?超时|发起选举)`]: '$1 times out',
  [`${WHO} 发送?心跳`]: '$1 sends heartbeats',
  [`${WHO} (?:生成)?快照`]: 'snapshot $1',
  [`清空 ${WHO} (?:的? (?:磁盘|数据))?`]: 'wipe $1',
  [`${WHO} 的? (?:(?:磁盘|数据) 被?(?:清空|丢失)|(?:清空|丢失) (?:磁盘|数据))`]: 'wipe $1',
  [`${WHO} (?:宕机|崩溃)`]: 'crash $1',
  [`${WHO} 重启`]: 'restart $1',
  [`${WHO} 暂停`]: 'pause $1',
  [`${WHO} 恢复`]: 'resume $1',
});

/** The Chinese words that can follow `with`, `without`, `figure`, `show`, or `hide`. */
export const CHINESE_WORDS: Readonly<Record<string, string>> = {
  空操作: 'no-op',
  预投票: 'pre-vote',
  选举限制: 'election-restriction',
  一致性检查: 'consistency-check',
  循环: 'loop',
  环形: 'ring',
  环: 'ring',
  行: 'rows',
  分步: 'steps',
  静止: 'still',
  实时: 'live',
  速度: 'speed',
  沙盒: 'sandbox',
  不含: 'without',
  定时器: 'timers',
  任期: 'terms',
  提交: 'commit',
  客户端: 'client',
  值: 'values',
  判定: 'verdicts',
  日志: 'logs',
  角色: 'roles',
  计票: 'tallies',
  箭头: 'arrows',
  消息: 'messages',
  索引: 'indexes',
  键: 'keys',
  时钟: 'clock',
  未知: 'unknown',
  不知情: 'unaware',
  和: 'and',
};

/**
 * The maximum length of a Chinese instruction, not counting quoted text. A whole line in either language may be twice
 * as long. A limit is needed because some patterns take cubic time.
 */
export const LONGEST_INSTRUCTION = 300;

/**
 * Rewrites a normalized line to its standard English form. A line that's too long or matches no pattern is returned
 * unchanged.
 */
export const inEnglish = (line: string, { sites = [] }: ServerNames = []): string =>
  line.length > 2 * LONGEST_INSTRUCTION ? line : inUsualSpelling(translated(line, sites));

function translated(line: string, sites: readonly Site[]): string {
  if (!/\p{sc=Han}/u.test(line)) return line;
  const quotes: string[] = [];
  const mask = (text: string) => `"${quotes.push(text) - 1}"`;
  // The patterns would split a name such as 呼和浩特 at 和.
  const masked = sites
    .filter(({ name }) => /[和与到]/.test(name) && name.length > 1)
    .reduce((text, { name }) => text.replaceAll(name, mask), line.replace(new RegExp(QUOTED, 'g'), mask));
  if (masked.length > LONGEST_INSTRUCTION) return line;
  const [head, ...clauses] = masked.replace(/[.。]$/, '').split(CLAUSE_START);
  const english = [headInEnglish(head), ...clauses.map(clauseInEnglish)].join(', ');
  if (english.startsWith(head) && !/^(?:write|read|go on|wait|retry) |times? out|sends/i.test(head)) return line;
  return english.replace(/"(\d+)"/g, (whole, i) => quotes[i] ?? whole);
}

function rewritten(text: string, table: readonly Rewrite[]): string {
  const [pattern, english] = table.find(([one]) => one.test(text)) ?? [];
  return pattern && english ? text.replace(pattern, english).replace(/ +/g, ' ').trim() : text;
}

/** Matches the Chinese filler words for “then” and “again,” and the particle that marks a completed action. */
const FILLERS =
  /^(?:然后|接着|随后),? ?|(?:[再又]一?次?|重新)(?=超时|宕机|崩溃|重启|当选|发送?心跳|发起选举)|(?<=超时|宕机|崩溃|重启|当选|恢复)了$/g;

function headInEnglish(head: string): string {
  const bare = /写入|读取/.test(head) ? head : head.replace(FILLERS, '');
  const line = rewritten(bare, LINES);
  if (line === bare) return head;
  if (line.startsWith('wait until ')) return `wait until ${rewritten(line.slice('wait until '.length), CONDITIONS)}`;
  if (!/^(?:with|without|figure|show|hide) /.test(line)) return line;
  return line
    .replace(new RegExp(Object.keys(CHINESE_WORDS).join('|'), 'g'), (word) => ` ${CHINESE_WORDS[word]} `)
    .trim();
}

const clauseInEnglish = (clause: string): string =>
  clause.startsWith('直到') ? `until ${rewritten(clause.slice(2).trim(), CONDITIONS)}` : rewritten(clause, CLAUSES);
