/** An example of each kind of line, which errors and editors offer. */
import { closestSpelling } from '../../spelling-suggestions';
import { excerpt, refuse, type UnsayableTopic } from '../scenario-errors';

export interface LineExample {
  readonly en: string;
  readonly zh: string;
}

const examples = (pairs: readonly (readonly [string, string])[]): readonly LineExample[] =>
  pairs.map(([en, zh]) => ({ en, zh }));

export const LINE_EXAMPLES = examples([
  ['S1 times out', 'S1 超时'],
  ['S1 and S2 time out', 'S1 和 S2 同时超时'],
  ['S1 asks S3 for its vote', 'S1 向 S3 拉票'],
  ['S1 sends heartbeats', 'S1 发送心跳'],
  ['write x←3 at S1', '向 S1 写入 x←3'],
  ['read x at S1', '从 S1 读取 x'],
  ['retry at S1', '向 S1 重试'],
  ['elect S1 by S2 S3', 'S1 当选，由 S2 S3 投票'],
  ['copy S1 to S2 S3', 'S1 复制给 S2 S3'],
  ['crash S1', 'S1 宕机'],
  ['restart S1', 'S1 重启'],
  ['wipe S1', '清空 S1 的磁盘'],
  ['pause S1', 'S1 暂停'],
  ['resume S1', 'S1 恢复'],
  ['cut S1 | S2 S3', '分区 S1 | S2 S3'],
  ['cut S1 to S2', '切断 S1 到 S2'],
  ['cut between S1 and S3', '切断 S1 和 S3 之间'],
  ['repair S1 to S2', '修复 S1 到 S2'],
  ['isolate S1', 'S1 断网'],
  ['rejoin S1', 'S1 重新联网'],
  ['hold S1 to S2', '扣住 S1 到 S2 的消息'],
  ['release S1 to S2', '放行 S1 到 S2 的消息'],
  ['drop S1 to S2', '丢弃 S1 到 S2 的消息'],
  ['duplicate S1 to S2', '重复 S1 到 S2 的消息'],
  ['deliver S1 to S2', '送达 S1 到 S2 的消息'],
  ['loss 20%', '丢包率 20%'],
  ['duplication 20%', '重复率 20%'],
  ['crash client', '客户端宕机'],
  ['restart client', '客户端重启'],
  ['heal', '网络恢复'],
  ['go on', '继续'],
  ['wait 300 ms', '等待 300 毫秒'],
  ['wait until 400 ms', '等到 400 毫秒'],
  ['wait until somebody leads', '等到有人当选'],
  ['wait until S1 times out', '等到 S1 超时'],
  ['delay 10 ms', '延迟 10 毫秒'],
  ['delay S1 to S2 90 ms', '延迟 S1 到 S2 90 毫秒'],
  ['timeout S1 150 ms', '超时时间 S1 150 毫秒'],
  ['heartbeat 50 ms', '心跳间隔 50 毫秒'],
  ['slow disk S1 400 ms', '磁盘耗时 S1 400 毫秒'],
  ['clock S1 150%', '时钟 S1 150%'],
  ['clock S1 50 ms ahead', '时钟 S1 快 50 毫秒'],
  ['priority S1 3', '优先级 S1 3'],
  ['transfer leadership to S1', '把领导权交给 S1'],
  ['snapshot S1', 'S1 生成快照'],
  ['add S4', '加入 S4'],
  ['remove S1', '移除 S1'],
  ['S1 grants the vote', 'S1 同意投票'],
  ['S1 refuses the vote', 'S1 拒绝投票'],
  ['S1 takes the entries', 'S1 收下条目'],
  ['S1 refuses the entries', 'S1 拒收条目'],
  ['S1 keeps up to entry 2', 'S1 保留到条目 2'],
  ['S1 commits up to entry 2', 'S1 提交到条目 2'],
  ['S1 snapshots up to entry 2', 'S1 快照到条目 2'],
  ['S1 does not save its vote', 'S1 不保存选票'],
  ['focus S1 S2 client', '聚焦 S1 S2 客户端'],
  ['focus all', '聚焦全部'],
  ['show timers terms', '显示 定时器 任期'],
  ['hide logs', '隐藏 日志'],
  ['as ring', '排成环'],
  ['as rows', '排成行'],
  ['as roles', '排成状态图'],
  ['servers 5', '5 个节点'],
  ['first entry 11', '起始索引 11'],
  ['with no-op', '启用 no-op'],
  ['without election-restriction', '关闭 election-restriction'],
  ['button "Crash the leader": crash leader', '按钮 "让领导者宕机"：领导者宕机'],
  ['figure ring, loop, without timers', '插图 环，循环，不含 定时器'],
]);

