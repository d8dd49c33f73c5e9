/** The moves on a puzzle's board, and the scenario lines that carry them out. */
import type { ServerId, Term } from '../cluster-model';
import type { Instruction, ServerAction } from '../scenario-text/scenario-types';
import type { Spelling } from '../scenario-text/syntax/line-spelling';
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
  if (move.type === 'talk') {
    const [from, to, kind] = [name(move.from), name(move.to), talkKindOf(hosts[move.from - 1], move.to)];
    if (kind === 'ask') return [spelling.ask(from, to)];
    return [spelling.with((kind === 'send' ? spelling.heartbeats : spelling.timeout)(from), { sentTo: [to] })];
  }
  const server = name(move.server);
  if (move.type === 'write')
    return [spelling.with(spelling.write(`x←${freshWord(run, spelling)}`, server), { sentTo: [] })];
  if (move.type === 'read') return [spelling.with(spelling.read('x', server), { sentTo: [] }) + spelling.secondClient];
  const mustCrash = move.type === 'restart' && hosts[move.server - 1].status !== 'crashed';
  return [...(mustCrash ? [spelling.servers.crash(server)] : []), spelling.servers[move.type](server)];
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
