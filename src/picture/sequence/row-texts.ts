/** Texts that sum up a row or a whole sequence diagram. */
import type { Microseconds } from '../../engine/sim';
import { formatOperation } from '../../engine/sim/operation-text';
import { formatInstant } from '../../i18n/format-numbers';
import { arrowsSentIn, endsIn } from './arrange-rows';
import { connectivityNote } from './connectivity';
import { MAX_LISTED } from './message-labels';
import {
  CLIENTS,
  type Sequence,
  type SequenceArrow,
  type SequenceCall,
  type SequenceFold,
  type SequenceNote,
  type SequenceRow,
  type SequenceWording,
} from './sequence-types';

const isLostBy = ({ loss, ended }: SequenceArrow, time: Microseconds): boolean =>
  loss !== undefined && ended !== undefined && ended.at <= time;

/** What a row shows of an arrow that leaves in it. */
export function fateIn(
  row: SequenceRow,
  arrow: SequenceArrow,
  until: Microseconds,
): 'arrived' | 'lost' | 'stub' | 'inFlight' {
  if (endsIn(row.events, arrow)) return arrow.loss === undefined ? 'arrived' : 'lost';
  if (arrow.isDoomed && isLostBy(arrow, until)) return 'lost';
  return row.stubs?.includes(arrow) ? 'stub' : 'inFlight';
}

export function foldNote(
  fold: SequenceFold,
  until: Microseconds,
  { kit, texts, nameOf }: SequenceWording,
): SequenceNote {
  const words = texts.fold;
  if (fold.kind === 'routine') {
    const has = (test: (arrow: SequenceArrow) => boolean) =>
      fold.events.some((event) => event.type === 'send' && event.at <= until && test(event.arrow));
    const hasRetries = has(({ request, isHeartbeat }) => !request && !isHeartbeat);
    const what = has(({ isHeartbeat }) => isHeartbeat) ? (hasRetries ? words.both : words.heartbeats) : words.retries;
    if (!has((arrow) => isLostBy(arrow, until))) return { kind: 'minor', text: what };
    return { kind: 'minor', text: texts.aside(what, has(({ loss }) => !loss) ? words.someLost : words.allLost) };
  }
  const commits = new Map<number, number>();
  const timeouts: number[] = [];
  const ballots: number[] = [];
  const waiting = new Set<SequenceCall>();
  for (const event of fold.events) {
    if (event.at > until) continue;
    const call = event.type === 'send' && event.column === CLIENTS ? event.arrow.call : undefined;
    if (call && (call.answeredAt ?? Infinity) > Math.min(until, fold.to)) waiting.add(call);
    if (event.type !== 'note') continue;
    if (event.kind === 'ballot') ballots.push(event.column);
    if (event.kind === 'commit') commits.set(event.column, (commits.get(event.column) ?? 0) + (event.count ?? 0));
    if (event.kind === 'timeout') timeouts.push(event.column);
  }
  const parts = [...commits].map(([id, count]) => (kit.hasRoles ? words.commits : words.decides)(nameOf(id), count));
  const namesOf = (ids: number[]) => [...new Set(ids)].sort().map(nameOf);
  if (ballots.length > 0) parts.push(words.ballots(namesOf(ballots), ballots.length));
  if (timeouts.length > 0) {
    const text = words.timeouts(namesOf(timeouts), timeouts.length);
    parts.push(kit.hasRoles ? words.unelected(text) : text);
  }
  const operations = [...waiting].map(({ operation }) => formatOperation(operation));
  if (waiting.size > 0)
    parts.push(words.waiting(waiting.size > MAX_LISTED ? [words.requests(waiting.size)] : operations));
  return { kind: 'plain', text: texts.sentences(parts) || words.pending };
}

/** Sets the scene for a diagram that doesn't start with a new cluster, or that shows one of several groups. */
export function openingNote(sequence: Sequence): SequenceNote | null {
  const { start, texts, nameOf, kit, group } = sequence;
  const parts = start.lifelines.flatMap((life, id) => {
    if (life === undefined) return [];
    if (life.status !== 'up') return (life.status === 'crashed' ? texts.band.down : texts.band.paused)(nameOf(id));
    return life.role === 'leader' && kit.needsLeader
      ? texts.band.leader(nameOf(id), kit.hasRoles ? life.currentTerm : null)
      : [];
  });
  if (group !== undefined) parts.unshift(texts.band.group(group));
  const network = connectivityNote({ sides: [], cuts: [] }, start.links, sequence);
  if (network !== null) parts.push(network.text);
  return parts.length === 0 ? null : { kind: 'plain', text: texts.sentences(parts) };
}

/** A row in words, for screen readers and for choosing a range. */
export function describeRow(row: SequenceRow, { texts, nameOf, until }: Sequence): string {
  if (row.band !== undefined) return row.band.text;
  const sent = arrowsSentIn(row.events);
  const receiver = (arrow: SequenceArrow) => {
    const fate = fateIn(row, arrow, until);
    return fate === 'arrived' || (fate === 'stub' && arrow.request)
      ? nameOf(arrow.to)
      : texts.aside(nameOf(arrow.to), texts.message[fate]);
  };
  const parts = row.events.flatMap((event) => {
    const say = (text: string) => texts.labeled(nameOf(event.column), text);
    if (event.type === 'note') return say(event.text);
    const { label, from, loss } = event.arrow;
    if (event.type === 'end')
      return sent.length > 0 ? [] : say(texts.message[loss ? 'misses' : 'receives'](label, nameOf(from)));
    const copies = sent.filter((arrow) => arrow.from === from && arrow.label === label);
    return copies[0] === event.arrow ? say(texts.message.sends(label, copies.map(receiver))) : [];
  });
  return texts.sentences(parts);
}

/**
 * The time by which a row and all the rows above it have happened. A row's own time can be earlier, because a level
 * arrow leaves and arrives in one row.
 */
export function rowTimes({ rows }: Sequence): Microseconds[] {
  const times: Microseconds[] = [];
  for (const { to } of rows) times.push(Math.max(to, times.at(-1) ?? 0));
  return times;
}

export const timeLabel = (row: SequenceRow, time: Microseconds, { texts }: Sequence): string =>
  time - row.to < 1000 ? formatInstant(time) : texts.by(time);

export function keyOf({ texts: { key }, kit, hasGaps }: Sequence): string {
  return [key.scale, hasGaps ? key.unrecorded : key.lost, key.stub, ...(kit.hasIndexes ? [key.index] : [])].join(
    '\u2003 ',
  );
}
