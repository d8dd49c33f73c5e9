/** A client's request on its way into a log, and the answer. */
import { least } from 'd3';
import type { Entry, Operation, ServerId } from '../../engine/cluster-model';
import type { AnyProtocolTypes, ClientRequest, ClientResponse } from '../../engine/sim';
import { clamp } from '../../engine/utils';
import { entryAtIndex } from '../logs/log-lookup';
import {
  distance,
  interpolatePoint,
  type Point,
  polarPoint,
  type QuadraticCurve,
  subCurve,
} from '../primitives/geometry';
import { TIMER_RING_RADIUS_RATIO } from '../primitives/svg-paths';
import { detour } from './detour';
import { type EntryMark, LAYER, mix } from './marks';
import { wallsOf } from './network-marks';
import { crosses, isOpenEnd, type PartitionWallGeometry } from './partition-walls';
import type { Journey } from './recent-history';
import { hasClientBands, type StageLayout } from './stage-layout';
import { isReading, type StageScene } from './stage-scene';
import { asChip, CHIP, hovering, type Parcel } from './travel';

type Route = Pick<Parcel, 'way' | 'onward' | 'lands'>;

const straight = (a: Point, b: Point): QuadraticCurve => ({ a, control: interpolatePoint(a, b), b });

/** The point of a server's rim that faces another; in rows its left, where no server is. */
function rimTowards({ seats, r, arrangement }: StageLayout, id: ServerId, other: Point): Point {
  const seat = seats[id - 1];
  const angle = arrangement === 'rows' ? Math.PI : Math.atan2(other.y - seat.y, other.x - seat.x);
  return polarPoint(seat, r * TIMER_RING_RADIUS_RATIO + 18, angle);
}

/** The point past the end of a wall by which a client reaches a server; undefined if no wall is between them. */
function gateBetween(
  layout: StageLayout,
  { form, rails }: PartitionWallGeometry,
  a: Point,
  b: Point,
): Point | undefined {
  const crossed = rails.filter(({ from, to }) => crosses(from, to, a, b));
  // A way that crosses a bent wall twice only has to bend, too.
  const gates = (form !== 'line' ? crossed : crossed.length % 2 === 1 ? rails : [])
    .flatMap(({ from, to }) => [
      [from, to],
      [to, from],
    ])
    .filter(([, end]) => isOpenEnd(rails, end))
    .map(([start, end]) => interpolatePoint(start, end, 1 + 24 / distance(start, end)))
    .filter((gate) => !hasClientBands(layout) || gate.x > b.x);
  return least(gates, (gate) => distance(a, gate) + distance(gate, b));
}

/**
 * The way from a client to a server, between the others and around a wall.
 *
 * @param aim in rows, turns the usual goal into a slot of the log
 */
function routeOf(
  scene: StageScene,
  { network, flight }: Journey,
  client: number,
  id: ServerId,
  aim = (goal: Point) => goal,
): Route | null {
  const { layout } = scene;
  const [at, seat] = [layout.clients[scene.clients.indexOf(client)], layout.seats[id - 1]];
  if (at === undefined || seat === undefined) return null;
  // It starts where the client's words are not.
  const inwards = (axis: 'x' | 'y') => Math.sign(layout.center[axis] - at[axis]);
  const a =
    at.text.anchor === 'middle'
      ? { x: at.x + 34 * inwards('x'), y: at.y - 6 }
      : { x: at.x, y: at.y + 30 * inwards('y') };
  // Those that travel together take turns on two ways, so that one can overtake another.
  const isAhead = ({ flight: { key, packet, due } }: Journey) =>
    key < flight.key && packet.type === flight.packet.type && due > flight.sentAt;
  const turn = scene.history.journeys.filter(isAhead).length % 2;
  const walls = wallsOf(scene, network);
  if (hasClientBands(layout)) {
    // It passes right of the logs.
    const start = { x: Math.min(layout.size.width - 30, at.x + 130 - 70 * turn), y: at.y };
    const gate = gateBetween(layout, walls, start, seat);
    const b = aim({ x: scene.endOf(id).x + 36, y: seat.y });
    if (gate === undefined)
      return { way: { a: start, control: { x: b.x + 60 - 170 * turn, y: mix(at.y, b.y, 0.3) }, b } };
    const turnAt = ({ y }: Point) => ({ x: gate.x, y });
    return { way: { a: start, control: turnAt(start), b: gate }, onward: { a: gate, control: turnAt(b), b } };
  }
  const chip = layout.arrangement === 'ring' ? CHIP : undefined;
  const gate = gateBetween(layout, walls, a, seat);
  const rim = rimTowards(layout, id, gate ?? a);
  if (gate !== undefined)
    return {
      way: detour(layout, straight(a, gate), walls.rails, chip),
      onward: detour(layout, straight(gate, rim), walls.rails, chip),
    };
  const b = layout.arrangement === 'rows' ? aim(rim) : rim;
  const aside = turn * Math.min(112, Math.abs(b.x - a.x) * 0.4);
  if (layout.arrangement === 'ring')
    return {
      way: detour(
        layout,
        { a, control: { x: mix(a.x, b.x, 0.6), y: a.y + aside * inwards('y') }, b },
        walls.rails,
        chip,
      ),
    };
  // Into a log it goes through the gap beside its server.
  const gap = { x: seat.x, y: seat.y + (layout.rowPitch / 2) * (id === 1 || a.y > seat.y ? 1 : -1) * (1 - 2 * turn) };
  const via = interpolatePoint(interpolatePoint(a, rim), gap, clamp((b.x - rim.x) / (seat.log.x - rim.x)));
  return {
    way: { a, control: { x: mix(a.x, via.x, 0.2), y: via.y }, b: via },
    onward: { a: via, control: { x: mix(via.x, b.x, 0.8), y: via.y }, b },
  };
}

