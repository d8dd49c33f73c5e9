/** Folds a series of commits, ballots, or failed elections. After anything else happens, the first of each is drawn again. */
import type { AnyTransition } from '../../engine/sim';
import { CLIENTS, type NoteEvent, type SequenceEvent, type SequenceFold } from './sequence-types';

/** Fewer repeats than this are drawn in full. */
const MIN_REPEATS = 2;

const isTurningPoint = (event: SequenceEvent): boolean =>
  event.type === 'band' ||
  (event.type === 'note'
    ? ['plain', 'fault', 'leader', 'stepDown'].includes(event.kind)
    : event.type === 'send' && event.arrow.isStale);

/** The timeouts that lead to a new leader, and the reader's last request before each turning point. */
function eventsToKeep(events: readonly SequenceEvent[]): Set<SequenceEvent> {
  const kept = new Set<SequenceEvent>();
  const winners = new Set<number>();
  const wonTerms = new Set<number | undefined>();
  let hasRequest = false;
  for (const event of events.toReversed()) {
    if (isTurningPoint(event)) hasRequest = false;
    if (event.type === 'band') continue;
    const { after, kind } = event.transition;
    if (event.type === 'send' && event.column === CLIENTS && kind === 'action' && !hasRequest) {
      hasRequest = true;
      kept.add(event);
    }
    if (event.type !== 'note') continue;
    if (event.kind === 'leader') {
      winners.add(event.column);
      wonTerms.add(after?.currentTerm);
    }
    if (event.kind === 'timeout' && (winners.delete(event.column) || wonTerms.has(after?.currentTerm))) kept.add(event);
  }
  return kept;
}

/**
 * The series that are long enough to fold. `next` is the time of the event that ends one, and `finishing` has the
 * commits that are left out of them.
 */
function findSeries(events: readonly SequenceEvent[]) {
  const kept = eventsToKeep(events);
  const series: (SequenceFold & { readonly next: number })[] = [];
  // The reader's request is followed all the way to its result.
  const results = new Set([...kept].map((event) => (event.type === 'send' ? event.arrow.call?.answeredAt : undefined)));
  const askedAt = new Map<AnyTransition, number>();
  for (const event of events.toReversed())
    if (event.type === 'send' && event.arrow.call && event.arrow.positive)
      askedAt.set(event.transition, event.arrow.call.askedAt);
  const finishing = new Set<AnyTransition>();
  const shown = new Set<string>();
  let repeats: NoteEvent[] = [];
  let previous = 0;
  const endSeries = (next: number) => {
    repeats = repeats.filter(({ at }) => at < next);
    // A write that's already in flight above the fold is drawn to its end.
    while ((askedAt.get(repeats[0]?.transition) ?? Infinity) <= previous) {
      finishing.add(repeats[0].transition);
      repeats.shift();
    }
    if (repeats.length >= MIN_REPEATS) {
      // A timeout comes before its messages, and a commit comes after them.
      const from = repeats[0].kind === 'commit' ? previous + 1 : repeats[0].at;
      series.push({
        key: `repeats ${from}`,
        kind: 'repeats',
        events: [],
        from,
        to: repeats[repeats.length - 1].at,
        next,
      });
    }
    repeats = [];
    previous = next;
  };
  for (const event of events) {
    if (isTurningPoint(event) || kept.has(event)) {
      endSeries(event.at);
      shown.clear();
    } else if (event.type === 'note' && ['commit', 'timeout', 'ballot'].includes(event.kind)) {
      // A leader's no-op doesn't show how a write is committed, so the first write is drawn too.
      const subject = `${event.kind} ${event.column} ${event.isNoop}`;
      const isRepeat = shown.has(subject) || (event.kind === 'timeout' && repeats.at(-1)?.kind === 'timeout');
      if (isRepeat && !results.has(event.at)) repeats.push(event);
      else endSeries(event.at);
      shown.add(subject);
    }
  }
  endSeries(Number.POSITIVE_INFINITY);
  return { series, finishing };
}

export function repeatFolds(events: readonly SequenceEvent[]): SequenceFold[] {
  const { series, finishing } = findSeries(events);
  const seriesAt = ({ at }: AnyTransition) => series.find(({ from, to }) => from <= at && at <= to);
  // An exchange is folded as a whole, unless it still has an effect after its series has ended.
  const byExchange = new Map<number, ReturnType<typeof seriesAt>>();
  for (const event of events) {
    if (event.type !== 'send') continue;
    const { exchange, decided, ended, matters } = event.arrow;
    if (!byExchange.has(exchange)) byExchange.set(exchange, seriesAt(decided));
    const fold = byExchange.get(exchange);
    if (fold && matters && ended && ended.at >= fold.next) byExchange.set(exchange, undefined);
  }
  const elections = new Map<number, SequenceFold | undefined>();
  const deliveries = new Map<AnyTransition, SequenceFold | undefined>();
  for (const event of events) {
    if (event.type === 'band') continue;
    if (event.type === 'note' ? finishing.has(event.transition) : event.arrow.call && finishing.has(event.arrow.sent))
      continue;
    let fold: SequenceFold | undefined;
    if (event.type !== 'note') fold = byExchange.get(event.arrow.exchange);
    else if (event.kind === 'defeat') fold = elections.get(event.column);
    else if (event.kind === 'minor' && deliveries.has(event.transition)) fold = deliveries.get(event.transition);
    else if (!isTurningPoint(event)) fold = seriesAt(event.transition);
    if (event.type === 'end' && event.arrow.matters) deliveries.set(event.transition, fold);
    if (event.type === 'note' && event.kind === 'timeout') elections.set(event.column, fold);
    fold?.events.push(event);
  }
  return series;
}
