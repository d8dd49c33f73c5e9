import type { AssumedTerm, EntryId, Future, Impossibility } from '../../../engine/log-questions';
import type { Deed } from '../../../engine/log-questions/happenings';
import type { Denial } from '../../../engine/log-questions/vote-denials';
import type { answerTexts as english } from '../../en/scenario-text/answers';
import { propertyNames } from '../core/property-names';
import { describeObstacle, listOf } from './scenario-errors';

const entry = ({ index, term }: EntryId) => (term === 0 ? `条目 ${index}` : `任期 ${term} 的条目 ${index}`);

function impossibility(reason: Impossibility): string {
  switch (reason.type) {
    case 'logMatching':
      return `${listOf(reason.servers)} 都有${entry(reason)}，它之前的内容却不一样。只有前一个条目和领导者一致，节点才会收下新条目。`;
    case 'twoCommands':
      return `${entry(reason)} 在 ${listOf(reason.servers)} 上是不同的命令。一个任期只有一个领导者，它在一个位置上只写一次。`;
    case 'twoBeginnings':
      return `任期 ${reason.term} 在 ${reason.servers[0]} 上从索引 ${reason.indexes[0]} 开始，在 ${reason.servers[1]} 上却从索引 ${reason.indexes[1]} 开始。一个任期只有一个领导者，起点只能有一个。`;
    case 'noMajority': {
      const log = reason.base === null ? '日志是空的' : `日志只到${entry(reason.base)}`;
      return `任期 ${reason.term} 的领导者参选时${log}。可那时 ${reason.servers} 个节点里已有 ${reason.ahead.length} 个比它新，分别存着${listOf(reason.ahead.map(entry))}，不会投票给它，剩下的凑不成多数派。`;
    }
    case 'cannotSpread':
      return `${reason.server} ${reason.toLead === null ? '' : `在任期 ${reason.toLead} 当选之前`}拿不到${entry(reason)}。拿得早，它就不会投出另一位领导者必需的那一票；再往后，又没有领导者能把这个条目带给它。`;
    case 'noHistory':
      return '无论选举按什么顺序进行，总有一位领导者凑不齐多数派的选票。';
    case 'termsTooLow':
      return `给定的任期和投票对不上。只看日志是可能的，但选举要进行到任期 ${reason.term}。`;
    case 'twoLeaders':
      return `${listOf(reason.servers)} 都是任期 ${reason.term} 的领导者。每个节点在一个任期里只投一票，多数派只能有一个。`;
    case 'tooFewInTerm':
      return `任期 ${reason.term} 不可能选出过领导者，因为只有 ${listOf(reason.servers)} 到了这个任期。当选需要多数派的选票，而投票的节点都会进入候选人的任期。`;
    case 'cannotLead':
      return `日志本身是可能的，但领导者不会是 ${listOf(reason.servers)}。领导者拥有本任期的全部条目，当选时日志也不比多数派旧。`;
    case 'voteAhead':
      return `${reason.server} 在任期 ${reason.term} 投给了 ${reason.candidate}，可 ${reason.candidate} 还没到这个任期。`;
    case 'notCommitted':
      return `日志本身是可能的，但条目 ${reason.index} 不会是已提交的。提交需要领导者把本任期的条目复制到多数派，此后每位领导者都会有它。`;
    case 'electedWithout':
      return `${reason.server} 有任期 ${reason.laterTerm} 的条目，说明该任期的领导者当选时缺少${entry(reason)}，所以这个条目那时还没有提交。之后的领导者也不能只靠数副本来提交它，必须先复制一个自己任期的条目，而存有它的日志里都没有这样的条目。`;
    case 'wipe':
      return '这里有节点丢了磁盘，而 Raft 的保证以磁盘不丢数据为前提。';
    case 'decide':
      return '这里有节点的决定被改掉了，而 Raft 的保证以每个节点都遵守规则为前提。';
    case 'ruleWasOff':
      return '这次运行曾经关闭过规则，而 Raft 的保证离不开任何一条规则。';
  }
}

const wins = ({ leader, isIndirect }: Future) =>
  isIndirect ? `先写入或复制一些条目，再由 ${leader} 当选` : ` ${leader} 当选`;

function listAssumed(all: readonly AssumedTerm[]): string {
  const parts = all.map(({ servers, role, term }) =>
    role === 'follower'
      ? `${listOf(servers)} 在任期 ${term}`
      : `${listOf(servers)} 是任期 ${term} 的${role === 'leader' ? '领导者' : '候选人'}`,
  );
  return parts.join('；');
}

export const assumedAtStart = (all: readonly AssumedTerm[]): string => `假定开始时：${listAssumed(all)}。`;

