/** Common words that the search ignores in both queries and documents. */

const STOP_WORDS = new Set(
  'a an the is are was were be been do does did i my me we our you it its in on of to and or for with what why how when which who can could should would will must that this these there if not no from at by as but so then has have had get gets got happen happens raft work works need needs mean means about really just actually ok okay any anything someone something else than them they their whether into through whenever become becomes became give gives cannot each every necessary needed instead wrong'.split(
    ' ',
  ),
);

const COMMON_HAN =
  /有什么用|是?[干做]什么的?|是什么意思|会怎么?样|为什么|是什么|什么|怎么办|怎么|怎样|如何|是否|会不会|能不能|哪些|可以/g;

/** "Isn't" means "is not", with or without its apostrophe. */
const NEGATED_VERB = /\b(?:(is|are|was|were|do|does|did|has|have|had|could|should|would|must|need)|ca|wo)n[’']?t\b/gi;

const HAN = /\p{Script=Han}+/gu;

/**
 * Groups of synonyms in both languages. Each word is treated as the first word in its row, so that "the master died"
 * and "leader 挂了" both find "the leader crashes".
 */
const SYNONYMS: readonly string[] = [
  'server node member machine peer replica instance pod host box 节点 服务器 机器 实例',
  'leader master primary 领导者 领导人 主节点 主库',
  'follower slave secondary standby 跟随者 追随者 从节点 从库',
  'candidate 候选人 候选者',
  'crash die died dies dying dead kill 宕机 崩溃 挂了 挂掉 死机',
  'restart reboot 重启',
  'partition netsplit 分区',
  'election elect reelection 选举 选主',
  'majority quorum 多数派 大多数 过半',
  'reply respond response answer ack acknowledge 回复 响应 应答',
  'persist persistent persistence durable save remember 持久化 记住',
  'fsync fdatasync flush 落盘 刷盘',
  'disk storage drive volume 磁盘 硬盘',
  'remove delete drop 移除 删除',
  'lose lost loss 丢失',
  'miss lack 缺少',
  'link connection 链路',
  'commit 提交',
  'log 日志',
  'term 任期',
  'vote 投票',
  'heartbeat 心跳',
  'snapshot 快照',
  'client 客户端',
  'timeout 超时',
  'stale outdated obsolete 过期 过时 陈旧',
  'refuse reject deny decline 拒绝',
  'apply execute 应用 执行',
  'overwrite clobber 覆盖',
  'disappear vanish 消失',
  'stuck stall deadlock livelock 卡住 卡死',
  'forever endless endlessly indefinitely',
  'same identical',
  'configuration config',
  'higher bigger larger greater',
  'previous earlier prior older',
  'return rejoin reconnect',
  'delay late',
  'twice duplicate 两次 两遍',
  'unavailable downtime outage',
];

/** Strips plural and verb endings, so that "crashes", "crashed", and "crashing" all match. */
const stemOf = (word: string): string =>
  word.length < 4 || /\P{L}/u.test(word)
    ? word
    : word
        .replace(/(?<=..)ie[sd]$/, 'y')
        .replace(/(?<=...)(?:ing|ed|(?<![su])s)$/, '')
        .replace(/(?<=...)e$/, '')
        .replace(/([gmnpt])\1$/, '$1');

const OWN_WORD = new Map(
  SYNONYMS.flatMap((row) => {
    const stems = row.split(' ').map(stemOf);
    return stems.map((stem) => [stem, stems[0]] as const);
  }),
);

const HAN_SYNONYM = new RegExp([...OWN_WORD.keys()].filter((word) => /\p{Script=Han}/u.test(word)).join('|'), 'g');

/** Splits text into words. Chinese has no spaces, so it's split into pairs of characters. */
export function wordsOf(text: string): string[] {
  const plain = text
    .normalize('NFKC')
    .replace(NEGATED_VERB, ' $1 not ')
    .replace(/[’']/g, '')
    .replace(COMMON_HAN, ' ')
    .replace(/\btim(?:e[sd]?|ing) out\b/gi, 'timeout');
  const latin = plain
    .replace(HAN, ' ')
    // Also split camelCase names, so that "commit" and "index" both find `commitIndex`.
    .replace(/\b[a-z]+(?:[A-Z][a-z]+)+\b/g, (name) => `${name} ${name.replace(/[A-Z]/g, ' $&')}`)
    .toLowerCase()
    .split(/[^\p{L}\p{N}]+/u)
    .filter((word) => word !== '' && !STOP_WORDS.has(word));
  const pairs = (plain.replace(HAN_SYNONYM, ' ').match(HAN) ?? []).flatMap((run) =>
    run.length === 1 ? [run] : Array.from({ length: run.length - 1 }, (_, i) => run.slice(i, i + 2)),
  );
  const words = [...latin.map(stemOf), ...(plain.match(HAN_SYNONYM) ?? [])];
  return [...words.map((word) => OWN_WORD.get(word) ?? word), ...pairs];
}

const ALL_SYNONYMS = SYNONYMS.flatMap((row) => row.split(' '));

/** The synonyms that could complete the query's last word. The index stores only one word from each synonym group. */
export function completionsOf(query: string): string[] {
  const typed = /[a-z]{3,}$|\p{Script=Han}{2}$/u.exec(query.toLowerCase())?.[0];
  return typed === undefined || OWN_WORD.has(stemOf(typed))
    ? []
    : ALL_SYNONYMS.filter((word) => word.startsWith(typed));
}

export const namesOtherProtocol = (query: string): boolean =>
  /paxos|\bzab\b|zookeeper|viewstamp|\bvs?r\b|2pc|two.?phase|protocols|两阶段|视图戳/i.test(query);

const OWN_TROUBLE = /\b(?:my|our|bugs?|tests?)\b|我的|我们|测试/i;
const TELLS_EVENTS =
  /\b(?:after|when|keeps?|never|still|sometimes|though|but|gets?|lost|stuck)\b|后|却|了|一直|总是|反复/i;
const ASKS_TO_EXPLAIN =
  /\b(?:how|what|why|which|explain)\b|^(?:can|does|do|is|should|when)\b|什么|怎么|怎样|如何|哪些|原理|区别|吗/i;

/** Whether the query reports something that happened, instead of naming a topic or asking for an explanation. */
export const describesSymptom = (query: string): boolean =>
  OWN_TROUBLE.test(query) || (TELLS_EVENTS.test(query) && !ASKS_TO_EXPLAIN.test(query));

/** Whether the query asks why something is needed, or what happens without it. */
export const doubtsRule = (query: string): boolean =>
  /\b(?:skip|omit|without|necessary|optional|needed|must|ha(?:ve|s) to|goes wrong|what (?:happens )?if\b.*(?:\bnot|n['’]?t|\bnever))\b|必须|需要|必要|省略|跳过|如果不|^不/i.test(
    query,
  );
