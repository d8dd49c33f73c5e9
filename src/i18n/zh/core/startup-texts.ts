import type { startupTexts as en, VoterCounts } from '../../en/core/startup-texts';
import { formatMillisecondRange } from '../../format-numbers';
import { serverName } from '../../server-display-names';
import { ruleNames } from '../sandbox/option-names';
import { clusterMoveTexts } from './cluster-moves';
import { commonPhrases } from './common-phrases';
import { decisionCardTexts } from './decision-cards';
import { lessonLabels } from './lesson-labels';
import { messageSymbolNames } from './message-names';

type Stage = (typeof en)['stage'];

const server = serverName;

const role: Stage['role'] = {
  follower: '跟随者',
  precandidate: '预候选人',
  candidate: '候选人',
  leader: '领导者',
};

const ofEach = (shares: VoterCounts): string => shares.map(({ granted, all }) => `${granted}/${all}`).join(' + ');

const stage: Stage = {
  name: '集群中的节点以及它们之间的消息',
  server,
  chip: (term) => `任期 ${term}`,
  role,
  says: ({ state }) => role[state as keyof typeof role] ?? '',
  states: Object.values(role),
  usualStates: [role.follower, role.candidate, role.leader],
  crashed: '已宕机',
  paused: '已暂停',
  pausedRole: (name) => `${role[name]}（已暂停）`,
  voted: (id) => `投给 ${server(id)}`,
  noVote: '未投票',
  commit: (index) => `提交至 ${index}`,
  votes: (shares) => `${ofEach(shares)} 票`,
  copies: (shares) => `已存 ${ofEach(shares)}`,
  standing: { voter: '投票成员', learner: '学习者', spare: '备用', leaving: '即将离开', removed: '已被移除' },
  half: { old: '旧成员', new: '新成员', both: '新旧都有' },
  group: (letter) => `${letter} 组`,
  groupKeys: (prefix) => `键 ${prefix}…`,
  inGroup: (group, name) => `在 ${group} 组为${name}`,
  handsOver: (id) => `→ ${server(id)}`,
  waiting: (count) => `${count} 条消息等待处理`,
  isolated: '已隔离',
  describe: (id, state, term, rest) =>
    [server(id), state, term !== null && `任期 ${term}`, ...rest].filter(Boolean).join('，'),
  holds: (values) => `值：${values.join('、') || '无'}`,
  partition: (sides) => `网络已分区：${sides.map((side) => commonPhrases.servers(side)).join('；')}。`,
  sites: {
    examples: ['弗吉尼亚', '俄亥俄', '俄勒冈'],
    roundTrip: ({ min, max }) => formatMillisecondRange(min, max),
    labeled: (time) => `往返 ${time}`,
    roundTrips: (site, trips) => `从“${site}”往返：${trips.map((trip) => trip.join(' ')).join('，')}`,
    timer: (time) => `还剩 ${time}`,
    describe: (site, ids, trips) =>
      `机房“${site}”有 ${commonPhrases.servers(ids)}。${trips.map(([other, time]) => `到“${other}”往返需要 ${time}。`).join('')}`,
  },
  moves: clusterMoveTexts,
  poorLink: { slow: '慢', lossy: '丢包' },
  link: (fault, from, to) =>
    `${{ one: '单向断开', both: '双向断开', held: '被拦截', slow: '延迟高', lossy: '丢包多' }[fault]}：${server(from)} 到 ${server(to)}。`,
  message: messageSymbolNames,
  verdicts: decisionCardTexts,
  labels: lessonLabels,
  rulesOff: (ids) =>
    `不是 Raft：少了规则${ids.map((id) => `“${ruleNames[id as keyof typeof ruleNames] ?? id}”`).join('、')}`,
  impossibleStart: (isBroken) =>
    `这次运行的初始状态在 Raft 中不可能出现${isBroken ? '，所以安全性被破坏并不是 Raft 的缺陷' : ''}。`,
  wipedDisk: '有磁盘被清空过。Raft 假定已持久化的数据不会丢，所以安全性被破坏并不是 Raft 的缺陷。',
  lucky: (rulesOff) => `${rulesOff}。这次没出事只是运气好，有磁盘及时写完了。`,
  describeMessage: ({ kind, term, entries, isDoomed, message: { from, to } }) =>
    `${messageSymbolNames[kind]}，从 ${server(from)} 到 ${server(to)}，任期 ${term}` +
    `${entries > 0 ? `，${entries} 个条目` : ''}${isDoomed ? '，将会丢失' : ''}`,
};

export const startupTexts: typeof en = {
  common: commonPhrases,
  stage,
  app: {
    regions: {
      stage: '集群',
      client: '客户端',
      inspector: '节点详情',
      why: '为什么',
      time: '时间',
      describe: '集群的文字说明',
    },
    byHand: {
      write: (id) => `在 ${server(id)} 的日志末尾追加条目`,
      hint: '从一个节点拖到另一个，就能亲手发一条消息。',
      menu: '消息与链路',
      send: (to) => `把条目发给 ${server(to)}`,
      ask: (to) => `向 ${server(to)} 拉票`,
      stand: (to, term) => `发起任期 ${term} 的选举，向 ${server(to)} 拉票`,
      read: (id) => `从 ${server(id)} 读取`,
      down: (id) => `${server(id)} 没在运行`,
      notVoter: (id, sender) => `${server(id)} 在${id === sender ? '自己' : ` ${server(sender)} `}的配置里不是投票成员`,
      noPriority: (id) => `${server(id)} 的优先级是 0，不会发起选举`,
      recorded: '这是运行记录，不能改动',
      unsupported: '只有 Raft 能手动指挥',
    },
    quiet: '还没有领导者。外圈是定时器，谁的先走完，谁就参选。',
    notText: '这个文件不是 UTF-8 文本。请用 UTF-8 编码保存后重试。',
    missing: {
      loading: '正在加载…',
      text: '这一部分未能加载，请检查网络连接。',
      again: '重试',
    },
  },
};
