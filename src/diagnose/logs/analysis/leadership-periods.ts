/** Who led when, and for how long. */
import { countLeadingMatches, groupBy } from '../../../engine/utils';
import { type EvidenceLines, type LogFilePosition, logFilePositionOf, toEvidenceLines } from '../report/evidence-lines';
import {
  findLeadershipEnding,
  type LeaderAndTerm,
  type LeadershipEnding,
  type LeadershipEndReason,
} from './leadership-endings';
import { CLOCK_SKEW_TOLERANCE_MS, type LoggedEvent } from './order-logged-events';
import { type TroubleOccurrence, type TroublesByServer, worstTroublesBefore } from './server-troubles';
import { type AnalyzedTerm, LEADER_ONLY_LOG_FACTS, type LoggedLeader } from './term-leaders';

/** A duration: exact, or only a bound if a line is missing. */
export interface BoundedDuration {
  readonly ms: number;
  readonly bound: 'exact' | 'atMost' | 'atLeast';
}

export interface LeadershipPeriod extends LogFilePosition {
  readonly server: string;
  /** Null if the lines tell no terms. */
  readonly term: number | null;
  /** From 0. A recreated cluster starts a new run, with its own terms. */
  readonly run: number;
  /** Whether the lines show its election. If not, it may have begun long before `at`. */
  readonly isElectionKnown: boolean;
  /** When it had ended at the latest. If it has not ended: until when the logs show no change. */
  readonly until: number | null;
  readonly isEndExact: boolean;
  /** Of an open leadership: for how long the logs go on. */
  readonly lasted: BoundedDuration | null;
  readonly end: LeadershipEndReason;
  /** The other server involved in the end: a successor, a candidate, or one with a newer term. */
  readonly next: string | null;
  /** Whether its log goes on with a new start, after it was replaced. */
  readonly isRestartedLater: boolean;
  /** Trouble just before, the worst first. */
  readonly causes: readonly TroubleOccurrence[];
  /** Transfers that no line shows to have succeeded. */
  readonly transfers: readonly (LogFilePosition & { readonly target: string })[];
  readonly proof: EvidenceLines;
}

export interface LeadershipContext {
  readonly run: number;
  readonly isLast: boolean;
  readonly members: number;
  readonly troubles: TroublesByServer;
  nameOf(server: string): string;
  /** The last line of the logs with these events. */
  logsEnd(known: readonly LoggedEvent[]): LogFilePosition | null;
}

/** Other servers learn of a winner within this time after its election. */
const MAX_ELECTION_NEWS_DELAY_MS = 5000;
/** If the election is not logged, the leader's lines are included from this long before its first mention. */
const LOOK_BACK_MS = 15_000;
const SECOND = 1000;

/** Ends that were requested, so no trouble is sought as their cause. */
const REQUESTED_ENDS: ReadonlySet<LeadershipEndReason> = new Set(['stopped', 'removed', 'handedOver', 'madeWay']);

export function findLeadershipPeriods(
  all: readonly LoggedEvent[],
  judged: readonly AnalyzedTerm[],
  context: LeadershipContext,
): LeadershipPeriod[] {
  const { run, isLast, members, troubles, nameOf } = context;
  const reigns = judged.flatMap((term) =>
    term.leaders.map((leader): LeaderAndTerm => ({ ...leader, term: term.term, election: electionOf(leader, term) })),
  );
  const terms = new Map(judged.map((term) => [term.term, term]));
  const byServer = groupBy(all, ({ server }) => server);
  const reignsBy = groupBy(reigns, ({ server }) => server);
  let previousEnd: LeadershipEndReason | null = null;
  return reigns.map((reign, i) => {
    const successor = firstNewer(reigns, reign);
    const again = firstNewer(reignsBy.get(reign.server) ?? [], reign);
    const ending = findLeadershipEnding({
      reign,
      successor,
      own: ownLinesOf(reign, byServer.get(reign.server) ?? [], reigns[i - 1], again),
      meanwhile: between(all, reign.at === null ? justBefore(all, reign.place) : reign.place, successor?.place),
      terms,
      members,
    });
    const end = (ending.end === 'open' || ending.end === 'challenged') && !isLast ? 'anew' : ending.end;
    const logsEnd = end === 'open' ? unchangedUntil(reign, all, context) : null;
    // A leader that was paused reads of its successor's election long after it.
    const isLate =
      previousEnd === 'outvoted' && reigns[i - 1].isOwn && !reign.isOwn && reign.election?.log === reigns[i - 1].log;
    const isElectionKnown = reign.election !== null && !isLate;
    previousEnd = end;
    const until = (logsEnd ?? ending.moment)?.at ?? null;
    const server = nameOf(reign.server);
    const causes = (
      until === null || end === 'open' || REQUESTED_ENDS.has(end)
        ? []
        : worstTroublesBefore(troubles.get(server) ?? [], reign.at, until)
    ).filter(({ kind }) => kind !== 'lostPeer' || end !== 'restarted');
    const lasted =
      logsEnd === null ? durationOf(reign, isElectionKnown, ending) : boundOf(reign.at, logsEnd.at, 'exact');
    return {
      ...logFilePositionOf(reign),
      server,
      term: reign.term,
      run,
      isElectionKnown,
      until,
      isEndExact: ending.isExact,
      lasted,
      end,
      next: ending.next === null ? null : nameOf(ending.next),
      isRestartedLater: ending.restart !== null,
      causes,
      transfers: ending.transfers.map((one) => ({ ...logFilePositionOf(one), target: nameOf(one.other ?? '') })),
      proof: toEvidenceLines(
        reign,
        ...ending.lines,
        logsEnd,
        causes[0],
        lasted?.bound === 'atLeast' ? ending.lastSign : null,
      ),
    };
  });
}

