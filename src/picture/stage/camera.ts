/** The part of the layout that fills the stage, and the way from one part to another. */
import { extent, interpolateZoom, least, type ZoomView } from 'd3';
import { type Box, distance, type Point, roundToTenth, type Size } from '../primitives/geometry';
import { boxAround } from '../primitives/label-placer';
import { TIMER_RING_RADIUS_RATIO } from '../primitives/svg-paths';
import { logBoxes } from './free-space';
import type { Mark } from './marks';
import { boxOfText, CLIENT_RADIUS, type StageLayout } from './stage-layout';
import type { StageScene } from './stage-scene';
import { countsDown } from './timer-marks';

const MAX_ZOOM = 2.4;
const MARGIN = 12;
const INDEX_ROW_HEIGHT = 32;

const boxOf = ([x, y, width]: ZoomView, stage: Size): Box =>
  boxAround({ x, y }, width, (width * stage.height) / stage.width);

const viewOf = ({ x, y, width, height }: Box): ZoomView => [x + width / 2, y + height / 2, width];

/** It follows from the layout and the view alone, so it stands still while a step plays. */
export function cameraOf(scene: StageScene): Box {
  const { layout, view, clients } = scene;
  const { size, seats, r } = layout;
  const { servers = [], client = false } = view.focus ?? {};
  const logs = logBoxes(layout);
  // The indexes of all rows stand above the first.
  const hasHead = layout.arrangement === 'rows' && scene.shows('indexes') && servers.includes(1);
  const boxes = [
    ...logs.slice(0, hasHead ? 1 : 0).map((log) => ({ ...log, y: log.y - INDEX_ROW_HEIGHT })),
    ...seats.flatMap((seat, i) =>
      servers.includes(i + 1)
        ? [
            boxAround(seat, 2 * r * TIMER_RING_RADIUS_RATIO),
            ...seat.room,
            ...boxOfText(countsDown(scene) ? seat.countdown : null),
            ...logs.slice(i, i + 1),
          ]
        : [],
    ),
    ...(client ? layout.clients.slice(0, clients.length) : []).flatMap((one) => [
      boxAround(one, 2 * CLIENT_RADIUS),
      ...boxOfText(one.text),
    ]),
  ];
  if (boxes.length === 0) return { x: 0, y: 0, ...size };
  const [left = 0, right = 0] = extent(boxes.flatMap(({ x, width }) => [x - MARGIN, x + width + MARGIN]));
  const [top = 0, bottom = 0] = extent(boxes.flatMap(({ y, height }) => [y - MARGIN, y + height + MARGIN]));
  const width = Math.max(right - left, ((bottom - top) * size.width) / size.height, size.width / MAX_ZOOM);
  if (width >= size.width) return { x: 0, y: 0, ...size };
  return boxOf([(left + right) / 2, (top + bottom) / 2, width], size);
}

export const viewBoxOf = ({ x, y, width, height }: Box): string => [x, y, width, height].map(roundToTenth).join(' ');

/** @param t 0 to 1 */
export const cameraBetween = (from: Box, to: Box, t: number): Box =>
  boxOf(interpolateZoom(viewOf(from), viewOf(to))(t), to);

/** What the camera leaves out. Verdicts and labels keep clear of it. */
export function outOfSight({ x, y, width, height }: Box, size: Size): Box[] {
  return [
    { x: 0, y: 0, width: x, height: size.height },
    { x: x + width, y: 0, width: size.width - x - width, height: size.height },
    { x: 0, y: 0, width: size.width, height: y },
    { x: 0, y: y + height, width: size.width, height: size.height - y - height },
  ].filter((box) => box.width > 0 && box.height > 0);
}

/** Leaves out the servers and clients that the edge of a close-up would cut, with what stands around them. */
export function inSight(marks: readonly Mark[], { seats, r, clients }: StageLayout, camera: Box): Mark[] {
  const isWhole = ({ x, y }: Point, reach: number) =>
    x - reach >= camera.x &&
    x + reach <= camera.x + camera.width &&
    y - reach >= camera.y &&
    y + reach <= camera.y + camera.height;
  const owners = [
    ...seats.map((at) => ({ at, isShown: isWhole(at, r) })),
    ...clients.map((at) => ({ at, isShown: isWhole(at, CLIENT_RADIUS + MARGIN / 2) })),
  ];
  return marks.flatMap((mark) => {
    // Ways and walls have no place of their own.
    if ((mark.x === 0 && mark.y === 0) || least(owners, ({ at }) => distance(at, mark))?.isShown) return mark;
    // A screen reader still finds every server.
    return mark.type === 'server' ? { ...mark, opacity: 0 } : [];
  });
}
