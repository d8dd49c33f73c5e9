/**
 * Determines how a server's time as leader (a "leadership") ended.
 *
 * A leadership is over once a log line shows the leader in another role or a successor is elected. It isn't enough for
 * another server to start an election or lose its connection, because that server may be the isolated one.
 *
 * Only the leader's own log can say why it stepped down. A line is reported as the direct cause only if its term ties
 * it to this leadership. Otherwise, it's reported as something that happened later.
 */
import type { LogFactKind } from '../parse/log-facts';
import {
  CLOCK_SKEW_TOLERANCE_MS,
  isSameClock,
  type LoggedEvent,
  possibleTermsOf,
  UNKNOWN_LOG_WRITER,
} from './logged-event';
import {
  type AnalyzedTerm,
  hasExactTerm,
  isProvenEarlier,
  LEADER_ONLY_LOG_FACTS,
  type LoggedLeader,
  mayBeSameServer,
} from './term-leaders';

export type LeadershipEndReason =
  /** The logs end with no sign that the leadership did. */
  | 'open'
  /** The logs end, and another server started an election after the last sign of the leader. */
  | 'challenged'
  /** The cluster was recreated. */
  | 'anew'
  | 'stopped'
  | 'crashed'
  | 'restarted'
  | 'removed'
  /** The leader lost contact with the majority. */
  | 'lostQuorum'
  | 'resigned'
  | 'handedOver'
  /** The leader stepped down to transfer leadership, but the logs don't show who won the election. */
  | 'madeWay'
  /** Another server started an election and either won it or made the leader step down. */
  | 'outvoted'
  /** Another server became the leader later, but the logs don't show what happened in between. */
  | 'replaced'
  /** The leader learned of a newer term. `next` is the server that it learned the term from, if known. */
  | 'newerTerm'
  /** Another server was the leader in the same term. */
  | 'shared'
  /** The leader logged that it stepped down, but not why. */
  | 'deposed'
  /** The apparent successor may be the same server under another name, or may actually be an earlier leader. */
  | 'unsure'
  | 'unknown';

export interface ElectedLeader extends LoggedLeader {
  /** A log line from the election that this leader just won. If null, it may have been elected much earlier. */
  readonly election: LoggedEvent | null;
}

export interface LeadershipEndContext {
  readonly leader: ElectedLeader;
  readonly successor: ElectedLeader | null;
  /** The events about this server, up to the next time it becomes the leader. */
  readonly aboutLeader: readonly LoggedEvent[];
  /** All events until the next leader takes over. */
  readonly meanwhile: readonly LoggedEvent[];
  readonly terms: ReadonlyMap<number, AnalyzedTerm>;
}

export interface LeadershipEnding {
  readonly end: LeadershipEndReason;
  /** The other server involved in the end: a successor, a candidate, or one with a newer term. */
  readonly next: string | null;
  /** The log line that shows why the leadership ended. */
  readonly reason: LoggedEvent | null;
  /**
   * The line that dates the end, such as the leader stepping down or its successor's election. For `challenged`, it's
   * the challenge, which doesn't prove that the leadership was over.
   */
  readonly moment: LoggedEvent | null;
  /** Whether `reason` directly ended this leadership, with no other term in between. */
  readonly isDirect: boolean;
  /** Whether the logs prove that the server was still the leader up to `moment`. */
  readonly isExact: boolean;
  /** Whether a transfer was matched to the election by comparing timestamps from clocks that may not agree. */
  readonly comparesClocks: boolean;
  /** The first line in which another server reports losing this leader, after the last sign that it led. */
  readonly doubt: LoggedEvent | null;
  /** The leader's restart, if it was replaced without ever logging that it stepped down. */
  readonly restart: LoggedEvent | null;
  /** Transfers that are not known to have succeeded. */
  readonly transfers: readonly LoggedEvent[];
  readonly lines: readonly (LoggedEvent | null)[];
}

/** The target of a leadership transfer starts its election within this time. */
const MAX_TRANSFER_MS = 2500;
/** The lines that a leader logs as it steps down all fall within this time. */
const SAME_EXIT_MS = 1000;

