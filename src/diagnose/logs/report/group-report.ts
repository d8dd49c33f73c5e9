/** What the logs say about one Raft group. */

import type { PropertyId } from '../../../engine/invariants/safety-property';
import type { MessageType } from '../../../engine/raft';
import type { ImplementationMistake } from '../../causes';
import type { LoggedEvent } from '../analysis/event-order';
import { type FailedElections, findFailedElections } from '../analysis/failed-elections';
import { findLeaderships, type Leadership, type LeadershipContext } from '../analysis/leaderships';
import { findMemberRemovals, type MemberRemoval } from '../analysis/member-removals';
import type { ServerIdentities } from '../analysis/server-identities';
import type { LogGroup } from '../analysis/split-raft-groups';
import { type AnalyzedTerm, analyzeTerms, LEADER_ONLY_FACTS, termsWithTwoLeaders } from '../analysis/term-leaders';
import type { LoggingProgram } from '../parse/log-facts';
import { type LineProof, type LogPosition, logPositionOf, toLineProof } from './line-references';

interface FailedElection extends LogPosition {
  readonly term: number;
  readonly run: number;
  readonly stood: readonly string[];
  readonly proof: LineProof;
}

/** The message that a server of a recording was handling. */
export interface HandledMessage {
  readonly type: MessageType | 'heartbeat';
  readonly from: string;
  readonly to: string;
}

export interface ReportedViolation extends LogPosition {
  readonly property: PropertyId;
  /** Null if the description of the violation names everything. */
  readonly term: number | null;
  readonly servers: readonly string[];
  /** Servers that voted for both leaders. */
  readonly twice: readonly string[];
  readonly text: string | null;
  readonly message: HandledMessage | null;
  readonly proof: LineProof;
}

/** A mistake of a server in a recording. */
export interface ReportedMistake extends LogPosition {
  readonly mistake: ImplementationMistake;
  readonly message: HandledMessage | null;
  readonly proof: LineProof;
}

/** A server that crashed because entries that it had stored were gone, and how often. */
export interface DataLoss extends LogPosition {
  readonly server: string;
  readonly times: number;
  readonly proof: LineProof;
}

export interface GroupReport {
  readonly program: LoggingProgram;
  readonly name: string | null;
  readonly servers: readonly string[];
  readonly isCounted: boolean;
  readonly runs: number;
  readonly leaderships: readonly Leadership[];
  /** Servers that looked for a leader. */
  readonly searches: readonly FailedElections[];
  readonly removals: readonly MemberRemoval[];
  readonly losses: readonly DataLoss[];
  /** In how many terms somebody is known to have stood for election. */
  readonly elections: number;
  /** Terms without a known leader. */
  readonly failed: readonly FailedElection[];
  /** Broken properties, in order of time. */
  readonly broken: readonly ReportedViolation[];
  /** From recordings only, in order of time. */
  readonly mistakes: readonly ReportedMistake[];
  /** Terms that several servers claim to have led, without proof that they belong to one cluster. */
  readonly unclear: readonly number[];
  /** The first and the last event. */
  readonly first: number | null;
  readonly last: number | null;
  /** When the logs end, with lines that may have nothing to do with Raft. */
  readonly logsEnd: number | null;
  /** All events by run, with servers by id. */
  readonly happenings: LogGroup['runs'];
  /** The name of a server by its id. */
  call(server: string): string;
}

export type GroupVerdicts = Pick<GroupReport, 'broken' | 'mistakes' | 'unclear'>;

