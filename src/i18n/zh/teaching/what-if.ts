import type { JointHalf } from '../../../engine/trace/reach';
import type { whatIfTexts as english } from '../../en/teaching/what-if';
import { commonPhrases } from '../core/common-phrases';

const { server: name, servers: names } = commonPhrases;

const majorityOf = (half: JointHalf | null) =>
  half === null ? '多数派' : `${half === 'old' ? '旧' : '新'}配置的多数派`;

export const whatIfTexts: typeof english = {
  says: {
    crash: ({ server, isLeader }) => `要是${isLeader ? '领导者' : ''} ${name(server)} 现在宕机呢？`,
    restart: ({ server }) => `要是 ${name(server)} 现在重启呢？`,
    crashSite: ({ site }) => `要是“${site}”的所有节点现在宕机呢？`,
    restartSite: ({ site }) => `要是“${site}”的节点现在重启呢？`,
    partition: ({ cutOffLeader, missing }) =>
      cutOffLeader === null
        ? '要是网络这样分区呢？'
        : `要是网络分区，领导者 ${name(cutOffLeader)} 连不上${majorityOf(missing)}呢？`,
    heal: () => '要是网络现在恢复呢？',
    request: () => '客户端发出一个新请求。',

    timeout: ({ server, term, isRetry }) =>
      isRetry
        ? `任期 ${term - 1} 没有人当选。${name(server)} 超时后，在任期 ${term} 拉票。`
        : `${name(server)} 迟迟等不到领导者的消息，成为任期 ${term} 的候选人。`,
    timeoutInMinority: ({ server, term, missing }) =>
      `${name(server)} 超时，开始任期 ${term}。它连不上${majorityOf(missing)}，试多少次都选不上。`,
    timeoutWhileBehind: ({ server, term }) =>
      `${name(server)} 超时，开始任期 ${term}。可它的日志落后，拿不到足够的票。`,
    timeoutWithoutVoters: ({ server, term, isCutOff }) =>
      `${name(server)} 超时，开始任期 ${term}。可它还差的票${isCutOff ? '被分区隔在了另一边' : '在宕机的节点手里'}。`,
    rival: ({ server, term }) => `${name(server)} 也超时了，加入任期 ${term} 的竞选。`,
    elected: ({ server, term, isJoint }) =>
      `${name(server)} ${isJoint ? '在新旧配置中都' : ''}得到多数票，成为任期 ${term} 的领导者。`,
    stepsDown: ({ server, term }) => `${name(server)} 得知已有任期 ${term}，于是退位。`,
    appends: ({ server, entry, term }) => `${name(server)} 在任期 ${term} 追加了${entry}。`,
    replicates: ({ servers, entry }) => `领导者向 ${names(servers)} 复制了${entry}。`,
    arrives: ({ servers, entry }) => `领导者此前已经发出${entry}，所以 ${names(servers)} 仍然收到了它。`,
    replyArrives: ({ server }) => `${name(server)} 宕机前已经发出了回复，所以客户端仍然得知请求成功了。`,
    overwrites: ({ servers, entry }) => `${names(servers)} 换掉了与领导者日志冲突的${entry}。`,
    commits: ({ server, entry, earlier, isJoint, endsJoint }) =>
      `${name(server)} 得知${isJoint ? '新旧配置的多数派都' : '多数派'}存下了${entry}，于是提交它。${earlier === null ? '' : `它前面的条目也随之提交，包括${earlier}。`}${endsJoint ? '接着它追加新配置。' : ''}`,

    inherited: ({ server, entry, term }) =>
      `多数派都存着${entry}，可它来自任期 ${term}。领导者只为当前任期的条目清点副本，所以 ${name(server)} 还不能提交它。`,
    settled: ({ server, reached, all, hasOutsiders }) =>
      reached === all
        ? `领导者是 ${name(server)}，它连得上所有${hasOutsiders ? '投票成员' : '节点'}，集群照常工作。`
        : `领导者是 ${name(server)}。${all} 个${hasOutsiders ? '投票成员' : '节点'}中的 ${reached} 个仍是多数派，集群照常工作。`,
    twoLeaders: ({ server, stranded, missing }) =>
      `${name(stranded)} 还自认为是领导者，却连不上${majorityOf(missing)}。只有 ${name(server)} 能提交新的写入。`,
    leftover: ({ server, entry }) => `${name(server)} 没有${entry}，这个条目从未提交，客户端需要重试。`,
    lostCommit: ({ server, entry }) =>
      `${name(server)} 是领导者，却没有已提交的${entry}。只有违反了规则或丢了磁盘，才会这样。`,
    tooFewUp: () => '还在运行的节点凑不够多数派。要等足够多的节点恢复，新的写入才能提交。',
    noMajority: () => '哪一边运行着的节点都不够多数派。只要这样下去，新的写入就无法提交。',
    oneMajority: ({ server, missing }) =>
      `${name(server)} 需要新旧两个多数派，却连不上${majorityOf(missing)}，所以什么都提交不了。`,
    noLeader: () => '选举接连失败。选出领导者之前，写入都无法提交。',

    survives: ({ entry, earlier }) =>
      earlier === null ? `写入的${entry}已经提交，没有丢。` : `写入的${earlier}保住了，${entry}也已提交。`,
    unsafe: ({ entry, isDoomed, isRuleOff, isWiped }) => {
      const wipe = isRuleOff ? '一条规则关掉了，又有节点的磁盘被清空' : '节点的磁盘被清空了';
      return `写入的${entry}已经提交，但有${isWiped ? wipe : '一条规则关掉了'}，${isDoomed ? '它还是丢了：存着它的节点都无法当选' : '下一任领导者未必有它'}。`;
    },
    undecided: ({ entry }) => `写入的${entry}尚未提交，客户端不能当它已经成功。`,
    discarded: ({ entry }) => `写入的${entry}已不在任何日志里。`,

    changeNotStarted: ({ voters }) => `成员变更还没开始，配置仍是 ${names(voters)}。`,
    changeAwaitsLearners: () => '要等学习者追上日志，变更才能开始。',
    changeAbandoned: ({ voters, wasLogged }) =>
      `这次变更${wasLogged ? '还没提交就被覆盖了' : '没来得及写进日志'}，配置仍是 ${names(voters)}。`,
    changeLeftOut: ({ server }) => `这次变更没有提交，也不在领导者的日志里，所以 ${name(server)} 继续使用旧配置。`,
    changeUndecided: () => '这次变更尚未提交，既可能完成，也可能被覆盖。',
    changeHalfway: () => '联合条目已经提交，这次变更不会丢失。领导者提交一个自己任期的条目之后，就会把它做完。',
    changeComplete: ({ voters }) => `变更已经完成，现在的配置是 ${names(voters)}。`,
    changeUnsafe: ({ rivals }) => `这次变更并不安全：${names(rivals)} 的日志里没有这次变更，却能构成旧配置的多数派。`,
    changeLost: () => '这次变更虽然提交过，却并不安全。',
  },
  join: (sentences) => sentences.join(''),
  entry: (index) => `条目 ${index}`,
  jointEntry: '联合条目',
  newConfiguration: '新配置',
  words: ['米饭', '汤', '饺子'],
  next: { consequence: '下一步：看看会怎样', write: '下一步：再写入一次', lecture: '下一步：撤销改动，回到讲稿' },
  returned: '已回到讲稿，从刚才的地方继续',
};
