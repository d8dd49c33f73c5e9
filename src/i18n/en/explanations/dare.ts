import type { Dare, DareText } from '../../situation-text-params';
import { commonPhrases } from '../core/common-phrases';

const { list, number, server } = commonPhrases;

const counted = (count: number, one: string, many: string): string[] =>
  count === 0 ? [] : [count === 1 ? one : `${number(count)} ${many}`];

export function dareText(dare: Dare): DareText {
  switch (dare.type) {
    case 'open':
      return ['Crash servers, cut the network. Can you make it lose a committed word?'];
    case 'survived': {
      const faults = [...counted(dare.crashes, 'a crash', 'crashes'), ...counted(dare.cuts, 'a cut', 'cuts')];
      return [`“${dare.word}” survived ${list(faults)}.`, 'Break a rule: vote without comparing logs'];
    }
    case 'repair':
      return ['Now any log gets votes. First bring all servers back.', 'Bring them back'];
    case 'crash':
      return ['Now any log gets votes. Let a follower miss the next word.', `Take ${server(dare.server)} down`];
    case 'write':
      return [`Send a word while ${server(dare.server)} is down.`];
    case 'stand':
      return [
        `“${dare.word}” is committed, and ${server(dare.server)} has missed it.`,
        `Let ${server(dare.server)} return and ask for votes`,
      ];
    case 'lost':
      return [
        `You did it: “${dare.word}” was committed, but ${server(dare.leader)} leads without it. With all its rules, Raft prevents that.`,
      ];
  }
}