/** The end reason for each kind of fact that states one outright. */
const STATED_END_REASONS: Partial<Record<LogFactKind, LeadershipEndReason>> = {
  stopped: 'stopped',
  crashed: 'crashed',
  removed: 'removed',
  lostQuorum: 'lostQuorum',
  resigned: 'resigned',
};

/** Facts that show that the server that logged them is no longer the leader. */
const NOT_LEADING: ReadonlySet<LogFactKind> = new Set([
  'follows',
  'leftOffice',
  'heard',
  'timedOut',
  'probed',
  'requestedPreVote',
  'stood',
  'requestedVote',
]);

export function findLeadershipEnding(context: LeadershipEndContext): LeadershipEnding {
  const { leader, successor, aboutLeader, meanwhile, terms } = context;
  const exit = exitOf(context);
  const doubts = doubtsOf(leader, meanwhile);
  const replaced = successor?.election ?? successor;
  const rival = rivalOf(context, exit);
  const attempts = new Map(
    aboutLeader
      .filter((one) => one.kind === 'transferBegan' && one.other !== null && mayBeOfTerm(one, leader))
      .map((one) => [one.other, one]),
  );
  const attempt = attempts.get(rival?.server ?? null);
  const transfer = attempt && rival && isTransfer(attempt, rival, context) ? attempt : null;
  // An isolated leader keeps acting as the leader for a while after the other servers have elected a new one.
  const isLate = exit !== null && successor !== null && isAfter(exit, successor, CLOCK_SKEW_TOLERANCE_MS);
  const linesAtExit = aboutLeader.filter((one) => exit !== null && one.writer === exit.writer && isNear(one, exit));
  const sign = linesAtExit.find((one) => LEADER_ONLY_LOG_FACTS.has(one.kind) && isOfTerm(one, leader)) ?? null;
  // A recorded trace has no gaps, so the server is known to have been the leader until `exit`.
  const ledUntilExit = sign !== null || leader.program === 'trace';
  const isExitDirect =
    ledUntilExit ||
    (Number.isInteger(leader.term)
      ? exit !== null && (exit.formerTerm ?? possibleTermsOf(exit).max) <= leader.term
      : linesAtExit.some(({ kind }) => LEADER_ONLY_LOG_FACTS.has(kind)));
  // The line in which a leader steps down may be about an election several terms later.
  const isNextTerm = (event: LoggedEvent) => possibleTermsOf(event).max <= possibleTermsOf(leader).min + 1;
  const ending = (
    end: LeadershipEndReason,
    reason: LoggedEvent | null,
    fields: Partial<LeadershipEnding> = {},
  ): LeadershipEnding => ({
    end,
    reason,
    next: null,
    moment: isLate ? replaced : (exit ?? replaced),
    isDirect: isExitDirect,
    isExact: false,
    comparesClocks: transfer !== null && rival !== null && !isSameClock(transfer, rival),
    doubt: doubts.find(({ kind }) => kind === 'lostLeader') ?? null,
    restart: null,
    transfers: [...attempts.values()].filter((one) => one !== transfer),
    lines: [],
    ...fields,
  });

  const stated = exit === null || (isLate && exit.kind !== 'lostQuorum') ? undefined : STATED_END_REASONS[exit.kind];
  if (transfer !== null && stated !== 'stopped') {
    const isDirect = isOfTerm(transfer, leader) || isExitDirect || successor?.term === leader.term + 1;
    const moment = exit !== null && isNear(exit, transfer) ? exit : rival;
    const fields = { next: transfer.other, moment, isDirect, isExact: isDirect, lines: [successor] };
    return ending(successor === null ? 'madeWay' : 'handedOver', transfer, fields);
  }
  // This end isn't marked as exact, because a leader that was frozen notices the loss of its majority only when it runs
  // again.
  if (stated === 'lostQuorum') return ending(stated, exit, { lines: [sign] });
  if (stated !== undefined) {
    const next = successor && (transfer?.other ?? null);
    // A leader may keep its role for a while after it's told to leave, so look for a line that shows it stepping down.
    const hasLeft =
      leader.program === 'trace' || linesAtExit.some(({ kind }) => kind === 'resigned' || NOT_LEADING.has(kind));
    const isExact = ledUntilExit && hasLeft;
    return ending(stated, exit, { next, isDirect: isExact, isExact, lines: [sign, transfer, transfer && rival] });
  }
  if (exit?.kind === 'began' && !isLate) return ending('restarted', exit, { isDirect: false });
  const stoodNext = ({ server }: LoggedEvent) =>
    hasExactTerm(leader) &&
    [...(terms.get(leader.term + 1)?.leaders ?? []), ...(terms.get(leader.term + 1)?.stood ?? [])].some(
      (one) => one.server === server,
    );
  if (exit !== null && !isLate && (rival === null || rival !== replaced)) {
    if (exit.kind === 'follows' && exit.other !== null) return ending('newerTerm', exit, { next: exit.other });
    if (rival !== null)
      return ending('outvoted', rival, {
        next: rival.server,
        isDirect: (isExitDirect && isNextTerm(rival)) || stoodNext(rival),
      });
    const learnedOfTerm = exit.kind === 'follows' && (exit.term ?? 0) > leader.term && sign !== null;
    if (learnedOfTerm) return ending('newerTerm', exit, { lines: [sign] });
    const notice = linesAtExit.find(({ kind }) => kind === 'leftOffice') ?? null;
    return ending(notice === null ? 'unknown' : 'deposed', exit, { lines: [sign, notice] });
  }
  if (successor === null) {
    const double = terms.get(leader.term)?.leaders.find(({ place }) => place > leader.place);
    if (double !== undefined) return ending('shared', double, { next: double.server });
    const challenge = doubts.find(({ kind }) => kind !== 'lostLeader');
    if (challenge === undefined) return ending('open', null);
    return ending('challenged', challenge, { next: challenge.server, moment: challenge, isDirect: false });
  }
  if (isSuccessionUnsure(leader, successor))
    return ending('unsure', successor, { next: successor.server, moment: exit });
  const isOutvoted = stoodNext(successor) || (exit?.term === successor.term && isExitDirect && isNextTerm(successor));
  return ending(successor.server === leader.server ? 'unknown' : isOutvoted ? 'outvoted' : 'replaced', successor, {
    next: successor.server,
    isDirect: isOutvoted,
    restart: exit?.kind === 'began' ? exit : null,
    lines: [replaced],
  });
}

