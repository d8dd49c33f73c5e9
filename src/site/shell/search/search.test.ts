import { describe, expect, test } from 'vitest';
import { DIALOG_TEXTS } from '../../../i18n';
import { sampleUnlessFull } from '../../../testing/seeded-sample';
import { loadSearchDocuments } from './search-documents';
import { createSearchIndex, excerptOf, subjectOf } from './search-index';

const [en, zh] = await Promise.all([loadSearchDocuments('en'), loadSearchDocuments('zh-CN')]);
const indexes = { en: await createSearchIndex(en, zh), 'zh-CN': await createSearchIndex(zh, en) };
const first = (language: keyof typeof indexes, query: string) => {
  const [found] = indexes[language].find(query);
  return found === undefined ? undefined : `${found.kind}:${found.id}`;
};

/** What people type, and what must come first, in either language of the page. */
const QUERIES: readonly (readonly [query: string, first: string])[] = [
  ['commitIndex', 'term:commit-index'],
  ['figure 8', 'question:figure-8'],
  ['two leaders', 'question:two-leaders'],
  ['split brain', 'question:two-leaders'],
  ['脑裂', 'question:two-leaders'],
  ['领导人', 'term:leader'],
  ['大多数', 'term:majority'],
  ['共同一致', 'term:joint-consensus'],
  ['no-op', 'term:no-op'],
  ['etcd slow disk', 'question:etcd-slow-disk'],
  ['tour', 'page:story=tour'],
  ['15 minutes', 'page:story=tour'],
  ['导览', 'page:story=tour'],
  ['can a follower with a longer log lose', 'chapter:election-restriction'],
  ['does the longer log always win?', 'chapter:election-restriction'],
  ['日志更长为什么选不上', 'chapter:election-restriction'],
  ['view change', 'chapter:viewstamped-replication'],
  ['op-number', 'chapter:viewstamped-replication'],
  // Alternative spellings and typos.
  ['commit index', 'term:commit-index'],
  ['comitindex', 'term:commit-index'],
  ['noop', 'term:no-op'],
  ['splitbrain', 'question:two-leaders'],
  ['heartbaet', 'term:heartbeat'],
  ['Figure8', 'question:figure-8'],
  ['candiate', 'term:candidate'],
  ['readindx', 'term:read-index'],
  // Common questions, typed as keywords.
  ['votedFor higher term', 'question:voted-for-null'],
  ['candidate receives AppendEntries', 'question:candidate-hears-leader'],
  ['election timeout multiple data centers', 'question:timeouts-across-sites'],
  ['why can’t a leader commit entries from an older term', 'question:figure-8'],
  ['commit only current term', 'question:figure-8'],
  ['leader crashes after commit', 'question:committed-then-crash'],
  ['why no-op entry', 'question:no-op'],
  ['why is commitIndex volatile', 'question:volatile-commit-index'],
  ['add member before removing', 'question:replace-member'],
  ['stale read from leader', 'question:read-from-leader'],
  ['credit card charged twice', 'question:charged-once'],
  ['maximum cluster size', 'question:cluster-size'],
  ['can there be two leaders', 'question:two-leaders'],
  ['odd number of nodes', 'question:odd-number'],
  ['one of five nodes down', 'question:one-of-five-down'],
  ['malicious server', 'question:malice'],
  ['raft vs paxos', 'question:paxos'],
  ['disk latency leader lost', 'question:etcd-slow-disk'],
  ['failed to send out heartbeat on time', 'question:late-heartbeat'],
  ['lost quorum', 'question:quorum-lost'],
  ['single consul server no leader', 'question:lonely-server'],
  ['arbiter', 'question:witness'],
  ['仲裁节点', 'question:witness'],
  ['can send but not receive', 'question:send-only'],
  ['matchIndex vs nextIndex', 'question:three-indexes'],
  // Common questions, typed as whole sentences.
  ['In what do I set votedFor when a higher term arrives: the sender, or null?', 'question:voted-for-null'],
  ['What does a candidate do, step by step, when an AppendEntries comes in?', 'question:candidate-hears-leader'],
  ['heartbeat interval and election timeout for members in several data centres', 'question:timeouts-across-sites'],
  ['How does "only commit the current term" solve Figure 8?', 'question:figure-8'],
  ['The leader commits, answers the client, and crashes before telling anybody', 'question:committed-then-crash'],
  ['I find the no-op at the start of a term confusing. Why is it needed?', 'question:no-op'],
  ["Why are commitIndex and lastApplied volatile? Shouldn't they be persistent?", 'question:volatile-commit-index'],
  ['Should I add the new member before or after removing the broken one?', 'question:replace-member'],
  ['Reading from the leader sounds safe. Why is it not?', 'question:read-from-leader'],
  ['Would my credit card be charged once per replica?', 'question:charged-once'],
  ['What is the maximum cluster size? Is a larger cluster faster or slower?', 'question:cluster-size'],
  ['One of five fails: now there are four, an even number. Must I drop one more?', 'question:one-of-five-down'],
  ["Why can't a malicious person take over a server or forge messages?", 'question:malice'],
  ['What is Paxos? In what sense is Raft simpler? Why learn Raft instead?', 'question:paxos'],
  ['Why does etcd lose its leader from disk latency spikes?', 'question:etcd-slow-disk'],
  ['Two of three members are gone for good. How do I get a leader again?', 'question:quorum-lost'],
  ['My one Consul server was always up. Why did it not elect itself?', 'question:lonely-server'],
  ['坏了一个节点，先加新的还是先删旧的？', 'question:replace-member'],
  ['领导者提交并回复客户端后就宕机了，这条日志会被覆盖吗？', 'question:committed-then-crash'],
  ['五个节点坏了一个，剩四个是偶数，要不要再去掉一个？', 'question:one-of-five-down'],
  ['只有一台 consul 一直在运行，为什么不把自己选成 leader？', 'question:lonely-server'],
  // In people's own words.
  ['the master died after it acked my write', 'question:committed-then-crash'],
  ['leader stuck on io but keeps heartbeats', 'question:hung-disk'],
  ['commit before leader writes locally', 'question:leader-disk'],
  ['cloudflare etcd outage', 'question:broken-link'],
  ['erased the disk of a replica', 'question:lying-disk'],
  ['lossy network', 'experiment:churn-loss'],
  ['丢包会怎样', 'experiment:churn-loss'],
  ['follower 落后太多怎么办', 'question:who-needs-snapshot'],
  ['what happens if the client never gets a reply and sends the write again', 'part:tour-3/no-answer'],
  ['client got no response, should it resend', 'part:tour-3/no-answer'],
  ['日志太大了磁盘放不下怎么办', 'part:tour-3/grows'],
  ['running out of disk space', 'part:tour-3/grows'],
  ['磁盘满了', 'part:tour-3/grows'],
  ['怎么给集群加一台机器', 'part:tour-3/swap'],
  ['how do I add a machine to the cluster', 'part:tour-3/swap'],
  ['怎么去掉一台机器', 'part:tour-3/swap'],
  ['backup', 'page:learn'],
  ['备份', 'page:learn'],
  ['back up my progress', 'page:learn'],
  ['restore etcd from a backup', 'question:quorum-lost'],
  // Common questions in Chinese.
  ['votedFor 更高任期', 'question:voted-for-null'],
  ['候选人收到 AppendEntries', 'question:candidate-hears-leader'],
  ['跨机房 选举超时', 'question:timeouts-across-sites'],
  ['图8', 'question:figure-8'],
  ['提交后宕机', 'question:committed-then-crash'],
  ['空日志', 'term:no-op'],
  ['commitIndex 为什么不持久化', 'question:volatile-commit-index'],
  ['替换节点', 'question:replace-member'],
  ['读到旧数据', 'question:read-from-leader'],
  ['读领导者为什么不安全', 'question:read-from-leader'],
  ['重复扣款', 'question:charged-once'],
  ['几个节点', 'question:cluster-size'],
  ['两个领导者', 'question:two-leaders'],
  ['奇数', 'question:odd-number'],
  ['五台坏了一台', 'question:one-of-five-down'],
  ['恶意节点', 'question:malice'],
  ['raft 和 paxos 的区别', 'question:paxos'],
  ['etcd 磁盘慢', 'question:etcd-slow-disk'],
  ['心跳超时', 'question:late-heartbeat'],
  ['三台坏两台', 'question:quorum-lost'],
  ['单节点 consul', 'question:lonely-server'],
  // Glossary terms, chapters, scenarios, rules, challenges, experiments, and commands.
  ['term', 'term:term'],
  ['任期', 'term:term'],
  ['leader', 'term:leader'],
  ['quorum', 'term:majority'],
  ['prevote', 'term:pre-vote'],
  ['nextIndex', 'term:next-index'],
  ['线性一致性', 'term:linearizable'],
  ['2pc', 'chapter:two-phase-commit'],
  ['zab', 'chapter:zab'],
  ['共识', 'question:what-is-raft'],
  ['leave', 'question:leave-or-fail'],
  ['membership change', 'question:joint-consensus'],
  ['成员变更', 'part:tour-3/swap'],
  ['figure 7', 'question:different-logs'],
  ['byzantine', 'question:malice'],
  ['multi raft', 'term:multi-raft'],
  ['new cluster', 'command:newCluster'],
  ['新建集群', 'command:newCluster'],
  ['share', 'command:share'],
  ['kubectl etcdserver: leader changed', 'question:leader-changed'],
  // Terms from the paper and from other systems.
  ['log matching property', 'question:log-matching'],
  ['日志匹配', 'question:log-matching'],
  ['election safety', 'question:election-safety'],
  ['leader append-only', 'question:leader-append-only'],
  ['leader completeness', 'question:leader-completeness'],
  ['state machine safety', 'question:state-machine-safety'],
  ['RequestVote fields', 'question:request-vote'],
  ['AppendEntries RPC', 'question:append-entries'],
  ['term and index', 'question:append-entries'],
  ['consensus', 'question:what-is-raft'],
  ['liveness', 'question:liveness'],
  ['CAP', 'question:cap'],
  ['3PC', 'chapter:two-phase-commit'],
  ['epoch', 'chapter:zab'],
  ['zxid', 'chapter:zab'],
  ['选举', 'term:election'],
  ['ZAB 和 Raft', 'chapter:same-trouble'],
  ['6.824', 'question:debug-lab'],
  ['6.5840', 'question:debug-lab'],
  ['lab 3', 'question:debug-lab'],
  ['MIT lab', 'question:debug-lab'],
  ['Figure 2', 'page:summary'],
  ['图 2', 'page:summary'],
  ['leader挂了不重新选举', 'question:no-new-leader'],
  ['my append shows up two times in the value', 'bug:bug-retry-twice'],
  ['follower throws away entries when a delayed heartbeat shows up', 'bug:bug-blind-truncation'],
  ['机房停电后从节点少了已经 ack 的日志', 'bug:bug-reply-before-disk'],
  ['quor', 'term:majority'],
  ['候选', 'term:candidate'],
  ['how does log repair work', 'part:tour-2/repair'],
  ['two votes', 'puzzle:two-votes'],
  ['be a server', 'page:level'],
  ['voting twice', 'story:voteTwice'],
  ['challenges', 'page:challenge'],
  ['causal consistency', 'section:linearizable-reads'],
  ['故障模型', 'section:why-consensus'],
  ['glossary', 'page:summary=glossary'],
  ['术语表', 'page:summary=glossary'],
  ['summary', 'page:summary'],
  ['pseudocode', 'page:summary=pseudocode'],
  ['cheat sheet', 'page:summary'],
  ['quiz', 'page:quiz=core'],
  ['测验', 'page:quiz=core'],
  ['test yourself', 'page:quiz=core'],
  ['错题', 'page:practice'],
  ['progress', 'page:learn'],
  ['handout', 'page:teach'],
  ['write code', 'page:practice&kind=code'],
  ['写代码', 'page:practice&kind=code'],
  ['print', 'page:teach'],
  ['打印', 'page:teach'],
];

