/**
 * Separates Raft groups. A program may run many of them, a folder may hold logs of several clusters, and a recreated
 * cluster starts again at term 1. Terms and leaders of different groups are unrelated.
 */
import { groupBy } from '../../../engine/utils';
import type { LogFactCollector, LoggingProgram } from '../parse/log-facts';
import { isHostAndPort } from '../parse/parse-line-fields';
import { type LoggedEvent, possibleTermsOf, UNKNOWN_LOG_WRITER } from './logged-event';
import { isUnknownWriterId, type ServerIdentities } from './server-identities';

export interface LoggedRaftGroup {
  readonly program: LoggingProgram;
  /**
   * The group's name in the logs, or null if it has none. To tell unnamed groups apart, clusters are named after their
   * servers, and recordings after their files.
   */
  readonly name: string | null;
  /** The group's lifetimes, oldest first. Recreating the cluster starts a new run, whose terms start over. */
  readonly runs: readonly (readonly LoggedEvent[])[];
  /** Whether the log lines have no terms, so elections are numbered instead. */
  readonly isCounted: boolean;
  /** The IDs of all servers known to have been in the group at any time. */
  readonly servers: readonly string[];
}

export function splitIntoRaftGroups(
  happenings: readonly LoggedEvent[],
  { members, together, sections }: LogFactCollector,
  servers: ServerIdentities,
): LoggedRaftGroup[] {
  const processes = happenings.filter(isOfProcess);
  const found = groupBy(
    happenings.filter((one) => !isOfProcess(one)),
    ({ program, group }) => `${program} ${group ?? ''}`,
  );
  const links = [...together].map(([a, b]) => [servers.root(a), servers.root(b)] as const);
  // The servers mentioned in a single server's log belong to that server's cluster.
  for (const section of sections) {
    const [writer, another] = new Set(
      [...section.writers.values()].flatMap((ids) => [...ids].map((id) => servers.root(id))),
    );
    if (writer !== undefined && another === undefined)
      for (const id of section.mentioned) links.push([writer, servers.root(id)]);
  }
  return [...found].flatMap(([key, all]) => {
    const [{ program, group: name }] = all;
    const voters = [...new Set([...(members.get(key) ?? [])].map((id) => servers.root(id)))];
    // hashicorp/raft names servers by ID or by address, so an ID with no known address may be a duplicate.
    const isComparable = (id: string) => program !== 'hashicorp' || servers.idsOf(id).some(isHostAndPort);
    const parts = name === null ? clustersOf(all, voters, links, isComparable) : [{ all, ids: idsIn(all, voters) }];
    return parts.map(({ all: own, ids }) => ({
      program,
      isCounted: own.some(({ kind }) => kind === 'stood' || kind === 'led') && !own.some(tellsTerm),
      name:
        parts.length > 1
          ? [...ids]
              .map((id) => servers.name(id))
              .sort()
              .join(', ')
          : name,
      runs: runsOf(
        numberElections(
          [...own, ...processes.filter((one) => one.program === program && ids.has(one.server))].sort(byPlace),
        ),
      ),
      servers:
        program === 'hashicorp' || [...ids].some(isUnknownWriterId) ? withoutAliases(own, ids, servers) : [...ids],
    }));
  });
}

const byPlace = (a: LoggedEvent, b: LoggedEvent): number => a.place - b.place;

/** Whether an event is the start or stop of a process, which affects every Raft group that the process hosts. */
export const isOfProcess = ({ kind, group, term }: LoggedEvent): boolean =>
  group === null && term === null && (kind === 'began' || kind === 'stopped');

const FACTS_WITH_TERM: ReadonlySet<string> = new Set(['stood', 'led', 'heard', 'rumoured']);
const tellsTerm = ({ kind, term }: LoggedEvent): boolean => FACTS_WITH_TERM.has(kind) && term !== null;

/** Numbers the elections chronologically if the log lines don't include terms. */
function numberElections(all: readonly LoggedEvent[]): readonly LoggedEvent[] {
  if (all.some(tellsTerm) || !all.some(({ kind }) => kind === 'stood' || kind === 'led')) return all;
  const stood = new Map<string, number>();
  let term = 0;
  return all.map((one) => {
    if (one.kind === 'stood') stood.set(one.server, ++term);
    if (one.kind === 'follows' || one.kind === 'heard') stood.delete(one.server);
    if (one.kind !== 'stood' && one.kind !== 'led') return { ...one, term: null };
    const number = stood.get(one.server) ?? ++term;
    if (one.kind === 'led') stood.delete(one.server);
    return { ...one, term: number, termRange: possibleTermsOf(one) };
  });
}

/**
 * Facts that show that their `server` is a voting member. `follows` isn't included, because non-members can follow a
 * leader too.
 */
const MEMBER_ONLY_FACTS: ReadonlySet<string> = new Set([
  'probed',
  'stood',
  'led',
  'leads',
  'lostLeader',
  'voted',
  'deniedVote',
  'unreachable',
  'lostQuorum',
]);

function idsIn(all: readonly LoggedEvent[], members: readonly string[]): Set<string> {
  const ids = new Set(members);
  for (const { server, other, kind } of all) {
    if (MEMBER_ONLY_FACTS.has(kind) && server !== UNKNOWN_LOG_WRITER) ids.add(server);
    if (other !== null && kind === 'heard') ids.add(other);
  }
  // Logs that contain only warnings may not name any members, so fall back to the servers that wrote them.
  return ids.size > 0 ? ids : new Set(all.flatMap(({ server, isOwn }) => (isOwn ? [server] : [])));
}

/**
 * Drops servers that may be duplicates under another name. The same server can appear under its ID, under its address,
 * or as the unidentified author of a log file.
 */
