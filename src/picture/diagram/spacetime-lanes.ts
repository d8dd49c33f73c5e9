/** Simplifies lanes for long time windows, replacing periods that are too short to see with more important ones. */

import type { ServerRolePeriod } from '../../engine/trace/trace-types';
import { clamp } from '../../engine/utils';
import { type TimeAxis, timeToX } from '../timeline/time-axis';
import { type LaneRole, laneRoleOf, type TimelineLayout } from '../timeline/timeline-lanes';

/** A part of a lane, as drawn. */
export interface LaneSegment {
  readonly authority: LaneRole;
  readonly term: number;
  readonly x1: number;
  readonly x2: number;
}

/** Decides which of several periods within a pixel is shown. */
const PRIORITY: Record<LaneRole, number> = {
  leader: 5,
  crashed: 4,
  candidate: 3,
  precandidate: 2,
  paused: 1,
  follower: 0,
};

/** Segments narrower than this are merged with their neighbors. */
const MIN_SEGMENT_PX = 0.75;
/** With more changes than this on a lane, only some of them are considered for a label. */
const MAX_LABEL_CANDIDATES = 300;
const LABEL_GAP = 14;

/** A lane's segments up to the time `upTo`. `spans` are one server's role periods that overlap the window. */
export function laneSegments(spans: readonly ServerRolePeriod[], axis: TimeAxis, upTo: number): LaneSegment[] {
  const runs: { authority: LaneRole; term: number; x1: number; x2: number }[] = [];
  for (const span of spans) {
    const x1 = Math.max(axis.left, timeToX(axis, Math.max(span.from, axis.from)));
    const x2 = Math.min(axis.right, timeToX(axis, Math.min(span.to, upTo, axis.to)));
    if (x2 <= x1) continue;
    const authority = laneRoleOf(span);
    const { term } = span;
    const last = runs.at(-1);
    if (last?.authority === authority && last.term === term) last.x2 = x2;
    else if (last !== undefined && last.x2 - last.x1 < MIN_SEGMENT_PX) {
      last.x2 = x2;
      if (x2 - last.x1 >= MIN_SEGMENT_PX || PRIORITY[authority] > PRIORITY[last.authority])
        Object.assign(last, { authority, term });
    } else runs.push({ authority, term, x1, x2 });
  }
  return runs;
}

/** A period as a follower gets no label if it's narrower than this, unless it's the lane's last period. */
const MIN_FOLLOWER_LABEL_PX = 18;

/** The role periods that are candidates for a label. */
export function rolePeriodsWorthLabeling(
  all: readonly ServerRolePeriod[],
  axis: TimeAxis,
): readonly ServerRolePeriod[] {
  const lasts = (span: ServerRolePeriod, i: number) =>
    i === all.length - 1 ||
    laneRoleOf(span) !== 'follower' ||
    timeToX(axis, span.to) - timeToX(axis, Math.max(span.from, axis.from)) >= MIN_FOLLOWER_LABEL_PX;
  const spans = all.filter(lasts);
  if (spans.length <= MAX_LABEL_CANDIDATES) return spans;
  const chosen: ServerRolePeriod[] = [];
  let free = Number.NEGATIVE_INFINITY;
  for (const span of spans) {
    const x = timeToX(axis, span.from);
    const previous = chosen.at(-1);
    if (x >= free) {
      chosen.push(span);
      free = x + LABEL_GAP;
    } else if (previous !== undefined && PRIORITY[laneRoleOf(span)] > PRIORITY[laneRoleOf(previous)]) {
      chosen[chosen.length - 1] = span;
    }
  }
  return chosen;
}

// The layout of the space-time diagram. All lengths are CSS pixels.

type LaneLayoutKey =
  | 'width'
  | 'height'
  | 'left'
  | 'right'
  | 'lanes'
  | 'pitch'
  | 'badge'
  | 'chip'
  | 'scrubber'
  | 'ticks';

/** The layout of the lanes. The servers' lanes come first, followed by the clients'. */
export interface SpacetimeLayout extends Pick<TimelineLayout, LaneLayoutKey> {
  readonly servers: number;
  /** The numbers of the clients that have a lane. */
  readonly clients: readonly number[];
  /** The vertical center of the row of key moments. */
  readonly marks: number;
}

const PITCH_MAX = 132;
const PITCH_MIN = 22;
/** The distance between the lanes of clients, relative to `pitch`. */
const CLIENT_PITCH_RATIO = 0.7;

export function spacetimeLayout(
  width: number,
  height: number,
  servers: number,
  clients: readonly number[],
): SpacetimeLayout {
  const ticks = height - 12;
  const scrubber = ticks - 20;
  const marks = scrubber - 25;
  const top = 20;
  // Clients have no roles, so their lanes are closer together.
  const steps = Math.max(1, servers - 1 + CLIENT_PITCH_RATIO * clients.length);
  const pitch = clamp((marks - 24 - top) / steps, PITCH_MIN, PITCH_MAX);
  const first = top + Math.max(0, (marks - 24 - top - pitch * steps) / 2);
  const laneOf = (i: number) => {
    const step = i < servers ? i : servers - 1 + CLIENT_PITCH_RATIO * (i - servers + 1);
    return Math.round((first + step * pitch) * 2) / 2;
  };
  const narrow = width < 560;
  return {
    width,
    height,
    left: narrow ? 44 : 64,
    right: Math.max(80, width - (narrow ? 12 : 20)),
    lanes: Array.from({ length: servers + clients.length }, (_, i) => laneOf(i)),
    servers,
    clients,
    pitch,
    badge: clamp(pitch - 2, 15, 21),
    chip: clamp(pitch - 3, 14, 18),
    marks,
    scrubber,
    ticks,
  };
}

/** The lane number, counting from 1, or 0 if there's no lane. `place` is a server's ID or a client's negated number. */
export function laneOfServerOrClient({ servers, clients }: SpacetimeLayout, place: number): number {
  if (place > 0) return place <= servers ? place : 0;
  const i = clients.indexOf(-place);
  return i < 0 ? 0 : servers + 1 + i;
}
