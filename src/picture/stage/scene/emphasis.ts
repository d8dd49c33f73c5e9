/** Decides which messages to highlight for the current caption, and which to dim or hide. */
import { greatest } from 'd3';
import type { ServerId } from '../../../engine/cluster-model';
import { type AnyProtocolTypes, isServerToServerPacket, type Microseconds } from '../../../engine/sim';
import { entryAtIndex } from '../../logs/log-lookup';
import type { Journey } from './recent-history';
import { remember } from './remember';
import type { StageInstant } from './stage-instant';

/** The opacity of messages that change nothing, or that the caption isn't about. */
export const ROUTINE = 0.45;

/** With more messages in flight than this, their labels would overlap. */
const MAX_WORDED = 6;

/** A `StageInstant` that can look ahead to the end of its step. */
type AnimatedInstant = StageInstant & { atEnd(): StageInstant };

/** Each opacity here goes from 0 to 1, where 0 leaves the mark out. */
export interface Emphasis {
  message(journey: Journey): number;
  /** A message's opacity as the step's animation comes to an end. */
  atRest(journey: Journey): number;
  /** Whether a message may have a label. Labels can be dropped when many messages are in flight. */
  hasWords(journey: Journey): boolean;
  /** How many identical messages this one's label represents. 0 if another one has the label. */
  speaksFor(journey: Journey): number;
  /**
   * The opacity of the servers' own tallies and explanations, which fade out as the marks that the step asks for (its
   * `claim`) fade in.
   */
  readonly counts: number;
}

export function emphasisOf(scene: AnimatedInstant): Emphasis {
  const { view, look, subject, frame, progress } = scene;
  const { servers: named = [], cells = [], claim, since } = subject;
  const namesAll = claim !== undefined || named.length + cells.length === 0;
  const hasCells = (id: ServerId) => cells.some(({ servers }) => servers.includes(id));
  const isNamed = (id: ServerId) => namesAll || named.includes(id) || hasCells(id);
  const isAboutWrite = cells.length > 0 || subject.client === true || claim !== undefined;

  const message = (journey: Journey) => {
    const { flight, end } = journey;
    const { packet } = flight;
    if (subject.untold?.includes(flight.key)) return 0;
    if (journey.isLate || scene.selects(flight.key) || !isServerToServerPacket<AnyProtocolTypes>(packet)) return 1;
    if (isRoutine(scene, journey)) {
      // During a step, readers would mistake a heartbeat for a copy of the entry, and its response for an
      // acknowledgment.
      const isAnswer = scene.kit.appearanceOf(packet).positive !== null;
      const misleads = subject.heartbeats
        ? isAnswer && subject.commitIndex
        : isAnswer
          ? look.explainsMessages
          : isAboutWrite;
      if (misleads && scene.kit.hasRoles && scene.shows('logs')) return 0;
      if (!subject.heartbeats) return ROUTINE;
    }
    const ends = [packet.from, packet.to].filter((id) => named.includes(id)).length;
    if (ends >= Math.min(2, named.length)) return 1;
    return named.length < 2 && !isFutile(scene, journey) && end?.isLost !== true ? 1 : ROUTINE;
  };
  const isShownAtRest = (journey: Journey) => {
    const { flight, end, waits } = journey;
    if (since === undefined || look.hidesAnswers || waits === 'link' || scene.selects(flight.key)) return true;
    if (journey.isLate && !end?.isLost) return true;
    if (subject.messages === false || (isRoutine(scene, journey) && !subject.heartbeats)) return false;
    // Two majorities fill the ring's hub, so a resting message would cover their titles.
    if (claim?.type === 'overlap' && view.arrangement === 'ring' && !subject.messages) return false;
    if (subject.messages || isUncountedVote(scene, journey)) return true;
    if (isOvertaken(scene, journey)) return false;
    const { from, to } = flight.packet;
    const isAside = isServerToServerPacket<AnyProtocolTypes>(flight.packet) && !isNamed(from) && !isNamed(to);
    if (isAside || (named.length > 1 && message(journey) < 1 && isFutile(scene, journey) && !isNamed(to))) return false;
    return end === undefined ? flight.sentAt >= since || flight.arrivesAt === since : end.at >= since;
  };
  // Count the messages in flight at send time, so that a message's appearance doesn't change as it travels.
  const underWayAt = (at: Microseconds) =>
    scene.history.journeys.filter(
      (one) => one.flight.sentAt <= at && at < (one.end?.at ?? Infinity) && !isRoutine(scene, one),
    ).length;
  // Among identical messages, the label goes to the one that the step is about. Ties go to one that stays visible, then
  // to one that arrives, has room, or travels longest.
  const rankOf = (journey: Journey) => {
    const { key, packet, due, dropReason } = journey.flight;
    const apart = Math.abs(packet.from - packet.to);
    return [
      scene.selects(key),
      message(journey),
      look.comesToRest && due > (progress.until ?? 0),
      named.includes(packet.to),
      dropReason === null && !isFutile(scene, journey),
      view.arrangement === 'ring' && Math.min(apart, frame.servers.length - apart),
      due,
      -key,
    ].map(Number);
  };
  const speaksFor = (journey: Journey) => {
    // In a step with up to three servers, messages don't overlap in the ring, so each keeps its own label.
    if (view.arrangement === 'ring' && frame.servers.length <= 3 && look.explainsMessages) return 1;
    if (journey.isLate) return 1;
    const { sentAt, packet } = journey.flight;
    const alike = scene.history.journeys.filter(
      ({ flight, isLate }) =>
        !isLate &&
        flight.sentAt === sentAt &&
        flight.packet.from === packet.from &&
        flight.packet.type === packet.type &&
        entriesOf(scene, flight) === entriesOf(scene, journey.flight),
    );
    if (follows(scene, journey)) return 0;
    if (alike.length === 1) return Number(!echoes(scene, journey, isShownAtRest));
    const ranked = alike.map((one) => ({ one, rank: rankOf(one) }));
    const best = greatest(ranked, (a, b) => a.rank.map((value, i) => value - b.rank[i]).find(Boolean) ?? 0);
    return best?.one === journey ? alike.length : 0;
  };
  const rest = progress.since === progress.until ? 1 : progress.settle;
  // A message that was lost before this step, out of the reader's sight, would look like a new one.
  const wasLostUnseen = ({ flight, end }: Journey) =>
    end?.isLost === true && end.at <= progress.since && progress.wasDrawn?.(flight.key) === false;

  return {
    message,
    speaksFor,
    atRest: (journey) => {
      if (coversDeletion(scene, journey)) return 0;
      const hidden = wasLostUnseen(journey) ? 1 : rest;
      return hidden === 0 || isShownAtRest(journey) ? 1 : 1 - hidden;
    },
    hasWords: ({ flight }) =>
      (look.explainsMessages && (scene.kit.hasRoles || flight.sentAt >= (since ?? 0))) ||
      underWayAt(flight.sentAt) <= MAX_WORDED,
    counts: claim === undefined ? 1 : 1 - progress.claimed,
  };
}