describe.each(['en', 'zh-CN'] as const)('on the page in %s', (language) => {
  test.each(QUERIES)('“%s” leads to %s first', (query, wanted) => {
    expect(first(language, query)).toBe(wanted);
  });

  test('every title leads to its own place', () => {
    const documents = sampleUnlessFull(language === 'en' ? en : zh, 40);
    const lost = documents.filter(
      (document) => !indexes[language].find(document.title).slice(0, 4).map(subjectOf).includes(subjectOf(document)),
    );
    expect(lost.map(({ kind, id, title }) => `${kind}:${id} “${title}”`)).toEqual([]);
  });

  test('the part on elections is among the first for its word', () => {
    for (const query of ['选举', 'election'])
      expect(
        indexes[language]
          .find(query)
          .slice(0, 3)
          .map(({ id }) => id),
      ).toContain('tour/raft');
  });

  test.each([
    ['votedFor not persisted', 'voted-for'],
    ['votedFor 没有持久化', 'voted-for'],
    ['what if votedFor is not persisted?', 'voted-for'],
    ['如果 votedFor 不持久化会怎样', 'voted-for'],
    ['is this log configuration possible', 'example'],
    ['这种日志配置可能出现吗', 'example'],
    ['考试 复习', 'summary'],
    ['伪代码', 'summary=pseudocode'],
    ['考试 复习', 'quiz=core'],
    ['exam', 'quiz=core'],
  ])('“%s” has %s among the first three', (query, id) => {
    const found = indexes[language].find(query).slice(0, 3);
    expect(found.filter(({ kind }) => kind !== 'term').map((one) => one.id)).toContain(id);
  });

  test('nonsense leads nowhere', () => {
    for (const query of ['', '  ', '?!', 'xqzvkw']) expect(indexes[language].find(query)).toEqual([]);
  });
});