function isSuccessionUnsure(earlier: ElectedLeader, later: ElectedLeader): boolean {
  if (earlier.server === later.server || (hasExactTerm(earlier) && hasExactTerm(later))) return false;
  if (mayBeSameServer(earlier, later)) return true;
  return !isProvenEarlier(earlier, later) && (later.election === null || later.place <= earlier.place);
}

const isOfTerm = (event: LoggedEvent, { term }: ElectedLeader): boolean =>
  hasExactTerm(event) && possibleTermsOf(event).min === term;

const mayBeOfTerm = ({ term }: LoggedEvent, leader: ElectedLeader): boolean =>
  term === null || term === leader.term || !Number.isInteger(leader.term);

const isAfter = (one: LoggedEvent, other: LoggedEvent, slack: number): boolean =>
  one.at !== null && other.at !== null && one.at > other.at + slack;

const isNear = (a: LoggedEvent, b: LoggedEvent): boolean =>
  !isAfter(a, b, SAME_EXIT_MS) && !isAfter(b, a, SAME_EXIT_MS);

/** The first line that shows that the server is no longer the leader or is stepping down. */
function exitOf({ leader, successor, aboutLeader }: LeadershipEndContext): LoggedEvent | null {
  const { min, max } = possibleTermsOf(leader);
  const index = aboutLeader.findIndex((event) => {
    const { kind, isOwn, term, place } = event;
    if (isAfter(leader, event, event.isCoarse ? SAME_EXIT_MS : 0)) return false;
    // Ignore a removal that another server logs after the successor took over. The old leader may be long gone by then.
    if (kind === 'removed') return isOwn || place < (successor?.place ?? Number.POSITIVE_INFINITY);
    if (!isOwn || kind === 'lostLeader') return false;
    // With clock skew between logs, a startup that came before the election can appear to follow it.
    if (kind === 'began')
      return (
        (leader.section === event.section && leader.writer === event.writer) ||
        leader.at === null ||
        isAfter(event, leader, CLOCK_SKEW_TOLERANCE_MS)
      );
    if (term !== null && (kind === 'stood' || kind === 'requestedVote' ? term <= min : term < min)) return false;
    return kind in STATED_END_REASONS || NOT_LEADING.has(kind) || (term ?? 0) > max;
  });
  if (index < 0) return null;
  const [exit, next] = [aboutLeader[index], aboutLeader.at(index + 1)];
  // If this line has no timestamp, prefer the next line if it's of the same kind, because it may have one.
  if (exit.at === null && next?.kind === exit.kind) return next;
  // A server that's starting up logs "became follower" before its startup message.
  return NOT_LEADING.has(exit.kind) && next?.kind === 'began' && isNear(exit, next) ? next : exit;
}

