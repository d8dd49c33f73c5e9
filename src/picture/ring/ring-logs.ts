/** Places short logs next to their servers, so that a lesson with only a few entries doesn't need a table. */
import { clamp } from '../../engine/utils';
import { MARGIN_OF_DISC, MIN_FONT, type Sizes } from '../marks/sizes';
import type { LayoutNeeds, LogsLayout, Seat } from '../stage/layout/stage-layout';
import { directionOf, pointOnRing, type Ring } from './ring-paths';

/** Longer logs need the table. */
const MAX_ENTRIES = 3;
/** A wide stage has room for logs on both sides of this many servers. */
const WIDE = { width: 700, servers: 5 };
/** On a narrow stage, the lower two of three servers have their logs below them. Each log gets `share` of the width. */
const NARROW = { height: 300, servers: 3, share: 0.34 };
/** The largest share of a wide stage that one column can take. */
const COLUMN_SHARE = 1 / 11;
/** The padding around a command in its cell. */
const PADDING = { usual: 24, least: 8 };

export interface LogsAtServers {
  /** Whether every log is beside its server. If not, the lower servers' logs go below them. */
  readonly areBeside: boolean;
  /** The width available to the longest log. */
  readonly width: number;
  readonly columns: Pick<LogsLayout, 'width' | 'column' | 'spare'>;
}

/** Lays out logs next to their servers. Returns null if the logs are hidden or need the table. */
export function logsAtServers(needs: LayoutNeeds, sizes: Sizes): LogsAtServers | null {
  const { width, height, seating, entries, hasIndexes, command } = needs;
  if (!entries || entries > MAX_ENTRIES || hasIndexes) return null;
  const wanted = Math.max(command * sizes.word + PADDING.usual, sizes.ownColumn);
  const logsOf = (column: number, count: number, areBeside: boolean) => ({
    areBeside,
    width: column * count,
    columns: { width: column * (count + 1), column, spare: column },
  });
  if (width >= WIDE.width && seating.length <= WIDE.servers)
    return logsOf(clamp(wanted, sizes.column, width * COLUMN_SHARE), MAX_ENTRIES, true);
  const column = Math.min(wanted, (width * NARROW.share) / entries);
  const fits = height >= NARROW.height && column >= command * MIN_FONT + PADDING.least;
  return fits && seating.length === NARROW.servers ? logsOf(column, entries, false) : null;
}

export const cellHeightIn = ({ r }: Ring, { cell }: Sizes): number => Math.min(cell * 0.85, r);

/** Whether a server's log goes below its disc. */
export const hasLogBelow = (place: number, { seating }: Ring, logs: LogsAtServers | null): boolean =>
  logs?.areBeside === false && directionOf(place, seating.length).y > 0;

/** Positions a server's log so that it points away from the ring. The top server's log points right. */
export function logOfSeat(place: number, ring: Ring, logs: LogsAtServers | null, cellHeight: number): Seat['log'] {
  const { x, y } = pointOnRing(ring, place);
  const direction = directionOf(place, ring.seating.length);
  const reach = ring.r + MARGIN_OF_DISC + 2;
  if (hasLogBelow(place, ring, logs)) return { x, y: y + reach + cellHeight / 2, align: 0.5, free: 1 };
  const isLeft = direction.x < 0;
  return { x: isLeft ? x - reach : x + reach, y, align: Number(isLeft), free: direction.y < 0 ? 1 : -1 };
}
