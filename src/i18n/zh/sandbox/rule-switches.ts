import { withRuleNames } from '../../build-rule-texts';
import { ruleNames } from './option-names';

export const ruleSwitchTexts = withRuleNames(ruleNames, {
  voteTwice: {
    says: '每个节点在一个任期内只投给一个候选人（§5.2）。',
    breaks: '同一任期出现两个领导者。',
  },
  noElectionRestriction: {
    says: '日志落后于投票者的候选人得不到选票，这就是选举限制（§5.4.1）。',
    breaks: '领导者可能缺少已提交的条目，这些条目随之丢失。',
  },
  commitOldTerm: {
    says: '只有领导者自己任期的条目才能靠副本计数提交（§5.4.2）。',
    breaks: '图 8：已提交的条目被覆盖。',
  },
  noConsistencyCheck: {
    says: '只有前面的日志吻合，才接受条目（§5.3）。',
    breaks: '日志出现空洞，未存储的条目被当作已存储。',
  },
  commitNoMin: {
    says: '跟随者的 commitIndex 不超过该消息已核对到的条目（图 2）。',
    breaks: '跟随者应用了领导者没有的条目。',
  },
  acceptStaleLeader: {
    says: '旧任期的 AppendEntries 一律拒绝（§5.1）。',
    breaks: '过去的领导者继续提交。',
  },
  quorumHalf: {
    says: '多数派是超过一半的节点（§5.2）。',
    breaks: '四个节点分成两半时，两边各选出一个领导者。',
  },
  noPersistVote: {
    says: '投票在宕机后仍然保留（图 2）。',
    breaks: '重启的节点会再投一次票。',
  },
  noPersistTerm: {
    says: '任期在宕机后仍然保留（图 2）。',
    breaks: '重启的节点在旧任期里再次投票。',
  },
  ackBeforeFsync: {
    says: '回复所承诺的内容写入磁盘之后，回复才发出（图 2）。',
    breaks: '一次宕机就丢掉已被计为存储的条目。',
  },
  sameTermClearsVote: {
    says: '收到同一任期领导者的消息不会清除选票（§5.2）。',
    breaks: '同一任期出现第二个领导者。',
  },
  lengthOnly: {
    says: '先比最后一个条目的任期，大的新；任期相同，长的新（§5.4.1）。',
    breaks: '由旧条目组成的长日志胜过含有已提交条目的短日志。',
  },
  lastTermOnly: {
    says: '最后任期相同时，较长的日志较新（§5.4.1）。',
    breaks: '领导者可能缺少最新的已提交条目。',
  },
  noTruncate: {
    says: '与领导者冲突的条目及其后的全部条目都要删除（§5.3）。',
    breaks: '各份日志永远不一致。',
  },
  overTruncate: {
    says: '不冲突的条目绝不删除（图 2）。',
    breaks: '一条迟到的消息抹掉已被计为存储的条目。',
  },
  countSentAsAcked: {
    says: 'matchIndex 在条目被确认时才前进，而不是发送时（§5.3）。',
    breaks: '没有节点存储的条目被当作已提交。',
  },
  countStaleReplies: {
    says: '旧任期的回复一律忽略（§5.1）。',
    breaks: '一个任期的选票赢得了另一个任期。',
  },
  configJump: {
    says: '一次一个，或者用联合共识（§6）。',
    breaks: '新旧成员各自选出领导者。',
  },
  configBeforeNoop: {
    says: '领导者提交过自己任期的条目之后才能变更成员（博士论文 §4.1，2015 年更正）。',
    breaks: '已提交的配置丢失。',
  },
  configOverlap: {
    says: '上一次变更提交之后，下一次才能开始（博士论文 §4.1）。',
    breaks: '出现没有公共成员的两个多数派。',
  },
  readLocal: {
    says: '领导者得到多数派确认之后才回复读取（博士论文 §6.4）。',
    breaks: '已被取代的领导者返回旧值。',
  },
  readNoNoop: {
    says: 'ReadIndex 要等领导者自己任期的条目提交（博士论文 §6.4）。',
    breaks: '新领导者看不到最后提交的写入。',
  },
  leaseDrift: {
    says: '租约提前结束以容忍时钟漂移，并在移交之前结束（博士论文 §6.4.1）。',
    breaks: '走得慢的时钟让租约过长，读到旧值。',
  },
  noDedup: {
    says: '状态机记得每个客户端的序列号（§8）。',
    breaks: '重试使计数又加了一次。',
  },
  noPreVote: {
    says: '启用相应选项时：参选前先预投票；领导者仍在工作时，忽略投票请求（博士论文 §9.6、§4.2.3）。',
    breaks: '重新加入的节点逼得正常的领导者退位。',
  },
  timerOnAnyRpc: {
    says: '收到领导者消息或投出选票时才重置定时器（图 2）。',
    breaks: '无法获胜的候选人让其他节点一直等待。',
  },
  snapshotRules: {
    says: '忽略较旧的快照；快照之后冲突的条目要丢弃（§7）。',
    breaks: '状态机倒退，或日志不一致。',
  },
  preVoteIgnoresLowerTerm: {
    says: '对较旧任期的预投票，用较新的任期回复（博士论文 §9.6）。',
    breaks: '各节点的任期始终对不上，谁也选不出来。',
  },
  removeSelfEarly: {
    says: '移除自己的领导者要留任到变更提交为止（§6；博士论文 §4.2.2）。',
    breaks: '其余节点可能还差一票，却没有谁会投。',
  },
  noCheckQuorum: {
    says: '启用相应选项时：收不到多数派回复的领导者退位（博士论文 §6.2）。',
    breaks: '只能发送、收不到回复的领导者阻塞一切。',
  },
  termAndLength: {
    says: '候选人最后一个条目的任期更大，即使日志更短也能得票（§5.4.1）。',
    breaks: '多数派都在运行，却永远互相拒绝投票。',
  },
  matchWholeLog: {
    says: 'matchIndex 只前进到请求的最后一个条目，而不是跟随者日志的末尾（图 2）。',
    breaks: '其他任期遗留的条目被算作副本，已提交的条目丢失。',
  },
});