test.each(['consensus', '共识'])('%s finds the tour and the short answer', (query) => {
  const ids = indexes.en.find(query).map(({ id }) => id);
  expect(ids.slice(0, 3)).toEqual(expect.arrayContaining(['story=tour', 'what-is-raft']));
});

test('a question about a rule finds an explanation before a library’s bug', () => {
  for (const query of ['when is the election timer reset', 'how are two logs compared', '什么时候重置定时器'])
    expect(indexes.en.find(query)[0].kind, query).not.toBe('bug');
});

test.each([
  ['my node rejoined with a much bigger term and kicked out the leader', 'returning-server'],
  ['all servers become candidates in the same term and get stuck', 'endless-elections'],
  ['why not give every server the same fixed timeout', 'random-timeouts'],
])('the sentence “%s” finds its answer', (query, id) => {
  expect(first('en', query)).toBe(`question:${id}`);
});

test.each(['figure 8', '图 8'])('“%s” finds the part of the tour that teaches it', (query) => {
  expect(
    indexes.en
      .find(query)
      .slice(0, 3)
      .map(({ id }) => id),
  ).toContain('tour-2/on-majority');
});

test.each([
  ['What if we do not fsync when we commit every entry', 'bug-reply-before-disk', 'ackBeforeFsync'],
  ['why does votedFor have to be persisted', 'voted-for', 'noPersistVote'],
  ['do I have to reset the election timer on every rpc', 'bug-timer-reset', 'timerOnAnyRpc'],
  ['why can a server only vote once per term', 'election-safety', 'voteTwice'],
])('the doubt “%s” finds an answer first, and then its rule', (query, answer, rule) => {
  const ids = indexes.en.find(query).map(({ id }) => id);
  expect([ids[0], ids.slice(0, 4)]).toEqual([answer, expect.arrayContaining([rule])]);
});

