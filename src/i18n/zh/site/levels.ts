import type { levelTexts as en } from '../../en/site/levels';
import { commonPhrases } from '../core/common-phrases';
import { formatInstant } from '../core/format-times';

const { server, servers, entries, number } = commonPhrases;

const sends = (from: number, first: number, last: number): string =>
  `${server(from)} 发来${entries(first, last)}${first === 1 ? '' : `，要接在条目 ${first - 1} 之后`}。`;

export const levelTexts: typeof en = {
  title: '你来当节点',
  place: (level, count) => `你来当节点（${level}/${count}）`,
  lost: '没有链接里说的这个练习，这里是第一个。',
  titles: {
    'first-vote': '谁先来，投给谁',
    'second-candidate': '两个候选人',
    'stale-log': '日志不全的候选人',
    'missing-entries': '追加还是拒绝',
    'conflicting-entries': '修复你的日志',
    'own-election': '你的定时器到期了',
    commit: '你是领导者：哪些已提交？',
    'figure-8': '图 8',
    restart: '磁盘记得什么',
    members: '更换成员',
  },
  goals: {
    'first-vote': 'S4 和 S5 宕机了，还没有领导者。帮大家选出一个。',
    'second-candidate': '两个节点同时等不及了。',
    'stale-log': '领导者 S2 刚刚宕机。得有人接任，但不是谁都可以。',
    'missing-entries': '你和大家断开了一阵。现在 S2 是领导者，给你发来了条目。',
    'conflicting-entries': '你和旧领导者一起被隔开过，有几条别人都没有的条目。',
    'own-election': '领导者不见了，你收不到任何消息。',
    commit: '你是任期 2 的领导者。你提交之后，客户端才会得到答复。',
    'figure-8': '你当过领导者，宕机过，又回来了。现在你领导任期 4，日志里有一条任期 2 的条目。',
    restart: '你投过票，宕机，刚刚重启。你知道的一切都在磁盘上。',
    members: '你领导 S1 和 S2，要用 S4 和 S5 替换它们。在提交之前，新旧两组都要同意。',
  },
  question: '问题',
  watching: '其他节点在行动。轮到你时会问你。',
  harming: '运行继续，看看后果。',
  skip: '跳过',
  ask: {
    grantVote: (from, term) => `${server(from)} 请你在任期 ${term} 投票给它。`,
    standForElection: '你的选举定时器到期了。',
    countVotes: (votes) => `投给你的有：${servers(votes)}。`,
    acceptEntries: (from, first, last) => (first > last ? `${server(from)} 发来心跳。` : sends(from, first, last)),
    keepEntries: (from, first, last) => `${sends(from, first, last)}你的日志留下多少？`,
    commitEntries: (term) => `你领导任期 ${term}，有跟随者回复了。现在哪些条目已提交？`,
  },
  known: {
    vote: (who, term) => `你在任期 ${term} 投给了 ${server(who)}。`,
    message: (term) => `这条消息发自任期 ${term}。`,
  },
  answers: {
    grantVote: ['投给它', '拒绝'],
    standForElection: ['参选', '再等等'],
    countVotes: ['我当选了', '等更多的票'],
    acceptEntries: ['追加', '拒绝'],
    keepEntries: (index, all) => (all ? '全部保留' : index === 0 ? '全部替换' : `保留${entries(1, index)}，其余替换`),
    commitEntries: (index, more) => (more ? `提交到条目 ${index}` : '还没有新的'),
  },
  facts: {
    label: '消息和你的磁盘',
    disk: '你的磁盘',
    term: '任期',
    last: '最后的条目',
    vote: '投票',
    index: (index) => `条目 ${index}`,
    before: (index) => `前一条：条目 ${index}`,
    entry: (index, term) => (index === 0 ? '无' : `${index}（任期 ${term}）`),
    ofTerm: (term) => `任期 ${term}`,
    none: '无',
    voted: (who, term) => `${server(who)}（任期 ${term}）`,
    entries: '条目',
    confirmed: '已确认的节点',
    voters: (old, next) =>
      next === null ? `共有${number(old.length)}个节点投票。` : `旧组：${servers(old)}。新组：${servers(next)}。`,
  },
  did: {
    grantVote: (yes, from) => (yes ? `你投给了 ${server(from)}。` : `你拒绝了 ${server(from)}。`),
    standForElection: (yes) => (yes ? '你参选了。' : '你继续等待。'),
    countVotes: (yes) => (yes ? '你当上了领导者。' : '你等更多的票。'),
    acceptEntries: (yes, from) =>
      yes ? `你接受了 ${server(from)} 发来的内容。` : `你拒绝了 ${server(from)} 发来的内容。`,
    keepEntries: (index) => (index === 0 ? '你什么都没留下。' : `你保留了${entries(1, index)}。`),
    commitEntries: (index, more) => (more ? `你提交到了条目 ${index}。` : '你没有提交新的条目。'),
  },
  right: '正确。',
  wrong: 'Raft 不会这样决定。',
  because: {
    grantVote: '没有理由拒绝，你却没有投票',
    refuseSecondVote: '你投了两次票',
    refuseStaleLog: '你投给了日志不全的候选人',
    refuseOlderTerm: '你听从了任期已过的节点',
    beginElection: '没有领导者的消息，你却继续等待',
    winElection: '你得到了多数票，却没有当领导者',
    countVote: '你没有得到多数票，就当了领导者',
    failConsistencyCheck: '中间还缺条目，你就追加了',
    appendEntries: '条目接得上你的日志，你却拒绝了',
    truncateConflict: '你留下了与领导者冲突的条目',
    keepEntries: '你删除了并不冲突的条目',
    commitByCounting: '多数派还没有确认，你就提交了',
    notCommitted: '多数派已经确认，你却没有提交',
    beginJoint: '你只问了新旧两组中的一组',
    holdBackOldTerm: '你靠数副本提交了旧任期的条目',
  },
  mistake: (because) => `${because}。`,
  harm: {
    electionSafety: (because, f) => `${servers(f.servers)} 同时领导任期 ${f.term}：${because}。`,
    leaderCompleteness: (because, f) =>
      `${server(f.servers[1])} 当上了领导者，却没有已提交的条目 ${f.index}：${because}。`,
    stateMachineSafety: (because, f) => `${servers(f.servers)} 执行的条目 ${f.index} 不是同一个命令：${because}。`,
    leader: (because, who, { usual, late }) =>
      `${who === 3 ? '你' : server(who)} 本来在 ${formatInstant(usual)}就会当选。现在${late === null ? '一直没有领导者' : `到 ${formatInstant(late)}才有领导者`}：${because}。`,
    commit: (because, index, { usual, late }) =>
      `条目 ${index} 本来在 ${formatInstant(usual)}就会提交。现在${late === null ? '一直没有提交' : `到 ${formatInstant(late)}才提交`}：${because}。`,
    behind: (because, index, { usual, late }) =>
      `你本来在 ${formatInstant(usual)}就会知道条目 ${index} 已提交。现在${late === null ? '一直不知道' : `到 ${formatInstant(late)}才知道`}：${because}。`,
    none: (because) => `这次没有出事，虽然${because}。这只是运气。`,
  },
  passed: (learnt) => `通过了。${learnt}`,
  learnt: {
    'first-vote': '有了你这一票，S1 得到五票中的三票，当选了。',
    'second-candidate': '每个节点在一个任期只投一票，所以一个任期最多有一个领导者。',
    'stale-log': '已提交的条目在多数派上，没有它的节点不可能当选。',
    'missing-entries': '两份日志只要有一个条目一致，之前的就全都一致。所以看一眼就够了。',
    'conflicting-entries': '与领导者冲突的删掉，其余的都留下。',
    'own-election': '五票中的两票不够：另外三个节点可能选出别人。',
    commit: '条目提交之后，不会因为换领导者而丢失。',
    'figure-8': '条目 2 曾在三个节点上，还是没了。好在没有向谁承诺过它。',
    restart: '要是磁盘上没有这一票，这个任期就会有两个领导者。',
    members: 'S1 和 S2 仍然能选出自己的领导者，而且真的选了。',
  },
  takeBack: '收回这一步',
  open: '在沙盒中打开这次运行',
};
