import type { MessageSymbol } from '../../../engine/cluster-model';
import type { ReasonTexts } from '../../situation-text-params';
import { commonPhrases } from '../core/common-phrases';
import { booleanOptionNames } from '../sandbox/option-names';
import { fewWrites } from './situations';

const { server } = commonPhrases;

function afterLostMessage(symbol: MessageSymbol, from: string, to: string): string {
  switch (symbol) {
    case 'heartbeat':
      return `只要下一个及时赶到，${to} 就不会发起选举。`;
    case 'append':
      return `领导者会一直重发，直到 ${to} 确认。`;
    case 'snapshot':
      return `领导者会一直重发，直到 ${to} 确认。`;
    case 'vote':
    case 'prevote':
      return `${from} 不必拿到每一票，过半就够。`;
    case 'granted':
    case 'pregranted':
      return `没送到的票，${to} 不能算。`;
    case 'denied':
    case 'predenied':
      return '收不到回复，效果和被拒绝一样。';
    case 'success':
    case 'rejected':
    case 'installed':
      return '领导者最迟会在下一次心跳时重试。';
    case 'handover':
      return `收不到它，${to} 就不会马上发起选举。`;
    case 'readindex':
    case 'readable':
      return '客户端只能重试。';
  }
}

const NEEDS_MAJORITY = '选举和提交都需要过半的投票成员，宕机或联系不上的节点也算在总数里。';

const STEPS_DOWN = '领导者只能从消息里得知更高的任期，一旦得知就必须退位。';

const STRANDED = `${STEPS_DOWN}在那之前，它仍会接收写入，但凑不齐多数派就提交不了。`;

const CHECKS = '别处可能已经选出了新领导者，写入了新值。得到多数派的回应，才能排除这种可能。';

const REPAIRS = '领导者逐步往回找，找到跟随者的日志与自己一致的位置，再把后面的条目都发过去。';

const COUNTS = '成员变更也是一个日志条目。每个节点都按自己日志里最新的配置来计算多数派。';

const CHANGES = {
  single: '两个配置只差一个节点时，它们的多数派必有交集。',
  joint: '节点的最新配置是联合配置时，当选和提交都需要新旧两个配置各自的多数派。否则，两个配置就可能各自作决定。',
  afterJoint:
    '联合条目一旦提交，以后的领导者都会有它，旧配置就不能再单独作决定。随后的新配置条目只需要新配置的多数派。',
};

