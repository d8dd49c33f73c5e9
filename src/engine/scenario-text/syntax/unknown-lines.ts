/**
 * Explains a line that can't be read. A suggestion has to account for the whole line, so it keeps the author's servers,
 * values, and meaning.
 */
import { editDistance } from '../../spelling-suggestions';
import { excerpt, type MessageFate, refuse, type ScenarioProblem, type UnsayableTopic } from '../scenario-errors';
import { CLAUSE_EXAMPLES, LESSON_EXAMPLES, LINE_EXAMPLES } from './line-examples';
import { spellingOf } from './line-spelling';
import { LIKE_A_NAME } from './server-names';

const SERVER = String.raw`(?:(?:server|node|follower|candidate|leader|节点) \d|[a-z]+\d|\b[a-z]\b|(?:the )?leader|领导者|[甲乙丙丁戊])`;
const SERVERS = `${SERVER}(?:(?:,? and |, ?| ?和 ?| )${SERVER})*`;
const WRITE = String.raw`\w+ ?(?:=|←|<-) ?\w+`;
const SLOTS: Readonly<Record<string, string>> = {
  ONE: SERVER,
  MANY: SERVERS,
  // “set term=3” is about a server's state, so it's not a client's write.
  WRITE: String.raw`(?!\w*(?:term|index|timeout|heartbeat|leader|vote|role|delay|latency|priority|servers))${WRITE}`,
  TIME: String.raw`\d[\d.]* ?m?s`,
};
const SET_TIMEOUT = '(?:set )?(?:the |--)?(?:election[ _-]?)?time[ -]?out(?: ?[:=] ?| to | )';
const TO = '(?: to | ?-+> ?| ?→ ?| )';
const PUT = '(?:write|put|set|propose|submit|append|request|client)';
const CLIENT = '(?:(?:the |a )?client )?';

/**
 * Patterns for common wrong phrasings, and the line to suggest for each. `suggestions.test.ts` runs them all. The
 * patterns for `isolate` take only one server, because “S1 and S2 are disconnected” could mean from each other or from
 * the rest.
 */
