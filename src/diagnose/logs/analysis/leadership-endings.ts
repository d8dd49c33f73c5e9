/**
 * How a leadership ended. Only the leader's own lines give a reason and an exact time. The election of a successor gives
 * a latest time. A candidacy alone ends nothing: the candidate may be the one that is cut off.
 */
import type { LogFactKind } from '../parse/log-facts';
import type { LogFilePosition } from '../report/evidence-lines';
import { CLOCK_SKEW_TOLERANCE_MS, type LoggedEvent } from './order-logged-events';
import { isUnknownWriterId } from './server-identities';
import type { AnalyzedTerm, LoggedLeader } from './term-leaders';

export type LeadershipEndReason =
  /** The logs end. */
  | 'open'
  /** The logs end, and another server started an election after the last sign of the leader. */
  | 'challenged'
  /** The cluster was recreated. */
  | 'anew'
  | 'stopped'
  | 'restarted'
  | 'removed'
  /** The leader lost contact with the majority. */
  | 'lostQuorum'
  | 'resigned'
  | 'handedOver'
  /** It stepped down for the target of its transfer. No line shows who won. */
  | 'madeWay'
  /** Another server stood for election, and won or made the leader step down. */
  | 'outvoted'
  /** A server that did not lead showed the leader a newer term. */
  | 'newerTerm'
  /** The next leader may be the same server under another name, or may have led before. */
  | 'unsure'
  | 'unknown';

type Moment = LogFilePosition & { readonly isCoarse: boolean };

/** A leader with its term. */
export interface LeaderAndTerm extends LoggedLeader {
  readonly term: number;
  /** A line of its election, close to its first line as leader. Without one it may have led for long by then. */
  readonly election: LoggedLeader | null;
}

export interface LeadershipEndContext {
  readonly reign: LeaderAndTerm;
  readonly successor: LeaderAndTerm | null;
  /** What the logs say about the leader, up to its next leadership. */
  readonly own: readonly LoggedEvent[];
  /** Everything that happened up to the successor. */
  readonly meanwhile: readonly LoggedEvent[];
  readonly terms: ReadonlyMap<number, AnalyzedTerm>;
  readonly members: number;
}

export interface LeadershipEnding {
  readonly end: LeadershipEndReason;
  /** The other server involved in the end: a successor, a candidate, or one with a newer term. */
  readonly next: string | null;
  /** The line by which the leadership had certainly ended. */
  readonly moment: Moment | null;
  readonly isExact: boolean;
  /** The last line that the server wrote as leader. */
  readonly lastSign: Moment | null;
  /** The restart of a leader that was replaced without logging it. */
  readonly restart: LoggedEvent | null;
  /** Transfers that no line shows to have succeeded. */
  readonly transfers: readonly LoggedEvent[];
  readonly lines: readonly (LogFilePosition | null | undefined)[];
}

/** The target of a leadership transfer starts its election within this time. */
const MAX_TRANSFER_MS = 2500;

/** The reasons for stepping down that a leader logs itself. */
const STATED_END_REASONS: Partial<Record<LogFactKind, LeadershipEndReason>> = {
  stopped: 'stopped',
  removed: 'removed',
  lostQuorum: 'lostQuorum',
  resigned: 'resigned',
};

/** Facts that show that their writer is no longer leader. */
const NOT_LEADING: ReadonlySet<LogFactKind> = new Set([
  'follows',
  'heard',
  'timedOut',
  'probed',
  'askedBefore',
  'stood',
  'asked',
]);

