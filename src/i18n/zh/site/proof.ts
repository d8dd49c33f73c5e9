import type { proofTexts as english } from '../../en/site/proof';

export const proofTexts: typeof english = {
  name: '证明的进展',
  goal: (word) => `选出第一个缺少已提交的“${word}”的领导者`,
  impossible: (word) => `以后的领导者不可能缺少“${word}”`,
  earlierLeaders: '任期 2 起，此前的领导者都有它：',
  allLeaders: '任期 2 起，每个领导者都有它：',
  cases: '任何一次选举都属于下面某种情况：',
  ways: {
    avoid: { attempt: '不靠 S1、S2、S3 当选', reason: '多数派必有交集', covers: '这三个都没投票给它' },
    early: { attempt: '让 S3 在收到条目前投票', reason: '那样它就没提交', covers: 'S3 投票时还没收到' },
    delete: { attempt: '让 S3 把它删掉', reason: '此前的领导者不会这么做', covers: 'S3 投票时已经删掉' },
    upToDate: { attempt: '让日志不比 S3 的旧', reason: '这样的日志必然有它', covers: 'S3 投票时正存着' },
  },
  lastTerms: { same: '情况一：末尾任期相同', higher: '情况二：末尾任期更大' },
  spoken: {
    leaders: (lead, leaders) => `${lead}${leaders.map(({ name, term }) => `任期 ${term} 的 ${name}`).join('、')}。`,
    untried: (attempt) => `${attempt}。这个办法还没试过。`,
    trying: (attempt) => `${attempt}。正在试这个办法。`,
    tryingCase: (attempt, name) => `${attempt}。正在试这个办法的${name}。`,
    failed: (attempt, reason) => `${attempt}。行不通，因为${reason}。`,
    covers: (attempt, covers) => `${attempt}。行不通，所以排除了“${covers}”这种情况。`,
  },
};