/** The lines that make a lesson of a scenario. */
export const LESSON_EXAMPLES = examples([
  ['scene', '场景'],
  ['language de', '语言 de'],
  ['label leader "Boss"', '标签 leader "主节点"'],
  ['word tea', '读者的词 茶'],
  ['name first-vote', '名称 first-vote'],
  ['note Ask the hall.', '备注 先问问大家。'],
  ['about S1, entry 2, client', '关于 S1，条目 2，客户端'],
  ['invite crash', '请读者 宕机'],
  ['next "Send"', '下一步 "发送"'],
  ['predict Who wins?', '预测 谁会当选？'],
  ['chapter partition', '章节 partition'],
  ['skip', '跳过'],
  ['key step', '关键步骤'],
  ['turn S1: Do you vote for S2?', '轮到 S1：你投给 S2 吗？'],
  ['if Yes: S2 wins without your entry.', '如果 投：S2 缺着你的条目当选了。'],
  ['scene after a miss', '场景 答错之后'],
  ['goal election-safety', '目标 选举安全性'],
  ['allow restart', '允许 重启'],
  ['hint Who may vote twice?', '提示 谁能投两次票？'],
  ['paper §5.3', '论文 §5.3'],
  ['takes 5 minutes', '用时 5 分钟'],
  ['opening Three servers have a leader.', '开场 三个节点已经有了领导者。'],
  ['rule A majority commits.', '结论 多数派存下才能提交。'],
  ['exercise Why is a majority enough?', '习题 为什么多数派就够了？'],
  ['marking Any two majorities overlap.', '评分 任意两个多数派必有交集。'],
]);

/** What may follow a comma, in a row of the table and in a line. */
export const CLAUSE_EXAMPLES = {
  row: examples([
    ['leader', '领导者'],
    ['candidate', '候选人'],
    ['down', '宕机'],
    ['term ', '任期 '],
    ['voted for S1', '投给 S1'],
  ]),
  line: examples([
    ['only to S1', '只发给 S1'],
    ['only to nobody', '谁也收不到'],
    ['until S1 answers', '直到 S1 回复'],
    ['until S1 hears', '直到 S1 收到'],
    ['until S1 leads', '直到 S1 当选'],
    ['until entry 1 commits', '直到条目 1 提交'],
    ['until the client hears', '直到客户端收到'],
    ['until sent', '直到发出'],
    ['from client 2', '来自客户端 2'],
    ['replies lost', '回复丢失'],
    ['answer lost', '给客户端的回复丢失'],
  ]),
};