export function findLeadershipEnding(circumstances: LeadershipEndContext): LeadershipEnding {
  const { reign, successor, own, meanwhile } = circumstances;
  const { last, lastSign } = ownEndOf(circumstances);
  const doubts = doubtsOf(reign, meanwhile, lastSign);
  const rival = rivalOf(circumstances, last);
  const attempts = new Map(
    own
      .filter((one) => one.kind === 'transferBegan' && one.other !== null && isOfTerm(one, reign))
      .map((one) => [one.other, one]),
  );
  const attempt = attempts.get(rival?.server ?? null);
  const transfer = attempt && rival && isTransfer(attempt, rival, circumstances) ? attempt : null;
  const ending = (
    end: LeadershipEndReason,
    next: string | null,
    moment: Moment | null,
    ...lines: LeadershipEnding['lines']
  ): LeadershipEnding => ({
    end,
    next,
    moment,
    isExact: false,
    lastSign,
    restart: null,
    transfers: [...attempts.values()].filter((one) => one !== transfer),
    lines: [moment, ...lines],
  });
  const replaced = successor === null ? null : (successor.election ?? successor);
  // An isolated leader goes on for a while after the others have elected a new one.
  const isLate = last !== null && successor !== null && isAfter(last, successor, CLOCK_SKEW_TOLERANCE_MS);
  const stated = last === null || (isLate && last.kind !== 'lostQuorum') ? undefined : STATED_END_REASONS[last.kind];
  if (transfer !== null && stated !== 'stopped')
    return {
      ...ending(
        successor === null ? 'madeWay' : 'handedOver',
        transfer.other,
        earliest(last, rival),
        transfer,
        successor,
      ),
      isExact: true,
    };
  if (last !== null && stated !== undefined) {
    const moment = isLate ? replaced : last;
    return {
      ...ending(stated, successor && (transfer?.other ?? null), moment, last, transfer, transfer && rival),
      // A leader that was frozen notices the loss of its majority only when it runs again.
      isExact: !isLate && stated !== 'lostQuorum' && own.some(({ kind, isOwn }) => isOwn && kind === last.kind),
    };
  }
  if (last?.kind === 'began' && !isLate) {
    // It died without a line. The end is the first time that a peer gave it up, or else its restart.
    const before = meanwhile.filter(({ place }) => place < last.place);
    const [doubt] = doubtsOf(reign, before, lastSign);
    return ending('restarted', null, earliest(doubt, last), last);
  }
  const abandoned = majorityOf(doubts, circumstances.members);
  if (last !== null && !isLate && !(rival !== null && rival === replaced)) {
    const moment = earliest(abandoned, last);
    if (last.other !== null && last.kind === 'follows') return ending('newerTerm', last.other, moment, last);
    if (rival !== null) return ending('outvoted', rival.server, moment, last, rival);
    return ending((last.term ?? 0) > reign.term ? 'newerTerm' : 'unknown', null, moment, last);
  }
  if (successor !== null) {
    if (last === null && isSuccessionUnsure(reign, successor))
      return ending('unsure', successor.server, null, successor);
    const end = successor.server === reign.server ? 'unknown' : 'outvoted';
    const restart = last?.kind === 'began' ? last : null;
    const moment = earliest(abandoned, last, replaced);
    return { ...ending(end, successor.server, moment, successor, replaced, restart), restart };
  }
  const challenge = doubts.find(({ kind }) => kind === 'stood' || kind === 'probed');
  return challenge === undefined ? ending('open', null, null) : ending('challenged', challenge.server, challenge);
}

function isSuccessionUnsure(earlier: LeaderAndTerm, later: LeaderAndTerm): boolean {
  if (earlier.server === later.server || (Number.isInteger(earlier.term) && Number.isInteger(later.term))) return false;
  // A log that does not name its writer may be that of a server that other logs name.
  if (isUnknownWriterId(earlier.server)) return true;
  // A deposed leader may keep logging as leader until after its successor's leadership has ended.
  const mayBeDeposed = later.isOwn && later.at === null && !Number.isInteger(later.term);
  return earlier.log !== later.log && (isUnknownWriterId(later.server) || mayBeDeposed);
}

const isOfTerm = ({ term }: LoggedEvent, reign: LeaderAndTerm): boolean =>
  term === null || term === reign.term || !Number.isInteger(reign.term);

const isAfter = (one: LogFilePosition, other: LogFilePosition, slack: number): boolean =>
  one.at !== null && other.at !== null && one.at > other.at + slack;

function earliest(...moments: readonly (Moment | null | undefined)[]): Moment | null {
  const known = moments.flatMap((one) => one ?? []);
  return known.filter(({ at }) => at !== null).sort((a, b) => (a.at ?? 0) - (b.at ?? 0))[0] ?? null;
}