export const REWORDINGS = Object.entries({
  '(?:stop|fail|shut ?down|take down) MANY': 'crash $1',
  'MANY (?:stops?|fails?|failed|crashed|died|(?:is|are|shuts?) down)': 'crash $1',
  '(?:a )?power (?:outage|cut|failure|loss)|all(?: servers)? lose power': 'crash all',
  '(?:no|skip|disable|turn off) fsync|fsync (?:is )?off': 'without fsync-before-reply',
  '(?:start|recover|revive|bring back) MANY': 'restart $1',
  'MANY (?:restarted|recovered|(?:is|are) (?:back|up|back up))': 'restart $1',
  '(?:reboot MANY|MANY reboots?)': 'crash and restart $1$2',
  '(?:erase|reformat) MANY': 'wipe $1',
  'MANY loses? (?:all )?(?:its |their )?data': 'wipe $1',
  '(?:(?:freeze|suspend) MANY|MANY hangs?)': 'pause $1$2',
  '(?:unpause|unfreeze) MANY': 'resume $1',
  '(?:disconnect|unplug|partition) ONE': 'isolate $1',
  'ONE (?:disconnects|(?:is|gets) (?:disconnected|unreachable|partitioned|cut off))': 'isolate $1',
  '(?:(?:reconnect|heal|repair) ONE|ONE reconnects)': 'rejoin $1$2',
  '(?:disconnect|partition) ONE from MANY': 'cut between $1 and $2',
  'ONE (?:is|gets) (?:disconnected|partitioned|cut off) from MANY': 'cut between $1 and $2',
  '(?:split|partition) MANY ?[|/] ?MANY': 'cut $1 | $2',
  'ONE (?:(?:becomes|is|is elected) (?:the )?(?:new )?leader|is elected|leads|wins(?: the election)?)': 'elect $1',
  'ONE (?:becomes (?:the )?leader (?:in|of|for)|wins) term (\\d+)': 'elect $1 in term $2',
  'ONE (?:becomes (?:a )?candidate|campaigns|timed out)': '$1 times out',
  '(?:(?:trigger|force|fire|expire) (?:an? |the )?)?(?:election )?(?:time[ -]?out|timer) (?:(?:on|at|of|for) )?ONE':
    '$1 times out',
  'ONE (?:time[ -]?out|times out (?:after|in)) TIME': 'timeout $1 $2',
  [`${SET_TIMEOUT}(\\d+ ?(?:[-–]|to) ?)TIME`]: 'timeout $1$2',
  // Systems such as etcd take one value, and pick each timeout between it and twice as much.
  [`${SET_TIMEOUT}(\\d+(?:\\.\\d+)?) ?(m?s)`]: 'timeout $1 to 2×$1 $2',
  [`${SET_TIMEOUT}(\\d{2,})`]: 'timeout $1 to 2×$1 ms',
  '(?:选举)?超时(?:时间)? ?[:=为是]? ?(\\d{2,}) ?(?:ms|毫秒)?': '超时时间 $1 到 2×$1 毫秒',
  'time[ -]?out MANY': '$1 time out',
  '(?:send )?heartbeats? (?:from )?ONE': '$1 sends heartbeats',
  'ONE (?:requests a vote from|sends (?:a )?requestvote to) ONE': '$1 asks $2 for its vote',
  'ONE sends (?:a )?heartbeats? to MANY': '$1 sends heartbeats, only to $2',
  'ONE (?:sends (?:its log|entries|appendentries)|(?:replicates|copies)(?: its log)?) to MANY': 'copy $1 to $2',
  'ONE (?:sends|replicates|copies) entry (\\d+) to MANY': 'copy $1 to $3 up to entry $2',
  [`(?:replicate|copy|sync) ONE${TO}MANY`]: 'copy $1 to $2',
  [`heartbeats? ONE${TO}MANY`]: '$1 sends heartbeats, only to $2',
  'ONE heartbeats?': '$1 sends heartbeats',
  [`(?:votes? MANY(?: for |${TO})ONE|MANY (?:votes?|grants? (?:its |a )?vote) (?:for |to )?ONE)`]:
    '$2$4 times out, only to $1$3',
  [`request[ _]?votes? ONE${TO}MANY`]: '$1 times out, only to $2',
  '(?:(?:(?:start )?election|campaign|candidate|vote(?: for)?|request[ _]?votes?):? ONE|ONE requests votes)':
    '$1$2 times out',
  'leader(?: ?[:=] ?| )ONE': 'elect $1',
  '(?:transfer(?: leadership)?(?: from)? ONE(?: to)?|ONE transfers leadership to) ONE': 'transfer leadership to $3',
  [`${CLIENT}${PUT}s? (?:(?:to|at|on) )?ONE[:,]? WRITE`]: 'write $2 at $1',
  [`ONE:? ${PUT}s? WRITE`]: 'write $2 at $1',
  'write (?:(?:to|at|on) )?([a-z]+\\d)[:,]? (\\w+|"[^"]*"|\\w+\\+\\+)': 'write $2 at $1',
  '(?:write|put|set) ([a-z]) (\\d+)( at \\w+)?': 'write $1=$2$3',
  '(?:(?:read|get) (?:(?:from|at) )?([a-z]+\\d):?|ONE reads?) (\\w+)': 'read $3 at $1$2',
  'retry .+ (?:at|to|on) ONE': 'retry at $1',
  '(.+?)(?<!until),? (?:only sent|sent(?: only)?) to MANY(?: only)?': '$1, sent only to $2',
  '(.+?),? (?:unsent|(?:not|never) sent(?: yet)?|not yet sent|sent to (?:nobody|no one))': '$1, not sent',
  '(.+), (?:only|to) MANY': '$1, only to $2',
  '(.+ until .+) (?:replies|responds)': '$1 answers',
  'wait (?:for|until) (?:an? |the )?(?:new )?(?:leader|election)': 'wait until somebody leads',
  '(?:ONE: (crash|restart)|(crash|restart): ONE)': '$2$3 $1$4',
  '(?:down MANY|MANY down)': 'crash $1$2',
  'heal all': 'heal',
  '(?:partition|split) [[{(]MANY[\\]})][ ,|]*[[{(]MANY[\\]})]': 'cut $1 | $2',
  '(?:arrow (?:from )?|point (?:to|at) the arrow from )ONE(?: to | ?-+> ?| ?→ ?| )ONE[ :,]*("[^"]*")?':
    'point at $1 to $2 $3',
  '(?:highlight|label|annotate|emphasize|point(?: to)?|mark) (ONE(?: entry \\d+| to ONE)?|(?:the )?client)[ :,]*("[^"]*")?':
    'point at $1 $4',
  '(?:highlight|label|annotate) ONE[ :,]+([^"]+)': 'point at $1 "$2"',
  'ONE says:? ("[^"]*")': 'point at $1 $2',
  '(?:高亮|突出|标注|标记|标签) ?(ONE(?: ?的? ?条目 ?\\d+| ?到 ?ONE)?|客户端)[ :,]*("[^"]*")?': '指向 $1 $4',
  '箭头 ?ONE ?(?:到|-+>|→) ?ONE[ :,]*("[^"]*")?': '指向 $1 到 $2 $3',
  'ONE ?说:? ?("[^"]*")': '指向 $1 $2',
  'title:? (.+)': '# $1',
  '(?:caption|say|step \\d+):? (.+)': '> $1',
  '(?:%%|--) (.+)': '// $1',
  '(?:enable|use) (pre-?vote|no-?op|check-?quorum)': 'with $1',
  [`${CLIENT}(?:send|write|put|set|propose|submit)s? WRITE (?:to|at|on) ONE`]: 'write $1 at $2',
  [`${CLIENT}(?:send|write|put|set|propose|submit)s? WRITE`]: 'write $1',
  [`${CLIENT}(?:get|read)s? (\\w+) (?:from|at|on) ONE`]: 'read $1 at $2',
  [`${CLIENT}(?:get|reads) ([a-z])`]: 'read $1',
  'MANY joins?(?: the cluster)?': 'add $1',
  'MANY leaves? the cluster': 'remove $1',
  'ONE has priority (\\d+)': 'priority $1 $2',
  '(?:(?:sleep|advance) TIME|TIME (?:pass(?:es)?|later))': 'wait $1$2',
  'heartbeats? (?:every|interval) TIME': 'heartbeat $1',
  'latency TIME': 'delay $1',
  '(delay|wait|heartbeat) (\\d{2,})': '$1 $2 ms',
  'MANY ?(?:挂掉?|死机|故障|停机|关机|下线)了?': '$1 宕机',
  '(?:全部|所有节点|整个集群)?[断停掉]电了?': '全部宕机',
  '(?:不用?|没有|禁用|跳过) ?fsync': '关闭 fsync-before-reply',
  'MANY ?(?:启动|上线|复活)了?': '$1 重启',
  'ONE ?(?:失联|掉线|断开)了?': '$1 断网',
  'ONE ?(?:重连|重新加入)了?': '$1 重新联网',
  'MANY ?卡住了?': '$1 暂停',
  'ONE ?(?:(?:成为|当选为?|被选为) ?(?:领导者|领导人|leader)|胜出)': '$1 当选',
  'ONE ?成为候选[人者]': '$1 超时',
  '(?:触发)?(?:选举)?超时 ?MANY': '$1 超时',
  'ONE ?同步(?:日志)?给 ?MANY': '$1 复制给 $2',
  'MANY ?加入(?:集群)?': '加入 $1',
  'MANY ?(?:退出|离开)集群': '移除 $1',
  '等待?,? ?直到 ?(.+(?:当选|超时|回复|收到|提交))': '等到 $1',
  '(?:写入 ?ONE ?|ONE ?写入 ?)WRITE': '向 $1$2 写入 $3',
  '(?:投票 ?MANY ONE|MANY ?投票?给 ?ONE)': '$2$4 超时，只发给 $1$3',
  '(.+?),? ?(?:暂不|先不|不|未|尚未|还没)发[送出]': '$1，暂不发送',
  '设置 ?WRITE': '写入 $1',
}).map(
  ([words, line]) =>
    [new RegExp(`^(?:${words.replace(/[A-Z]{3,}/g, (slot) => `(${SLOTS[slot]})`)})$`, 'i'), line] as const,
);

