/**
 * Holds single messages for the suffix `held for`. A run can only hold a whole link, so this holds the link of a late
 * message and delivers the link's other messages as they arrive.
 */
import {
  type Action,
  isServerToServerPacket,
  type Packet,
  type RecordedAction,
  type SimulatedCluster,
} from '../../sim';
import { directedLinkIndex } from '../../sim/cluster-state';

const linkOf = ({ from, to }: Pick<Packet, 'from' | 'to'>) => directedLinkIndex(from, to);

export class LateMessages {
  /** A duplicate shares its original's packet, so it's late too. */
  private packets = new Set<Packet>();
  /** The links that are held only for their late messages. */
  private links = new Set<number>();
  /** Every link that has been released, in order. */
  private released: number[] = [];
  /** The holds that `nextAction` asked for, to tell them from those of a `hold` line. */
  private readonly ownHolds = new WeakSet<Action>();

  copy(): LateMessages {
    const { packets, links, released } = this;
    return Object.assign(new LateMessages(), {
      packets: new Set(packets),
      links: new Set(links),
      released: [...released],
    });
  }

  add(packet: Packet): void {
    this.packets.add(packet);
  }

  has(packet: Packet): boolean {
    return this.packets.has(packet);
  }

  /** Whether a link is held, but lets through every message that isn't late. */
  letsOthersPass(link: Pick<Packet, 'from' | 'to'>): boolean {
    return this.links.has(linkOf(link));
  }

  /** Returns a test for whether a message's link has been released since this call. */
  releasesFromNow(): (packet: Packet) => boolean {
    const { length } = this.released;
    return (packet) => this.released.includes(linkOf(packet), length);
  }

  /** The next `hold` or `deliver` that the messages in transit call for. Its time may have passed. */
  nextAction({ flights, held, network }: SimulatedCluster): RecordedAction | undefined {
    if (this.packets.size === 0) return undefined;
    const needed = [...flights, ...held].flatMap(({ key, packet, due, dropReason, forced }): RecordedAction[] => {
      if (!isServerToServerPacket(packet) || dropReason !== null || forced) return [];
      if (!this.has(packet))
        return this.letsOthersPass(packet) ? [{ at: due - 1, action: { type: 'deliver', message: key } }] : [];
      if (network.holds[linkOf(packet)]) return [];
      const action = { type: 'hold', from: packet.from, to: packet.to } as const;
      this.ownHolds.add(action);
      return [{ at: 0, action }];
    });
    const [first] = needed.sort((a, b) => a.at - b.at);
    return first && { ...first, by: 'setUp' };
  }

  /** Call this for every action of the run. */
  follow(action: Action): void {
    if (action.type === 'hold') {
      if (this.ownHolds.has(action)) this.links.add(linkOf(action));
      else this.links.delete(linkOf(action));
    } else if (action.type === 'release') this.release(linkOf(action));
    else if (action.type === 'heal') for (const packet of this.packets) this.release(linkOf(packet));
  }

  private release(link: number): void {
    this.released.push(link);
    this.links.delete(link);
    for (const packet of this.packets) if (linkOf(packet) === link) this.packets.delete(packet);
  }
}
