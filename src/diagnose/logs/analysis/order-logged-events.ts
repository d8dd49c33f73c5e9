/**
 * Sorts log events by timestamp, after correcting for clocks that disagree. Clock skew shows when an effect, such as a
 * vote, has an earlier timestamp than its cause.
 */
import { groupBy } from '../../../engine/utils';
import {
  type LogFactCollector,
  type LogFactKind,
  type LogFileSection,
  type ParsedLogFact,
  REQUEST_RETRY_WINDOW_MS,
} from '../parse/log-facts';
import { calendarDateOf, DAY_MS, withYear } from '../parse/timestamps';
import { inferTerms } from './infer-terms';
import { CLOCK_SKEW_TOLERANCE_MS, type LoggedEvent, UNKNOWN_LOG_WRITER } from './logged-event';
import { eventsOfDiscardedGroups, resolveInContext } from './resolve-in-context';
import { logStreamKey, type ServerIdentities } from './server-identities';

interface WrongClock {
  readonly server: string;
  readonly other: string;
  /** The least amount by which the clocks differ, in milliseconds. Positive if `server` is ahead of `other`. */
  readonly by: number;
  /** Whether the two servers seem to be in different time zones. If so, `by` is the offset between the zones. */
  readonly isZone: boolean;
  /** The evidence of clock skew: an event whose timestamp is earlier than that of its cause. */
  readonly effect: LoggedEvent;
  readonly cause: LoggedEvent;
}

export type LoggedEventOrder = ReturnType<typeof orderLoggedEvents>;

export function orderLoggedEvents(evidence: LogFactCollector, servers: ServerIdentities) {
  const shifts = shiftsOf(evidence.sections);
  const directions = directionsOf(evidence);
  const known = withoutNamelessCopies(evidence.facts, servers)
    .map((fact) => ({ fact, place: fact.record * (directions.get(fact.section) ?? 1) }))
    .sort((a, b) => a.fact.section.index - b.fact.section.index || a.place - b.place)
    .flatMap(({ fact }) => loggedEventOf(fact, servers, shifts.get(fact.section) ?? 0));
  const unique = withoutCopies(known);
  const discarded = eventsOfDiscardedGroups(unique);
  const complete = inferTerms(resolveInContext(unique.filter((one) => !discarded.has(one))));
  const proven = causeEffectGaps(complete);
  const gaps = [...proven, ...timeZoneGaps(complete, proven)];
  const { clocks, sections, ahead } = clocksOf(complete, gaps);
  const clockOf = agreeingClocks(gaps.filter(({ from, to }) => ahead.get(from) === ahead.get(to)));
  for (const event of complete) event.clock = clockOf(event.writer);
  const corrected = (one: LoggedEvent) => moved(one, -(one.section === null ? 0 : (sections.get(one.section) ?? 0)));
  return {
    happenings: sortByTime(complete.map(corrected)),
    /** The clocks that differ from most others. */
    clocks: clocks.map((clock) => ({ ...clock, effect: corrected(clock.effect) })),
    /** Servers that led a one-server group and later deleted it. The events of such groups are left out. */
    ledAlone: [...new Set([...discarded].flatMap(({ kind, server }) => (kind === 'led' ? server : [])))],
    clockOf,
    /** Corrects a timestamp from this section for clock skew. */
    timeOf: (section: LogFileSection, at: number) => at + (shifts.get(section) ?? 0) - (sections.get(section) ?? 0),
  };
}

/**
 * Drops duplicate lines that don't say which server logged them. When logs are pasted together, only one of the copies
 * may get attributed to a server, so `withoutCopies` would miss the duplicate.
 */
function withoutNamelessCopies(facts: readonly ParsedLogFact[], { pasted }: ServerIdentities): ParsedLogFact[] {
  const seen = new Set<string>();
  return facts.filter(({ section, server, at, isCoarse, group, kind, other, term }) => {
    if (server !== null || at === null || isCoarse || !pasted.has(section)) return true;
    const key = `${section.file} ${at} ${group} ${kind} ${other} ${term}`;
    return !seen.has(key) && seen.add(key);
  });
}

