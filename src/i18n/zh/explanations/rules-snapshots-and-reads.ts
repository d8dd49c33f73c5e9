import type { TransitionFacts } from '../../../engine/trace/explain/transition-fact-types';
import type { snapshotAndReadRuleExplanations as en } from '../../en/explanations/rules-snapshots-and-reads';
import { commonPhrases } from '../core/common-phrases';
import { actingServerName, defineExplanation, majoritySentence, otherServerName } from './rule-phrases';

const { server, servers, entries } = commonPhrases;

const what = ({ key }: TransitionFacts): string => (key === '' ? '所问的内容' : ` ${key} 的值`);

const applied = ({ index }: TransitionFacts): string => (index === 0 ? '还没有应用任何条目' : `已应用到条目 ${index}`);

/** A sentence about which servers confirmed that the leader is still the leader. */
const confirmed = (f: TransitionFacts): string => {
  const others = f.members.filter((id) => id !== f.server);
  if (others.length === 0) return `${actingServerName(f)} 一个节点就是多数派，它确定是领导者。`;
  return `${servers(others)} 回复了 ${actingServerName(f)} 在读请求到来之后发出的消息，说明那时 ${actingServerName(f)} 仍是领导者。连同 ${actingServerName(f)} 自己，${majoritySentence(f)}`;
};

/** A sentence about which servers renewed the leader's lease. */
const lease = (f: TransitionFacts): string => {
  const others = f.members.filter((id) => id !== f.server);
  if (others.length === 0) return `${actingServerName(f)} 一个节点就是多数派。`;
  return `${servers(others)} 回复了 ${actingServerName(f)} 不久前发出的消息，从发出到现在，还不到最短选举超时的 90%。`;
};

