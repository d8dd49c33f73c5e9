/** Selects the most important findings in a set of logs, as structured data. The page turns them into sentences. */
import { groupBy } from '../../../engine/utils';
import type { FailedElections } from '../analysis/failed-elections';
import { type BoundedDuration, type LeadershipPeriod, NOTICEABLE_OUTAGE_MS } from '../analysis/leadership-periods';
import { CLOCK_SKEW_TOLERANCE_MS, isSameClock } from '../analysis/logged-event';
import type { MemberRemoval } from '../analysis/member-removals';
import type { TroubleOccurrence, TroubleSummary } from '../analysis/server-troubles';
import { REQUEST_RETRY_WINDOW_MS, type TroubleKind } from '../parse/log-facts';
import type { ReportedWarning } from '../parse/warning-collector';
import {
  type EvidenceLines,
  type LogFilePosition,
  limitEvidenceLines,
  logFilePositionOf,
  toEvidenceLines,
} from './evidence-lines';
import {
  mayBeSeveralGroups,
  type RaftGroupReport,
  type ReportedDataLoss,
  type ReportedMistake,
  type ReportedViolation,
} from './group-report';
import type { ReportedNotice } from './notices';
import type { ReportedStepDown } from './step-downs';

export type ReportFinding = LogFilePosition & {
  /** Null if there is only one group, or if the finding isn't tied to a named group. */
  readonly group: string | null;
  readonly proof: EvidenceLines;
} & (
    | ({ readonly type: 'mistake' } & ReportedMistake)
    | ({ readonly type: 'broken' } & ReportedViolation)
    | ({ readonly type: 'lostData' } & ReportedDataLoss)
    | ({ readonly type: 'removed' } & MemberRemoval)
    | ({ readonly type: 'notice' } & ReportedNotice)
    | ({ readonly type: 'steppedDown' } & ReportedStepDown)
    | ({ readonly type: 'warning' } & ReportedWarning)
    /** A server lost its leadership repeatedly. `withTrouble` is how many of those times followed `trouble`. */
    | {
        readonly type: 'unsteady';
        readonly server: string;
        readonly times: number;
        readonly over: number;
        readonly trouble: TroubleKind | null;
        readonly withTrouble: number;
        /** The shortest duration of the trouble in those cases, in milliseconds. */
        readonly least: number;
      }
    /** The time between two leaders. */
    | {
        readonly type: 'leaderless';
        readonly lasted: BoundedDuration;
        readonly term: number | null;
        /**
         * Whether there may have been a leader during this time, either the old one or one that the logs don't show.
         */
        readonly mayHaveHadLeader: boolean;
        /** Whether the times come from different clocks, which could be skewed without the logs showing it. */
        readonly comparesClocks: boolean;
        /** The servers that a peer lost its connection to when the leaderless period began. */
        readonly disconnected: readonly string[];
      }
    | ({ readonly type: 'searched' } & FailedElections)
    | ({ readonly type: 'ended'; readonly cause: TroubleKind | null; readonly worst: number } & LeadershipPeriod)
    /** A leadership transfer that isn't known to have succeeded. */
    | { readonly type: 'transfer'; readonly server: string; readonly target: string }
    /** Consecutive terms that had a candidate but no known leader. */
    | {
        readonly type: 'failed';
        /** The first term, or null if the logs have no terms. */
        readonly from: number | null;
        readonly to: number;
        readonly stood: readonly string[];
        /** The next known leader, if its term is unknown and so may be one of these. */
        readonly laterLeader: string | null;
      }
    | {
        readonly type: 'slow';
        readonly trouble: TroubleKind;
        readonly server: string;
        readonly times: number;
        readonly worst: number;
      }
    /** A server's clock is ahead of another's by at least `by` milliseconds, or behind if `by` is negative. */
    | {
        readonly type: 'clock';
        readonly server: string;
        readonly other: string;
        readonly by: number;
        readonly isZone: boolean;
      }
    /** A server measured a difference between its clock and another server's. */
    | {
        readonly type: 'drift';
        readonly server: string;
        readonly other: string;
        readonly times: number;
        readonly worst: number;
      }
  );

