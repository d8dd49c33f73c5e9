import { formatDuration, formatMillisecondRange, formatPercent } from '../../format-numbers';
import type { TroubleTexts } from '../../situation-text-params';
import { commonPhrases } from '../core/common-phrases';
import { sameTimeouts, slowMessages } from './situations';

const { server, servers } = commonPhrases;

export const troubleTexts: TroubleTexts = {
  totalLoss: ({ leader }) => ({
    says:
      leader === null
        ? '节点间的消息全部丢失，候选人收不到别人的选票。'
        : `节点间的消息全部丢失，但 ${server(leader)} 还以为自己是领导者。`,
  }),
  heavyLoss: ({ loss }) => ({
    says: `${formatPercent(loss)} 的消息会丢失，节点在不断超时。`,
  }),
  slowMessages: (facts) => ({
    says: slowMessages(facts),
    button: facts.hasSites ? '延长超时' : '恢复网速',
  }),
  rareHeartbeats: ({ timing }) => ({
    says: `节点在不断超时。心跳每隔 ${formatDuration(timing.heartbeat)} 发一次，而超时时间是 ${formatMillisecondRange(timing.electionMin, timing.electionMax)}。`,
  }),
  similarTimeouts: ({ timing }) => ({
    says: `选票被瓜分了。超时时间这么接近（${formatMillisecondRange(timing.electionMin, timing.electionMax)}），下一轮可能还会这样。`,
  }),
  sameTimeouts: (facts) => ({ says: sameTimeouts(facts) }),
  shakyLeader: ({ leader }) => ({
    says: `${server(leader)} 是领导者，但它的心跳未必能赶在跟随者超时之前送到。`,
  }),
  silentLinks: ({ leader }) => ({
    says: `${server(leader)} 有太多链路扣住或丢掉了全部消息，所以提交不了新的写入。`,
  }),
  hungDisks: ({ servers: ids, leader }) => ({
    says: `${server(leader)} 是领导者，但 ${servers(ids)} 的磁盘卡住了，新的写入只能等着。`,
  }),
  deafLeader: ({ leader }) => ({
    says: `${server(leader)} 的消息发得出去，却收不到足够的回复，所以提交不了新的写入。`,
  }),
  muteFollowers: ({ servers: ids, leader }) => ({
    says: `${server(leader)} 收不到 ${servers(ids)} 的回复，不过仍有多数派。`,
  }),
  oneMajority: ({ server: id, missing }) => ({
    says: `${server(id)} 联系得上${missing === 'old' ? '新' : '旧'}配置的多数派，但它还需要${missing === 'old' ? '旧' : '新'}配置的多数派。`,
  }),
  oneWayLinks: () => ({
    says: '有些链路只能单向通信，没有哪个节点收得到多数派的回复。',
  }),
};
