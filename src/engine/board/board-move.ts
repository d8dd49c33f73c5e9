/** A move on the board, and the lines of a scenario that carry it out. */
import type { ServerId, Term } from '../cluster-model';
import type { Instruction, ServerAction } from '../scenario-text/scenario-types';
import type { Run, ServerHost } from '../sim';

export type BoardMove =
  /** A leader sends its log. Any other server asks for a vote. */
  | { readonly type: 'talk'; readonly from: ServerId; readonly to: ServerId }
  | { readonly type: 'write' | ServerAction; readonly server: ServerId };

/** `stand`: it begins a new term. `ask`: a candidate asks one more server in its term. */
export type TalkKind = 'send' | 'stand' | 'ask';

export function talkKindOf({ server }: ServerHost, to: ServerId): TalkKind {
  if (server.role === 'leader') return 'send';
  const hasAnswered = server.votesGranted.includes(to) || server.votesRefused.includes(to);
  return server.role === 'candidate' && server.peers.includes(to) && !hasAnswered ? 'ask' : 'stand';
}

/** The term in which a server talks: its own, or the next if it stands. */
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

/** @param language a language tag */
export const spellingOf = (language: string): Spelling => (language.startsWith('zh') ? CHINESE : ENGLISH);

export const serverNameIn = ({ config }: Run, id: ServerId): string => config.names?.[id - 1] ?? `S${id}`;

/** A word that the run has not written yet, so that every entry can be told from the others. */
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

/** One line, or two for a running server that restarts. */
export function linesOfMove(move: BoardMove, run: Run, hosts: readonly ServerHost[], spelling: Spelling): string[] {
  const name = (id: ServerId) => serverNameIn(run, id);
  if (move.type === 'talk')
    return [spelling[talkKindOf(hosts[move.from - 1], move.to)](name(move.from), name(move.to))];
  const server = name(move.server);
  if (move.type === 'write') return [spelling.write(server, freshWord(run, spelling))];
  const mustCrash = move.type === 'restart' && hosts[move.server - 1].status !== 'crashed';
  return [...(mustCrash ? [spelling.crash(server)] : []), spelling[move.type](server)];
}

/** The move that a line makes, if any. A crash is none, since it belongs to the restart that follows. */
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

/** The same move with the servers in other roles. Index 0 of `roles` is who plays S1. */
export const recast = (move: BoardMove, roles: readonly ServerId[]): BoardMove =>
  move.type === 'talk'
    ? { ...move, from: roles[move.from - 1], to: roles[move.to - 1] }
    : { ...move, server: roles[move.server - 1] };
