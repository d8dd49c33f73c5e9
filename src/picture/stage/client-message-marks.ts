/** A client's request on its way into a log, and the answer. */
import type { Entry, Operation, ServerId } from '../../engine/cluster-model';
import type { AnyProtocolTypes, ClientRequest, ClientResponse } from '../../engine/sim';
import { entryAtIndex } from '../logs/log-table-layout';
import { interpolatePoint, type Point, polarPoint, type QuadraticCurve, subCurve } from '../primitives/geometry';
import { TIMER_RING_RADIUS_RATIO } from '../primitives/svg-paths';
import { type EntryMark, LAYER, mix } from './marks';
import type { Journey } from './recent-history';
import type { StageScene } from './stage-scene';
import { asChip, hovering, type Parcel } from './travel';

/** The way from a client to a point. It arches over what lies between. */
function wayFromClient(scene: StageScene, client: number, serial: number, goal: Point): QuadraticCurve | null {
  const a = scene.layout.clients[scene.clients.indexOf(client)];
  if (a === undefined) return null;
  const { isNarrow, arrangement, rowPitch } = scene.layout;
  // Requests take turns on two ways, so that one request can overtake another.
  const aside = ((scene.clients.indexOf(client) + serial + 1) % 2) * 80;
  const lift = arrangement === 'rows' ? Math.min(rowPitch, Math.max(0, goal.x - a.x - 120) * 0.5) : 0;
  if (isNarrow && (a.x < 30 || a.x > 100)) {
    // In the corner of a ring it leaves downwards, past the words beside its client.
    const down = arrangement === 'ring' ? 1 - aside / 400 : 0.1 + aside / 100;
    return { a, control: { x: mix(a.x, goal.x, 1 - down), y: mix(a.y, goal.y, down) }, b: goal };
  }
  // It starts beside the client, whose words stand below it.
  const start = { x: a.x + 34, y: a.y - 6 };
  return {
    a: start,
    control: {
      x: mix(start.x, goal.x, goal.y < a.y ? 0.2 : 0.6),
      y: Math.min(a.y, goal.y) - lift + aside * Math.min(1.4, Math.abs(goal.x - start.x) / 200),
    },
    b: goal,
  };
}

/** The point of a server's rim that faces a client. */
function rimTowards(scene: StageScene, id: ServerId, client: number): Point {
  const { seats, clients, r } = scene.layout;
  const [seat, other] = [seats[id - 1], clients[scene.clients.indexOf(client)] ?? { x: 0, y: 0 }];
  return polarPoint(seat, r * TIMER_RING_RADIUS_RATIO + 18, Math.atan2(other.y - seat.y, other.x - seat.x));
}

function parcelWith(
  scene: StageScene,
  way: QuadraticCurve,
  own: Pick<EntryMark, 'key' | 'layer' | 'label' | 'look'>,
): Parcel {
  const { cell, columns } = scene.layout;
  const size = { width: columns === 0 ? 0 : cell.width, height: Math.max(cell.height, 26) };
  const plain = { term: 0, termText: '', termNumber: '', filled: 0, emphasis: 0, degrees: 0, opacity: 1 };
  const chip = asChip({ type: 'entry', x: 0, y: 0, ...size, ...plain, ...own, solid: own.look === 'answer' ? 1 : 0 });
  return { way, mark: chip, hue: 'is-client' };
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
  const rim = rimTowards(scene, to, from);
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
  const slot = hovering(scene.slot(to, (landed && scene.columnOf(landed)) ?? scene.lengthOf(server) + 1 + ahead));
  const way = wayFromClient(
    scene,
    from,
    command.serial,
    interpolatePoint(rim, slot, isStored ? (leads ? turned : 1 - turned) : 0),
  );
  if (way === null) return null;
  const asked = scene.requestLabel(operation, command.serial);
  const label = isAgain ? scene.texts.verdicts.again(asked) : asked;
  return parcelWith(scene, way, {
    key: `request on its way ${flight.key}`,
    layer: LAYER.requests,
    label,
    look: 'travelling',
  });
}

export function answerParcel(
  scene: StageScene,
  journey: Journey,
  { from, to, answer, serial }: ClientResponse,
): Parcel | null {
  const way = from > scene.frame.servers.length ? null : wayFromClient(scene, to, serial, rimTowards(scene, from, to));
  if (way === null) return null;
  const { verdicts } = scene.texts;
  const { pending, recent } = scene.frame.clients[to - 1];
  const asked = [...pending, ...recent].find((one) => one.serial === serial)?.operation as Operation | undefined;
  const isRead = asked?.type === 'get' || asked?.type === 'read';
  const label =
    answer.type === 'redirect'
      ? verdicts.clientRedirect(answer.leader)
      : verdicts.clientResult(answer.ok ? 'ok' : 'fail', isRead ? (answer.value ?? '∅') : null);
  const parcel = parcelWith(scene, subCurve(way, 1, 0), {
    key: `answer ${journey.flight.key}`,
    layer: LAYER.pips,
    label,
    look: 'answer',
  });
  // A step about the client may stop at the very instant at which it is answered.
  return { ...parcel, startsInSight: scene.subject.client === true };
}
