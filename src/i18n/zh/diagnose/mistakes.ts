import type { ImplementationMistake } from '../../../diagnose/causes';
import { formatMeasuredDuration } from '../../format-numbers';

const list = (names: readonly string[]): string => names.join('、');

const entries = (from: number, to: number): string => (from === to ? `条目 ${from}` : `条目 ${from} 到 ${to}`);

const last = (index: number, term: number): string => (index === 0 ? '是空的' : `止于任期 ${term} 的条目 ${index}`);

const self = (candidate: string, server: string): string => (candidate === server ? '自己' : ` ${candidate} `);

/** A tip on how the voter should have compared the logs. */
function comparison({
  index,
  entryTerm,
  ownIndex,
  ownTerm,
}: Extract<ImplementationMistake, { type: 'votedBehind' }>): string {
  if (entryTerm === ownTerm) return '最后一个条目的任期相同，就要比较长度';
  return index >= ownIndex ? '要先比较最后一个条目的任期，再比较长度' : '不该投给这样的候选人';
}

export function mistakeSentence(f: ImplementationMistake): string {
  switch (f.type) {
    case 'votedTwice':
      return `${f.server} 在任期 ${f.term} 先投票给${self(f.first, f.server)}，又投给${self(f.second, f.server)}：${f.isRestarted ? '重启后' : ''}它忘了自己投过票。`;
    case 'votedBehind':
      return `${f.server} 在任期 ${f.term} 投票给 ${f.candidate}，而对方的日志比自己的旧：对方的日志${last(f.index, f.entryTerm)}，${f.server} 的${last(f.ownIndex, f.ownTerm)}。${comparison(f)}（§5.4.1）。`;
    case 'votedLate':
      return `${f.server} 已经到了任期 ${f.ownTerm}，却还在任期 ${f.term} 投票给 ${f.other}（§5.1）。`;
    case 'keptVote':
      return `${f.server} 在任期 ${f.term} 拒绝投票给 ${f.candidate}，因为 votedFor 还是旧任期里的${self(f.votedFor, f.server).trimEnd()}：进入新任期就要清除它（§5.1）。`;
    case 'acceptedLate':
      return `${f.server} 已经到了任期 ${f.ownTerm}，却还保存任期 ${f.term} 的领导者 ${f.other} 发来的条目（§5.1）。`;
    case 'tooFewVotes':
      return `${f.server} 在任期 ${f.term} 只有 ${f.voters} 票中的 ${f.votes} 票就当了领导者：${
        f.oldTerm !== null
          ? `它把任期 ${f.oldTerm} 的选票也算了进去`
          : f.refusals > 0
            ? `它把 ${f.refusals} 个拒绝也当成了选票`
            : '这不是多数'
      }（§5.2）。`;
    case 'keptLeading':
      return `任期 ${f.term} 的领导者 ${f.server} 得知任期 ${f.newer} 后改用新任期，却继续领导${
        f.leader === null ? '' : `，在 ${f.leader} 的任期里发送 AppendEntries`
      }：它应当变为跟随者，停止发送心跳（§5.1）。`;
    case 'ignoredTerm':
      return `${f.server} 得知任期 ${f.newer} 后，仍在任期 ${f.term} 继续领导：它应当变为跟随者（§5.1）。`;
    case 'committedOldTerm':
      return `${f.server} 在任期 ${f.term} 靠清点副本提交了任期 ${f.entryTerm} 的条目 ${f.index}（§5.4.2）。`;
    case 'committedTooEarly':
      return `${f.server} 在任期 ${f.term} 提交条目 ${f.index} 时，${f.voters} 个节点中只有 ${f.copies} 个存有它${
        f.follower === null
          ? ''
          : `：例如 ${f.follower} ${f.confirmed === 0 ? '什么都没有确认' : `只确认到条目 ${f.confirmed}`}。matchIndex 等于所回复消息的 prevLogIndex 加上其中的条目数`
      }（§5.3）。`;
    case 'committedOther':
      return `${f.server} 把自己在任期 ${f.entryTerm} 的条目 ${f.index} 当作已提交，而领导者 ${f.leader} 在那里存的是任期 ${f.leaderTerm} 的条目：commitIndex 不能超过消息核对过的最后一个条目（§5.3）。`;
    case 'committedUntold':
      return `${f.server} 作为跟随者提交了条目 ${f.index}，而${f.told === 0 ? '还没有领导者提交过任何条目' : `领导者最多只告诉它提交到条目 ${f.told}`}：commitIndex 不能超过 leaderCommit（§5.3）。`;
    case 'cutAcknowledged':
      return `${f.leader} 的一条 AppendEntries 迟到后，${f.server} 删掉了已经确认过的${entries(f.from, f.to)}：只有出现冲突时才能删除（§5.3）。`;
    case 'cutOwn':
      return `没有领导者发来别的条目，${f.server} 却删掉了自己确认或发送过的${entries(f.from, f.to)}：只有出现冲突时才能删除，领导者则从不删除（§5.3）。`;
    case 'acceptedGap':
      if (f.isHeartbeat)
        return `${f.server} 没有检查就接受了 ${f.leader} 的心跳：prevLogIndex 和 prevLogTerm 指向任期 ${f.entryTerm} 的条目 ${f.index}，而它没有这个条目。心跳和其他 AppendEntries 一样要做一致性检查（§5.3）。`;
      return `${f.server} 没有任期 ${f.entryTerm} 的条目 ${f.index}，却接受了 ${f.leader} 接在它后面的消息：它应当拒绝（§5.3）。`;
    case 'keptOther':
      return `${f.server} 向 ${f.leader} 确认了任期 ${f.entryTerm} 的条目 ${f.index}，那里存的却是另一个条目（§5.3）。`;
    case 'neverStored':
      return `${f.server} 向 ${f.leader} 确认了任期 ${f.entryTerm} 的条目 ${f.index}，却没有保存它（§5.3）。`;
    case 'namedOther':
      return `${f.server} 发送的 ${f.message} 把条目 ${f.index} 的 ${f.message === 'RequestVote' ? 'lastLogTerm' : 'prevLogTerm'} 写成 ${f.entryTerm}，而它在自己的日志里属于任期 ${f.ownTerm}（${f.message === 'RequestVote' ? '§5.4.1' : '§5.3'}）。`;
    case 'ignoredLeader':
      return `${f.server} 已经收到自己任期 ${f.term} 的领导者 ${f.leader} 的消息，却没有跟随它，又发起了选举（§5.2）。`;
    case 'appendedAlone':
      return `${f.server} 不是领导者，却保存了没有领导者发来过的条目 ${f.index}（任期 ${f.entryTerm}）：只有领导者才能接受客户端的命令（§5.3）。`;
    case 'changedTerm':
      return `${f.leader} 发来的条目 ${f.index} 属于任期 ${f.entryTerm}，${f.server} 却把它存成了任期 ${f.ownTerm} 的：条目的任期永远是领导者收到它时的任期（§5.3）。`;
    case 'confirmedMore':
      return `${f.server} 向 ${f.leader} 确认到条目 ${f.index}，而那条消息${f.checked === 0 ? '没有核对任何条目' : `只核对到条目 ${f.checked}`}：后面的条目可能不一样（§5.3）。`;
    case 'stoodAgainstItself':
      return `${f.server} 正在领导任期 ${f.term}，却又发起了选举：领导者没有选举定时器（§5.2）。`;
    case 'impatient':
      return `${f.server} 收到领导者消息后只过了 ${Math.round(f.waited)} 毫秒就发起选举，而${f.interval === null ? '下一次心跳还没有发出' : `心跳每 ${Math.round(f.interval)} 毫秒才发送一次`}：每次心跳都要重置选举定时器，选举超时也必须比心跳间隔长（§5.2）。`;
    case 'clearedVote':
      return `${f.server} 在任期 ${f.term} 投票给 ${f.candidate} 后，${f.message === null ? '' : `收到 ${f.message} 时`}在同一任期里清除了 votedFor：只有进入新任期才能清除选票（§5.2）。`;
    case 'snapshotAhead':
      return `${f.server} 只应用到条目 ${f.applied}，却把${entries(f.applied + 1, f.index)}也放进了快照（§7）。`;
    case 'appliedOutOfOrder':
      return `${f.server} 应用了 ${f.before}，接着应用 ${f.index}：条目要依次应用，每个只应用一次。`;
    case 'forgotTerm':
      return f.isRestarted
        ? `${f.server} 曾到过任期 ${f.term}，重启后却回到任期 ${f.now}：任期没有保存。`
        : `${f.server} 从任期 ${f.term} 退回了任期 ${f.now}：任期只能增大（§5.1）。`;
    case 'forgotVote':
      return `${f.server} 重启后忘了自己在任期 ${f.term} 投票给${self(f.candidate, f.server).trimEnd()}：选票没有保存。`;
    case 'forgotEntries':
      return `${f.server} 重启后丢了已经确认或发送过的${entries(f.from, f.to)}：日志没有保存。`;
    default:
      return stall(f);
  }
}

