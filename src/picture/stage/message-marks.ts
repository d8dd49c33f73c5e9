/** How each message looks: as what it carries, as a pip that flies into a tally, or as the sign of its kind. */
import {
  type AnyProtocolTypes,
  type ClientRequest,
  type ClientResponse,
  isServerToServerPacket,
  MILLISECOND,
} from '../../engine/sim';
import { entryAtIndex } from '../logs/log-lookup';
import { degreesOnCurve, type Point, type QuadraticCurve } from '../primitives/geometry';
import { MESSAGE_COLOR_BY_SYMBOL, messageGlyphScale } from '../primitives/message-glyphs';
import { curvePath, directionArrowsPath } from '../primitives/svg-paths';
import { carriedBy } from './carried-marks';
import { answerParcel, requestParcel } from './client-message-marks';
import { detour } from './detour';
import { isRoutine } from './emphasis';
import { LAYER, type Mark, type MessageHandle, mix } from './marks';
import { linkBetween, linkOf, wallsBeside, wallsOf } from './network-marks';
import type { Journey } from './recent-history';
import type { StageScene } from './stage-scene';
import { isCountedReply, pipAt, pipsBefore, type Tallies, type Tally } from './tallies';
import { type Parcel, type Rest, STAYS, travel, wasRefused, wayBetweenSlots } from './travel';

type Message = AnyProtocolTypes['message'];

/** Heartbeats of this long ago keep the line between two servers in sight. */
const LINK_STAYS = 160 * MILLISECOND;

/** The messages that are drawn. `light` is the opacity of each, and `left` what its step leaves of that. */
export function parcelsOf(scene: StageScene, tallies: Tallies) {
  return scene.history.journeys.flatMap((journey) => {
    const { end } = journey;
    if (end !== undefined && scene.effect(end.at + (end.isLost || wasRefused(journey) ? STAYS : 0)) === 1) return [];
    const left = scene.emphasis.atRest(journey);
    const light = left && scene.emphasis.message(journey);
    const parcel = light === 0 ? null : parcelOf(scene, journey, tallies, light);
    return parcel === null ? [] : { journey, parcel, light, left };
  });
}

/** @param rests of the stills between which the scene moves */
export function messageMarks(scene: StageScene, tallies: Tallies, rests: readonly Rest[]): Mark[] {
  if (scene.detail === 'states') return linkMarks(scene);
  return parcelsOf(scene, tallies).flatMap(({ journey, parcel, light, left }) => {
    const marks = travel(scene, journey, parcel, light, rests);
    return left === 1 ? marks : marks.map((mark) => ({ ...mark, opacity: mark.opacity * left }));
  });
}

/** Where messages are too fast to follow, a line stands for those that a leader has lately got through. */
function linkMarks(scene: StageScene): Mark[] {
  const { history, frame, layout, time } = scene;
  const links = new Map<string, Mark>();
  for (const { flight, end } of scene.shows('messages') ? history.journeys : []) {
    const { packet } = flight;
    if (end?.isLost !== false || end.at < time - LINK_STAYS || !isServerToServerPacket<AnyProtocolTypes>(packet))
      continue;
    const key = `link ${packet.from} ${packet.to}`;
    const sender = frame.servers[packet.from - 1];
    if (links.has(key) || sender?.role !== 'leader' || sender.status !== 'up' || packet.to > frame.servers.length)
      continue;
    const way = linkBetween(layout, packet.from, packet.to, wallsOf(scene).rails);
    const line = { d: curvePath(way), tip: directionArrowsPath(way, [1], 8), look: `way ${hueOf(scene, packet)}` };
    links.set(key, { type: 'path', key, layer: LAYER.lines, x: 0, y: 0, ...line, opacity: 1 });
  }
  return [...links.values()].sort((a, b) => a.key.localeCompare(b.key));
}

const hueOf = ({ kit }: StageScene, message: Message) =>
  `hue-${MESSAGE_COLOR_BY_SYMBOL[kit.appearanceOf(message).mark]}`;

