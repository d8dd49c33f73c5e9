/** Places the markers on a compact timeline, with the run's actions in one row and new leaders in another. */
import { bisector, sort } from 'd3';
import { type Move, movesOf, siteOf } from '../../engine/sim';
import type { Trace } from '../../engine/trace/trace-types';
import { clamp } from '../../engine/utils';
import { type TimeAxis, timeToX } from './time-axis';
import { MARKER_RANKS, MIN_MARKER_GAP, type PlacedTimelineMarker, type TimelineMarker } from './timeline-lanes';

const byTime = bisector(({ at }: { readonly at: number }) => at);

/** How many actions, and how many key moments, to consider on each side of the window. This limits the cost. */
const NEARBY = 40;

function around<Item extends { readonly at: number }>(all: readonly Item[], axis: TimeAxis, known: number): Item[] {
  const end = Math.min(byTime.right(all, axis.to) + NEARBY, byTime.right(all, known));
  return all.slice(Math.max(0, byTime.left(all, axis.from) - NEARBY), end);
}

/** A real server logs several lines as it starts, within about this many microseconds. */
const STARTUP = 5_000_000;

const repeatsStart = ({ kind, at, server, term }: TimelineMarker, all: readonly TimelineMarker[]) =>
  kind === 'restart' &&
  term === null &&
  all.some((one) => one.kind === kind && one.server === server && one.at < at && at - one.at < STARTUP);

/** One marker for each of these moves. */
export const moveMarkers = ({ marks, run }: Trace, moves: readonly Move[]): TimelineMarker[] =>
  moves.map(({ at, actions }) => {
    const [{ action }] = actions;
    const moment = marks[byTime.left(marks, at)];
    // In a recording, a server can start without having been seen to stop, which leaves no key moment.
    const plain = action.type === 'restart' ? { ...action, term: null } : undefined;
    const { type = 'action', server = null, term = null } = moment?.at === at ? moment : (plain ?? {});
    const site = siteOf(run.config.sites, server ?? 0);
    const isWhole = actions.length > 1 && actions.length === site?.servers.length;
    const kind = action.type === 'cut' ? 'link' : type;
    return { kind, at, server, ...(isWhole && { site: site.name }), term, from: 0, to: 0 };
  });

/** Places the actions and new leaders up to the time `known`, from left to right. */
export function placeLandmarks(trace: Trace, axis: TimeAxis, known: number): PlacedTimelineMarker[] {
  const { run, marks } = trace;
  const actions = moveMarkers(trace, around(movesOf(run), axis, known));
  const leaders = around(marks, axis, known).flatMap(({ type: kind, at, server, term }) =>
    kind === 'leader' ? { kind, at, server, term, from: 0, to: 0 } : [],
  );
  const rows = [actions.filter((mark) => mark.kind !== 'leader' && !repeatsStart(mark, actions)), leaders];
  return sort(
    rows.flatMap((row) => placeRow(row, axis, known)),
    ({ x }) => x,
  );
}

const MAX_AT_EDGE = 4;

/**
 * A phone's scrubber is too short to give each marker its exact place, and a marker that's hidden can't be tapped. So
 * close markers move apart, and those outside the window wait at its edge. A full row keeps the most important ones.
 */
function placeRow(row: readonly TimelineMarker[], axis: TimeAxis, known: number): PlacedTimelineMarker[] {
  const xOf = (time: number) => clamp(timeToX(axis, time), axis.left, axis.right);
  const groups: { mark: TimelineMarker; x: number; others: number }[] = [];
  for (const mark of row) {
    const last = groups.at(-1);
    const isBurst = mark.kind === 'request' && last?.mark.kind === 'request' && xOf(mark.at) - last.x < MIN_MARKER_GAP;
    if (isBurst) last.others++;
    else groups.push({ mark, x: xOf(mark.at), others: 0 });
  }
  // A marker far to the right of the run's end would look like something that has yet to happen.
  const room = Math.floor((Math.min(axis.right, xOf(known) + MIN_MARKER_GAP) - axis.left) / MIN_MARKER_GAP) + 1;
  const away = ({ at }: TimelineMarker) => Math.max(0, axis.from - at, at - axis.to);
  const ranked = groups.toSorted(
    ({ mark: a }, { mark: b }) => away(a) - away(b) || MARKER_RANKS[a.kind] - MARKER_RANKS[b.kind] || b.at - a.at,
  );
  // Only a few markers from outside the window are shown, so that the rest stay near their true positions.
  const inside = ranked.filter(({ mark }) => away(mark) === 0).length;
  const placed = sort(ranked.slice(0, Math.min(room, inside + MAX_AT_EDGE)), ({ mark }) => mark.at);
  for (let i = 1; i < placed.length; i++) placed[i].x = Math.max(placed[i].x, placed[i - 1].x + MIN_MARKER_GAP);
  const end = Math.max(xOf(known), axis.left + (placed.length - 1) * MIN_MARKER_GAP);
  for (const [i, one] of placed.entries()) one.x = Math.min(one.x, end - (placed.length - 1 - i) * MIN_MARKER_GAP);
  return placed;
}
