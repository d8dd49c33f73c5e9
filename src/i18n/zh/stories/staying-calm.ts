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
    cut: { say: '{away} 被隔离了。领导者仍有多数派，一切照常。一个失联的节点，能有什么危害？' },
    grows: {
      say: '{actor} 收不到心跳，就一再发起选举，却总也选不上。每发起一次选举，任期就加一，现在已经是 {actorTerm} 了。',
    },
    back: { say: '网络恢复，{actor} 在任期 {actorTerm} 请求投票。它选不上，因为日志里缺少已提交的条目。' },
    deposed: {
      say: '它重新连上时任期又高了，逼得 {actor} 退位。好好的集群没有了领导者，只能重新选举。',
      ask: '问听众：这里谁做错了？谁也没错，每个节点都守规则。',
    },
    again: {
      say: '{leader} 在任期 {leaderTerm} 胜过 {rival} 当选，写入得以继续。白白重新选举，只因为一个根本选不上的节点。',
      tryIt: '在“规则”中打开 PreVote，往下运行，过一阵再恢复网络。有什么不同？',
    },
    ask: {
      say: '启用 **PreVote**（预投票）再来一次。节点参选前，先问别的节点会不会投给自己。询问不增加任期，所以 {actor} 仍在任期 {actorTerm}。',
    },
    would: { say: '{actor} 一遍遍地问，直到网络恢复，大家才收到它的询问：你们会投给我吗？' },
    refuse: {
      say: '{actor} 一直收得到领导者的心跳，所以拒绝了它，其他节点也会这样回答。',
    },
    calm: {
      say: '于是 {actor} 根本不会发起选举，下一次心跳就让它变回跟随者。领导者自始至终没有受到打扰。',
      ask: '问听众：PreVote 的代价是什么？每次选举之前多一轮消息。',
    },
    removed: {
      say: '被移除的节点也可能捣乱。领导者只给成员发消息，所以 {gone} 一直不知道自己已被移除。',
      ask: '问听众：为什么没有谁告诉被移除的节点？就算告诉了，消息也可能丢失。',
    },
    stray: { say: '{actor} 收不到心跳，在任期 {actorTerm} 请求投票。' },
    ignore: {
      say: '{gone} 在任期 {raised} 请求投票。这个集群另有一道防线（sticky leader）：节点只要刚收到过领导者的消息，就不理会这种请求。',
    },
    deaf: {
      say: '链路也可能只断一个方向。{leader} 的心跳照样送到，谁也不会参选，可它收不到回复，什么也提交不了。',
      ask: '问听众：S1 还算领导者吗？大家都收得到它的心跳，它却什么也提交不了。',
    },
    unheard: { say: '心跳不断重置跟随者的定时器，这种局面可能一直持续下去。' },
    lost: { say: '**CheckQuorum** 解决了这个问题：领导者如果在整个选举超时内都没有收到多数派的回复，就主动退位。' },
    heard: { say: '心跳停了，其他节点随即超时，选出了 {leader}。' },
    begin: {
      say: '要给领导者停机，先做**领导权移交**（leadership transfer）。{leader} 暂停接受写入，等 {heir} 追上日志，就通知它接任。',
    },
    hold: { say: '这时发来写入的客户端只能稍后重试，否则 {heir} 又会落后。' },
    stand: { say: '{actor} 收到消息后立即发起选举，不必等定时器到期。' },
    handed: {
      say: '{leader} 立即发起选举。它的请求注明了这是移交，所以不会被忽略，不必等选举超时就当选了。',
      ask: '问听众：逐个升级五个节点，用它和不用它各会怎样？',
    },
    lose: { say: '要是联系不上 {heir} 呢？领导者只好等着，这期间客户端都无法写入。' },
    abandon: {
      say: '过了一个选举超时，{leader} 放弃移交，重新接受写入。{heir} 仍被隔开，自己发起选举也选不上。',
      ask: '问听众：S1 为什么可以照常继续？因为它从未退位。',
    },
    wanted: {
      say: '有的系统可以给节点设置**优先级**。{leader} 先当选了，但 {heir} 的优先级最高，所以 {leader} 自动把领导权移交给它。',
      ask: '问听众：为什么会希望某个节点当领导者？它离客户端近，或者机器最快。',
    },
    never: {
      say: '{leader} 当选了。像 {actor} 这样优先级为零的节点照常投票，但从不参选。离客户端很远的节点就适合这样设置。',
    },
  },
};
