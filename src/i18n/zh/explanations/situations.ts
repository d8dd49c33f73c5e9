import type { MessageSymbol } from '../../../engine/cluster-model';
import { formatDuration, formatMillisecondRange } from '../../format-numbers';
import type { CommitAcrossSites, SituationTexts, TroubleFacts } from '../../situation-text-params';
import { commonPhrases } from '../core/common-phrases';
import { formatChineseDuration } from '../core/format-times';
import { startupTexts } from '../core/startup-texts';
import { booleanOptionNames } from '../sandbox/option-names';

const { number, server, servers } = commonPhrases;

export const slowMessages = ({ roundTrip, timing, hasSites }: TroubleFacts['slowMessages']): string =>
  `节点在不断超时。${hasSites ? '机房之间往返最长需要' : '消息往返约需'} ${formatDuration(roundTrip)}，而超时时间是 ${formatMillisecondRange(timing.electionMin, timing.electionMax)}。`;

export const sameTimeouts = ({ servers: ids, timeout }: TroubleFacts['sameTimeouts']): string =>
  `选票一再被瓜分，因为${ids.length > 3 ? `${number(ids.length)}个节点` : ` ${servers(ids)} `}的超时时间相同（${formatDuration(timeout)}）。`;

const sizeOf = (members: number): string =>
  members === 1
    ? '只剩一个成员了。'
    : `现在有${number(members)}个成员，多数派要${number(Math.floor(members / 2) + 1)}个。`;

const unavailable = (length: number): string => `有 ${formatChineseDuration(length)}不可用`;

function lostMessage(symbol: MessageSymbol, from: string, to: string): string {
  switch (symbol) {
    case 'heartbeat':
      return `${from} 发给 ${to} 的心跳丢了。`;
    case 'append':
      return `${from} 发给 ${to} 的条目丢了。`;
    case 'snapshot':
      return `${from} 发给 ${to} 的快照丢了。`;
    case 'vote':
    case 'prevote':
      return `${from} 发给 ${to} 的投票请求丢了。`;
    case 'granted':
    case 'pregranted':
      return `${from} 投给 ${to} 的票丢了。`;
    case 'denied':
    case 'predenied':
      return `${from} 给 ${to} 的拒绝丢了。`;
    case 'success':
    case 'rejected':
    case 'installed':
      return `${from} 给 ${to} 的回复丢了。`;
    case 'handover':
      return `${from} 发给 ${to} 的 TimeoutNow 丢了。`;
    case 'readindex':
    case 'readable':
      return `${from} 发给 ${to} 的读取消息丢了。`;
  }
}

const few = (ids: readonly number[], site?: string): string =>
  site || (ids.length > 3 ? `${number(ids.length)}个节点` : `${servers(ids)} `);

export const fewWrites = (writes: readonly string[]): string =>
  writes.length > 3 ? `${writes[0]} 等 ${writes.length} 次写入` : `${writes.join('、')} `;

const STATUS = { up: '不是领导者', crashed: '宕机了', paused: '暂停了' };

const AWAY = { crashed: '宕机了', paused: '暂停了', unreachable: '联系不上' };

const WAYS_TO_READ = {
  log: '这次读和写入一样走了日志。',
  confirmed: '回答之前，多数派确认了领导者仍然在任。',
  lease: '它凭租约直接回答，没有再确认。',
  unchecked: '它没有向多数派确认，这个值可能已经过时。',
};

const answer = (key: string, value: string | null): string => (value === null ? `${key} 为空` : `${key} = ${value}`);

