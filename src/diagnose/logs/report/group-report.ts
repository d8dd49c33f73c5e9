import type { PropertyId } from '../../../engine/invariants/safety-property';
import type { MessageType } from '../../../engine/raft';
import { countLeadingMatches } from '../../../engine/utils';
import type { ImplementationMistake } from '../../causes';
import { termsWithTwoLeaders } from '../analysis/double-leaders';
import { type FailedElections, findFailedElections } from '../analysis/failed-elections';
import { findLeadershipPeriods, type LeadershipContext, type LeadershipPeriod } from '../analysis/leadership-periods';
import type { LoggedEvent } from '../analysis/logged-event';
import { findMemberRemovals, type MemberRemoval } from '../analysis/member-removals';
import type { ServerIdentities } from '../analysis/server-identities';
import type { LoggedRaftGroup } from '../analysis/split-raft-groups';
import { type AnalyzedTerm, analyzeTerms, LEADER_ONLY_LOG_FACTS } from '../analysis/term-leaders';
import { serverInSeveralGroups } from '../analysis/unlabeled-groups';
import type { LoggingProgram } from '../parse/log-facts';
import { type EvidenceLines, type LogFilePosition, logFilePositionOf, toEvidenceLines } from './evidence-lines';

interface FailedElection extends LogFilePosition {
  readonly term: number;
  readonly run: number;
  readonly stood: readonly string[];
  readonly proof: EvidenceLines;
}

export interface HandledMessageRef {
  readonly type: MessageType | 'heartbeat';
  readonly from: string;
  readonly to: string;
}

export interface ReportedViolation extends LogFilePosition {
  readonly property: PropertyId;
  /** Null if `text` already describes the violation completely. */
  readonly term: number | null;
  readonly servers: readonly string[];
  /** Servers that voted for both leaders. */
  readonly twice: readonly string[];
  readonly text: string | null;
  readonly message: HandledMessageRef | null;
  readonly proof: EvidenceLines;
}

export interface ReportedMistake extends LogFilePosition {
  readonly mistake: ImplementationMistake;
  readonly message: HandledMessageRef | null;
  readonly proof: EvidenceLines;
}

/** A server that crashed because entries that it had stored were gone, and how often. */
export interface ReportedDataLoss extends LogFilePosition {
  readonly server: string;
  readonly times: number;
  readonly proof: EvidenceLines;
}

export interface RaftGroupReport {
  readonly program: LoggingProgram;
  readonly name: string | null;
  readonly servers: readonly string[];
  readonly isCounted: boolean;
  readonly runs: number;
  readonly leaderships: readonly LeadershipPeriod[];
  /** Each series of vote requests from one server, including those that ended with its election. */
  readonly searches: readonly FailedElections[];
  readonly removals: readonly MemberRemoval[];
  readonly losses: readonly ReportedDataLoss[];
  /** The number of terms in which an election is known to have happened. */
  readonly elections: number;
  /** Terms that had a candidate but no known leader. */
  readonly failed: readonly FailedElection[];
  readonly broken: readonly ReportedViolation[];
  /** Implementation mistakes, which can only be found in recordings. */
  readonly mistakes: readonly ReportedMistake[];
  /** Terms that several servers led, without proof that this breaks Election Safety. */
  readonly unclear: readonly { readonly term: number; readonly servers: readonly string[] }[];
  /** A server whose terms suggest that the lines come from several groups. */
  readonly inSeveralGroups: string | null;
  /** The times of the first and last events. */
  readonly first: number | null;
  readonly last: number | null;
  /** The time of the last line in the logs, which may have nothing to do with Raft. */
  readonly logsEnd: number | null;
  /** The events of each run. They identify servers by ID, not by name. */
  readonly happenings: LoggedRaftGroup['runs'];
  /** Returns the display name for a server ID. */
  call(server: string): string;
}

export const mayBeSeveralGroups = ({ unclear, inSeveralGroups }: RaftGroupReport): boolean =>
  unclear.length > 0 || inSeveralGroups !== null;

export type RaftGroupSafetyVerdicts = Pick<RaftGroupReport, 'broken' | 'mistakes' | 'unclear'>;

/** Sorts the terms with two leaders into proven violations of Election Safety and unclear cases. */
export function raftGroupSafetyVerdicts({ runs }: LoggedRaftGroup, servers: ServerIdentities): RaftGroupSafetyVerdicts {
  const doubles = runs.flatMap((run) => termsWithTwoLeaders(run, (server) => servers.idsOf(server)));
  const name = (server: string) => servers.name(server);
  return {
    broken: doubles
      .filter(({ isCertain }) => isCertain)
      .map(({ term: { term, leaders, votes }, twice }) => ({
        ...logFilePositionOf(leaders[1]),
        property: 'electionSafety',
        term,
        servers: leaders.map(({ server }) => name(server)),
        twice: twice.map(name),
        text: null,
        message: null,
        proof: toEvidenceLines(leaders[0], ...leaders, ...votes.filter(({ server }) => twice.includes(server))),
      })),
    mistakes: [],
    unclear: doubles
      .filter(({ isCertain }) => !isCertain)
      .map(({ term: { term, leaders } }) => ({ term, servers: leaders.map(({ server }) => name(server)) })),
  };
}