/** Whether a message carries entries to a crashed server, where they would cover the deletion that a step shows. */
function coversDeletion(scene: AnimatedInstant, journey: Journey): boolean {
  const { packet } = journey.flight;
  if (!scene.look.comesToRest || !isServerToServerPacket<AnyProtocolTypes>(packet)) return false;
  return (
    scene.frame.servers[packet.to - 1]?.status === 'crashed' &&
    scene.kit.summarizeRequest?.(packet)?.type === 'append' &&
    !isRoutine(scene, journey) &&
    scene.atEnd().hasDeletion()
  );
}

/**
 * Whether an earlier message with the same label is in flight to the same receiver at the same time. If this one
 * outlasts the step, the earlier one must still be visible when the step ends. In Raft, this applies only to rejections
 * in the sandbox.
 */
function echoes(
  scene: StageInstant,
  { flight, origin }: Journey,
  isShownAtRest: (journey: Journey) => boolean,
): boolean {
  const wordsOf = ({ packet }: Journey['flight']) =>
    JSON.stringify(
      isServerToServerPacket<AnyProtocolTypes>(packet)
        ? (scene.kit.labelOf(packet) ?? scene.kit.appearanceOf(packet).mark)
        : null,
    );
  // In the sandbox, the rejections sent to an old leader are all alike, so one label is enough.
  const isRefusal = !scene.look.explainsMessages && origin?.answer === 'no' && origin.asker === flight.packet.to;
  if ((scene.kit.hasRoles && !isRefusal) || scene.selects(flight.key)) return false;
  const until = scene.progress.until ?? Infinity;
  return scene.history.journeys.some((one) => {
    const { key, packet, due } = one.flight;
    const isInSight = flight.due > until ? due > until && isShownAtRest(one) : due > flight.sentAt;
    return key < flight.key && packet.to === flight.packet.to && isInSight && wordsOf(one.flight) === wordsOf(flight);
  });
}

/** In the sandbox, whether a message closely follows another of the same type and sender, as with rapid writes. */
function follows({ look, history }: StageInstant, { flight: { packet, sentAt, arrivesAt } }: Journey): boolean {
  const isAhead = ({ flight: other }: Journey) =>
    other.packet.from === packet.from &&
    other.packet.type === packet.type &&
    other.sentAt < sentAt &&
    sentAt - other.sentAt < (arrivesAt - sentAt) / 3;
  return !look.explainsMessages && history.journeys.some(isAhead);
}

