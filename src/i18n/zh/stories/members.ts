import type { chapterCaptions as en } from '../../en/stories/members';

export const chapterCaptions: typeof en = {
  tryIt: '在“成员”中再添加一个投票成员，然后把领导者自己移除。每一步的多数派由谁组成？',
  parts: {
    jump: '一步到位',
    joint: '联合共识',
    one: '一次一个',
    slow: '太慢了',
    wait: '什么必须等',
    early: '2015 年的漏洞',
  },
  steps: {
    'jump-ask': {
      say: '现在由 {old} 投票，要让 {fresh} 同时加入。关闭这条规则，一个条目就能办到。这样安全吗？',
    },
    'jump-entry': {
      say: '{leader} 把新成员名单追加为条目 {last}，并立即照它行事。但网络分区，{rest} 收不到。',
      ask: '先请听众找出两个没有交集的多数派，再看领导者出现。',
    },
    'jump-old': {
      say: '{leader} 仍按旧名单计票：{voters} 是{of}票中的{count}票，达到多数派。它在任期 {leaderTerm} 当选。',
    },
    'jump-both': {
      say: '{actor} 按新名单计票：{voters}，{of}票中的{count}票。任期 {actorTerm} 有了两个领导者！规则一关，Raft 就乱了。',
    },
    'jump-told': {
      say: '{both} 都能提交：客户端 {first} 得知 x 是 {one}，客户端 {second} 得知 x 是 {other}。这就是脑裂。',
    },
    'joint-learn': {
      say: '要一次换多个节点，安全的办法是联合共识。现在投票的是 {old}；{fresh} 要加入，先追赶日志，不投票。',
    },
    'joint-begin': {
      say: '{leader} 追加条目 {last}：C_old,new。有了它，凡事都要两个多数派同意：{old} 的，以及 {fresh} 的。',
      ask: '画两个圆：旧成员和新成员。变更期间，凡事都要两边各自过半。',
    },
    'joint-half': {
      say: '据 {leader} 所知，{known} 有条目 {entry}：{fresh} 已过半，{old} 还没有。所以不算提交。',
    },
    'joint-commit': {
      say: '{known} 都确认了，两边都过半：条目 {entry} 已提交。于是 {leader} 追加条目 {last}（C_new），里面只有 {fresh}。',
    },
    'joint-leave': {
      say: 'C_new（条目 {entry}）到了 {fresh} 的多数派。{actor} 不在新成员中：它领导到现在，计数时不算自己，现在退位。',
    },
    'joint-lead': {
      say: '{leader} 成为新成员 {fresh} 的领导者。新旧两边从没有机会各自做主：过渡期间，两边都得同意。',
    },
    'one-learn': { say: '还有更简单的办法：一次只变更一个节点。{fresh} 刚启动，日志为空。它先追赶日志，不投票。' },
    'one-entry': {
      say: '{fresh} 已追上。条目 {last} 让它成为投票成员：从{before}个变成{after}个。哪个节点存了这个条目，哪个就按新名单行事。',
      ask: '请听众找：三个节点的多数派和四个节点的多数派，能不相交吗？不能。',
    },
    'one-commit': {
      say: '已提交。新的{after}个中任意{count}个，与原来{before}个中任意{less}个，必有交集：不可能各选各的领导者。',
      tryIt: '把 {leader} 自己移除。它还会领导多久？数多数派时算谁？',
    },
    'slow-round': {
      say: '这里新来的 {slow} 链路很慢。第 {round} 轮要追到条目 {target}，它才到 {has}：一边追，日志一边变长。',
      ask: '问听众：如果 S4 已经有投票权会怎样？多数派变大了，却多了一个跟不上的节点。',
    },
    slow: { say: '又超时了。{leader} 放弃 {slow}，成员保持不变。慢的新节点不会拖累集群。' },
    'wait-early': { say: '{leader} 刚当选，就有人要求变更成员。它拒绝了：自己任期的条目还一个都没提交。' },
    'wait-second': {
      say: '条目 {last} 移除 {gone}，还没有提交。所以 {leader} 拒绝加入 {fresh}：一次只做一项变更。',
      ask: '问听众：为什么一次只做一项变更？成员只差一个时，多数派才一定相交。',
    },
    'early-add': {
      say: '为什么要先提交一个自己任期的条目？关闭这条规则看看：{leader} 加入 {fresh}，但网络分区，只有 {holders} 有这个条目。',
    },
    'early-next': {
      say: '{leader} 对此一无所知。按旧名单，{voters} 是{of}票中的{count}票：它在任期 {leaderTerm} 当选。',
    },
    'early-remove': { say: '{leader} 立即移除 {gone}，自己任期的条目一个都没提交。有那条规则，它就得先等。' },
    'early-commit': {
      say: '{known} 有条目 {commit}：剩下的{of}个节点中有了{count}个。{leader} 认为它已提交。',
      ask: '2014 年发表，2015 年更正。请听众找出两个不相交的多数派：S2 和 S3，以及 S1、S4 和 S5。',
    },
    'early-back': {
      say: '可 {leader} 仍按自己的条目计票：{voters}，{of}票中的{count}票。它在任期 {leaderTerm} 当选，却没有那个已提交的条目！',
    },
    'early-lost': {
      say: '{actor} 以 {leader} 的日志为准，删除了 {was} 已提交的条目 {entry}。规则一关，已提交的也会丢。',
    },
    'early-rule': {
      say: '补救办法在 2015 年公布：{other} 要先提交一个本任期的条目，才能变更成员。',
    },
  },
};
