import type { chapterCaptions as en } from '../../en/stories/slow-disks';

export const chapterCaptions: typeof en = {
  tryIt: '在“时钟与磁盘”中把 S1 的磁盘一点点调慢。写盘要多久，其他节点才会另选领导者？',
  parts: {
    leader: '磁盘变慢',
    follower: '换到跟随者',
    cure: '怎么解决',
  },
  steps: {
    slow: { say: '本来一切正常，直到别的程序占住了领导者的磁盘。现在每次写盘要 {ms} 毫秒。' },
    waits: { say: '在 etcd 里，心跳可能要排在写盘后面。{actor} 什么也发不出去，跟随者的定时器却在不停地走。' },
    stands: { say: '{actor} 太久没有收到心跳。它不知道 {old} 为什么没有动静，于是参选。' },
    replaced: {
      say: '在跟随者看来，没有动静的领导者就是宕机了，于是选出 {leader}。这样做是合理的，{old} 的磁盘拖住了每一次写入。',
      ask: '问听众：这里是谁的错？没有节点宕机，谁都守规则。',
    },
    late: {
      say: '{old} 总算发出了心跳，但太晚了，{actor} 拒绝了它。etcd 会警告：failed to send out heartbeat on time。',
    },
    down: { say: '{actor} 得知更高的任期，随即退位。但磁盘还是那么慢，它要是再当选，一切又会重演。' },
    follower: {
      say: '再假设磁盘慢的是一个跟随者。其他节点不靠它也能凑成多数派。所以心跳迟到时，该查的是领导者的磁盘。',
      ask: '问听众：同样的慢盘，为什么没有影响？',
    },
    blame: { say: '{slow} 还在写盘，领导者却没有换。etcd 的警告里会提到某个跟随者，但责任并不在它。' },
    patient: { say: '回到磁盘慢的领导者，这次把超时调长。它保住了位置，磁盘却没有变快，这次写入花了 {ms} 毫秒。' },
    'hand-over': {
      say: '更好的办法是把领导权移交给磁盘快的节点。{old} 让 {leader} 立即发起选举，{leader} 随即当选。',
      ask: '问听众：哪个办法治本，哪个只是掩盖问题？',
    },
    quick: {
      say: '{old} 的磁盘还是慢，但不必再等它，这次写入只用了 {ms} 毫秒。所以 etcd 和 ZooKeeper 都建议使用独占的快盘。',
    },
  },
};
