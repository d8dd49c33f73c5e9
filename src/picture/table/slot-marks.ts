/** In rows, faint slots fill the space that later steps will use, so that the table doesn't look lopsided. */
import { range } from 'd3';
import { clamp } from '../../engine/utils';
import { boxMark, type Mark } from '../marks/mark-types';
import { cornerOfCell } from '../marks/sizes';
import type { LogsLayout } from '../stage/layout/stage-layout';
import type { StageScene } from '../stage/scene/stage-scene';

const MIN_SLOT_WIDTH = 4;

export function slotMarks(scene: StageScene, { cellHeight }: LogsLayout): Mark[] {
  const { layout, frame, view, columns, lastSlot } = scene;
  const { seating, seats, machines, r } = layout;
  if (layout.arrangement !== 'rows') return [];
  const marks: Mark[] = [];
  for (const id of seating) {
    const server = frame.servers[id - 1];
    if (server ? !scene.isSeated(id) : view.focus) continue;
    const { y, ...seat } = seats[id - 1];
    const add = (name: string | number, x: number, width: number, height = width, r = height / 2, opacity = 1) => {
      const key = `row ${id} slot ${name}`;
      if (width >= MIN_SLOT_WIDTH) marks.push(boxMark(key, 'ground', { x, y, width, height, r, opacity }));
    };
    if (!server) add('server', seat.x, 2 * r);
    const length = server ? scene.lengthOf(server) : 0;
    for (const column of range(Math.max(frame.firstIndex, Math.floor(length) + 1), lastSlot + 1)) {
      const width = columns.width(column);
      const corner = cornerOfCell({ width, height: cellHeight });
      add(column, scene.slot(id, column).x, width, cellHeight, corner, clamp(column - length));
    }
    if (machines && !scene.shows('values'))
      add('machine', machines.start + machines.width / 2, machines.width, cellHeight);
  }
  return marks;
}