/** Whether a line starts with a verb, which distinguishes `partition 1 2 | 3 4 5` from a table row. */
export const beginsWithVerb = (text: string): boolean =>
  /^(?:partition|split|isolate|(?:dis|re)?connect|rejoin|unplug|kill|stop|fail|shutdown|start|reboot|recover|revive|freeze|suspend|erase|promote|truncate|sleep|tick|advance|put|set|get|propose|append|submit|replicate|sync|join|leave|delete|sites|(?:选举)?超时(?:时间)?)s? /.test(
    text,
  );

/** A line with its servers and values replaced by placeholders. */
const shapeOf = (line: string) =>
  line
    .replace(new RegExp(WRITE, 'g'), '=')
    .replace(new RegExp(SERVERS, 'gi'), '@')
    .replace(/\d[\d.]* ?/g, '#')
    .toLowerCase();

const CORRECT_LINES = [
  ...[...LINE_EXAMPLES, ...CLAUSE_EXAMPLES.line].map(({ en }) => en),
  'elect S1',
  'write x←3',
  'S1 crashes',
  'S1 restarts',
];

/** The line with one misspelled keyword corrected, if that's all that is wrong with it. */
function withoutTypo(text: string): string | undefined {
  const keywords = [...new Set(CORRECT_LINES.join(' ').match(/[a-z]{3,}/g))];
  const shapes = CORRECT_LINES.map(shapeOf);
  return [...text.matchAll(/\b[a-z]{3,}\b/gi)]
    .flatMap(({ 0: word, index }) =>
      keywords
        .filter((keyword) => isTypo(word.toLowerCase(), keyword))
        .map((keyword) => text.slice(0, index) + keyword + text.slice(index + word.length)),
    )
    .find((line) =>
      shapeOf(line)
        .split(', ')
        .every((part) => shapes.includes(part)),
    );
}

