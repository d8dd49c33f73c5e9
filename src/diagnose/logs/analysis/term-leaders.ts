/**
 * Works out from the logs which server was the leader in each term. One server's time as leader is a "leadership."
 *
 * It starts with the lines that state both a leader and a term, preferring the leader's own lines. A server logs each
 * election win only once, so a win with no term also counts as a new leadership. Any other mention of a leader adds a
 * leadership only if it can't refer to one that was already found.
 *
 * Leaderships are sorted by term. If their terms are uncertain and could overlap, they're sorted by time.
 */
import { countLeadingMatches, groupBy } from '../../../engine/utils';
import type { LogFactKind } from '../parse/log-facts';
import { isSameStep, type LoggedEvent, possibleTermsOf, UNKNOWN_LOG_WRITER } from './logged-event';
import { isUnknownWriterId } from './server-identities';

/** The line that shows a leadership, with the leader as `server`. `at` is null if the election may be much earlier. */
export interface LoggedLeader extends LoggedEvent {
  /** If the term is unknown, this is a fractional placeholder that's only useful for sorting. */
  readonly term: number;
  /** The original line, with its timestamp intact. */
  readonly mention: LoggedEvent;
}

export interface AnalyzedTerm {
  readonly term: number;
  /** The term's leaders in chronological order. Having more than one violates Election Safety. */
  readonly leaders: readonly LoggedLeader[];
  readonly stood: readonly LoggedEvent[];
  readonly votes: readonly LoggedEvent[];
  readonly refused: readonly LoggedEvent[];
}

/** Facts that show that a server was the leader, but not when it was elected. */
export const LEADER_ONLY_LOG_FACTS: ReadonlySet<LogFactKind> = new Set([
  'leads',
  'lostLeader',
  'lostQuorum',
  'resigned',
  'transferBegan',
]);

/** For this long after it's replaced, a leader may still log as the leader, and others may still name it as theirs. */
const DEPOSED_MS = 60_000;
const MAX_NEIGHBORS = 50;
const UNKNOWN_TERM_STEP = 2 ** -16;

/** Returns the terms that had a candidate or a leader, in ascending order. */
export function analyzeTerms(run: readonly LoggedEvent[]): AnalyzedTerm[] {
  const stated = groupBy(
    run.filter(({ term }) => term !== null),
    ({ term }) => term ?? 0,
  );
  const leaders: LoggedLeader[] = [];
  for (const [term, events] of [...stated].sort(([a], [b]) => a - b))
    leaders.push(...statedLeaders(events, leaders.at(-1)).map((mention) => leaderOf(mention, term)));
  addUnstatedLeaders(run, leaders);
  const leadersByTerm = groupBy(leaders, ({ term }) => term);
  return [...new Set([...stated.keys(), ...leadersByTerm.keys()])]
    .sort((a, b) => a - b)
    .map((term) => {
      const events = stated.get(term) ?? [];
      return {
        term,
        leaders: leadersByTerm.get(term) ?? [],
        stood: candidatesIn(events),
        votes: votesIn(events, 'voted'),
        refused: votesIn(events, 'deniedVote'),
      };
    })
    .filter((term) => term.leaders.length + term.stood.length > 0);
}

/** Selects the events of the given kinds and makes each one's `other` server its subject. */
const aboutOthers = (events: readonly LoggedEvent[], ...kinds: LogFactKind[]): LoggedEvent[] =>
  events.flatMap((one) =>
    kinds.includes(one.kind) && one.other !== null ? [{ ...one, server: one.other, isOwn: false }] : [],
  );

const isInOffice = ({ kind, server }: LoggedEvent): boolean =>
  LEADER_ONLY_LOG_FACTS.has(kind) && server !== UNKNOWN_LOG_WRITER;

/**
 * A line about an established leader may also say why it stepped down, so start the leadership just before that line.
 */
