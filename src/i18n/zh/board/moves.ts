import type { Half, Harm, MoveOutcome, Refusal, Replication, Word } from '../../../engine/board';
import type { moveTexts as english } from '../../en/board/moves';
import { commonPhrases } from '../core/common-phrases';
import { propertyNames } from '../core/property-names';

const { server, servers, number } = commonPhrases;

const quoted = (word: Word, unnamed = '一个条目'): string => (word === null ? unnamed : `“${word}”`);

const entries = (words: readonly Word[]): string =>
  words.length === 1 || (words.length <= 3 && !words.includes(null))
    ? words.map((word) => quoted(word)).join('')
    : ` ${words.length} 个条目`;

function reasonOf(refusal: Refusal, refuser: number): string {
  switch (refusal.type) {
    case 'silent':
      if (refusal.cause === null) return '';
      if (refusal.cause === 'cut') return '：两者之间的链路断了';
      return `：${server(refuser)} ${{ crashed: '宕机了', paused: '暂停了', hasLeader: '认为领导者还在' }[refusal.cause]}`;
    case 'hasLeader':
      return '：它认为领导者还在';
    case 'laterTerm':
      return `：它已到任期 ${refusal.term}`;
    case 'voted':
      return `：它已投给${refusal.candidate === refuser ? '自己' : ` ${server(refusal.candidate)}`}`;
    case 'lastTerm':
      return '：它末尾条目的任期更大';
    case 'length':
      return '：它的日志更长';
    default:
      return '';
  }
}

function deedsOf(
  { copied, deleted, confirmed, isMisled, committed, answered }: Replication,
  follower: string,
): string[] {
  return [
    copied.length > 0 && `把${entries(copied)}复制给 ${follower}`,
    deleted.length > 0 && (copied.length > 0 ? `顶掉${entries(deleted)}` : `让 ${follower} 删掉${entries(deleted)}`),
    confirmed.length > 0 && `${isMisled ? '误以为' : '得知'} ${follower} 已有${entries(confirmed)}`,
    committed.length > 0 && `提交了${entries(committed)}`,
    answered !== null && `用${quoted(answered.value, '空值')}回答了读请求`,
  ].filter((deed) => deed !== false);
}

const HALVES = { old: '旧配置', new: '新配置' };
const inHalf = (half: Half): string => (half ? `在${HALVES[half]}中` : '');

function waitOf({ waits, from }: Replication & { readonly from: number }): string {
  if (waits === null) return '';
  if (waits.type === 'unaware') return `${server(from)} 还不知道${quoted(waits.word, '这个条目')}已经提交。`;
  if (waits.type === 'oldTerm') return `${server(from)} 先不提交：旧任期的条目不能靠数副本提交。`;
  if (waits.half) return `${HALVES[waits.half]}的${number(waits.of)}个节点里，确认过的还不够多数派，所以不能提交。`;
  return `${number(waits.of)}个里只有${number(waits.copies)}个在本任期确认过，不够多数派。`;
}

function outcome(what: MoveOutcome): string {
  switch (what.type) {
    case 'write':
      return `${server(what.server)} 收下${quoted(what.word)}。`;
    case 'answered':
      return `从 ${server(what.server)} 读到${quoted(what.value, '空值')}。`;
    case 'unanswered':
      return what.awaits === 'ownTerm'
        ? `${server(what.server)} 还没提交本任期的条目，暂不回答读请求。`
        : `多数派还没确认 ${server(what.server)} 在位，它暂不回答读请求。`;
    case 'stepsDown':
      return `${server(what.server)} 太久没有收到多数派的回复，于是退位，什么也没有发送。`;
    case 'wipe':
      return `${server(what.server)} 的磁盘被清空，任期、选票和日志全没了。`;
    case 'restart': {
      const vote = what.votedFor === null ? '' : `，也记得投给了 ${server(what.votedFor)}`;
      const forgotten = { term: '忘了任期', vote: '忘了投给过谁' };
      return `${server(what.server)} 重启，${what.forgets === null ? `仍记得任期 ${what.term}${vote}` : forgotten[what.forgets]}。`;
    }
    default:
      return outcomeOfTalk(what);
  }
}