/**
 * Whether `word` is a typo for `keyword`. In a short word, changing one letter often makes a different word, like
 * “eject” and “elect,” so that doesn't count.
 */
function isTypo(word: string, keyword: string): boolean {
  if (word[0] !== keyword[0] || editDistance(word, keyword) !== 1) return false;
  return word.length > 5 || word.length !== keyword.length || [...word].every((letter) => keyword.includes(letter));
}

/** The `servers` line that one like `3 nodes: A, B, C` is meant to be. */
function serversLineFor(text: string): string | undefined {
  const list =
    /^(?:\d ?[个台]?)?(?:(?:servers|nodes|replicas|peers|cluster)[ :=]|节点|服务器)(?: ?\d\b)?[ :=]*(.+)$/i.exec(
      text,
    )?.[1];
  const names = list?.split(/,? and |[ ,、和]+/) ?? [];
  if (names.length < 3 || !names.every((name) => LIKE_A_NAME.test(name))) return undefined;
  const line = spellingOf(/节点|服务器/.test(text) ? 'zh' : 'en').names(names);
  return line === text ? undefined : line;
}

const FATES: Readonly<Record<MessageFate, RegExp>> = {
  duplicated: /\b(?:duplicat\w*|twice|repeated)\b|重复|两次/i,
  delayed: /\b(?:delayed|late|later|held|slow|reordered|out of order)\b|延迟|迟到|晚到|乱序|扣住/i,
  lost: /\b(?:lost|dropped)\b|丢/i,
};

