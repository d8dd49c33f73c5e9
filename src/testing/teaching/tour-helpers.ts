import { readFileSync } from 'node:fs';
import { findViolations } from '../../engine/invariants';
import { type Microseconds, type Run, simulateRaftRun } from '../../engine/sim';
import { clusterFacts } from '../runs/scenario-helpers';

export const tourText = (id: string, language: string): string =>
  readFileSync(new URL(`../../content/tours/${id}.${language}.raft`, import.meta.url), 'utf8');

const CHINESE_WORDS: Readonly<Record<string, string>> = {
  tea: '茶',
  milk: '牛奶',
  cake: '蛋糕',
  jam: '果酱',
  honey: '蜂蜜',
};

/** Replaces the English tours' example values with those of the Chinese tours. */
export const withChineseWords = (text: string): string =>
  text.replace(/\b(?:tea|milk|cake|jam|honey)\b/g, (word) => CHINESE_WORDS[word]);

/** What a sentence may claim of the cluster. */
export type Claim = Partial<ReturnType<typeof factsAt>>;

export function factsAt(run: Run, time: Microseconds) {
  const { hosts, flights } = simulateRaftRun(run, time);
  const servers = hosts.map(({ server }) => server);
  const leader = servers.find(({ role }) => role === 'leader');
  return {
    ...clusterFacts(run, time),
    votes: servers.map(({ votedFor }) => votedFor ?? '-').join(' '),
    snapshots: servers.map(({ snapshot }) => snapshot?.last.index ?? '-').join(' '),
    members: servers
      .map(({ configuration: { voters, next } }) => voters.join('') + (next ? `+${next.join('')}` : '') || '-')
      .join(' '),
    nextAndMatchOfS1: `${leader?.nextIndex[1]} ${leader?.matchIndex[1]}`,
    flying: [
      ...new Set(
        flights.map(({ packet }) =>
          packet.type === 'AppendEntries' ? `after ${packet.prevLogIndex}/${packet.prevLogTerm}` : packet.type,
        ),
      ),
    ]
      .sort()
      .join(', '),
    broken: findViolations(run, time, 6)
      .map(({ property }) => property)
      .join(' '),
  };
}
