import type { chapterCaptions as english } from '../../en/stories/one-server';

export const chapterCaptions: typeof english = {
  tryIt: '让领导者宕机，等一会儿。还有谁记得最后那个词？',
  words: { tea: '茶', bread: '面包', plums: '李子', milk: '牛奶' },
  parts: { one: '一个节点', three: '三个节点', leader: '一个领导者', list: '同一份日志' },
  steps: {
    one: { say: '这个节点只记着一个词：“茶”。', next: '让它宕机', ask: '问听众：谁把重要的东西只存在一台机器上？' },
    lost: { say: '它宕机了。在它恢复之前，谁也读不到这个词，而它未必还能恢复。', next: '增加节点' },
    three: {
      say: '现在有{all}个节点记着“茶”。其中一个宕机，要紧吗？',
      next: '让一个宕机',
      ask: '问听众：几份副本才够？先不要给出答案。',
    },
    still: { say: '{dead} 宕机了，但什么也没丢：{rest} 还记着这个词。' },
    charge: {
      say: '{dead} 恢复了。可要是客户端发来不同的词呢？得由一个节点决定顺序，所以 {leader} 担任领导者，其他节点跟随它。',
      ask: '问听众：为什么要由一个节点决定？因为总得有谁说了算，先后才能确定。',
    },
    noted: { say: '客户端写入“面包”。{leader} 先存下，但还不回复，因为它要是现在宕机，其他节点就没有这次写入。' },
    copies: { say: '{leader} 先把“面包”复制给 {others}。' },
    promise: { say: '一个跟随者确认了。现在任何一个节点宕机，“面包”都不会丢，于是 {leader} 告诉客户端写入成功。' },
    list: {
      say: '每个节点都把写入按顺序记下来，这就是日志。目前里面先是“茶”，然后是“面包”。',
      predict: {
        question: '“李子”先发出，“牛奶”却先到领导者。日志里谁排在前面？',
        options: ['牛奶', '李子'],
        right: 0,
      },
    },
    race: {
      say: '有人先发了“李子”，可“牛奶”先到达 {leader}。以日志为准：先牛奶，后李子。',
      ask: '问听众：明明是先发的李子，日志错了吗？没有，日志的顺序就是唯一的顺序。',
    },
    plums: { say: '每个节点都按同样的顺序应用同样的条目，所以最后存的都是“李子”。' },
    enough: { say: '可是只有一个跟随者回复，{leader} 就报告写入成功。为什么这就够了？要是 {leader} 自己宕机呢？' },
  },
};
