/**
 * Finds servers that requested votes without success, and how the other servers responded.
 *
 * A "search" is a series of vote requests from one candidate. It comes from a single log, preferably the candidate's,
 * so that its timestamps share a clock. It ends when the logs show that the candidate had a leader or was down, or when
 * the requests pause with no explanation. Each outcome logged during a search, such as a denied vote, applies to at
 * least one request but not necessarily to all of them.
 */
import { countLeadingMatches, groupBy } from '../../../engine/utils';
import {
  type LogFactKind,
  type LoggingProgram,
  REQUEST_RETRY_WINDOW_MS,
  type VoteRefusalReason,
} from '../parse/log-facts';
import {
  type EvidenceLines,
  type LogFilePosition,
  limitEvidenceLines,
  logFilePositionOf,
  toEvidenceLines,
} from '../report/evidence-lines';
import type { LeadershipContext } from './leadership-periods';
import { isSameStep, isStepDown, type LoggedEvent, UNKNOWN_LOG_WRITER } from './logged-event';
import { LEADER_ONLY_LOG_FACTS } from './term-leaders';

export interface VoteRefusalGroup {
  /** The servers that denied the vote. Empty if the logs don't identify them. */
  readonly servers: readonly string[];
  readonly isMajority: boolean;
  readonly reason: VoteRefusalReason | null;
  /** Whether these may be failed requests, because the program logs failures and denied votes the same way. */
  readonly mayHaveFailed: boolean;
}

export interface FailedElections extends LogFilePosition {
  readonly server: string;
  readonly lasted: number | null;
  /** Whether the server's own log shows when it found a leader. If not, `lasted` ends at its last request. */
  readonly isEndExact: boolean;
  /** Whether the server is still asking for votes when its log ends. */
  readonly isOpen: boolean;
  /** Whether any line shows a leader after the first request, even one that this server never heard from. */
  readonly isLedLater: boolean;
  readonly isWon: boolean;
  /** Whether the candidate was removed from the cluster shortly before or during these elections. */
  readonly isRemoved: boolean;
  readonly refusals: readonly VoteRefusalGroup[];
  /** Servers that the candidate failed to reach while it was asking for votes. */
  readonly unreachable: readonly string[];
  /** Servers whose responses arrived after the candidate had started its next election. */
  readonly late: readonly string[];
  /** Servers that didn't respond until the end of a long series of vote requests. */
  readonly returned: readonly string[];
  /** Non-voting members, which the candidate didn't ask for a vote. */
  readonly learners: readonly string[];
  /** Servers that were asked for a vote but have no logged response. Empty if `voters` is null. */
  readonly silent: readonly string[];
  /** The number of servers that the candidate asked, plus itself. Null if the logs don't show that. */
  readonly voters: number | null;
  readonly proof: EvidenceLines;
}

interface Search {
  readonly requests: LoggedEvent[];
  /** The candidate's step-down just before its first request. It has had no leader since then. */
  readonly stepDown: LoggedEvent | null;
  last: LogFilePosition;
  end: LoggedEvent | null;
  /** Whether the log shows that the candidate still had no leader after its last request. */
  isWaiting: boolean;
}

/** Programs that log every vote request and every response. */
const LOG_ANSWERS: ReadonlySet<LoggingProgram> = new Set(['etcd', 'cockroach', 'fabric', 'tikv', 'kafka']);
const REQUEST_FACTS: ReadonlySet<LogFactKind> = new Set(['timedOut', 'probed', 'stood', 'outnumbered']);
const RESPONSE_FACTS: ReadonlySet<LogFactKind> = new Set([
  'voted',
  'deniedVote',
  'gotPreVote',
  'gotPreVoteDenial',
  'answeredLate',
]);
const ENDS_PROCESS: ReadonlySet<LogFactKind> = new Set(['stopped', 'crashed', 'began', 'lostData']);

/** A reachable server responds within this time. */
const MAX_RESPONSE_MS = 1000;
const NEXT_ROUND_MS = 3000;
/** Ignore a server's removal if it's older than this, because the server may have rejoined the cluster since. */
const RECENT_REMOVAL_MS = 60_000;