/**
 * Whether a message is a granted vote that's still in flight. Such a message explains why the tally shows fewer votes
 * than were cast.
 */
const isUncountedVote = (scene: StageInstant, { flight: { packet }, origin, end }: Journey): boolean =>
  end === undefined &&
  origin?.question.type === 'vote' &&
  scene.shows('tallies') &&
  scene.frame.servers[packet.to - 1]?.votes?.[packet.from - 1] === 'granting';

export const isFutile = ({ frame }: StageInstant, { flight }: Journey): boolean =>
  flight.dropReason === 'cut' ||
  (flight.packet.type !== 'ClientResponse' && frame.servers[flight.packet.to - 1]?.status === 'crashed');

/** Whether a message adds nothing new, such as a heartbeat, a duplicate request, or an unremarkable acknowledgment. */
export function isRoutine(scene: StageInstant, journey: Journey): boolean {
  const { kit, frame } = scene;
  const { flight, origin } = journey;
  const { packet } = flight;
  if (journey.confirmsRead || journey.isLate || !isServerToServerPacket<AnyProtocolTypes>(packet)) return false;
  const { mark } = kit.appearanceOf(packet);
  if (mark === 'success') {
    const confirmsNothing = origin?.question.type === 'commit' || !scene.shows('logs');
    return origin === null || origin.isRoutine === true || (kit.hasRoles && confirmsNothing);
  }
  if (mark !== 'heartbeat') return repeatsEarlier(scene, journey);
  // A request that will be rejected matters, because it starts a log repair.
  const request = kit.summarizeRequest?.(packet);
  const receiver = frame.servers[packet.to - 1];
  if (request === undefined || receiver === undefined || isFutile(scene, journey)) return true;
  return request.index <= receiver.base || entryAtIndex(receiver.log, request.index)?.term === request.term;
}

const requestOf = ({ kit }: StageInstant, { packet }: Journey['flight']) =>
  isServerToServerPacket<AnyProtocolTypes>(packet) ? kit.summarizeRequest?.(packet) : undefined;

/** A string key for the entries that a message carries, or null if it has none. */
function entriesOf(scene: StageInstant, flight: Journey['flight']): string | null {
  const request = requestOf(scene, flight);
  const last = request?.type === 'append' ? request.entries.at(-1) : undefined;
  return last === undefined ? null : `${request?.index} ${last.index} ${last.term}`;
}

/** A string key for comparing requests by content. Null unless the message requests a vote or carries entries. */
function contentOf(scene: StageInstant, flight: Journey['flight']): string | null {
  const { packet } = flight;
  if (requestOf(scene, flight)?.type !== 'vote') return entriesOf(scene, flight);
  return `vote ${Reflect.get(packet, 'term')} ${packet.type} ${packet.to}`;
}

/** Whether the same request was sent again, and will arrive first. */
function isOvertaken(scene: StageInstant, { flight }: Journey): boolean {
  const content = contentOf(scene, flight);
  const overtakes = ({ flight: other }: Journey) =>
    other.key > flight.key &&
    other.arrivesAt < flight.arrivesAt &&
    other.dropReason === null &&
    other.packet.to === flight.packet.to &&
    contentOf(scene, other) === content;
  return content !== null && scene.history.journeys.some(overtakes);
}

/**
 * Whether the same request is already in flight, or was lost just like this one. Drawing them all would pile them up.
 */
export function repeatsEarlier(scene: StageInstant, journey: Journey): boolean {
  const { flight } = journey;
  const { packet, arrivesAt, dropReason } = flight;
  const content = contentOf(scene, flight);
  const isInVain = isFutile(scene, journey) || dropReason !== null;
  const isEarlier = ({ flight: other, end, isLate }: Journey) =>
    !isLate &&
    other.key < flight.key &&
    other.packet.from === packet.from &&
    (other.packet.to === packet.to || (dropReason === 'cut' && other.dropReason === 'cut')) &&
    (isInVain || (other.arrivesAt <= arrivesAt && other.dropReason === null && end?.isLost !== true)) &&
    contentOf(scene, other) === content;
  if (content === null || journey.isLate || scene.selects(flight.key)) return false;
  // Every message asks this about every other, in every frame.
  const repeats = remember(scene.history, 'repeats', () => new Map<Journey, boolean>());
  if (!repeats.has(journey)) repeats.set(journey, scene.history.journeys.some(isEarlier));
  return repeats.get(journey) === true;
}
