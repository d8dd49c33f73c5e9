import type { challengeTexts as en } from '../../en/challenges/two-phase-commit';

export const challengeTexts: typeof en = {
  'all-or-none': {
    ask: {
      fine: '{first} 请所有参与者写入 {value}，谁都没有故障。',
      no: '{first} 请所有参与者写入 {value}，但 {who} 会投反对票。',
      down: '{first} 请所有参与者写入 {value}，但 {who} 已经宕机。',
      after: '{who} 对 {value} 投了赞成票，还没收到决定就宕机了。',
    },
    parts: { end: '{value} 的结局是什么' },
    words: { stored: '提交', dropped: '中止', open: '没有决定' },
    why: {
      fine: '全票赞成，{first} 记下“提交”，再通知大家。来回两轮，每个节点都有了 {value}。',
      no: '一票反对就足以中止。投了赞成票的参与者也要丢弃 {value}。',
      down: '没有回复不等于赞成。{first} 等了一阵，然后中止。少一个节点，什么都写不了。',
      after: '全票赞成，所以提交。{who} 投票前已经写好 prepare 日志，恢复以后会去问结果，再写入 {value}。',
    },
    rule: '全票赞成，协调者才提交；只要有一票反对，或者有节点迟迟不投票，就中止。',
    change: { ask: '现在就让 {first} 宕机' },
  },
  'who-waits': {
    ask: {
      some: '{first} 决定提交 {value}，却联系不上 {apart}，随后宕机。',
      none: '所有参与者都对 {value} 投了赞成票。{first} 还没决定就宕机了。',
      refused: '{who} 刚刚反对写入 {value}，{first} 就宕机了。',
      both: '{first} 决定提交 {value}，只告诉了 {who}，随后两个都宕机。',
    },
    parts: { waiting: '一秒以后，还有几个节点在等' },
    why: {
      some: '等待的节点会去问别人，总有一个知道。{first} 宕机了，{apart} 没收到决定，但谁也不会卡住。',
      none: '投了赞成票就不能反悔。参与者可以互相询问，但只有 {first} 能作决定，所以都得等它回来。',
      refused: '{who} 投了反对票，所以知道写入必定中止。其他参与者一问便知，谁也不会阻塞。',
      both: '知道决定的只有 {first} 和 {who}，两个都宕机了。其他节点无从得知，而猜测是不安全的。',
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
    words: { stored: '提交', dropped: '中止', again: '重新投票' },
    why: {
      early: '磁盘上没有决定，说明谁都没收到过“提交”。所以中止是安全的。',
      writing: '“提交”还没写进磁盘，它就宕机了，所以谁都不可能听到。{first} 只认磁盘，于是中止。',
      written: '宕机以前，“提交”已经写进磁盘，决定不可更改。{first} 会一直重发，直到所有参与者都收到。',
    },
    rule: '协调者恢复后，重发磁盘上的决定；如果没有决定，就中止。',
    change: { ask: '让 {first} 继续宕机' },
  },
  'three-writes': {
    ask: { ask: '三个客户端紧接着依次写入：{one}、{two} 和 {three}。{first} 就每个写入去问所有节点。' },
    parts: { through: '哪些写入能成功' },
    why: {
      locked: '参与者对 {locked} 投了赞成票，就锁住这个键，直到收到决定。这期间再写同一个键，只会得到反对票。',
      free: '每个键各有一把锁，三个写入互不妨碍。',
    },
    rule: '节点投了赞成票，就锁住这个键，直到有了决定；其他键不受影响。',
    change: { ask: '现在就让 {first} 宕机' },
  },
};