/** What a phrase wants the network to do to a message. That isn't an outcome, because a scenario decides it. */
export const fateIn = (text: string): MessageFate | undefined =>
  (Object.keys(FATES) as MessageFate[]).find((one) => FATES[one].test(text));

export const isAboutReplies = (text: string): boolean =>
  /\b(?:repl(?:y|ies)|responses?|acks?|acknowledge?ments?|votes?)\b(?! request)|回复|响应|确认|选票/i.test(text);

/** The line that does to a message what a sentence like “S2's reply to S1 is delayed” says. */
function formsForFate(text: string, [from, to]: readonly string[]): string[] {
  const isMessage = isAboutReplies(text) || /\b(?:message|request|heartbeat)s?\b|消息|请求|心跳/i.test(text);
  const fate = isMessage && fateIn(text);
  if (!fate) return [];
  const change = ({ duplicated: 'duplicate', delayed: 'hold', lost: 'drop' } as const)[fate];
  return [spellingOf(/\p{sc=Han}/u.test(text) ? 'zh' : 'en').link(change, from, to)];
}

export function suggestionFor(text: string): string | null {
  if (text.length >= LONGEST) return null;
  const [pattern, line] = REWORDINGS.find(([words]) => words.test(text)) ?? [];
  if (!pattern || !line) return serversLineFor(text) ?? withoutTypo(text) ?? null;
  // In “cut between”, the word “and” separates the two sides, so it can't also join the servers on one side.
  const listed = line.startsWith('cut between') ? text.replace(/,? and |, ?| ?和 ?/gi, ' ') : text;
  return listed
    .replace(pattern, line)
    .replace(/2×([\d.]+)/, (_, value) => `${2 * value}`)
    .trimEnd();
}

/** Examples of the lines that start with the same keyword, about these servers. */
function formsLike(text: string, servers: readonly string[]): string[] {
  const keywordOf = (line: string) =>
    /^(?:slow disk|[a-z]{2,}\b|\p{sc=Han}{2,})/iu
      .exec(line.replace(/^S1 times out$|^time out/i, 'timeout'))?.[0]
      .toLowerCase();
  const keyword = keywordOf(
    text
      .replace(/^(?:split|partition|disconnect)\b|^.+ (?:partitioned|disconnected|cut off|isolated from)/i, 'cut')
      .replace(/^.+(?:断开|失联).*/, '切断')
      .replace(/^slow (?:network|link)/i, 'delay'),
  );
  return [...LINE_EXAMPLES, ...LESSON_EXAMPLES]
    .flatMap(({ en, zh }) => [en, zh])
    .filter((line) => keyword !== undefined && keywordOf(line) === keyword)
    .slice(0, 3)
    .map((line) => {
      let next = 0;
      return line.replace(/S[1-3]/g, () => servers[next++]);
    });
}

const OUTCOME_VERBS =
  'vote|grant|den(?:y|ie)|refuse|reject|accept|ack|acknowledge|confirm|ignore|repl(?:y|ie)|respond|answer|receive|hear|learn|notice|see|discover|commit|appl(?:y|ie)|append|store|persist|delete|discard|truncate|overwrite|update|increment|decrement|advance|reset|become|convert|revert|win|redirect';
const OUTCOME_PHRASES = String.raw`steps? down|catch(?:es)? up|rolls? back|(?:gets?|has|loses?|removes?|drops?|replaces?)\b.* (?:votes?|majority|election|leadership|entry|entries)|sends? (?:an? |its )?(?:ack|reply|response|vote)|(?:is|are|gets?) (?:not |now )?(?:committed|applied|overwritten|rejected|deleted|elected)`;
const CHINESE_OUTCOMES =
  '投.{0,2}票|拒绝|同意|接受|确认|忽略|回复|收到|获得|赢得|发现|提交(?!索引)|应用|追加|删除|移除条目|回滚|截断|覆盖|更新|成为|变[为成]|退位|下台|追上';

