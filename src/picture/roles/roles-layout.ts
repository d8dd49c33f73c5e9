/** The state diagram, Figure 4 of the paper: a box for each role, and an arrow for each change. */
import { greatest, range } from 'd3';
import type { LabelPlace } from '../marks/label';
import { crownHeight, radiusInHeight, type Sizes, sizesFor } from '../marks/sizes';
import { type Box, interpolatePoint, type Point } from '../primitives/geometry';
import {
  byServer,
  GAP_OF_NAME,
  type LayoutNeeds,
  nameAtRight,
  noteAndHeight,
  type StageLayout,
} from '../stage/layout/stage-layout';
import type { Disc, ROLES, RoleArrow, RolesDiagram } from './roles-diagram';

/** On a narrower stage, the diagram runs from top to bottom. */
const MIN_WIDTH_ACROSS = 480;
/** The diagram's largest size, in lines of text. A larger stage leaves a margin around it. */
const LARGEST = { across: { width: 56, height: 26 }, down: { width: 30, height: 38 } };
/** The distance between the centers of neighboring discs, in radii. */
const SPACING = 2.25;
const MARGIN = 4;
/** The largest share of a server's place in a box that its name can take. */
const SHARE_OF_NAME = 0.75;

/** Arranges discs in a box, making them as large as possible in the fewest rows, with each row centered. */
export function discsIn(box: Box, count: number, most: number, name = 0, hasCrowns = true): Disc[] {
  const grids = range(1, count + 1).map((rows) => {
    const columns = Math.ceil(count / rows);
    const height = box.height / rows - MARGIN;
    const beside = name && Math.min(name + 2 * GAP_OF_NAME, (box.width / columns) * SHARE_OF_NAME);
    return {
      rows,
      columns,
      beside,
      r: Math.min(most, (box.width / columns - beside) / SPACING, hasCrowns ? radiusInHeight(height) : height / 2),
    };
  });
  const { rows = 0, columns = 0, r = 0, beside = 0 } = greatest(grids, (grid) => grid.r * (grid.beside || 1)) ?? {};
  const crown = hasCrowns ? crownHeight(r) : 0;
  return range(count).map((i) => {
    const row = Math.floor(i / columns);
    const inRow = Math.min(columns, count - row * columns);
    return {
      x: box.x + (box.width - beside) / 2 + ((i % columns) - (inRow - 1) / 2) * (SPACING * r + beside),
      y: box.y + (box.height + crown) / 2 + (row - (rows - 1) / 2) * (2 * r + crown + MARGIN),
      r,
      name: beside && beside - 2 * GAP_OF_NAME,
    };
  });
}

/** The part of a role's box below its title. */
export function floorOf({ boxes, title }: RolesDiagram, role: (typeof ROLES)[number]): Box {
  const { x, y, width, height } = boxes[role];
  return { x: x + MARGIN, y: y + title, width: width - 2 * MARGIN, height: height - title - MARGIN };
}

const at = (x: number, y: number): Point => ({ x, y });

const straight = (a: Point, b: Point): RoleArrow['curve'] => [
  a,
  interpolatePoint(a, b, 1 / 3),
  interpolatePoint(a, b, 2 / 3),
  b,
];

/**
 * An arch from `a` to `b` whose control points are offset from its ends by `dx` and `dy`. Its peak is three quarters as
 * far out.
 */
const bow = (a: Point, b: Point, dx: number, dy: number): RoleArrow['curve'] => [
  a,
  at(a.x + dx, a.y + dy),
  at(b.x + dx, b.y + dy),
  b,
];

/** A label between `left` and `right`. An `align` of 0 puts it at the left limit, and 1 at the right. */
const words = (left: number, right: number, align: number, y: number, grows: LabelPlace['grows']): LabelPlace => ({
  left,
  right,
  x: left + (right - left) * align,
  y,
  lines: 3,
  grows,
});

function across({ x, y, width, height }: Box, { line, largeSeat: small }: Sizes): RolesDiagram {
  // The distance from an arrow to its label, which leaves room for a disc to pass.
  const clear = small + line * 0.7;
  const above = Math.min(height * 0.24, 2 * small + 2.6 * line);
  const below = Math.min(height * 0.26, 2 * small + 2.8 * line);
  const gap = Math.max(width * 0.17, 6.6 * line);
  const size = { width: (width - 2 * gap) / 3, height: height - above - below };
  const [follower, candidate, leader] = range(3).map((i) => ({ x: x + i * (size.width + gap), y: y + above, ...size }));
  const [top, middle, bottom] = [0, 0.5, 1].map((share) => y + above + share * size.height);
  const [first, second, third] = [follower, candidate, leader].map((box) => box.x + size.width / 2);
  const [left, right] = [follower, candidate].map((box) => box.x + size.width + MARGIN);
  const length = gap - 2 * MARGIN;
  const [upper, lower] = [middle - small * 0.9, middle + small * 0.9];
  const crown = crownHeight(small) / 2;
  const loop = above - clear - line / 2 - crown;
  const depth = below - clear - line / 2 - MARGIN;
  const outside = Math.min(2 * small + MARGIN, above * 0.55);
  return {
    boxes: { follower, candidate, leader, crashed: { x, y, width: size.width, height: outside } },
    title: line * 1.9,
    small,
    arrows: {
      timesOut: {
        curve: straight(at(left, upper), at(left + length, upper)),
        label: words(left, left + length, 0.5, upper - clear - crown, 'up'),
      },
      yields: {
        curve: straight(at(left + length, lower), at(left, lower)),
        label: words(left, left + length, 0.5, lower + clear, 'down'),
      },
      wins: {
        curve: straight(at(right, middle), at(right + length, middle)),
        label: words(right, right + length, 0.5, middle - clear - crown, 'up'),
      },
      again: {
        curve: bow(at(second - 1.5 * small, top - MARGIN), at(second + 1.5 * small, top - MARGIN), 0, -loop / 0.75),
        label: words(left, right + length, 0.5, y + line / 2, 'down'),
      },
      stepsDown: {
        curve: bow(at(third, bottom + MARGIN), at(first, bottom + MARGIN), 0, depth / 0.75),
        label: words(first, third, 0.5, bottom + MARGIN + depth + clear, 'down'),
      },
      restarts: {
        curve: straight(at(first, y + outside + 2), at(first, top - MARGIN)),
        label: words(first + small + MARGIN, left + gap, 0, (y + outside + top) / 2, 'both'),
      },
    },
  };
}

