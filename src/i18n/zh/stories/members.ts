import type { chapterCaptions as en } from '../../en/stories/members';

export const chapterCaptions: typeof en = {
  tryIt: '在“成员”中再添加一个投票成员，然后把领导者自己移除。每一步的多数派由谁组成？',
  parts: {
    jump: '一步到位',
    joint: '联合共识',
    one: '一次一个',
    slow: '太慢了',
    wait: '变更何时必须等待',
    early: '2015 年发现的缺陷',
  },
  steps: {
    'jump-ask': {
      say: '现在的投票成员是 {old}，我们想同时加入 {fresh}。关闭一条规则，用一个条目就能办到。这样安全吗？',
    },
    'jump-entry': {
      say: '{leader} 把新配置追加为条目 {last}，并立即开始使用它。但网络分区，{rest} 收不到。',
      ask: '先请听众找出两个没有交集的多数派，再看领导者出现。',
    },
    'jump-old': {
      say: '{leader} 仍按旧配置计票：{voters} 是{of}票中的{count}票，达到多数派。它在任期 {leaderTerm} 当选。',
    },
    'jump-both': {
      say: '{actor} 按新配置计票，{voters} 构成多数派（{of}票中的{count}票）。关闭规则后，任期 {actorTerm} 出现了两个领导者。',
    },
    'jump-told': {
      say: '{both} 都能提交：客户端 {first} 得知 x 是 {one}，客户端 {second} 得知 x 是 {other}。这就是脑裂。',
    },
    'joint-learn': {
      say: '要一次换多个节点，安全的办法是联合共识。现在投票的是 {old}；{fresh} 要加入，先作为学习者追赶日志。',
    },
    'joint-begin': {
      say: '{leader} 追加条目 {last}，即 C_old,new。有了它的节点，每个决定都需要 {old} 的多数派和 {fresh} 的多数派。',
      ask: '画两个圆，表示新旧两个配置。变更期间，每个决定都需要两者各自的多数派。',
    },
    'joint-half': {
      say: '据 {leader} 所知，{known} 有条目 {entry}：{fresh} 已过半，{old} 还没有。所以不算提交。',
    },
    'joint-commit': {
      say: '{known} 都确认了，两边都过半：条目 {entry} 已提交。于是 {leader} 追加条目 {last}（C_new），里面只有 {fresh}。',
    },
    'joint-leave': {
      say: 'C_new（条目 {entry}）到了 {fresh} 的多数派。{actor} 不在其中，它完成了变更但不计入自己，现在退位。',
    },
    'joint-lead': {
      say: '{leader} 成为新配置 {fresh} 的领导者。整个过程中，新旧两个配置从来不能同时各自作决定。',
    },
    'one-learn': {
      say: '还有更简单的办法：一次只变更一个节点。{fresh} 刚启动，日志为空。它先作为学习者（learner）追赶日志。',
    },
    'one-entry': {
      say: '{fresh} 已追上。条目 {last} 让它成为投票成员：从{before}个变成{after}个。每个节点一存下这个条目，就使用新配置。',
      ask: '请听众找：三个节点的多数派和四个节点的多数派，能不相交吗？不能。',
    },
    'one-commit': {
      say: '变更已提交。新的{after}个中任意{count}个，与原来{before}个中任意{less}个，必有交集，所以新旧配置不可能各选一个领导者。',
      tryIt: '把 {leader} 自己移除。它还会领导多久？数多数派时算谁？',
    },
    'slow-round': {
      say: '这里新来的 {slow} 链路很慢。第 {round} 轮要追到条目 {target}，它才到 {has}：一边追，日志一边变长。',
      ask: '问听众：如果 S4 已经有投票权会怎样？多数派变大了，却多了一个跟不上的节点。',
    },
    slow: { say: '还是太慢。{leader} 放弃添加 {slow}，配置保持不变，所以这个慢节点不会拖住提交。' },
    'wait-early': { say: '{leader} 刚当选，就有人要求变更成员。它拒绝了，因为自己任期的条目还一个都没提交。' },
    'wait-second': {
      say: '条目 {last} 移除 {gone}，还没有提交。所以 {leader} 拒绝加入 {fresh}：一次只做一项变更。',
      ask: '问听众：为什么一次只做一项变更？成员只差一个时，多数派才一定相交。',
    },
    'early-add': {
      say: '为什么要先提交一个自己任期的条目？关闭这条规则看看：{leader} 加入 {fresh}，但网络分区，只有 {holders} 有这个条目。',
    },
    'early-next': {
      say: '{leader} 对此一无所知。按旧配置，{voters} 是{of}票中的{count}票：它在任期 {leaderTerm} 当选。',
    },
    'early-remove': { say: '{leader} 立即移除 {gone}，自己任期的条目一个都没提交。有那条规则，它就得先等。' },
    'early-commit': {
      say: '{known} 有条目 {commit}：剩下的{of}个节点中有了{count}个。{leader} 认为它已提交。',
      ask: '2014 年发表，2015 年更正。请听众找出两个不相交的多数派：S2 和 S3，以及 S1、S4 和 S5。',
    },
    'early-back': {
      say: '可 {leader} 仍按自己的配置计票：{voters}，{of}票中的{count}票。它在任期 {leaderTerm} 当选，却没有那个已提交的条目。',
    },
    'early-lost': {
      say: '{actor} 以 {leader} 的日志为准，删除了 {was} 已提交的条目 {entry}。没有这条规则，已提交的条目也会丢。',
    },
    'early-rule': {
      say: '补救办法在 2015 年公布：{other} 要先提交一个本任期的条目，才能变更成员。',
    },
  },
};
