import type { scenarioListTexts as english } from '../../en/scenario-text/scenario-list';

export const scenarioListTexts: typeof english = {
  title: '我的场景',
  about: '在集群上演一遍过程，再配上说明，就可以拿去演示、分享，或者放进网页。',
  blank: { label: (servers) => `新建（${servers} 个节点）`, line: (servers) => `${servers} 个节点` },
  open: '打开文件',
  examples: '示例',
  lecture: '用场景备课',
  aboutExamples: '改动示例后，你的版本会保存在这个页面上。',
  storage: '场景只保存在当前浏览器中，可能被浏览器清除。要长期保留，请保存备份。',
  fromBackup: (title) => `${title}（来自备份）`,
  more: (title) => `“${title}”的更多操作`,
  rename: '重命名',
  titleField: '标题',
  duplicate: '复制一份',
  save: '存为文件',
  remove: '删除',
  removed: (title) => `已删除“${title}”。`,
  stillIn: (lectures) =>
    lectures.length === 1
      ? `“${lectures[0]}”这堂课里仍保留着一份副本。`
      : `用到它的 ${lectures.length} 堂课里仍各自保留着副本。`,
  undo: '撤销',
  trash: {
    title: (count) => `最近删除（${count}）`,
    about: (days) => `删除的场景在 ${days} 天内可以恢复，但不会存入备份。`,
    daysLeft: (days) => `还剩 ${days} 天`,
    noRoom: '浏览器没能存下它，关闭或刷新本页后就无法恢复了。',
    restore: '恢复',
    restoreOf: (title) => `恢复“${title}”`,
    more: (title) => `已删除的“${title}”的更多操作`,
    erase: '永久删除',
  },
  notOpened: (name, reason) => `无法打开“${name}”。${reason}`,
  fileFaults: {
    unreadable: '浏览器读不到这个文件，请确认它还在，然后重试。',
    notText: '它不是 UTF-8 文本，请用 UTF-8 编码保存后重试。',
    longScenario: '内容超出了一个场景的长度上限，请拆成几个文件。',
    empty: '文件是空的。',
    json: '这是 JSON 文件，而场景是纯文本。如果是一堂课，请到教学页面打开；运行记录请到沙盒打开；备份请用本页底部的“打开备份”。',
    notScenario: '内容看起来不是场景。场景的开头通常是“3 个节点”或“S1: 1 1 2”这样的一行。',
  },
};
