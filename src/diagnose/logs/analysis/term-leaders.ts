/** Finds who led in which term, and which properties are certainly broken. */
import { groupBy } from '../../../engine/utils';
import { CLOCK_SKEW_TOLERANCE_MS, type LoggedEvent, UNKNOWN_LOG_WRITER } from './order-logged-events';

export interface LoggedLeader {
  readonly server: string;
  readonly at: number | null;
  readonly file: number;
  readonly line: number;
  /** Whether the leader says so itself. */
  readonly isOwn: boolean;
  readonly isCoarse: boolean;
  readonly log: string;
  /** Its position in the order of events. */
  readonly place: number;
}

export interface AnalyzedTerm {
  /** Not whole if no line tells it: 4.5 lies between 4 and 5. */
  readonly term: number;
  /** In order of time. More than one breaks Election Safety. */
  readonly leaders: readonly LoggedLeader[];
  readonly stood: readonly LoggedLeader[];
  readonly votes: readonly LoggedEvent[];
  readonly refused: readonly LoggedEvent[];
  /** The first line about the term. */
  readonly first: LoggedEvent;
}

/** The terms of a run in which somebody stood for election or led, in order. */
export function analyzeTerms(run: readonly LoggedEvent[]): AnalyzedTerm[] {
  const terms = [...groupBy(withLeaders(run), ({ term }) => term ?? 0)].sort(([a], [b]) => a - b);
  const judged: AnalyzedTerm[] = [];
  for (const [term, all] of terms) {
    judged.push({
      term,
      leaders: leadersOf(all, judged.at(-1)?.leaders ?? []),
      stood: candidatesIn(all),
      votes: votesIn(all, 'voted'),
      refused: votesIn(all, 'refused'),
      first: all[0],
    });
  }
  return withoutRepeats(judged);
}

/** Joins a leader of an unknown term to that of the term before or after, if they may be one leadership. */
function withoutRepeats(terms: readonly AnalyzedTerm[]): AnalyzedTerm[] {
  const joined: AnalyzedTerm[] = [];
  let latest = -1;
  for (const one of terms) {
    const before = joined[latest];
    if (before === undefined || !isOneLeadership(before, one, latest === joined.length - 1)) {
      if (one.leaders.length > 0) latest = joined.length;
      joined.push(one);
    } else if (!Number.isInteger(one.term)) {
      joined[latest] = {
        ...before,
        leaders: [joinLeaders(before.leaders[0], one.leaders[0]), ...before.leaders.slice(1)],
      };
    } else {
      joined.splice(latest, 1);
      latest = joined.length;
      joined.push({ ...one, leaders: [joinLeaders(one.leaders[0], before.leaders[0]), ...one.leaders.slice(1)] });
    }
  }
  return joined;
}

/** @param isAdjacent whether nobody is known to have stood in between */
function isOneLeadership(earlier: AnalyzedTerm, later: AnalyzedTerm, isAdjacent: boolean): boolean {
  const [a, b] = [earlier.leaders[0], later.leaders[0]];
  if (a.server !== b?.server || (Number.isInteger(earlier.term) && Number.isInteger(later.term))) return false;
  // A leader logs its own win once. An earlier line can only be a peer's news of the same win, with clock skew.
  if (b.isOwn && b.at !== null) return a.at !== null && !a.isOwn && isAdjacent;
  return isAdjacent || b.at === null;
}

/** Merges two sightings of one leader. `known` is the one with a known term, if either has one. */
function joinLeaders(known: LoggedLeader, other: LoggedLeader): LoggedLeader {
  if (known.at !== null) return known;
  return other.place < known.place ? other : known;
}

const ELECTIONS: ReadonlySet<string> = new Set([
  'stood',
  'led',
  'heard',
  'rumoured',
  'voted',
  'refused',
  'leads',
  'lostLeader',
  'lostQuorum',
  'resigned',
  'transferBegan',
]);
/** Facts that apply only to leaders, which may have been elected long before. */
export const LEADER_ONLY_LOG_FACTS: ReadonlySet<string> = new Set([
  'leads',
  'lostLeader',
  'lostQuorum',
  'resigned',
  'transferBegan',
]);