type Ungrouped<T = ReportFinding> = T extends unknown ? Omit<T, 'group'> : never;

const MAX_LISTED_ENDINGS = 200;

export function reportFindings(groups: readonly RaftGroupReport[], sums: readonly TroubleSummary[]): ReportFinding[] {
  const name = (group: RaftGroupReport) => (groups.length > 1 ? group.name : null);
  const of = (find: (group: RaftGroupReport) => readonly Ungrouped[]): ReportFinding[] =>
    groups.flatMap((group) => find(group).map((one) => ({ ...one, group: name(group) })));
  // Skip these findings if several groups may be mixed together, which makes them unreliable. Skip them for recordings
  // too, where a leader change isn't a problem in itself.
  const clear = (find: (group: RaftGroupReport) => readonly Ungrouped[]) =>
    of((group) => (mayBeSeveralGroups(group) || group.program === 'trace' ? [] : find(group)));
  return [
    ...of(({ mistakes }) => mistakes.map((one) => ({ type: 'mistake', ...one }))),
    ...of(({ broken }) => broken.map((one) => ({ type: 'broken', ...one }))),
    ...of(({ losses }) => losses.map((one) => ({ type: 'lostData', ...one }))),
    ...clear(repeatedLossFindings),
    ...clear(leaderlessFindings),
    ...clear(searchFindings),
    ...clear(failedElectionFindings),
    ...clear(transferFindings),
    ...clear(removalFindings),
    ...clear(endingFindings).slice(0, MAX_LISTED_ENDINGS),
    ...sums.map(({ kind, ...sum }): ReportFinding => ({ type: 'slow', group: null, trouble: kind, ...sum })),
  ];
}

/** Sorts findings under their headings. Ended leaderships are left out, because they're in the list of leaders. */
export function groupFindingsByHeading(
  findings: readonly ReportFinding[],
): Record<'notable' | 'warnings', ReportFinding[]> {
  const isWarning = (one: ReportFinding) => one.type === 'warning' && one.severity !== 'fatal';
  return {
    notable: findings.filter((one) => one.type !== 'ended' && !isWarning(one)),
    warnings: findings.filter(isWarning),
  };
}

export const isFatalFinding = (
  finding: ReportFinding,
): finding is ReportFinding & { type: 'warning'; severity: 'fatal' } =>
  finding.type === 'warning' && finding.severity === 'fatal';

/** Merges warnings that would look the same when only their messages are shown. */
export function mergeWarningsByMessage(findings: readonly ReportFinding[]): ReportFinding[] {
  const alike = groupBy(findings, (one) => (one.type === 'warning' ? `${one.severity} ${one.message}` : one));
  return [...alike.values()].map(([first, ...rest]) => {
    if (first.type !== 'warning') return first;
    const times = rest.reduce((sum, one) => sum + (one.type === 'warning' ? one.times : 0), first.times);
    const proof = toEvidenceLines(first, ...rest, ...[first, ...rest].flatMap((one) => one.proof));
    const sources = new Set([first, ...rest].flatMap((one) => (one.type === 'warning' ? one.sources : [])));
    return { ...first, times, proof, sources: [...sources] };
  });
}

/** The ways that a leadership can end without anyone asking for it. */
const UNREQUESTED_ENDS: ReadonlySet<LeadershipPeriod['end']> = new Set([
  'lostQuorum',
  'outvoted',
  'replaced',
  'newerTerm',
  'restarted',
  'crashed',
  'deposed',
]);

