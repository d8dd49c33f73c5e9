import type { TransitionFacts } from '../../../engine/trace/explain/transition-fact-types';
import { commonPhrases } from '../core/common-phrases';
import { actingServerName, defineExplanation, otherServerName } from './rule-phrases';

const { server, entries } = commonPhrases;

function kept(f: TransitionFacts): string {
  if (f.count === 0) return `留下了 ${actingServerName(f)} 上与领导者冲突的日志条目 ${f.index}`;
  const last = f.from + f.count - 1;
  return `删掉了 ${actingServerName(f)} 的${f.count === 2 ? `日志条目 ${f.from} 和 ${last}` : entries(f.from, last)}`;
}

/** What the reader or the reader's function did on the server's behalf, as a sentence without its subject. */
function deed(f: TransitionFacts): string {
  const { decision } = f;
  switch (decision?.type) {
    case 'grantVote':
      return decision.answer
        ? `把 ${actingServerName(f)} 的票投给了 ${otherServerName(f)}`
        : `没有把 ${actingServerName(f)} 的票投给 ${otherServerName(f)}`;
    case 'standForElection':
      return decision.answer
        ? `让 ${actingServerName(f)} 发起了选举`
        : `让定时器已经到期的 ${actingServerName(f)} 继续等待`;
    case 'electionTerm':
      return `让 ${actingServerName(f)} 在任期 ${decision.answer} 发起了选举`;
    case 'candidateVote':
      return `让 ${actingServerName(f)} 发起了选举，${decision.answer === null ? '却没有投给自己' : `却把票投给了 ${server(decision.answer)}`}`;
    case 'countVotes':
      return decision.answer
        ? `让没有过半的 ${actingServerName(f)} 当上了领导者`
        : `让已经过半的 ${actingServerName(f)} 继续等待`;
    case 'acceptEntries':
      return `让 ${actingServerName(f)} ${decision.answer ? '接受' : '拒绝'}了 ${otherServerName(f)} 发来的内容`;
    case 'keepEntries':
      return kept(f);
    case 'commitEntries':
      return `认定 ${actingServerName(f)} 的日志${decision.answer === 0 ? '一条都没有提交' : `已提交到条目 ${decision.answer}`}`;
    case 'storeTerm':
      return `没有保存 ${actingServerName(f)} 的任期`;
    case 'storeVote':
      return `没有保存 ${actingServerName(f)} 投的票`;
    case 'storeLog':
      return `没有保存 ${actingServerName(f)} 的日志`;
    case 'takeSnapshot':
      return decision.answer === 0
        ? `没有让 ${actingServerName(f)} 生成快照`
        : `用快照替换了 ${actingServerName(f)} 到条目 ${decision.answer} 为止的日志`;
    case undefined:
      return `替 ${actingServerName(f)} 做了决定`;
  }
}

export const overriddenDecisionExplanations = (who: string) =>
  defineExplanation(
    (f) => `${actingServerName(f)} 为什么这样做？`,
    (f) => `${who}${deed(f)}。Raft 不会这样决定。`,
    (f) => `${who}${deed(f)}`,
    '节点按规则行事，除非有人替它做决定。',
  );
