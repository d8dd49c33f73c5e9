/** How the lines that we write for an author are spelled, in English and in Chinese. */
import { quote } from './quotes';

/** The parts of the picture that the editor's menu can hide, and their names in Chinese lines. */
export const MENU_PARTS = { terms: '任期', logs: '日志', tallies: '计票', timers: '定时器', arrows: '箭头' };

export type MenuPart = keyof typeof MENU_PARTS;

/** The suffixes of a line that sends messages. Without `sentTo` or `only`, they go to every server. */
export interface Suffixes {
  /** The servers that the messages are sent to. Nothing is drawn for the others. */
  readonly sentTo?: readonly string[] | undefined;
  /** The servers that the messages reach. Those that are sent to the others are drawn as lost. */
  readonly only?: readonly string[] | undefined;
  /** The server whose messages wait until they're released. */
  readonly heldFor?: string;
  readonly losesReplies?: boolean;
  readonly losesAnswer?: boolean;
  readonly stopsWhenSent?: boolean;
  /** Stops when a message reaches this server. */
  readonly stopsAt?: string;
}

type Names = readonly string[];

const joined = (separator: string, parts: readonly (string | false | undefined)[]) =>
  parts.filter(Boolean).join(separator);

const ENGLISH = {
  /** The values that a puzzle's writes store. */
  words: ['tea', 'jam', 'cake', 'honey', 'rice', 'plum', 'salt', 'egg', 'fig', 'nut'],
  with: (line: string, { sentTo, only, heldFor, losesReplies, losesAnswer, stopsWhenSent, stopsAt }: Suffixes) =>
    joined(', ', [
      line,
      sentTo && (sentTo.length > 0 ? `sent only to ${sentTo.join(' ')}` : 'not sent'),
      only && `only to ${only.join(' ') || 'nobody'}`,
      heldFor && `held for ${heldFor}`,
      losesReplies && 'replies lost',
      losesAnswer && 'answer lost',
      stopsWhenSent && 'until sent',
      stopsAt && `until ${stopsAt} hears`,
    ]),
  heartbeats: (leader: string) => `${leader} sends heartbeats`,
  timeout: (server: string) => `${server} times out`,
  ask: (from: string, to: string) => `${from} asks ${to} for its vote`,
  elect: (server: string, by?: Names) => `elect ${server}${by ? ` by ${by.join(' ')}` : ''}`,
  copy: (from: string, to: string, index: number) => `copy ${from} to ${to} up to entry ${index}`,
  transfer: (to: string) => `transfer leadership to ${to}`,
  write: (command: string, at: string) => `write ${command} at ${at}`,
  retry: (at: string) => `retry at ${at}`,
  read: (key: string, at: string) => `read ${key} at ${at}`,
  secondClient: ', from client 2',
  goOn: 'go on',
  heal: 'heal',
  partition: (groups: readonly Names[]) => `cut ${groups.map((group) => group.join(' ')).join(' | ')}`,
  servers: {
    crash: (who: string) => `crash ${who}`,
    restart: (who: string) => `restart ${who}`,
    pause: (who: string) => `pause ${who}`,
    resume: (who: string) => `resume ${who}`,
    wipe: (who: string) => `wipe ${who}`,
    isolate: (who: string) => `isolate ${who}`,
    rejoin: (who: string) => `rejoin ${who}`,
  },
  link: (change: keyof typeof LINK_CHANGES, from: string, to: string, isBothWays = false) =>
    isBothWays ? `${change} between ${from} and ${to}` : `${change} ${from} to ${to}`,
  scene: 'scene',
  skip: 'skip',
  poster: 'poster',
  count: (servers: number) => `servers ${servers}`,
  names: (servers: Names) => `servers ${servers.join(' ')}`,
  firstEntry: (index: number) => `first entry ${index}`,
  row: {
    join: (name: string, parts: readonly (string | false)[]) => `${name}: ${joined(', ', parts)}`.trimEnd(),
    leader: 'leader',
    candidate: 'candidate',
    down: 'down',
    term: (term: number) => `term ${term}`,
    vote: (name: string | null) => `voted for ${name ?? 'nobody'}`,
  },
  option: (name: string) => `with ${name}`,
  ruleOff: (name: string) => `without ${name}`,
  instantDisks: 'slow disk 0 ms',
  site: (name: string, servers: Names) => `site ${name}: ${servers.join(' ')}`,
  roundTrip: (one: string, other: string, ms: number) => `round trip ${one} ${other} ${ms} ms`,
  client: (isShown: boolean): string => (isShown ? 'show client' : 'hide client'),
  note: (text: string) => `note ${text}`,
  point: {
    line: (target: string, words: string) => joined(' ', ['point at', target, words && quote(words)]),
    client: (id: number): string => (id > 1 ? `client ${id}` : 'client'),
    entry: (server: string, index: number) => `${server} entry ${index}`,
    arrow: (from: string, to: string, isLate?: boolean) => `${isLate ? 'held ' : ''}${from} to ${to}`,
  },
  arrangement: (name: 'ring' | 'rows'): string => `as ${name}`,
  part: (name: MenuPart, isShown: boolean): string => `${isShown ? 'show' : 'hide'} ${name}`,
};