function repeatedLossFindings({ leaderships, first, last }: RaftGroupReport): Ungrouped[] {
  const lost = leaderships.filter(({ end }) => UNREQUESTED_ENDS.has(end));
  return [...groupBy(lost, ({ server }) => server)]
    .filter(([, all]) => all.length > 2)
    .sort(([, a], [, b]) => b.length - a.length)
    .map(([server, all]) => {
      const worst = mostFrequent(all.flatMap(({ causes }) => causes.slice(0, 1)));
      const position = logFilePositionOf(worst[0] ?? all[0]);
      return {
        type: 'unsteady',
        server,
        times: all.length,
        over: (last ?? 0) - (first ?? 0),
        trouble: worst[0]?.kind ?? null,
        withTrouble: worst.length,
        least: worst.reduce((least, one) => Math.min(least, one.worst), worst[0]?.worst ?? 0),
        ...position,
        proof: toEvidenceLines(position, ...limitEvidenceLines(all).flatMap(({ proof }) => proof)),
      };
    });
}

function mostFrequent(causes: readonly TroubleOccurrence[]): readonly TroubleOccurrence[] {
  const kinds = groupBy(causes, ({ kind }) => kind).values();
  return [...kinds].reduce<readonly TroubleOccurrence[]>((most, all) => (all.length > most.length ? all : most), []);
}

/** The longest gap between two leaders, if it's long enough for people to notice. */
function leaderlessFindings({ leaderships, searches }: RaftGroupReport): Extract<Ungrouped, { type: 'leaderless' }>[] {
  let longest: Extract<Ungrouped, { type: 'leaderless' }> | null = null;
  for (const [i, { vacancy, isEndExact, isTermGuessed, run, term, file, line, proof }] of leaderships.entries()) {
    const next = leaderships[i + 1];
    if (next?.run !== run || vacancy === null || next.at === null || !next.isElectionKnown) continue;
    const ms = next.at - vacancy.at;
    if (ms < NOTICEABLE_OUTAGE_MS || ms <= (longest?.lasted.ms ?? 0)) continue;
    const mayHaveHadLeader =
      !vacancy.isCertain || term === null || next.term !== term + 1 || isTermGuessed || next.isTermGuessed;
    // If there may have been a leader, report the gap only if servers kept asking for votes or a connection was lost. A
    // server that lost its connection may look for a leader without logging that.
    if (mayHaveHadLeader && vacancy.disconnected.length === 0 && !isSpentSearching(searches, vacancy.at, next.at))
      continue;
    const [from, to] = [vacancy.at, next.at];
    if (leaderships.some(({ seenAt }) => seenAt !== null && seenAt > from + CLOCK_SKEW_TOLERANCE_MS && seenAt < to))
      continue;
    longest = {
      type: 'leaderless',
      lasted: { ms, bound: isEndExact ? 'exact' : 'atLeast' },
      term: next.isTermGuessed ? null : next.term,
      mayHaveHadLeader,
      disconnected: vacancy.disconnected,
      comparesClocks: !isSameClock(vacancy, next),
      file,
      line,
      at: vacancy.at,
      proof: toEvidenceLines(next, ...proof),
    };
  }
  return longest === null ? [] : [longest];
}

/** Whether some server was asking for votes the whole time, apart from the pauses between elections. */
function isSpentSearching(searches: readonly FailedElections[], from: number, to: number): boolean {
  let reached = from;
  for (const { at, lasted } of searches)
    if (at !== null && at <= reached + REQUEST_RETRY_WINDOW_MS) reached = Math.max(reached, at + (lasted ?? 0));
  return to <= reached + REQUEST_RETRY_WINDOW_MS;
}

/**
 * Whether these denied votes could occur in an ordinary election. Several denials with no stated reason aren't
 * ordinary.
 */
const isOrdinary = ({ servers, reason }: FailedElections['refusals'][number]): boolean =>
  reason === null ? servers.length < 2 : reason !== 'logBehind' && reason !== 'notMember' && reason !== 'notVoter';

