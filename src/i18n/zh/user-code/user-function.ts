import type { userFunctionTexts as en } from '../../en/user-code/user-function';
import { formatNumber } from '../../format-numbers';
import { commonPhrases } from '../core/common-phrases';

const { server } = commonPhrases;

type Answered = Parameters<typeof en.because>[0];

/** What the server did as a result of the reader's function. */
const did = ({ server: id, decision: { type, answer }, about, term, voted }: Answered): string => {
  const other = about === null ? '领导者' : server(about);
  switch (type) {
    case 'grantVote':
      if (!answer) return `拒绝投票给 ${other}`;
      if (voted === null || voted === about) return `把票投给了 ${other}`;
      return `在任期 ${term} 先投了${voted === id ? '自己' : ` ${server(voted)}`}，又投了 ${other}`;
    case 'standForElection':
      return answer ? '发起了选举' : '没有发起选举';
    case 'electionTerm':
      return `在任期 ${answer} 发起了选举`;
    case 'candidateVote':
      return answer === null
        ? '发起了选举，却没有投给自己，之后还能投给别人'
        : `发起了选举，把自己的票投给了 ${server(Number(answer))}`;
    case 'countVotes':
      return answer ? '没有过半就认为自己当选' : '已经过半，却认为还没有当选';
    case 'acceptEntries':
      return answer ? `接受了 ${other} 发来的内容` : `拒绝了 ${other} 发来的内容`;
    case 'keepEntries':
      return answer === 0 ? '删掉了整个日志' : `把日志保留到条目 ${answer}`;
    case 'storeTerm':
      return '没有保存自己的任期';
    case 'storeVote':
      return '没有保存自己投的票';
    case 'storeLog':
      return '没有保存自己的日志';
    case 'takeSnapshot':
      return answer === 0 ? '保留了整个日志' : `用快照替换了条目 ${answer} 为止的日志`;
    default:
      return answer === 0 ? '认为什么都没有提交' : `认为日志提交到条目 ${answer} 为止`;
  }
};

