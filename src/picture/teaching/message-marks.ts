/** How each message looks: as what it carries, as a pip that flies into a tally, or as the sign of its kind. */
import {
  type AnyProtocolTypes,
  type ClientRequest,
  type ClientResponse,
  isServerToServerPacket,
} from '../../engine/sim';
import { entryAtIndex } from '../logs/log-table-layout';
import { degreesOnCurve, type Point, type QuadraticCurve } from '../shared/geometry';
import { MESSAGE_COLOR_BY_SYMBOL, messageGlyphScale } from '../shared/message-glyphs';
import { carriedBy } from './carried-marks';
import { answerParcel, requestParcel } from './client-message-marks';
import { LAYER, type Mark, type MessageHandle, mix } from './marks';
import { linkBetween } from './network-marks';
import type { Journey } from './recent-history';
import { RECEDED, type StageScene } from './stage-scene';
import { isCountedReply, pipAt, pipsBefore, type Tallies, type Tally } from './tallies';
import { carriesEntries, type Parcel, ROUTINE, STAYS, travel, wasRefused, wayBetweenSlots } from './travel';

type Message = AnyProtocolTypes['message'];

/** @param talliesOf asked only for messages that are counted, so that the others do not depend on them */
export function messageMarks(scene: StageScene, talliesOf: () => Tallies): Mark[] {
  const travellers = scene.clock.remember('travellers', () =>
    scene.history.journeys.flatMap((journey) => {
      const { flight, end } = journey;
      const lingers = end?.isLost || wasRefused(journey);
      if (end !== undefined && scene.clock.effect(end.at + (lingers ? STAYS : 0)) === 1) return [];
      return scene.clock.remember(`traveller ${flight.key} ${end?.at}`, () => {
        const parcel = parcelOf(scene, journey, talliesOf);
        return parcel === null ? [] : [travel(scene, journey, parcel)];
      });
    }),
  );
  return travellers.flatMap((marksAt) => marksAt(scene.clock.read('time')));
}

