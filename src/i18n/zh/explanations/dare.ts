import type { Dare, DareText } from '../../situation-text-params';
import { commonPhrases } from '../core/common-phrases';

const { number, server } = commonPhrases;

const counted = (count: number, what: string): string[] => (count === 0 ? [] : [`${number(count)}次${what}`]);

export function dareText(dare: Dare): DareText {
  switch (dare.type) {
    case 'open':
      return ['让节点宕机，把网络切断。你能让它弄丢已提交的词吗？'];
    case 'survived': {
      const faults = [...counted(dare.crashes, '宕机'), ...counted(dare.cuts, '断网')];
      return [`经过${faults.join('、')}，“${dare.word}”还在。`, '去掉一条规则：投票不比日志'];
    }
    case 'repair':
      return ['现在日志再旧也能得票。先让所有节点归队。', '全部归队'];
    case 'crash':
      return ['现在日志再旧也能得票。让一个跟随者错过下一个词。', `停掉 ${server(dare.server)}`];
    case 'write':
      return [`趁 ${server(dare.server)} 不在，发一个词。`];
    case 'stand':
      return [`“${dare.word}”已提交，${server(dare.server)} 却没有它。`, `让 ${server(dare.server)} 回来拉票`];
    case 'lost':
      return [`真丢了：“${dare.word}”提交过，新领导者 ${server(dare.leader)} 却没有它。规则齐全的 Raft 不会这样。`];
  }
}
