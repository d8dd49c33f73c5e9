import { formatDuration, formatMillisecondRange, formatPercent } from '../../format-numbers';
import type { TroubleTexts } from '../../situation-text-params';
import { commonPhrases } from '../core/common-phrases';

const { server, servers } = commonPhrases;

export const troubleTexts: TroubleTexts = {
  totalLoss: ({ leader }) => ({
    says:
      leader === null
        ? '节点间的消息全部丢失，候选人收不到别人的选票。'
        : `节点间的消息全部丢失。${server(leader)} 还以为自己是领导者，可谁也收不到它的消息。`,
    more: '已提交的条目不会丢，但在消息恢复之前，新的写入都提交不了。',
  }),
  heavyLoss: ({ loss }) => ({
    says: `${formatPercent(loss)} 的消息会丢失，节点因此不断超时，反复发起选举。`,
    more: '跟随者分不清是心跳丢了还是领导者宕机了；而请求和回复都送到，一张选票才算数。',
  }),
  slowMessages: ({ roundTrip, timing }) => ({
    says: `消息往返约需 ${formatDuration(roundTrip)}，超时却只有 ${formatMillisecondRange(timing.electionMin, timing.electionMax)}，所以选举一再重来。`,
    more: 'Raft 依然安全，但超时必须远长于往返时间，集群才能稳定工作。',
    button: '恢复网速',
  }),
  rareHeartbeats: ({ timing }) => ({
    says: `心跳每隔 ${formatDuration(timing.heartbeat)} 才发一次，跟随者 ${formatMillisecondRange(timing.electionMin, timing.electionMax)} 就超时，所以领导者都当不长。`,
    more: '心跳间隔应当明显短于最短的选举超时。',
  }),
  similarTimeouts: ({ timing }) => ({
    says: `超时时间太接近（${formatMillisecondRange(timing.electionMin, timing.electionMax)}），节点几乎同时参选，选票就被瓜分了。`,
    more: '把范围拉大，通常就会有一个节点先超时，赶在别人参选之前当选。',
  }),
  shakyLeader: ({ leader }) => ({ says: `${server(leader)} 是领导者，但它的心跳未必能赶在跟随者超时之前送到。` }),
  deafLeader: ({ leader }) => ({
    says: `${server(leader)} 的消息发得出去，却收不到足够的回复，所以提交不了新的写入。`,
    more: '领导者只统计得到确认的副本。而跟随者只要还收得到心跳，就不会另选领导者。',
  }),
  muteFollowers: ({ servers: ids, leader }) => ({
    says: `${server(leader)} 收不到 ${servers(ids)} 的回复，不过仍有多数派。`,
    more: '只能收、不能发的跟随者即使存下了条目，领导者也没法把它算进去。',
  }),
  oneWayLinks: () => ({
    says: '有些链路只能单向通信，没有哪个节点收得到多数派的回复。',
    more: '无论是当选还是提交写入，都需要和多数派有来有回。',
  }),
};