/** Drops duplicate events, which appear when a log is included twice or two excerpts overlap. */
function withoutCopies(happenings: readonly LoggedEvent[]): readonly LoggedEvent[] {
  const times = Float64Array.from(happenings, ({ at }) => at ?? Number.NaN);
  const byTime = Uint32Array.from(happenings.keys()).sort((a, b) => times[a] - times[b] || a - b);
  const copies = new Set<LoggedEvent>();
  let [same, time] = [new Set<string>(), Number.NaN];
  for (const i of byTime) {
    const one = happenings[i];
    if (one.at === null) continue;
    if (one.at !== time) [same, time] = [new Set(), one.at];
    const key = `${one.program} ${one.group} ${one.kind} ${one.server} ${one.other} ${one.term} ${one.reason} ${one.isOwn}`;
    if (same.has(key)) copies.add(one);
    same.add(key);
  }
  return copies.size === 0 ? happenings : happenings.filter((one) => !copies.has(one));
}

/** Sorts by time, but keeps each server's lines in log order, even if its threads wrote timestamps out of order. */
function sortByTime(happenings: readonly LoggedEvent[]): LoggedEvent[] {
  let section: LogFileSection | null = null;
  let previous = 0;
  const latestByWriter = new Map<string, number>();
  return happenings
    .map((one) => {
      if (one.section !== section) {
        latestByWriter.clear();
        previous = Number.NEGATIVE_INFINITY;
      }
      section = one.section;
      previous = Math.max(latestByWriter.get(one.writer) ?? Number.NEGATIVE_INFINITY, one.at ?? previous);
      if (one.writer !== UNKNOWN_LOG_WRITER) latestByWriter.set(one.writer, previous);
      return { one, at: previous };
    })
    .sort((a, b) => (a.at === b.at ? 0 : a.at - b.at))
    .map(({ one }, place) => Object.assign(one, { place }));
}

const moved = (one: LoggedEvent, by: number): LoggedEvent =>
  by === 0 || one.at === null ? one : { ...one, at: one.at + by, until: (one.until ?? one.at) + by };

/** Each section's order: 1 for oldest first, -1 for newest first. If it's unclear, the rest of the file decides. */
function directionsOf({ sections, facts }: LogFactCollector): ReadonlyMap<LogFileSection, 1 | -1> {
  const directions = new Map<LogFileSection, 1 | -1>();
  for (const file of groupBy(sections, (section) => section.file).values()) {
    const fileTrend =
      file.reduce((sum, { trend }) => sum + trend, 0) ||
      termTrend(facts.filter(({ section }) => section.file === file[0].file));
    // Treat a section as oldest first if most of its timestamps increase, even if time jumps back where two logs were
    // joined. If it's too close to tell, follow the file's trend.
    const directionOf = ({ direction, trend }: LogFileSection) =>
      direction < 0 && (trend === 0 || trend === -1 ? fileTrend : trend) > 0 ? 1 : direction;
    const fileDirection = file.reduce((sum, section) => sum + directionOf(section), 0);
    for (const section of file)
      directions.set(section, (directionOf(section) || fileDirection || section.trend) < 0 ? -1 : 1);
  }
  return directions;
}

/** How many more times a server's term rises than falls from one line to the next. */
function termTrend(facts: readonly ParsedLogFact[]): number {
  const stated = facts.filter(({ server, term }) => server !== null && term !== null);
  return stated.slice(1).reduce((sum, { server, group, term }, i) => {
    const previous = stated[i];
    return server === previous.server && group === previous.group
      ? sum + Math.sign((term ?? 0) - (previous.term ?? 0))
      : sum;
  }, 0);
}

/** Time offsets for sections whose timestamps have no year or date, chosen to put them near a fully dated section. */
function shiftsOf(sections: readonly LogFileSection[]): Map<LogFileSection, number> {
  const shifts = new Map<LogFileSection, number>();
  const whole = sections.find(({ lacks, first }) => lacks === 'nothing' && first !== null)?.first ?? null;
  if (whole === null) return shifts;
  for (const section of sections) {
    const { lacks, first } = section;
    if (first === null || lacks === 'nothing') continue;
    const { year } = calendarDateOf(whole);
    const near = [year - 1, year, year + 1].map((one) => withYear(first, one));
    const time =
      lacks === 'date'
        ? first + Math.round((whole - first) / DAY_MS) * DAY_MS
        : near.reduce((best, one) => (Math.abs(one - whole) < Math.abs(best - whole) ? one : best));
    shifts.set(section, time - first);
  }
  return shifts;
}

