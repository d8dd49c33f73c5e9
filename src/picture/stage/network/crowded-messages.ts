/** When servers send faster than the network delivers, there are too many messages to label, so they're drawn small. */
import { type AnyProtocolTypes, latencyAcross } from '../../../engine/sim';
import type { Journey } from '../scene/recent-history';
import type { StageScene } from '../scene/stage-scene';
import { lookOfSymbol, pillMark } from './message-parts';
import { type Parcel, wayAlong } from './travel';

/** With more messages than this in flight, the stage counts as crowded even if the network's current latency is low. */
const CROWD = 60;
/** While the run plays, a very crowded link is thinned out to about this many messages. */
const MAX_PER_LINK = 2;
/** More messages than this only cover each other, and take seconds to draw, so even a still picture is thinned out. */
const MAX_DRAWN = 500;
const SCALE = 0.75;

/**
 * About how many messages share this one's link, or 0 if it isn't part of a crowd. That's estimated from the timing,
 * because a count would make messages change their look in flight.
 */
export function crowdingOf(scene: StageScene, { flight }: Journey): number {
  const { look, kit, frame } = scene;
  if (look.explainsMessages || look.hidesAnswers || !kit.hasRoles || scene.selects(flight.key)) return 0;
  const interval = Math.min(frame.timing.heartbeat, frame.timing.electionMax);
  const isCrowded = latencyAcross(frame.network).min > interval || frame.messages.length > CROWD;
  return isCrowded ? (flight.arrivesAt - flight.sentAt) / interval : 0;
}

/**
 * Whether to hide a message to thin out a crowd. Multiples of the golden ratio pick messages evenly, whatever the size
 * of a broadcast.
 */
export function isThinnedOut(scene: StageScene, { flight }: Journey, crowding: number): boolean {
  const rank = (flight.key * 0.618034) % 1;
  if (rank * scene.frame.messages.length > MAX_DRAWN) return !scene.selects(flight.key);
  return scene.progress.until === null && crowding > 2 * MAX_PER_LINK && rank * crowding > MAX_PER_LINK;
}

export function smallParcel(scene: StageScene, { flight }: Journey, message: AnyProtocolTypes['message']): Parcel {
  const { layout, kit } = scene;
  const { mark } = kit.appearanceOf(message);
  const look = mark === 'success' ? { look: 'echo' as const } : lookOfSymbol(mark);
  const term = scene.hueOf('term' in message ? Number(message.term) : 0);
  const sign = Math.min(layout.sizes.sign * SCALE, layout.r / 4) * (mark === 'append' ? 2 : 1);
  const part = pillMark(`message ${flight.key}`, { ...look, term }, [], { ...layout.sizes, sign });
  return { way: wayAlong(layout.wayBetween(message.from, message.to, part), part), parts: [part], isFaint: true };
}
