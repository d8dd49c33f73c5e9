/**
 * Routes arrows through the lane left of the rows. The arrows of a fan share one vertical track, like a metro line, so
 * nine servers need no more room than three.
 */
import { extent, groups, least, sort } from 'd3';
import type { ServerId } from '../../engine/cluster-model';
import { directedLinkIndex } from '../../engine/sim/cluster-state';
import { distance, type Point, toward } from '../primitives/geometry';
import { roundedPath } from '../primitives/svg-paths';
import { type ArrowRoute, BEFORE_CROSS, CROSS, HEAD } from '../stage/network/arrow-route';
import { type Arrow, fanOf, receiverOf, senderOf } from '../stage/scene/exchanges';
import type { StageScene } from '../stage/scene/stage-scene';

const CORNER = 10;
/** The distances from the discs to a lone track and to the outermost one, and between two tracks, at most. */
const TRACK = { lone: 48, outermost: 68, apart: 13 };
/** The distance between two arrows at a disc, and between an arrow and the disc. */
const PORT = 13;
const GAP = 4;
/** The distance from a line to the middle of a word beside it. */
const BESIDE = 13;

const isOfClient = ({ topic }: Arrow) => topic === 'client';
/** A lost reply never reaches a track. It ends beside its request. */
const isStub = ({ isReply, fate }: Arrow) => isReply && (fate === 'lost' || fate === 'down');

function routeAlong(arrow: Arrow, corners: readonly Point[], spots: ArrowRoute['spots']): ArrowRoute {
  const all = corners.filter((point, i) => i === 0 || distance(point, corners[i - 1]) > 0.5);
  const [behind, last] = all.slice(-2);
  const isLost = arrow.fate !== 'arrived';
  const points = all.with(-1, toward(last, behind, isLost ? Math.min(BEFORE_CROSS, distance(last, behind) - 1) : 0));
  return { arrow, d: roundedPath(points, CORNER), points, cross: isLost ? last : undefined, spots };
}

/** Each arrow's track, counted from the discs. Replies are inside, and two fans share a track if they don't overlap. */
function tracksOf(arrows: readonly Arrow[], yOf: (id: ServerId) => number): (arrow: Arrow) => number {
  const fans = groups(
    arrows.filter((one) => !isOfClient(one) && !isStub(one)),
    fanOf,
  ).map(([key, fan]) => {
    const [top = 0, bottom = 0] = extent(fan.flatMap(({ asker, other }) => [yOf(asker), yOf(other)]));
    return { key, top, bottom, isReply: fan[0].isReply };
  });
  const tracks = new Map<string, number>();
  const placed = sort(
    fans,
    ({ isReply }) => !isReply,
    ({ top, bottom }) => bottom - top,
  );
  for (const { key, top, bottom } of placed) {
    const taken = placed.flatMap((one) => (one.top <= bottom && top <= one.bottom ? (tracks.get(one.key) ?? []) : []));
    tracks.set(key, Math.max(-1, ...taken) + 1);
  }
  const outside = Math.max(0, ...tracks.values()) + 1;
  return (arrow) => (isOfClient(arrow) ? outside : (tracks.get(fanOf(arrow)) ?? 0));
}

