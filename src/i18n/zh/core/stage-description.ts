import type { stageDescriptionTexts as en } from '../../en/core/stage-description';
import { commonPhrases } from './common-phrases';

const { server, servers, list, number } = commonPhrases;

/** Puts a space wherever a Chinese character touches a Latin letter or a digit. */
const spaced = (text: string): string =>
  text.replace(/(\p{sc=Han})(?=\w)|(\w)(?=\p{sc=Han})/gu, (_, han, latin) => `${han ?? latin} `);
const ofTerm = (term: number | null): string => (term === null ? '' : `任期 ${term} 的`);
const quoted = (texts: readonly string[]): string => list(texts.map((text) => `“${text}”`));
const named = (entry: string): string => entry || '一个条目';

export const stageDescriptionTexts: typeof en = {
  sentence: (text) => (/[.?!。？！]”?$/.test(text) ? text : `${text}。`),
  step: (number, text) => `第 ${number} 步：${text}`,
  join: (sentences) => sentences.join(''),

  leaders: (count) => (count === 0 ? '现在没有领导者。' : `现在有${number(count)}个领导者。`),
  leader: (id, term, allies) =>
    `${server(id)} 是${ofTerm(term)}领导者${
      allies === null ? '' : allies.length === 0 ? '，它这一侧没有别的节点' : `，和它同一侧的有 ${servers(allies)}`
    }。`,
  partition: ([first = [], ...others]) =>
    `网络已分区，一侧是 ${servers(first)}${others.map((side) => `，另一侧是 ${servers(side)}`).join('')}。`,
  down: (ids) => `${servers(ids)} 已宕机。`,

  server: (id, status, role, term) => {
    const inTerm = term === null ? '' : `，处于任期 ${term}`;
    if (status === 'crashed') return `${server(id)} 已宕机${inTerm}。`;
    if (role === '') return `${server(id)} ${status === 'up' ? '正在运行' : '已暂停'}${inTerm}。`;
    return `${server(id)} 是${role === '备用' ? '备用节点' : role}${inTerm}${status === 'up' ? '' : '，但已暂停'}。`;
  },
  state: (id, state) => `${server(id)} 的状态是“${state}”。`,
  unknown: (id) => `${server(id)} 的情况未知。`,
  restUnknown: '它的其他情况未知。',
  voted: (id) => `它把票投给了${id === null ? '自己' : ` ${server(id)}`}。`,
  isolated: '它和其他节点都断开了。',
  waiting: (count) => `它有 ${count} 条消息等待处理。`,
  membership: {
    leaving: '它即将离开集群。',
    removed: '它已被移出集群。',
    old: '它只在旧配置里。',
    new: '它只在新配置里。',
    both: '新旧配置里都有它。',
  },
  handsOver: (id) => `它正在把领导权转交给 ${server(id)}。`,
  values: (values, hasMore) =>
    values.length === 0 ? '它还没有值。' : spaced(`它的值${hasMore ? '包括' : '是'}${list(values)}。`),
  you: '你就是这个节点。',
  labeled: (labels) => `它旁边标着${quoted(labels)}。`,
  log: (entries, isAbridged, commit) =>
    entries.length === 0
      ? '它的日志是空的。'
      : spaced(
          `${isAbridged ? '略去较早的条目，它的日志末尾是' : '它的日志里有'}${list(entries)}。${commit === null ? '' : `据它所知，已提交 ${commit} 个条目。`}`,
        ),

  logs: {
    name: '各节点存下的内容',
    abridged: '日志有删节，表中略去了一些较早的条目。',
    states: {
      open: '未提交',
      unaware: '已提交，但它并不知道',
      committed: '已提交',
      snapshot: '快照',
      aborted: '已回滚',
    },
    cell: (parts) => parts.filter(Boolean).join('，'),
  },

  counts: {
    received: (id, what, ids) =>
      ids.length === 1 && ids[0] === id
        ? `${server(id)} 的${what}只来自它自己。`
        : `${server(id)} ${ids.length === 0 ? `还没有${what}` : `的${what}来自 ${servers(ids)}`}。`,
    acknowledged: (id, entry, ids) => spaced(`据 ${server(id)} 所知，${servers(ids) || '没有节点'}存有${entry}。`),
    stored: (entry, ids) => spaced(`${servers(ids) || '没有节点'}存有${entry}。`),
    running: (ids) => spaced(`${servers(ids) || '没有节点'}在运行。`),
    members: (id, ids, needed) => `${server(id)} 要得到 ${servers(ids)} 中的 ${needed} 个才算过半。`,
    supposed: (ids) => `假设 ${servers(ids)} 支持它。`,
    refused: (ids) => `${servers(ids)} 拒绝了。`,
    half: (isNew) => (isNew ? '再看新配置。' : '先看旧配置。'),
    share: (count, all, needed) => `${all} 个里有 ${count} 个，${count >= needed ? '已经够了' : `需要 ${needed} 个`}。`,
    majority: (count, all, needed) => `${all} 个里有 ${count} 个，${count >= needed ? '已经过半' : '没有过半'}。`,
    olderTerm: (entry, leader) => `但这个条目来自任期 ${entry}，而领导者处于任期 ${leader}。`,
  },

  changes: {
    leads: (name) => `${name} 当选了。`,
    committed: (name, entry) => spaced(`${name} 提交了${named(entry)}。`),
    deleted: (name, entry) => spaced(`${name} 删除了${named(entry)}。`),
    refuses: (name) => `${name} 拒绝了。`,
    stepsDown: (name) => `${name} 退位了。`,
    compacted: (name) => `${name} 有了新快照。`,
    copied: (name, entry) => spaced(`${name} 收到了${named(entry)}。`),
    appended: (name, entry) => spaced(`${name} 追加了${named(entry)}。`),
    learned: (name, entry) => spaced(`${name} 得知${named(entry)}已提交。`),
    applied: (name, entry) => spaced(`${name} 应用了${named(entry)}。`),
    crashes: (name) => `${name} 宕机了。`,
    restarts: (name) => `${name} 重启了。`,
    timesOut: (name) => `${name} 超时了。`,
  },
  took: (name, cause, state) => `${name} ${cause}，现在的状态是“${state}”。`,
  entries: quoted,
  lost: (entry, isGone) => spaced(`可是${entry}已经提交了，${isGone ? '现在却丢了' : '别的节点上还有它'}。`),
  lastEntries: (id, other, unit, own, theirs) => {
    const at = unit === 'term' ? '任期' : '索引';
    return `${server(id)} 的日志止于${at} ${own}，${server(other)} 的日志止于${at} ${theirs}。`;
  },
  reason: (reason) => `它的理由是：“${reason}。”`,

  client: (id) => (id === null ? '客户端' : `客户端 ${id}`),
  requests: {
    waiting: (client, request) => spaced(`${client}发出了${request}，正在等待回复。`),
    unknown: (client, request) => spaced(`${client}发出了${request}，没有收到回复。`),
    fail: (client, request) => spaced(`${client}发出了${request}，结果失败了。`),
    ok: (client, request) => spaced(`${client}发出了${request}，并得知已经完成。`),
    lost: (client, request) => spaced(`${client}得知${request}已经完成，它却丢了。`),
    crashed: (client, request) => spaced(`${client}发出了${request}，随后宕机了。`),
  },
  aRead: '读请求',
  read: (client, value, missed) =>
    spaced(`${client}读到${value}${missed === null ? '' : `，但最新写入的是${missed}`}。`),
  inFlight: (count) => `有 ${count} 条消息正在传输。`,
  carries: (words, isNamed) => `${isNamed ? '它' : '有一条消息'}带着${quoted(words)}。`,
};
