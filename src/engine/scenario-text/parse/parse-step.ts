/** Parses the lines that annotate a step, such as its name, its note, what it's about, and what the reader may do. */
import type { ServerId } from '../../cluster-model';
import { closestSpelling } from '../../spelling-suggestions';
import type { StepClaim, StepSubject } from '../../trace/step-subject';
import { excerpt, refuse } from '../scenario-errors';
import type { PartTeaching, PuzzleGoal, StepDetails } from '../scenario-types';
import { keyOf, POSTER_LINE, type StepLine, stepLineOf } from '../syntax/line-kinds';
import { refuseLine } from '../syntax/unknown-lines';
import { findServer, namesIn, serverNamed, unquote } from '../syntax/words';

const INVITATIONS = { write: '写入', crash: '宕机', cut: '分区' } as const;

const ALLOWED = { restart: '重启', read: '读取', wipe: '清空磁盘' } as const;

const GOAL_WORDS = {
  'election-safety': '选举安全性',
  'leader-append-only': '领导者只追加',
  'log-matching': '日志匹配',
  'leader-completeness': '领导者完整性',
  'state-machine-safety': '状态机安全性',
  linearizability: '线性一致性',
  anything: '任意',
} as const;

const GOALS: Readonly<Record<keyof typeof GOAL_WORDS, PuzzleGoal>> = {
  'election-safety': 'electionSafety',
  'leader-append-only': 'leaderAppendOnly',
  'log-matching': 'logMatching',
  'leader-completeness': 'leaderCompleteness',
  'state-machine-safety': 'stateMachineSafety',
  linearizability: 'linearizability',
  anything: 'anything',
};

const MARKS = {
  client: '客户端',
  timers: '定时器',
  heartbeats: '心跳',
  messages: '消息',
  disk: '磁盘',
  serials: '序号',
  commitIndex: 'commitIndex',
  nextIndex: 'nextIndex',
  matchIndex: 'matchIndex',
} as const;

const TOPICS = {
  ...MARKS,
  all: '全部',
  copies: '副本',
  overlap: '交集',
  'last entries': '末尾条目',
  members: '成员',
  votes: '选票',
} as const;

const NAME = /^\p{L}[\p{L}\d-]{0,39}$/u;

export const SKIP_LINE = /^\s*(?:skip|跳过)\s*$/i;
export const KEY_STEP_LINE = /^\s*(?:key step|关键步骤)\s*$/i;

/** @param text the normalized line */
export function detailsOf(text: string, names: readonly string[]): StepDetails {
  if (POSTER_LINE.test(text)) return { isPoster: true };
  const { keyword, rest } = stepLineOf(text) ?? refuseLine(text);
  switch (keyword) {
    case 'name':
      return NAME.test(rest) ? { name: rest } : refuseLine(text);
    case 'chapter':
      return rest.split('/').every((name, i) => i < 2 && NAME.test(name)) ? { chapter: rest } : refuseLine(text);
    case 'next':
      return { next: /^".*"$/.test(rest) ? unquote(rest) : rest.replace(/^[“„«](.*)[“”»]$/, '$1') };
    case 'invite':
      return { invites: keyOf(INVITATIONS, rest) ?? refuseWord(rest, INVITATIONS) };
    case 'goal':
      return { goal: GOALS[keyOf(GOAL_WORDS, rest.replace(/\s+/g, '-')) ?? refuseWord(rest, GOAL_WORDS)] };
    case 'allow': {
      const words = rest.split(/[\s,]+|和/).filter((word) => !/^(?:and)?$/.test(word));
      return { allows: [...new Set(words.map((word) => keyOf(ALLOWED, word) ?? refuseWord(word, ALLOWED)))] };
    }
    default:
      return { about: subjectIn(rest, names) };
  }
}