export function buildRaftGroupReport(
  group: LoggedRaftGroup,
  servers: ServerIdentities,
  verdicts: RaftGroupSafetyVerdicts,
  { troubles, failedContacts, logsEnd }: Pick<LeadershipContext, 'troubles' | 'failedContacts' | 'logsEnd'> = {
    troubles: new Map(),
    failedContacts: [],
    logsEnd: () => null,
  },
): RaftGroupReport {
  const { program, name, runs, isCounted } = group;
  const terms = runs.map(analyzeTerms);
  const known = runs.flat();
  const span = logTimeSpan(known.flatMap(({ at, until }) => (at === null ? [] : [at, until ?? at])));
  const nameOf = (server: string) => servers.name(server);
  const names = [...new Set(group.servers.map(nameOf))].sort((a, b) => a.localeCompare(b, 'en', { numeric: true }));
  const contexts = runs.map(
    (_, run): LeadershipContext => ({
      run,
      isLast: run === runs.length - 1,
      troubles,
      failedContacts,
      nameOf,
      logsEnd,
    }),
  );
  const inSeveralGroups = serverInSeveralGroups(known);
  return {
    program,
    name,
    servers: names,
    isCounted,
    runs: runs.length,
    leaderships: runs
      .flatMap((all, run) => findLeadershipPeriods(all, terms[run], contexts[run]))
      .map((one) => (isCounted || !Number.isInteger(one.term) ? { ...one, term: null } : one)),
    searches: runs.flatMap((all, run) => findFailedElections(all, contexts[run])),
    removals: findMemberRemovals(known, servers),
    losses: lossesOf(known, nameOf),
    elections: terms.flat().filter(isElection).length,
    failed: terms.flatMap((all, run) => failedOf(all, contexts[run])),
    ...verdicts,
    inSeveralGroups: inSeveralGroups && nameOf(inSeveralGroups),
    happenings: runs,
    call: nameOf,
    ...span,
    logsEnd: logsEnd(known)?.at ?? span.last,
  };
}

/**
 * Whether a term counts as an election. It doesn't if its number is unknown, or if the only evidence is an undated
 * mention of an established leader.
 */
const isElection = ({ term, stood, leaders, refused }: AnalyzedTerm): boolean =>
  Number.isInteger(term) &&
  (stood.length + refused.length > 0 ||
    leaders.some(({ kind, at }) => at !== null || !LEADER_ONLY_LOG_FACTS.has(kind)));

function failedOf(terms: readonly AnalyzedTerm[], { run, nameOf }: LeadershipContext): FailedElection[] {
  const elections = terms.filter(({ stood }) => stood.length > 0);
  // A leader whose term is unknown may have won the last election before it was first mentioned.
  const mayBeLed = new Set(
    terms
      .flatMap(({ term, leaders }) => (Number.isInteger(term) ? [] : leaders))
      .flatMap(({ server, at, place }) => {
        const election =
          elections[countLeadingMatches(elections, ({ stood }) => stood.some((one) => one.place <= place)) - 1];
        return at !== null || election?.stood.some((one) => one.server === server) ? [election] : [];
      }),
  );
  return terms
    .filter((one) => one.leaders.length === 0 && !mayBeLed.has(one))
    .map(({ term, stood }) => ({
      ...logFilePositionOf(stood[0]),
      term,
      run,
      stood: stood.map(({ server }) => nameOf(server)),
      proof: toEvidenceLines(stood[0], ...stood),
    }));
}

function lossesOf(all: readonly LoggedEvent[], nameOf: LeadershipContext['nameOf']): ReportedDataLoss[] {
  const losses = new Map<string, ReportedDataLoss>();
  const crashes = new Map<string, LoggedEvent>();
  for (const one of all) {
    const { kind, server, isOwn } = one;
    if (isOwn && kind !== 'lostData') crashes.delete(server);
    const crash = crashes.get(server);
    // A crash may be logged twice, once by the logger and once by the runtime.
    if (kind !== 'lostData' || (crash !== undefined && (one.at ?? 0) - (crash.at ?? one.at ?? 0) <= 1000)) continue;
    crashes.set(server, one);
    const known = losses.get(server) ?? {
      ...logFilePositionOf(one),
      server: nameOf(server),
      times: 0,
      proof: toEvidenceLines(one),
    };
    losses.set(server, { ...known, times: known.times + 1, proof: toEvidenceLines(...known.proof, one) });
  }
  return [...losses.values()];
}

export const logTimeSpan = (times: readonly number[]): Pick<RaftGroupReport, 'first' | 'last'> => ({
  first: times.length === 0 ? null : times.reduce((a, b) => Math.min(a, b)),
  last: times.length === 0 ? null : times.reduce((a, b) => Math.max(a, b)),
});
