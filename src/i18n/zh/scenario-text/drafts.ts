import type { StepFactTexts, TitleTexts } from '../../draft-text-params';
import type { draftTexts as en } from '../../en/scenario-text/drafts';
import { commonPhrases } from '../core/common-phrases';
import { situationSentences } from '../explanations/situations';

const { server, servers, list, number } = commonPhrases;

const STATUS_CHANGES = { crash: '宕机', pause: '暂停', wipe: '的磁盘被清空', restart: '重启', resume: '恢复运行' };

const facts: StepFactTexts = {
  statusChange: ({ change, servers: ids, site, wasLeader }) => {
    if (site && (change === 'crash' || change === 'restart'))
      return `${site}机房${change === 'crash' ? '宕机' : '恢复'}。`;
    return `${wasLeader ? '领导者 ' : ''}${servers(ids)} ${STATUS_CHANGES[change]}。`;
  },
  reconnected: ({ servers: ids }) => (ids === null ? '网络恢复了。' : `${servers(ids)} 不再被单独隔离。`),
  merged: () => '分区结束了。',
  linkChange: ({ change, from, to, isBothWays, sites }) =>
    `${(sites ?? [`${server(from)} `, ` ${server(to)} `]).join(isBothWays ? '和' : '到')}${isBothWays ? '之间' : ''}的链路${{ repair: '修好了', hold: '开始扣住消息', release: '放行了消息' }[change]}。`,
  transferring: ({ server: id, to }) => `${server(id)} 开始把领导权交给 ${server(to)}。`,
  requested: ({ server: id, write, key }) =>
    write === null ? `客户端向 ${server(id)} 请求读取 ${key}。` : `客户端把 ${write} 发给 ${server(id)}。`,
  rejected: ({ server: id, write }) =>
    `${server(id)} 不是领导者，所以拒绝了${write === null ? '这次读取' : ` ${write}`}。`,
  retrying: ({ write, key }) => `客户端此前一直在重试${write === null ? `读取 ${key}` : ` ${write}`}。`,
  sentEarlier: ({ write, key }) => `客户端此前已经发出了${write === null ? `读取 ${key} 的请求` : ` ${write}`}。`,
  triedFirst: ({ server: id, write, key }) =>
    `客户端起初${write === null ? `向 ${server(id)} 请求读取 ${key}` : `把 ${write} 发给了 ${server(id)}`}。`,
  timedOut: ({ server: id }) => `${server(id)} 超时了。`,
  localRead: ({ server: id, key, value, newer, isByLease }) => {
    const answer = `${server(id)} 回答 ${value === null ? `${key} 为空` : `${key} = ${value}`}`;
    if (newer !== null) return `读到了旧值：${answer}，可 ${key} = ${newer} 早已提交。`;
    return `${answer}。${isByLease ? '它凭租约直接回答，没有再确认。' : '它没有向多数派确认，这个值可能已经过时。'}`;
  },
  writesCommitted: ({ writes, isEarlier, isAlso }) => {
    const what = writes.length > 3 ? `${number(writes.length)}次写入` : `${isEarlier ? ' ' : ''}${list(writes)} `;
    return isEarlier ? `之前的${what}${isAlso ? '也随之提交' : '也已提交'}。` : `${what}现在已提交。`;
  },
  alsoStored: ({ write, servers: ids }) => `这时 ${servers(ids)} 也已经存下了 ${write}。`,
  arrived: ({ write, index, servers: ids }) =>
    `${write ?? `日志条目 ${index}`} 此前已经发出，所以 ${servers(ids)} 仍然收到了它。`,
  commitSpread: ({ leader, write, index, servers: ids }) =>
    `${server(leader)} 告诉 ${servers(ids)}，${write ?? `日志条目 ${index}`} 已经提交。`,
  won: ({ server: id, term, voters, outdone }) => {
    if (outdone !== null)
      return `${server(id)} 当选任期 ${term} 的领导者。它最后一个条目的任期比 ${server(outdone)} 的大，所以 ${server(outdone)} 投票给了它。`;
    return voters.length === 0
      ? `${server(id)} 当选任期 ${term} 的领导者。`
      : `${server(id)} 得到 ${servers(voters)} 的选票，当选任期 ${term} 的领导者。`;
  },
  stillLeads: ({ servers: ids }) => `${servers(ids)} 还以为自己是领导者。`,
  running: ({ server: id, term, votes, all }) =>
    `${server(id)} 是任期 ${term} 的候选人${votes === null ? '' : votes === 1 ? '，只有自己的一票' : `，得到了${number(all)}票中的${number(votes)}票`}。`,
  votesInFlight: ({ server: id, voters }) => `${servers(voters)} 已经投票给 ${server(id)}，选票还在路上。`,
  lost: ({ server: id, what }) =>
    ({
      replies: `${server(id)} 没有收到回复。`,
      answer: `${server(id)} 的回复没能送到客户端。`,
      request: `${server(id)} 已经宕机，收不到客户端的请求。`,
    })[what],
  late: ({ from, to, isReleased }) =>
    `${servers(from)} 发给 ${servers(to)} 的消息${isReleased ? '这时才到' : '在路上耽搁了'}。`,
  overtaken: ({ from, to }) => `${servers(from)} 后来发给 ${servers(to)} 的消息反而先到了。`,
  lateReceived: ({ from, to, outcome, isOld, isAll }) => {
    const message = isAll ? '迟到的消息' : `${servers(from)} 发来的消息`;
    if (outcome === 'granted') return `${servers(to)} 把票投给了 ${servers(from)}。`;
    if (outcome === 'known') return `${message}里的条目，${servers(to)} 都已经有了。`;
    const deed = outcome === 'ignored' ? '不予理会' : '予以拒绝';
    return isOld
      ? `${message}属于更早的任期，${servers(to)} ${deed}。`
      : `对于${isAll ? '' : ' '}${message}，${servers(to)} ${deed}。`;
  },
  retried: ({ server: id }) => `客户端向 ${server(id)} 重试。`,
  repeated: ({ write }) => `日志里有两条 ${write}，但同一个请求只会执行一次。`,
  unelected: ({ server: id }) => `${server(id)} 请求投票，但没能当选。`,
  resigned: ({ server: id }) => `${server(id)} 退位了。`,
  leads: ({ server: id, term }) => `${server(id)} 是任期 ${term} 的领导者。`,
  replicated: ({ leader, write, index, appended, previousWrite, copiedTo, copies, all, outcome }) => {
    const [who, what] = [server(leader), write === null ? `日志条目 ${index} ` : ` ${write} `];
    const to = copiedTo.length + 1 === all && all > 2 ? '所有跟随者' : ` ${servers(copiedTo)}`;
    const isPair = appended === 2 && write !== null && previousWrite !== null;
    const several = isPair ? ` ${list([previousWrite, write])}` : `${number(appended)}个条目`;
    const deeds = [
      appended > 0 && `追加了${appended > 1 ? several : what.trimEnd()}`,
      copiedTo.length > 0 && `把${appended === 1 ? '它' : what}复制给${to}`,
    ].filter((deed) => deed !== false);
    if (deeds.length === 0) return `${who} 提交了${what.trimEnd()}。`;
    const it = appended > 1 ? what.trimStart() : '这个条目';
    const result = {
      onMajority: `多数派已存下，所以${appended > 1 ? what : it}已提交。`,
      commits: `${it}已提交。`,
      noMajority: `${who} 联系不上多数派，所以${it}无法提交。`,
      unconfirmed: `多数派已存下${it.trimEnd()}，但 ${who} 还没有提交它。`,
      tooFew: copies === 1 ? '其他节点都没有收到。' : `${number(all)}个节点里只有${number(copies)}个存下，不够多数派。`,
    };
    return `${who} ${deeds.join('，并')}。${outcome === null ? '' : result[outcome]}`;
  },
  overwritten: ({ leader, servers: ids, writes, isSafe }) => {
    const what =
      writes.length <= 2 && !writes.includes(null) ? ` ${list(writes as string[])}` : `${number(writes.length)}个条目`;
    return `${server(leader)} 覆盖了 ${servers(ids)} 上的${what}。${isSafe ? '被覆盖的条目从未提交过。' : ''}`;
  },
};