/** Words that people write instead of a keyword, with the line to suggest. The first match is offered. */
const SYNONYMS: readonly (readonly [words: RegExp, en: string, zh: string])[] = [
  [
    /\b(?:erase|reformat)s?\b|\b(?:disk|data)\b.*\b(?:lost|fails|dies)|\b(?:lose|delete)s?\b.*\b(?:disk|data)\b|格式化|删库/i,
    'wipe S1',
    '清空 S1 的磁盘',
  ],
  [
    /\b(?:disk|fsync)\b.*\b(?:slow|hang|stall|take|\d+ ?m?s\b)|\bslow\b.*\b(?:disk|fsync)|盘.*[慢卡]/i,
    'slow disk S1 400 ms',
    '磁盘耗时 S1 400 毫秒',
  ],
  [
    /\b(?:slow|lag)\w* (?:network|link)|\b(?:network|link)\b.*\bslow|\blatency .*s$|网络.*慢/i,
    'delay 10 ms',
    '延迟 10 毫秒',
  ],
  [/\b(?:packet|message) loss\b|\b(?:lossy|flaky)\b|丢包/i, 'loss 20%', '丢包率 20%'],
  [/\bsteps? down\b|\bhands? over\b|\bmove.leader|退位|让位|切主/i, 'transfer leadership to S2', '把领导权交给 S2'],
  [/\b(?:skew|drift)s?\b|漂移/i, 'clock S1 150%', '时钟 S1 150%'],
  [/\bheartbeats? (?:every|interval)\b|\bheartbeats?\b.*\d ?m?s\b/i, 'heartbeat 50 ms', '心跳间隔 50 毫秒'],
  [/\btruncates?\b|截断/i, 'S1 keeps up to entry 2', 'S1 保留到条目 2'],
  [/\b(?:restores?|repairs?|fix(?:es)?)\b.*\b(?:network|partition)\b/i, 'heal', '网络恢复'],
  [/\bclient\b.*\b(?:sends?|writes?)\b|\bsends?\b.*[=←]/i, 'write x←3 at S1', '向 S1 写入 x←3'],
  [/\bsends?\b.*(?:entr(?:y|ies)|\blog)\b/i, 'copy S1 to S2 S3', 'S1 复制给 S2 S3'],
  [/\b(?:sends?|requests?)\b.*votes?\b/i, 'S1 times out', 'S1 超时'],
  [/\breorders?\b|乱序/i, 'hold S1 to S2', '扣住 S1 到 S2 的消息'],
  [/\barrives? twice\b/i, 'duplicate S1 to S2', '重复 S1 到 S2 的消息'],
  [/\b(?:reconnect|rejoin|unpartition|connect)s?\b|重连|连通/i, 'heal', '网络恢复'],
  [
    /\b(?:becomes?|is|wins?)\b.*\b(?:leader|elect)|\b(?:wins|leads|promote)\b|成为(?:领导|主| ?leader)|胜出|选为/i,
    'elect S1',
    'S1 当选',
  ],
  [
    /\b(?:becomes?|starts?)\b.*\b(?:candidate|election)|\bcampaigns?\b|发起选举|成为候选|竞选/i,
    'S1 times out',
    'S1 超时',
  ],
  [
    /\b(?:kill|stop|die|fail|shutdown|crashe|(?:is|goes|shuts?) down)s?\b|挂|死|故障|停机|关机|下线|杀/i,
    'crash S1',
    'S1 宕机',
  ],
  [/\b(?:start|reboot|recover|revive|(?:is|comes) (?:back|up))s?\b|启动|上线|复活/i, 'restart S1', 'S1 重启'],
  [
    /\b(?:isolate|disconnect|unplug)(?:s|e?d)?\b|\b[A-Z]\d? (?:is|gets) (?:partitioned|cut off|unreachable)\b|断网|失联|掉线|断开/i,
    'cut S1',
    '隔离 S1',
  ],
  [/\b(?:partition(?:s|ed)?|splits?)\b|脑裂/i, 'cut S1 | S2 S3', '分区 S1 | S2 S3'],
  [/\b(?:freeze|suspend|hang)s?\b|卡住/i, 'pause S1', 'S1 暂停'],
  [/\b(?:sleep|tick|advance)\b/i, 'wait 300 ms', '等待 300 毫秒'],
  [/\b(?:put|set|propose|append|submit)s?\b|设置|追加/i, 'write x←3 at S1', '向 S1 写入 x←3'],
  [/\bget\b|查询/i, 'read x at S1', '从 S1 读取 x'],
  [/\b(?:replicate|sync)s?\b|同步/i, 'copy S1 to S2 S3', 'S1 复制给 S2 S3'],
  [/\bjoins?\b|添加|新增/i, 'add S4', '加入 S4'],
  [/\b(?:leave|delete)s?\b|删除|退出/i, 'remove S1', '移除 S1'],
];

/** Whether the text begins with a verb, so that a line such as `partition 1 2 | 3 4 5` is not taken for a row. */
export const beginsWithVerb = (text: string): boolean =>
  SYNONYMS.some(([words]) => words.test(/^[a-z]{1,20}(?= )/.exec(text)?.[0] ?? ''));

const verbOf = (line: string) => /\b[a-z]+\b/.exec(line)?.[0] ?? '';

const UNSAYABLE: Readonly<Record<UnsayableTopic, RegExp>> = {
  backup: /\b(?:backups?|roll(?:s|ed)? ?back)\b|备份|回滚/i,
  corruption: /\b(?:corrupt\w*|byzantine|lies?|forges?|tampers?|bit ?(?:flip|rot))\b|损坏|篡改|伪造|拜占庭|说谎/i,
  fullDisk: /\bdisk\b.*\bfull\b|\b(?:full|fills?)\b.*\bdisk\b|盘.*满/i,
  learner: /\b(?:learner|non-?voter|witness|observer)s?\b|学习者|观察者|见证者/i,
  groups: /\b(?:raft groups?|groups? \d|shards?|multi-?raft)\b|^groups?\b|分片/i,
  load: /^(?!.*(?:heartbeat|time ?out)).*\b(?:per second|every \d+ ?m?s)\b|每秒/i,
};