export function findFailedElections(run: readonly LoggedEvent[], context: LeadershipContext): FailedElections[] {
  const learners = [
    ...new Map(run.flatMap((one) => (one.kind === 'learner' ? [[one.server, one] as const] : []))).values(),
  ];
  const wins = run.filter(({ kind, term }) => kind === 'led' || (kind === 'heard' && term !== null));
  const news = new Set([...groupBy(wins, ({ term, place }) => term ?? -place).values()].map(([first]) => first));
  const seekers = new Set(run.flatMap(({ kind, server }) => (REQUEST_FACTS.has(kind) ? server : [])));
  const signs = run.filter(showsLeader);
  const latestSign = signs.reduce<LoggedEvent | undefined>(
    (latest, one) => ((one.until ?? 0) >= (latest?.until ?? 0) ? one : latest),
    undefined,
  );
  return [...seekers]
    .flatMap((seeker) => {
      const events = run.filter((one) => one.server === seeker || one.other === seeker || news.has(one));
      const changes = events.filter(
        ({ kind, server }) => server === seeker && (kind === 'removed' || kind === 'added'),
      );
      const during = eventsDuringSearch(events);
      return withoutOverlaps(searchesOf(seeker, events, news)).map((search) =>
        summaryOf(search, during(search), changes, learners, latestSign, context),
      );
    })
    .sort((a, b) => (a.at ?? 0) - (b.at ?? 0));
}

const showsLeader = ({ kind }: LoggedEvent): boolean =>
  kind === 'led' || kind === 'heard' || kind === 'rumoured' || LEADER_ONLY_LOG_FACTS.has(kind);

/** A server logs the loss of its old leader along with its first request, so that line shows no later leader. */
function showsLaterLeader(sign: LoggedEvent, request: LoggedEvent): boolean {
  if (sign.kind === 'lostLeader' && isSameStep(sign, request)) return false;
  return sign.place > request.place || (sign.until ?? 0) > (request.at ?? Number.POSITIVE_INFINITY);
}

const lastLineOf = ({ file, lastLine, until }: LoggedEvent): LogFilePosition => ({ file, line: lastLine, at: until });

const isRefusal = ({ kind }: LoggedEvent): boolean => kind === 'deniedVote' || kind === 'gotPreVoteDenial';

/** @param news the first line that mentions each new leader */
function searchesOf(seeker: string, events: readonly LoggedEvent[], news: ReadonlySet<LoggedEvent>): Search[] {
  const searches: Search[] = [];
  const openByWriter = new Map<string, Search>();
  let stepDown: LoggedEvent | null = null;
  for (const event of events) {
    const { kind, server, writer, isOwn, at } = event;
    if (server === seeker && isOwn && isStepDown(event)) stepDown = event;
    let search = openByWriter.get(writer);
    if (server === seeker && REQUEST_FACTS.has(kind)) {
      const pause = (at ?? 0) - (search?.last.at ?? 0);
      if (search === undefined || pause > (search.isWaiting ? REQUEST_RETRY_WINDOW_MS : NEXT_ROUND_MS)) {
        if (search !== undefined) search.isWaiting = false;
        const follows = isOwn && stepDown?.at != null && (at ?? 0) - stepDown.at <= REQUEST_RETRY_WINDOW_MS;
        search = { requests: [], stepDown: follows ? stepDown : null, last: event, end: null, isWaiting: false };
        openByWriter.set(writer, search);
        searches.push(search);
      }
      if (isOwn) stepDown = null;
      search.requests.push(event);
      search.isWaiting = isOwn;
      if ((event.until ?? 0) >= (search.last.at ?? 0)) search.last = lastLineOf(event);
    } else if (news.has(event) || endsSearch(event, seeker) || actsAsLeader(event, search)) {
      // A leader's threads may keep logging as the leader for a moment after it steps down.
      if (stepDown !== null && !(server === seeker && isSameStep(stepDown, event))) stepDown = null;
      for (const [witness, open] of openByWriter) {
        // Keep the search open if a lost leader is logged along with the first request, as etcd does, or if the
        // requests keep repeating after this event.
        if (
          kind === 'lostLeader'
            ? isSameStep(open.requests[0], event)
            : (open.last.at ?? 0) > (at ?? 0) + MAX_RESPONSE_MS
        )
          continue;
        if (kind === 'lostLeader') dropLastRound(open, event);
        open.end = event;
        openByWriter.delete(witness);
      }
    } else if (search !== undefined && isOwn) {
      // Some programs don't say whether a follower has a leader, so assume that a candidate stops waiting for one when
      // it becomes a follower.
      if (server === seeker && kind === 'follows') search.isWaiting = false;
      if (server !== seeker && isRefusal(event)) search.isWaiting = true;
    }
  }
  return searches;
}

/** Whether the candidate has won, although the line that says so is missing. */
const actsAsLeader = (event: LoggedEvent, search: Search | undefined): boolean =>
  event.kind === 'leads' &&
  event.isOwn &&
  event.server === search?.requests[0].server &&
  !isSameStep(search.requests[0], event);

