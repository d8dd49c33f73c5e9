/** Finds the heartbeats and retries that tell the reader nothing new. */
import type { Microseconds } from '../../engine/sim';
import { CLIENTS, type SequenceArrow, type SequenceEvent, type SequenceFold } from './sequence-types';

/** What became of a request, or an empty string if it went as usual. */
function outcomeOf({ loss, sent, ended, reply }: SequenceArrow, slow: Microseconds): string {
  if (loss !== undefined) return loss;
  if (ended === undefined || ended.at - sent.at > slow) return 'delayed';
  // A reply that a new partition catches in flight says nothing that the partition's band doesn't.
  if ((reply?.loss === 'cut' && reply.isDoomed) || reply?.loss === 'dropped') return 'unanswered';
  return reply?.positive === false ? reply.label : '';
}

const acknowledgesEntries = ({ request, positive, loss }: SequenceArrow): boolean =>
  request?.lastIndex !== undefined && positive === true && loss === undefined;

/** The exchanges that have to be drawn, because they have an effect or go differently than the last one on a link. */
function newsworthyExchanges(events: readonly SequenceEvent[], slow: Microseconds): Set<number> {
  const news = new Set<number>();
  const latest = new Map<string, { label: string; outcome: string }>();
  const firstAcks = new Map<string, SequenceArrow[]>();
  let noted = 0;
  for (const event of events) {
    if (event.type === 'note') noted = event.transition.seq;
    if (event.type === 'end' && acknowledgesEntries(event.arrow)) {
      // A commit needs its whole majority above it, including any follower that answered a retry first.
      const { from, to, term, label, matters } = event.arrow;
      const subject = `${to} ${term} ${label}`;
      const acks = firstAcks.get(subject) ?? [];
      if (!acks.some((ack) => ack.from === from)) firstAcks.set(subject, [...acks, event.arrow]);
      if (matters) for (const ack of acks) news.add(ack.exchange);
    }
    if (event.type !== 'send') continue;
    const { arrow } = event;
    const { from, to, content: label, decided, exchange, isHeartbeat } = arrow;
    if (arrow.matters || arrow.isLate || (to === CLIENTS && arrow.positive)) news.add(exchange);
    if (arrow.request !== undefined || arrow.original !== undefined) continue;
    if (arrow.isRequested || decided.seq === noted) news.add(exchange);
    if (from === CLIENTS) {
      if (decided.events.some(({ type }) => type === 'invoke')) news.add(exchange);
      continue;
    }
    const link = `${from} ${to} ${arrow.type}`;
    const last = latest.get(link) ?? { label: '', outcome: '' };
    const outcome = isHeartbeat && arrow.loss === 'loss' ? last.outcome : outcomeOf(arrow, slow);
    latest.set(link, { label, outcome });
    const isPrompted = decided.kind === 'deliver' && !decided.recorded;
    if (isPrompted || outcome !== last.outcome || (!isHeartbeat && label !== last.label)) news.add(exchange);
  }
  // A duplicate and its original are drawn together or not at all.
  const copies = events.flatMap((event) =>
    event.type === 'send' && event.arrow.original ? [[event.arrow, event.arrow.original]] : [],
  );
  for (const [copy, original] of copies) if (news.has(copy.exchange)) news.add(original.exchange);
  for (const [copy, original] of copies) if (news.has(original.exchange)) news.add(copy.exchange);
  return news;
}

/** A heartbeat right after a write sends its entries again. Only each follower's first reply is worth drawing. */
function redundantArrows(
  events: readonly SequenceEvent[],
  news: ReadonlySet<number>,
  slow: Microseconds,
): Set<SequenceArrow> {
  const redundant = new Set<SequenceArrow>();
  const acknowledgedAt = new Map<string, Microseconds>();
  for (const event of events) {
    if (event.type !== 'end') continue;
    const { request, from, term, label, matters, exchange } = event.arrow;
    if (request === undefined || !acknowledgesEntries(event.arrow) || !news.has(exchange)) continue;
    const subject = `${from} ${term} ${request.content} ${label}`;
    const isRepeat = request.sent.at < (acknowledgedAt.get(subject) ?? 0);
    if (!isRepeat) acknowledgedAt.set(subject, event.at);
    else if (!matters && event.at - request.sent.at <= slow) {
      redundant.add(event.arrow);
      if (!request.matters) redundant.add(request);
    }
  }
  for (const event of events)
    if (event.type === 'send' && event.arrow.original && news.has(event.arrow.exchange) && !redundant.has(event.arrow))
      redundant.delete(event.arrow.original);
  return redundant;
}

/** One fold for each series of routine exchanges that nothing else interrupts. */
export function routineFolds(events: readonly SequenceEvent[], slow: Microseconds): SequenceFold[] {
  const news = newsworthyExchanges(events, slow);
  const redundant = redundantArrows(events, news, slow);
  const folds: (SequenceFold & { to: Microseconds })[] = [];
  const byExchange = new Map<number, SequenceFold>();
  let isInterrupted = true;
  for (const event of events) {
    if (
      event.type === 'note' ||
      event.type === 'band' ||
      (news.has(event.arrow.exchange) && !redundant.has(event.arrow))
    ) {
      isInterrupted = true;
      continue;
    }
    const { at, arrow } = event;
    if (!byExchange.has(arrow.exchange)) {
      if (isInterrupted) folds.push({ key: `routine ${arrow.key}`, kind: 'routine', events: [], from: at, to: at });
      isInterrupted = false;
      folds[folds.length - 1].to = at;
      byExchange.set(arrow.exchange, folds[folds.length - 1]);
    }
    byExchange.get(arrow.exchange)?.events.push(event);
  }
  return folds;
}
