import type { announcementSentence as enAnnounce } from '../../en/screen-reader/announcements';
import { commonPhrases } from '../core/common-phrases';

const { server, servers } = commonPhrases;

const members = ({ voters, next }: Record<'voters' | 'next', readonly number[]>): string =>
  next.length === 0
    ? `投票成员为 ${servers(voters)}`
    : `联合配置：决定需要 ${servers(voters)} 的多数派以及 ${servers(next)} 的多数派`;

export const announcementSentence: typeof enAnnounce = (facts) => {
  const sentences: string[] = [];
  const say = (ids: readonly number[], verb: string) => {
    if (ids.length > 0) sentences.push(`${servers(ids)} ${verb}。`);
  };
  say(facts.crashed, '宕机');
  say(facts.restarted, '重启');
  say(facts.paused, '暂停');
  say(facts.resumed, '恢复');
  if (facts.network !== null) sentences.push(facts.network === 'cut' ? '网络被切断。' : '网络已恢复。');
  say(facts.lostQuorum, '失去多数派并退位');
  say(facts.left, '离开集群');
  say(facts.steppedDown, '退位');
  if (facts.handover !== null) {
    const { from, to, failed } = facts.handover;
    sentences.push(failed ? `${server(from)} 放弃移交领导权。` : `${server(from)} 向 ${server(to)} 移交领导权。`);
  }
  say(facts.preCandidates, '征集预投票');
  say(facts.candidates, '发起选举');
  if (facts.leader !== null) sentences.push(`${server(facts.leader.server)} 成为任期 ${facts.leader.term} 的领导者。`);
  say(facts.learners, '作为没有投票权的学习者追赶日志');
  if (facts.gaveUp) sentences.push('新节点太慢，没有加入。');
  if (facts.configuration !== null) sentences.push(`${members(facts.configuration)}。`);
  say(facts.rolledBack, '回到之前的配置');
  say(facts.installed, '安装了快照');
  return sentences.join('');
};