export function laneRoutes(scene: StageScene, all: readonly Arrow[]): ArrowRoute[] {
  const { layout, cuts, network } = scene;
  // A single broken link has a mark of its own in the lane, which an arrow would run across.
  const arrows = all.filter(
    (one) =>
      one.fate !== 'cut' ||
      one.isPointed ||
      isOfClient(one) ||
      !network.cuts[directedLinkIndex(senderOf(one), receiverOf(one))],
  );
  if (arrows.length === 0) return [];
  const { seats, r, lane, sizes } = layout;
  const yOf = (id: ServerId) => seats[id - 1].y;
  const { x } = seats[arrows[0].other - 1];
  const trackOf = tracksOf(arrows, yOf);
  const last = Math.max(...arrows.map(trackOf));
  // The partition line begins at the lane's edge, and a cross has to land on it.
  const room = Math.min(lane - (arrows.some(({ fate }) => fate === 'cut') ? 9 : 3), TRACK.outermost);
  const apart = Math.min(TRACK.apart, room / (4 + last));
  const inner = Math.min(TRACK.lone, room - last * apart);
  const trackX = (arrow: Arrow) => x - r - inner - trackOf(arrow) * apart;

  // Arrows meet a disc in nested order, so they don't cross there: upward ones on top, then the client's, then the rest.
  const rankOf = (arrow: Arrow, id: ServerId) =>
    isOfClient(arrow)
      ? Number(arrow.isReply) / 2
      : Math.sign(yOf(id === arrow.asker ? arrow.other : arrow.asker) - yOf(id)) *
        (isStub(arrow) ? 9 : 8 - trackOf(arrow));
  const meets = (arrow: Arrow, id: ServerId) => {
    if (arrow.other === id) return arrow.isReply || arrow.fate !== 'cut';
    return !isOfClient(arrow) && arrow.asker === id && (!arrow.isReply || arrow.fate === 'arrived');
  };
  const portOf = (arrow: Arrow, id: ServerId): Point => {
    const ranks = sort(new Set([arrow, ...arrows.filter((one) => meets(one, id))].map((one) => rankOf(one, id))));
    const step = Math.min(PORT, (1.5 * r) / (ranks.length - 1 || 1));
    const dy = (ranks.indexOf(rankOf(arrow, id)) - (ranks.length - 1) / 2) * step;
    return { x: x - Math.sqrt((r + GAP) ** 2 - dy ** 2), y: yOf(id) + dy };
  };
  const besideLine = (from: Point, toX: number) =>
    [-BESIDE, BESIDE].map((dy) => ({ x: (from.x + toX) / 2, y: from.y + dy }));

  const ofClient = (arrow: Arrow): ArrowRoute => {
    const client = layout.clients[scene.clients.indexOf(arrow.asker)];
    const far = portOf(arrow, arrow.other);
    // A partition doesn't affect clients, so their arrows go around the end of its line.
    const passed = cuts.filter(({ a }) => (a.y - far.y) * (a.y - client.y) < 0);
    const track = Math.max(scene.viewBox.x + 1, Math.min(trackX(arrow), ...passed.map(({ a }) => a.x - 2 * GAP)));
    const isBelow = client.label.grows === 'both';
    const isLevel = !isBelow && Math.abs(far.y - client.y) <= sizes.client + 2;
    const near = { x: client.x + (isBelow ? -1 : 1) * (sizes.client + GAP), y: isLevel ? far.y : client.y };
    // Several clients share the band below the rows, so their arrows run above their labels.
    const over = client.y - sizes.client - 12;
    const start =
      isBelow && layout.clients.length > 1
        ? [over + 10, over].map((y) => ({ x: client.x, y })).concat({ x: track, y: over })
        : [near, { x: track, y: near.y }];
    const points = isLevel ? [near, far] : [...start, { x: track, y: far.y }, far];
    if (arrow.fate === 'arrived') {
      const spots = [{ x: track - GAP, y: far.y, isLeft: true }, ...besideLine(far, track)];
      return routeAlong(arrow, arrow.isReply ? points.toReversed() : points, arrow.kind === 'redirect' ? spots : []);
    }
    if (!arrow.isReply) return routeAlong(arrow, points.with(-1, { x: far.x - 2 * CROSS, y: far.y }), []);
    const stop = { x: isLevel ? Math.min(track, (near.x + far.x) / 2) : track + 2 * CROSS + 3, y: far.y };
    return routeAlong(arrow, [far, stop], [{ x: stop.x - 2 * CROSS, y: far.y, isLeft: true }]);
  };

  const blocked = new Set<string>();
  return arrows.flatMap((arrow): ArrowRoute | [] => {
    if (isOfClient(arrow)) return ofClient(arrow);
    const { asker, other, isReply, fate } = arrow;
    const [near, far, track] = [portOf(arrow, asker), portOf(arrow, other), trackX(arrow)];
    if (isStub(arrow)) {
      const stop = { x: x - r - Math.max(inner - 2 * CROSS - 4, HEAD + BEFORE_CROSS + GAP), y: far.y };
      return routeAlong(arrow, [far, stop], besideLine(far, stop.x));
    }
    const [from, to] = isReply ? [far, near] : [near, far];
    const side = Math.sign(to.y - from.y);
    const corners = [from, { x: track, y: from.y }, { x: track, y: to.y }, to];
    const besideTrack = (y: number) => [
      { x: track - GAP, y, isLeft: true, isShared: true },
      { x: track, y, isShared: true },
    ];
    const gaps = cuts.map(({ a }) => (a.y - from.y) * side).filter((dy) => dy > 0 && dy < Math.abs(to.y - from.y));
    const cut = fate === 'cut' ? least(gaps) : undefined;
    if (cut !== undefined) {
      // One cross at the partition line stands for all of a sender's messages that it blocked.
      const key = `${isReply ? other : asker} ${fanOf(arrow)} ${side}`;
      if (blocked.has(key) && !arrow.isPointed) return [];
      blocked.add(key);
      // Right beside the line, there's no room to turn toward it.
      const down = cut - BEFORE_CROSS < CORNER + HEAD + BEFORE_CROSS ? 0 : cut - BEFORE_CROSS;
      const end = { x: track, y: from.y + side * down };
      return routeAlong(
        arrow,
        [...corners.slice(0, 2), end],
        besideTrack((from.y + end.y) / 2).map((spot) => ({ ...spot, isShared: false })),
      );
    }
    // A word stands halfway between the server that was asked and its neighbor on the way to the asker.
    const rows = scene.servers.map(({ id }) => yOf(id)).filter((y) => (y - yOf(other)) * (yOf(asker) - yOf(other)) > 0);
    const midway = (far.y + (least(rows, (y) => Math.abs(y - far.y)) ?? near.y)) / 2;
    const atRow = { x: track - GAP, y: far.y, isLeft: true };
    const onBranch = { x: (track + far.x) / 2 + 1, y: far.y };
    const spots = isReply
      ? [atRow, onBranch, ...besideTrack(midway), ...besideLine(far, track)]
      : [...besideTrack(midway), atRow, ...besideLine(far, track)];
    const end = fate === 'arrived' ? to : { x: Math.max(track + CORNER + CROSS, to.x - 2 * CROSS), y: to.y };
    return routeAlong(arrow, corners.with(-1, end), spots);
  });
}
