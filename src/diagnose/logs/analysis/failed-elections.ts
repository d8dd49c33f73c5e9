/** Servers that looked for a leader in vain, and what the others answered. */
import { groupBy } from '../../../engine/utils';
import {
  type LogFactKind,
  type LoggingProgram,
  REQUEST_RETRY_WINDOW_MS,
  type VoteRefusalReason,
} from '../parse/log-facts';
import { type EvidenceLines, type LogFilePosition, logFilePositionOf, toEvidenceLines } from '../report/evidence-lines';
import type { LeadershipContext } from './leadership-periods';
import { type LoggedEvent, UNKNOWN_LOG_WRITER } from './order-logged-events';

export interface VoteRefusalGroup {
  /** Empty if the lines name nobody. */
  readonly servers: readonly string[];
  readonly isMajority: boolean;
  readonly reason: VoteRefusalReason | null;
}

export interface FailedElections extends LogFilePosition {
  readonly server: string;
  readonly lasted: number | null;
  /** Whether its own log shows when it found a leader. If not, `lasted` only reaches to its last request. */
  readonly isEndExact: boolean;
  /** Whether it goes on until its log ends. */
  readonly isOpen: boolean;
  readonly isWon: boolean;
  /** Whether it had been removed from the cluster. */
  readonly isRemoved: boolean;
  readonly refusals: readonly VoteRefusalGroup[];
  /** Servers to which it could not send its request. */
  readonly unreachable: readonly string[];
  /** Servers whose answers came after it had begun the next election. */
  readonly late: readonly string[];
  /** Servers whose first answer came at the end of a long search. */
  readonly returned: readonly string[];
  /** Learners, which it did not ask. */
  readonly learners: readonly string[];
  /** Servers that it asked, and of which no answer is logged. */
  readonly silent: readonly string[];
  /** Itself and all that it asked; null if the lines do not list them. Learners and former members are not asked. */
  readonly voters: number | null;
  readonly proof: EvidenceLines;
}

interface Search {
  readonly first: LoggedEvent;
  /** The last request, or the line that ended the search. */
  last: LogFilePosition;
  /** Its requests as its own log has them. */
  own: { readonly first: LoggedEvent; last: LogFilePosition } | null;
  isEndExact: boolean;
  isOpen: boolean;
  isWon: boolean;
  readonly asked: Map<string, LoggedEvent>;
  /** What became of the latest request to each server. */
  readonly outcomes: Map<string, LoggedEvent>;
  readonly firstAnswers: Map<string, LoggedEvent>;
  /** The latest request to each server that was refused or could not be sent. */
  readonly setbacks: Map<string, LoggedEvent>;
  /** Servers that could not be reached in the current round of requests. */
  readonly failed: Set<string>;
  /** Servers that sent it some other message, so they do not count as silent. */
  readonly rivals: Set<string>;
  outnumbered: LoggedEvent | null;
}

/** Programs that log each request and each answer. */
const LOG_ANSWERS: ReadonlySet<LoggingProgram> = new Set(['etcd', 'cockroach', 'fabric', 'tikv', 'kafka']);
const REQUEST_FACTS: ReadonlySet<LogFactKind> = new Set(['timedOut', 'probed', 'stood']);
const RESPONSE_FACTS: ReadonlySet<LogFactKind> = new Set(['voted', 'refused', 'agreed', 'declined', 'answeredLate']);
const ENDS_PROCESS: ReadonlySet<LogFactKind> = new Set(['stopped', 'began', 'lostData']);

/** A reachable server responds within this time. */
const MAX_RESPONSE_MS = 1000;
const NEXT_ROUND_MS = 3000;
/** A server that has sent no request for this long may have stopped asking. */
export const CANDIDATE_SILENCE_LIMIT_MS = 20_000;