function withoutAliases(all: readonly LoggedEvent[], ids: ReadonlySet<string>, servers: ServerIdentities): string[] {
  const logs = groupBy(
    all.filter(({ isOwn }) => isOwn),
    ({ server }) => server,
  );
  const callsOther = (writer: string, id: string) =>
    logs
      .get(writer)
      ?.some(
        ({ section }) =>
          section !== null && !servers.pasted.has(section) && servers.idsOf(id).some((one) => section.others.has(one)),
      ) ?? false;
  const isAliasOf = (id: string, other: string): boolean => {
    if (logs.has(id)) return isUnknownWriterId(id) && !logs.has(other) && !callsOther(id, other);
    if (isUnknownWriterId(other) || !servers.mayBeAliases(id, other)) return false;
    return logs.has(other) ? !callsOther(other, id) : !isHostAndPort(id);
  };
  return [...ids].filter((id) => ![...ids].some((other) => isAliasOf(id, other)));
}

/**
 * Splits servers into clusters that never mention each other. A set of servers counts as a cluster only if it has an
 * event in `MEMBER_ONLY_FACTS` or has heard from a leader.
 */
function clustersOf(
  all: readonly LoggedEvent[],
  members: readonly string[],
  together: readonly (readonly [string, string])[],
  isComparable: (id: string) => boolean,
): { all: LoggedEvent[]; ids: Set<string> }[] {
  const links = new Map<string, string>();
  const root = (id: string): string => {
    const next = links.get(id);
    return next === undefined ? id : root(next);
  };
  const link = (a: string, b: string) => {
    if (root(a) !== root(b)) links.set(root(a), root(b));
  };
  for (const [a, b] of together) link(a, b);
  for (const { server, other } of all) if (other !== null && server !== UNKNOWN_LOG_WRITER) link(server, other);
  const parts = groupBy(all, ({ server, other }) =>
    root(server === UNKNOWN_LOG_WRITER ? (other ?? UNKNOWN_LOG_WRITER) : server),
  );
  const led = [...parts].filter(([, part]) => part.some(({ kind }) => MEMBER_ONLY_FACTS.has(kind) || kind === 'heard'));
  // A server that mentions no peers could be in any cluster. Split only if at least two clusters have several known
  // members, or if two of them elected a leader in the same term.
  const named = led.filter(([key]) => [...members].filter((id) => root(id) === key && isComparable(id)).length > 1);
  const terms = led.flatMap(([, part]) => [
    ...new Set(part.flatMap(({ kind, term }) => (kind === 'led' && term !== null ? [term] : []))),
  ]);
  const isClear = new Set(terms).size === terms.length;
  if (led.length < 2 || (named.length < 2 && isClear)) return [{ all: [...all], ids: idsIn(all, members) }];
  return led.map(([key, part]) => ({
    all: part,
    ids: new Set([...idsIn(part, []), ...members.filter((id) => root(id) === key)]),
  }));
}

/** If terms go backward more than this many times per server, assume that the logs mix several Raft groups. */
const MIXED_GROUPS_THRESHOLD = 4;

/** The term that a server says it is in. */
const ownTerm = ({ isOwn, term }: LoggedEvent): number | null => (isOwn ? term : null);

/** A point in the logs where a server's term goes backward. */
interface TermRegression {
  readonly at: number;
  /** The term that the server had reached before it went backward. */
  readonly former: number;
  /** Whether the server has taken part in an election, or heard from a leader, in a term that it had already passed. */
  isNew: boolean;
}

/**
 * Splits a group's events wherever the cluster was recreated, which shows up as most servers holding elections in terms
 * that they had already passed. If just one server falls back to an older term and catches up, it only lost its state.
 */
function runsOf(all: readonly LoggedEvent[]): LoggedEvent[][] {
  // Without timestamps, the order of the lines proves nothing.
  if (!all.some(({ at }) => at !== null)) return [[...all]];
  const terms = new Map<string, number>();
  const returns = new Map<string, TermRegression>();
  const writers = new Set(all.filter((one) => ownTerm(one) !== null).map(({ server }) => server));
  const runs: LoggedEvent[][] = [];
  let rest = [...all.keys()];
  let count = 0;
  for (const [i, one] of all.entries()) {
    const term = ownTerm(one);
    if (term === null) continue;
    const { server, kind } = one;
    const before = terms.get(server) ?? 0;
    terms.set(server, term);
    if (term < before) {
      returns.set(server, { at: i, former: Math.max(before, returns.get(server)?.former ?? 0), isNew: false });
      count++;
    }
    const back = returns.get(server);
    if (back === undefined) continue;
    if (kind === 'heard' ? term < back.former : term <= back.former && ELECTION_FACTS.has(kind)) back.isNew = true;
    else if (term >= back.former && !back.isNew) returns.delete(server);
    const anew = new Map([...returns].filter(([, { isNew }]) => isNew));
    // A server that lost its state also starts elections in old terms, but those elections don't produce a leader.
    if (anew.size * 2 <= writers.size || (writers.size === 1 && kind !== 'led' && kind !== 'heard')) continue;
    const begun = Math.min(...[...anew.values()].map(({ at }) => at));
    const isAfter = (index: number) => index >= (returns.get(writerOf(all[index]))?.at ?? begun);
    runs.push(rest.filter((index) => !isAfter(index)).map((index) => all[index]));
    rest = rest.filter(isAfter);
    returns.clear();
  }
  if (count > MIXED_GROUPS_THRESHOLD * writers.size) return [[...all]];
  return [...runs, rest.map((index) => all[index])];
}

const ELECTION_FACTS: ReadonlySet<string> = new Set(['stood', 'voted', 'led']);

const writerOf = ({ isOwn, server, other }: LoggedEvent): string => (isOwn ? server : (other ?? server));