/** Maps a fact that one server logs about a peer to what that peer must have done. */
const IMPLIED_PEER_FACTS: Partial<Record<LogFactKind, LogFactKind>> = {
  gotVote: 'voted',
  gotVoteDenial: 'deniedVote',
  gotPreVote: 'gotPreVote',
  gotPreVoteDenial: 'gotPreVoteDenial',
  grantedPreVote: 'probed',
  deniedKeepingTerm: 'probed',
  sawCandidate: 'stood',
  toldToStand: 'transferBegan',
  leads: 'leads',
  lostLeader: 'lostLeader',
  answeredLate: 'answeredLate',
  removed: 'removed',
  added: 'added',
  learner: 'learner',
};

/** These facts are about the server that logged them, unless the line names another server. */
const REFLEXIVE: ReadonlySet<LogFactKind> = new Set(['leads', 'lostLeader', 'removed', 'learner']);

/** Facts about a pre-vote or vote request that also imply how the logging server replied. */
const REPLIES: Partial<Record<LogFactKind, LogFactKind>> = {
  grantedPreVote: 'gotPreVote',
  deniedKeepingTerm: 'gotPreVoteDenial',
};

function loggedEventOf(fact: ParsedLogFact, servers: ServerIdentities, shift: number): LoggedEvent[] {
  const { kind, program, group, term, formerTerm, reason, last, isCoarse, times, section } = fact;
  // In a newest-first log, a repeated fact's last occurrence is read first, so swap its start and end.
  const isReversed = (fact.until ?? 0) < (fact.at ?? 0);
  const [at, until] = isReversed ? [fact.until, fact.at] : [fact.at, fact.until];
  const [line, lastLine] = isReversed ? [fact.lastLine, fact.line] : [fact.line, fact.lastLine];
  const writer = servers.writer(section, program, group, fact);
  const named = fact.server === null ? null : servers.root(fact.server);
  const other = fact.other === null ? null : servers.root(fact.other);
  // Keep a line from an unidentified server if it names another server, such as its leader, or reports lost data.
  const subject = named ?? writer ?? (other === null && kind !== 'lostData' ? null : UNKNOWN_LOG_WRITER);
  if (subject === null) return [];
  const stated: LoggedEvent = {
    place: 0,
    kind,
    program,
    group,
    term,
    formerTerm,
    reason,
    last,
    isCoarse,
    times,
    section,
    line,
    lastLine,
    server: subject,
    other: other === subject && REFLEXIVE.has(kind) ? null : other,
    at: at === null ? null : at + shift,
    until: until === null ? null : until + shift,
    file: section.file,
    log: logStreamKey(section),
    writer: writer ?? subject,
    clock: UNKNOWN_LOG_WRITER,
    isOwn: subject === (writer ?? named) && subject !== UNKNOWN_LOG_WRITER,
  };
  const [impliedKind, reply] = [IMPLIED_PEER_FACTS[kind], REPLIES[kind]];
  if (impliedKind === undefined || (REFLEXIVE.has(kind) && stated.other === null)) return [stated];
  if (other === null || other === subject) return [];
  const implied: LoggedEvent = { ...stated, kind: impliedKind, server: other, other: subject, isOwn: false };
  if (reply !== undefined) return [implied, { ...stated, kind: reply }].map((one) => ({ ...one, term: null }));
  return subject === UNKNOWN_LOG_WRITER && !REFLEXIVE.has(kind) ? [] : [implied];
}

/**
 * Maps a fact in a server's own log to what the peer that it names must have done earlier in that term. For example, a
 * server can't vote for a candidate before that candidate has started its election.
 */
const CAUSE_OF_OWN_FACT: Partial<Record<LogFactKind, LogFactKind>> = {
  voted: 'stood',
  deniedVote: 'stood',
  follows: 'stood',
  heard: 'led',
};
const CAUSE_OF_RECEIPT: Partial<Record<LogFactKind, LogFactKind>> = { voted: 'voted', stood: 'stood' };

/**
 * Measures the time from causes to their effects on other servers, to detect clock skew. Only a negative gap proves
 * skew, because a long gap could just mean that a server was paused.
 */