function parcelOf(scene: StageScene, journey: Journey, tallies: Tallies, light: number): Parcel | null {
  const { packet } = journey.flight;
  if (packet.type === 'ClientRequest') return requestParcel(scene, journey, packet as ClientRequest<AnyProtocolTypes>);
  if (packet.type === 'ClientResponse') return answerParcel(scene, journey, packet as ClientResponse);
  if (!scene.shows('messages') || Math.max(packet.from, packet.to) > scene.frame.servers.length) return null;
  const parcel = serverParcel(scene, journey, packet, tallies);
  // Only what a sentence is about passes over a verdict or a tally.
  // In a ring, what has no words passes under the logs.
  const isBeneath =
    scene.layout.arrangement === 'ring' && parcel.mark.layer === LAYER.signals && !scene.selects(journey.flight.key);
  const layer = light === 1 && !isBeneath ? parcel.mark.layer : LAYER.lines;
  const handle = journey.end === undefined ? handleOf(scene, journey, packet) : null;
  return { ...parcel, mark: { ...parcel.mark, layer, ...handle } };
}

function handleOf({ kit, texts }: StageScene, { flight }: Journey, message: Message): MessageHandle {
  const { mark, terms } = kit.appearanceOf(message);
  const description = texts.describeMessage({
    kind: mark,
    term: 'term' in message ? Number(message.term) : 0,
    entries: terms.length,
    isDoomed: flight.dropReason === 'cut',
    message,
  });
  return { message: flight.key, description };
}

function serverParcel(scene: StageScene, journey: Journey, message: Message, tallies: Tallies): Parcel {
  const hue = hueOf(scene, message);
  const tally = tallies.get(message.to);
  if (tally !== undefined && fliesInto(scene, journey, tally))
    return { ...pipParcel(scene, journey, message, tally), hue };
  return { ...(carriedBy(scene, journey, message, hue) ?? signParcel(scene, journey, message)), hue };
}

/** Raft's answers are a yes or a no. Those of other protocols say more, and keep their envelopes. */
function fliesInto(scene: StageScene, journey: Journey, { question, server }: Tally): boolean {
  if (!scene.kit.hasRoles || !isCountedReply(scene, journey)) return false;
  if (journey.origin?.question.type !== 'vote') return question.type !== 'win';
  // A vote of an earlier election does not count.
  return (
    question.type === 'win' &&
    scene.history.termAt(server, journey.flight.sentAt) === scene.frame.servers[server - 1].term
  );
}

function pipParcel(scene: StageScene, journey: Journey, message: Message, tally: Tally): Omit<Parcel, 'hue'> {
  const { from, to } = message;
  const { layout } = scene;
  const isYes = scene.kit.appearanceOf(message).positive === true;
  const r = Math.max(9.5, tally.shape.pip);
  const link = linkOf(scene, journey);
  const slot = replyStart(scene, journey);
  const wayTo = (b: Point): QuadraticCurve => {
    // In a ring it enters the tally from the side, not through the server below it.
    if (layout.arrangement === 'ring') {
      const middle = layout.seats[to - 1].tally;
      const way = { a: link.a, control: { x: mix(middle.x, link.a.x, 0.85), y: middle.y }, b: middle };
      return {
        ...detour(layout, way, wallsBeside(scene, journey), { width: 2 * r, height: 2 * r }),
        b,
      };
    }
    // It starts beside its entry, which it would hide.
    const a = slot === null ? link.a : { x: slot.x + layout.cell.width / 2 + r, y: slot.y };
    const lane = Math.min(56, (layout.size.width - Math.max(a.x, b.x)) / 3);
    // A tally between two logs is entered from its side.
    const [further, level] = layout.tallyWords === 'right' ? [0, 1] : [1, 0.6];
    return {
      a,
      control: { x: Math.max(a.x, b.x) + (Math.abs(from - to) - further) * lane, y: mix(a.y, b.y, level) },
      b,
    };
  };
  const pip: Mark = {
    ...{ type: 'pip', key: `reply ${journey.flight.key}`, layer: LAYER.pips, x: 0, y: 0, r, isYes },
    name: scene.nameOf(from),
    isCopy: tally.count.of === 'copies',
    opacity: journey.end?.isLost === false ? 0 : tally.opacity,
  };
  const place = pipsBefore(scene, tally, journey, isYes);
  return { way: wayTo(pipAt(tally, place)), trail: wayTo(pipAt(tally, Math.round(place))), mark: pip };
}

