import type {
  PointNote,
  ReadingNote,
  ScenarioLimit,
  ScenarioProblem,
  VoteObstacle,
} from '../../../engine/scenario-text';
import type { Absence, CheckedAdvice, Remedy, UnsayableTopic } from '../../../engine/scenario-text/scenario-errors';
import type { scenarioErrorTexts as english } from '../../en/scenario-text/scenario-errors';

export const listOf = (items: readonly string[]): string => items.join('、');

const LIMITS: Readonly<Record<ScenarioLimit, (most: number) => string>> = {
  characters: (most) => `一个场景最多 ${most} 个字符，一个汉字算三个。`,
  lines: (most) => `一个场景最多 ${most} 行。`,
  scenes: (most) => `一份文本最多 ${most} 个场景。`,
  clients: (most) => `这里的客户端编号最大是 ${most}。`,
  entries: (most) => `一行最多写 ${most} 个条目。`,
  repeats: (most) => `一行最多重复 ${most} 次。`,
  term: (most) => `任期最大是 ${most}。`,
  firstIndex: (most) => `起始索引最大是 ${most}。`,
  name: (most) => `名字最多 ${most} 个字符。`,
  siteName: (most) => `机房名最多 ${most} 个字符。`,
  command: (most) => `键、值和命令各自最多 ${most} 个字符。`,
  wait: (most) => `时间最长是 ${most} 秒。`,
  priority: (most) => `优先级最大是 ${most}。`,
  percent: (most) => `消息的比例最多是 ${most}%。`,
  points: (most) => `一步里最多指向 ${most} 处。请把这一行移到单独的一步。`,
  label: (most) => `标注最多 ${most} 个字符，其余的话请写进说明文字。`,
  events: () => '到这一行为止发生的事太多了，请把场景写短一些。',
};

const UNSAYABLE: Readonly<Record<UnsayableTopic, string>> = {
  backup: '模拟器里没有备份。要丢掉整块磁盘，可以写“清空 S1 的磁盘”。',
  corruption: '模拟器不会损坏数据，节点也不会说谎。要丢掉整块磁盘，可以写“清空 S1 的磁盘”。',
  fullDisk: '这里的磁盘写不满，但可以卡住：“磁盘耗时 S1 60 秒”。',
  learner: '这里没有长期不投票的成员。“加入 S4”添加成员，“优先级 S4 0”让它不参选。',
  groups: '一份文本只有一个 Raft 组，沙盒里可以有多个。',
  load: '客户端只在文本写到时才发请求，例如“向 S1 写入 5 个条目”。',
};

export function describeObstacle(obstacle: VoteObstacle): string {
  const who = listOf(obstacle.servers);
  switch (obstacle.type) {
    case 'laterTerm':
      return obstacle.own === 0
        ? `${who} 不投票：自己已有任期 ${obstacle.theirs} 的条目，候选人的日志却是空的。`
        : `${who} 不投票：自己最后一个条目的任期是 ${obstacle.theirs}，比 ${obstacle.own} 新。`;
    case 'beyondStart':
      return `${who} 不投票：候选人的日志只到条目 ${obstacle.own}，自己的更长。`;
    case 'longerLog':
      return `${who} 不投票：最后一个条目的任期相同，而自己的日志到 ${obstacle.theirs}，候选人只到 ${obstacle.own}。`;
    case 'down':
      return `${who} 已宕机。`;
    case 'paused':
      return `${who} 已暂停。`;
    case 'cutOff':
      return `${who} 在网络分区的另一边。`;
    case 'notAsked':
      return `${who} 没有收到请求。`;
  }
}

function lineOf({ type, servers }: Remedy): string {
  const names = servers.join(' ');
  return {
    down: `${names} 重启`,
    paused: `${names} 恢复`,
    isolated: `${names} 重新联网`,
    cutOff: '网络恢复',
    removed: `加入 ${names}`,
    elect: `${names} 当选`,
    stand: `${names} 超时，谁也收不到`,
    write: `向 ${names} 写入 1 个条目`,
    deliver: `继续，直到 ${names} 收到`,
  }[type];
}

function explainAbsence(absence: Absence): { state: string; line: string } {
  const state = {
    down: '已宕机',
    paused: '已暂停',
    isolated: '仍在运行，只是断网了',
    cutOff: '仍在运行，只是和部分节点之间的网络不通',
    removed: '仍在运行，但不是集群的成员',
  }[absence.type];
  return { state: `${listOf(absence.servers)} ${state}。`, line: lineOf(absence) };
}