function whyDenied({ because }: Denial): string {
  switch (because.type) {
    case 'olderTerm':
      return `对方还停在任期 ${because.term}`;
    case 'votedFor':
      return `本任期已经投给了 ${because.server}`;
    case 'lastTerm':
      return `自己的最后一个条目来自任期 ${because.own}，对方的来自任期 ${because.theirs}`;
    case 'shorterLog':
      return `自己的日志到条目 ${because.own}，对方的${because.theirs === 0 ? '是空的' : `只到条目 ${because.theirs}`}`;
    case 'isLeader':
      return '自己就是领导者';
    case 'hasLeader':
      return '刚收到过领导者的消息';
    case 'overridden':
      return '它的决定被改掉了';
  }
}

export function happening(event: Deed): string {
  switch (event.what) {
    case 'votes':
      return `投给 ${event.candidate}`;
    case 'refuses':
      return `拒绝投给 ${event.candidate}，因为${whyDenied(event)}`;
    case 'ignores':
      return `还能听到领导者，不理会 ${event.candidate}`;
    case 'grantsPreVote':
      return `同意 ${event.candidate} 的预投票`;
    case 'refusesPreVote':
      return `拒绝 ${event.candidate} 的预投票，因为${whyDenied(event)}`;
    case 'commits':
      return `提交条目 ${event.index}`;
    case 'deletes':
      return `删除条目 ${event.index}${event.index === event.last ? '' : ` 到 ${event.last}`}`;
    case 'losesUnsaved':
      return `丢失还没落盘的条目 ${event.index}${event.index === event.last ? '' : ` 到 ${event.last}`}`;
    case 'refusesEntries':
      return `没有${entry(event.missing)}，所以拒绝了 ${event.leader} 的请求`;
    case 'refusesOldLeader':
      return `拒绝 ${event.leader} 的请求，因为它的任期已经过时`;
    case 'asksToTakeOver':
      return `让 ${event.candidate} 立即发起选举`;
    case 'startsElectionFor':
      return `应 ${event.leader} 的要求发起选举`;
    case 'takesSnapshot':
      return `生成快照，到条目 ${event.index} 为止`;
    case 'installsSnapshot':
      return `安装快照，到条目 ${event.index} 为止`;
    case 'hasMembers':
      return event.next
        ? `进入联合共识：旧成员 ${event.members.join('、')}，新成员 ${event.next.join('、')}`
        : `成员改为 ${event.members.join('、')}`;
    case 'isCutOff':
      return event.others.length === 0 ? '网络恢复' : `联系不上 ${listOf(event.others)}`;
    case 'isAskedToWrite':
      return `客户端 ${event.client} 向它请求写入 ${event.command}`.trim();
    case 'isAskedToRead':
      return `客户端 ${event.client} 向它请求读取 ${event.command}`;
    case 'answers':
      return `回复客户端 ${event.client}：完成，${event.value === null ? '没有值' : `值为 ${event.value}`}`;
    case 'redirects':
      return `让客户端 ${event.client} 去找别的节点`;
    case 'losesAnswer':
      return `给客户端 ${event.client} 的回复丢了`;
    case 'uncheckedRead':
      return '用本地副本作答，这次读取不做线性一致性检查';
    case 'uncheckedKey':
      return `在 ${event.key} 上重叠的操作太多，线性一致性只检查了一部分`;
    case 'breaks':
      return `破坏了${propertyNames[event.property]}`;
    default:
      return {
        timesOut: '超时',
        leads: '当选',
        follows: '变回跟随者',
        crashes: '宕机',
        losesDisk: '磁盘被清空',
        restarts: '重启',
        pauses: '暂停',
        beginsTransfer: '开始交出领导权',
        abandonsTransfer: '放弃交接',
        refusesDuringTransfer: '正在交出领导权，所以拒绝了写入',
        beginsCatchUp: '开始让新节点追上日志',
        abandonsCatchUp: '新节点追得太慢，放弃这次变更',
        cancelsCatchUp: '取消这次成员变更，没有追加配置条目',
        losesQuorum: '整整一个选举超时都没有收到多数派的消息',
        resumes: '恢复运行',
        readAwaitsMajority: '先不回答读请求，等多数派确认它仍是领导者',
        readAwaitsOwnTerm: '先不回答读请求，等当前任期有条目提交',
      }[event.what];
  }
}

