import type { arrowTexts as english } from '../../en/core/arrows';

const ENDINGS = { arrived: '', lost: '，但消息丢失了', cut: '，但消息被阻断了', down: '，但对方已宕机' };

export const arrowTexts: typeof english = {
  words: {
    preVote: '预投票',
    ack: '确认',
    entries: (count) => `${count} 个条目`,
    handover: 'TimeoutNow',
    readIndex: '读索引',
    request: '请求',
    answer: '回复',
    notLeader: '不是领导者',
    redirect: '重定向',
  },
  remarks: { late: '迟到', rejected: '被拒绝', beforeCut: '分区前', term: (term) => `任期 ${term}` },
  remarked: (word, remark) => `${word}（${remark}）`,
  earlier: (count) => `之前还有 ${count} 条消息未画出`,
  targets: {
    client: (id) => (id > 1 ? `客户端 ${id}` : '客户端'),
    entry: (server, index) => `${server} 的条目 ${index}`,
    arrow: (from, to, isLate) => `${from} 到 ${to} 的${isLate ? '延迟消息' : '箭头'}`,
  },
  points: (target, words) => (words === '' ? `画面突出了：${target}。` : `${target}，标注为“${words}”。`),
  acksLost: (count) => `${count} 个确认丢失`,
  says: (from, to, word, fate) => `${from.join('、')} 向 ${to.join('、')} 发送了“${word}”${ENDINGS[fate]}。`,
};
