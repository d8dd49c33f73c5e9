/** A scenario's text with its lines in their Chinese spelling. */
import { CHINESE_WORDS } from './chinese-lines';
import { linesOf, parseScenario } from './parse-lesson';
import { mapOutsideQuotes } from './words';

/** In order: each works on what those before it have left. */
const SPELLINGS: readonly (readonly [RegExp, string])[] = [
  [/^servers (\d+)$/, '$1 个节点'],
  [/^first entry/, '起始索引'],
  [/^wait until /, '等到 '],
  [/,? until /, '，直到 '],
  [/, only to nobody/, '，谁也收不到'],
  [/, only to/, '，只发给'],
  [/, replies lost/, '，回复丢失'],
  [/, answer lost/, '，给客户端的回复丢失'],
  [/^write ([^，]+) at ([^，]+)/, '向 $2 写入 $1'],
  [/^read ([^，]+) at ([^，]+)/, '从 $2 读取 $1'],
  [/^retry at ([^，]+)/, '向 $1 重试'],
  [/^elect (\S+) in term (\d+)/, '$1 在任期 $2 当选'],
  [/^elect (\S+)/, '$1 当选'],
  [/当选 by (.+)/, '当选，由 $1 投票'],
  [/^copy (\S+) to/, '$1 复制给'],
  [/,? up to entry (\d+)/, '，到条目 $1 为止'],
  [/^crash (.+)/, '$1 宕机'],
  [/^restart (.+)/, '$1 重启'],
  [/^pause (.+)/, '$1 暂停'],
  [/^resume (.+)/, '$1 恢复'],
  [/^snapshot (.+)/, '$1 生成快照'],
  [/^cut between (.+)/, '切断 $1 之间'],
  [/^cut (.+) to /, '切断 $1 到 '],
  [/^cut (?=.*\|)/, '分区 '],
  [/^(delay .+) to /, '$1 到 '],
  [/entry (\d+) commits/, '条目 $1 提交'],
  [/(\d+) entr(?:y|ies)/, '$1 个条目'],
  ...Object.entries({
    '^cut': '隔离',
    '^heal': '网络恢复',
    '^go on': '继续',
    '^write': '写入',
    '^wait': '等待',
    '^delay': '延迟',
    '^timeout': '超时时间',
    '^heartbeat': '心跳间隔',
    '^add': '加入',
    '^remove': '移除',
    '^focus all': '聚焦全部',
    '^focus': '聚焦',
    '^as ring': '排成环',
    '^as rows': '排成行',
    'sends heartbeats': '发送心跳',
    'times out': '超时',
    'time out': '同时超时',
    '(?:the )?client': '客户端',
    somebody: '有人',
    leads: '当选',
    answers: '回复',
    hears: '收到',
    sent: '发出',
    ms: '毫秒',
    and: '和',
    'voted for': '投给',
    leader: '领导者',
    candidate: '候选人',
    down: '宕机',
    term: '任期',
  }).map(([en, zh]) => [new RegExp(`(?<![^\\s,])${en}(?![^\\s,，])`, 'g'), zh] as const),
];

const LISTS: Readonly<Record<string, string>> = {
  show: '显示',
  hide: '隐藏',
  figure: '插图',
  with: '启用',
  without: '关闭',
};

function lineInChinese(line: string): string {
  const [verb, ...words] = line.split(/[ ,]+/);
  const wordOf = (word: string) => Object.keys(CHINESE_WORDS).find((zh) => CHINESE_WORDS[zh] === word) ?? word;
  if (Object.hasOwn(LISTS, verb)) return [LISTS[verb], ...words.map(wordOf)].join(' ');
  const spelled = mapOutsideQuotes(line, (part) => SPELLINGS.reduce((text, [en, zh]) => text.replace(en, zh), part));
  return spelled.replace(/([\p{sc=Han}]) (?=\p{sc=Han})/gu, '$1').replaceAll(', ', '，');
}

/** Sentences stay as they are, and so does each line whose Chinese spelling would mean something else. */
export function inChinese(text: string): string {
  const meaningOf = (lines: readonly string[]) => JSON.stringify(parseScenario(lines.join('\n')));
  const english = linesOf(text);
  const meaning = meaningOf(english);
  const chinese = english.map((line) => (/^\s*[#>?/-]/.test(line) ? line : lineInChinese(line)));
  if (meaningOf(chinese) === meaning) return chinese.join('\n');
  return chinese.map((line, i) => (meaningOf(english.with(i, line)) === meaning ? line : english[i])).join('\n');
}
