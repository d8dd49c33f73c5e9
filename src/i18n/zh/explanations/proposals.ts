import type { ProposalTexts } from '../../situation-text-params';

export const proposalTexts: ProposalTexts = {
  cutLeader: ['试试把领导者隔开', (s) => `多数派另选了领导者，${s} 却无从得知。`],
  fallBehind: ['试试在一个跟随者宕机时写入', (s) => `${s} 错过了两次写入，事后领导者都给它补上了。`],
  readOld: ['试试隔开领导者再向它读', (s) => `${s} 谁也没问，答了旧值。所以领导者得先确认。`],
  slowDown: ['试试让消息比超时还慢', () => '消息比超时还慢的时候，哪次选举都完成不了。'],
  cutLink: ['试试只切断一条链路', (s) => `断一条链路就够了：${s} 超时，引发了选举。`],
  crashMajority: ['试试在多数节点宕机时写入', () => '凑不齐多数派，写入只能等；节点一回来，它就提交了。'],
  cutFollower: ['试试把一个跟随者隔开一阵', (s) => `${s} 独自抬高了任期，一回来就引发了多余的选举。`],
  crashAll: ['试试写入后让所有节点宕机', () => '节点全都宕机过，已提交的写入仍留在磁盘上。'],
  rules: '这次运行靠了哪些规则？',
  puzzles: '试试在谜题里亲手攻破 Raft',
};
