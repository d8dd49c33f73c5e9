/** Draws the messages in flight. */

import type { ServerId } from '../../../engine/cluster-model';
import {
  type AnyProtocolTypes,
  type ClientRequest,
  type ClientResponse,
  isServerToServerPacket,
  MILLISECOND,
} from '../../../engine/sim';
import { boxOfMark } from '../../marks/mark-box';
import { type Mark, pathMark } from '../../marks/mark-types';
import { MIN_RADIUS_FOR_TERM } from '../../marks/sizes';
import { distance, estimateTextWidth, type QuadraticCurve, type Size } from '../../primitives/geometry';
import { arrowPath } from '../../primitives/svg-paths';
import { boxOfSnapshot, outlineMarks } from '../../table/log-marks';
import { hasCloseRows, wayBetweenLogEnds, wayThroughTable } from '../../table/table-ways';
import { messageText } from '../../texts/message-text';
import { arrowsOf } from '../scene/arrows';
import type { LogCellPosition } from '../scene/decision-to-show';
import type { Journey } from '../scene/recent-history';
import { remember } from '../scene/remember';
import type { StageScene } from '../scene/stage-scene';
import { crowdingOf, isThinnedOut, smallParcel } from './crowded-messages';
import { lateOpacity, lateParcel, lateWord } from './late-marks';
import {
  clientPart,
  comparesLogs,
  entriesCarried,
  entriesInLine,
  isChecked,
  partsInColumns,
  partsOfMessage,
  pillMark,
} from './message-parts';
import { type Parcel, staysLate, staysOf, travel, wasRefused, wayAlong } from './travel';

type Message = AnyProtocolTypes['message'];

/** How long the line from a leader to another server stays visible after a message arrives. */
const LINK_STAYS = 160 * MILLISECOND;

export function messageMarks(scene: StageScene): Mark[] {
  if (scene.detail === 'states') return linkMarks(scene);
  return scene.history.journeys.flatMap((journey) => {
    const { end, flight } = journey;
    // A rejected request doesn't linger where it would hide the label of nextIndex.
    const lingers = wasRefused(journey) && !(scene.view.pointers === 'named' && hasCloseRows(scene));
    const stays = end?.isLost || lingers ? staysOf(scene, journey) : 0;
    if (end !== undefined && scene.effect(end.at + stays) === 1 && !staysLate(scene, journey)) return [];
    const { packet } = flight;
    const crowding = isServerToServerPacket<AnyProtocolTypes>(packet) ? crowdingOf(scene, journey) : 0;
    if (isThinnedOut(scene, journey, crowding)) return [];
    // A lost message hands over to the arrow that stands for it.
    const isReplaced = end?.isLost && arrowsOf(scene).some(({ key }) => key === flight.key);
    const left =
      scene.emphasis.atRest(journey) * lateOpacity(scene, journey) * (isReplaced ? 1 - scene.effect(end.at) : 1);
    const light = crowding > 0 ? left : left && left * scene.emphasis.message(journey);
    if (light === 0) return [];
    if (!isServerToServerPacket<AnyProtocolTypes>(packet)) return clientMessageMarks(scene, journey, packet, light);
    return scene.shows('messages') && scene.isSeated(packet.from) && scene.isSeated(packet.to)
      ? serverMessageMarks(scene, journey, packet, light)
      : [];
  });
}

/** When messages are too fast to follow, a line shows which servers the leader has recently reached. */
function linkMarks(scene: StageScene): Mark[] {
  const { history, frame, layout, time } = scene;
  const links = new Map<string, Mark>();
  for (const { flight, end } of scene.shows('messages') ? history.journeys : []) {
    const { packet } = flight;
    if (end?.isLost !== false || end.at < time - LINK_STAYS || !isServerToServerPacket<AnyProtocolTypes>(packet))
      continue;
    const key = `heard ${packet.from} ${packet.to}`;
    const sender = frame.servers[packet.from - 1];
    if (links.has(key) || sender?.role !== 'leader' || sender.status !== 'up') continue;
    if (!scene.isSeated(packet.from) || !scene.isSeated(packet.to)) continue;
    const d = arrowPath(layout.wayBetween(packet.from, packet.to));
    links.set(key, pathMark(key, 'way', d, { term: scene.hueOf(sender.term) }));
  }
  return [...links.values()].sort((a, b) => a.key.localeCompare(b.key));
}

