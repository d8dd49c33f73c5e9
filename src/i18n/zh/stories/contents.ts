import type { chapterTitles as en } from '../../en/stories/contents';
import { tourTitle } from '../core/tour-title';

export const chapterTitles: typeof en = {
  tour: tourTitle,
  'tour-2': { title: 'Raft 为什么安全', about: '日志怎么会不一样，怎样修好，谁有资格当领导者。' },
  'tour-3': { title: 'Raft 的工程实践', about: '重试、读取、超时、快照，还有怎样换节点。' },
  '45-minutes': {
    title: '45 分钟讲完 Raft',
    about: '一堂完整的课，涵盖领导者选举、日志复制、宕机、网络分区、日志修复和提交规则，附讲者备注和课堂提问。',
  },
  'second-lecture': {
    title: 'Raft 第二讲',
    about: '用一小时讲安全性证明的梗概、持久化、客户端重试、读取、超时、日志压缩和成员变更。',
  },
  'replicated-state': {
    title: '复制状态机',
    about: '只有一个节点，它一坏，数据就没了。几个节点保存同一份日志，就经得起一次宕机。',
  },
  majorities: {
    title: '多数派',
    about: '对面是宕机了，还是网络断了？谁也分不清。为什么由多数派决定，为什么节点数取奇数。',
  },
  'terms-and-roles': { title: '任期与角色', about: '跟随者、候选人、领导者，以及分辨新旧领导者的逻辑时钟。' },
  'leader-election': { title: '领导者选举', about: '领导者没有动静了。谁最先等不及？它又怎样得到多数票？' },
  'split-votes': { title: '选票瓜分与随机超时', about: '两个节点同时参选，谁也没有当选。为什么加一点随机就够了。' },
  'log-replication': {
    title: '日志复制',
    about: '跟着一次写入，从客户端到每个节点再回来。它什么时候才算安全，谁又知道？',
  },
  'consistency-check': { title: '日志一致性检查', about: '跟随者漏了几个条目。领导者怎样找到缺口，又怎样补上？' },
  'repairing-logs': {
    title: '日志冲突与修复：图 7',
    about: '六个跟随者，六种混乱。一个领导者让所有日志都与自己一致。',
  },
  'election-restriction': {
    title: '谁能当选：图 7',
    about: '六个节点拿自己的日志和候选人的比较。为什么日志更长，未必就较新？',
  },
  'earlier-terms': {
    title: '逐幅看图 8',
    about: '条目明明到了多数派，还是丢了。论文里最有名的陷阱，一步一步看清楚。',
  },
  partition: {
    title: '网络分区与脑裂',
    about: '同时有两个领导者，各有一个客户端。它们各收到什么回复，谁的写入能留下？',
  },
  'leader-crashes': {
    title: '写入的每一步都可能宕机',
    about: '写入会丢吗？同一次写入的六个时刻，每个时刻宕机一次；以及为什么可以放心重试。',
  },
  reads: {
    title: 'ReadIndex、租约读与陈旧读',
    about: '读到的会不会是旧值？ReadIndex、租约读、陈旧读，各有什么代价，各保证什么。',
  },
  snapshots: { title: '快照的恢复与安装', about: '日志不能一直变长。用什么取代它，又要发给谁？' },
  members: {
    title: '单节点变更及其陷阱',
    about: '一次只增减一个节点，以及发表一年后才发现的漏洞。',
  },
  'staying-calm': {
    title: '避免频繁选举',
    about: '一个失联的节点回来，就让正常的领导者退了位。PreVote、CheckQuorum 和领导权移交。',
  },
  'many-groups': {
    title: 'Multi-Raft',
    about: '一个领导者忙不过来。三个 Raft 组共用五个节点，然后其中一个节点宕机。',
  },
  'where-raft-stands': {
    title: 'Raft 与 Paxos、ZAB、两阶段提交',
    about: '同样的两场灾难，四种协议。谁会卡住，谁能继续？',
  },
  'slow-disks': {
    title: '磁盘慢与重新选举',
    about: '领导者明明还活着，为什么会被换掉？“failed to send out heartbeat on time” 又是什么意思？',
  },
  'election-timeouts': {
    title: '选举超时怎么设置',
    about: '多久选举一次才算正常？单机房和跨机房的超时，各有什么代价？',
  },
  'lost-quorum': { title: '失去多数派与灾难恢复', about: '三个节点永久坏了两个。有哪些恢复办法，各可能丢失什么？' },
  'replacing-servers': { title: '更换故障节点', about: '先移除旧的，还是先加入新的？什么时候才该主动退出？' },
  'what-clients-do': { title: '客户端重试与重复扣款', about: '回复丢了。客户端可以重试吗，会不会扣两次款？' },
  'cluster-size': {
    title: '集群规模与 Raft 防不住的故障',
    about: '三个、五个还是七个节点？多了有什么代价，又有什么是再多也防不住的？',
  },
  'two-phase-commit': {
    title: '两阶段提交',
    about: '要么都做，要么都不做。偏偏协调者宕机了，参与者只能一直阻塞。',
  },
  paxos: {
    title: 'Paxos',
    about: '五个节点，两种主张，最后只有一个值。为什么没人知道结果，它也已经选定？',
  },
  zab: {
    title: 'ZooKeeper 的 ZAB 协议',
    about: '谁的历史最新，谁当领导者。旧领导者独自写下的，只好忘掉。',
  },
  'viewstamped-replication': {
    title: '视图戳复制（VR）',
    about: 'Raft 的前辈，什么都不写进磁盘。节点宕机后忘掉的事，回来问别人。',
  },
  'same-trouble': {
    title: '四种协议，同样的故障',
    about: '领导者宕机、网络分区、多数节点宕机、一块慢盘。谁继续工作，谁只能等？',
  },
};
