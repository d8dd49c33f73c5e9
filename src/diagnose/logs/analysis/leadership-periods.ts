import { countLeadingMatches, groupBy } from '../../../engine/utils';
import { type EvidenceLines, type LogFilePosition, logFilePositionOf, toEvidenceLines } from '../report/evidence-lines';
import {
  type ElectedLeader,
  findLeadershipEnding,
  type LeadershipEnding,
  type LeadershipEndReason,
} from './leadership-endings';
import { CLOCK_SKEW_TOLERANCE_MS, isSameClock, isSameStep, type LoggedEvent, possibleTermsOf } from './logged-event';
import {
  type FailedContact,
  peersLostAround,
  type TroubleOccurrence,
  type TroublesByServer,
  worstTroublesBefore,
} from './server-troubles';
import { type AnalyzedTerm, hasExactTerm, LEADER_ONLY_LOG_FACTS, type LoggedLeader } from './term-leaders';

/** A duration that's either exact or, if a log line is missing, only a bound. */
export interface BoundedDuration {
  readonly ms: number;
  readonly bound: 'exact' | 'atMost' | 'atLeast';
}

interface Vacancy {
  readonly at: number;
  readonly clock: string;
  readonly isCertain: boolean;
  /**
   * If the vacancy began with a broken connection to the leader, this lists every server that the logging server lost
   * contact with at that time.
   */
  readonly disconnected: readonly string[];
}

export interface LeadershipPeriod extends LogFilePosition {
  readonly server: string;
  /** Null if the term is unknown. Until the report is built, an unknown term has a placeholder for sorting instead. */
  readonly term: number | null;
  /** The index of the run, starting at 0. A recreated cluster starts a new run, whose terms start over. */
  readonly run: number;
  /** The time of the line that shows this server as the leader. Unlike `at`, it's set even if that line is late. */
  readonly seenAt: number | null;
  /** Whether the logs show the election. If not, the leadership may have begun long before `at`. */
  readonly isElectionKnown: boolean;
  /**
   * The time of the line that dates the end (see `LeadershipEnding.moment`). For an open leadership, it's the time up
   * to which the logs show no change. Null if it's unknown.
   */
  readonly until: number | null;
  readonly isEndExact: boolean;
  /** Whether the term is inferred, and is only right if no election is missing from the logs. */
  readonly isTermGuessed: boolean;
  /** Whether `end` directly ended the leadership. If not, it happened at some later time. */
  readonly isEndDirect: boolean;
  /**
   * The time from the election until the server stopped, crashed, or was removed. Only set if the logs don't prove that
   * it was still the leader then.
   */
  readonly leftAfter: number | null;
  /**
   * A server that lost this leader well before the leadership is known to have ended, and how long after the election
   * that happened.
   */
  readonly lostBy: { readonly server: string; readonly after: number } | null;
  /** Whether the times or the reason for the end are only right if several servers' clocks agree. */
  readonly comparesClocks: boolean;
  /**
   * Whether the leadership is open and the logs go on for at least a second after it began. Those lines could name a
   * later leader in a way that isn't recognized.
   */
  readonly hasLaterLines: boolean;
  readonly clock: string;
  /**
   * The time after which no line shows this server as the leader, and whether it's known to have stepped down by then.
   */
  readonly vacancy: Vacancy | null;
  /**
   * How long the leadership lasted, or null if that's unknown. An open leadership is measured to the end of the logs.
   */
  readonly lasted: BoundedDuration | null;
  readonly end: LeadershipEndReason;
  /** The other server involved in the end: a successor, a candidate, or one with a newer term. */
  readonly next: string | null;
  /** Whether the server's log shows a restart after it was replaced. */
  readonly isRestartedLater: boolean;
  /** The worst trouble of each kind just before the end, with likely causes before their effects. */
  readonly causes: readonly TroubleOccurrence[];
  /** Leadership transfers that aren't known to have succeeded. */
  readonly transfers: readonly (LogFilePosition & { readonly target: string })[];
  readonly proof: EvidenceLines;
}

