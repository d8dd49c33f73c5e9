/**
 * Infers terms for log lines that name a leader but not its term. It only compares lines logged by the same server (the
 * "writer"), so clock skew doesn't matter. A server's term never decreases, so the surrounding lines give a range of
 * terms even if some lines are missing. A line logged at the same moment (`isSameStep`) can give the exact term.
 */
import { groupBy } from '../../../engine/utils';
import { type LogFactKind, REQUEST_RETRY_WINDOW_MS } from '../parse/log-facts';
import { isSameStep, type LoggedEvent, type TermRange, UNKNOWN_LOG_WRITER } from './logged-event';

const ROLE_FACTS: ReadonlySet<LogFactKind> = new Set([
  'began',
  'follows',
  'heard',
  'timedOut',
  'probed',
  'stood',
  'led',
]);

export function inferTerms(events: readonly LoggedEvent[]): LoggedEvent[] {
  const inferred = new Map<LoggedEvent, LoggedEvent>();
  const known = events.filter(({ writer }) => writer !== UNKNOWN_LOG_WRITER);
  for (const log of groupBy(known, ({ section, group, writer }) => `${section?.index} ${group} ${writer}`).values())
    for (const [i, event] of inferTermsInLog(log).entries()) inferred.set(log[i], event);
  return events.map((event) => inferred.get(event) ?? event);
}

const isRoleChange = ({ kind, isOwn }: LoggedEvent): boolean => isOwn && ROLE_FACTS.has(kind);

/** The term that the logging server was in when it gave up on its leader. */
function termLeftBy({ kind, term, formerTerm, isOwn }: LoggedEvent): number | null {
  if (formerTerm !== null || term === null || !isOwn) return formerTerm;
  if (kind === 'stood' || kind === 'requestedVote') return term - 1;
  return kind === 'probed' || kind === 'requestedPreVote' || kind === 'lostQuorum' ? term : null;
}

function inferTermsInLog(log: readonly LoggedEvent[]): LoggedEvent[] {
  const ahead: { readonly next: LoggedEvent | null; readonly max: number }[] = [];
  let upcoming: (typeof ahead)[number] = { next: null, max: Number.POSITIVE_INFINITY };
  for (const event of log.toReversed()) {
    ahead.push(upcoming);
    if (isRoleChange(event)) upcoming = { next: event, max: termLeftBy(event) ?? event.term ?? upcoming.max };
  }
  ahead.reverse();

  let min = 0;
  let candidacy: LoggedEvent | null = null;
  /** The lines that show this server leaving a term since it last mentioned a leader. */
  let departures: LoggedEvent[] = [];
  return log.map((logged, i) => {
    const { kind, term, formerTerm, isOwn } = logged;
    const { next, max } = ahead[i];
    const step = next !== null && isSameStep(logged, next) ? next : null;
    let event = logged;
    if (kind === 'lostLeader' && formerTerm !== null) event = { ...logged, term: formerTerm };
    else if (kind === 'lostLeader' && term !== null)
      event = { ...logged, term: null, termRange: termsOfLostLeader(logged, term, departures) };
    else if (kind === 'lostLeader' && step?.kind === 'stood' && step.term !== null)
      event = { ...logged, termRange: { min: max, max } };
    else if (kind === 'led' && term === null && candidacy?.term) event = winAfter(candidacy, logged, max);
    else if (kind === 'lostQuorum' && step?.kind === 'follows' && step.term !== null && logged.program !== 'kafka')
      event = { ...logged, term: termLeftBy(step) ?? step.term };
    // A lower term later in the log means that the server lost its state, so that term isn't an upper bound.
    else if (term === null) event = { ...logged, termRange: { min, max: max < min ? Number.POSITIVE_INFINITY : max } };

    if (kind === 'lostLeader' || kind === 'led' || kind === 'heard' || kind === 'began') departures = [];
    if (kind !== 'lostLeader' && termLeftBy(event) !== null) departures.push(event);
    if (kind === (isOwn ? 'stood' : 'voted')) candidacy = event;
    else if (isRoleChange(event)) candidacy = null;
    // hashicorp/raft logs a candidate's term before the pre-vote, so the server may never enter it.
    if (isRoleChange(event) && event.term !== null) min = kind === 'stood' ? event.term - 1 : event.term;
    return event;
  });
}

/** The terms in which a lost leader may have led. etcd logs the loss late, with the server's term at that point. */
function termsOfLostLeader(loss: LoggedEvent, reached: number, departures: readonly LoggedEvent[]): TermRange {
  const last = departures.at(-1);
  if (last?.term !== reached) return { min: 0, max: reached };
  // If time passed between entering the new term and logging the loss, the lost leader may be from the new term.
  const max = isSameStep(last, loss) ? (termLeftBy(last) ?? reached) : reached;
  return { min: termLeftBy(departures[0]) ?? 0, max };
}

function winAfter(candidacy: LoggedEvent, win: LoggedEvent, max: number): LoggedEvent {
  const min = candidacy.term ?? 0;
  if (isSameStep(candidacy, win) || max === min) return { ...win, term: min };
  const term = (win.at ?? 0) - (candidacy.at ?? 0) <= REQUEST_RETRY_WINDOW_MS ? min : null;
  return { ...win, term, termRange: { min, max: Math.max(min, max) } };
}
