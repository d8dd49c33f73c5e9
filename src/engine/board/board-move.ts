/** The moves on a puzzle's board, and the scenario lines that carry them out. */
import type { ServerId, Term } from '../cluster-model';
import type { Instruction, ServerAction } from '../scenario-text/scenario-types';
import { awaitsVote, type Run, type ServerHost } from '../sim';

export type BoardMove =
  /** If `from` is a leader, it sends its log to `to`. Otherwise it asks `to` for a vote. */
  | { readonly type: 'talk'; readonly from: ServerId; readonly to: ServerId }
  | { readonly type: 'write' | ServerAction; readonly server: ServerId };

/**
 * What a `talk` move does. A leader can `send` its log, a candidate can `ask` one more server for a vote in its current
 * term, and otherwise the server must `stand` for election in a new term.
 */
export type TalkKind = 'send' | 'stand' | 'ask';

export function talkKindOf({ server }: ServerHost, to: ServerId): TalkKind {
  if (server.role === 'leader') return 'send';
  return server.role === 'candidate' && awaitsVote(server, to) ? 'ask' : 'stand';
}

/** The term of a `talk` move's request: the sender's current term, or the next one if it starts an election. */
export const termOfTalk = (host: ServerHost, to: ServerId): Term =>
  host.server.currentTerm + Number(talkKindOf(host, to) === 'stand');

const ENGLISH = {
  words: ['tea', 'jam', 'cake', 'honey', 'rice', 'plum', 'salt', 'egg', 'fig', 'nut'],
  send: (from: string, to: string) => `${from} sends heartbeats, only to ${to}`,
  stand: (from: string, to: string) => `${from} times out, only to ${to}`,
  ask: (from: string, to: string) => `${from} asks ${to} for its vote`,
  write: (at: string, word: string) => `write x←${word} at ${at}, only to nobody`,
  read: (at: string) => `read x at ${at}, only to nobody, from client 2`,
  crash: (server: string) => `crash ${server}`,
  restart: (server: string) => `restart ${server}`,
  wipe: (server: string) => `wipe ${server}`,
};

export type Spelling = typeof ENGLISH;

const CHINESE: Spelling = {
  words: ['茶', '果酱', '蛋糕', '蜂蜜', '米饭', '李子', '盐', '鸡蛋', '红枣', '花生'],
  send: (from, to) => `${from} 发送心跳，只发给 ${to}`,
  stand: (from, to) => `${from} 超时，只发给 ${to}`,
  ask: (from, to) => `${from} 向 ${to} 拉票`,
  write: (at, word) => `向 ${at} 写入 x←${word}，谁也收不到`,
  read: (at) => `从 ${at} 读取 x，谁也收不到，来自客户端 2`,
  crash: (server) => `${server} 宕机`,
  restart: (server) => `${server} 重启`,
  wipe: (server) => `清空 ${server} 的磁盘`,
};

/** The wording of the moves' scenario lines in the language with this tag. */
export const spellingOf = (language: string): Spelling => (language.startsWith('zh') ? CHINESE : ENGLISH);

export const serverNameIn = ({ config }: Run, id: ServerId): string => config.names?.[id - 1] ?? `S${id}`;

/** A value that the run hasn't written yet, so that every entry looks different. */
function freshWord({ actions, config }: Run, { words }: Spelling): string {
  const written = [
    ...actions.map(({ action }) => (action.type === 'clientRequest' ? action.operation : null)),
    ...(config.initial ?? []).flatMap(({ commands = [] }) => commands),
  ];
  const used = new Set(written.map((operation) => operation?.type === 'put' && operation.value));
  for (let round = 1; ; round++) {
    const word = words.map((one) => (round === 1 ? one : one + round)).find((one) => !used.has(one));
    if (word !== undefined) return word;
  }
}

/** The scenario lines for a move. Restarting a running server takes two lines, because it must crash first. */
export function linesOfMove(move: BoardMove, run: Run, hosts: readonly ServerHost[], spelling: Spelling): string[] {
  const name = (id: ServerId) => serverNameIn(run, id);
  if (move.type === 'talk')
    return [spelling[talkKindOf(hosts[move.from - 1], move.to)](name(move.from), name(move.to))];
  const server = name(move.server);
  if (move.type === 'write') return [spelling.write(server, freshWord(run, spelling))];
  const mustCrash = move.type === 'restart' && hosts[move.server - 1].status !== 'crashed';
  return [...(mustCrash ? [spelling.crash(server)] : []), spelling[move.type](server)];
}

/**
 * The move that a scenario line makes, or null. A crash isn't a move, because it's part of the restart that follows.
 */
export function moveOfInstruction(line: Instruction): BoardMove | null {
  const single = (refs: readonly unknown[] | null) => (refs?.length === 1 && typeof refs[0] === 'number' ? refs[0] : 0);
  const talk = (from: ServerId, to: ServerId) => (from && to ? ({ type: 'talk', from, to } as const) : null);
  const at = (type: 'write' | ServerAction, server: ServerId) => (server ? { type, server } : null);
  switch (line.type) {
    case 'timeout':
      return talk(single(line.servers), single(line.only));
    case 'heartbeats':
    case 'askVote':
      return talk(single([line.server]), single(line.only));
    case 'request':
      return at(line.operations[0].type === 'read' ? 'read' : 'write', single([line.server]));
    case 'restart':
    case 'wipe':
      return at(line.type, single(line.servers));
    default:
      return null;
  }
}

export const serversOf = (move: BoardMove): ServerId[] => (move.type === 'talk' ? [move.from, move.to] : [move.server]);

/** The same move with different servers. `roles[0]` takes the place of S1, `roles[1]` of S2, and so on. */
export const recast = (move: BoardMove, roles: readonly ServerId[]): BoardMove =>
  move.type === 'talk'
    ? { ...move, from: roles[move.from - 1], to: roles[move.to - 1] }
    : { ...move, server: roles[move.server - 1] };