function advised(state: string, usual: string, advice: CheckedAdvice | undefined): string {
  if (advice === undefined) return `${state}${usual}`;
  const { remedies, setback } = advice;
  if (remedies.length > 0) return `${state}请在这一行之前加上${remedies.map((one) => `“${lineOf(one)}”`).join('、')}。`;
  if (setback === undefined) return `${state}请修改或删掉这一行。`;
  if (setback.type !== 'cannotWin') return `${state}此外还有一个问题：${describeProblem(setback)}`;
  return `${state}${setback.server} 此时也赢不了选举。${setback.obstacles.map(describeObstacle).join('')}`;
}

function describeAbsence(absence: Absence, isWrongLine = false, advice?: CheckedAdvice): string {
  const { state, line } = explainAbsence(absence);
  return advised(state, `${isWrongLine ? '要恢复正常，请写' : '请在这一行之前加上'}“${line}”。`, advice);
}

function adviceToCandidate({ obstacles, absences }: ScenarioProblem & { type: 'cannotWin' }): string {
  if (obstacles.length === 0)
    return absences.map((one) => describeAbsence(one)).join('') || '它的消息丢得太多，或者到得太晚。';
  if (absences.length === 0) return obstacles.some(({ type }) => type === 'notAsked') ? '请多列几个投票的节点。' : '';
  return `要争取更多选票，请在这一行之前加上${absences.map((one) => `“${explainAbsence(one).line}”`).join('和')}。`;
}

function describeNever(
  { what, server, seconds, absence }: ScenarioProblem & { type: 'never' },
  advice?: CheckedAdvice,
): string {
  const cause = absence ? describeAbsence(absence, false, advice) : '';
  const verb = { answers: '回复', hears: '收到消息', leads: '当选', timesOut: '超时' };
  if (what === 'sent') return '没有消息发出。';
  if (what === 'clientHears') return '客户端等不到回复。';
  if (seconds !== null && server && absence && (what === 'leads' || what === 'timesOut')) {
    const { state, line } = explainAbsence(absence);
    return advised(
      state,
      `即使恢复了，${server} 也不一定会自己${verb[what]}。请把这一行换成两行：“${line}”和“${server} ${verb[what]}”。`,
      advice,
    );
  }
  if (seconds !== null)
    return `等了 ${seconds} 秒，${server ? `${server} 还是没有` : '还是没有节点'}${verb[what]}。${cause}`;
  if (what === 'timesOut') return `这里定时器是停着的。请写“等到 ${server ?? 'S1'} 超时”。`;
  if (what === 'leads') return server ? `${server} 拿不到多数派的选票。` : '没有节点拿到多数派的选票。';
  return server ? `请求到不了 ${server}，它不会${verb[what]}。${cause}` : `请求到不了任何节点。${cause}`;
}

const describeWrapped = (text: string) =>
  `“${text}”不会接在上一行的句子后面。一句话请写在同一行；如果是两回事，中间空一行。`;

function describeUnknownLine({
  text,
  hint,
  cause,
  forms = [],
  server = 'S1',
}: Extract<ScenarioProblem, { hint: unknown }>): string {
  if (cause === 'vote' && hint !== null)
    return `“${text}”说的是投票，而票投给谁由模拟器决定。要引起投票，请用“${hint}”发起选举。如果前面已经发起了选举，请在这一行的行首加“>”，把它作为解说。`;
  if (cause === 'outcome')
    return `“${text}”描述的是结果，而结果由模拟器决定。要把它作为解说显示，请在行首加“>”。${hint === null ? '' : `要促成这个结果，请写“${hint}”。`}`;
  if (cause === 'severalActions') return `“${text}”包含多个动作。请每行只写一个。`;
  if (hint !== null) return `看不懂“${text}”。是不是想写“${hint}”？`;
  const syntax =
    forms.length > 0
      ? `这类行可以写成${forms.map((form) => `“${form}”`).join('或')}。`
      : `动作可以写成“${server} 超时”“向 ${server} 写入 x=1”或“${server} 宕机”。`;
  return `看不懂“${text}”。${syntax}如果这是解说，请在行首加“>”。`;
}

function describeBadSuffix({ text, fate, from, to }: ScenarioProblem & { type: 'badSuffix' }): string {
  const link = `${from} 到 ${to}`;
  const advice = {
    duplicated: `要让 ${link} 的消息重复，请在这一行之前写“扣住 ${link}”，之后写“重复 ${link}”和“放行 ${link}”。`,
    delayed: `要让这个动作发给 ${to} 的消息迟到，请在行末加上“，扣住发给 ${to} 的消息”，到该送达的地方再写“放行 ${link}”。`,
    lost: `要丢掉消息，请写“，回复丢失”，或者列出收得到的节点，如“，只发给 ${to}”。`,
    other: `动作后面可以跟“，先只发给 ${to}”“，回复丢失”或“，直到 ${to} 收到”。别的内容请另起一行，或者写进解说。`,
  }[fate];
  return `“${text}”不能用作后缀。${advice}`;
}