test('each of Raft’s rules has explanations, and they’re in the index', () => {
  const keys = en.map(({ kind, id }) => `${kind}:${id}`);
  for (const { id, explainedBy = [] } of en.filter(
    ({ kind, isOtherProtocol }) => kind === 'rule' && !isOtherProtocol,
  )) {
    expect(explainedBy, id).not.toEqual([]);
    expect(keys, id).toEqual(expect.arrayContaining([...explainedBy]));
  }
});

test('a part and its section of the article appear only once', () => {
  const ids = indexes.en.find('log repair').map(({ id }) => id);
  expect(ids.filter((id) => id === 'tour-2/repair' || id === 'log-repair')).toHaveLength(1);
});

test('other protocols come after Raft unless the query names one', () => {
  expect(
    indexes.en
      .find('leader crashes')
      .slice(0, 8)
      .filter((one) => one.isOtherProtocol),
  ).toEqual([]);
  expect(indexes.en.find('zab leader crashes')[0].isOtherProtocol).toBe(true);
});

test('an article result links to its section and shows the paragraph that matches', () => {
  const [found] = indexes['zh-CN'].find('因果一致性');
  expect(found.address).toBe('book.zh.html#linearizable-reads');
  expect(excerptOf(found, '因果一致性')).toContain('因果一致性');
});

test('a folded note of the article is a result of its own, so that its link can unfold it', () => {
  const [found] = indexes.en.find('expire the records of inactive clients');
  expect(found.address).toBe('book.html#client-sessions');
  expect(en.find(({ address }) => address === 'book.html#client-retries')?.paragraphs?.join()).not.toContain(
    'inactive clients',
  );
});

test.each([
  ['en', en],
  ['zh-CN', zh],
])('in %s, a rule’s result says that things go wrong only without the rule', async (language, documents) => {
  const { rules } = await DIALOG_TEXTS.load(language);
  const results = documents.filter(({ kind }) => kind === 'rule');
  expect(results).not.toEqual([]);
  for (const { text } of results) expect(text).toContain(rules.breaks(''));
});

test.each([
  ['what if the leader is not in the new configuration', 'what if the leader isn’t in the new configuration'],
  ['the write has not committed', 'the write hasnt committed'],
  ['a follower will not vote', "a follower won't vote"],
])('“%s” finds the same as its contraction', (whole, contracted) => {
  expect(indexes.en.find(contracted)).toEqual(indexes.en.find(whole));
});

test('the question about a leader that leaves is found in the words of someone who asks it', () => {
  expect(first('en', 'what if the leader is not in the new configuration')).toBe('question:leader-leaves');
});

test.each([
  ['en', 'what happens when the leader dies', 'tour/what-if'],
  ['en', 'what happens if the leader crashes', 'tour/what-if'],
  ['en', 'what happens when the network is partitioned', 'tour/five'],
  ['zh-CN', '领导者挂了以后会发生什么', 'tour/what-if'],
] as const)('in %s, “%s” finds the tour’s part before any run in the sandbox', (language, query, part) => {
  const found = indexes[language].find(query);
  expect(found.find(({ id, kind }) => id === part || kind === 'scenario')?.id).toBe(part);
});