export function findFailedElections(run: readonly LoggedEvent[], context: LeadershipContext): FailedElections[] {
  const searches: Search[] = [];
  const open = new Map<string, Search>();
  const known = new Set<string>();
  /** Repeated lines that began before a search did, by the server that they are about. */
  const early = new Map<string, LoggedEvent[]>();
  let news: LoggedEvent | null = null;
  const abandon = (server: string) => {
    const search = open.get(server);
    if (search !== undefined) search.isOpen = false;
    open.delete(server);
  };
  for (const one of run) {
    const { kind, server, other, term, isOwn } = one;
    if (kind === 'led' || (kind === 'heard' && other !== null)) {
      const election = `${term} ${other ?? server}`;
      const isNews = term === null || !known.has(election);
      known.add(election);
      if (isNews) news = one;
      for (const [seeker, search] of open) {
        if (seeker !== server && !(isNews && (search.last.at ?? 0) <= (one.at ?? 0) + MAX_RESPONSE_MS)) continue;
        close(search, one);
        open.delete(seeker);
      }
    } else if (REQUEST_FACTS.has(kind) || (kind === 'outnumbered' && !open.has(server))) {
      // The requests of the winner may arrive after its first heartbeat.
      const isStale =
        !isOwn && news !== null && (news.other ?? news.server) === server && (term ?? 0) <= (news.term ?? 0);
      if (isStale && (one.at ?? 0) - (news?.at ?? 0) <= NEXT_ROUND_MS) continue;
      let search = open.get(server);
      if (search === undefined || !continues(search, one)) {
        if (search !== undefined) search.isOpen = false;
        search = begin(one);
        open.set(server, search);
        searches.push(search);
        for (const line of early.get(server) ?? []) if ((line.until ?? 0) > (one.at ?? 0)) note(search, line);
        early.delete(server);
      }
      ask(search, one);
    } else if (isOwn && ENDS_PROCESS.has(kind)) abandon(server);
    else if (kind === 'lostLeader' && other !== null) {
      // Another server lost it as leader, so it had won, unless that loss is from the start of this search.
      if ((one.at ?? 0) - (open.get(other)?.first.at ?? 0) > NEXT_ROUND_MS) abandon(other);
    }
    const seeker = RESPONSE_FACTS.has(kind) ? (other ?? UNKNOWN_LOG_WRITER) : server;
    const search = open.get(seeker);
    if (search !== undefined) note(search, one);
    else if (one.times > 1)
      early.set(seeker, [...(early.get(seeker) ?? []).filter(({ until }) => (until ?? 0) >= (one.at ?? 0)), one]);
    if (other !== null && isOwn && (RESPONSE_FACTS.has(kind) || kind === 'follows'))
      open.get(server)?.rivals.add(other);
    if (other !== null && !isOwn && (REQUEST_FACTS.has(kind) || kind === 'leads')) open.get(other)?.rivals.add(server);
  }
  const changes = groupBy(
    run.filter(({ kind }) => kind === 'removed' || kind === 'added'),
    ({ server }) => server,
  );
  const learners = [
    ...new Map(run.flatMap((one) => (one.kind === 'learner' ? [[one.server, one] as const] : []))).values(),
  ];
  return searches.map((search) => summaryOf(search, changes.get(search.first.server) ?? [], learners, context));
}

const lastOf = ({ file, lastLine, until }: LoggedEvent): LogFilePosition => ({ file, line: lastLine, at: until });

function begin(first: LoggedEvent): Search {
  const empty = {
    asked: new Map(),
    outcomes: new Map(),
    firstAnswers: new Map(),
    setbacks: new Map(),
    failed: new Set<string>(),
    rivals: new Set<string>(),
    outnumbered: null,
  };
  return { first, last: first, own: null, isEndExact: false, isOpen: false, isWon: false, ...empty };
}

/** Between two requests a server may have won or followed a leader. Its own log or a refusal must rule that out. */
function continues({ last, own, isOpen, outcomes }: Search, request: LoggedEvent): boolean {
  const pause = (request.at ?? 0) - (last.at ?? 0);
  const isRefused = [...outcomes.values()].some(isRefusal);
  const isAccountedFor = request.isOwn ? own?.last.file === request.file && (isOpen || isRefused) : isRefused;
  return pause <= (isAccountedFor ? REQUEST_RETRY_WINDOW_MS : NEXT_ROUND_MS);
}

function ask(search: Search, one: LoggedEvent): void {
  if ((one.until ?? 0) >= (search.last.at ?? 0)) search.last = lastOf(one);
  if (!one.isOwn) return;
  search.own = { first: search.own?.first ?? one, last: lastOf(one) };
  search.isOpen = true;
  search.failed.clear();
}

function close(search: Search, leader: LoggedEvent): void {
  const pause = (leader.at ?? 0) - (search.last.at ?? 0);
  // The end is exact only by the server's own log: those of the others do not show whether it was still running.
  search.isEndExact =
    pause >= 0 &&
    // A win is logged right after the last request; another leader may appear later.
    pause <= (leader.kind === 'led' ? NEXT_ROUND_MS : CANDIDATE_SILENCE_LIMIT_MS) &&
    leader.isOwn &&
    leader.server === search.first.server &&
    search.own?.last.file === leader.file;
  if (search.isEndExact) search.last = leader;
  search.isOpen = false;
  search.isWon = (leader.other ?? leader.server) === search.first.server;
}