const ALL_EXAMPLES = [...LINE_EXAMPLES, ...LESSON_EXAMPLES];
const wordsOf = (line: string): readonly string[] => line.match(/(?<![^\s])[a-z]{3,}(?![^\s,.])/g) ?? [];
const KNOWN_WORDS = new Set([...ALL_EXAMPLES, ...CLAUSE_EXAMPLES.line].flatMap(({ en }) => wordsOf(en)));

/** Nouns that many lines share, and that say nothing of what is meant. */
const CHINESE_NOUNS = /节点|领导者?|条目|任期|毫秒|客户端|日志|磁盘|消息|网络/g;

/** Words of any sentence, which are neither a verb nor a misspelt one. */
const FILLERS = new Set('is are has have had was were gets the its his her and for from not all now then'.split(' '));

/**
 * The example whose verb is one of the line's first two words, or its first word that means something. A verb with an
 * object, as in "sends heartbeats", fits only with that object. A misspelt verb fits only if the other words are known.
 */
function exampleWithVerbOf(text: string): LineExample | undefined {
  const meant = wordsOf(text.toLowerCase()).filter((word) => !FILLERS.has(word));
  const words = [...text.toLowerCase().split(/\s/, 2), ...meant.slice(0, 1)].filter((word) => !FILLERS.has(word));
  const fits = ({ en }: LineExample) => {
    const object = /^S\d (?:sends|takes|keeps|does) /.test(en) ? wordsOf(en).at(-1) : undefined;
    return object === undefined || closestSpelling(object, meant) !== null;
  };
  // The lines of a lesson are not about a server.
  const fitting = (/^[A-Z]\d /.test(text) ? LINE_EXAMPLES : ALL_EXAMPLES).filter(fits);
  const verbs = fitting.map(({ en }) => verbOf(en));
  const isMisspelt = (word: string) =>
    word.length > 2 &&
    word.length < 20 &&
    !KNOWN_WORDS.has(word) &&
    wordsOf(text).every((other) => other === word || KNOWN_WORDS.has(other));
  const near = words.map((word) =>
    verbs.includes(word) ? word : isMisspelt(word) ? closestSpelling(word, verbs) : null,
  );
  return fitting[verbs.indexOf(near.find((found) => found !== null) ?? '')];
}

/** An example whose verb the line has, or has misspelt. Null if none is near. */
function nearestExample(text: string): string | null {
  const all = ALL_EXAMPLES;
  const verbs = all.map(({ en }) => verbOf(en));
  const words = text.toLowerCase().split(/\s/, 2);
  // `slow` alone does not say what is slow.
  const synonym =
    verbs.includes(words[0]) && words[0] !== 'slow' ? undefined : SYNONYMS.find(([pattern]) => pattern.test(text));
  if (synonym) {
    const example = synonym[/\p{sc=Han}/u.test(text) ? 2 : 1];
    const server = /\b[A-Z]\d?\b|[甲乙丙丁戊]/.exec(text)?.[0];
    return server === undefined || example.includes('S2') ? example : example.replace(/S\d/, server);
  }
  const english = exampleWithVerbOf(text)?.en;
  const pairs = [
    ...text
      .slice(0, 40)
      .replace(CHINESE_NOUNS, ' ')
      .matchAll(/(?=(\p{sc=Han}{2}))/gu),
  ].map(([, pair]) => pair);
  const shared = ({ zh }: LineExample) => pairs.filter((pair) => zh.includes(pair)).length;
  const [chinese] = all
    .filter((one) => shared(one) > 0 && 3 * shared(one) >= pairs.length)
    .sort((a, b) => shared(b) - shared(a));
  return chinese?.zh ?? english ?? null;
}

/** Refuses an unknown line, and says that no line can say it, or suggests a near example in the line's language. */
export function refuseLine(text: string): never {
  const start = text.slice(0, 100);
  const isSentence =
    /[.!?。]$/.test(text) || start.split(' ').length > 7 || /(?:\p{sc=Han}\P{sc=Han}*){13}/u.test(start);
  const topic = (Object.keys(UNSAYABLE) as UnsayableTopic[]).find((one) => UNSAYABLE[one].test(start));
  if (topic !== undefined && !isSentence) refuse({ type: 'unsayable', text: excerpt(text), topic });
  return refuse({ type: 'unknownLine', text: excerpt(text), hint: nearestExample(start), isSentence });
}