function causeEffectGaps(happenings: readonly LoggedEvent[]): CauseEffectGap[] {
  const causes = new Map<string, LoggedEvent[]>();
  const keyOf = ({ program, group, term }: LoggedEvent, kind: LogFactKind, server: string | null) =>
    `${program} ${group} ${term} ${kind} ${server}`;
  for (const one of happenings) {
    if (!one.isOwn || one.at === null || (one.kind !== 'stood' && one.kind !== 'led' && one.kind !== 'voted')) continue;
    const key = keyOf(one, one.kind, one.server);
    const list = causes.get(key);
    if (list === undefined) causes.set(key, [one]);
    else if (list.length < 8) list.push(one);
  }
  const gaps = new Map<string, CauseEffectGap>();
  for (const effect of happenings) {
    const { kind, isOwn, server, other, at } = effect;
    const causeKind = (isOwn ? CAUSE_OF_OWN_FACT : CAUSE_OF_RECEIPT)[kind];
    if (at === null || other === null || effect.term === null || causeKind === undefined) continue;
    const [from, to] = isOwn ? [other, server] : [server, other];
    const cause = nearestCause(effect, causes.get(keyOf(effect, causeKind, from)));
    if (cause === undefined) continue;
    const by = at - (cause.at ?? at);
    const key = `${from}\n${to}`;
    if (by < (gaps.get(key)?.by ?? Number.POSITIVE_INFINITY)) gaps.set(key, { from, to, by, cause, effect });
  }
  return [...gaps.values()];
}

const ZONE_STEP_MS = 30 * 60_000;
const MAX_ZONE_DIFFERENCE_MS = 26 * 60 * 60_000;
/** News of an election spreads within this time. */
const MAX_NEWS_DELAY_MS = 5000;

/** The time zone offset that would explain a gap between timestamps, or null if there isn't one. */
function zoneDifferenceOf(gap: number): number | null {
  const zones = Math.round(gap / ZONE_STEP_MS) * ZONE_STEP_MS;
  const fits = zones !== 0 && Math.abs(zones) <= MAX_ZONE_DIFFERENCE_MS && Math.abs(gap - zones) <= MAX_NEWS_DELAY_MS;
  return fits ? zones : null;
}

/**
 * Infers that two servers are in different time zones if their timestamps differ by the same time zone offset for every
 * election that both of them logged.
 */
function timeZoneGaps(happenings: readonly LoggedEvent[], proven: readonly CauseEffectGap[]): CauseEffectGap[] {
  const startedAt = new Map<string, number>();
  const news = happenings.filter(({ kind, isOwn, writer, term, at }) => {
    if (!isOwn || at === null) return false;
    if (kind === 'began') startedAt.set(writer, at);
    // A server learns of old elections at startup, and that delay could be mistaken for a time zone offset.
    const isStarting = Math.abs(at - (startedAt.get(writer) ?? Number.NEGATIVE_INFINITY)) <= REQUEST_RETRY_WINDOW_MS;
    return term !== null && (kind === 'led' || (kind === 'heard' && !isStarting));
  });
  const elections = groupBy(news, (one) => `${one.program} ${one.group} ${one.term} ${one.other ?? one.server}`);
  const gaps = [...elections.values()].flatMap((lines) => {
    const firsts = [...groupBy(lines, ({ writer }) => writer).values()].map(([first]) => first);
    return firsts.flatMap((a, i) =>
      firsts.slice(i + 1).map((b): CauseEffectGap => {
        const [effect, cause] = (a.at ?? 0) < (b.at ?? 0) ? [a, b] : [b, a];
        return { from: cause.writer, to: effect.writer, by: (effect.at ?? 0) - (cause.at ?? 0), cause, effect };
      }),
    );
  });
  const pairOf = ({ from, to }: CauseEffectGap) => [from, to].sort().join('\n');
  const settled = new Set(proven.filter(({ by }) => by <= MAX_NEWS_DELAY_MS).map(pairOf));
  return [...groupBy(gaps, pairOf)].flatMap(([pair, [first, ...rest]]) => {
    const by = zoneDifferenceOf(first.by);
    const agree = rest.every((one) => one.from === first.from && zoneDifferenceOf(one.by) === by);
    return by === null || !agree || settled.has(pair) ? [] : { ...first, by };
  });
}