function note(search: Search, one: LoggedEvent): void {
  const { kind, server, other, isOwn, reason } = one;
  // Some programs do not say whether a follower has a leader.
  if (kind === 'follows' && isOwn) search.isOpen = false;
  else if ((kind === 'asked' || kind === 'askedBefore') && other !== null) search.asked.set(other, one);
  else if (kind === 'unreachable' && other !== null) {
    search.failed.add(other);
    search.outcomes.set(other, one);
    search.setbacks.set(other, one);
  }
  // hashicorp/raft counts a failed request as a refusal, so this counts only in a complete round without failures.
  else if (kind === 'outnumbered' && (reason !== null || (search.failed.size === 0 && search.first.kind !== kind)))
    search.outnumbered = one;
  else if (RESPONSE_FACTS.has(kind) && server !== other && (isOwn || !search.failed.has(server))) {
    const before = search.outcomes.get(server);
    if (before === undefined) search.firstAnswers.set(server, one);
    // Both sides log a refusal, but only the voter knows why.
    const isExplained =
      before !== undefined &&
      (kind === 'answeredLate' ? isRefusal(before) : before.reason !== null && reason === null && isRefusal(one));
    if (!isExplained && (before?.until ?? 0) <= (one.until ?? 0) + MAX_RESPONSE_MS) search.outcomes.set(server, one);
    if (isRefusal(one) && search.outcomes.get(server) === one) search.setbacks.set(server, one);
  }
}

const isRefusal = ({ kind }: LoggedEvent): boolean => kind === 'refused' || kind === 'declined';

function summaryOf(
  search: Search,
  changes: readonly LoggedEvent[],
  allLearners: readonly LoggedEvent[],
  { nameOf, logsEnd }: LeadershipContext,
): FailedElections {
  const { first, last, own, asked, outnumbered } = search;
  const lasted =
    first.at === null || last.at === null || last.at - first.at < MAX_RESPONSE_MS ? null : last.at - first.at;
  // For a long search that succeeds in the end, report the failures of its second half, not just the last answers.
  const middle = (first.at ?? 0) + Math.max((lasted ?? 0) / 2, NEXT_ROUND_MS);
  const outcomes = new Map([
    ...search.outcomes,
    ...[...search.setbacks].filter(([, { until }]) => (until ?? 0) > middle),
  ]);
  const namesOf = (servers: readonly string[]) =>
    servers
      .filter((one) => one !== UNKNOWN_LOG_WRITER)
      .map(nameOf)
      .sort();
  const refused = [...outcomes.values()].filter(isRefusal);
  const refusals = [...groupBy(refused, ({ reason }) => reason)].map(
    ([reason, all]): VoteRefusalGroup => ({
      servers: namesOf(all.map(({ server }) => server)),
      isMajority: false,
      reason,
    }),
  );
  const unreachable = [...outcomes].filter(([, { kind }]) => kind === 'unreachable');
  const listsVoters =
    LOG_ANSWERS.has(first.program) && asked.size > 0 && (own?.last.at ?? 0) - (own?.first.at ?? 0) >= MAX_RESPONSE_MS;
  const silent = listsVoters
    ? [...asked].filter(([server]) => !outcomes.has(server) && !search.rivals.has(server))
    : [];
  const returned = listsVoters
    ? [...search.firstAnswers].filter(
        ([server, { at }]) =>
          asked.has(server) &&
          !isRefusal(outcomes.get(server) ?? first) &&
          (at ?? 0) > Math.max(middle, (last.at ?? 0) - NEXT_ROUND_MS),
      )
    : [];
  const late = [...outcomes].filter(([, { kind }]) => kind === 'answeredLate');
  const learners = listsVoters
    ? allLearners.filter(
        ({ server, at }) => server !== first.server && !asked.has(server) && (at ?? 0) <= (last.at ?? 0),
      )
    : [];
  const change = changes.findLast(({ at }) => (at ?? 0) <= (last.at ?? 0));
  const removal =
    change?.kind === 'removed' && (change.at ?? 0) >= (first.at ?? 0) - REQUEST_RETRY_WINDOW_MS ? change : undefined;
  const end = logsEnd([search.own?.first ?? first])?.at ?? null;
  return {
    ...logFilePositionOf(first),
    server: nameOf(first.server),
    lasted,
    isEndExact: search.isEndExact,
    isOpen: search.isOpen && (end ?? 0) - (own?.last.at ?? 0) <= CANDIDATE_SILENCE_LIMIT_MS,
    isWon: search.isWon,
    isRemoved: removal !== undefined,
    refusals:
      refusals.length > 0 || outnumbered === null
        ? refusals
        : [{ servers: [], isMajority: true, reason: outnumbered.reason }],
    unreachable: namesOf(unreachable.map(([server]) => server)),
    late: namesOf(late.map(([server]) => server)),
    returned: namesOf(returned.map(([server]) => server)),
    learners: namesOf(learners.map(({ server }) => server)),
    silent: namesOf(silent.map(([server]) => server)),
    voters: listsVoters ? asked.size + 1 : null,
    proof: toEvidenceLines(
      first,
      last,
      removal,
      outnumbered,
      ...refused,
      ...[...unreachable, ...late, ...returned, ...silent].map(([, one]) => one),
      ...learners,
    ),
  };
}