function signParcel(scene: StageScene, journey: Journey, message: Message): Omit<Parcel, 'hue'> {
  const { kit, layout } = scene;
  const { mark, terms, candidate } = kit.appearanceOf(message);
  const isAmongLogs = kit.hasRoles && layout.columns > 0;
  const isQuiet = isRoutine(scene, journey);
  // Entries that are not drawn are no news: the message is only a sign of life.
  const symbol = mark === 'append' && kit.hasRoles && (isQuiet || isAmongLogs) ? 'heartbeat' : mark;
  const isHeartbeat = isAmongLogs && (symbol === 'heartbeat' || symbol === 'success');
  const way = wayOfSign(scene, journey, replyStart(scene, journey), isHeartbeat);
  const glyph: Mark = {
    ...{ type: 'glyph', key: `message ${journey.flight.key}`, x: 0, y: 0, symbol, terms, candidate, opacity: 1 },
    layer: LAYER.signals,
    scale:
      messageGlyphScale(layout.r) *
      ((isQuiet || !scene.emphasis.hasWords(journey)) && layout.arrangement === 'ring' ? 0.7 : 1),
    heading: degreesOnCurve(way, 0.5),
    isPlain: !scene.shows('terms'),
  };
  return { way, mark: glyph };
}

/** @param isHeartbeat or its answer: an AppendEntries without entries takes the way of those with entries */
function wayOfSign(scene: StageScene, journey: Journey, start: Point | null, isHeartbeat: boolean): QuadraticCurve {
  const { layout, frame } = scene;
  const { from, to } = journey.flight.packet;
  const link = linkOf(scene, journey);
  if (layout.arrangement === 'ring') return link;
  if (journey.origin?.question.type === 'vote') return { ...link, a: start ?? link.a };
  if (start !== null) {
    // It ends beside the entry that it is about, since it may have to wait there.
    const beside = { x: start.x + layout.cell.width / 2 + 8, y: layout.seats[to - 1].y };
    return wayBetweenSlots(scene, journey, start, beside);
  }
  if (!isHeartbeat) return link;
  const column = Math.max(...[from, to].map((id) => scene.lengthOf(frame.servers[id - 1]))) + 0.5;
  return wayBetweenSlots(scene, journey, scene.slot(from, column), scene.slot(to, column));
}

/** The slot at which a follower found no match, if the message says so. */
const refusedIndex = ({ origin }: Journey): number | null =>
  origin?.answer === 'no' && origin.evidence?.type === 'slot' ? origin.evidence.theirs.index : null;

/** An answer leaves from the slot that it is about. Null: from its server. */
function replyStart(scene: StageScene, journey: Journey): Point | null {
  const { origin, flight } = journey;
  const { layout, frame } = scene;
  if (origin === null || origin.isRoutine || origin.asker !== flight.packet.to || layout.columns === 0) return null;
  const { question, evidence, server } = origin;
  if (evidence?.type === 'lastEntries' && layout.arrangement === 'rows')
    return scene.slotOfIndex(server, evidence.local.index + 1);
  const refused = refusedIndex(journey);
  if (refused !== null) return scene.slotOfIndex(server, refused);
  const stored = question.type === 'append' || question.type === 'overwrite';
  const entry =
    stored && origin.answer === 'yes'
      ? entryAtIndex(frame.servers[server - 1].log, question.type === 'append' ? question.to : question.from)
      : null;
  const column = entry && scene.columnOf(entry);
  return column === null ? null : scene.slot(server, column);
}
