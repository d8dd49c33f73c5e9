import type { variableTexts as en } from '../../en/explanations/variables';

export const variableTexts: typeof en = {
  elected: (leader, next) =>
    `${leader} 成为领导者，把每个 nextIndex 都设为 ${next}，所以第一批请求的 prevLogIndex 是 ${next - 1}。`,
  rejects: (follower, index, term) => `${follower} 拒绝了 prevLogIndex 为 ${index}、prevLogTerm 为 ${term} 的请求。`,
  passes: (index) => `prevLogIndex ${index} 处的检查通过了。`,
  request: (index, term) =>
    index === 0
      ? '新请求的 prevLogIndex 是 0，任何日志都能对上。'
      : `新请求的 prevLogIndex 是 ${index}，prevLogTerm 是 ${term}。`,
  next: (index) => `它的 nextIndex 现在是 ${index}。`,
  commits: (index) => `多数派已有条目 ${index}，于是 commitIndex 变为 ${index}。`,
  join: (sentences) => sentences.join(''),
  late: (follower, index) => `${follower} 的这次拒绝回应的是较早的请求，所以它的 nextIndex 仍是 ${index}。`,
  follow: (server) => `只看 ${server}`,
  offer: '显示 nextIndex',
};
