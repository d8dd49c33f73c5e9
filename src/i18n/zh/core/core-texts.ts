import type {
  coreTexts as en,
  formatPaperCitation as enCitation,
  pageTexts as enPages,
} from '../../en/core/core-texts';
import { appTexts } from './app';
import { logAndTimelineTexts } from './log-and-timeline';
import { startupTexts } from './startup-texts';
import { tourTitle } from './tour-title';
import { formatShortcutKey, uiCommandGroupNames, uiCommandTexts } from './ui-commands';

const pages: typeof enPages = {
  nav: '栏目',
  home: '首页',
  learn: '学习',
  practice: '练习',
  reference: '查阅',
  running: '运维集群',
  article: { whole: '阅读文章版', section: '到文章里细读' },
  accessibility: '无障碍声明',
  play: '沙盒',
  puzzles: '亲手让它出错',
  lab: '模拟实验',
  questions: '问题',
  embed: '嵌入',
  summary: '一页 Raft',
  scenarios: '编辑器',
  example: '编辑器',
  write: '写代码',
  teach: '教学',
  menu: '菜单',
  titles: {
    home: 'Raftarium：运行中的 Raft',
    learn: '学 Raft · Raftarium',
    lab: '模拟实验：用数据看 Raft · Raftarium',
    embed: '嵌入：把集群放进你的页面 · Raftarium',
    story: (chapter) => `${chapter} · Raftarium`,
  },
  backToStory: '回到本章',
  search: '搜索',
  seeTerm: '在场景中查看',
  backToQuestion: '回到这个问题',
  backToClass: '回到课堂',
  backToChallenges: '回到练习',
  backToList: '回到列表',
  nextExercise: '下一个练习',

  openings: {
    lab: '平票了。这种事有多常见？',
    questions: '同时有两个领导者，这允许吗？',
  },

  cards: {
    algorithmTitle: '运行算法',
    algorithm: '看 Raft 的伪代码逐行执行，再关掉某一行，看看会出什么问题。',
    label: '去哪里',
    learn: '一步一步学 Raft：从一个节点记一个词，到不停机更换成员。',
    practice: '自测、解谜题，看看少了每一条规则会出什么问题。',
    teach: '几行文字，就是一堂课、一份讲义，或文章里的一幅动图。',
  },

  tour: tourTitle,

  story: {
    contents: '目录',
    addToLecture: '加到课里…',
    step: (number, count) => `第 ${number} 步，共 ${count} 步`,
    back: '上一步',
    next: '下一步',
    tryIt: '自己试试',
    takeOver: '接管集群',
    healFirst: '先恢复网络。',
    free: '集群现在归你了：宕机、断网、写入，随你试。',
    again: '重播这一步',
    takeOverHint: '从这一刻起由你操作，本章会在这里等你。',
    narration: '讲解',
    controls: '步骤',
    progress: '步骤',
    progressValue: (number, count, part) => `第 ${number} 步，共 ${count} 步${part && `，${part}`}`,
    details: '详情与出处',
    noChapter: '链接中的章节不存在。',
    cutLink: '无法读取这个链接，它可能被截断了。',
    noSuchStep: '链接中的步骤在这一章里不存在，所以从头开始。',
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