export const reasonTexts: ReasonTexts = {
  leaderless: () => '定时器走完还没收到领导者的消息，跟随者就会发起选举。超时时间是随机的，所以通常会有一个节点抢先。',
  awaitingVotes: () => '只有送到的选票才算数。定时器走完时还不过半，候选人就进入下一个任期再试。',
  outdatedLeader: () => STEPS_DOWN,
  recovered: () => '这只是没有领导者能提交的时长。真实的客户端可能等得更久，因为它往往要等自己的请求超时才会重试。',
  heartbeats: () => '跟随者的定时器一走完就会发起选举，所以领导者要不断地重置它。',
  stream: () => '各节点按同样的顺序执行同样的写入，得到的值就一样。',
  away: () => '提交只需要过半的投票成员，所以领导者不必等其余的节点。',
  termClimbs: () => '收不到心跳的节点会超时，进入新的任期。它凑不齐多数派，赢不了，于是再次超时。',
  termStays: () => '有了 PreVote，节点要先得到多数派的认可，才会进入新的任期。被隔离的节点等不到这些回复。',
  ignored: () =>
    '被移除的节点收不到心跳，所以不断发起选举。只要领导者还在，其他节点就不理会它的请求，也不采用它的任期。',
  returning: () => `每次选举都会开始一个新任期，没人当选也一样。${STEPS_DOWN}`,
  disrupted: () => '有了 PreVote，被隔离的节点就不会增加任期。',
  catchingUp: () => REPAIRS,
  caughtUp: () => REPAIRS,
  matchTooHigh: ({ server: id }) =>
    `${server(id)} 的磁盘数据丢了，而 matchIndex 只增不减。要等到下一次选举，或者把它移除后重新加入，它才能追上。`,
  sending: () => '只有领导者接收写入，这样写入的顺序就由一个节点说了算。',
  copying: () => '写入要存到多数派上才算提交，这样即使换了领导者，它也不会丢。',
  stuck: () => '条目要存到多数派上才算提交。在那之前它画成虚线，以后的领导者可以覆盖它。',
  unanswered: ({ metTransfer }) =>
    metTransfer
      ? '接任者要先拿到全部条目，再接受新条目会让它一直追不上。'
      : '客户端分不清请求是丢了还是慢了，只能等待或重试。重试的写入带着同一个序号，所以不会执行两次。',
  lateWrite: () => '这两次写入是并发的，谁先谁后都正确，顺序由日志决定。',
  overwriting: () => '只有领导者当前任期的条目，才能靠统计副本数来提交。',
  heldBack: () =>
    '旧任期的条目即使已在多数节点上，仍可能被之后的领导者覆盖。等领导者提交了本任期的条目，它才随之提交。',
  unsaved: () => '宕机会清空只在内存里的内容。所以节点要先把条目写入磁盘，再确认。',
  staleTerm: () => '候选人只是把自己知道的任期加一。得知当前任期之后，它才能竞选下一个任期。',
  reading: () => CHECKS,
  readWaits: () => CHECKS,
  twoLeaders: ({ leaders }) =>
    `${leaders.map(({ id, term }) => `${server(id)} 在任期 ${term} 当选`).join('，')}。${STRANDED}`,
  leaderCutOff: () => STRANDED,
  tooFewUp: () => NEEDS_MAJORITY,
  noMajority: () => `${NEEDS_MAJORITY}新节点进入配置之后才算数。`,
  removed: () =>
    `领导者不再给被移除的节点发心跳，所以它会超时。打开“${booleanOptionNames.stickyLeader}”，其他节点就不会理它。`,
  deaf: () => '心跳和选票都到不了它那里，它自己的请求却发得出去。有了 PreVote，这些请求就干扰不了领导者。',
  brokenLink: () => '心跳由领导者直接发出，其他节点不会转发。',
  splitVote: () =>
    '每个节点在一个任期里只投一票，而候选人都投给了自己。超时时间是随机的，所以下一个任期不太会再次僵持。',
  lostWrite: ({ writes, retried, author, by, term }) =>
    `${server(author)} 接收了 ${fewWrites(writes).trim()}，但要得到多数派的确认才能提交。${server(by)} 在任期 ${term} 当选时，日志里没有这些内容，而跟随者会把与领导者冲突的条目换掉。${retried.length > 0 ? '重试的请求会作为新条目写进日志。' : '客户端无从得知，不过它也从未收到过写入成功的回复。'}`,
  lostMessage: ({ symbol, from, to }) => afterLostMessage(symbol, server(from), server(to)),
  spare: () => COUNTS,
  joining: () => '日志还是空的就参与投票，只会抬高多数派的门槛，对提交却帮不上忙。',
  stalledJoin: () => '领导者一次只做一个成员变更。移除还在追赶日志的节点，就能取消它的那次变更。',
  canceledJoin: () => '新节点追上日志之后，配置才会改变。在那之前，日志里没有任何需要撤销的东西。',
  changeDropped: ({ isRemoved, outlook, remedy }) =>
    [
      isRemoved && '被移除的节点收不到心跳，每发起一次选举，任期就加一。',
      '领导者见到更高的任期就会退位，哪怕它来自一个还在追赶日志的节点的回复。这时变更还没写进日志，下一任领导者对它一无所知。',
      remedy && 'PreVote 能让任期不再上涨，但不能把它降回去。',
      (remedy || outlook === 'stillAhead') && '下一次添加可能还会失败，不过集群的任期会因此追上来，再添加就能成功了。',
    ]
      .filter(Boolean)
      .join(''),
  changing: ({ phase }) => CHANGES[phase],
  changed: () => CHANGES.afterJoint,
  oneMajority: () => CHANGES.joint,
  joined: () => COUNTS,
  left: () => COUNTS,
  totalLoss: () => '已提交的条目不会丢，但在消息恢复之前，新的写入都提交不了。',
  heavyLoss: () => '跟随者分不清是心跳丢了还是领导者宕机了；而请求和回复都送到，一张选票才算数。',
  slowMessages: () => 'Raft 依然安全，但超时必须远长于往返时间，集群才能稳定工作。',
  rareHeartbeats: () => '心跳间隔应当明显短于最短的选举超时。',
  sameTimeouts: () => '超时时间相同的节点每次都会同时参选。把超时随机化，才会有一个节点抢先。',
  similarTimeouts: () => '把范围拉大，通常就会有一个节点先超时，赶在别人参选之前当选。',
  shakyLeader: () => '心跳是丢了、晚了，还是领导者宕机了，跟随者分不清。',
  silentLinks: () => NEEDS_MAJORITY,
  hungDisks: () => '条目写进多数派的磁盘才能提交，而节点写盘期间做不了别的事。',
  deafLeader: () => '领导者只统计得到确认的副本。而跟随者只要还收得到心跳，就不会另选领导者。',
  muteFollowers: () => '只能收、不能发的跟随者即使存下了条目，领导者也没法把它算进去。',
  oneWayLinks: () => '无论是当选还是提交写入，都需要和多数派有来有回。',
};
