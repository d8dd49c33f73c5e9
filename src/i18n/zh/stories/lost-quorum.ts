import type { chapterCaptions as en } from '../../en/stories/lost-quorum';

export const chapterCaptions: typeof en = {
  tryIt: '第一个集群里还有一个节点宕机。把它也重启：它要补上什么才算追上？',
  parts: {
    gone: '只剩一个',
    survivor: '重建集群',
  },
  steps: {
    stored: {
      say: '{away} 宕机期间，另外两个节点提交了 x←{value}，客户端也得知写入成功。',
      ask: '问听众：剩下的这个节点该怎么办？等待是对的，虽然帮不了谁。',
    },
    gone: { say: '现在 {dead} 也宕机了，没有一个节点在运行。' },
    back: { say: '能重新启动的只有 {back}，而它恰好没有那次写入。' },
    alone: {
      say: '{actor} 回来了，另外两个节点却都已宕机，它凑不齐多数派。集群**失去了多数派**（lost quorum），只能靠运维人员来恢复。',
    },
    mended: { say: '第一种办法是修好一个宕机的节点。{back} 重启了，那次写入还在它的磁盘上。' },
    repaired: { say: '现在多数派在运行了。{leader} 的日志较新，所以当选的是它。' },
    kept: { say: '读 x 得到 {value}，那次写入保住了。应当先试这个办法，因为只有它能保证不丢数据。' },
    survivor: {
      say: '再假设另外两块磁盘都救不回来。你可以绕过 Raft，强制组成单节点集群，{leader} 只凭自己的一票就能当选。',
    },
    lacks: {
      say: '{leader} 又能写入了，但它从来没有收到过 x←{lost}。那次写入提交过，也向客户端确认过，现在却永远丢了。',
      ask: '问听众：运维人员该怎样告诉用户？有些确认过的写入已经丢了。',
    },
    grown: { say: '然后加入全新的机器，沿用 {names} 的名字。用备份恢复也是这样，只是备份之后的写入都会丢。' },
    never: {
      say: '换上新机器，集群又能写入了。万一原来的机器后来修好了，千万别启动，否则它们会用同样的名字组成另一个集群。',
    },
  },
};