function stall(f: Extract<ImplementationMistake, { readonly lasted: number }>): string {
  const lasted = formatMeasuredDuration(
    f.lasted < 1000 ? Math.round(f.lasted) : Math.round(f.lasted / 1000) * 1000,
    '毫秒',
    '秒',
  );
  switch (f.type) {
    case 'timerReset':
      return `${lasted}没有领导者：${list(f.candidates)} 不可能当选，却不断参选，每次都重置 ${f.server} 的选举定时器，尽管它因为对方日志落后而拒绝了投票。只有投出选票或收到现任领导者的消息时才能重置（§5.2）。`;
    case 'neverAppends':
      return `${f.server} 在任期 ${f.term} 已经领导了 ${lasted}，所有日志却仍是空的。${
        f.isAsked ? '它收到过命令，应当把命令追加到日志里' : '如果测试调用过 Start，那就是 Start 没有追加命令'
      }（§5.3）。`;
    case 'splitVotes':
      return `${lasted}没有领导者：${list(f.candidates)} 在 ${f.terms} 个任期里瓜分了选票，它们的选举超时太接近了。`;
    case 'refusedVotes':
      return `${lasted}没有领导者：${list(f.candidates)} 参选时，${list(f.servers)} 在该任期还没有投过票，候选人的日志也不比自己的旧，却拒绝投票。日志一样新就应当投票（§5.4.1）。`;
    case 'nobodyStands':
      return `${lasted}没有领导者，也没有节点参选：选举定时器一直没有到期。`;
    case 'unawareOfVictory':
      return `${f.server} 在任期 ${f.term} 得到多数选票已有 ${lasted}，却没有开始领导。`;
    case 'silent':
      return `${list(f.servers)} 已有 ${lasted}没有任何回复，好像发送请求时一直占着锁。`;
    case 'neverCommits':
      return `条目 ${f.index} 得到多数确认已有 ${lasted}，领导者 ${f.server} 却没有提交它。`;
    case 'neverApplies':
      return `${f.server} 知道条目 ${f.index} 已提交，过了 ${lasted}仍没有应用它。`;
    case 'neverGoesBack':
      return `${f.follower} 缺少条目 ${f.index}，${lasted}内 ${f.times} 次拒绝了 ${f.server} 的条目：nextIndex 没有往回调。`;
  }
}