function describeProblem(problem: ScenarioProblem & { readonly advice?: CheckedAdvice }): string {
  const { advice } = problem;
  switch (problem.type) {
    case 'limit':
      return LIMITS[problem.limit](problem.most);
    case 'serverCount':
      return problem.count === 0
        ? '请先写出节点，例如“S1: 1 1 2”或“5 个节点”。'
        : problem.count < 3
          ? `表里要有 3 到 9 个节点，这里是 ${problem.count} 个。写一行“3 个节点”可以用空节点补足；确实只有这些，就写“${problem.count} 个节点”。`
          : `集群最多 9 个节点，这里是 ${problem.count} 个。`;
    case 'unknownLine':
      return describeUnknownLine(problem);
    case 'badIndex':
      return `“${problem.text}”的索引和它在日志中的位置不符。每个条目都要写索引，各行从同一个索引开始，依次加一。`;
    case 'unsayable':
      return `“${problem.text}”在文本里写不出来。${UNSAYABLE[problem.topic]}`;
    case 'clockRate':
      return '时钟的速度要在真实速度的 1% 到 10000% 之间。';
    case 'clientDown':
      return '客户端已宕机。';
    case 'clientRunning':
      return '客户端没有宕机。';
    case 'notIsolated':
      return `${problem.server} 正在运行，网络也是通的。请删掉这一行。`;
    case 'leadsAlready':
      return `${problem.server} 已经是领导者了。`;
    case 'cannotHandOver':
      return `成员变更或上一次交接还没结束，${problem.server} 不能交出领导权。`;
    case 'noPriority':
      return `${problem.server} 的优先级是 0，不会参选。`;
    case 'noMessage':
      return `路上没有 ${problem.server} 发给 ${problem.other} 的消息。请让前面的动作在消息还在路上时停下：写入或回复用“，直到 ${problem.server} 收到”，超时或心跳用“，直到发出”。`;
    case 'notSentYet':
      return advised(
        `${problem.server} 还没收到请求，所以还没有给 ${problem.other} 发消息。`,
        `请在这一行之前加上“继续，直到 ${problem.server} 收到”。`,
        advice,
      );
    case 'notCut':
      return `${problem.server} 到 ${problem.other} 的链路没有被切断。请删掉这一行。`;
    case 'nothingToRelease':
      return '现在没有被扣住的消息。要扣住消息，请在发出它的动作后面加上后缀，如“，扣住发给 S2 的消息”。';
    case 'notHeld':
      return `${problem.server} 发给 ${problem.other} 的消息没有被扣住。请在发出它们的动作后面加上“，扣住发给 ${problem.other} 的消息”。`;
    case 'unknownRule':
      return `没有“${problem.text}”这条规则。${problem.hint === null ? '规则名的写法如“关闭 election-restriction”。' : `是不是 ${problem.hint}？`}`;
    case 'unknownOption':
      return `没有“${problem.text}”这个选项，试试 ${problem.hint ?? 'no-op 或 pre-vote'}。`;
    case 'unknownServer':
      return `没有叫“${problem.text}”的节点，只有 ${listOf(problem.names)}。${problem.mayBeName ? `要自己起名，请在开头列出所有节点，如“节点 甲 乙 丙”。` : ''}`;
    case 'badSuffix':
      return describeBadSuffix(problem);
    case 'badCell':
      return `“${problem.text}”不是条目。条目写任期就行，如 2；带命令时写成 2:x←3。`;
    case 'badName':
      return `“${problem.text}”不能用作节点名。名字只能是一个词，如 S2 或 甲；名字后面的括号里只能写角色或任期。`;
    case 'spacedName':
      return `“${problem.text}”里有空格，而节点名只能是一个词。如果这是一个节点，请写成“${problem.text.replaceAll(' ', '-')}”；如果是几个节点，请用顿号隔开。`;
    case 'unclearNames':
      return `看不出“${problem.text}”指的是哪些节点。请逐个列出名字，如“节点 甲、乙、丙”，或者只写数量，如“5 个节点”。`;
    case 'diagramSyntax':
      return '这像是 Mermaid 或 PlantUML 的写法。场景里只写每轮通信的起因，箭头由模拟器画出。先写“servers 3”，再用“S1 超时”发出 RequestVote，用“向 S1 写入 x←1”发出 AppendEntries，用“> 文字”添加说明。时序图在编辑器的“下载”里。';
    case 'sequenceView':
      return '插图不能显示时序图，请删掉这一行。要得到时序图，请在编辑器里点击“下载”，或者运行“raftarium draw FILE --as sequence --from 1”。';
    case 'colorCodes':
      return '这一行含有终端的颜色代码。请删掉它们，或者关闭彩色输出后重新保存。';
    case 'badCommand':
      return `“${problem.text}”不是命令。每行写一条命令，如“向 S1 写入 x=1”，任意文字要加引号。`;
    case 'badPair':
      return `分不清“${problem.text}”里哪个是索引、哪个是任期。只写任期就行，如 1 1 2。`;
    case 'notRow':
      return `“${problem.text}”不像这张表里的节点。节点写成“S1: 1 1 | 2，任期 3”，注释以“//”开头。`;
    case 'unknownColumn':
      return `看不懂“${problem.text}”这一列。表里可以有索引或日志，以及角色、当前任期、投给、提交索引。`;
    case 'strayNumber':
      return `${problem.server} 的 ${problem.text} 和它的日志不在一起。请把条目连着写，后面再写“，任期 3”之类。`;
    case 'badUntil':
      return `看不懂“${problem.text}”。可以写“直到 S2 回复”或“直到条目 3 提交”。`;
    case 'lateSetup':
      return '节点和选项要写在第一个动作之前。要换一个集群，先写一行“场景”。';
    case 'lateRoundTrip':
      return '往返时间要写在第一句说明和第一个动作之前。请把这一行移到前面。';
    case 'roundTripLine':
      return '每两个机房之间的往返时间要单独写一行，例如“往返 北京 上海 30 毫秒”。';
    case 'siteLine':
      return '机房要列出节点的名字，例如“机房 北京：S1 S2”。';
    case 'siteFirst':
      return '请先写节点，再写机房。可以写“5 个节点”，或每个节点一行，例如“etcd1:”。';
    case 'siteWord':
      return '如果这是机房，请在行首加上“机房”，例如“机房 北京：S1 S2”。';
    case 'aboveTable':
      return `“${problem.text}”写在了节点前面。如果是标题，请以“#”开头；如果是要发生的事，请移到节点后面。`;
    case 'allIncludes':
      return `“全部”已经包含 ${problem.text}。去掉它就行：“隔离 ${problem.text}”会把这些节点和其余节点分开。`;
    case 'wrapped':
      return describeWrapped(problem.text);
    case 'strayOption':
      return '选项要紧跟在以“?”开头的问题下面。';
    case 'strayDetail':
      return '这一行是用来说明某一步的，要写在以“>”开头的句子下面。';
    case 'twoPosters':
      return '插图只能有一个封面，前面已经有一步写了“封面”。请删掉其中一行。';
    case 'latePoster':
      return '用这一步做封面会泄露前面问题的答案。请把“封面”移到那个问题或它之前的步骤。';
    case 'twoQuestions':
      return '一步只能问一个问题。请用“>”另起一步。';
    case 'unansweredPrediction':
      return '预测后面还要有一步，用来揭晓答案。';
    case 'unansweredTurn':
      return '“轮到”之后，同一场景里还要有一步来演示正确的选项，这一步不能再提问。';
    case 'oneRightOption':
      return '“轮到”只能有一个正确选项，用“- [x]”标出。';
    case 'oneDetour':
      return `错误选项“${problem.text}”的后果要写一次，以“如果 ${problem.text}：”开头。`;
    case 'badSecondCase':
      return '“场景 答错之后”要紧跟在有“轮到”的场景后面，而且只有两步：提问和答案。';
    case 'neverDecides':
      return `这一步里 ${problem.server} 没有遇到这种决定。请把决定写在引出它的那一行之前。`;
    case 'asRaft':
      return `这个选项标成了错的，可 ${problem.server} 的决定和 Raft 一样。`;
    case 'notAsRaft':
      return `这一步演示的是正确选项，可 ${problem.server} 的决定和 Raft 不一样。`;
    case 'emptyInvitation':
      return '这一步请读者动手，可同一场景的下一步里并没有这个动作。';
    case 'sameStepName':
      return `有两步都叫“${problem.text}”。`;
    case 'timeInLine':
      return `时间要单独写一行：“等到 ${problem.text}”或“等待 ${problem.text}”。`;
    case 'ownTermUncommitted':
      return `${problem.server} 要先提交一个本任期的条目，才能变更成员。请先让一次写入到达多数派。`;
    case 'fewOptions':
      return '问题至少要有两个选项，每个一行，以“- [ ]”或“- [x]”开头。';
    case 'noLeader':
      return '此时没有领导者。';
    case 'badHeader':
      return '表头里的索引要从起始索引开始，逐个加一。';
    case 'firstIndexZero':
      return '索引从 1 开始。';
    case 'siteCount':
      return `一个集群最多有 ${problem.count} 个机房。`;
    case 'siteName':
      return `“${problem.site}”不能用作机房名，因为“${problem.part}”写在别的行里会被误读。请用文字、数字和空格，并避开在场景里另有含义的词。`;
    case 'siteIsServer':
      return `${problem.site} 已经是节点的名字了，请给机房换个名字。`;
    case 'siteTwice':
      return `已经有名为“${problem.site}”的机房了。请把它的节点写在同一行。`;
    case 'emptySite':
      return `机房“${problem.site}”里没有节点。请写在冒号后面。`;
    case 'siteNotServer':
      return `“${problem.site}”是有多个节点的机房，而这一行只能写一个节点。`;
    case 'twoSites':
      return `${problem.server} 同时属于“${problem.site}”和“${problem.other}”。一个节点只能在一个机房里。`;
    case 'noSite':
      return `${problem.server} 不属于任何机房。请把它写在某一行“机房”里。`;
    case 'addToSite':
      return `请写明 ${problem.server} 加入哪个现有的机房，例如“加入 ${problem.server} 到 ${problem.site}”。`;
    case 'noRoundTrip':
      return `缺少“${problem.site}”和“${problem.other}”之间的往返时间。请在第一个动作之前加一行，例如“往返 ${problem.site} ${problem.other} 20 毫秒”。`;
    case 'unknownSites':
      return problem.names.length === 0
        ? '往返时间是机房之间的，但还没有机房。请为每个机房加一行，例如“机房 北京：S1 S2”。'
        : `“${problem.text}”不是两个机房的名字。请从 ${problem.names.join('、')} 中写出两个，再写时间。`;
    case 'namedTwice':
      return `${problem.server} 出现了两次。`;
    case 'hole':
      return `${problem.server} 的日志中间有空洞。节点有了前一个条目，才会收下后一个。`;
    case 'termZero':
      return `${problem.server} 的任期要从 1 开始：任期 0 没有领导者。`;
    case 'sumRow':
      return `“${problem.server}”像是电子表格的合计行，不像节点。请删掉这一行，或者换个名字。`;
    case 'twoBars':
      return `${problem.server} 的日志里有两条竖线。已提交的部分到哪里，标一条就够了。`;
    case 'running':
      return `${problem.server} 没有宕机。`;
    case 'notPaused':
      return `${problem.server} 没有暂停。`;
    case 'notLeader':
      return advised(
        `这件事只有领导者能做，而 ${problem.server} 不是。`,
        `可以先写“${problem.server} 当选”；如果它一开始就该是领导者，请在它那一行末尾加上“，领导者”。`,
        advice,
      );
    case 'otherLeads':
      return advised(
        `这件事只有领导者能做，而现在的领导者是 ${problem.other}。`,
        `请改用它，或者先写“${problem.server} 当选”。`,
        advice,
      );
    case 'leaderHasNoTimeout':
      return `${problem.server} 是领导者，领导者没有选举定时器。`;
    case 'never':
      return describeNever(problem, advice);
    case 'otherWins':
      return `${problem.other} 赢得了选举，之后一直是领导者，轮不到 ${problem.server}。如果谁当选都行，请写“等到有人当选”；要指定由谁胜出，请改写成“${problem.server} 当选”，它选不上时也会说明原因。`;
    case 'heartbeats':
      return `${problem.other} 是领导者，它的心跳不断重置 ${problem.server} 的选举定时器。要强制超时，请写“${problem.server} 超时”。`;
    case 'timePassed':
      return `这个时刻已经过去，现在是 ${problem.ms} 毫秒。`;
    case 'shortTimer':
      return '定时器至少要 1 毫秒。';
    case 'nothingToRetry':
      return '客户端没有在等回复，也就没有请求可以重试。';
    case 'nothingUnderWay':
      return '路上没有消息了。想让定时器走起来，请写“等待 300 毫秒”。';
    case 'notStanding':
      return advised(
        `${problem.server} 此时是跟随者，而只有候选人才能拉票。`,
        `要发起一场暂时不出结果的选举，请在这一行之前加上“${problem.server} 超时，谁也收不到”。`,
        advice,
      );
    case 'needsPreVotes':
      return `${problem.server} 不是候选人；启用 pre-vote 后，它也不能独自成为候选人。要逐个拉票，请关闭 pre-vote。`;
    case 'wonAlready':
      return `${problem.server} 已经当选，不需要再拉票。请删掉这一行；如果想让选举暂时不出结果，请改用“${problem.server} 超时，谁也收不到”来发起。`;
    case 'notCandidate':
      return `${problem.server} 不可能是候选人：候选人不是领导者，票投给了自己，任期也比自己最后一个条目的大。`;
    case 'notAdded':
      return advised(`${problem.server} 还没有加入。`, `请在这一行之前加上“加入 ${problem.server}”。`, advice);
    case 'isMember':
      return `${problem.server} 已经是成员了。`;
    case 'notMember':
      return `${problem.server} 不是成员。`;
    case 'lastMember':
      return '至少要留下一个成员。';
    case 'catchingUp':
      return `${problem.server} 还在等 ${listOf(problem.newcomers)} 追上日志，上一次成员变更还没有开始。请让那次变更的消息送到新节点，或者等消息送得到之后加上“向 ${problem.server} 写入 2 个条目”。如果要取消那次变更，请在这一行之前单独写一行“移除 ${problem.newcomers.join(' ')}”。`;
    case 'newcomerAway':
      return `领导者联系不上 ${problem.server}，它追不上日志，变更也就无法开始。请先让它恢复，或者在行尾加上“，直到发出”，让这次变更一直等着。`;
    case 'handingOver':
      return `${problem.server} 正在交出领导权，不能变更成员。请把这一行移到交接之前，或者先让交接完成。`;
    case 'changePending':
      return `上一次成员变更提交之前，${problem.server} 不会开始下一次。`;
    case 'ownTermFirst':
      return advised(
        `${problem.server} 要先提交一个本任期的条目，才能变更成员。`,
        `可以先写入一次，或者加一行“启用 no-op”。`,
        advice,
      );
    case 'notChanged':
      return '成员变更没有生效，因为领导者退位了，或者新节点一直没追上日志。如果只想展示这次尝试，请在行尾加上“，暂不发送”。';
    case 'nothingApplied':
      return `${problem.server} 还没有应用新的条目，快照没有东西可以取代。`;
    case 'termsFall':
      return `${problem.server} 的日志里，任期 ${problem.later} 后面跟着任期 ${problem.term}。这不可能：日志中的任期只增不减。`;
    case 'termBehindLog':
      return `${problem.server} 已有任期 ${problem.later} 的条目，不可能还在任期 ${problem.term}。`;
    case 'termPassed':
      return `${problem.server} 已经在任期 ${problem.later}，任期 ${problem.term} 的选举来不及了。`;
    case 'stillLeads':
      return `${problem.server} 还是任期 ${problem.term} 的领导者，不会发起选举。先让它宕机再重启。`;
    case 'cannotWin':
      return `${problem.server} 无法当选。${problem.obstacles.map(describeObstacle).join('')}${adviceToCandidate(problem)}`;
    case 'notCopied':
      return `${problem.other} 没有收下 ${problem.server} 的条目。`;
    case 'deposed':
      return advised(
        `已经有了更大的任期 ${problem.term}，${problem.server} 被拒绝后退位。`,
        `请改用现在的领导者，或者先写“${problem.server} 当选”。`,
        advice,
      );
    case 'noSuchEntry':
      return `${problem.server} 没有条目 ${problem.index}。`;
    case 'oldTermEntry':
      return `${problem.server} 不会提交条目 ${problem.index}：它来自任期 ${problem.term}，而领导者只为本任期的条目数副本。`;
    case 'neverCommits':
      return `条目 ${problem.index} 提交不了：没有领导者把它复制到多数派。`;
    default:
      return describeAbsence(problem, problem.isWrongLine, advice);
  }
}