/** The lines in which other servers lose the leader or try to replace it, after the last sign that it was alive. */
function doubtsOf(leader: ElectedLeader, meanwhile: readonly LoggedEvent[]): LoggedEvent[] {
  let signAt = Number.NEGATIVE_INFINITY;
  let doubts: LoggedEvent[] = [];
  for (const one of meanwhile) {
    const { kind, server, other, term, reason, at, until } = one;
    const isNamed =
      kind === 'heard' || kind === 'rumoured' ? other === leader.server : kind === 'leads' && server === leader.server;
    if (
      (isNamed && mayBeOfTerm(one, leader)) ||
      (kind === 'gotPreVoteDenial' && (server === leader.server || reason === 'lease' || reason === 'hasLeader'))
    ) {
      signAt = Math.max(signAt, until ?? signAt);
      doubts = [];
    } else if ((at ?? signAt) < signAt) continue;
    // A server that goes back to being a follower in the same term may have heard from the leader again.
    else if (kind === 'follows' && one.isOwn && (term ?? 0) <= Math.ceil(leader.term))
      doubts = doubts.filter((doubt) => doubt.server !== server);
    else if (server === leader.server) {
      if (kind === 'lostLeader' && other !== null && other !== UNKNOWN_LOG_WRITER)
        doubts.push({ ...one, server: other });
    } else if (
      kind === 'probed' ? possibleTermsOf(one).max >= leader.term : kind === 'stood' && (term ?? 0) > leader.term
    )
      doubts.push(one);
  }
  return doubts;
}

/** The candidacy that ended the leadership: the successor's, or the one for which the leader stepped down. */
function rivalOf({ leader, successor, terms }: LeadershipEndContext, exit: LoggedEvent | null): LoggedEvent | null {
  const replaced = successor?.election ?? successor;
  if (exit === null || !NOT_LEADING.has(exit.kind)) return replaced;
  if (exit.term === null || exit.term <= leader.term) {
    if (exit.other !== null && replaced?.at === null) return null;
    const slack = successor?.election && exit.other !== null ? 0 : CLOCK_SKEW_TOLERANCE_MS;
    return replaced !== null && replaced.server !== leader.server && !isAfter(replaced, exit, slack) ? replaced : null;
  }
  if (successor !== null && successor.term <= exit.term) return replaced;
  const candidates = terms.get(exit.term)?.stood ?? [];
  return candidates.find((one) => one.server !== leader.server && !isAfter(one, exit, CLOCK_SKEW_TOLERANCE_MS)) ?? null;
}

function isTransfer(
  attempt: LoggedEvent,
  rival: LoggedEvent,
  { leader, successor, terms }: LeadershipEndContext,
): boolean {
  const isPrompt =
    attempt.until === null || (rival.at !== null && Math.abs(rival.at - attempt.until) <= MAX_TRANSFER_MS);
  if (successor === null) return isPrompt && !terms.has(leader.term + 2);
  return (
    isPrompt &&
    successor.server === rival.server &&
    (successor.term < leader.term + 2 || !Number.isInteger(leader.term))
  );
}