export interface LeadershipContext {
  readonly run: number;
  readonly isLast: boolean;
  readonly troubles: TroublesByServer;
  readonly failedContacts: readonly FailedContact[];
  nameOf(server: string): string;
  /** The latest line in the logs that these events came from. */
  logsEnd(known: readonly LoggedEvent[]): LogFilePosition | null;
}

/** The shortest time without a leader that people notice, in milliseconds. */
export const NOTICEABLE_OUTAGE_MS = 5000;
/** Other servers learn who won an election within this time. */
const MAX_ELECTION_NEWS_DELAY_MS = 5000;
/** If a leader's election isn't logged, include its lines from this long before it's first mentioned. */
const LOOK_BACK_MS = 15_000;
const SECOND = 1000;

/** Ways to end a leadership that someone asked for, so there's no need to look for trouble that caused them. */
const REQUESTED_ENDS: ReadonlySet<LeadershipEndReason> = new Set(['stopped', 'removed', 'handedOver', 'madeWay']);

export function findLeadershipPeriods(
  all: readonly LoggedEvent[],
  judged: readonly AnalyzedTerm[],
  context: LeadershipContext,
): LeadershipPeriod[] {
  const { run, isLast, troubles, nameOf } = context;
  const leaders = judged.flatMap((term) =>
    term.leaders.map((leader): ElectedLeader => ({ ...leader, election: electionOf(leader, term) })),
  );
  const terms = new Map(judged.map((term) => [term.term, term]));
  const byServer = groupBy(all, ({ server }) => server);
  const leadersByServer = groupBy(leaders, ({ server }) => server);
  let wasHandedOver = false;
  return leaders.map((leader, i) => {
    const successor = firstNewer(leaders, leader);
    const again = firstNewer(leadersByServer.get(leader.server) ?? [], leader);
    const ending = findLeadershipEnding({
      leader,
      successor,
      aboutLeader: linesAboutLeader(leader, byServer.get(leader.server) ?? [], leaders[i - 1], again),
      meanwhile: between(all, leader.at === null ? justBefore(all, leader.place) : leader.place, successor?.place),
      terms,
    });
    const end = (ending.end === 'open' || ending.end === 'challenged') && !isLast ? 'anew' : ending.end;
    const logsEnd = end === 'open' ? unchangedUntil(leader, all, context) : null;
    const { reason, moment, restart } = ending;
    // A leader that was paused logs its successor's election long after it happened.
    const isElectionKnown =
      leader.election !== null &&
      (leader.election.isOwn || leader.election.writer !== leaders[i - 1]?.server || wasHandedOver);
    wasHandedOver = ending.isExact;
    const until = (logsEnd ?? ending.moment)?.at ?? null;
    const server = nameOf(leader.server);
    const causes = (
      until === null || end === 'open' || REQUESTED_ENDS.has(end)
        ? []
        : worstTroublesBefore(troubles.get(server) ?? [], leader.at, until)
    ).filter(({ kind }) => kind !== 'lostPeer' || end !== 'restarted');
    const isLeaving = (end === 'stopped' || end === 'crashed' || end === 'removed') && !ending.isExact;
    // Don't report a duration that may include a long time during which the leader was down.
    const doubt = mayIncludeDowntime(ending) ? ending.doubt : null;
    const hasBound = !isLeaving && doubt === null && end !== 'restarted' && ending.end !== 'challenged';
    const sinceElection = (event: LoggedEvent | null) => (isElectionKnown && event ? timeBetween(leader, event) : null);
    const duration = hasBound ? durationOf(leader, isElectionKnown, ending) : null;
    const [leftAfter, lostAfter] = [isLeaving ? moment : null, doubt].map(sinceElection);
    const isOrderedByTerms = (event: LoggedEvent) => possibleTermsOf(event).min >= possibleTermsOf(leader).max;
    const timed = [
      (duration ?? leftAfter) === null ? null : moment,
      lostAfter === null ? null : doubt,
      ...[end === 'unsure' ? null : reason, restart].filter((event) => event !== null && !isOrderedByTerms(event)),
    ];
    const comparesClocks =
      timed.some((event) => event?.at != null && !isSameClock(leader, event)) ||
      (moment !== null && causes.length > 0 && !isSameClock(moment, causes[0])) ||
      ending.comparesClocks;
    const lastSeen = doubt ?? moment;
    return {
      ...logFilePositionOf(leader),
      server,
      term: leader.term,
      run,
      seenAt: leader.mention.at,
      isElectionKnown,
      until,
      isEndExact: ending.isExact,
      isTermGuessed: !hasExactTerm(leader),
      isEndDirect: ending.isDirect,
      leftAfter,
      lostBy: doubt === null || lostAfter === null ? null : { server: nameOf(doubt.server), after: lostAfter },
      comparesClocks,
      hasLaterLines: end === 'open' && (context.logsEnd(all)?.at ?? 0) - (leader.at ?? 0) >= SECOND,
      clock: leader.clock,
      vacancy:
        lastSeen?.at == null
          ? null
          : {
              at: lastSeen.at,
              clock: lastSeen.clock,
              isCertain: doubt === null && !isLeaving,
              disconnected: doubt?.isDisconnect
                ? [...new Set([server, ...peersLostAround(troubles, doubt)])].sort()
                : [],
            },
      lasted: logsEnd === null ? duration : boundOf(leader.at, logsEnd.at, 'exact'),
      end,
      next: ending.next === null ? null : nameOf(ending.next),
      isRestartedLater: ending.restart !== null,
      causes,
      transfers: ending.transfers.map((one) => ({ ...logFilePositionOf(one), target: nameOf(one.other ?? '') })),
      proof: toEvidenceLines(leader, reason, moment, restart, doubt, ...ending.lines, logsEnd, causes[0]),
    };
  });
}

