import { rollup } from 'd3';
import type { Microseconds } from '../../engine/sim';
import { formatInstant } from '../../i18n/format-numbers';
import { arrowsSentIn, endsIn } from './arrange-rows';
import { networkNote } from './connectivity';
import { entriesLabel, MAX_LISTED, objectName, operationLabel } from './message-labels';
import {
  CLIENTS,
  type Lifeline,
  type Sequence,
  type SequenceArrow,
  type SequenceCall,
  type SequenceFold,
  type SequenceNote,
  type SequenceRow,
  type SequenceWording,
} from './sequence-types';
import { nameAmong } from './site-names';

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

export function foldNote(fold: SequenceFold, until: Microseconds, wording: SequenceWording): SequenceNote {
  const { kit, texts, nameOf } = wording;
  const words = texts.fold;
  if (fold.kind === 'routine') {
    const has = (test: (arrow: SequenceArrow) => boolean) =>
      fold.events.some((event) => event.type === 'send' && event.at <= until && test(event.arrow));
    const hasRetries = has(({ request, isHeartbeat }) => !request && !isHeartbeat);
    const what = has(({ isHeartbeat }) => isHeartbeat) ? (hasRetries ? words.both : words.heartbeats) : words.retries;
    const losses = has(({ loss }) => !loss) ? words.someLost : words.allLost;
    const text = has((arrow) => isLostBy(arrow, until)) ? texts.aside(what, losses) : what;
    return { kind: 'minor', text, spoken: texts.spoken.routine(text) };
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
  const operations = [...waiting].map(({ operation }) => operationLabel(operation, wording));
  if (waiting.size > 0)
    parts.push(words.waiting(waiting.size > MAX_LISTED ? [words.requests(waiting.size)] : operations));
  if (parts.length === 0) return { kind: 'plain', text: words.pending, spoken: texts.spoken.routine(words.pending) };
  return { kind: 'plain', text: texts.sentences(parts) };
}

/** A request that has waited this long is overdue. Newer ones would make the note flicker during playback. */
const OVERDUE: Microseconds = 200_000;

/** Ends a diagram with the requests whose clients are still waiting, because a missing arrow is easy to overlook. */
export function unansweredNote(sequence: Sequence): SequenceNote | null {
  const { rows, until, texts } = sequence;
  const isOverdue = (arrow: SequenceArrow, { askedAt, returnedAt = Infinity }: SequenceCall) =>
    returnedAt > until && (until - askedAt >= OVERDUE || isLostBy(arrow, until));
  const calls = new Set(
    rows
      .flatMap(({ events }) => arrowsSentIn(events))
      .flatMap((arrow) => (arrow.call && isOverdue(arrow, arrow.call) ? arrow.call : [])),
  );
  // A fold of repeated events names its own waiting requests.
  const { fold, isOpen } = rows.at(-1) ?? {};
  if (fold?.kind === 'repeats' && !isOpen)
    for (const { call } of arrowsSentIn(fold.events)) if (call) calls.delete(call);
  if (calls.size === 0) return null;
  const operations = [...calls].map(({ operation }) => operationLabel(operation, sequence));
  return {
    kind: 'plain',
    text: texts.band.unanswered(calls.size > MAX_LISTED ? [texts.fold.requests(calls.size)] : operations),
  };
}

/** Where each server's log ends and what its snapshot covers, with equal servers named together. */
function logSentences(sequence: Sequence): string[] {
  const { start, columns, texts, nameOf } = sequence;
  const groupsBy = (labelOf: (life: Lifeline) => string) =>
    rollup(
      columns.filter((id) => start.lifelines[id]),
      (ids) => ids.map(nameOf),
      (id) => labelOf(start.lifelines[id]!),
    );
  const ends = groupsBy(({ log }) =>
    log?.index ? texts.aside(entriesLabel([log], sequence), texts.message.term(log.term)) : '',
  );
  if ([...ends.keys()].every((end) => end === '')) return [];
  const snapshots = groupsBy(({ snapshot }) => (snapshot ? `#${snapshot.last.index}` : ''));
  snapshots.delete('');
  const isEveryServer = (names: readonly string[]) => names.length > 2 && names.length === start.links.sides.length;
  return [
    ...[...ends].map(([end, names]) =>
      end === '' ? texts.band.noEntries(names) : texts.band.lastEntry(isEveryServer(names) ? null : names, end),
    ),
    ...[...snapshots].map(([end, names]) => texts.band.snapshot(names, end)),
  ];
}

/** Sets the scene for a diagram that doesn't start with a new cluster, or that shows one of several groups. */
export function openingNote(sequence: Sequence): SequenceNote | null {
  const { start, columns, texts, nameOf, kit, group, knowsLogs } = sequence;
  const down = columns.filter((id) => start.lifelines[id]?.status === 'crashed');
  const parts = start.lifelines.flatMap((life, id) => {
    if (life === undefined || !columns.includes(id)) return [];
    if (down.includes(id)) return texts.band.down(nameAmong(down, id, start.links, sequence));
    if (life.status !== 'up') return texts.band.paused(nameOf(id));
    if (life.role === 'candidate' && kit.hasRoles) return texts.band.candidate(nameOf(id), life.currentTerm);
    return life.role === 'leader' && kit.needsLeader
      ? texts.band.leader(nameOf(id), kit.hasRoles ? life.currentTerm : null)
      : [];
  });
  if (group !== undefined) parts.unshift(texts.band.group(group));
  if (kit.hasRoles && knowsLogs) parts.push(...logSentences(sequence));
  const network = networkNote(start.links, sequence);
  if (parts.length === 0 && network === null) return null;
  const [text, spoken] = [network?.text, network?.spoken].map((last) =>
    texts.spoken.ended(texts.sentences([...new Set(parts), last ?? []].flat())),
  );
  return { kind: 'opening', text, spoken };
}

/** A row in whole sentences, for screen readers and for choosing a range. */
export function describeRow(row: SequenceRow, sequence: Sequence): string {
  const { texts, nameOf, until } = sequence;
  if (row.band !== undefined) return texts.spoken.ended(row.band.spoken ?? row.band.text);
  const sent = arrowsSentIn(row.events);
  const receiver = (arrow: SequenceArrow) => {
    const fate = fateIn(row, arrow, until);
    const name = objectName(arrow.to, sequence);
    return fate === 'arrived' || (fate === 'stub' && arrow.request) ? name : texts.aside(name, texts.message[fate]);
  };
  const parts = row.events.flatMap((event) => {
    const say = (text: string) => texts.spoken.does(event.column === CLIENTS ? null : nameOf(event.column), text);
    if (event.type === 'note') return say(event.text);
    const { label, from, loss } = event.arrow;
    if (event.type === 'end')
      return sent.length > 0 ? [] : say(texts.message[loss ? 'misses' : 'receives'](label, objectName(from, sequence)));
    const copies = sent.filter((arrow) => arrow.from === from && arrow.label === label);
    return copies[0] === event.arrow ? say(texts.message.sends(label, copies.map(receiver))) : [];
  });
  return texts.spoken.ended(texts.sentences(parts));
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

/** @param isFinal whether no more rows will be added, so that the key can leave out the signs that aren't used */
export function keyOf({ texts: { key }, kit, hasGaps, hiddenServers, rows }: Sequence, isFinal = false): string {
  const ifUsed = (text: string, test: (row: SequenceRow) => unknown) => (!isFinal || rows.some(test) ? text : []);
  return [
    key.scale,
    kit.hasRoles ? key.lifelines : [],
    ifUsed(hasGaps ? key.unrecorded : key.lost, ({ events }) =>
      events.some((one) => one.type !== 'note' && one.arrow.loss),
    ),
    ifUsed(key.stub, ({ stubs }) => stubs?.length),
    kit.hasIndexes ? key.index : [],
    hiddenServers > 0 ? key.hidden(hiddenServers) : [],
  ]
    .flat()
    .join('\u2003 ');
}