function parcelOf(scene: StageScene, journey: Journey, talliesOf: () => Tallies): Parcel | null {
  const { packet } = journey.flight;
  if (packet.type === 'ClientRequest') return requestParcel(scene, journey, packet as ClientRequest<AnyProtocolTypes>);
  if (packet.type === 'ClientResponse') return answerParcel(scene, journey, packet as ClientResponse);
  if (!scene.shows('messages') || Math.max(packet.from, packet.to) > scene.frame.servers.length) return null;
  const parcel = serverParcel(scene, journey, packet, talliesOf);
  if (parcel === null || journey.end !== undefined) return parcel;
  return { ...parcel, mark: { ...parcel.mark, ...handleOf(scene, journey, packet) } };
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

function serverParcel(scene: StageScene, journey: Journey, message: Message, talliesOf: () => Tallies): Parcel | null {
  const { flight, origin, end } = journey;
  const { from, to } = message;
  const { kit, frame, subject, layout } = scene;
  const hue = `hue-${MESSAGE_COLOR_BY_SYMBOL[kit.appearanceOf(message).mark]}`;
  const isSelected = scene.selects(flight.key);
  const named = subject.servers ?? [];
  const isLit = isSelected || [from, to].filter((id) => named.includes(id)).length >= Math.min(2, named.length);
  const isFutile = flight.dropReason === 'cut' || end?.isLost === true || frame.servers[to - 1].status === 'crashed';
  const light = isLit ? 1 : isFutile ? ROUTINE : RECEDED;

  const isRepeat = !isSelected && repeatsEarlier(scene, journey, isFutile);
  const carried = layout.columns > 0 ? carriedBy(scene, journey, message, hue, isRepeat) : null;
  if (carried !== null) {
    // Beside a sentence about two servers, what passes between others is pale.
    const opacity = carried.mark.opacity * (isLit || (named.length < 2 && !isFutile) ? 1 : ROUTINE);
    // Only the entries that a sentence is about pass over a verdict.
    const lit = carriesEntries(carried.mark) ? LAYER.entries : LAYER.signals;
    const layer = isLit ? lit : LAYER.bodies;
    return { ...carried, mark: { ...carried.mark, opacity, layer }, hue, light: Math.min(light, opacity) };
  }
  const tally = isCountedReply(scene, journey) ? talliesOf().get(to) : undefined;
  const countsVotes = tally?.question.type === 'win' || (!kit.hasRoles && tally?.count.of === 'votes');
  if (tally !== undefined && (origin?.question.type === 'vote') === countsVotes)
    return { ...pipParcel(scene, journey, message, tally), hue, light: light * tally.opacity };
  const sign = signParcel(scene, journey, message, isRepeat, light);
  return sign && { ...sign, hue };
}

function pipParcel(scene: StageScene, journey: Journey, message: Message, tally: Tally): Omit<Parcel, 'hue' | 'light'> {
  const { from, to } = message;
  const { layout } = scene;
  const isYes = scene.kit.appearanceOf(message).positive === true;
  const r = Math.max(9.5, tally.shape.pip);
  const link = linkBetween(layout, from, to);
  const slot = replyStart(scene, journey);
  const wayTo = (b: Point): QuadraticCurve => {
    if (layout.arrangement === 'ring') return { ...link, a: slot ?? link.a, b };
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

function signParcel(
  scene: StageScene,
  journey: Journey,
  message: Message,
  isRepeat: boolean,
  light: number,
): Omit<Parcel, 'hue'> | null {
  const { kit, layout, subject, view } = scene;
  const { flight, origin } = journey;
  const { mark, terms, candidate } = kit.appearanceOf(message);
  const start = replyStart(scene, journey);
  // Entries that are not drawn are no news: the message is only a sign of life.
  const symbol = mark === 'append' && kit.hasRoles && (isRepeat || layout.columns > 0) ? 'heartbeat' : mark;
  const isRoutine =
    symbol === 'heartbeat' || (symbol === 'success' && (kit.hasRoles ? start === null : origin?.isRoutine !== false));
  const isQuiet = isRoutine && !scene.selects(flight.key) && subject.heartbeats !== true;
  const isAmongLogs = kit.hasRoles && layout.columns > 0;
  const isAboutWrite = subject.cells !== undefined || subject.client === true || subject.claim !== undefined;
  // Beside a sentence, a heartbeat would be taken for a copy of the entry, and its answer for a confirmation.
  const misleads =
    symbol === 'success'
      ? subject.commitIndex === true || (isQuiet && view.subject !== undefined)
      : isQuiet && isAboutWrite;
  if (isRoutine && isAmongLogs && misleads) return null;
  const opacity = isQuiet ? ROUTINE * (scene.shows('logs') ? 1 : 1.5) : light;
  const way = wayOfSign(scene, journey, start, isRoutine && isAmongLogs);
  const glyph: Mark = {
    ...{ type: 'glyph', key: `message ${flight.key}`, x: 0, y: 0, symbol, terms, candidate, opacity },
    layer: isQuiet ? LAYER.lines : LAYER.pips,
    scale: messageGlyphScale(layout.r) * (isQuiet && !isAmongLogs ? 0.7 : 1),
    heading: Math.round(degreesOnCurve(way, 0.5)),
    isPlain: !scene.shows('terms'),
  };
  return { way, mark: glyph, light: isQuiet ? ROUTINE : light };
}

/** @param isHeartbeat or its answer: an AppendEntries without entries takes the way of those with entries */
function wayOfSign(scene: StageScene, journey: Journey, start: Point | null, isHeartbeat: boolean): QuadraticCurve {
  const { layout, frame } = scene;
  const { from, to } = journey.flight.packet;
  const link = linkBetween(layout, from, to);
  if (layout.arrangement === 'ring' || journey.origin?.question.type === 'vote') return { ...link, a: start ?? link.a };
  if (start !== null) {
    // It ends beside the entry that it is about, since it may have to wait there.
    const beside = { x: start.x + layout.cell.width / 2 + 8, y: layout.seats[to - 1].y };
    return wayBetweenSlots(scene, from, to, start, beside);
  }
  if (!isHeartbeat) return link;
  const column = Math.max(...[from, to].map((id) => scene.lengthOf(frame.servers[id - 1]))) + 0.5;
  return wayBetweenSlots(scene, from, to, scene.slot(from, column), scene.slot(to, column));
}

/** What a request asks for, as a text; null for heartbeats and answers. */
function contentOf({ kit }: StageScene, { packet }: Journey['flight']): string | null {
  const request = isServerToServerPacket<AnyProtocolTypes>(packet) ? kit.summarizeRequest?.(packet) : undefined;
  if (request?.type === 'vote') return `vote ${Reflect.get(packet, 'term')}`;
  const last = request?.entries.at(-1);
  return last === undefined ? null : `${request?.index} ${last.index} ${last.term}`;
}

/** Whether the same request is on its way already, or was sent in vain just as this one. Those would pile up. */
function repeatsEarlier(scene: StageScene, { flight }: Journey, isFutile: boolean): boolean {
  const { packet, arrivesAt, dropReason } = flight;
  const content = contentOf(scene, flight);
  const isEarlier = ({ flight: other, end }: Journey) =>
    other.key < flight.key &&
    other.packet.from === packet.from &&
    (other.packet.to === packet.to || (dropReason === 'cut' && other.dropReason === 'cut')) &&
    (isFutile || (other.arrivesAt <= arrivesAt && other.dropReason === null && end?.isLost !== true)) &&
    contentOf(scene, other) === content;
  return content !== null && scene.history.journeys.some(isEarlier);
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
  const isRows = layout.arrangement === 'rows' && scene.view.words === undefined;
  if (evidence?.type === 'lastEntries' && isRows) return scene.slot(server, evidence.local.index + 1);
  const refused = refusedIndex(journey);
  if (refused !== null) return scene.view.words === undefined ? scene.slot(server, refused) : null;
  const stored = question.type === 'append' || question.type === 'overwrite';
  const entry =
    stored && origin.answer === 'yes'
      ? entryAtIndex(frame.servers[server - 1].log, question.type === 'append' ? question.to : question.from)
      : null;
  const column = entry && scene.columnOf(entry);
  return column === null ? null : scene.slot(server, column);
}
