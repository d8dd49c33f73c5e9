import type { Breakpoint } from '../../../engine/trace/breakpoints';
import type {
  BreakpointVocabulary,
  noticeTextBundle as en,
  breakpointTexts as enStops,
} from '../../en/sandbox/notice-bundle';
import { commonPhrases } from '../core/common-phrases';
import { formatInstant } from '../core/format-times';
import { actionRefusalTexts, branchTexts, noticeTexts } from './notices';
import { safetyTexts } from './safety';

const { server, client, message } = commonPhrases;

type MessageRule = Extract<Breakpoint, { readonly type: 'message' }>;

const SIGNS = { equal: '=', above: '>', atLeast: '≥', below: '<', atMost: '≤' };
const NUMBERS = { commitIndex: 'commitIndex', logLength: '日志长度' };
const numberName = (what: 'term' | keyof typeof NUMBERS, { number }: BreakpointVocabulary): string =>
  what === 'term' ? number : NUMBERS[what];

const anyServer = (id: number): string => (id === 0 ? '任一节点' : server(id));
const anyClient = (id: number): string => (id === 0 ? '任一客户端' : client(id));
/** Other protocols' messages use the names from their papers. */
const nameOf = (type: string): string => (type in message ? message[type as keyof typeof message] : type);
const named = (type: string | null): string =>
  type === null || type === 'any' || type === 'Own' ? '消息' : nameOf(type);
/** Joins the parts, adding a space wherever Latin letters or digits meet Chinese characters. */
const join = (...parts: readonly string[]): string =>
  parts.reduce((text, part) => (/[!-~]$/.test(text) !== /^[!-~]/.test(part) ? `${text} ${part}` : text + part));

function messageRule({ server: id, fate, message: type }: MessageRule): string {
  if (fate === 'dropped')
    return id === 0 ? join(named(type), '丢失') : join(anyServer(id), '收发的', named(type), '丢失');
  return join(anyServer(id), fate === 'sent' ? '发出' : '收到', named(type));
}

const OUTCOMES = { any: '得到回复或放弃', ok: '得知操作成功', fail: '得知操作失败', unknown: '放弃等待' };

const stops: typeof enStops = {
  signs: SIGNS,
  names: { number: '任期', commit: '有日志条目被提交', becomes: '成为', roles: commonPhrases.role },
  outcomes: OUTCOMES,
  anyServer,
  anyClient,
  message: (type) => (type === 'any' ? '任一消息' : nameOf(type)),

  rule: (rule, names) => {
    switch (rule.type) {
      case 'leader':
        return '有节点成为领导者';
      case 'commit':
        return names.commit;
      case 'truncation':
        return '有日志被截断';
      case 'violation':
        return '安全性被破坏';
      case 'termAbove':
        return `${names.number}首次高于 ${rule.term}`;
      case 'role':
        return join(anyServer(rule.server), names.becomes, names.roles[rule.role]);
      case 'number':
        return join(
          anyServer(rule.server),
          '的',
          numberName(rule.what, names),
          `${SIGNS[rule.comparison]} ${rule.value}`,
        );
      case 'message':
        return messageRule(rule);
      case 'client':
        return join(anyClient(rule.client), OUTCOMES[rule.outcome]);
    }
  },

  stopped: (rule, facts, at, names) => {
    const say = (...parts: readonly string[]) => `停在 ${formatInstant(at)}：${join(...parts)}。`;
    const who = server(facts.server);
    switch (rule.type) {
      case 'leader':
        return facts.term === 0 ? say(who, '成为领导者') : say(who, `成为${names.number} ${facts.term}`, '的领导者');
      case 'commit':
        return facts.index === 0 ? say(names.commit) : say(who, `提交到日志条目 ${facts.index}`);
      case 'truncation':
        return say(who, `的日志从条目 ${facts.index}`, '起被截断');
      case 'violation':
        return say('安全性被破坏');
      case 'termAbove':
        return say(who, `进入${names.number} ${facts.term}`);
      case 'role':
        return say(
          who,
          facts.term === 0 ? '' : `在${names.number} ${facts.term}`,
          names.becomes,
          names.roles[rule.role],
        );
      case 'number':
        return say(who, '的', numberName(rule.what, names), `变为 ${facts.index}`);
      case 'message': {
        const what = named(facts.message);
        const [from, to] = [server(facts.from), server(facts.to)];
        if (rule.fate === 'dropped') return say(from, '发给', to, '的', what, '丢失');
        return rule.fate === 'sent' ? say(from, '向', to, '发出', what) : say(to, '收到', from, '的', what);
      }
      case 'client':
        return say(client(facts.client), OUTCOMES[rule.outcome]);
    }
  },
};

export const noticeTextBundle: typeof en = {
  notices: noticeTexts,
  refusals: actionRefusalTexts,
  branches: branchTexts,
  safety: safetyTexts,
  stops,
  saving: {
    trace: '正在保存轨迹',
    share: (part) => `${Math.floor(part * 100)}%`,
    cancel: '取消',
  },
};
