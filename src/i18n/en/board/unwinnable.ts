/** Text for the last puzzle's ending: the player's wins replayed against real Raft, and the exhaustive search. */
import type { ServerAction } from '../../../engine/scenario-text';
import { commonPhrases } from '../core/common-phrases';

const { list, number } = commonPhrases;

const counted = (count: number, thing: string): string =>
  `${count < 10 ? number(count) : count.toLocaleString('en')} ${thing}${count === 1 ? '' : 's'}`;

export interface Scope {
  readonly servers: number;
  readonly words: number;
  readonly reads: number;
  readonly actions: readonly ServerAction[];
}

function scope({ servers, words, reads, actions }: Scope): string {
  const all = [
    'message exchanges',
    actions.includes('restart') && 'restarts',
    `at most ${counted(words, 'write')}`,
    actions.includes('read') && `at most ${counted(reads, 'read')}`,
  ];
  return `${counted(servers, 'server')}, with ${list(all.filter((kind) => kind !== false))}`;
}

export const unwinnableTexts = {
  giveUp: 'I give up',
  keepTrying: 'Keep trying',
  /** @param isOwn false if the player has no saved moves that win, so the built-in solution is replayed instead */
  replay: (title: string, isOwn: boolean, place: number, count: number): string =>
    `${isOwn ? 'Your' : 'A'} solution to “${title}”, replayed against real Raft (${place} of ${count})`,
  stopped: (move: number): string => `Raft stops it at move ${move}.`,
  notStopped: 'No rule stops this one, because it breaks one of Raft’s assumptions.',
  next: 'Next',
  skip: 'Skip',
  offer: 'Couldn’t break it? Your browser can try every short game for you.',
  scope: (what: Scope): string => `The search uses ${scope(what)}.`,
  start: 'Try every game',
  stop: 'Stop',
  running: (positions: number, move: number): string => `${counted(positions, 'position')} so far, at move ${move}.`,
  chart: 'New positions after each move',
  depth: (count: number): string => `${count} ${count === 1 ? 'move' : 'moves'}`,
  positions: (count: number): string => count.toLocaleString('en'),
  unfinished: 'unfinished',
  safe: (moves: number): string =>
    `No game of up to ${counted(moves, 'move')} breaks Raft on this board, where messages are never delayed or duplicated.`,
  covered: (what: Scope, positions: number): string =>
    `The search covered ${counted(positions, 'position')} on ${scope(what)}. That isn’t a proof, and it misses real bugs that need a late message or a longer game.`,
  proof: 'See the proof sketch',
  switchOff: 'Turn a rule off',
  allOn: 'All rules on',
  found: (moves: number, positions: number, title: string): string =>
    `With the servers and moves from “${title}”, breaking Raft takes at least ${counted(moves, 'move')}. The search checked ${counted(positions, 'position')}.`,
  /** The rule or assumption that a puzzle breaks, by puzzle ID. */
  rules: {
    'two-votes': 'One vote per term',
    'anybody-leads': 'Voters compare logs',
    half: 'More than half must agree',
    'forgotten-vote': 'Votes are persisted',
    'old-leader': 'Older terms are rejected',
    'last-term-only': 'Voters compare log lengths',
    'wiped-disk': 'Disks keep their data (an assumption)',
    'stale-read': 'Leaders check before a read',
    'forgotten-term': 'Terms are persisted',
    'just-append': 'The previous entry must match',
    longest: 'Voters compare last terms',
    'figure-8': 'Only current-term entries are counted',
  },
};
