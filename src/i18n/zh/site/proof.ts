import type { proofTexts as english } from '../../en/site/proof';

export const proofTexts: typeof english = {
  name: '证明的进展',
  pick: '选一种办法接着试',
  ways: {
    avoid: { attempt: '不靠 S1、S2、S3 当选', reason: '多数派必有交集' },
    early: { attempt: '抢先拿到 S3 的票', reason: '那样条目就没提交' },
    delete: { attempt: '让 S3 删掉它', reason: '此前的领导者都不会这么做' },
    upToDate: { attempt: '让 S4 日志不落后', reason: '这样的日志必然包含它' },
  },
  spoken: {
    choices: (attempts) => `可以在“证明的进展”的列表里选一个办法：${attempts.join('；')}。`,
    failed: (attempt, reason) => `${attempt}。行不通，因为${reason}。`,
  },
};