/** Matches a line that states an outcome. It's strict enough to distinguish `S2 commits 3` from a table row. */
const SERVER_OUTCOME = new RegExp(`^${SERVERS}(?: (?:${OUTCOME_VERBS})s\\b| ?(?:${CHINESE_OUTCOMES}))`, 'i');
const ANY_OUTCOME = new RegExp(
  `^(?:\\S+ ){1,6}(?:(?:${OUTCOME_VERBS})(?:s|t?e?d)?|${OUTCOME_PHRASES})\\b|.(?:${CHINESE_OUTCOMES}|投给)`,
  'i',
);

export const narratesOutcome = (text: string): boolean => SERVER_OUTCOME.test(text.slice(0, LONGEST));

const ACTION = String.raw`(?:\b(?:(?:crash|restart|pause|resume|recover|heal|send|write|elect|become|start)(?:e?s)?|times? out|comes? back)\b|宕机|崩溃|重启|超时|当选|恢复|写入|发送)`;
const SEVERAL_ACTIONS = new RegExp(`${ACTION}.*(?: and | then |[并后]|[,;]).*${ACTION}`, 'i');

export const hasSeveralActions = (text: string): boolean =>
  SEVERAL_ACTIONS.test(text.slice(0, LONGEST).split(/until|直到/)[0]);

const UNSAYABLE: Readonly<Record<UnsayableTopic, RegExp>> = {
  backup: /\bbackups?\b|^roll ?back\b|备份|^回滚/i,
  corruption: /\b(?:corrupt\w*|byzantine|lies?|forges?|tampers?|bit ?(?:flip|rot))\b|损坏|篡改|伪造|拜占庭|说谎/i,
  fullDisk: /\bdisk\b.*\bfull\b|\b(?:full|fills?)\b.*\bdisk\b|盘.*满/i,
  learner: /\b(?:learner|non[- ]?vot(?:er|ing)|witness|observer)s?\b|[非无不]投票|学习者|观察者|见证者/i,
  groups: /\b(?:raft groups?|groups? \d|shards?|multi-?raft)\b|^groups?\b|分片/i,
  load: /^(?!.*(?:heartbeat|time ?out)).*\b(?:per second|every \d+ ?m?s)\b|每秒/i,
};

export const unsayableTopicOf = (text: string): UnsayableTopic | undefined =>
  (Object.keys(UNSAYABLE) as UnsayableTopic[]).find((one) => UNSAYABLE[one].test(text.slice(0, LONGEST)));

/**
 * How many characters of a line to examine for suggestions. A longer line is prose, and would make the patterns slow.
 */
const LONGEST = 100;

/** @param otherwise what to report instead if there's no better line to suggest */
export function refuseLine(typed: string, otherwise?: ScenarioProblem): never {
  const start = typed.slice(0, LONGEST).replace(/[.。]$/, '');
  const hint = suggestionFor(start);
  if (otherwise && (hint === null || hint === start)) refuse(otherwise);
  const text = excerpt(typed);
  const isSentence =
    /[.!?。]$/.test(typed) || start.split(' ').length > 7 || /(?:\p{sc=Han}\P{sc=Han}*){13}/u.test(start);
  const topic = unsayableTopicOf(start);
  if (topic !== undefined && !isSentence) refuse({ type: 'unsayable', text, topic });
  const servers = [...new Set([...(start.match(/\b(?:[A-Z]|[A-Za-z]+\d)\b|[甲乙丙丁戊]/g) ?? []), 'S1', 'S2', 'S3'])];
  const alike = formsLike(start, servers);
  const forms = alike.length > 0 ? alike : formsForFate(start, servers);
  const isOutcome = hint === null ? forms.length === 0 && ANY_OUTCOME.test(start) : narratesOutcome(start);
  const isVote = /vote|投/i.test(start) && /times out|超时/.test(hint ?? '');
  const cause = isVote
    ? 'vote'
    : isOutcome
      ? 'outcome'
      : hint === null && hasSeveralActions(start)
        ? 'severalActions'
        : undefined;
  return refuse({ type: 'unknownLine', text, hint, isSentence, forms, server: servers[0], cause });
}
