import type { bookmarkTexts as en } from '../../en/sandbox/bookmarks';
import { formatInstant } from '../core/format-times';

export const bookmarkTexts: typeof en = {
  intro: '为重要时刻加书签，并按讲解的顺序排列。书签写在链接里，这个浏览器也会把这次运行保存到“分支”中。',
  none: '哪个瞬间值得再看一次？在这里记下来。',
  add: '为此刻加书签',
  list: '书签，按讲解的顺序',
  name: (name, place) => (name.trim() === '' ? `书签 ${place}` : name),
  nameLabel: '名称',
  caption: '说明',
  captionHint: '所有人可见',
  notes: '备注',
  notesHint: '只在讲者窗口里显示',
  instant: formatInstant,
  go: (name, at) => `前往“${name}”，${formatInstant(at)}`,
  edit: (name) => `编辑“${name}”`,
  earlier: (name) => `上移“${name}”`,
  later: (name) => `下移“${name}”`,
  remove: (name) => `删除“${name}”`,
  order: '按时间排序',
  undo: '撤销',
  lecture: '开始讲课',
  handout: '讲义',
  full: (most) => `最多只能有 ${most} 个书签。`,
  tooLarge: '这次运行的链接已经装满了。请精简或删除书签，腾出空间。',
  marks: '时间线上的书签',
  told: '说明',
};
