/** Builds the rows of a sequence diagram, and cuts them to a time or a range. */

import type { Violation } from '../../engine/invariants/safety-property';
import { type Microseconds, type Site, siteOf } from '../../engine/sim';
import { rulesOffUntil } from '../../engine/trace/rules-off';
import { arrangeRows } from './arrange-rows';
import { repeatFolds } from './repeated-events';
import { routineFolds } from './routine-messages';
import { foldNote, openingNote, unansweredNote } from './row-texts';
import type { SequenceReader } from './sequence-reader';
import {
  type BandEvent,
  CLIENTS,
  type ColumnEvent,
  type Sequence,
  type SequenceEvent,
  type SequenceFold,
  type SequenceRow,
  type SequenceState,
} from './sequence-types';
import { eventsOfStory } from './story-events';

/** The run is read this far past what's shown, so that rows don't move as their messages arrive. */
export const LOOKAHEAD: Microseconds = 500_000;

/** The key of the last row, which sums up what's still open and so is never the latest event. */
export const UNANSWERED = 'unanswered';

/** Routine messages get a row of their own only if they go on for at least this long. */
const MIN_ROUTINE: Microseconds = 40_000;

/** Plans the rows up to a time and a little beyond. Use `sequenceAt` to get the ones to show. */
export function planSequence(
  reader: SequenceReader,
  until: Microseconds,
  isOpen: (key: string) => boolean = () => false,
  violations: readonly Violation<string>[] = [],
): Sequence {
  reader.readTo(until + LOOKAHEAD);
  const { slow, wording, start, since, trace, knowsLogs } = reader;
  const { focus } = reader.story;
  const events = eventsOfStory(reader);
  const alarms = violations.flatMap(({ at, seq, property }) => {
    const place = events.findLastIndex((event) =>
      event.type === 'band' ? event.at <= at : event.transition.seq <= seq,
    );
    if (place < 0) return [];
    const text = wording.texts.band.violation(wording.kit.hasRoles ? property : '');
    const band: BandEvent = { type: 'band', kind: 'fault', text, at };
    events.splice(place + 1, 0, band);
    return band;
  });
  const repeats = repeatFolds(events);
  const without = (all: readonly SequenceEvent[], folds: readonly SequenceFold[]) => {
    const hidden = new Set<SequenceEvent>();
    for (const fold of folds) if (!isOpen(fold.key)) for (const event of fold.events) hidden.add(event);
    return all.filter((event) => !hidden.has(event));
  };
  const unrepeated = without(events, repeats);
  const routine = routineFolds(unrepeated, slow);
  // A violation ends a fold, but its row is added last, so that it doesn't bend the arrows that are in flight.
  const rows = arrangeRows(
    without(unrepeated, routine).filter((event) => event.type !== 'band' || event.links),
    slow,
  );
  const folds = [...repeats, ...routine.filter(({ from, to }) => to - from >= MIN_ROUTINE)];
  for (const fold of folds.sort((a, b) => a.from - b.from)) {
    const { key, from } = fold;
    const to = isOpen(key) ? from : fold.to;
    const later = rows.findIndex((row) => row.from >= to);
    const place = later < 0 ? rows.length : later;
    rows.splice(isOpen(key) ? place : Math.max(place, belowLastTally(rows, fold)), 0, {
      key,
      events: [],
      fold,
      isOpen: isOpen(key),
      from,
      to,
    });
  }
  for (const [i, band] of alarms.entries()) {
    const { at } = band;
    const place = rows.findLastIndex(
      ({ from, events: [first] }) => from < at || (from === at && first?.type !== 'send'),
    );
    rows.splice(place + 1, 0, { key: `violation ${i}`, events: [], band, from: at, to: at });
  }
  const hasGaps = trace.source.origin?.remarks.some(({ type }) => type === 'fateUnknown') ?? false;
  const { sides, traffic } = rows.findLast(({ links }) => links)?.links ?? start.links;
  const hasClients = events.some((event) => event.type !== 'band' && event.column === CLIENTS);
  const servers = sides.map((_, i) => i + 1).filter((id) => focus?.includes(id) ?? true);
  const columns = [...(hasClients || servers.length === 0 ? [CLIENTS] : []), ...servers];
  const sites: Site[] = [];
  for (const id of servers) {
    const { name } = siteOf(traffic.sites, id) ?? {};
    if (name) sites.push({ name, servers: [...(sites.at(-1)?.name === name ? sites.pop()!.servers : []), id] });
  }
  // The simulator pads a tiny cluster with spare servers, which the author never mentioned.
  const voters = trace.run.config.voters || sides.length;
  const isInStory = (id: number) =>
    id <= voters || reader.events.some((event) => 'column' in event && event.column === id);
  const hiddenServers = sides.filter((_, i) => !servers.includes(i + 1) && isInStory(i + 1)).length;
  const isFaulty = violations.some(({ at }) => at <= until) || rulesOffUntil(trace.run, until).length > 0;
  return { ...wording, columns, sites, start, rows, since, until, hasGaps, knowsLogs, hiddenServers, isFaulty };
}

