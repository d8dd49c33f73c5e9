import type { chapterCaptions as en } from '../../en/stories/staying-calm';

export const chapterCaptions: typeof en = {
  tryIt: '把一个跟随者隔离一阵再接回来。然后在“规则”中打开 PreVote，再来一次。它打扰了谁？',
  parts: {
    returns: '分区后重新加入',
    prevote: 'PreVote',
    removed: '被移除的节点',
    quorum: 'CheckQuorum',
    transfer: '移交领导权',
    fails: '移交失败',
    wanted: '优先级',
  },
  steps: {
    cut: {
      say: '{away} 被隔离。{leader} 连自己在内还能联系{all}个节点中的{others}个，一切照常。一个失联的节点，能有什么危害？',
    },
    grows: {
      say: '{actor} 收不到心跳，就一再参选，已经到了任期 {actorTerm}；{leader} 仍是任期 {leaderTerm} 的领导者。',
    },
    back: {
      say: '网络恢复，{actor} 在任期 {actorTerm} 请求投票。它选不上：自己的日志只到条目 {own}，其他节点的到 {theirs}。',
    },
    deposed: {
      say: '{actor} 得知更高的任期 {actorTerm}，只好退位。它本来没有任何问题，现在集群反而没有领导者了。',
      ask: '问听众：这里谁做错了？谁也没错，每个节点都守规则。',
    },
    again: {
      say: '{leader} 在任期 {leaderTerm} 当选，写入得以继续。白白重新选举，只因为一个根本选不上的节点。',
      tryIt: '在“规则”中打开 PreVote，往下运行，过一阵再恢复网络。有什么不同？',
    },
    ask: {
      say: '同样被隔离，但启用 PreVote：{actor} 参选之前，先问自己能不能选上。只是问问，任期不变，还是 {actorTerm}。',
    },
    would: { say: '网络恢复，{actor} 再问一遍：你们会投给我吗？' },
    refuse: {
      say: '{actor} 收得到领导者的心跳，日志也比 {away} 的长，于是拒绝；自己仍在任期 {actorTerm}。',
    },
    calm: {
      say: '{actor} 收到 {leader} 的心跳，重新跟随。没有新任期，也没有换领导者：大家都还在任期 {actorTerm}。',
      ask: '问听众：PreVote 的代价是什么？每次选举之前多一轮消息。',
    },
    removed: {
      say: '{gone} 已被移除，却没有谁告诉它：{leader} 只发消息给成员。它还以为自己是成员。',
      ask: '问听众：为什么没有谁告诉被移除的节点？就算告诉了，消息也可能丢失。',
    },
    stray: { say: '{actor} 收不到心跳，在任期 {actorTerm} 请求投票。' },
    ignore: {
      say: '{leader} 是在任的领导者，对 {gone} 的请求不予理会，即使它带着更高的任期 {raised}。',
    },
    deaf: {
      say: '链路也可能只断一个方向：{others} 收得到 {leader} 的消息，它却收不到回复。',
      ask: '问听众：S1 还算领导者吗？大家都收得到它的心跳，它却什么也提交不了。',
    },
    unheard: { say: '它的心跳照样到得了 {others}。于是没有谁参选，也没有什么能提交。' },
    lost: { say: 'CheckQuorum 解决了这个问题：{actor} 在整个选举超时内没有收到多数派的回复，主动退位。' },
    heard: { say: '心跳停了，{leader} 于是参选，凭 {other} 的一票在任期 {leaderTerm} 当选。没有 {old} 也行。' },
    begin: {
      say: '要给领导者停机维护？别直接关机。{leader} 把领导权移交给已有全部条目的 {heir}，通知它立即参选（TimeoutNow）。',
    },
    hold: { say: '移交期间 {leader} 不接受新命令，免得 {heir} 缺条目。这时来的客户端得重试。' },
    stand: { say: '{actor} 收到消息，立即在任期 {actorTerm} 参选，不必等定时器到期。' },
    handed: {
      say: '{leader} 在任期 {leaderTerm} 当选，连 {old} 也投了它。集群完全不必等待选举超时。',
      ask: '问听众：逐个升级五个节点，用它和不用它各会怎样？',
    },
    lose: { say: '要是联系不上 {heir} 呢？{leader} 只好等着，客户端也跟着等。' },
    abandon: {
      say: '过了一个选举超时，{leader} 放弃移交，重新接受命令。它一直都是领导者。',
      ask: '问听众：S1 为什么可以照常继续？因为它从未退位。',
    },
    wanted: {
      say: '这里希望由 {heir} 当领导者。{leader} 先当选了，但等 {heir} 有了全部条目，就主动移交给它。',
      ask: '问听众：为什么会希望某个节点当领导者？它离客户端近，或者机器最快。',
    },
    never: {
      say: '{actor} 被设置为永不担任领导者。它照样投票，但定时器到期时不发起选举。',
    },
  },
};
