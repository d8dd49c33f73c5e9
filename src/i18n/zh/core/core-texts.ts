import type {
  coreTexts as en,
  formatPaperCitation as enCitation,
  pageTexts as enPages,
} from '../../en/core/core-texts';
import { homePageTexts } from '../site/home';
import { appTexts } from './app';
import { homeScenarioNames } from './home-scenario-names';
import { logAndTimelineTexts } from './log-and-timeline';
import { startupTexts } from './startup-texts';
import { formatShortcutKey, uiCommandGroupNames, uiCommandTexts } from './ui-commands';

const pages: typeof enPages = {
  nav: '栏目',
  home: '首页',
  learn: '学习',
  play: '沙盒',
  challenges: '挑战',
  lab: '实验室',
  questions: '问题',
  embed: '嵌入',
  practise: '练习',
  levels: '你来当节点',
  summary: '一页 Raft',
  example: '你自己的例子',
  write: '自己写规则',
  teach: '教学',
  lectures: '演示与课程',
  menu: '菜单',
  titles: {
    home: 'Raftarium：运行中的 Raft',
    learn: '逐章学 Raft · Raftarium',
    lab: '实验室：用数据看 Raft · Raftarium',
    embed: '嵌入：把集群放进你的页面 · Raftarium',
    challenges: '挑战：先预测，再观察 · Raftarium',
    story: (chapter) => `${chapter} · Raftarium`,
  },
  backToStory: '回到本章',
  search: '搜索',
  seeTerm: '在场景中查看',
  backToQuestion: '回到这个问题',
  backToClass: '回到课堂',
  backToChallenges: '回到挑战',

  openings: {
    lab: '平票了。这种事有多常见？',
    questions: '同时有两个领导者，这允许吗？',
    teach: '课上的一步：这个条目安全吗？',
    levels: '再有一票它就当选了。你投不投？',
  },

  hero: homePageTexts,

  cards: {
    label: '去哪里',
    learn: (chapters) => `共 ${chapters} 章，每章一个概念。`,
    play: '完整的集群：宕机、隔离、延迟、倒带。',
    lab: '改一个参数，看它对一千个集群有什么影响。',
    challenges: (count) => `${count} 个停在关键时刻的集群：先预测，再观察。`,
    levels: '十关：投票、追加、提交，都由你来定。',
    write: '写 Raft 的一个函数，让一千个集群来找你的错。',
    example: '习题做不出？输入题里的日志，看谁能当选',
    teach: '要讲课吗？这里有演示、讲义和现成的课程',
    logs: '在运维集群？打开它的日志，看看谁当过领导者、为何中断',
    scenes: '场景',
    scenesAbout: '值得一看的情形，可以随意改动。',
    scene: homeScenarioNames,
  },

  list: {
    title: '逐章学 Raft',
    chapter: (number) => `第 ${number} 章`,
    steps: (count, minutes) => `${count} 步，约 ${minutes} 分钟`,
    core: '核心',
    coreAbout: (last, minutes) => `第 1 至 ${last} 章是 Raft 的核心，读完约需 ${minutes} 分钟。其余各章用到时再看。`,
    practise: '现在自己动手',
    start: '从这里开始',
    begin: '开始',
    goOn: (step) => `从第 ${step} 步继续`,
    read: '已读完',
    parts: {
      idea: '基本想法',
      works: '如何运作',
      hard: '难点在哪里',
      practice: '实践：运维 etcd、Consul、Kafka、ZooKeeper',
      others: 'Raft 之外',
    },
  },

  story: {
    chapter: (number, title) => `第 ${number} 章　${title}`,
    chapters: '全部章节',
    lecture: '用本章讲课',
    addToLecture: '加到课里…',
    chooseChapter: '选择章节',
    step: (number, count) => `第 ${number} 步，共 ${count} 步`,
    back: '上一步',
    next: '下一步',
    nextChapter: '下一章',
    test: '去自测',
    finish: '全部章节',
    tryIt: '自己试试',
    challenge: '挑战',
    challengeHint: '集群停在某一刻：预测接下来会怎样。',
    takeOver: '接管集群',
    healFirst: '先恢复网络。',
    free: '集群现在归你了：宕机、断网、写入，随你试。',
    takeOverHint: '从这一刻起由你操作，本章会在这里等你。',
    narration: '讲解',
    controls: '步骤',
    progress: '步骤',
    progressValue: (number, count, part) => `第 ${number} 步，共 ${count} 步，${part}`,
    details: '详情与出处',
    noChapter: '链接中的章节不存在。这里是全部章节。',
    noCue: '链接中的步骤在这一章里不存在，所以从头开始。',
  },
};

const PARTS: Record<string, string> = {
  'All Servers': '所有节点',
  Candidates: '候选人',
  Followers: '跟随者',
  Leaders: '领导者',
  State: '状态',
};

const part = (name: string): string =>
  PARTS[name] ??
  name.replace(/^Receiver (.+)$/, '接收方规则 $1').replace(/^(RequestVote|AppendEntries) (.+)$/, '$1 规则 $2');

const figure = (name: string): string => name.replace(/^Figure /, '图 ');

/** Other papers are cited by authors and year. */
const YEAR = /\(\d{4}\)/;

const citation: typeof enCitation = (section) => {
  const places = section.split('; ').flatMap((place) => {
    const [first, ...rest] = place.split(', ');
    return rest.every((other) => /^(§|D§|Figure)/.test(other))
      ? [first, ...rest].map(figure)
      : [`${figure(first)}（${rest.map(part).join('、')}）`];
  });
  const others = places.filter((place) => YEAR.test(place));
  const paper = places.filter((place) => !place.startsWith('D§') && !YEAR.test(place));
  const dissertation = places.filter((place) => place.startsWith('D§')).map((place) => place.slice(1));
  return [
    ...(paper.length > 0 ? [`Raft 论文 ${paper.join('、')}`] : []),
    ...(dissertation.length > 0 ? [`博士论文 ${dissertation.join('、')}`] : []),
    ...others,
  ].join('；');
};

export const coreTexts: typeof en = {
  ...startupTexts,
  actions: uiCommandTexts,
  groups: uiCommandGroupNames,
  keyName: formatShortcutKey,
  citation,
  tables: logAndTimelineTexts,
  app: appTexts,
  pages,
};
