/**
 * Resolves lines whose meaning depends on other lines of the same log. This runs after sorting, because a file may have
 * its newest line first.
 */
import { groupBy } from '../../../engine/utils';
import type { LogFactKind } from '../parse/log-facts';
import { isSameStep, type LoggedEvent, UNKNOWN_LOG_WRITER } from './logged-event';

/** The application that uses the Raft library announces an election win within this time. */
const MAX_ANNOUNCEMENT_DELAY_MS = 120_000;
/** Lines logged this soon before a startup banner may be part of the same startup. */
const MAX_BOOT_MS = 10_000;

/** @param events the events, in chronological order within each section */
export function resolveInContext(events: readonly LoggedEvent[]): LoggedEvent[] {
  const wins = groupBy(
    events.filter(({ kind }) => kind === 'led'),
    ({ log }) => log,
  );
  const repeatsWin = ({ log, at }: LoggedEvent) =>
    wins.get(log)?.some((win) => at === null || Math.abs(at - (win.at ?? at)) <= MAX_ANNOUNCEMENT_DELAY_MS);
  const leaders = new Map<string, LoggedEvent>();
  const candidacies = new Set(events.filter(({ kind }) => kind === 'probed' || kind === 'stood').map(candidacyOf));
  return withReasonsFirst(withWinsInOrder(events)).flatMap((event, i, all): LoggedEvent | LoggedEvent[] => {
    const { kind, section, group, writer } = event;
    // An excerpt may begin after the line in which a server became a candidate. Its requests prove that it did.
    if ((kind === 'requestedPreVote' || kind === 'requestedVote') && event.term !== null) {
      const start = { ...event, kind: kind === 'requestedVote' ? 'stood' : 'probed', other: null } as const;
      if (candidacies.has(candidacyOf(start))) return event;
      candidacies.add(candidacyOf(start));
      return [start, event];
    }
    if (kind === 'tookOffice') return repeatsWin(event) ? [] : { ...event, kind: 'led' };
    if (kind === 'banner') {
      const previous = all[i - 1];
      const isBooting = previous?.section === section && (event.at ?? 0) - (previous.at ?? 0) <= MAX_BOOT_MS;
      return isBooting ? [] : { ...event, kind: 'began' };
    }
    const key = `${section?.index} ${group} ${writer}`;
    if (kind === 'rumoured' || kind === 'heard') leaders.set(key, event);
    else if (kind === 'led' || kind === 'voted') leaders.delete(key);
    if (kind !== 'leaderDown') return event;
    const leader = leaders.get(key)?.other ?? null;
    if (leader === null || writer === UNKNOWN_LOG_WRITER) return [];
    return { ...event, kind: 'lostLeader', server: leader, other: writer, isOwn: false, isDisconnect: true };
  });
}

const candidacyOf = ({ kind, group, server, term }: LoggedEvent): string => `${kind} ${group} ${server} ${term}`;

const STEPS_OF_A_WIN: Partial<Record<LogFactKind, number>> = {
  stood: 0,
  gotPreVote: 0,
  voted: 0,
  led: 1,
  leads: 2,
  added: 2,
};

/**
 * Sorts the simultaneous lines of a win in hashicorp/raft, which a log collector may have shuffled. Other libraries put
 * the term in each line, so their order doesn't matter.
 */
function withWinsInOrder(events: readonly LoggedEvent[]): LoggedEvent[] {
  const isStep = ({ program, kind, at }: LoggedEvent) =>
    program === 'hashicorp' && at !== null && kind in STEPS_OF_A_WIN;
  const stepOf = ({ kind }: LoggedEvent) => STEPS_OF_A_WIN[kind] ?? 0;
  const moments: LoggedEvent[][] = [];
  for (const event of events) {
    const moment = moments.at(-1) ?? [];
    const [first] = moment;
    const isSimultaneous = first?.at === event.at && first.section === event.section && first.writer === event.writer;
    if (isSimultaneous && isStep(first) && isStep(event)) moment.push(event);
    else moments.push([event]);
  }
  return moments.flatMap((moment) => moment.sort((a, b) => stepOf(a) - stepOf(b)));
}

/**
 * Moves a leader's `lostQuorum` line ahead of the line with its new role. The leader logs them in that order, but a log
 * collector may swap simultaneous lines.
 */
function withReasonsFirst(events: readonly LoggedEvent[]): LoggedEvent[] {
  const sorted = [...events];
  for (const [i, reason] of events.entries()) {
    if (reason.kind !== 'lostQuorum' || reason.at === null) continue;
    let first = i;
    for (let j = i - 1; sorted[j]?.section === reason.section && isSameStep(sorted[j], reason); j--) {
      const { kind, server, group, at } = sorted[j];
      if (server !== reason.server || group !== reason.group) continue;
      if (kind === 'led' || kind === 'lostQuorum' || at === null) break;
      if (kind === 'follows') first = j;
    }
    if (first < i) sorted.splice(first, 0, ...sorted.splice(i, 1));
  }
  return sorted;
}

/**
 * The events in single-server groups that were later deleted. For example, a new RabbitMQ node leads its own metadata
 * store, which has the same name as the cluster's, until it joins the cluster.
 */
export function eventsOfDiscardedGroups(events: readonly LoggedEvent[]): Set<LoggedEvent> {
  const discarded = new Set<LoggedEvent>();
  if (!events.some(({ kind }) => kind === 'deleted')) return discarded;
  for (const log of groupBy(events, ({ group, writer }) => `${group} ${writer}`).values()) {
    let since: LoggedEvent[] = [];
    for (const event of log.toSorted((a, b) => (a.at ?? 0) - (b.at ?? 0))) {
      since.push(event);
      if (event.kind !== 'deleted') continue;
      if (since.every(({ other }) => other === null)) for (const one of since) discarded.add(one);
      since = [];
    }
  }
  return discarded;
}
