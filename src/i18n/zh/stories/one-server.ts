import type { chapterCaptions as english } from '../../en/stories/one-server';

export const chapterCaptions: typeof english = {
  tryIt: '让领导者宕机，等一会儿。还有谁记得最后那个词？',
  words: { tea: '茶', bread: '面包', plums: '李子', milk: '牛奶' },
  parts: { one: '一个节点', three: '三个节点', leader: '谁说了算', list: '同一份日志' },
  steps: {
    one: { say: '一个节点记住了一个词：茶。', next: '让它宕机', ask: '问听众：谁把重要的东西只存在一台机器上？' },
    lost: { say: '它宕机了。它一天不恢复，就一天没人读得到茶。', next: '给它找几个同伴' },
    three: {
      say: '现在有{all}个节点记着茶。其中一个宕机，要紧吗？',
      next: '让一个宕机',
      ask: '问听众：几份副本才够？先不要给出答案。',
    },
    still: { say: '{dead} 宕机了，但什么也没丢：{rest} 还记得。' },
    charge: {
      say: '{dead} 恢复了。可是，如果大家说的词不一样，听谁的？听 {leader} 的：它是领导者，其他节点是跟随者。',
      ask: '问听众：为什么要由一个节点决定？因为总得有谁说了算，先后才能确定。',
    },
    noted: { say: '有人让 {leader} 记住“面包”。它先记下来，但还不回复：要是它现在宕机，别的节点都不知道有面包。' },
    copies: { say: '{leader} 先把面包发给 {others}。' },
    promise: { say: '有一个节点回复：记下了。现在任何一个节点宕机，面包都不会丢。{leader} 这才回复：好了。' },
    list: {
      say: '每个节点都把收到的东西按顺序记在一份清单里，这就是日志：先是茶，然后是面包。',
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
    plums: { say: '日志相同，顺序相同，结果就相同：最后大家记住的都是李子。' },
    enough: { say: '可是只有一个节点回复，{leader} 就说“好了”。为什么这就够了？要是 {leader} 自己宕机呢？' },
  },
};