const DEPOSED_MS = 60_000;
/** Less than any other distance between two terms. */
const TERM_EPSILON = 2 ** -20;
/** Events at most this many positions apart count as logged at about the same time. */
const NEARBY_EVENT_COUNT = 8;

function isSteppingDown(run: readonly LoggedEvent[], i: number): boolean {
  const { server, at, isOwn } = run[i];
  const stepsDown = (one: LoggedEvent) =>
    one.server === server &&
    (one.kind === 'follows' || one.kind === 'lostQuorum') &&
    Math.abs((one.at ?? 0) - (at ?? 0)) <= CLOCK_SKEW_TOLERANCE_MS;
  return isOwn && run.slice(Math.max(0, i - NEARBY_EVENT_COUNT), i + NEARBY_EVENT_COUNT).some(stepsDown);
}

/** The events about elections. A leader without a logged term gets a fractional one between the known terms. */
function withLeaders(run: readonly LoggedEvent[]): LoggedEvent[] {
  let [reached, unknown] = [0, 0];
  let latest: string | null = null;
  /** A leader that lines have named since the latest election. */
  let former: string | null = null;
  let candidacy: LoggedEvent | null = null;
  let victory: LoggedEvent | null = null;
  const known = new Set<string>();
  return run.flatMap((one, i) => {
    const { kind, term, server, other } = one;
    // hashicorp/raft logs no term with a lost leader. The winner's own word counts more than an inferred term.
    if (
      kind === 'lostLeader' &&
      one.program === 'hashicorp' &&
      victory?.server === server &&
      Number.isInteger(victory.term) &&
      (term ?? 0) > (victory.term ?? 0)
    )
      return [];
    const isOld = LEADER_ONLY_LOG_FACTS.has(kind);
    const leader = isOld || kind === 'led' ? server : kind === 'heard' ? other : null;
    const isNews = leader !== null && (isOld ? !known.has(leader) : leader !== latest);
    if (leader !== null) {
      known.add(leader);
      if (isOld) former = leader;
      else [latest, former] = [leader, null];
    }
    // A pre-vote that fails deposes nobody.
    if (kind === 'outnumbered') latest = former ?? latest;
    if (kind === 'stood' && term !== null && term >= reached) candidacy = one;
    if (kind === 'led') victory = { ...one, term: term ?? reached + 1 - 0.5 ** (unknown + 1) };
    if (term !== null && ELECTIONS.has(kind)) {
      if (term > reached) [reached, unknown] = [Math.floor(term), 0];
      return [one];
    }
    if (!isNews) return [];
    // A voter that still believes in a leader means one from before the election.
    const isFormer =
      isOld &&
      candidacy?.term === reached &&
      candidacy.server !== server &&
      (one.isOwn || candidacy.server !== other) &&
      (one.at ?? 0) - (candidacy.at ?? 0) <= CLOCK_SKEW_TOLERANCE_MS;
    // A leader that was frozen or cut off steps down only some time after it was replaced.
    if (isOld && victory?.term && (one.at ?? 0) - (victory.at ?? 0) <= DEPOSED_MS && isSteppingDown(run, i))
      return [{ ...one, kind: 'leads' as const, term: victory.term - TERM_EPSILON }];
    return [{ ...one, kind: isOld ? 'leads' : kind, term: reached + (isFormer ? 0 : 1) - 0.5 ** ++unknown }];
  });
}

/** A server's own statement counts most, then those of others, then `rumoured` facts. */
function leadersOf(all: readonly LoggedEvent[], before: readonly LoggedLeader[]): LoggedLeader[] {
  const own = firstOf(all.filter(({ kind }) => kind === 'led'));
  if (own.length > 0) return own;
  const named = (kind: 'heard' | 'rumoured') =>
    all.flatMap((one) =>
      one.kind === kind && one.other !== null ? [{ ...one, server: one.other, isOwn: false }] : [],
    );
  const heard = firstOf(named('heard'));
  if (heard.length > 0) return heard.slice(0, 1);
  // Since when it had led is unknown. The line may also tell why it ended.
  const [old] = firstOf(all.filter(({ kind }) => LEADER_ONLY_LOG_FACTS.has(kind)));
  if (old !== undefined) return [{ ...old, at: null, place: old.place - 1 }];
  // When a term begins, RabbitMQ may name the previous leader once more: only votes would prove that it was elected again.
  const voted = new Set(all.filter(({ kind }) => kind === 'voted').map(({ other }) => other));
  const rumoured = named('rumoured').filter(
    ({ server }) => voted.has(server) || !before.some((leader) => leader.server === server),
  );
  return firstOf(rumoured.filter(({ server }) => server === rumoured.at(-1)?.server));
}

