import type { chapterCaptions as en } from '../../en/stories/slow-disks';

export const chapterCaptions: typeof en = {
  tryIt: '在“时钟与磁盘”中把 S1 的磁盘一点点调慢。写盘要多久，其他节点才会另选领导者？',
  parts: {
    leader: '磁盘变慢',
    follower: '换到跟随者',
    cure: '怎么解决',
  },
  steps: {
    slow: { say: '{leader} 一直在正常领导。但现在别的程序占住了它的磁盘，每次写盘要 {ms} 毫秒。' },
    waits: { say: '该发心跳了。但在 etcd 里，领导者可能要先写完磁盘才能发送，所以 {actor} 什么也没发出去。' },
    stands: { say: '{actor} 太久没有收到心跳。它不知道 {old} 为什么没有动静，于是参选。' },
    replaced: {
      say: '{leader} 在任期 {leaderTerm} 当选。{old} 还活着，但它的磁盘拖住了每一次写入，换掉它是合理的。',
      ask: '问听众：这里是谁的错？没有节点宕机，谁都守规则。',
    },
    late: { say: '{old} 的心跳终于到了，{actor} 不再接受。etcd 会报警：failed to send out heartbeat on time。' },
    down: { say: '{actor} 终于读到任期 {actorTerm} 的投票请求，随即退位。但磁盘还是那么慢：它再当选，一切又会重演。' },
    follower: {
      say: '同样的慢盘，换到跟随者 {slow} 上：{known} 已经存下写入，没有它也是多数派。客户端毫无察觉。',
      ask: '问听众：同样的慢盘，为什么没有影响？',
    },
    blame: {
      say: '{slow} 还在写盘，{leader} 照常领导。所以 etcd 警告心跳迟到时，要查领导者的磁盘，而不是日志里提到的跟随者。',
    },
    patient: { say: '把超时调长，{leader} 就不会被换掉，但磁盘并没有变快：这次写入用了 {ms} 毫秒。' },
    'hand-over': {
      say: '更好的办法是移交领导权：{leader} 的磁盘快，在任期 {leaderTerm} 接任；磁盘慢的 {old} 只当跟随者。',
      ask: '问听众：哪个办法治本，哪个只是掩盖问题？',
    },
    quick: { say: '现在写入只要 {ms} 毫秒。etcd 和 ZooKeeper 都建议使用独占的快盘。' },
  },
};