function parcelWith(scene: StageScene, route: Route, own: Pick<EntryMark, 'key' | 'layer' | 'label' | 'look'>): Parcel {
  const { cell, columns } = scene.layout;
  const size = { width: columns === 0 ? 0 : cell.width, height: Math.max(cell.height, 26) };
  const plain = { term: 0, termText: '', termNumber: '', filled: 0, emphasis: 0, degrees: 0, opacity: 1 };
  const chip = asChip({ type: 'entry', x: 0, y: 0, ...size, ...plain, ...own, solid: own.look === 'answer' ? 1 : 0 });
  return { ...route, mark: chip, hue: 'is-client' };
}

/** Whether a request was sent again while its leader was still working on it. It then takes no second slot. */
function isRepeated(scene: StageScene, { flight }: Journey, { to, command }: ClientRequest<AnyProtocolTypes>): boolean {
  const { log, term, commitIndex } = scene.frame.servers[to - 1];
  const isLater = ({ at }: { readonly at: number }) => at > flight.sentAt;
  const committed = scene.events('commit', to).find(isLater)?.from ?? commitIndex;
  const stored = (scene.events('append', to).find(isLater)?.from ?? Infinity) - 1;
  for (let entry: Entry | null = log; entry?.term === term && entry.index > committed; entry = entry.previous) {
    const held = entry.command;
    if (
      entry.index <= stored &&
      held.type === 'client' &&
      held.client === command.client &&
      held.serial === command.serial
    )
      return true;
  }
  return false;
}

export function requestParcel(
  scene: StageScene,
  journey: Journey,
  request: ClientRequest<AnyProtocolTypes>,
): Parcel | null {
  const { from, to, command } = request;
  const server = scene.frame.servers[to - 1];
  if (server === undefined) return null;
  const { end, flight } = journey;
  const operation = command.operation as Operation;
  // A server that wins or loses its lead turns the request on its way.
  const changes = [...scene.events('role', to), ...scene.events('status', to)].filter(({ at }) => at > flight.sentAt);
  const leads = server.role === 'leader' && server.status !== 'crashed';
  const change = changes.findLast((event) =>
    [event.from, event.to].some((state) => state === 'leader' || state === 'crashed'),
  );
  const turned =
    change === undefined || (change.type === 'status' && server.role !== 'leader' && change.to !== 'crashed')
      ? 1
      : scene.effect(change.at);
  const isAgain = scene.kit.hasRoles && isRepeated(scene, journey, request);
  const isStored = scene.layout.columns > 0 && scene.kit.hasRoles && operation.type !== 'read' && !isAgain;
  const landing = end?.isLost === false ? scene.events('append', to).find(({ at }) => at === end.at) : undefined;
  const landed = landing && entryAtIndex(server.log, landing.to);
  // Requests that will arrive before it take the slots before it.
  const ahead = scene.history.journeys
    .filter(
      ({ flight: other }) =>
        other.packet.type === 'ClientRequest' &&
        other.packet.to === to &&
        other.dropReason === null &&
        other.arrivesAt < flight.arrivesAt,
    )
    .reduce((sum, other) => sum + scene.effect(other.flight.sentAt) - scene.effect(other.end?.at ?? Infinity), 0);
  const slot = scene.slot(to, (landed && scene.columnOf(landed)) ?? scene.lengthOf(server) + 1 + ahead);
  const route = routeOf(scene, journey, from, to, (goal) =>
    interpolatePoint(goal, hovering(slot), isStored ? (leads ? turned : 1 - turned) : 0),
  );
  if (route === null) return null;
  const asked = scene.requestLabel(operation, command.serial);
  const label = isAgain ? scene.texts.verdicts.again(asked) : asked;
  return parcelWith(
    scene,
    { ...route, lands: landed && isStored ? slot : undefined },
    {
      key: `request on its way ${flight.key}`,
      layer: LAYER.requests,
      label,
      look: 'travelling',
    },
  );
}

export function answerParcel(
  scene: StageScene,
  journey: Journey,
  { from, to, answer, serial }: ClientResponse,
): Parcel | null {
  const there = routeOf(scene, journey, to, from);
  if (there === null) return null;
  const [way, onward] = [there.onward ?? [], there.way].flat().map((leg) => subCurve(leg, 1, 0));
  const { verdicts } = scene.texts;
  const { pending, recent } = scene.frame.clients[to - 1];
  const asked = [...pending, ...recent].find((one) => one.serial === serial)?.operation as Operation | undefined;
  const isRead = asked !== undefined && isReading(asked);
  const label =
    answer.type === 'redirect'
      ? verdicts.clientRedirect(answer.leader)
      : verdicts.clientResult(answer.ok ? 'ok' : 'fail', isRead ? scene.wordOf(answer.value ?? '∅') : null);
  const parcel = parcelWith(
    scene,
    { way, onward },
    {
      key: `answer ${journey.flight.key}`,
      layer: LAYER.pips,
      label,
      look: 'answer',
    },
  );
  // A step about the client may stop at the very instant at which it is answered.
  return { ...parcel, startsInSight: scene.subject.client === true };
}