function endsSearch({ kind, server, writer, isOwn }: LoggedEvent, seeker: string): boolean {
  if (kind === 'lostLeader' || kind === 'leads')
    return writer === seeker ? server !== seeker : server === seeker && kind === 'leads';
  return (
    server === seeker &&
    isOwn &&
    (kind === 'led' || kind === 'heard' || kind === 'lostQuorum' || ENDS_PROCESS.has(kind))
  );
}

/** Removes the last requests from a search if the loss of a leader caused them. */
function dropLastRound(search: Search, loss: LoggedEvent): void {
  search.last = lastLineOf(search.requests.findLast((request) => !isSameStep(request, loss)) ?? search.requests[0]);
}

const startOf = ({ requests }: Search): number => requests[0].at ?? 0;

/** When several logs show the same search, keeps the candidate's own version, or else the longest. */
function withoutOverlaps(searches: readonly Search[]): Search[] {
  const lengthOf = (search: Search) => (search.last.at ?? 0) - startOf(search);
  const kept: Search[] = [];
  for (const search of searches) {
    const previous = kept.at(-1);
    const [view, previousView] = [search, previous ?? search].map(({ requests }) => requests[0]);
    if (
      previous === undefined ||
      view.writer === previousView.writer ||
      startOf(search) > (previous.last.at ?? 0) + NEXT_ROUND_MS
    )
      kept.push(search);
    else if (view.isOwn || (!previousView.isOwn && lengthOf(search) > lengthOf(previous)))
      kept[kept.length - 1] = search;
  }
  return kept;
}

/**
 * Returns a function that finds a search's events, from first request to last response. Pass it searches in time order.
 */
function eventsDuringSearch(events: readonly LoggedEvent[]): (search: Search) => LoggedEvent[] {
  /** Repeating events that started before this search and continue into it. */
  let repeated: LoggedEvent[] = [];
  let passed = 0;
  return ({ requests: [first], last, end }) => {
    let from = countLeadingMatches(events, ({ place }) => place < first.place);
    while (from > 0 && first.at !== null && isSameStep(events[from - 1], first)) from--;
    repeated = repeated
      .concat(events.slice(passed, from))
      .filter(({ times, until }) => times > 1 && (until ?? 0) > (first.at ?? 0));
    passed = Math.max(passed, from);
    const found = [...repeated];
    for (let i = from; i < events.length; i++) {
      const event = events[i];
      const isOver = end !== null && event.place > end.place && (end.at === null || !isSameStep(event, end));
      if (isOver || (event.at ?? 0) > (last.at ?? 0) + REQUEST_RETRY_WINDOW_MS) break;
      found.push(event);
    }
    return found;
  };
}

/**
 * Whether a denied vote may really be a failed request. hashicorp/raft logs a failed request as a denied vote plus an
 * error, so a denial with no reason is ambiguous.
 */
const mayBeFailure = ({ program, reason }: LoggedEvent): boolean => program === 'hashicorp' && reason === null;

/** Groups the other servers by the outcome of the vote request, each with a log line as evidence. */
function outcomesOf(seeker: string, events: readonly LoggedEvent[]) {
  const sent = (...kinds: LogFactKind[]) =>
    new Map(
      events.flatMap((one) =>
        one.server === seeker && kinds.includes(one.kind) ? [[one.other ?? UNKNOWN_LOG_WRITER, one] as const] : [],
      ),
    );
  const unreachable = sent('unreachable');
  const answers = groupBy(
    events.filter((one) => RESPONSE_FACTS.has(one.kind) && one.server !== seeker),
    ({ server }) => server,
  );
  const refused = [...answers].flatMap(([voter, all]) => {
    const refusals = all.filter((one) => isRefusal(one) && !(mayBeFailure(one) && unreachable.has(voter)));
    // Both sides log a denied vote, but only the voter knows why.
    return refusals.findLast(({ reason }) => reason !== null) ?? refusals.at(-1) ?? [];
  });
  const [outnumbered] = [...sent('outnumbered').values()].filter((one) => !(mayBeFailure(one) && unreachable.size > 0));
  const late = [...answers.values()].flatMap((all) => (all.every(({ kind }) => kind === 'answeredLate') ? all[0] : []));
  // Don't report a server as silent if the candidate received other messages from it.
  const senders = new Set(
    events.flatMap(({ kind, server, other, writer }) => {
      if (writer !== seeker) return [];
      if (server === seeker) return RESPONSE_FACTS.has(kind) || kind === 'follows' ? [other] : [];
      return REQUEST_FACTS.has(kind) || kind === 'leads' ? [server] : [];
    }),
  );
  const asked = sent('requestedVote', 'requestedPreVote');
  asked.delete(UNKNOWN_LOG_WRITER);
  const silent = new Map([...asked].filter(([voter]) => !answers.has(voter) && !senders.has(voter)));
  return { asked, answers, refused, outnumbered, unreachable, late, silent };
}