function leaderOf(mention: LoggedEvent, term: number): LoggedLeader {
  const statesItsTerm = mention.kind === 'leads' && mention.isOwn && mention.term !== null;
  return isInOffice(mention) && !statesItsTerm
    ? { ...mention, mention, term, at: null, place: mention.place - 1 }
    : { ...mention, mention, term };
}

function statedLeaders(events: readonly LoggedEvent[], previous: LoggedLeader | undefined): LoggedEvent[] {
  const wins = firstOfEachServer(events.filter(({ kind }) => kind === 'led'));
  const named = firstOfEachServer([
    ...aboutOthers(events, 'heard'),
    ...events.filter(({ kind }) => kind === 'lostLeader'),
  ]);
  const leaders = [...wins];
  // Other servers that are named as leader of this term are reported too.
  for (const one of named) if (!leaders.some((known) => mayBeSameServer(known, one))) leaders.push(one);
  if (wins.length > 0 || leaders.length > 1) return leaders.sort((a, b) => a.place - b.place);
  // Early in a new term, RabbitMQ may still name the previous leader. Believe that only if it got a vote in this term.
  const rumours = aboutOthers(events, 'rumoured').filter(
    ({ server }) =>
      server !== previous?.server || events.some(({ kind, other }) => kind === 'voted' && other === server),
  );
  const mention =
    aboutOthers(events, 'heard').at(0) ??
    events.find(isInOffice) ??
    rumours.find(({ server }) => server === rumours.at(-1)?.server);
  return mention === undefined ? [] : [mention];
}

export function hasExactTerm(event: LoggedEvent): boolean {
  const { min, max } = possibleTermsOf(event);
  return min === max;
}

/** Adds the leaders from lines that have no term to `leaders`, which must be sorted by term. */
function addUnstatedLeaders(run: readonly LoggedEvent[], leaders: LoggedLeader[]): void {
  const events = run.filter(({ term }) => term === null);
  const mentions = [...aboutOthers(events, 'heard'), ...events.filter(isInOffice)].sort((a, b) => a.place - b.place);
  const isDated = (mention: LoggedEvent) => mention.kind === 'lostLeader' && hasExactTerm(mention);
  const add = (mention: LoggedEvent, term = placeholderTerm(mention, leadersNear(mention, leaders))) => {
    const leader = leaderOf({ ...mention, termRange: possibleTermsOf(mention) }, term);
    leaders.splice(
      countLeadingMatches(leaders, (one) => one.term <= term),
      0,
      leader,
    );
  };
  for (const win of events) if (win.kind === 'led') add(win);
  for (const mention of mentions.filter(isDated)) {
    const term = possibleTermsOf(mention).min;
    if (leadersNear(mention, leaders).some((one) => one.term === term)) continue;
    const known = knownLeadership(mention, leadersNear(mention, leaders));
    if (known === undefined) add(mention, term);
    // A win that was logged without a term gets this term as a guess. Its range of possible terms does not change.
    else if (
      known.server === mention.server &&
      !Number.isInteger(known.term) &&
      known.place < mention.place &&
      term <= possibleTermsOf(known).max
    )
      add(leaders.splice(leaders.indexOf(known), 1)[0], term);
  }
  for (const mention of mentions)
    if (!isDated(mention) && knownLeadership(mention, leadersNear(mention, leaders)) === undefined) add(mention);
}

/** The leaderships near a log line. Checking all of them would take minutes if the cluster was unstable for weeks. */
function leadersNear(mention: LoggedEvent, leaders: readonly LoggedLeader[]): LoggedLeader[] {
  const { min, max } = possibleTermsOf(mention);
  const index = countLeadingMatches(leaders, ({ term, place }) => term < min || (term <= max && place < mention.place));
  return leaders.slice(Math.max(0, index - MAX_NEIGHBORS), index + MAX_NEIGHBORS);
}

/**
 * Whether a line may have been logged late. Just after a leader steps down, some of its threads may still log as if it
 * were the leader.
 */
const mayBeLoggedLate = ({ isOwn, kind }: LoggedEvent): boolean => isOwn && kind === 'leads';

const lineOf = (event: LoggedEvent | LoggedLeader): LoggedEvent => ('mention' in event ? event.mention : event);