export const situationSentences: SituationTexts['sentences'] = {
  leaderless: ({ fallen, isPaused, hadLeader, site }) => {
    if (site && fallen !== null) return `${site}宕机了，领导者 ${server(fallen)} 就在那里。跟随者将会超时。`;
    if (fallen === null) return hadLeader ? '现在没有领导者。' : startupTexts.app.quiet;
    return `${server(fallen)} ${isPaused ? '暂停' : '宕机'}了。收不到它的心跳，跟随者就会超时。`;
  },
  outdatedLeader: ({ leader, term }) => `${server(leader)} 还以为自己是领导者，其实任期 ${term} 已经开始了。`,
  preVote: ({ candidates }) => `${few(candidates)}先询问自己能否赢得选举。`,
  election: ({ candidates, term, isAfterTie, deposed }) => {
    const asks = `${few(candidates)}在任期 ${term} 请求投票。`;
    if (deposed !== undefined) return `${server(deposed)} 退位了。${asks}`;
    return isAfterTie ? `任期 ${term - 1} 的选票被瓜分了。${asks}` : asks;
  },
  awaitingVotes: ({ candidates, term }) => `${few(candidates)}在任期 ${term} 还没有拿到过半的选票。`,
  elected: ({ leader: { id, term }, isAfterTie }) =>
    isAfterTie
      ? `上一轮选票被瓜分，这一轮 ${server(id)} 当选，成为任期 ${term} 的领导者。`
      : `${server(id)} 赢得选举，成为任期 ${term} 的领导者。`,
  recovered: ({ leader, isNew, isAfterTie, length, withTransfer }) =>
    `${isAfterTie ? '选票一度被瓜分，' : ''}${server(leader)} ${isNew ? '成为新的领导者' : '又有了多数派'}。集群${unavailable(length)}${withTransfer ? `；移交期间不接受写入，算上这段时间共 ${formatChineseDuration(withTransfer)}` : ''}。`,
  deposed: ({ server: id, term }) => `${server(id)} 得知已经到了任期 ${term}，于是退位。`,
  heartbeats: ({ leader }) => `${server(leader)} 是领导者。它的心跳（小圆点）会重置跟随者的定时器。`,
  alone: ({ leader }) => `${server(leader)} 是领导者，也是唯一有投票权的节点。`,
  stream: ({ leader }) => `${server(leader)} 是领导者，把每次写入都复制给跟随者。`,
  away: ({ servers: ids, how, leader, site }) => `${few(ids, site)}${AWAY[how]}，不过 ${server(leader)} 仍有多数派。`,
  termClimbs: ({ servers: ids }) => `${few(ids)}被隔离了。每次选举失败，任期都会再涨一次。`,
  termStays: ({ servers: ids }) => `${few(ids)}被隔离了，但有了 PreVote，任期不会上涨。`,
  ignored: ({ servers: ids, leader }) =>
    `${few(ids)}已被移除。有了“${booleanOptionNames.stickyLeader}”，${server(leader)} 不受干扰。`,
  returning: ({ server: id, term, leader }) =>
    `${server(id)} 带着任期 ${term} 回来了，比领导者 ${server(leader)} 的还高。`,
  disrupted: ({ server: id, leader }) => `${server(id)} 带着更高的任期回来，迫使领导者 ${server(leader)} 退位。`,
  stopped: ({ server: id, isPaused, site }) =>
    site ? `${site}宕机了。` : `${server(id)} ${isPaused ? '暂停' : '宕机'}了。`,
  unsaved: ({ server: id, write, count, site }) =>
    `${site ? `${site}宕机了。` : ''}${server(id)} 宕机时，${count > 1 ? `有${number(count)}个条目` : write ? `${write} ` : '最后一个条目'}还没写入磁盘，所以从它的日志里消失了。`,
  back: ({ servers: ids, site }) => `${few(ids, site)}重启了，只保留了存在磁盘上的内容。`,
  cutOff: ({ servers: ids, sides, site }) =>
    sides > 2 && !site ? `网络被分成了${number(sides)}个分区。` : `${few(ids, site)}与其余节点断开了。`,
  healed: () => '网络恢复了。',
  snapshotSent: ({ server: id, leader }) => `${server(id)} 当时缺的条目已被 ${server(leader)} 丢弃，所以改发了快照。`,
  catchingUp: ({ servers: ids, leader }) => `${few(ids)}落后了，正在追赶 ${server(leader)} 的日志。`,
  caughtUp: ({ servers: ids, index }) => `${few(ids)}收到了缺少的条目，已补到条目 ${index}。`,
  matchTooHigh: ({ server: id, leader, index }) =>
    `${server(leader)} 以为 ${server(id)} 还有条目 ${index}，不会再发一遍。`,
  sending: ({ write, server: id }) => `客户端把 ${write} 发给 ${server(id)}。`,
  copying: ({ write, server: id }) => `${server(id)} 把 ${write} 追加到日志，再复制给跟随者。`,
  stuck: ({ write, server: id }) => `${server(id)} 联系不上多数派，所以 ${write} 一直无法提交。`,
  committed: ({ write, server: id, isByRules, took, by, waited, slowDisks, isQueued, sites }) => {
    if (!isByRules) return `${server(id)} 提交了 ${write}。`;
    if (took === undefined) return `${write} 已复制到多数派，因此已提交。`;
    const timed = `${waited ? '重试的 ' : ''}${write} 已提交，用时 ${formatChineseDuration(took)}`;
    const total = waited ? `从第一次发送算起，客户端已经等了 ${formatChineseDuration(waited)}。` : '';
    if (slowDisks) return `${timed}，是 ${servers(slowDisks)} 的慢磁盘拖慢了它。${total}`;
    if (isQueued && by) return `${timed}，它排在发给 ${server(by)} 的上一个请求后面。${total}`;
    if (sites && !waited) return `${timed}。${acrossSites(id, sites)}`;
    return `${by && !waited ? `${server(by)} 的确认凑够了多数派，` : ''}${timed}。${total}`;
  },
  unanswered: ({ write, server: id, status, isCommitted, metTransfer }) =>
    isCommitted && write !== null
      ? `${write} 已经提交，但客户端没有收到回复，还在等待。`
      : metTransfer
        ? `${server(id)} 当时正在移交领导权，所以拒绝了${write === null ? '读请求' : ` ${write}`}。`
        : `客户端还在等${write === null ? '读请求' : ` ${write} `}的结果。它最后找的是 ${server(id)}，可 ${server(id)} ${STATUS[status]}。`,
  lateWrite: ({ write, after }) => `${write} 比 ${after} 先发出，却后进日志，所以也后生效。`,
  overwriting: ({ write, index, leader }) =>
    `${write ?? `条目 ${index}`} 曾在多数节点上，却没提交过，${server(leader)} 可以覆盖它。`,
  heldBack: ({ write, index, term, leader, copies, all }) =>
    `${copies === all ? '每个节点都' : `${number(all)}个节点中有${number(copies)}个`}存有${write ? ` ${write}` : `条目 ${index}`}，但它还没提交：它来自任期 ${term}，而 ${server(leader.id)} 只能靠数副本提交任期 ${leader.term} 的条目。`,
  reading: ({ server: id, isChecked }) =>
    isChecked ? `${server(id)} 要等多数派回应，才回答这次读。` : `客户端向 ${server(id)} 读取。`,
  readWaits: ({ server: id }) => `${server(id)} 联系不上多数派，所以回答不了这次读。`,
  read: ({ server: id, key, value, how }) => `${server(id)} 回答 ${answer(key, value)}。${WAYS_TO_READ[how]}`,
  staleRead: ({ server: id, key, value, newer }) =>
    `读到了旧值：${server(id)} 回答 ${answer(key, value)}，可 ${key} = ${newer} 早已提交。`,
  lostCommit: ({ write, index, leader }) =>
    `条目 ${index}${write === null ? ' ' : `（${write}）`}提交过，领导者 ${server(leader)} 却没有它。`,
  sharedTerm: ({ servers: ids, term }) => `${servers(ids)} 都是任期 ${term} 的领导者。这绝不该发生。`,
  twoLeaders: ({ leaders, able }) =>
    `${number(leaders.length)}个领导者：${servers(leaders.map(({ id }) => id))}。${able === 'several' ? '' : `${able === null ? '谁都没有' : `只有 ${server(able)} 有`}多数派支持。`}`,
  leaderCutOff: ({ leader, site }) =>
    `${site ? `${site}被隔离了。` : ''}${server(leader)} 联系不上多数派，但还以为自己是领导者。`,
  tooFewUp: ({ down, all }) =>
    down === all
      ? '节点全都停了。'
      : `${number(all)}个节点只剩${number(all - down)}个在运行，而多数派要${number(Math.floor(all / 2) + 1)}个。`,
  noMajority: () => '谁都联系不上多数派。',
  removed: ({ server: id, hasEntry, deposed }) =>
    `${server(id)} 不知道${hasEntry ? '移除自己的变更已经提交' : '自己已被移除'}，还在发起选举${deposed === undefined ? '' : `，迫使 ${server(deposed)} 退了位`}。`,
  deaf: ({ server: id }) => `${server(id)} 收不到其他节点的消息，请求投票也等不到回复。`,
  brokenLink: ({ from, to, isOneWay, unled, sites }) =>
    `${(sites ?? [`${server(from)} `, ` ${server(to)} `]).join(isOneWay ? '到' : '和')}${isOneWay ? '' : '之间'}的链路断了${unled === null ? '' : `，${server(unled)} 收不到心跳`}。`,
  staleCandidate: ({ server: id, term, deposed }) =>
    `${deposed === undefined ? '' : `${server(deposed)} 退位了，可 `}${server(id)} 的日志落后，所以无法在任期 ${term} 当选。`,
  staleTerm: ({ server: id, term, voted, passed }) => {
    const why =
      passed.length === 0 ? '在这个任期投过票' : voted.length === 0 ? '进入更高的任期' : '投过票或进入更高的任期';
    return `${server(id)} 的任期过时了，无法在任期 ${term} 当选：${few([...voted, ...passed].sort())}已经${why}。`;
  },
  splitVote: ({ term }) => `选票被瓜分了：任期 ${term} 没有候选人得票过半。`,
  lostWrite: ({ writes, retried, by, isMinority }, isOwn) =>
    retried.length === 0
      ? `${isOwn && writes.length === 1 ? '你写的 ' : ''}${fewWrites(writes)}丢了：${isMinority ? '没能复制到多数派' : '还没提交'}，就被 ${server(by)} 覆盖了。`
      : `${server(by)} 覆盖了 ${fewWrites(writes).trim()}，但客户端重试了，所以 ${fewWrites(retried)}又回来了。`,
  lostMessage: ({ symbol, from, to }) => lostMessage(symbol, server(from), server(to)),
  spare: ({ server: id }) => `${server(id)} 还不是成员，只有领导者能接纳它。`,
  joining: ({ server: id }) => `${server(id)} 正在加入：先追上日志，然后才有投票权。`,
  stalledJoin: ({ server: id, how }) =>
    `${server(id)} ${AWAY[how]}，追不上日志。要等它恢复或被移除，才能做别的成员变更。`,
  canceledJoin: ({ leader, servers: ids }) =>
    `${server(leader)} 还没追加配置条目就取消了变更，${ids.length > 2 ? '新节点' : `${servers(ids)} `}不会加入。`,
  changeDropped: ({ server: id, leader, isRemoved, outlook }) => {
    const name = server(id);
    if (outlook === 'stillAhead')
      return `PreVote 能让 ${name} 的任期不再上涨，却降不回去，所以可能要添加两次才能成功。`;
    const dropped = `迫使 ${server(leader)} 退位，${name} 也就没能加入。`;
    if (outlook === 'ready') return `${name} 更高的任期${dropped}现在集群的任期已经追上，可以再添加一次。`;
    return isRemoved ? `${name} 被移除后不断超时，任期越来越高，结果${dropped}` : `${name} 更高的任期${dropped}`;
  },
  changing: ({ leader, phase }) =>
    ({
      single: `${server(leader)} 正在复制新配置。只变动一个节点，所以不需要联合条目。`,
      joint: `${server(leader)} 正在复制联合条目，它需要新旧两个配置各自的多数派。`,
      afterJoint: `新旧两个多数派都接受了联合条目，${server(leader)} 接着复制新配置。`,
    })[phase],
  changed: ({ members, resigned }) =>
    `新旧两个多数派都已同意，变更完成。${resigned === null ? sizeOf(members) : `${server(resigned)} 被移除，已经退位。`}`,
  joined: ({ server: id, members }) => `${server(id)} 加入了。${sizeOf(members)}`,
  left: ({ server: id, members }) => `${server(id)} 退出了。${sizeOf(members)}`,
};