function sizeOf(parts: readonly Mark[]): Size {
  const boxes = parts.flatMap((part) => boxOfMark(part) ?? []);
  const span = (edges: readonly number[]) => Math.max(...edges) - Math.min(...edges);
  return {
    width: span(boxes.flatMap(({ x, width }) => [x, x + width])),
    height: span(boxes.flatMap(({ y, height }) => [y, y + height])),
  };
}

function clientMessageMarks(
  scene: StageScene,
  journey: Journey,
  packet: ClientRequest<AnyProtocolTypes> | ClientResponse,
  light: number,
): Mark[] {
  const { layout } = scene;
  const isRequest = packet.type === 'ClientRequest';
  const [client, server] = isRequest ? [packet.from, packet.to] : [packet.to, packet.from];
  const place = layout.clients[scene.clients.indexOf(client)];
  if (place === undefined || !scene.isSeated(server)) return [];
  const part = clientPart(scene, journey, packet);
  if (layout.arrangement === 'ring' || place.label.grows !== 'both') {
    // Further along, a reply would rest beside another server and seem to come from it.
    const rest = scene.look.isQuiet && !isRequest && layout.arrangement === 'ring' ? 0.3 : undefined;
    const way = wayAlong(layout.wayOfClient(place, server, isRequest), part, rest);
    return travel(scene, journey, { way, parts: [part] }, light);
  }
  // For a client below the rows, route the message between the servers and their logs, with its label to the right.
  const x = Math.max(place.x, layout.seats[server - 1].log.x - layout.sizes.note / 2);
  const way = wayThroughTable(scene, isRequest ? null : server, isRequest ? server : null, x, !isRequest);
  return travel(scene, journey, { way, parts: [{ ...part, x: part.width / 2 - 3 }] }, light);
}

function serverMessageMarks(scene: StageScene, journey: Journey, message: Message, light: number): Mark[] {
  const { kit, texts } = scene;
  const { flight, end } = journey;
  const isSmall = crowdingOf(scene, journey) > 0;
  const draw = () => (isSmall ? smallParcel : parcelOf)(scene, journey, message);
  // At reduced detail, cache the drawing. It changes only on a simulator transition, which creates a new `journey`.
  const plain = scene.detail === 'all' ? draw() : remember(journey, `${scene.selects(flight.key)} ${scene.id}`, draw);
  const parcel = journey.isLate ? lateParcel(scene, journey, plain, sizeOf(plain.parts)) : plain;
  const name = messageText(texts, message, kit.appearanceOf(message), flight.dropReason === 'cut');
  const description = journey.isLate ? `${name} (${lateWord(scene, [journey])})` : name;
  const [first, ...rest] = parcel.parts;
  const parts =
    end === undefined || staysLate(scene, journey)
      ? [{ ...first, message: { key: flight.key, description } }, ...rest]
      : parcel.parts;
  const isFaint = parcel.isFaint || (first.type === 'pill' && first.look === 'echo');
  const marks = travel(scene, journey, { ...parcel, parts, isFaint }, light);
  const outlines = (light < 0.5 || isSmall ? [] : comparedCells(scene, journey, message)).flatMap((cell) =>
    outlineMarks(scene, `check ${flight.key} outline`, cell, 'named'),
  );
  return [...marks, ...outlines.map((one) => ({ ...one, opacity: marks[0].opacity }))];
}

/**
 * The entries that a request compares: the one before its new entries, or the candidate's and the voter's last entries.
 */
function comparedCells(scene: StageScene, journey: Journey, message: Message): LogCellPosition[] {
  const { from, to } = message;
  const request = scene.kit.summarizeRequest?.(message);
  if (request?.type === 'append')
    return entriesCarried(scene, journey, message) && isChecked(scene, journey, request)
      ? [{ server: to, index: request.index }]
      : [];
  if (request === undefined || !comparesLogs(scene, journey, message)) return [];
  const own = { server: to, index: scene.frame.servers[to - 1].log.index };
  return scene.isVeiled ? [own] : [own, { server: from, index: request.index }];
}

/** How much of an arrow has to stay visible to show which way its message goes, in pixels. */
const MIN_VISIBLE_ARROW = 12;

function coversItsArrow({ a, b }: QuadraticCurve, { width, height }: Size): boolean {
  const coveredShare = Math.min(width / Math.abs(b.x - a.x), height / Math.abs(b.y - a.y));
  return distance(a, b) * (1 - coveredShare) < MIN_VISIBLE_ARROW;
}

