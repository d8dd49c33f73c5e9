/** The cells of any picture of the logs, for the marks that are drawn over them. */
import type { Entry, LogIndex, ServerId } from '../../engine/cluster-model';
import type { Frame } from '../../engine/trace/frame-types';
import type { Box } from '../primitives/geometry';
import { deletedEntryOpacity, type LogColumn, type LogTableLayout, logColumnX, logRowY } from './log-table-layout';

export interface LogGrid {
  /** Null if the index has no column. */
  cell(server: ServerId, index: LogIndex): Box | null;
  /** The space between two rows, in pixels. */
  readonly lane: number;
  /** How high a mark between two rows may be. */
  readonly laneRoom: number;
}

/** The height of what a cell of the table says, in pixels. A mark may cover the rest of the cell. */
const TEXT_HEIGHT = { stacked: 27, inline: 12, number: 12 };

export function logTableGrid(layout: LogTableLayout, columns: readonly LogColumn[]): LogGrid {
  const { cellWidth: width, cellHeight: height } = layout;
  return {
    lane: layout.rowPitch - height,
    laneRoom: layout.rowPitch - TEXT_HEIGHT[layout.style],
    cell: (server, index) => {
      const at = columns.findIndex((column) => column.type === 'entry' && column.index === index);
      return at < 0 ? null : { x: logColumnX(layout, at), y: logRowY(layout, server - 1), width, height };
    },
  };
}

export interface DeletedEntryCell {
  readonly server: ServerId;
  readonly entry: Entry;
  readonly box: Box;
  readonly opacity: number;
}

/** The least room for the term of a deleted entry, in pixels. */
const LOST_HEIGHT = 14;
const LOST_WIDTH = 24;
/** Between closer rows, a deleted entry of full width would cover their texts. */
const MIN_ROW_PITCH = 24;
/** A deleted entry is shifted right, in pixels, so that it does not cover the line of a comparison. */
const LOST_SHIFT = 14;

/** While paused, older deletions are hidden: they do not belong to the step that is shown. */
const MAX_DELETION_AGE_US = 40_000;

/** The entries that each server deleted last, between its row and the next. They fade only while it plays. */
export function deletedEntryCells(
  { servers, eventHighlights }: Frame,
  { cell, lane, laneRoom }: LogGrid,
  isResting: boolean,
): DeletedEntryCell[] {
  const height = Math.max(LOST_HEIGHT, Math.min(30, laneRoom));
  return servers.flatMap(({ id: server, log }) => {
    const echo = eventHighlights.findLast((one) => one.type === 'truncate' && one.server === server);
    if (echo?.type !== 'truncate' || (isResting && echo.age > MAX_DELETION_AGE_US)) return [];
    const opacity = isResting ? 1 : deletedEntryOpacity(echo.age);
    return echo.entries.flatMap((entry) => {
      const place = cell(server, entry.index);
      if (place === null) return [];
      // Where nothing has replaced them, there is room for their full size.
      if (log.index < echo.entries[0].index)
        return { server, entry, opacity, box: { ...place, y: place.y + lane * 0.7 } };
      // With little room between rows it overlaps both but not their texts; with even less it shrinks to a tag.
      const y = place.y + place.height + Math.min(4, (lane - height) / 2);
      const isTag = place.height + lane < MIN_ROW_PITCH;
      const width = isTag ? Math.min(place.width - 2, LOST_WIDTH) : place.width;
      const x = place.x + place.width - width + (isTag ? 0 : Math.min(LOST_SHIFT, place.width * 0.2));
      return { server, entry, opacity, box: { x, y, width, height } };
    });
  });
}