/** The candidates: by their own lines, and by the votes and refusals that others logged. */
function candidatesIn(all: readonly LoggedEvent[]): LoggedLeader[] {
  const named = all.flatMap((one) =>
    (one.kind === 'voted' || one.kind === 'refused') && one.other !== null
      ? [{ ...one, server: one.other, isOwn: false }]
      : [],
  );
  const stood = all.filter(({ kind }) => kind === 'stood');
  return firstOf([...stood.filter(({ isOwn }) => isOwn), ...stood, ...named]);
}

function firstOf(all: readonly LoggedEvent[]): LoggedLeader[] {
  const found = new Map<string, LoggedLeader>();
  for (const { server, at, file, line, isOwn, isCoarse, log, place } of all) {
    if (!found.has(server)) found.set(server, { server, at, file, line, isOwn, isCoarse, log, place });
  }
  return [...found.values()];
}

const votesIn = (all: readonly LoggedEvent[], kind: 'voted' | 'refused'): LoggedEvent[] =>
  all.filter(
    (one) => one.kind === kind && one.other !== null && one.server !== one.other && one.server !== UNKNOWN_LOG_WRITER,
  );

/** A term with two leaders. */
interface DoubleLeaderTerm {
  readonly term: AnalyzedTerm;
  /** Servers known to have voted for both. */
  readonly twice: readonly string[];
  /** No other explanation is left, such as a mix of clusters. */
  readonly isCertain: boolean;
}

/** Ids that are unique across clusters. */
const GLOBALLY_UNIQUE_ID = /^[0-9a-f]{14,16}$|^[0-9a-f]{8}-[0-9a-f-]{27}$/;

/**
 * Terms with two leaders. Election Safety is certainly broken if each says that it stood and won, neither is in doubt,
 * and both belong to one cluster: by their ids, by a log that both wrote, or by a common voter.
 */
export function termsWithTwoLeaders(
  run: readonly LoggedEvent[],
  idsOf: (server: string) => readonly string[],
): DoubleLeaderTerm[] {
  const doubles = analyzeTerms(run).filter(({ leaders, term }) => leaders.length > 1 && Number.isInteger(term));
  if (doubles.length === 0) return [];
  const doubtful = doubtfulServers(run);
  return doubles.map((term) => {
    const { leaders, stood } = term;
    const votes = run.filter((one) => one.kind === 'voted' && one.isOwn && one.term === term.term);
    const voters = new Set(votes.map(({ server }) => server));
    const twice = [...voters].filter((voter) =>
      leaders.every((leader) => votes.some((vote) => vote.server === voter && vote.other === leader.server)),
    );
    const isSound = leaders.every(
      ({ server, isOwn }) => isOwn && !doubtful.has(server) && stood.some((one) => one.server === server && one.isOwn),
    );
    const isOneLog = new Set(leaders.map(({ log }) => log)).size === 1;
    const isOne = isOneLog || leaders.every(({ server }) => idsOf(server).some((id) => GLOBALLY_UNIQUE_ID.test(id)));
    return { term, twice, isCertain: isSound && (isOne || twice.length > 0) };
  });
}

/** Servers that return to older terms, or that write two logs at once: each may be several servers. */
function doubtfulServers(run: readonly LoggedEvent[]): Set<string> {
  const terms = new Map<string, number>();
  const logs = new Map<string, { open: string; readonly ended: Set<string> }>();
  const doubtful = new Set<string>();
  for (const { server, term, isOwn, log } of run) {
    if (!isOwn) continue;
    if (term !== null) {
      if (term < (terms.get(server) ?? 0)) doubtful.add(server);
      terms.set(server, term);
    }
    const own = logs.get(server);
    if (own === undefined) logs.set(server, { open: log, ended: new Set() });
    else if (own.open !== log) {
      if (own.ended.has(log)) doubtful.add(server);
      own.ended.add(own.open);
      own.open = log;
    }
  }
  return doubtful;
}
