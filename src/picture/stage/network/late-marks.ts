/** Draws a message that a scenario delays. It waits on its way, beside a word that says what has become of it. */
import { greatest } from 'd3';
import { keyOfTarget, partiesOf } from '../../../engine/trace/step-subject';
import { clamp } from '../../../engine/utils';
import { LAYER, type PillMark } from '../../marks/mark-types';
import { distance, estimateTextWidth, type QuadraticCurve, type Size, toward } from '../../primitives/geometry';
import { arrowsOf } from '../scene/arrows';
import { placeOfMessage, waysOf } from '../scene/exchanges';
import type { Journey } from '../scene/recent-history';
import type { StageScene } from '../scene/stage-scene';
import { type Parcel, staysLate } from './travel';

const linkOf = ({ flight }: Journey) => keyOfTarget(partiesOf(flight.packet));

/** The late messages of one link would cover each other, so one of them stands for all. */
function queueOf(scene: StageScene, journey: Journey) {
  const queue = scene.history.journeys.filter(
    (one) =>
      one.isLate &&
      linkOf(one) === linkOf(journey) &&
      !one.end === !journey.end &&
      (one === journey || (one.end ? staysLate(scene, one) : one.flight.arrivesAt <= scene.time)),
  );
  // That's the first one from the latest term, unless a later one has more entries.
  const rankOf = ({ flight: { packet } }: Journey) =>
    1000 * Reflect.get(packet, 'term') + (Reflect.get(packet, 'entries')?.length ?? 0);
  return { queue, front: greatest(queue, rankOf) ?? journey };
}

/** How much of a message is left once another late one stands for it. */
export function lateOpacity(scene: StageScene, journey: Journey): number {
  if (!journey.isLate || scene.options.isSpoken || scene.selects(journey.flight.key)) return 1;
  const { front } = queueOf(scene, journey);
  return front === journey ? 1 : 1 - scene.effect(Math.max(front.flight.arrivesAt, journey.flight.arrivesAt));
}

/** What has become of some late messages, as far as they have it in common. */
export function lateWord({ texts }: StageScene, journeys: readonly Journey[]): string {
  const fates = journeys.map(({ end }) => (end?.isLost === false ? (end.futility ?? 'arrived') : 'waits'));
  return texts.verdicts.late[new Set(fates).size === 1 ? fates[0] : 'arrived'];
}

/**
 * Between neighbors in the ring, a message would hide most of an arrow, so a late one swings out above their link.
 * Null for any other link.
 */
function detourOf({ layout }: StageScene, { flight: { packet } }: Journey, size: Size): QuadraticCurve | null {
  const { seating, seats, r, arrangement } = layout;
  const apart = Math.abs(seating.indexOf(packet.from) - seating.indexOf(packet.to));
  if (arrangement !== 'ring' || (apart > 1 && apart < seating.length - 1)) return null;
  const [a, b] = [seats[packet.from - 1], seats[packet.to - 1]];
  const length = distance(a, b) * (Math.sign(b.x - a.x) || 1);
  const [right, down] = [(b.y - a.y) / length, (a.x - b.x) / length];
  const reach = Math.abs(right) * size.width + Math.abs(down) * size.height + 12;
  const control = { x: (a.x + b.x) / 2 + right * reach, y: (a.y + b.y) / 2 + down * reach };
  return { a: toward(a, control, r + 3), control, b: toward(b, control, r + 4) };
}

export function lateParcel(scene: StageScene, journey: Journey, { way, parts }: Parcel, size: Size): Parcel {
  const { key, packet, arrivesAt } = journey.flight;
  const { queue } = queueOf(scene, journey);
  const isInGap = way.staysOnArrival;
  // Between two rows, the message hides most of the line that shows where it's going.
  const ends = isInGap ? `${scene.nameOf(packet.from)} → ${scene.nameOf(packet.to)}` : '';
  const text = scene.texts.verdicts.late.tag(ends, lateWord(scene, queue), queue.length);
  const font = scene.layout.sizes.note;
  const [width, height] = [estimateTextWidth(text, font) * 1.08 + 6, font + 3];
  const detour = detourOf(scene, journey, size);
  const outward = detour ? clamp((2 * detour.control.x - detour.a.x - detour.b.x) / 20, -1, 1) : 0;
  const tag: PillMark = {
    type: 'pill',
    look: 'label',
    key: `late ${key}`,
    layer: LAYER.messages,
    opacity: scene.effect(arrivesAt),
    x: isInGap ? parts[0].x + (size.width + width) / 2 + 2 : outward * clamp((width - size.width) / 2, 0, font),
    y: isInGap ? 0 : (detour ? -1 : 1) * ((size.height + height) / 2 + 1),
    width,
    height,
    font,
    lines: [text],
    says: '',
  };
  // In the ring, the ways of a fan are far apart near the servers that were asked.
  const share = !detour && placeOfMessage(scene.kit, journey.flight).isReply ? 0.33 : 0.5;
  const end = isInGap ? way.restAt(0) : Math.min(way.end, share);
  const hasArrow = arrowsOf(scene).some((one) => waysOf(one).map(keyOfTarget).includes(linkOf(journey)));
  return {
    way: { ...way, end, curve: detour ?? way.curve },
    parts: [...parts.with(0, { ...parts[0], ways: [{ ...partiesOf(packet), isLate: true }] }), tag],
    isFaint: hasArrow && journey.end !== undefined && !isInGap,
  };
}
