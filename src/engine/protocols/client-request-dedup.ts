/** The base class of the non-Raft protocols, and helpers for deduplicating client requests. */
import type { ServerId } from '../cluster-model';
import type { ClientCommandOf, ServerHost, WorldContext } from '../sim';
import type { NonRaftTypes, WriteRequest } from './protocol-definition';

const KEYS = ['x', 'y', 'z'];

type Request = Omit<ClientCommandOf<NonRaftTypes>, 'type' | 'operation'>;

export const isSameRequest = (a: Omit<Request, 'oldest'>, b: Omit<Request, 'oldest'>): boolean =>
  a.client === b.client && a.serial === b.serial;

/**
 * Whether one of the `later` requests shows that the client has already received an answer to this one or given up. If
 * so, executing the request could overwrite a later write.
 */
export const isRequestObsolete = ({ client, serial }: Request, later: readonly Request[]): boolean =>
  later.some((other) => other.client === client && other.oldest > serial);

export abstract class NonRaftProtocolBase<P extends NonRaftTypes> {
  readonly writeRule = 'persistFirst';
  protected readonly world: WorldContext<P>;

  constructor(world: WorldContext<P>) {
    this.world = world;
  }

  sendsEarly(): boolean {
    return this.isOff('persistFirst');
  }

  takesRequests(_: ServerHost<P>): boolean {
    return true;
  }

  act(_: P['action'], __: ServerHost<P> | null): void {
    // Most protocols have no actions of their own.
  }

  operation(number: number): WriteRequest {
    return { type: 'put', key: KEYS[number % 3], value: String((number >>> 8) % 10) };
  }

  protected others({ id }: ServerHost<P>): readonly ServerId[] {
    return this.world.cluster.hosts.filter((host) => host.id !== id).map((host) => host.id);
  }

  protected isMajority(count: number): boolean {
    return count > this.world.cluster.hosts.length / 2;
  }

  protected isOff(rule: string): boolean {
    return this.world.cluster.options.off.includes(rule);
  }
}