/** Moves an arrow to the right of the term that may be written above the checked entry, if the cell is wide enough. */
function pastTermLabel(scene: StageScene, to: ServerId, { index, term }: { index: number; term: number }, x: number) {
  const { layout, columns, texts } = scene;
  if (!layout.logs?.table?.hasTermsAbove) return x;
  const [middle, half] = [scene.slot(to, index).x, columns.width(index) / 2];
  const end = middle - half + estimateTextWidth(texts.chip(term), layout.sizes.cause) + layout.sizes.note;
  return end < middle + half ? Math.max(x, end) : x;
}

function parcelOf(scene: StageScene, journey: Journey, message: Message): Parcel {
  const { layout, kit } = scene;
  const { from, to } = message;
  const carried = entriesCarried(scene, journey, message);
  const isRows = layout.arrangement === 'rows';
  if (carried !== null && isRows) {
    const parts = partsInColumns(scene, journey, carried.request, carried.entries);
    // The arrow points at the entry that is checked, if one is.
    const check = parts.find(({ key }) => key.startsWith('check '));
    const x = check === undefined ? parts[0].x : pastTermLabel(scene, to, carried.request, check.x);
    const isTaken = journey.end?.isLost === false && !wasRefused(journey) && !staysLate(scene, journey);
    // The message's entries fade out as the stored ones appear in their place.
    const opacity = isTaken && journey.end ? 1 - Math.min(1, 4 * scene.effect(journey.end.at)) : 1;
    return {
      way: wayThroughTable(scene, from, to, x, false),
      parts: parts.map((part) => ({ ...part, x: part.x - x, opacity })),
    };
  }
  const parts =
    carried === null
      ? partsOfMessage(scene, journey, message)
      : entriesInLine(scene, journey, message, carried.request, carried.entries);
  const size = sizeOf(parts);
  const { width } = size;
  // A message that is too wide for the lane beside the rows travels through the table. So does a late one, which
  // leaves the lane to the arrows that pass it.
  if (!isRows || (width <= layout.lane * 0.8 && !journey.isLate)) {
    // Ignore the size of a message that a partition will block. On a path that bends to fit it, the message would stop
    // right next to its sender.
    const curve = layout.wayBetween(from, to, journey.flight.dropReason === 'cut' ? undefined : size);
    const [pill] = parts;
    // In the smallest ring, a step's message gives up its label rather than hide its arrow.
    const isSmallest = !isRows && layout.r <= MIN_RADIUS_FOR_TERM && scene.look.explainsMessages;
    if (!isSmallest || pill.type !== 'pill' || parts.length > 1 || !coversItsArrow(curve, size))
      return { way: wayAlong(curve, size), parts };
    const sign = pillMark(pill.key, pill, [], layout.sizes);
    return { way: wayAlong(layout.wayBetween(from, to, sign), sign), parts: [sign] };
  }
  const isAnswer = kit.appearanceOf(message).positive !== null;
  // If two messages pass each other, the later one keeps to the right.
  const { key, sentAt } = journey.flight;
  const isOpposed = scene.history.journeys.some(
    ({ flight: other, end }) =>
      other.packet.from === to &&
      other.packet.type === message.type &&
      other.key < key &&
      (end?.at ?? Infinity) > sentAt,
  );
  // A late message stays for whole steps, so it keeps clear of the labels below the servers.
  const aside = journey.isLate ? 2 * layout.sizes.note : isOpposed ? width + 6 : 0;
  // If late requests from several servers wait for one receiver, each uses the gap beside its sender.
  const isOneOfMany =
    journey.isLate &&
    scene.history.journeys.some(
      ({ isLate, flight: other }) => isLate && other.key < key && other.packet.to === to && other.packet.from !== from,
    );
  if (comparesLogs(scene, journey, message)) return { way: wayBetweenLogEnds(scene, from, to, width, aside), parts };
  const x = Math.max(layout.seats[to - 1].log.x + width / 2 + aside, snapshotXOf(scene, message, width));
  return { way: wayThroughTable(scene, from, to, x, isAnswer || isOneOfMany === true), parts };
}

/** A snapshot leaves from its block in the sender's log. Returns 0 for any other message. */
function snapshotXOf(scene: StageScene, message: Message, width: number): number {
  const { logs, size } = scene.layout;
  if (logs === null || scene.kit.appearanceOf(message).mark !== 'snapshot') return 0;
  return Math.min(boxOfSnapshot(scene, scene.frame.servers[message.from - 1], logs).x, size.width - width / 2);
}