/** Whether `a` is about an earlier leadership than `b`, regardless of clocks. Assumes that their leaders differ. */
export function isProvenEarlier(a: LoggedEvent, b: LoggedEvent): boolean {
  if (possibleTermsOf(a).max <= possibleTermsOf(b).min) return true;
  if (possibleTermsOf(b).max <= possibleTermsOf(a).min) return false;
  if (mayBeLoggedLate(b) && isSameStep(lineOf(a), lineOf(b))) return false;
  return a.writer === b.writer && a.writer !== UNKNOWN_LOG_WRITER && a.place <= b.place;
}

/**
 * Whether two events may be about the same server. A log from an unidentified server may belong to a server that other
 * lines mention by name.
 */
export function mayBeSameServer(a: LoggedEvent, b: LoggedEvent): boolean {
  const mayName = (unnamed: LoggedEvent, { isOwn, writer, kind }: LoggedEvent) =>
    isUnknownWriterId(unnamed.server) && !isOwn && (writer !== unnamed.server || kind === 'leads');
  return a.server === b.server || mayName(a, b) || mayName(b, a);
}

/** The leadership that a line may refer to: the server's latest, unless another leader provably came in between. */
function knownLeadership(mention: LoggedEvent, leaders: readonly LoggedLeader[]): LoggedLeader | undefined {
  const isLaterWin = (known: LoggedLeader) =>
    known.kind === 'led' &&
    known.section === mention.section &&
    mention.place < known.place &&
    !isSameStep(known, mention);
  const index = leaders.findLastIndex(
    (known) =>
      mayBeSameServer(known, mention) &&
      possibleTermsOf(known).min <= possibleTermsOf(mention).max &&
      !(mention.isOwn && isLaterWin(known)),
  );
  const known = leaders[index];
  if (index < 0 || mayBeLoggedLate(mention)) return known;
  const liesBetween = (other: LoggedLeader) =>
    other.server !== mention.server && isProvenEarlier(known, other) && isProvenEarlier(other, mention);
  return leaders.slice(index + 1).some(liesBetween) ? undefined : known;
}

/** Makes up a fractional term for a leader whose term is unknown, so that it sorts into its most likely position. */
function placeholderTerm(mention: LoggedEvent, leaders: readonly LoggedLeader[]): number {
  const comesFirst = (known: LoggedLeader): boolean => {
    if (isProvenEarlier(mention, known)) return false;
    if (isProvenEarlier(known, mention)) return true;
    const mayHaveDeposedIt = isInOffice(mention) && known.at !== null && (mention.at ?? 0) - known.at <= DEPOSED_MS;
    return known.place < mention.place && !mayHaveDeposedIt;
  };
  const index = leaders.findLastIndex(comesFirst);
  const next = leaders[index + 1]?.term ?? Number.POSITIVE_INFINITY;
  const previous = Math.max(leaders[index]?.term ?? 0, Math.min(possibleTermsOf(mention).min, Math.ceil(next) - 1));
  return previous + Math.min(UNKNOWN_TERM_STEP, (next - previous) / 2);
}

/** Finds the candidates, using both their own logs and the votes that other servers granted or denied. */
function candidatesIn(events: readonly LoggedEvent[]): LoggedEvent[] {
  const stood = events.filter(({ kind }) => kind === 'stood');
  return firstOfEachServer([
    ...stood.filter(({ isOwn }) => isOwn),
    ...stood,
    ...aboutOthers(events, 'voted', 'deniedVote'),
  ]);
}

const firstOfEachServer = (events: readonly LoggedEvent[]): LoggedEvent[] =>
  [...groupBy(events, ({ server }) => server).values()].map(([first]) => first);

const votesIn = (all: readonly LoggedEvent[], kind: 'voted' | 'deniedVote'): LoggedEvent[] =>
  all.filter(
    (one) => one.kind === kind && one.other !== null && one.server !== one.other && one.server !== UNKNOWN_LOG_WRITER,
  );