const TO_LOSE_A_WRITE = '想看到写入丢失，请在写入之前加上“磁盘耗时 5000 毫秒”，写入之后紧接着写“全部宕机”。';

const POINT_NOTES: Readonly<Record<PointNote['type'], (text: string) => string>> = {
  unknownTarget: (text) =>
    `找不到“${text}”，所以这一行不起作用。可以指向节点（S2）、条目（S2 的条目 3）、客户端或箭头（S2 到 S1）。`,
  absentTarget: (text) => `这一步结束时并没有“${text}”，所以这一行不起作用。`,
  noSuchArrow: (text) => `这一步里没有从 ${text} 的消息，所以这一行不起作用。`,
  hiddenTarget: (text) => `这一步的画面不显示“${text}”，所以这一行不起作用。`,
};

const NOTES: Readonly<Record<ReadingNote['type'], (text: string, hint?: string) => string>> = {
  heading: (text) => `“${text}”被当作标题，跳过了。`,
  indexes: (text) => `“${text}”被当作索引，而不是节点。`,
  server: (text) => `“${text}”被当作节点。如果它不是，请在前面加上“//”。`,
  serverTerm: (text) => `任期 ${text} 被当作节点的任期，它的日志为空。如果是条目，只写 ${text}。`,
  indexFirst: (text) => `“${text}”按“索引，任期”来读。`,
  termFirst: (text) => `“${text}”按“任期，索引”来读。`,
  twoEntries: () => '括号里的两个数被当作两个条目的任期。',
  transposed: () => '每一列当作一个节点，每一行当作一个索引。',
  cutsUnnamed: (text) => `没点到名的 ${text} 也被隔开了。只断一条链路，请写“切断 S1 和 S3 之间”。`,
  endsCut: () => '先前的分区到此结束。两个都要保留，就把各方写全：“分区 S1 | S2 | S3”。',
  knowsNoLeader: (text) =>
    `${text} 不是领导者，也不知道谁是，所以拒绝了请求。想让它当领导者，请在它那一行末尾加上“，领导者”，或先写“${text} 当选”。`,
  needsElection: (text) => `${text} 不是领导者，也不知道谁是，所以拒绝了请求。想让它当领导者，请先写“${text} 当选”。`,
  cannotLead: (text) => `${text} 不是领导者，也不知道谁是，所以拒绝了请求。它此时也赢不了选举。`,
  askedWhileDown: (text) => `请求发给了已经宕机的 ${text}，所以丢失了。`,
  neverAccepted: () => '始终没有领导者接受这个请求，所以它不起作用。',
  readWaits: (text) => `${text} 始终没有回答这次读取：领导者要先提交一个本任期的条目，而它一直没有提交。`,
  neverBegins: () =>
    '这一行没有追加配置条目。领导者要先等新节点追上日志，所以它的消息必须送到新节点，新节点的回复也必须送回来。',
  neverTakesOver: (text) =>
    `这次转移没有让 ${text} 当上领导者。它要先收到领导者的全部日志和发起选举的通知，再赢得多数派的选票。`,
  leadsAlready: () => '这个节点已经是领导者，所以不会有新的选举。',
  holdsAlready: () => '条件已经满足，所以这一行不起作用。',
  nothingInFlight: () => '路上没有消息，所以这一行不起作用。',
  healsNothing: () => '没有链路被切断或扣住，所以这一行不起作用。它不会重启节点，也不会重置延迟和丢包率。',
  changesNothing: () => '集群已经是这个状态，所以这一行什么也没改变。',
  stillCut: () => '这些链路仍被别的切断或分区挡着。要全部解除，请写“网络恢复”。',
  notReached: (text) => `由于先前的宕机或断网，这一行的消息到不了 ${text}。`,
  notPeer: (text, sender) =>
    `${sender} 不会给 ${text} 发任何消息。节点只给自己最新配置里的成员发消息，而领导者一追加移除成员的条目，新配置就生效了。`,
  heldLost: (from, to) =>
    `${from} 发给 ${to} 的消息本来被扣着，到这里就丢了，因为链路一断，上面的消息都会丢失。想让它稍后送达，这个方向只用“扣住”，其余方向用“切断 ${to} 到 ${from}”这样的单向切断。`,
  waitingLost: (from, to) =>
    `${from} 发来的消息本来在等 ${to} 恢复，到这里就丢了，因为链路一断，上面的消息都会丢失。想让它稍后送达，请改用“切断 ${to} 到 ${from}”这样的单向切断。`,
  skipsHeartbeats: (text, leader) =>
    `其他节点还能收到 ${leader} 的消息，本来会拒绝 ${text}，所以这一行先让一个选举超时在没有心跳的情况下过去。想看它们拒绝，请写“${text} 超时”。`,
  noAnswer: () => '没有客户端在等回复，所以“给客户端的回复丢失”不起作用。要丢掉节点之间的回复，请写“回复丢失”。',
  nothingLate: () => '这个动作没有消息能到达那个节点，所以什么也没有扣住。',
  nothingHeld: () => '这里始终没有扣住任何消息。只有在这一行之后到达的消息才会被扣住。',
  nothingLost: () =>
    '直到场景结束，这个丢包率也没有丢掉任何消息。要丢掉特定的消息，请在动作后面加上“，只发给”和收得到的节点。',
  settingUnused: () => '这项设置只对之后的事起作用，而直到场景结束都没有用到它。',
  noHeartbeat: () => '领导者只在发送心跳时才看优先级，而后面既没有发送心跳，也没有等待。',
  noWait: () => '定时器只在等待时才走，而后面没有等待。想让它走起来，请加一行“等待 300 毫秒”。',
  disksFinished: () =>
    `这次宕机之前磁盘已经写完，所以什么也没丢。在真实的机器上，没有 fsync 的数据可能在页缓存（page cache）里停留好几秒。${TO_LOSE_A_WRITE}`,
  luckyWrite: () => `这次宕机抹掉了一个还没落盘的条目。条目还在，只是因为别的节点上还有一份。${TO_LOSE_A_WRITE}`,
  unknownStep: (text, hint) => `没有“${text}”这一步。${hint === undefined ? '' : `是不是 ${hint}？`}`,
  moreRows: (text) => `行数比声明的节点数多，${text} 行都算数。`,
  neverDecided: (text) => `${text} 一直没有机会做这个决定。决定只对之后的事起作用，请把它写在引出它的那一行前面。`,
  decidedLate: (text) => `${text} 下一次才会这样决定，管不到上一行。如果指的是上一行，请把决定写在它前面。`,
  appendsText: (text, key) => `“${text}”是在末尾追加文字：5 接上 1 是 51。要加一，请写 ${key}++。`,
  storesText: (text, key) =>
    `“${text}”只会原样存下这几个字符，不做计算。请直接写出结果；如果只是给 ${key} 加一，可以写 ${key}++。`,
  keyIsServer: (name) => `这一行读取的是名为 ${name} 的键。要向这个节点读取某个值，请写“从 ${name} 读取 x”。`,
  termAndCommand: (text) => `“${text}”被读作任期和命令。如果你指的是索引和任期，请只写任期，例如 1 1 2。`,
  termsCountUp: (text) => `数字 ${text} 被读作任期。如果它们是索引，请改写成每个条目的任期，例如 1:x=3 1:y=7。`,
  namedLeader: (text) => `“${text}”只是名字，这个节点一开始仍是跟随者。想让它当领导者，请在这一行末尾加上“，领导者”。`,
  twoSides: (text, other) => `两侧分别被读作“${text}”和“${other}”。请只在两侧之间用“和”，同一侧的节点用空格隔开。`,
  unsettled: (text, leader) =>
    `场景结束时仍有两个领导者，因为 ${text} 还不知道已有更高的任期。想看到它退位，请加上“${leader} 发送心跳”。`,
  shortTimeouts: (text, range) =>
    `消息往返可能需要 ${text} 毫秒，候选人等不到选票就会再次超时，选举可能没完没了。请延长选举超时，例如“超时时间 ${range} 毫秒”。`,
  sameTimeouts: (text, range) =>
    `每个节点都正好在 ${text} 毫秒后超时，选票可能一直被瓜分。要让超时时间随机，请写“超时时间 ${range} 毫秒”。`,
  lateCaptions: () => '这句说明似乎在描述上面的动作，但它会和下面的动作一起显示。请把每句说明写在对应的动作之前。',
  visibleComment: (text) => `观众会看到“${text}”。如果这是只给自己看的备注，请以“// 备注”开头。`,
  cross: (text) => `打了“${text}”的选项被当作正确答案。错误选项的方框请留空。`,
  wrapped: describeWrapped,
  placeholder: (text) => `“${text}”会原样显示。只有句子和命令里的 {word} 会被替换，而且前面要有“读者的词 茶”这样一行。`,
  harmless: (text) => `错误选项“${text}”的结局和正确选项一模一样。请接着往下演，直到看得出它的害处。`,
  ...POINT_NOTES,
  unknownEntry: (text) => `到这一步，还没有哪个节点有条目 ${text}。`,
  unknownChapter: (text, hint) => `没有“${text}”这一章。${hint === undefined ? '' : `是不是 ${hint}？`}`,
};

export const refusalTexts: Omit<typeof english, 'note'> = {
  problem: describeProblem,
  error: (error) => `第 ${error.line} 行：${describeProblem(error)}`,
  point: ({ type, line, text }) => `第 ${line} 行：${POINT_NOTES[type](text)}`,
};

export const scenarioErrorTexts: typeof english = {
  problem: refusalTexts.problem,
  error: refusalTexts.error,
  point: refusalTexts.point,
  note: ({ type, line, text, hint }) => `第 ${line} 行：${NOTES[type](text, hint)}`,
};