function summaryOf(
  search: Search,
  events: readonly LoggedEvent[],
  membershipChanges: readonly LoggedEvent[],
  allLearners: readonly LoggedEvent[],
  latestSignOfLeader: LoggedEvent | undefined,
  { nameOf, logsEnd, isLast, failedContacts }: LeadershipContext,
): FailedElections {
  const {
    requests: [first],
    end,
    isWaiting,
  } = search;
  const [start, lastRequestAt] = [startOf(search), search.last.at ?? 0];
  const found = end?.kind === 'led' || end?.kind === 'heard' ? end : null;
  // A candidate logs its own win right after its last request, but it can take longer to hear from another leader.
  const isEndExact =
    first.isOwn &&
    found?.server === first.server &&
    (found.at ?? 0) - lastRequestAt <= (found.kind === 'led' ? NEXT_ROUND_MS : REQUEST_RETRY_WINDOW_MS);
  const last = isEndExact ? found : search.last;
  // Timestamps in whole seconds are rounded down, so subtract a second to avoid overstating the duration.
  const since = search.stepDown ?? first;
  const length = (last.at ?? 0) - (since.at ?? 0) - (first.isCoarse && !isEndExact ? 1000 : 0);
  const { asked, answers, refused, outnumbered, unreachable, late, silent } = outcomesOf(first.server, events);
  const hasWaited =
    lastRequestAt - start >= MAX_RESPONSE_MS ||
    events.some(({ kind, server }) => kind === 'unanswered' && server === first.server);
  const listsVoters = LOG_ANSWERS.has(first.program) && first.isOwn && asked.size > 0 && hasWaited;
  if (!listsVoters) silent.clear();
  // Lines about failed connections keep coming for as long as a peer is away, but only every few seconds.
  const margin = end === null ? NEXT_ROUND_MS * 2 : 0;
  const contacts = failedContacts.filter(
    ({ server, peer, from, to }) =>
      server === first.server && silent.has(peer) && from <= lastRequestAt + margin && to >= start - margin,
  );
  const finalRound = Math.max(start + NEXT_ROUND_MS, (last.at ?? 0) - NEXT_ROUND_MS);
  const returned = [...answers.values()].flatMap((all) => (listsVoters && (all[0].at ?? 0) > finalRound ? all[0] : []));
  const learners = allLearners.filter(
    ({ server, at }) => listsVoters && server !== first.server && !asked.has(server) && (at ?? 0) <= lastRequestAt,
  );
  const change = membershipChanges.findLast(({ at }) => (at ?? 0) <= lastRequestAt);
  const removal = change?.kind === 'removed' && (change.at ?? 0) >= start - RECENT_REMOVAL_MS ? change : null;
  const namesOf = (servers: Iterable<string>) =>
    [...servers]
      .filter((one) => one !== UNKNOWN_LOG_WRITER)
      .map(nameOf)
      .sort();
  const serversOf = (all: readonly LoggedEvent[]) => namesOf(all.map(({ server }) => server));
  const isMajority = refused.length === 0 && outnumbered !== undefined;
  return {
    ...logFilePositionOf(since),
    server: nameOf(first.server),
    lasted: first.at === null || length < MAX_RESPONSE_MS ? null : length,
    isEndExact,
    isOpen:
      first.isOwn &&
      isWaiting &&
      end === null &&
      (logsEnd([first])?.at ?? 0) - lastRequestAt <= REQUEST_RETRY_WINDOW_MS,
    isLedLater: !isLast || (latestSignOfLeader !== undefined && showsLaterLeader(latestSignOfLeader, first)),
    isWon: (found?.other ?? found?.server) === first.server,
    isRemoved: removal !== null,
    refusals: [...groupBy(isMajority ? [outnumbered] : refused, ({ reason }) => reason)].map(([reason, all]) => ({
      servers: isMajority ? [] : serversOf(all),
      isMajority,
      reason,
      mayHaveFailed: mayBeFailure(all[0]),
    })),
    unreachable: namesOf(new Set([...unreachable.keys(), ...contacts.map(({ peer }) => peer)])),
    late: serversOf(late),
    returned: serversOf(returned),
    learners: serversOf(learners),
    silent: namesOf(silent.keys()),
    voters: listsVoters ? asked.size + 1 : null,
    proof: toEvidenceLines(
      since,
      first,
      last,
      removal,
      outnumbered,
      ...refused,
      ...unreachable.values(),
      ...limitEvidenceLines(contacts),
      ...late,
      ...returned,
      ...silent.values(),
      ...learners,
    ),
  };
}