/** The first line by which the server no longer leads, and the last one before it. */
function ownEndOf({ reign, successor, own }: LeadershipEndContext): {
  last: LoggedEvent | null;
  lastSign: Moment | null;
} {
  let lastSign: Moment | null = null;
  for (const [i, one] of own.entries()) {
    const { kind, isOwn, term, file, until, lastLine, isCoarse } = one;
    // A successor may remove a leader that has long been down.
    if (kind === 'removed' && (isOwn || one.place < (successor?.place ?? Number.POSITIVE_INFINITY)))
      return { last: one, lastSign };
    if (!isOwn || (term !== null && term < Math.floor(reign.term) && kind !== 'began')) continue;
    // With clock skew, a start just before the election may appear just after it.
    if (kind === 'began' && !reign.isOwn && reign.at !== null && !isAfter(one, reign, CLOCK_SKEW_TOLERANCE_MS))
      continue;
    if (kind in STATED_END_REASONS || kind === 'began') {
      // A line without a time may be followed by one that has it.
      const next = own[i + 1];
      return { last: one.at === null && next?.kind === kind ? next : one, lastSign };
    }
    // Its own election, logged late or in an unknown term.
    if ((kind === 'stood' || kind === 'asked') && term === Math.floor(reign.term)) continue;
    if (NOT_LEADING.has(kind) || (kind !== 'lostLeader' && Number.isInteger(reign.term) && (term ?? 0) > reign.term)) {
      // A starting server logs "became follower" before its start line, so look for that line next.
      const next = own
        .slice(i + 1, i + 2)
        .find((later) => later.kind === 'began' && !isAfter(later, one, CLOCK_SKEW_TOLERANCE_MS));
      return { last: next ?? one, lastSign };
    }
    if (kind !== 'lostLeader' && (until ?? 0) >= (lastSign?.at ?? 0))
      lastSign = { file, line: lastLine, at: until, isCoarse };
  }
  return { last: null, lastSign };
}

/** The lines by which others gave up the leader, after the last sign that anybody had of it. */
function doubtsOf(reign: LeaderAndTerm, meanwhile: readonly LoggedEvent[], lastSign: Moment | null): LoggedEvent[] {
  const { server: leader, term: led } = reign;
  let signAt = lastSign?.at ?? Number.NEGATIVE_INFINITY;
  let doubts: LoggedEvent[] = [];
  for (const one of meanwhile) {
    const { kind, server, other, term, reason, at, until } = one;
    const isNamed = kind === 'heard' ? other === leader : kind === 'leads' && server === leader;
    if ((isNamed && isOfTerm(one, reign)) || (kind === 'declined' && (reason === 'lease' || reason === 'hasLeader'))) {
      signAt = Math.max(signAt, until ?? signAt);
      doubts = [];
    } else if ((at ?? signAt) < signAt) continue;
    // A server that gives up its candidacy within the term may have heard the leader again.
    else if (kind === 'follows' && one.isOwn && (term ?? led) <= Math.ceil(led))
      doubts = doubts.filter((doubt) => doubt.server !== server);
    else if (kind === 'lostLeader' && server === leader && other !== null) doubts.push({ ...one, server: other });
    else if (
      server !== leader &&
      ((kind === 'probed' && (term ?? led) >= led) ||
        ((kind === 'stood' || kind === 'voted') && (term ?? led + 1) > led))
    )
      doubts.push(one);
  }
  return doubts;
}

/** The line by which a majority had given up the leader. */
function majorityOf(doubts: readonly LoggedEvent[], members: number): LoggedEvent | undefined {
  const servers = new Set<string>();
  return doubts.find(({ server }) => servers.add(server).size * 2 > Math.max(members, 3));
}

/** The candidacy that ended the leadership: the successor's, or the one for which the leader stepped down. */
function rivalOf({ reign, successor, terms }: LeadershipEndContext, last: LoggedEvent | null): LoggedLeader | null {
  const replaced = successor === null ? null : (successor.election ?? successor);
  if (last === null || !NOT_LEADING.has(last.kind)) return replaced;
  if (last.term === null || last.term <= reign.term) {
    const slack = successor?.election && last.other !== null ? 0 : CLOCK_SKEW_TOLERANCE_MS;
    return replaced !== null && replaced.server !== reign.server && !isAfter(replaced, last, slack) ? replaced : null;
  }
  if (successor !== null && successor.term <= last.term) return replaced;
  const candidates = terms.get(last.term)?.stood ?? [];
  return candidates.find((one) => one.server !== reign.server && !isAfter(one, last, CLOCK_SKEW_TOLERANCE_MS)) ?? null;
}

function isTransfer(
  attempt: LoggedEvent,
  rival: LoggedLeader,
  { reign, successor, terms }: LeadershipEndContext,
): boolean {
  const isPrompt = Math.abs((rival.at ?? 0) - (attempt.until ?? rival.at ?? 0)) <= MAX_TRANSFER_MS;
  if (successor === null) return isPrompt && !terms.has(reign.term + 2);
  return (
    isPrompt &&
    successor.server === rival.server &&
    (successor.term <= reign.term + 1.5 || !Number.isInteger(reign.term))
  );
}