/** Whether the lines prove two leaders in a term, and the terms in which they prove nothing. */
export function groupVerdicts({ runs }: LogGroup, servers: ServerIdentities): GroupVerdicts {
  const doubles = runs.flatMap((run) => termsWithTwoLeaders(run, (server) => servers.idsOf(server)));
  const name = (server: string) => servers.name(server);
  return {
    broken: doubles
      .filter(({ isCertain }) => isCertain)
      .map(({ term: { term, leaders, votes }, twice }) => ({
        ...logPositionOf(leaders[1]),
        property: 'electionSafety',
        term,
        servers: leaders.map(({ server }) => name(server)),
        twice: twice.map(name),
        text: null,
        message: null,
        proof: toLineProof(leaders[0], ...leaders, ...votes.filter(({ server }) => twice.includes(server))),
      })),
    mistakes: [],
    unclear: doubles.filter(({ isCertain }) => !isCertain).map(({ term }) => term.term),
  };
}

export function buildGroupReport(
  group: LogGroup,
  servers: ServerIdentities,
  verdicts: GroupVerdicts,
  { troubles, logsEnd }: Pick<LeadershipContext, 'troubles' | 'logsEnd'> = { troubles: new Map(), logsEnd: () => null },
): GroupReport {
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
      members: names.length,
      troubles,
      nameOf,
      logsEnd,
    }),
  );
  return {
    program,
    name,
    servers: names,
    isCounted,
    runs: runs.length,
    leaderships: runs
      .flatMap((all, run) => findLeaderships(all, terms[run], contexts[run]))
      .map((one) => (isCounted || !Number.isInteger(one.term) ? { ...one, term: null } : one)),
    searches: runs.flatMap((all, run) => findFailedElections(all, contexts[run])),
    removals: findMemberRemovals(known, nameOf),
    losses: lossesOf(known, nameOf),
    elections: terms.flat().filter(isElection).length,
    failed: terms.flatMap((all, run) => failedOf(all, contexts[run])),
    ...verdicts,
    happenings: runs,
    call: nameOf,
    ...span,
    logsEnd: logsEnd(known)?.at ?? span.last,
  };
}

/** Whether the logs tell of the election, not only of its winner. */
const isElection = ({ term, stood, leaders, refused, first }: AnalyzedTerm): boolean =>
  Number.isInteger(term) &&
  (stood.length + refused.length > 0 || (leaders.length > 0 && !LEADER_ONLY_FACTS.has(first.kind)));

function failedOf(terms: readonly AnalyzedTerm[], { run, nameOf }: LeadershipContext): FailedElection[] {
  // A leader of an unknown term may have led the term before.
  const mayBeLed = ({ term, stood }: AnalyzedTerm, next: AnalyzedTerm | undefined) =>
    next?.term === term + 0.5 &&
    next.leaders.some(({ server, at }) => at !== null || stood.some((one) => one.server === server));
  return terms
    .filter((one, i) => one.leaders.length === 0 && one.stood.length > 0 && !mayBeLed(one, terms[i + 1]))
    .map(({ term, stood }) => ({
      ...logPositionOf(stood[0]),
      term,
      run,
      stood: stood.map(({ server }) => nameOf(server)),
      proof: toLineProof(stood[0], ...stood),
    }));
}

function lossesOf(all: readonly LoggedEvent[], nameOf: LeadershipContext['nameOf']): DataLoss[] {
  const losses = new Map<string, DataLoss>();
  const down = new Set<string>();
  for (const one of all) {
    const { kind, server, isOwn } = one;
    if (isOwn && kind !== 'lostData') down.delete(server);
    // One crash is logged twice: by the logger, and by the runtime.
    if (kind !== 'lostData' || down.has(server)) continue;
    down.add(server);
    const known = losses.get(server) ?? {
      ...logPositionOf(one),
      server: nameOf(server),
      times: 0,
      proof: toLineProof(one),
    };
    losses.set(server, { ...known, times: known.times + 1, proof: toLineProof(...known.proof, one) });
  }
  return [...losses.values()];
}

export const logTimeSpan = (times: readonly number[]): Pick<GroupReport, 'first' | 'last'> => ({
  first: times.length === 0 ? null : times.reduce((a, b) => Math.min(a, b)),
  last: times.length === 0 ? null : times.reduce((a, b) => Math.max(a, b)),
});