const title: TitleTexts = {
  clauses: {
    stopped: ({ change, servers: ids, site, isDuringWrite }) => [
      site && change === 'crash' ? `${site}机房` : `${servers(ids)} `,
      `${isDuringWrite ? '在写入途中' : ''}${change === 'wipe' ? '丢失磁盘数据' : STATUS_CHANGES[change]}`,
    ],
    restarted: ({ servers: ids }) => [`${servers(ids)} `, '重启'],
    cutOff: ({ servers: ids, sides, site }) =>
      sides > 2 && !site
        ? ['网络', `分成${number(sides)}个分区`]
        : [site ? `${site}机房` : `${servers(ids)} `, '被隔离'],
    brokenLink: ({ from, to, isOneWay, sites }) => [
      `${(sites ?? [`${server(from)} `, ` ${server(to)} `]).join(isOneWay ? '到' : '和')}${isOneWay ? '' : '之间'}的链路`,
      '中断',
    ],
    won: ({ server: id, term }) => [`${server(id)} `, `在任期 ${term} 当选`],
    running: ({ server: id, term }) => [`${server(id)} `, `在任期 ${term} 参选`],
    splitVote: ({ term }) => [`任期 ${term} 的选票`, '被瓜分'],
    appended: ({ leader, write }) => [`${server(leader)} `, `追加 ${write}`],
    committed: ({ leader, write }) => [`${server(leader)} `, `提交 ${write}`],
    overwritten: ({ leader, writes }) => [
      `${server(leader)} `,
      writes.length === 1 && writes[0] !== null ? `覆盖 ${writes[0]}` : `覆盖${number(writes.length)}个条目`,
    ],
    staleRead: ({ server: id, key }) => [`${server(id)} `, `返回了 ${key} 的旧值`],
    lostCommit: ({ leader }) => [`${server(leader)} `, '缺少已提交的条目'],
    sharedTerm: ({ servers: ids, term }) => [`${servers(ids)} `, `都是任期 ${term} 的领导者`],
  },
  join: ([who, deed], next, isComeback) => {
    if (next === undefined) return who + deed;
    const isSame = next[0] === who;
    return `${who}${deed}，${isSame ? '' : next[0]}${isComeback ? '后来' : isSame ? '并' : ''}${next[1]}`;
  },
  idle: (count) => `${number(count)}个节点的集群`,
};

