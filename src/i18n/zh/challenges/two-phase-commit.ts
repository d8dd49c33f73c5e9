import type { challengeTexts as en } from '../../en/challenges/two-phase-commit';

export const challengeTexts: typeof en = {
  'all-or-none': {
    ask: {
      fine: '{first} 请所有节点写入 {value}，谁都没有故障。',
      no: '{first} 请所有节点写入 {value}，但 {who} 会投反对票。',
      down: '{first} 请所有节点写入 {value}，但 {who} 已经宕机。',
      after: '{who} 承诺写入 {value}，还没听到决定就宕机了。',
    },
    parts: { end: '{value} 的结局是什么' },
    words: { stored: '都写入', dropped: '取消', open: '没有决定' },
    why: {
      fine: '全票赞成，{first} 记下“提交”，再通知大家。来回两轮，每个节点都有了 {value}。',
      no: '一票反对就够了。承诺过的节点也只好放弃 {value}。',
      down: '没有回复不等于赞成。{first} 等了一阵，然后取消。少一个节点，什么都写不了。',
      after: '全票赞成，所以提交。{who} 投票前已经写好 prepare 日志，恢复以后会去问结果，再写入 {value}。',
    },
    rule: '全票赞成，协调者才提交；只要有一票反对，或者有节点迟迟不投票，就取消。',
    change: { ask: '现在就让 {first} 宕机' },
  },
  'who-waits': {
    ask: {
      some: '{first} 决定提交 {value}，却联系不上 {apart}，随后宕机。',
      none: '所有节点都承诺写入 {value}。{first} 还没决定就宕机了。',
      refused: '{who} 刚刚反对写入 {value}，{first} 就宕机了。',
      both: '{first} 决定提交 {value}，只告诉了 {who}，随后两个都宕机。',
    },
    parts: { waiting: '一秒以后，还有几个节点在等' },
    why: {
      some: '等待的节点会去问别人，总有一个知道。{first} 宕机了，{apart} 没收到决定，但谁也不会卡住。',
      none: '投了赞成票就不能反悔。互相打听也没用：结局只有 {first} 知道，所以都得等它回来。',
      refused: '{who} 知道自己反对过，而一票反对就够了。其他节点承诺过，会四处打听，谁也不会卡住。',
      both: '知道决定的只有 {first} 和 {who}，两个都宕机了。其他节点互相打听也没用，又不能乱猜。',
    },
    rule: '投了赞成票，就不能自己决定，只能等到得知结果为止。',
    change: { ask: '之后让 {first} 恢复' },
  },
  'back-again': {
    ask: {
      early: '{first} 正在收集对 {value} 的投票，却断网并宕机。现在它回来了。',
      late: '{first} 收齐了 {value} 的赞成票，宕机后又回来了。它的磁盘上，填满的格子表示“提交”，虚线框表示还没决定。',
    },
    parts: { says: '{first} 会对大家说什么' },
    words: { stored: '写入', dropped: '取消', again: '重新投票' },
    why: {
      early: '磁盘上没有决定，说明谁都没收到过“提交”。所以取消是安全的。',
      writing: '“提交”还没写进磁盘，它就宕机了，所以谁都不可能听到。{first} 只认磁盘，于是取消。',
      written: '宕机以前，“提交”已经写进磁盘，事情就此定了。{first} 会一直重复，直到所有节点都听到。',
    },
    rule: '协调者恢复以后只认磁盘：上面有决定，就照样重复；没有，就取消。',
    change: { ask: '让 {first} 继续宕机' },
  },
  'three-writes': {
    ask: { ask: '三个客户端紧接着依次写入：{one}、{two} 和 {three}。{first} 就每个写入去问所有节点。' },
    parts: { through: '哪些写入能成功' },
    why: {
      locked: '承诺了 {locked}，这个键就一直锁着，直到有了决定。这期间再写同一个键，只会得到反对票。',
      free: '每个键各有一把锁，三个写入互不妨碍。',
    },
    rule: '节点投了赞成票，就锁住这个键，直到有了决定；其他键不受影响。',
    change: { ask: '现在就让 {first} 宕机' },
  },
};