export const answerTexts: typeof english = {
  about: {
    table: '读到的表：',
    start: '开头的表，此时什么都还没发生（用 --step N 或 --step last 问之后的情形）：',
    step: (step) => `第 ${step} 步之后的集群：`,
    end: '最后一行之后的集群：',
    instant: '这一刻的集群：',
  },
  noSuchStep: (steps) =>
    steps === 0 ? '这段文本没有分步。用 last 可以问它结束时的情形。' : `这段文本只有第 1 到 ${steps} 步。`,
  impossibleRow: (why) => `不可能。${why}`,
  cutsIgnored: '网络现在是断开的。下面的回答假定它已经恢复。',
  wipesIgnored: '有磁盘被清空过。下面的回答和 Raft 一样，假定磁盘上的数据不会丢。',
  assumed: (all) => `这里假定：${listAssumed(all)}。`,
  assumedAtStart,
  rowMarks: {
    configuration: (members, next) => `配置 ${members.join(' ')}${next ? ` → ${next.join(' ')}` : ''}`,
    snapshot: (index) => `快照到条目 ${index} 为止`,
  },
  happened: {
    title: '发生了什么',
    columns: ['毫秒', '节点', '事件', '任期'],
    what: happening,
  },
  questions: { possible: '这种情况可能出现吗？', candidates: '下一次选举谁能当选？', entries: '哪些条目是安全的？' },
  safeOrCommitted:
    '安全不等于已提交。安全的条目一定会出现在以后每个领导者的日志里；但只有领导者确认本任期的某个条目已在多数派上，它和它之前的条目才算提交。',
  fateNames: { safe: '安全', doomed: '注定丢失', open: '还说不准', unknown: '未能判定' },
  possibility(found) {
    if (found.answer === 'no') {
      const start = found.isAboutStart ? '最开始的那张表，Raft 就走不到。' : '';
      return `${found.reason.type === 'wipe' ? '在 Raft 的假设下' : ''}不可能。${start}${impossibility(found.reason)}`;
    }
    if (found.answer === 'unknown') return '没有找到。搜索已到上限，既没找到经过，也没能证明不可能。';
    if (found.isAboutStart)
      return `可能，只是替初始表格假定的任期和投票对不上。${found.laterTerm === null ? '' : `要得到这些日志，选举得进行到任期 ${found.laterTerm}，所以此后的任期实际上会更大。`}`;
    if (found.laterTerm !== null)
      return `可能，但之后还得有选举：要一直进行到任期 ${found.laterTerm}，而它没有留下条目。这样一来，有些节点的任期会比这里假定的大。`;
    const elections = found.story.steps.filter(({ fact }) => fact.type === 'elect').length;
    if (elections === 0) return found.after === 0 ? '可能，还没有过领导者时就会这样。' : '可能。所有日志都一样。';
    return `可能。从${found.after === 0 ? '空日志' : `都到条目 ${found.after} 为止的日志`}开始，经过 ${elections} 次选举就行。`;
  },
  candidate({ name, canWin, down, voters, obstacles }) {
    if (down) return `${name} 已宕机。`;
    return canWin
      ? `${name} 能当选，选票来自 ${listOf(voters)}。`
      : `${name} 无法当选。${obstacles.map(describeObstacle).join('')}`;
  },
  fate(found) {
    switch (found.fate) {
      case 'safe':
        return `${entry(found)} 是安全的：没有它的节点，现在和以后都无法当选。`;
      case 'doomed':
        return `${entry(found)} 注定丢失：有它的节点，现在和以后都无法当选。`;
      case 'open':
        return `${entry(found)} 还说不准：如果${wins(found.kept)}，它能留下；如果${wins(found.lost)}，它会被覆盖。`;
      case 'unknown':
        return `${entry(found)} 未能判定：可能的后续太多，试不完。`;
    }
  },
  story(fact) {
    switch (fact.type) {
      case 'restart':
        return `${listOf(fact.servers)} 重启了。`;
      case 'elect':
        return fact.term === null ? `${fact.server} 当选。` : `${fact.server} 在任期 ${fact.term} 当选。`;
      case 'write': {
        const what = fact.from === fact.to ? fact.to : `${fact.from} 到 ${fact.to}`;
        return `${fact.server} 追加条目 ${what}，${fact.reached.length === 0 ? '别的节点都没收到' : `复制给了 ${listOf(fact.reached)}`}。`;
      }
      case 'copy':
        return `${fact.server} 把日志复制给 ${listOf(fact.reached)}，到条目 ${fact.upTo} 为止。`;
      case 'commit':
        return `${fact.server} 提交一个新条目，之前的条目随之提交。现在所有日志都一样了。`;
    }
  },
  notApplicable: {
    otherProtocol: '这些问题只针对 Raft，不适用于这个协议。',
    ruleOff: '有规则被关掉时，这些问题不适用。',
    membersChange: '集群成员有变更时，这些问题不适用。',
    priorities: '有节点不能参选时，这些问题不适用。',
    unknownEntries: '回答这些问题需要完整的日志，而这里有些条目是未知的。',
    tooLong: '日志太长了：除去共同的开头，最多 100 个条目，任期最大 9999。',
  },
};