export const draftTexts: typeof en = {
  language: 'zh',
  facts,
  title,
  situations: situationSentences,
  together: (sentences) => sentences.join(''),
  tables: {
    rules: '这里切换了一条规则，所以这个场景从当时的日志表格开始。',
    noMatch: '没有哪几行能准确重现这一步，所以这个场景从当时的日志表格开始。',
    tooManyLines: '这一步的写入太多，无法逐条列出，所以这个场景从当时的日志表格开始。',
  },
  ends: {
    membership: '插图到成员变更为止，因为成员变更无法转换。',
    snapshot: '插图到生成快照为止，因为快照无法转换。',
    tooLong: '这次运行太长，插图到这里为止。请倒回到更早的时刻，或者设置书签。',
    noTable: '之后的日志无法用表格描述，插图到这里为止。',
  },
  refusals: {
    protocol: '只有 Raft 的运行才能做成插图。',
    groups: '插图只能展示一个 Raft 组，而这次运行有多个。',
    noTable: '第一次操作时的日志无法用表格描述，所以这次运行不能做成插图。',
    longBookmarks: '书签的说明文字和备注太长，插图放不下。请缩短它们，或者删掉一些书签。',
    unreadable: '为这次运行生成的文本有错误，所以不能做成插图。',
  },
};
