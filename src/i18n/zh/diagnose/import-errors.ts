import { MAX_JSON_DEPTH } from '../../../engine/utils';
import type {
  ExpectedValueTextParams,
  recordingImportTexts as english,
  RecordingCaveatTextParams,
} from '../../en/diagnose/import-errors';
import { commonPhrases } from '../core/common-phrases';
import { logReportTexts } from './log-report';
import { mistakeSentence } from './mistakes';

const { server } = commonPhrases;

const EXPECTED = {
  number: '数字',
  text: '字符串',
  boolean: 'true 或 false',
  list: '列表',
  object: '对象',
  shallow: `嵌套不超过 ${MAX_JSON_DEPTH} 层的 JSON`,
  json: '一个 JSON 对象',
  header: '文件头 {"v":"raft-trace/1","kind":"header",…}',
  version: '"raft-trace/1"',
  newId: '未被其他消息使用的 id',
  something: '至少一个事件',
};

function expected(one: ExpectedValueTextParams): string {
  switch (one.type) {
    case 'integer':
      return `${one.low} 到 ${one.high} 之间的整数`;
    case 'oneOf':
      return `${one.values.join('、')} 之一`;
    case 'node':
      return `文件头中的节点之一（${one.values.join('、')}）`;
    case 'names':
      return `${one.low} 到 ${one.high} 个互不相同的名称`;
    case 'asMany':
      return `与 ${one.as} 一样多的 ${one.count} 项`;
    case 'within':
      return `${one.low} 到 ${one.high} 之间的索引`;
    case 'days':
      return `不晚于第一行之后 ${one.days} 天的时间`;
    case 'own':
      return `该行的节点 ${one.node}`;
    case 'smaller':
      return `不超过 ${one.megabytes} MB 的记录`;
    case 'shorter':
      return `至多 ${one.most} 个字符`;
    default:
      return EXPECTED[one.type];
  }
}

const times = ({ count }: RecordingCaveatTextParams): string => `${count} 次`;
const since = ({ line }: RecordingCaveatTextParams): string => (line === 0 ? '' : `，首次在第 ${line} 行`);

export const recordingImportTexts: typeof english = {
  title: '记录',
  badge: (name) => `记录：${name ?? '粘贴的文字'}`,
  intro: (format, name, lines) =>
    format === 'logs'
      ? `根据${name === null ? '粘贴的文字' : ` ${name} `}绘制，只显示日志里有的内容。标着“?”的服务器此时没有留下记录，可能已经宕机。只能观看，不能操作。`
      : `${name ?? '粘贴的文字'}：raft-trace/1 格式的记录，${lines} 行。只能观看，不能操作。`,
  nodes: (nodes) => nodes.map((node, i) => `${server(i + 1)} = ${node}`).join('，'),
  back: '回到之前的集群',
  report: '回到报告',
  ends: '记录到此为止。',
  noLink: '链接里放不下记录。要分享，请把文件发给对方。',
  reading: (name) => `正在读取${name === null ? '这段文字' : ` ${name}`}`,
  mistakesTitle: '出了什么问题',
  mistake: mistakeSentence,
  example: logReportTexts.page.example,
  realBug: logReportTexts.page.realBug,
  protocol: logReportTexts.page.protocol,
  nobodyLed: logReportTexts.open({ type: 'noLeader' }),
  remarksTitle: '记录中没有的内容',
  remarks: {
    receivedUnsent: (f) => `收到或丢失了从未发送过的消息：${times(f)}${since(f)}。`,
    receivedTwice: (f) => `消息收到的次数多于发送的次数：${times(f)}${since(f)}。`,
    fateUnknown: (f) => `消息去向不明（${times(f)}）：图中不会送达。`,
    timeGoesBack: (f) => `时间倒退 ${times(f)}${since(f)}：以行的先后为准。`,
    kindUnknown: (f) => `跳过了未知类型的行：${times(f)}${since(f)}。`,
    actsCrashed: (f) => `节点宕机之后仍有动作：${times(f)}${since(f)}。`,
    noCommands: () => '条目的内容：日志只按任期比较。',
    noDisk: () => '磁盘上的内容：视为宕机后全部保留。',
    noMessages: () => '消息：不显示。',
    noApplied: () => '应用了什么：无法判断状态机安全性。',
    noTimers: () => '选举定时器：不显示。',
    entriesGuessed: () => '日志：只偶尔提到最后一个条目，其余条目未知。',
  },
  problem: ({ line, field, expected: what, found }) => {
    const where = line === 0 ? '文件' : `第 ${line} 行${field === null ? '' : `的字段 ${field} `}`;
    return `${where}应为${expected(what)}，实际${found === '' ? '缺失' : found === '""' ? '为空' : `为 ${found}`}`;
  },
  noLog: (name, what) => logReportTexts.refusal(name, what),
  notOpened: (name, problem) => {
    const what = name === null ? '这段文字' : `文件 ${name} `;
    if (problem === 'tooLong') return `${what}没有打开：记录最多 64 MB。`;
    if (problem === 'unreadable') return `${what}没有打开：无法读取。`;
    if (problem.found.startsWith('"protocol-trace/'))
      return `${what}没有打开：它记录的不是 Raft，而且不是在 Raftarium 里运行的。`;
    return `${what}没有打开：${recordingImportTexts.problem(problem)}。`;
  },
};
