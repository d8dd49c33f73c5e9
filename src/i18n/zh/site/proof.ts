import type { proofTexts as english } from '../../en/site/proof';

export const proofTexts: typeof english = {
  name: '证明的进展',
  goal: (word) => `让 S4 成为第一个缺少已提交的“${word}”的领导者`,
  impossible: (word) => `以后的领导者不可能缺少“${word}”`,
  earlierLeaders: '任期 2 起、S4 任期前的领导者都有它：',
  allLeaders: '任期 2 起，每个领导者都有它：',
  cases: '任何一次选举都属于下面某种情况：',
  ways: {
    avoid: { attempt: '不靠 S1、S2、S3 当选', reason: '多数派必有交集', covers: '这三个都没投票给它' },
    early: { attempt: '让 S3 在收到条目前投票', reason: '那样 S1 就提交不了', covers: 'S3 投票时还没收到' },
    delete: { attempt: '让 S3 把它删掉', reason: '此前的领导者不会这么做', covers: 'S3 投票时已经删掉' },
    upToDate: { attempt: '让日志不比 S3 的旧', reason: '这样的日志必然有它', covers: 'S3 投票时正存着' },
  },
  lastTerms: { same: '情况一：末尾任期相同', higher: '情况二：末尾任期更大' },
  remarks: (word) => {
    const brings = (leader: string) => ({
      text: `日志匹配：有条目 3 就必有“${word}”`,
      reason: `前面的条目都与 ${leader} 一致，S4 才会接受它`,
    });
    const earlier = `S2 是更早任期的领导者，所以有“${word}”`;
    const otherwise = '否则第一个缺少它的就不是 S4 了';
    return {
      first: { text: `假设以后有些领导者缺少“${word}”`, reason: '其中总有一个是最早的' },
      assumption: { text: `从任期 2 到 S4 的任期前，领导者都有“${word}”`, reason: otherwise },
      noConflict: { text: earlier, reason: 'S2 发来的条目不可能与它冲突' },
      earlierLeader: { text: earlier, reason: otherwise },
      fromS1: brings('S1'),
      fromS2: brings('S2'),
    };
  },
  spoken: {
    leaders: (lead, leaders) => `${lead}${leaders.map(({ name, term }) => `任期 ${term} 的 ${name}`).join('、')}。`,
    choices: (attempts) => `可以在“证明的进展”的列表里选一个办法：${attempts.join('；')}。`,
    untried: (attempt) => `${attempt}。这个办法还没试过。`,
    trying: (attempt) => `${attempt}。正在试这个办法。`,
    tryingCase: (attempt, name) => `${attempt}。正在试这个办法的${name}。`,
    failed: (attempt, reason) => `${attempt}。行不通，因为${reason}。`,
    covers: (attempt, covers) => `${attempt}。行不通，所以排除了“${covers}”这种情况。`,
  },
};