function outcomeOfTalk(what: Extract<MoveOutcome, { from: number }>): string {
  const [from, to] = [server(what.from), server(what.to)];
  const reason = 'refusal' in what ? reasonOf(what.refusal, what.to) : '';
  switch (what.type) {
    case 'noPreVote':
      return `${to} 不愿在任期 ${what.term} 投给 ${from}${reason}。`;
    case 'preVote':
      return `${to} 愿意在任期 ${what.term} 投给 ${from}。${from} ${inHalf(what.half)}有了 ${what.votes} 张预投票，发起选举要 ${what.needed} 张。`;
    case 'noVote':
      return what.refusal.type === 'silent'
        ? `${from} 向 ${to} 拉票，没有回音${reason}。`
        : `${from} 竞选任期 ${what.term}，${to} 不投${reason}。`;
    case 'notTaken':
      if (what.refusal.type === 'laterTerm')
        return `${what.refusal.mismatch ? '日志对不上，' : ''}${to} 拒绝 ${from}，告诉它已是任期 ${what.refusal.term}，${from} 退位。`;
      return what.refusal.type === 'silent'
        ? `${from} 没有收到 ${to} 的回复${reason}。`
        : `${to} 拒收 ${from} 的日志。`;
    case 'vote':
      return `${to} 在任期 ${what.term} 投给 ${from}。${from} ${inHalf(what.half)}有了 ${what.votes} 票，当选要 ${what.needed} 票。`;
    case 'won':
      return `${[`${from} 靠 ${to} 的选票在任期 ${what.term} 当选`, ...deedsOf(what, to)].join('，')}。${waitOf(what)}`;
    case 'taken': {
      const deeds = deedsOf(what, to);
      if (deeds.length > 0) return `${from} ${deeds.join('，')}。${waitOf(what)}`;
      if (what.learned.length > 0) return `${from} 告诉 ${to}，它已提交${entries(what.learned)}。`;
      if (what.joins) return `${to} 收到 ${from} 的消息，在任期 ${what.term} 跟随它。${waitOf(what)}`;
      return `${from} 没有新内容给 ${to}。${waitOf(what)}`;
    }
  }
}

function harm(what: Harm): string {
  switch (what.type) {
    case 'twoLeaders':
      return `${servers(what.servers)} 都在任期 ${what.term} 当选了。`;
    case 'lost':
      return `${quoted(what.word)}提交过，却丢了。`;
    case 'missingEntry':
      return `${quoted(what.write)}提交过，领导者 ${server(what.leader)} 却没有它。`;
    case 'deleted':
      return `${quoted(what.word)}提交过，${server(what.server)} 却把它删了。`;
    case 'differentCommands':
      return `同是条目 ${what.index}，${server(what.server)} 应用了${quoted(what.write)}，${server(what.other ?? what.server)} 应用了${quoted(what.otherWrite, '另一个条目')}。`;
    case 'wrongAnswer':
      return `新词早已提交，客户端却读到了${quoted(what.value, '空值')}。`;
    case 'other':
      return `这破坏了${propertyNames[what.property]}。`;
  }
}

export const moveTexts: typeof english = {
  talk: (kind, from, to, term) =>
    ({
      send: `${server(from)} 以任期 ${term} 的领导者身份，把日志发给 ${server(to)}`,
      stand: `${server(from)} 发起任期 ${term} 的选举，向 ${server(to)} 拉票`,
      ask: `${server(from)} 在任期 ${term} 向 ${server(to)} 拉票`,
    })[kind],
  whom: {
    send: (from, term) => `${server(from)} 是任期 ${term} 的领导者。把日志发给谁？`,
    stand: (from, term) => `${server(from)} 要发起任期 ${term} 的选举。向谁拉票？`,
    ask: (from, term, only) =>
      only === null
        ? `${server(from)} 在任期 ${term} 的票还不够。向谁拉票？`
        : `${server(from)} 在任期 ${term} 还能问 ${servers(only)}。问别人，就进入任期 ${term + 1}。`,
  },
  choose: (kind, from) => `让 ${server(from)} ${kind === 'send' ? '发送日志' : '拉票'}`,
  actions: {
    write: (id) => `向 ${server(id)} 写入`,
    read: (id) => `从 ${server(id)} 读取`,
    restart: (id) => `重启 ${server(id)}`,
    wipe: (id) => `清空 ${server(id)} 的磁盘`,
  },
  outcome,
  byHand: {
    talking: (preview) => `${preview}。`,
    stands: (id, term, isPreVote) =>
      isPreVote
        ? `${server(id)} 要先得到多数派的预投票，才能发起任期 ${term} 的选举。`
        : `${server(id)} 成为任期 ${term} 的候选人，并投票给自己。`,
    uncommitted: (words) =>
      `这是安全的，因为${words.length === 1 ? quoted(words[0], '原来的条目') : '原来的条目'}从未提交。`,
    noop: (id) => `${server(id)} 追加一个空条目（no-op）。本任期的条目一提交，之前的条目也随之提交。`,
    dropped: (count) => `这一步会暂停集群，并丢弃还在传输的 ${count} 条消息。`,
    together: (sentences) => sentences.join(''),
  },
  warnings: {
    won: (winner, term) => `${server(winner)} 已经在任期 ${term} 当选了。`,
    refuses: (to, refusal, isVote) =>
      refusal.type === 'silent'
        ? `不会有回音${reasonOf(refusal, to)}。`
        : `${server(to)} ${isVote ? '不会投票' : '会拒收'}${reasonOf(refusal, to)}。`,
    again: (to, term) => `这次问完，再问一次 ${server(to)}，就进入任期 ${term}。`,
  },
  mayStand: (id) => `这一步不白走：${server(id)} 现在才能再次竞选。`,
  harm,
  playedOn: (leader, words) =>
    `为了让你看到后果，我们让 ${server(leader)} ${words.length > 0 ? `收下${entries(words)}，再` : ''}发送日志。`,
};