const firstNewer = (leaders: readonly ElectedLeader[], { term }: ElectedLeader): ElectedLeader | null =>
  leaders[countLeadingMatches(leaders, (one) => one.term <= term)] ?? null;

/** The events strictly between two positions in the order of events. */
function between(
  all: readonly LoggedEvent[],
  after: number,
  before = Number.POSITIVE_INFINITY,
): readonly LoggedEvent[] {
  return all.slice(
    countLeadingMatches(all, ({ place }) => place <= after),
    countLeadingMatches(all, ({ place }) => place < before),
  );
}

/**
 * Returns a position slightly before `place`, because a server logs that it lost its leader only after the lines that
 * say why.
 */
function justBefore(all: readonly LoggedEvent[], place: number): number {
  let i = countLeadingMatches(all, (one) => one.place <= place);
  const since = (all[i]?.at ?? 0) - CLOCK_SKEW_TOLERANCE_MS;
  while (i > 0 && (all[i - 1].at ?? since) > since) i--;
  return (all[i]?.place ?? place) - 1;
}

function linesAboutLeader(
  leader: ElectedLeader,
  events: readonly LoggedEvent[],
  previous: ElectedLeader | undefined,
  again: ElectedLeader | null,
) {
  const lines = between(events, leader.place, again?.place);
  if (leader.at !== null || lines.length === 0) return lines;
  // The reason for stepping down may be logged before the first line that shows that the server was the leader.
  const since = (lines[0].at ?? 0) - (leader.isOwn ? CLOCK_SKEW_TOLERANCE_MS : LOOK_BACK_MS);
  const earlier = between(events, previous?.place ?? -1, leader.place + 1).filter(
    ({ at }) => at !== null && at >= since,
  );
  const ofProcess = earlier.slice(earlier.findLastIndex(({ kind }) => kind === 'began') + 1);
  // Skip the server's earlier lines as a follower or candidate, which may be from before its election.
  const first = ofProcess.findIndex(
    ({ kind, term }, i) =>
      LEADER_ONLY_LOG_FACTS.has(kind) ||
      kind === 'stopped' ||
      kind === 'removed' ||
      (kind === 'follows' &&
        leader.isOwn &&
        isSameStep(ofProcess[i], lines[0]) &&
        ofProcess.length === earlier.length) ||
      (Number.isInteger(leader.term) && (term ?? 0) > leader.term),
  );
  return first < 0 ? lines : [...ofProcess.slice(first), ...lines];
}