const firstNewer = (reigns: readonly LeaderAndTerm[], { term }: LeaderAndTerm): LeaderAndTerm | null =>
  reigns[countLeadingMatches(reigns, (one) => one.term <= term)] ?? null;

/** The events after one place and before another. */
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

/** A server logs that it lost its leader only after the lines that say why. */
function justBefore(all: readonly LoggedEvent[], place: number): number {
  let i = countLeadingMatches(all, (one) => one.place <= place);
  const since = (all[i]?.at ?? 0) - CLOCK_SKEW_TOLERANCE_MS;
  while (i > 0 && (all[i - 1].at ?? since) > since) i--;
  return (all[i]?.place ?? place) - 1;
}

function ownLinesOf(
  reign: LeaderAndTerm,
  own: readonly LoggedEvent[],
  previous: LeaderAndTerm | undefined,
  again: LeaderAndTerm | null,
) {
  const lines = between(own, reign.place, again?.place);
  if (reign.at !== null || lines.length === 0) return lines;
  // The reason for stepping down may be logged before the first line that shows that it led.
  const since = (lines[0].at ?? 0) - (reign.isOwn ? CLOCK_SKEW_TOLERANCE_MS : LOOK_BACK_MS);
  const earlier = between(own, previous?.place ?? -1, reign.place + 1).filter(({ at }) => at !== null && at >= since);
  const ofProcess = earlier.slice(earlier.findLastIndex(({ kind }) => kind === 'began') + 1);
  // Skip its earlier lines as follower or candidate, which may predate its election.
  const first = ofProcess.findIndex(
    ({ kind, term }) =>
      LEADER_ONLY_LOG_FACTS.has(kind) ||
      kind === 'stopped' ||
      kind === 'removed' ||
      (kind === 'follows' && reign.isOwn && ofProcess.length === earlier.length) ||
      (Number.isInteger(reign.term) && (term ?? 0) > reign.term),
  );
  return first < 0 ? lines : [...ofProcess.slice(first), ...lines];
}

/** The winner's candidacy, or its own word that it won. */
function electionOf(leader: LoggedLeader, { stood }: AnalyzedTerm): LoggedLeader | null {
  const { server, at, isOwn } = leader;
  if (at === null) return null;
  const isNear = (one: LoggedLeader) =>
    one.at !== null && Math.abs(at - one.at) <= (isOwn ? CLOCK_SKEW_TOLERANCE_MS : MAX_ELECTION_NEWS_DELAY_MS);
  return (
    stood.find((one) => one.server === server && isNear(one) && (one.isOwn || one.place < leader.place)) ??
    (isOwn ? leader : null)
  );
}

function durationOf(
  { at, isCoarse, isOwn, file }: LeaderAndTerm,
  isElectionKnown: boolean,
  { end, moment, isExact, lastSign }: LeadershipEnding,
): BoundedDuration | null {
  if (at === null) return null;
  // Whole seconds are rounded down.
  const atLeast = (sign: LogFilePosition | null) => boundOf(at + (isCoarse ? SECOND : 0), sign?.at ?? null, 'atLeast');
  if (isExact) return isElectionKnown ? boundOf(at, moment?.at ?? null, 'exact') : atLeast(moment);
  // A restart line gives no useful bound: the server was down for an unknown time before it.
  const isVague = end === 'restarted' && moment !== null && 'kind' in moment && moment.kind === 'began';
  if (!isElectionKnown || moment?.at == null || end === 'challenged' || isVague) {
    // In another file, lines may be missing in between.
    return isOwn && lastSign?.file === file ? atLeast(lastSign) : null;
  }
  return boundOf(at, moment.at + (moment.isCoarse ? SECOND : 0), 'atMost');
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
  'began',
  'lostData',
]);

/** The end of the logs, if they show this leader still in office then. Null if in doubt, or under a second later. */
function unchangedUntil(
  { at, place }: LoggedLeader,
  all: readonly LoggedEvent[],
  { logsEnd }: LeadershipContext,
): LogFilePosition | null {
  const later = between(all, place - 1);
  const latest = later.findLast(({ kind }) => LEADER_FOUND_FACTS.has(kind) || LEADER_LOST_FACTS.has(kind));
  const end = latest !== undefined && LEADER_LOST_FACTS.has(latest.kind) ? null : logsEnd(later);
  return end?.at == null || at === null || end.at - at < SECOND ? null : end;
}