export const userFunctionTexts: typeof en = {
  title: '自己写一条 Raft 规则',
  exercises: {
    grantVote: {
      title: '投票',
      ask: '有候选人向你要票，投还是不投？',
      answer: '投票返回 true，拒绝返回 false。',
      paper:
        '一个节点在一个任期里只投一票，先到先得。候选人的任期更旧，或者日志不如自己新，就拒绝：先比最后一条的任期，再比日志长度。',
      reasons: {
        refuseOlderTerm: '这个请求来自已经过去的任期。',
        refuseSecondVote: '这个任期里已经投过票，就要拒绝其他候选人。',
        earlierLastTerm: '候选人最后一条的任期更早，日志再长也算旧。',
        shorterLog: '最后一条的任期相同，候选人的日志更短，所以更旧。',
        grantVoteAgain: '这一票本来就投给了它，它再问一次也照样给。',
        laterLastTerm: '票还没有投，候选人最后一条的任期又更晚，这时不必比长度。',
        longerLog: '票还没有投，最后一条的任期相同，而候选人的日志更长。',
        equalLog: '任期没有过去，票还没有投，两份日志也一样新。一样新就够了。',
      },
    },
    standForElection: {
      title: '发起选举',
      ask: '你很久没有收到领导者的消息了。怎么发起选举？',
      answer: '用 { currentTerm, votedFor } 返回新的任期和你自己的票；想再等等，就返回 null。',
      paper:
        '选举定时器到期，节点就成为候选人：进入下一个任期，把票投给自己。定时器再次到期时还没有人当选，就重新来过。',
      reasons: {
        beginElection: '候选人要进入下一个任期，并把票投给自己。',
        electAgain: '还没有人当选，候选人就进入下一个任期重新来过，并把票投给自己。',
      },
    },
    countVotes: {
      title: '数票',
      ask: '你是候选人，刚收到一票。现在当选了吗？',
      answer: '当选返回 true，继续等返回 false。',
      paper: '候选人要在当前任期内得到全部节点中多数的票，没在运行的节点也算在总数里。',
      reasons: {
        winElection: '全部节点中，已经有超过一半投给了它。',
        countVote: '多数派要超过全部节点的一半，没在运行的节点也算在总数里。',
        exactlyHalf: '多数派要超过全部节点的一半，正好一半不够。',
      },
    },
    acceptEntries: {
      title: '检查领导者发来的条目',
      ask: '领导者发来了新条目。它们接得上你的日志吗？',
      answer: '接受返回 true，拒绝返回 false。',
      paper: '领导者的任期更旧，就拒绝。自己的日志在 prevLogIndex 处没有任期为 prevLogTerm 的条目，也拒绝。',
      reasons: {
        refuseOlderTerm: '这个请求来自已经过去的任期。',
        failConsistencyCheck: '日志在 prevLogIndex 处没有任期为 prevLogTerm 的条目。',
        acceptHeartbeat: '任期没有过去，me.log[prevLogIndex] 也等于 prevLogTerm。这就够了，没有新条目也一样。',
        appendEntries: '任期没有过去，me.log[prevLogIndex] 也等于 prevLogTerm。',
      },
    },
    keepEntries: {
      title: '修复日志',
      ask: '条目接得上，但你的日志后面可能不一样。要保留多少？',
      answer: '返回要保留的最后一条的索引，领导者的条目接在它后面。',
      paper: '索引相同而任期不同的条目要删掉，它后面的也一起删掉。一致的条目都留下，哪怕比领导者这次发来的更长。',
      reasons: {
        truncateConflict: '从第一条任期与新条目不同的条目起，后面的全部删掉，前面的都留下。',
        appendEntries: '没有条目与新条目冲突，所以整个日志都留下。',
        keepEntries: '这些条目日志里已经有了。这个请求可能是早先发出的，所以后面的条目也要留下。',
      },
    },
    commitEntries: {
      title: '提交',
      ask: '你是领导者，有跟随者又存下了一些条目。现在日志提交到哪里了？',
      answer: '返回最后一条已提交条目的索引。符合条件的不止一条时，取最大的。',
      paper:
        '领导者自己任期的条目存到多数节点上，就提交了。更早的条目随它一起提交，不能只靠数副本：论文图 8 说明了原因。',
      reasons: {
        noMajority: '条目存到超过一半的节点上，才能提交。',
        staysCommitted: '提交之后不能撤回，返回值不能小于 me.commitIndex。',
        takeHighest: '多数派还存下了本任期更靠后的条目。少提交不会出错，但客户端要多等，所以要取最大的。',
        holdBackOldTerm: '这一条虽然存到了多数节点上，却属于更早的任期，不能靠数副本提交。',
      },
    },
    persist: {
      title: '写入磁盘',
      ask: '你正要回复一条消息。哪些内容必须先写入磁盘？',
      answer: "返回一个列表，从 'currentTerm'、'votedFor'、'log' 里选。没有保存的内容，宕机后就没了。",
      paper: '节点回复之前，任期、投票和日志必须已经在磁盘上。其他内容重启后都能重新得知。',
      reasons: {
        persistBeforeSend: '任期、投票和日志要先写入磁盘，依赖它们的消息才能发出。',
      },
    },
    takeSnapshot: {
      title: '生成快照',
      ask: '你的日志已经很长。快照可以替换掉多少？',
      answer: '返回快照所替换的最后一条的索引。',
      paper: '快照是已提交的条目所形成的状态。它替换这些条目，日志的其余部分留下。',
      reasons: {
        takeSnapshot: '快照替换的是已提交的条目，不多也不少。',
        tooFew: '已提交的条目不止这些。快照小一些不会出错，但这里要求全部替换。',
      },
    },
  },
  given: '你知道的',
  fields: {
    'me.id': '你的编号，S3 就是 3',
    'me.role': "'follower'（跟随者）、'candidate'（候选人）或 'leader'（领导者）",
    'me.currentTerm': '你的任期；如果消息里的任期更大，你已经换过去了',
    'me.votedFor': '这个任期里你投给了谁，没投过是 null',
    'me.lastLogIndex': '你最后一条的索引，没有条目时是 0',
    'me.lastLogTerm': '最后一条的任期',
    'me.log': '每一条的任期，me.log[1] 是第一条的',
    'me.commitIndex': '你的日志提交到哪里',
    'me.servers': '全部节点，例如 [1, 2, 3, 4, 5]',
    'me.votes': '谁投了你，包括你自己',
    'me.matchIndex': '每个节点存到哪里，me.matchIndex[2] 是 S2 的。第 0 格不对应任何节点，永远是 0，求中位数时要去掉',
    'request.from': '谁发来的',
    'request.term': '对方的任期',
    'request.lastLogIndex': '对方最后一条的索引',
    'request.lastLogTerm': '对方最后一条的任期',
    'request.prevLogIndex': '新条目前面那一条的索引',
    'request.prevLogTerm': '那一条的任期',
    'request.entries': '新条目，每条有 index 和 term',
    'request.leaderCommit': '领导者提交到哪里',
  },
  paper: '论文怎么说',
  editor: '你的函数',
  leave: '先按 Esc 再按 Tab 键，就离开编辑器。',
  play: '运行',
  playing: '节点都按你的函数做决定。点一个节点，可以让它宕机。',
  hunt: '找出我的错误',
  stop: '停止',
  reset: '重新开始',
  next: (title) => `下一个：${title}`,
  share: '复制链接',
  shared: '已复制链接',
  save: '保存为文件',
  badCode: '链接里的代码读不出来，所以显示原来的开头。',
  fromLink: '这段代码来自链接或文件，按下按钮才会运行。',
  drafts: {
    back: '回到你的草稿',
    restore: '恢复草稿',
    replacedAt: (time) => `${time} 的草稿`,
  },
  searching: (done, all) =>
    done >= all ? '正在查找少见的情形…' : `已试 ${formatNumber(done)} 个集群，共 ${formatNumber(all)} 个`,
  right: (clusters, decisions) =>
    `正确。在 ${formatNumber(clusters)} 个会出故障的集群里，你的函数做了 ${formatNumber(decisions)} 次决定，每次都和 Raft 一致。`,
  differs: (clusters) => `这不是 Raft 的规则，虽然 ${formatNumber(clusters)} 个集群都没有出错。`,
  stuck: {
    leader: '多数节点都正常，过了四秒仍然没有领导者。',
    commit: '多数节点都正常，过了四秒仍然什么都没存下来。',
  },
  because: (answered, reason) => `${server(answered.server)} ${did(answered)}。${reason}`,
  call: {
    given: (id) => `${server(id)} 上的这次调用`,
    unread: '你的函数没有用到',
    returned: '你的函数返回',
    returnedByRaft: 'Raft 返回',
  },
  unknownField: ({ owner, name, line, nearest }) => {
    const reads = line === null ? '你的函数读取了' : `第 ${line} 行读取了`;
    if (owner === null) {
      const log = name === 'term' ? 'me.log 里只有任期：me.log[i] 就是条目 i 的任期。' : '';
      return `${reads}一个数字的 .${name}，但数字没有字段。${log}`;
    }
    return `${reads} ${owner}.${name}，但没有这个字段。${nearest === null ? '' : `是不是想写 ${nearest}？`}`;
  },
  slotZero:
    '你的结果受 me.matchIndex[0] 影响，可它不对应任何节点，永远是 0。me.servers.map((id) => me.matchIndex[id]) 才只含节点。',
  console: '控制台',
  watch: '看经过',
  realBug: '看一个同类的真实错误',
  failed: '你的代码没有回应：可能卡住了，也可能是这个网站不允许运行代码。',
  errors: {
    syntax: (line) => `第 ${line} 行不是 JavaScript。`,
    missing: (name) => `没有叫 ${name} 的函数。`,
    endless: (line) => `第 ${line} 行一直重复，停不下来。`,
    memory: (line) => `第 ${line} 行占用的内存太多。`,
    stuck: () => '代码里有一步太久没有做完，已经停止。是不是在生成或查找特别大的内容？',
    unloaded: () => '代码没有开始运行，因为 own-code.html 加载不了。可能是没有联网，也可能被这个网站拦下了。',
    thrown: (line, detail) => (line === null ? detail : `第 ${line} 行：${detail}`),
    boolean: (found) => `你的函数返回了 ${found}，应该返回 true 或 false。`,
    index: (found) => `你的函数返回了 ${found}，应该返回日志里的一个索引，或者 0。`,
    candidacy: (found) => `你的函数返回了 ${found}，应该返回 { currentTerm, votedFor }，即任期和节点，或者 null。`,
    durable: (found) => `你的函数返回了 ${found}，应该返回一个列表，从 'currentTerm'、'votedFor'、'log' 里选。`,
  },
};