const details: SituationTexts['details'] = {
  recovered: ({ length }) => ({ link: unavailable(length) }),
  unanswered: () => ({ button: '再发一次' }),
  lostWrite: ({ writes }) => ({ button: writes.length === 1 ? '再发一次' : `重发 ${writes.at(-1)}` }),
  removed: () => ({ button: `启用“${booleanOptionNames.stickyLeader}”后重放` }),
  changeDropped: () => ({ button: '启用 PreVote' }),
  deaf: () => ({ button: '启用 PreVote 后重放' }),
  disrupted: () => ({ button: '启用 PreVote 后重放' }),
};

export const situationTexts: SituationTexts = { sentences: situationSentences, details };

function acrossSites(
  leader: number,
  { home, last, majority, outside, isNearest, lost, areLostDown }: CommitAcrossSites,
): string {
  if (last === home) return outside === 0 ? `${home}一个机房就够多数派。` : `凑够多数派的那个确认来自${home}本地。`;
  const copy = `第 ${majority} 份副本只能来自${last}。`;
  if (lost.length > 0) return `${lost.join('、')}${areLostDown ? '宕机了' : '联系不上'}，${copy}`;
  return `${server(leader)} 需要${home}之外的 ${outside} 份副本，${isNearest ? `而${last}最近。` : copy}`;
}