/** For each server, its longest series of vote requests that went wrong, plus any that's still going on. */
function searchFindings(group: RaftGroupReport): Extract<Ungrouped, { type: 'searched' }>[] {
  const [gap] = leaderlessFindings(group);
  const lastLed = group.leaderships.at(-1);
  const standsOut = ({ at, lasted, isOpen, isWon, refusals, unreachable, late, silent }: FailedElections): boolean => {
    const hasOutcome = refusals.length + unreachable.length + late.length + silent.length > 0;
    const isInGap = gap?.at != null && at !== null && at >= gap.at && at <= gap.at + gap.lasted.ms;
    if (lastLed === undefined) return hasOutcome || isOpen || lasted !== null;
    if ((lasted ?? 0) >= NOTICEABLE_OUTAGE_MS) return hasOutcome || !isInGap;
    const isUnsolved = isOpen || (at ?? 0) > (lastLed.at ?? 0) + NOTICEABLE_OUTAGE_MS || lastLed.at === null;
    return !isWon && (isUnsolved ? hasOutcome : !refusals.every(isOrdinary));
  };
  const notable = group.searches.filter(standsOut);
  const hasNothingElse = notable.length + group.leaderships.length + group.failed.length === 0;
  return [...groupBy(hasNothingElse ? group.searches : notable, ({ server }) => server).values()].flatMap((all) => {
    const longest = all.reduce((most, one) => ((one.lasted ?? 0) > (most.lasted ?? 0) ? one : most));
    return all.filter((one) => one === longest || one.isOpen).map((one) => ({ type: 'searched', ...one }));
  });
}

function failedElectionFindings({ failed: all, isCounted, leaderships }: RaftGroupReport): Ungrouped[] {
  const rows: (typeof all)[number][][] = [];
  for (const one of all) {
    const before = rows.at(-1)?.at(-1);
    if (before?.run === one.run && before.term === one.term - 1) rows.at(-1)?.push(one);
    else rows.push([one]);
  }
  return rows.map((row) => {
    const [first, last] = [row[0], row[row.length - 1]];
    const firsts = new Map(row.toReversed().flatMap((one) => one.stood.map((server) => [server, one] as const)));
    const next = leaderships.find(({ run, seenAt }) => run === first.run && (seenAt ?? 0) >= (first.at ?? 0));
    return {
      type: 'failed',
      from: isCounted ? null : first.term,
      to: last.term,
      stood: [...firsts.keys()].sort(),
      laterLeader: next?.term === null && next.seenAt !== null ? next.server : null,
      ...logFilePositionOf(first),
      proof: toEvidenceLines(first, last, ...[...firsts.values()].flatMap(({ proof }) => proof)),
    };
  });
}

function transferFindings({ leaderships }: RaftGroupReport): Ungrouped[] {
  return leaderships.flatMap(({ server, transfers: all }) =>
    all.map((one) => ({ type: 'transfer', server, ...one, proof: toEvidenceLines(one) })),
  );
}

/** Removals that no other finding mentions. */
function removalFindings(group: RaftGroupReport): Ungrouped[] {
  const mentioned = new Set([
    ...group.leaderships.flatMap(({ server, end }) => (end === 'removed' ? server : [])),
    ...searchFindings(group).flatMap((one) => (one.isRemoved ? one.server : [])),
  ]);
  return group.removals
    .filter(({ server, alias }) => !mentioned.has(server) && !mentioned.has(alias))
    .map((one) => ({ type: 'removed', ...one }));
}

function endingFindings({ leaderships }: RaftGroupReport): Ungrouped[] {
  return leaderships.filter(({ end }) => end !== 'open').map(leadershipAsFinding);
}

/** Converts a leadership to a finding, dated at its end, or at its start if it hasn't ended. */
export function leadershipAsFinding(leadership: LeadershipPeriod): Extract<ReportFinding, { type: 'ended' }> {
  const { at, until, end, causes } = leadership;
  return {
    ...leadership,
    type: 'ended',
    group: null,
    cause: causes[0]?.kind ?? null,
    worst: causes[0]?.worst ?? 0,
    at: end === 'open' ? at : until,
  };
}