export const snapshotAndReadRuleExplanations: typeof en = {
  takeSnapshot: defineExplanation(
    (f) => `为什么 ${actingServerName(f)} 的日志起点后移了？`,
    (f) =>
      `${actingServerName(f)} 已应用${entries(1, f.index)}，状态机的快照可以${f.from === 1 ? '代替它们' : `连${entries(f.from, f.index)} 也一并代替`}。日志从条目 ${f.index} 之后继续。`,
    (f) => `${actingServerName(f)} 生成到条目 ${f.index} 为止的快照`,
    '状态机的快照只代替已应用的条目。',
  ),
  sendSnapshot: defineExplanation(
    (f) => `为什么 ${actingServerName(f)} 发送快照？`,
    (f) =>
      `${servers(f.others)} 可能缺少 ${actingServerName(f)} 的日志中已不再保存的条目：到条目 ${f.index} 为止只剩快照。所以 ${actingServerName(f)} 发送快照。`,
    (f) => `${actingServerName(f)} 发送到条目 ${f.index} 为止的快照`,
    '所需的下一个条目已不在日志中的节点，会收到快照。',
  ),
  installSnapshot: defineExplanation(
    (f) => `为什么 ${actingServerName(f)} 接受了 ${otherServerName(f)} 的快照？`,
    (f) =>
      f.broken === 'snapshotRules'
        ? `${actingServerName(f)} 已知提交到条目 ${f.from}，而快照只到条目 ${f.index}。这里 ${actingServerName(f)} 照样接受，状态机因此倒退。`
        : `快照代表到条目 ${f.index} 为止的全部日志，而 ${actingServerName(f)} ${f.from === 0 ? '还不知道有任何提交' : `只知道提交到条目 ${f.from}`}。它接管 ${otherServerName(f)} 当时的状态机。`,
    (f) => `${actingServerName(f)} 安装到条目 ${f.index} 为止的快照`,
    '覆盖更多条目的快照取代节点已有的内容。',
  ),
  keepAfterSnapshot: defineExplanation(
    (f) => `为什么 ${actingServerName(f)} 保留了日志？`,
    (f) =>
      f.broken === 'snapshotRules'
        ? `${actingServerName(f)} 的日志在快照末尾的条目 ${f.index} 处并不一致。这里其后的条目照样保留。`
        : `${actingServerName(f)} 的日志中有任期 ${f.otherTerm} 的条目 ${f.index}，即快照的最后一个条目。两者到此一致，所以其后的条目保留。`,
    (f) => `${actingServerName(f)} 保留条目 ${f.index} 之后的日志`,
    '日志含有快照的最后一个条目时，其后的条目保留。',
  ),
  ignoreOldSnapshot: defineExplanation(
    () => '为什么这份快照不起作用？',
    (f) =>
      f.from === f.index
        ? `${actingServerName(f)} 已知提交到条目 ${f.from}，${otherServerName(f)} 的快照也止于条目 ${f.index}，没有新内容。`
        : `${actingServerName(f)} 已知提交到条目 ${f.from}，而 ${otherServerName(f)} 的快照止于条目 ${f.index}。接受它会使状态机倒退。`,
    (f) => `${actingServerName(f)} 忽略了旧快照`,
    '快照的内容在这里早已提交时，不起作用。',
  ),

  beginRead: defineExplanation(
    (f) => `为什么客户端 ${f.client} 的读请求要等待？`,
    (f) =>
      `客户端 ${f.client} 向 ${actingServerName(f)} 询问${what(f)}。也许已有 ${actingServerName(f)} 不知道的新领导者，所以它记下 commitIndex ${f.index}，发送心跳，等多数派回复心跳，再回复客户端。`,
    (f) => `${actingServerName(f)} 记下 commitIndex ${f.index} 并发送心跳`,
    '读请求记下 commitIndex，等待多数派确认领导者。',
  ),
  awaitRead: defineExplanation(
    (f) => `为什么 ${actingServerName(f)} 不回复？`,
    (f) =>
      `客户端 ${f.client} 再次询问${what(f)}。${actingServerName(f)} 还在等多数派的回复，什么也不回答：也许已有新的领导者。`,
    (f) => `${actingServerName(f)} 仍在等多数派`,
    '领导者再次收到同一个读请求时，仍要等待多数派。',
  ),
  readAwaitsOwnTerm: defineExplanation(
    (f) => `为什么客户端 ${f.client} 的读请求要等待？`,
    (f) =>
      `${actingServerName(f)} 是任期 ${f.term} 的领导者，但该任期还没有条目提交。已提交的条目都在它的日志里，只是它不知道到哪里为止；在它知道之前，客户端 ${f.client} 要等待。`,
    (f) => `${actingServerName(f)} 还不知道提交到哪里`,
    '新领导者在自己任期的条目提交之前，不回复读请求。',
  ),
  serveRead: defineExplanation(
    (f) => `为什么 ${actingServerName(f)} 现在可以回复读请求？`,
    (f) => `${confirmed(f)}它${applied(f)}，可以把${what(f)}告诉客户端 ${f.client}。`,
    (f) => `${actingServerName(f)} 回复了客户端 ${f.client} 的读请求`,
    '读请求到来之后得到多数派确认，并已应用足够的条目，领导者才回复。',
  ),
  readByLease: defineExplanation(
    (f) => `为什么 ${actingServerName(f)} 立即回复读请求？`,
    (f) =>
      f.broken === 'leaseDrift'
        ? `${actingServerName(f)} 把租约用到选举超时的最后一刻，移交领导权时也不例外。时钟漂移可能使它出错：这里没有留余量。`
        : `${lease(f)}投票者跟随领导者的时间比这更长，所以 ${actingServerName(f)} 相信还没有别的领导者，不必询问就把${what(f)}告诉客户端 ${f.client}。`,
    (f) => `${actingServerName(f)} 凭租约回复`,
    '租约有效期间，领导者立即回复：还不可能有别的领导者。',
  ),
  askReadIndex: defineExplanation(
    (f) => `为什么 ${actingServerName(f)} 先问 ${server(f.leader)}？`,
    (f) =>
      `客户端 ${f.client} 想知道${what(f)}，而 ${actingServerName(f)} 的日志可能落后。它先问领导者 ${server(f.leader)}：要应用到哪个条目才能回复。`,
    (f) => `${actingServerName(f)} 向 ${server(f.leader)} 询问 ReadIndex`,
    '跟随者自己回复读请求之前，先问领导者要应用到哪里。',
  ),
  noteReadIndex: defineExplanation(
    (f) => `为什么 ${actingServerName(f)} 不马上回复？`,
    (f) =>
      `也许已有 ${actingServerName(f)} 不知道的新领导者。它为 ${otherServerName(f)} 记下 commitIndex ${f.index}，发送心跳，得到多数派确认后再回复。`,
    (f) => `${actingServerName(f)} 为 ${otherServerName(f)} 记下 commitIndex ${f.index}`,
    '领导者为跟随者的读请求记下 commitIndex，等待多数派确认。',
  ),
  sendReadIndex: defineExplanation(
    (f) => `为什么 ${servers(f.others)} 现在可以读了？`,
    (f) =>
      `读请求到来之后 ${actingServerName(f)} 发出的心跳，多数派已经回复，说明那时它仍是领导者。应用到条目 ${f.index} 的节点，就有了当时已提交的全部内容。`,
    (f) => `${actingServerName(f)} 把 ReadIndex ${f.index} 告诉 ${servers(f.others)}`,
    '领导者得到多数派确认后，告诉跟随者要应用到哪个条目。',
  ),
  followerRead: defineExplanation(
    (f) => `${actingServerName(f)} 不是领导者，为什么可以回复？`,
    (f) =>
      `${actingServerName(f)} ${applied(f)}，达到了领导者给出的 ReadIndex。所以客户端 ${f.client} 得到的${what(f)}，和从领导者那里读到的一样新。`,
    (f) => `${actingServerName(f)} 自己回复了客户端 ${f.client} 的读请求`,
    '跟随者应用到领导者给出的 ReadIndex 之后，才回复读请求。',
  ),
  abandonRead: defineExplanation(
    (f) => `${actingServerName(f)} 为什么放弃了一个读请求？`,
    (f) =>
      `${actingServerName(f)} 向领导者询问 ReadIndex，等了 20 个选举超时仍没有回音。没有 ReadIndex 就无法安全地回复，所以它放弃了这个读请求。客户端如果还需要这个值，只能重新发起请求。`,
    (f) => `${actingServerName(f)} 放弃了一个读请求`,
    '如果领导者的 ReadIndex 始终没有到达，跟随者就放弃这个读请求。',
  ),
  readStale: defineExplanation(
    (f) => `${actingServerName(f)} 的这个回复有多新？`,
    (f) =>
      `客户端 ${f.client} 接受较旧的内容，所以 ${actingServerName(f)} 谁也不问，直接回复${what(f)}；它${applied(f)}，其他节点可能更靠前。`,
    (f) => `${actingServerName(f)} 按自己已应用的内容回复`,
    '任何节点都可以按已应用的内容回复陈旧读。',
  ),
};