export type Spelling = typeof ENGLISH;

const LINK_CHANGES = { cut: '切断', repair: '修复', hold: '扣住', release: '放行', drop: '丢弃', duplicate: '重复' };

const CHINESE: Spelling = {
  words: ['茶', '果酱', '蛋糕', '蜂蜜', '米饭', '李子', '盐', '鸡蛋', '红枣', '花生'],
  with: (line, { sentTo, only, heldFor, losesReplies, losesAnswer, stopsWhenSent, stopsAt }) =>
    joined('，', [
      line,
      sentTo && (sentTo.length > 0 ? `先只发给 ${sentTo.join(' ')}` : '暂不发送'),
      only && (only.length > 0 ? `只发给 ${only.join(' ')}` : '谁也收不到'),
      heldFor && `扣住发给 ${heldFor} 的消息`,
      losesReplies && '回复丢失',
      losesAnswer && '给客户端的回复丢失',
      stopsWhenSent && '直到发出',
      stopsAt && `直到 ${stopsAt} 收到`,
    ]),
  heartbeats: (leader) => `${leader} 发送心跳`,
  timeout: (server) => `${server} 超时`,
  ask: (from, to) => `${from} 向 ${to} 拉票`,
  elect: (server, by) => `${server} 当选${by ? `，由 ${by.join(' ')} 投票` : ''}`,
  copy: (from, to, index) => `${from} 复制给 ${to}，到条目 ${index} 为止`,
  transfer: (to) => `把领导权交给 ${to}`,
  write: (command, at) => `向 ${at} 写入 ${command}`,
  retry: (at) => `向 ${at} 重试`,
  read: (key, at) => `从 ${at} 读取 ${key}`,
  secondClient: '，来自客户端 2',
  goOn: '继续',
  heal: '网络恢复',
  partition: (groups) => `分区 ${groups.map((group) => group.join(' ')).join(' | ')}`,
  servers: {
    crash: (who) => `${who} 宕机`,
    restart: (who) => `${who} 重启`,
    pause: (who) => `${who} 暂停`,
    resume: (who) => `${who} 恢复`,
    wipe: (who) => `清空 ${who} 的磁盘`,
    isolate: (who) => `${who} 断网`,
    rejoin: (who) => `${who} 重新联网`,
  },
  link: (change, from, to, isBothWays) =>
    isBothWays ? `${LINK_CHANGES[change]} ${from} 和 ${to} 之间` : `${LINK_CHANGES[change]} ${from} 到 ${to}`,
  scene: '场景',
  skip: '跳过',
  poster: '封面',
  count: (servers) => `${servers} 个节点`,
  names: (servers) => `节点 ${servers.join(' ')}`,
  firstEntry: (index) => `起始索引 ${index}`,
  row: {
    join: (name, parts) => `${name}: ${joined('，', parts)}`.trimEnd(),
    leader: '领导者',
    candidate: '候选人',
    down: '宕机',
    term: (term) => `任期 ${term}`,
    vote: (name) => `投给 ${name ?? '无'}`,
  },
  option: (name) => `启用 ${name}`,
  ruleOff: (name) => `关闭 ${name}`,
  instantDisks: '磁盘耗时 0 毫秒',
  site: (name, servers) => `机房 ${name}：${servers.join(' ')}`,
  roundTrip: (one, other, ms) => `往返 ${one} ${other} ${ms} 毫秒`,
  client: (isShown) => (isShown ? '显示 客户端' : '隐藏 客户端'),
  note: (text) => `备注 ${text}`,
  point: {
    line: (target, words) => joined(' ', ['指向', target, words && quote(words)]),
    client: (id) => (id > 1 ? `客户端 ${id}` : '客户端'),
    entry: (server, index) => `${server} 的条目 ${index}`,
    arrow: (from, to, isLate) => `${isLate ? '扣住的 ' : ''}${from} 到 ${to}`,
  },
  arrangement: (name) => (name === 'ring' ? '排成环' : '排成行'),
  part: (name, isShown) => `${isShown ? '显示' : '隐藏'} ${MENU_PARTS[name]}`,
};

/** The spelling in the language with this tag. */
export const spellingOf = (language: string): Spelling => (language.startsWith('zh') ? CHINESE : ENGLISH);