/** Adds one line to a part's teaching notes. Returns null if the line isn't a teaching note. */
export function teachingWith(known: PartTeaching | undefined, { keyword, rest }: StepLine): PartTeaching | null {
  switch (keyword) {
    case 'paper':
      return { ...known, section: rest };
    case 'takes': {
      const minutes = /^([1-9]\d{0,2})\s?(?:min(?:utes?)?|分钟)$/i.exec(rest)?.[1] ?? refuseLine(`takes ${rest}`);
      return { ...known, minutes: Number(minutes) };
    }
    case 'opening':
    case 'rule':
      return { ...known, [keyword]: rest };
    case 'exercise':
      return { ...known, exercise: known?.exercise === undefined ? rest : `${known.exercise}\n${rest}` };
    case 'marking':
      return { ...known, marking: [...(known?.marking ?? []), rest] };
    default:
      return null;
  }
}

function refuseWord(word: string, words: object): never {
  const text = excerpt(word);
  const known = Object.keys(words);
  return refuse({ type: 'unknownOption', text, hint: closestSpelling(text, known) ?? known.join(', ') });
}

const ENTRIES = /^(?:entry|entries|条目) ?([1-9]\d{0,8})(?: ?(?:to|[-–到]) ?([1-9]\d{0,8}))?$/i;

/**
 * Whether a word is meant as a server instead of a topic. Topics start with a lowercase letter, so `Bob` is a name
 * unless it's close to a topic's spelling.
 */
function isMeantAsServer(word: string, names: readonly string[]): boolean {
  if (findServer(names, word) !== null || /\d$/.test(word)) return true;
  if (keyOf(TOPICS, word) || closestSpelling(word, Object.keys(TOPICS))) return false;
  return /^\p{Lu}|^.$/u.test(word) || names.some((name) => !/^\p{Lu}/u.test(name));
}

/** Parses a list such as `S1 S2, entry 3, client`. */
function subjectIn(list: string, names: readonly string[]): StepSubject {
  const servers: ServerId[] = [];
  const ranges: { from: number; to: number }[] = [];
  const topics: (keyof typeof TOPICS)[] = [];
  for (const item of list.split(',').map((one) => one.trim())) {
    const entries = ENTRIES.exec(item);
    if (entries !== null) {
      ranges.push({ from: Number(entries[1]), to: Number(entries[2] ?? entries[1]) });
      continue;
    }
    for (const word of keyOf(TOPICS, item) ? [item] : namesIn(names, item)) {
      if (isMeantAsServer(word, names)) servers.push(serverNamed(names, word));
      else topics.push(keyOf(TOPICS, word) ?? refuseWord(word, TOPICS));
    }
  }
  const marks = Object.fromEntries(topics.filter((topic) => topic in MARKS).map((topic) => [topic, true]));
  const claim = claimOf(topics, servers, ranges[0]?.from);
  if (claim !== null) return { ...marks, claim };
  const holders = servers.length > 0 ? servers : names.map((_, i) => i + 1);
  return {
    ...marks,
    ...(servers.length > 0 && { servers }),
    ...(ranges.length > 0 && { cells: ranges.map((range) => ({ servers: holders, ...range })) }),
  };
}

function claimOf(topics: readonly string[], servers: readonly ServerId[], index?: number): StepClaim | null {
  const [server, ...others] = servers;
  const needs = (example: string) =>
    refuse({ type: 'unknownLine', text: topics.join(', '), hint: null, forms: [`about ${example}`] });
  if (topics.includes('copies')) {
    return server && index ? { type: 'copies', server, index } : needs('S1, entry 2, copies');
  }
  if (topics.includes('overlap')) {
    return others.length === 1 && index !== 0
      ? {
          type: 'overlap',
          of: [index === undefined ? { candidate: server } : { server, index }, { candidate: others[0] }],
        }
      : needs('S1 S3, entry 2, overlap');
  }
  if (topics.includes('last entries')) {
    return others.length > 0 ? { type: 'lastEntries', server, others } : needs('S1 S3, last entries');
  }
  if (!topics.includes('members')) return null;
  const count = topics.includes('votes') ? 'votes' : index;
  return server ? { type: 'members', of: servers, ...(count && { count }) } : needs('S1, members');
}