/** An election that's drawn above a fold has its tally above it too, even if it's the fold that ends the election. */
function belowLastTally(rows: readonly SequenceRow[], { kind, events }: SequenceFold): number {
  if (kind !== 'repeats') return 0;
  const folded = new Set(events.map(({ transition }) => transition));
  const isTally = (event: ColumnEvent) =>
    event.type === 'note' && event.kind === 'defeat' && folded.has(event.transition);
  return rows.findLastIndex((row) => row.events.some(isTally)) + 1;
}

export function sequenceAt(planned: Sequence, until: Microseconds): Sequence {
  const rows = planned.rows
    .filter(({ from }) => from <= until)
    .map((row): SequenceRow => {
      if (row.fold !== undefined)
        return { ...row, to: Math.min(row.to, until), band: foldNote(row.fold, until, planned) };
      return row.to <= until
        ? row
        : {
            ...row,
            to: until,
            events: row.events.filter(({ at }) => at <= until),
            upcoming: row.events.filter(({ at }) => at > until),
          };
    });
  const band = unansweredNote({ ...planned, rows, until });
  if (band !== null) rows.push({ key: UNANSWERED, events: [], band, from: until, to: until });
  return withOpening({ ...planned, rows, until });
}

/** The rows from `first` to `last`, inclusive, as a diagram of their own. */
export function sequenceRange(sequence: Sequence, first: number, last: number): Sequence {
  const rows = sequence.rows.slice(first, last + 1);
  if (first === 0) return { ...sequence, rows };
  return withOpening({
    ...sequence,
    rows,
    start: statesOf(sequence)[first - 1],
    since: rows[0]?.from ?? sequence.until,
  });
}

function withOpening(sequence: Sequence): Sequence {
  const { rows, since } = sequence;
  const band = openingNote(sequence);
  return band === null
    ? sequence
    : { ...sequence, rows: [{ key: 'opening', events: [], band, from: since, to: since }, ...rows] };
}

/** The state of the lifelines and the network below each row. */
export function statesOf({ rows, start, until }: Sequence): SequenceState[] {
  let { lifelines, links } = start;
  const latest: number[] = [];
  const apply = ({ column, transition: { server, after, seq }, at, keepsLifeline }: ColumnEvent) => {
    if (server !== column || after === null || keepsLifeline || at > until || seq < latest[column]) return;
    latest[column] = seq;
    lifelines = Object.assign([...lifelines], { [column]: after });
  };
  // A folded event takes effect at its fold, unless its column still has an earlier event to draw below the fold.
  const undrawn: number[][] = [];
  for (const { events } of rows.toReversed())
    for (const { column, transition } of events.toReversed()) {
      undrawn[column] ??= [];
      undrawn[column].push(transition.seq);
    }
  const isDue = ({ column, transition }: ColumnEvent) => transition.seq < (undrawn[column]?.at(-1) ?? Infinity);
  let waiting: readonly ColumnEvent[] = [];
  return rows.map((row) => {
    links = row.links ?? links;
    for (const event of row.events) {
      undrawn[event.column].pop();
      apply(event);
    }
    if (row.fold?.kind === 'repeats' && !row.isOpen) waiting = [...waiting, ...row.fold.events];
    const due: ColumnEvent[] = [];
    for (const event of waiting)
      if (isDue(event) && event.at <= until && !event.keepsLifeline && event.transition.server === event.column)
        due[event.column] = event;
    due.forEach(apply);
    waiting = waiting.filter((event) => !isDue(event));
    return { lifelines, links };
  });
}
