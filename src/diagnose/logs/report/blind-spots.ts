/** Finds the periods in which the logs don't show what a server was doing. A killed or frozen process logs nothing. */
import { countLeadingMatches } from '../../../engine/utils';
import type { LoggedEvent } from '../analysis/logged-event';
import type { LogFactKind } from '../parse/log-facts';

/** Times are those of the log lines, in milliseconds. */
export interface Period {
  readonly from: number;
  readonly to: number;
}

/** How long a line vouches for its server. A running server answers a vote request well within this time. */
const FRESH_MS = 1000;

const ELECTIONS: ReadonlySet<LogFactKind> = new Set(['timedOut', 'probed', 'stood', 'led', 'lostLeader']);
export const EXITS: ReadonlySet<LogFactKind> = new Set(['stopped', 'crashed', 'lostData']);

/** Facts that prove that a server was running, even when another server logged them. */
const ACTS: ReadonlySet<LogFactKind> = new Set([
  'probed',
  'stood',
  'led',
  'voted',
  'deniedVote',
  'grantedPreVote',
  'deniedKeepingTerm',
]);

type TimedEvent = LoggedEvent & { readonly at: number };

/** Clocks may disagree, so an event is never dated before the one that it follows. */
export function timedEventsOf(run: readonly LoggedEvent[]): TimedEvent[] {
  let latest = -Infinity;
  return run.flatMap((event) => {
    if (event.at === null) return [];
    latest = Math.max(latest, event.at);
    return { ...event, at: latest };
  });
}

/** Whether an event shows a server running Raft. A banner doesn't, because it can precede the server's state. */
export const isSignOfLife = (
  { kind, server, other, isOwn }: LoggedEvent,
  isServer: (id: string) => boolean,
): boolean =>
  isServer(server)
    ? (isOwn && kind !== 'banner') || ACTS.has(kind)
    : (kind === 'heard' || kind === 'rumoured') && other !== null && isServer(other);

/**
 * A healthy cluster logs nothing either, so silence only makes a server's state unknown if it comes before the server's
 * first line, follows its exit, ends in a restart, or lasts through an election.
 */
export function silencesOf(events: readonly TimedEvent[], isServer: (id: string) => boolean): Period[] {
  if (events.length === 0) return [];
  const signs = events.filter((event) => isSignOfLife(event, isServer));
  const elections = events.filter(({ kind }) => ELECTIONS.has(kind));
  const starts = signs.filter(({ kind }) => kind === 'began');
  const firstAfter = (some: readonly TimedEvent[], time: number) =>
    some[countLeadingMatches(some, ({ at }) => at <= time)]?.at ?? Infinity;
  const later = signs.flatMap(({ at, kind }, i): Period | [] => {
    const to = signs[i + 1]?.at ?? Infinity;
    const stale = at + FRESH_MS;
    if (EXITS.has(kind)) return { from: at, to };
    if (stale < to && firstAfter(starts, at) < to + FRESH_MS) return { from: stale, to };
    const election = firstAfter(elections, stale);
    return election + FRESH_MS < to ? { from: election, to } : [];
  });
  return [{ from: -Infinity, to: signs[0]?.at ?? Infinity }, ...later];
}

/** The periods in which a server's Raft log may have grown past the last entry that a line mentioned. */
export function unknownLogEndsOf(events: readonly TimedEvent[], isServer: (id: string) => boolean): Period[] {
  const mentions = events.filter(({ isOwn, last, server }) => isOwn && last !== null && isServer(server));
  return [-Infinity, ...mentions.map(({ at }) => at + FRESH_MS)]
    .map((from, i) => ({ from, to: mentions[i]?.at ?? Infinity }))
    .filter(({ from, to }) => from < to);
}