function downwards({ x, y, width, height }: Box, { line, largeSeat: small }: Sizes): RolesDiagram {
  const clear = small + MARGIN;
  const outside = Math.min(2 * small + MARGIN, height * 0.08);
  const [above, gap] = [outside + line * 1.4, Math.max(height * 0.115, 2.2 * line)];
  const [left, right] = [x + 4 * line, x + width - 2.2 * small];
  const size = { width: right - left, height: (height - above - 2 * gap) / 3 };
  const [follower, candidate, leader] = range(3).map((i) => ({
    x: left,
    y: y + above + i * (size.height + gap),
    ...size,
  }));
  const [first, second, third] = [follower, candidate, leader].map((box) => box.y + size.height / 2);
  const [upper, lower] = [follower, candidate].map((box) => box.y + size.height + MARGIN);
  const length = gap - 2 * MARGIN;
  const [down, up] = [left + size.width * 0.24, left + size.width * 0.24 + 2.4 * small];
  const [middle, bulge] = [left + size.width / 2, right + MARGIN + 1.2 * small];
  return {
    boxes: { follower, candidate, leader, crashed: { x: left, y, width: size.width, height: outside } },
    title: line * 1.4,
    small,
    arrows: {
      timesOut: {
        curve: straight(at(down, upper), at(down, upper + length)),
        label: words(x + 2 * line, down - clear, 1, upper + length / 2, 'both'),
      },
      yields: {
        curve: straight(at(up, upper + length), at(up, upper)),
        label: words(up + clear, right - line, 0, upper + length / 2, 'both'),
      },
      wins: {
        curve: straight(at(down, lower), at(down, lower + length)),
        label: words(x + line, down - clear, 1, lower + length / 2, 'both'),
      },
      again: {
        curve: bow(at(left - MARGIN, second), at(left - MARGIN, second + 1.7 * small), -3 * small, 0),
        label: words(x, left - MARGIN, 0.5, second - line, 'up'),
      },
      stepsDown: {
        curve: [at(right + MARGIN, third), at(bulge, third - gap), at(bulge, first + gap), at(right + MARGIN, first)],
        label: words(up + clear, right, 1, lower + length / 2, 'both'),
      },
      restarts: {
        curve: straight(at(middle, y + outside + 1), at(middle, y + above - 2)),
        label: words(middle + clear, right, 0, y + (outside + above) / 2, 'both'),
      },
    },
  };
}

/**
 * Lays out the state diagram. Every seat is in the followers' box, and `role-seats.ts` moves each server from there to
 * its role.
 */
export function rolesLayout(needs: LayoutNeeds): StageLayout {
  const { width, seating } = needs;
  const sizes = sizesFor(needs);
  const { note, height } = noteAndHeight(needs, sizes);
  const isAcross = width >= Math.max(MIN_WIDTH_ACROSS, height);
  const largest = isAcross ? LARGEST.across : LARGEST.down;
  const size = {
    width: Math.min(width - 2 * MARGIN, largest.width * sizes.line),
    height: Math.min(height - MARGIN, largest.height * sizes.line),
  };
  const room = { x: (width - size.width) / 2, y: (height - size.height) / 2, ...size };
  const roles = { ...(isAcross ? across : downwards)(room, sizes), name: needs.nameBeside };
  const discs = discsIn(floorOf(roles, 'follower'), seating.length, sizes.ringRadius * 0.6, roles.name);
  const seats = byServer(seating, (place) => {
    const { x, y, r, name } = discs[place];
    return {
      x,
      y,
      name: name ? nameAtRight({ x, y }, r, name) : undefined,
      label: null,
      values: null,
      log: { x, y, align: 0 },
    };
  });
  const wayBetween = (a: Point, b: Point) => ({ a, control: interpolatePoint(a, b), b });
  return {
    arrangement: 'roles',
    size: { width, height: needs.height },
    sizes,
    r: discs[0].r,
    lane: 0,
    seating,
    seats,
    hub: null,
    logs: null,
    clients: [],
    note,
    roles,
    roomOf: () => [{ x: 0, y: 0, width, height }],
    wayBetween: (from, to) => wayBetween(seats[from - 1], seats[to - 1]),
    wayOfClient: (client, server) => wayBetween(client, seats[server - 1]),
    cutsBetween: () => [],
  };
}