/**
 * A line that dates the leader's election, either its candidacy or its own report that it won. Null if there's none.
 */
function electionOf(leader: LoggedLeader, { stood }: AnalyzedTerm): LoggedEvent | null {
  const { server, at, isOwn } = leader;
  if (at === null) return null;
  const isNear = (one: LoggedEvent) =>
    one.at !== null && Math.abs(at - one.at) <= (isOwn ? CLOCK_SKEW_TOLERANCE_MS : MAX_ELECTION_NEWS_DELAY_MS);
  return (
    stood.find((one) => one.server === server && isNear(one) && (one.isOwn || one.place < leader.place)) ??
    (leader.kind === 'led' ? leader : null)
  );
}

function mayIncludeDowntime({ end, doubt, moment }: LeadershipEnding): boolean {
  if (end === 'open') return doubt?.isDisconnect === true;
  if (doubt?.at == null || moment?.at == null || doubt.at > moment.at) return false;
  return (
    end === 'restarted' ||
    ((end === 'outvoted' || end === 'replaced' || end === 'unknown' || end === 'deposed') &&
      moment.at - doubt.at >= NOTICEABLE_OUTAGE_MS)
  );
}

/** The time between two lines, rounded to the precision of their timestamps. Null if it's unknown or under 1 ms. */
function timeBetween(from: LoggedEvent, to: LoggedEvent): number | null {
  if (from.at === null || to.at === null) return null;
  const ms =
    from.isCoarse || to.isCoarse
      ? (Math.floor(to.at / SECOND) - Math.floor(from.at / SECOND)) * SECOND
      : to.at - from.at;
  return ms >= 1 ? ms : null;
}

function durationOf(
  leader: ElectedLeader,
  isElectionKnown: boolean,
  { moment, isExact }: LeadershipEnding,
): BoundedDuration | null {
  if (leader.at === null || moment?.at == null) return null;
  // A timestamp in whole seconds is rounded down, so the real time may be up to a second later.
  if (!isElectionKnown)
    return isExact ? boundOf(leader.at + (leader.isCoarse ? SECOND : 0), moment.at, 'atLeast') : null;
  if (isExact) return boundOf(0, timeBetween(leader, moment), 'exact');
  // Other servers hear of a leader only after it has won, so measure from its election if that was logged earlier.
  const start = leader.isOwn ? leader.at : Math.min(leader.at, leader.election?.at ?? leader.at);
  return boundOf(start, moment.at + (moment.isCoarse ? SECOND : 0), 'atMost');
}

function boundOf(from: number | null, to: number | null, bound: BoundedDuration['bound']): BoundedDuration | null {
  const ms = from === null || to === null ? 0 : to - from;
  return ms >= (bound === 'atLeast' ? SECOND : 1) ? { ms, bound } : null;
}

const LEADER_FOUND_FACTS: ReadonlySet<string> = new Set(['led', 'heard']);
const LEADER_LOST_FACTS: ReadonlySet<string> = new Set([
  'lostLeader',
  'probed',
  'stood',
  'stopped',
  'crashed',
  'began',
  'lostData',
]);

/**
 * The end of the logs, if they show that this server is still the leader then. Returns null if that's in doubt, or if
 * the logs end less than a second after the leadership began.
 */
function unchangedUntil(
  { at, place, clock }: LoggedLeader,
  all: readonly LoggedEvent[],
  { logsEnd }: LeadershipContext,
): LogFilePosition | null {
  const later = between(all, place - 1);
  const latest = later.findLast(({ kind }) => LEADER_FOUND_FACTS.has(kind) || LEADER_LOST_FACTS.has(kind));
  const end =
    latest !== undefined && LEADER_LOST_FACTS.has(latest.kind)
      ? null
      : logsEnd(later.filter((one) => one.clock === clock));
  return end?.at == null || at === null || end.at - at < SECOND ? null : end;
}
