/**
 * Tells the single messages that a scenario delays with `held for` from a link that's held as a whole. A run can only
 * hold links, so the compiler holds one as set-up and delivers its other messages by hand.
 */
import {
  type AnyProtocolTypes,
  type AnyRun,
  type AnyTransition,
  directedLinkIndex,
  type Flight,
  isServerToServerPacket,
  type Microseconds,
} from '../sim';
import { actionsOfType } from './actions-of-type';

type AnyFlight = Flight<AnyProtocolTypes>;

const linkOf = ({ from, to }: { from: number; to: number }) => directedLinkIndex(from, to);

/** Whether the latest change to a link's hold is one that the compiler made for a late message. */
function isHeldAsSetUp(run: AnyRun, link: number, time: Microseconds): boolean {
  const hold = actionsOfType(run, 'hold').findLast(({ at, action }) => at <= time && linkOf(action) === link);
  return (
    hold?.by === 'setUp' &&
    ![...actionsOfType(run, 'release'), ...actionsOfType(run, 'heal')].some(
      ({ at, action }) => hold.at < at && at <= time && (action.type === 'heal' || linkOf(action) === link),
    )
  );
}

/** Whether a message is one that the scenario delays. The answer is the same before, while, and after it waits. */
export const isLate = (run: AnyRun, { key, packet, sentAt, arrivesAt, due }: AnyFlight): boolean =>
  isServerToServerPacket<AnyProtocolTypes>(packet) &&
  isHeldAsSetUp(run, linkOf(packet), arrivesAt) &&
  due >= arrivesAt &&
  // The script ends when the timers start for good. From then on, nothing lets the other messages through.
  sentAt <= (run.config.timerStops?.at(-1)?.to ?? 0) &&
  ![...actionsOfType(run, 'deliver'), ...actionsOfType(run, 'drop')].some(
    ({ at, action }) => action.message === key && at <= arrivesAt,
  );

/**
 * A network's `holds`, without the links on which only late messages wait.
 *
 * @param waiting the messages on held links
 */
export function wholeLinkHolds(
  run: AnyRun,
  time: Microseconds,
  holds: readonly boolean[],
  waiting: readonly AnyFlight[],
): readonly boolean[] {
  const stopsOthers = (link: number) => waiting.some((one) => linkOf(one.packet) === link && !isLate(run, one));
  return holds.includes(true)
    ? holds.map((isHeld, link) => isHeld && (!isHeldAsSetUp(run, link, time) || stopsOthers(link)))
    : holds;
}

/** Why a message changed nothing. `known` means that its receiver already had its entries. */
export type Futility = 'ignored' | 'rejected' | 'known';

/** Why the message that a transition delivers changes nothing, or null if it does or there's no telling. */
export function futilityOf({ flight, rules, before, after }: AnyTransition): Futility | null {
  const fields = ['role', 'currentTerm', 'votedFor', 'log', 'commitIndex'] as const;
  if (fields.some((field) => before?.[field] !== after?.[field])) return null;
  if (rules.some((rule) => rule.startsWith('ignore'))) return 'ignored';
  if (rules.some((rule) => /^refuse|^failConsistency/.test(rule))) return 'rejected';
  return flight && Reflect.get(flight.packet, 'entries')?.length > 0 ? 'known' : null;
}
