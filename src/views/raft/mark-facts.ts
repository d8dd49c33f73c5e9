/** Gathers the current facts about the mark that the reader is pointing at. */
import { isQuorum, membersOf, type Operation } from '../../engine/cluster-model';
import { MILLISECOND } from '../../engine/sim';
import { isNarratedInRounds } from '../../engine/trace/explain/protocol-rounds';
import type { Frame, ServerView } from '../../engine/trace/frame-types';
import { ableLeaderOf, talksTo } from '../../engine/trace/reach';
import type { StagePart } from '../../engine/trace/step-subject';
import type { Trace } from '../../engine/trace/trace-types';
import type { MarkFacts } from '../../i18n/mark-text-params';
import { committedEntries, isContradicted } from '../../picture/logs/committed-entries';
import { entryAtIndex } from '../../picture/logs/log-lookup';
import { originalOf } from '../../picture/logs/retries';
import { sidesAmong } from '../../picture/stage/layout/sides';
import type { PointedMark } from '../../picture/stage/pointer/pointed-mark';
import { countedMembershipOf } from '../../picture/stage/servers/server-state';
import { holds } from '../../steps/narration/writes';
import { formatOperation, withoutWordKey } from '../../store/texts/operation-text';

/**
 * Returns null for any message, and for a mark that's gone or has nothing to explain. The facts leave out any parts
 * that the picture hides.
 */
export function factsOfMark(
  trace: Trace,
  frame: Frame,
  mark: PointedMark,
  without: readonly StagePart[] = [],
): MarkFacts | null {
  const hides = (part: StagePart) => without.includes(part) || isNarratedInRounds(trace.kit);
  if (mark.type === 'message') return null;
  if (mark.type === 'link') return talksTo(frame, mark.from, mark.to) ? null : mark;
  if (mark.type === 'strip') return tallyOf(frame, mark.key) ?? { type: 'strip' };
  if (mark.type === 'cut') {
    const sides = sidesAmong(
      frame.servers.map(({ id }) => id),
      frame.network,
    );
    return sides.length > 1 ? { type: 'cut', sides } : null;
  }
  if (mark.type === 'client') {
    const open =
      frame.clients[mark.id - 1]?.pending.map(({ operation }) => formatOperation(operation as Operation)) ?? [];
    return { type: 'client', open: without.includes('keys') ? open.map(withoutWordKey) : open };
  }
  const server = frame.servers[(mark.type === 'server' ? mark.id : mark.server) - 1];
  if (server === undefined) return null;
  const { id, timer, status, configuration } = server;
  if (mark.type === 'server')
    return { type: 'server', id, state: status !== 'up' ? status : hides('roles') ? 'plain' : roleOf(frame, server) };
  if (mark.type !== 'entries') {
    if (mark.type === 'crown')
      return hides('roles') || status === 'crashed' || server.role === 'follower'
        ? null
        : { type: 'crown', id, isWon: server.role === 'leader' };
    if (mark.type === 'values') return { type: 'values', id };
    if (mark.type === 'snapshot') return { type: 'snapshot', id, index: server.base };
    if (timer?.kind !== 'election' || status !== 'up' || isNarratedInRounds(trace.kit)) return null;
    return { type: 'timer', id, milliseconds: Math.round(timer.remaining / MILLISECOND) };
  }
  if (mark.count > 1) return { type: 'entries', from: mark.from, to: mark.from + mark.count - 1 };
  const entry = entryAtIndex(server.log, mark.from);
  if (entry === null) return null;
  if (entry.command.type === 'noop') return { type: 'noop' };
  const original = isNarratedInRounds(trace.kit) ? null : originalOf(entry);
  if (original !== null)
    return {
      type: 'retry',
      original: hides('indexes') ? null : original.index,
      isSkipped: !frame.options.off.includes('noDedup'),
    };
  const members = membersOf(configuration);
  const holders = members.filter((one) => one <= frame.servers.length && holds(frame.servers[one - 1].log, entry));
  const hasRival = frame.servers.some(({ log }) => log.index >= entry.index && !holds(log, entry));
  const where = {
    type: 'entry',
    id,
    index: hides('indexes') ? null : entry.index,
    term: hasRival && !hides('terms') ? entry.term : null,
    holders: holders.length,
    all: members.length,
  } as const;
  if (hides('commit')) return { ...where, state: 'plain' };
  if (!isContradicted(committedEntries(trace, { ...frame, servers: [] }), frame, entry)) {
    if (entry.index <= server.commitIndex) return { ...where, state: 'known' };
    if (committedEntries(trace, frame).some((last) => holds(last, entry))) return { ...where, state: 'unaware' };
  }
  return { ...where, state: isQuorum(configuration, holders) ? 'uncounted' : 'minority' };
}

function roleOf(frame: Frame, server: ServerView) {
  if (server.role === 'leader') return server === ableLeaderOf(frame) ? 'leader' : 'stranded';
  if (server.role !== 'follower') return 'candidate';
  return countedMembershipOf(server, frame) === 'voter' ? 'follower' : 'outsider';
}

function tallyOf({ servers }: Frame, key: string): MarkFacts | null {
  const [name, owner, of, index] = key.split(' ');
  const server = name === 'tally' ? servers[Number(owner) - 1] : undefined;
  if (server?.votes == null || (of !== 'votes' && (of !== 'copies' || server.matchIndex === null))) return null;
  const members = membersOf(server.configuration);
  const counts = (id: number) =>
    of === 'votes'
      ? server.votes?.[id - 1] === 'granted'
      : id === server.id || (server.matchIndex?.[id] ?? 0) >= Number(index);
  return {
    type: 'tally',
    id: server.id,
    isVotes: of === 'votes',
    yes: members.filter(counts).length,
    all: members.length,
  };
}
