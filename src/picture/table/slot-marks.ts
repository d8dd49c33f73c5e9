/** In rows, faint slots fill the space that later steps will use, so that the table doesn't look lopsided. */
import { range } from 'd3';
import { clamp } from '../../engine/utils';
import { LAYER, type Mark } from '../marks/mark-types';
import { cornerOfCell } from '../marks/sizes';
import { stripsOfClaim } from '../stage/layout/layout-needs';
import type { LogsLayout } from '../stage/layout/stage-layout';
import type { StageScene } from '../stage/scene/stage-scene';

const MIN_SLOT_WIDTH = 4;

export function slotMarks(scene: StageScene, { cellHeight, table }: LogsLayout): Mark[] {
  const { layout, frame, view, subject, columns, lastSlot, slack } = scene;
  const { seating, seats, sizes, machines, r, size } = layout;
  const strips = table?.strips;
  if (layout.arrangement !== 'rows' || !strips) return [];
  const isCounting = scene.shows('tallies') || (subject.claim && stripsOfClaim(subject.claim) > 0);
  // A wide stage centers the table even without its counts.
  const isOffCenter = size.width - strips.left > seats[seating[0] - 1].x;
  const counts = !isCounting && isOffCenter ? Math.ceil(strips.width / sizes.strip - 0.01) : 0;
  const marks: Mark[] = [];
  for (const id of seating) {
    const server = frame.servers[id - 1];
    if (server ? !scene.isSeated(id) : view.focus) continue;
    const { y, ...seat } = seats[id - 1];
    const add = (name: string | number, x: number, width: number, height = width, r = height / 2, opacity = 1) => {
      const key = `row ${id} slot ${name}`;
      if (width >= MIN_SLOT_WIDTH)
        marks.push({ type: 'box', key, layer: LAYER.ground, look: 'ground', x, y, width, height, r, opacity });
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
    for (const i of range(counts))
      add(`seat ${i}`, strips.left - slack + (strips.width * (i + 0.5)) / counts, 2 * Math.min(sizes.rowSeat + 3, r));
  }
  return marks;
}