const MAX_AGREEING_GAP_MS = 100;

/** Two clocks agree if their timestamps show almost no delay for a message in each direction. */
function agreeingClocks(gaps: readonly CauseEffectGap[]): (writer: string) => string {
  const prompt = gaps.filter(({ by }) => Math.abs(by) <= MAX_AGREEING_GAP_MS);
  const directions = new Set(prompt.map(({ from, to }) => `${from} ${to}`));
  const links = new Map<string, string>();
  const clockOf = (writer: string): string => {
    const next = links.get(writer);
    return next === undefined ? writer : clockOf(next);
  };
  for (const { from, to } of prompt)
    if (directions.has(`${to} ${from}`) && clockOf(from) !== clockOf(to)) links.set(clockOf(from), clockOf(to));
  return clockOf;
}

/** The shortest time from a cause on one clock to its effect on another. */
interface CauseEffectGap {
  readonly from: string;
  readonly to: string;
  readonly by: number;
  readonly cause: LoggedEvent;
  readonly effect: LoggedEvent;
}

const isWrong = ({ by }: CauseEffectGap): boolean => by < -CLOCK_SKEW_TOLERANCE_MS;

/** The closest cause in time from another log. There can be several, because a recreated cluster reuses terms. */
function nearestCause({ at, log }: LoggedEvent, causes: readonly LoggedEvent[] = []): LoggedEvent | undefined {
  const distance = (cause: LoggedEvent) => Math.abs((at ?? 0) - (cause.at ?? 0));
  return causes.filter((cause) => cause.log !== log).sort((a, b) => distance(a) - distance(b))[0];
}

/** How far the clock of each server is ahead of most others. */
function offsetsOf(gaps: readonly CauseEffectGap[]): ReadonlyMap<string, number> {
  const apart = new Map<string, Map<string, number>>();
  for (const gap of gaps) {
    const { from, to, by } = gap;
    const isOff = isWrong(gap);
    for (const [a, b, offset] of [
      [from, to, by],
      [to, from, -by],
    ] as const) {
      const others = apart.get(a) ?? new Map<string, number>();
      if (isOff || !others.has(b)) others.set(b, isOff ? offset : 0);
      apart.set(a, others);
    }
  }
  const offsets = new Map<string, number>();
  for (const first of apart.keys()) {
    if (offsets.has(first)) continue;
    const cluster = new Map([[first, 0]]);
    // This loop also visits the entries that it adds to the map.
    for (const [server, own] of cluster) {
      for (const [other, offset] of apart.get(server) ?? []) if (!cluster.has(other)) cluster.set(other, own + offset);
    }
    const sorted = [...cluster.values()].sort((a, b) => a - b);
    const middle = sorted[Math.floor((sorted.length - 1) / 2)];
    for (const [server, offset] of cluster) offsets.set(server, offset - middle);
  }
  return offsets;
}

/** Finds the wrong clocks, and how far ahead they put each server (`ahead`) and each section of a file. */
function clocksOf(happenings: readonly LoggedEvent[], gaps: readonly CauseEffectGap[]) {
  const wrong = gaps.filter(isWrong).sort((a, b) => Math.abs(b.by) - Math.abs(a.by));
  const ahead = new Map([...offsetsOf(gaps)].filter(([, offset]) => Math.abs(offset) > CLOCK_SKEW_TOLERANCE_MS));
  const proofs = new Set(
    [...ahead.keys()].map((server) => wrong.find(({ from, to }) => from === server || to === server) ?? wrong[0]),
  );
  const clocks = [...proofs].map(({ from, to, by, cause, effect }): WrongClock => {
    const zones = zoneDifferenceOf(-by);
    const [least, isZone] = [zones ?? -by - (effect.isCoarse ? 1000 : 0), zones !== null];
    return ahead.has(from)
      ? { server: from, other: to, by: least, isZone, effect, cause }
      : { server: to, other: from, by: -least, isZone, effect, cause };
  });
  const sections = new Map<LogFileSection, number>();
  if (clocks.length > 0) {
    for (const { section, writer } of happenings) if (section !== null) sections.set(section, ahead.get(writer) ?? 0);
  }
  return { clocks, sections, ahead };
}
