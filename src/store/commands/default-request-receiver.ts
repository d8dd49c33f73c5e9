import type { ServerId } from '../../engine/cluster-model';
import type { Frame } from '../../engine/trace/frame-types';
import { leaderWhoseIndexesAreShown } from '../../picture/primitives/geometry';

/**
 * Whom a client asks if the reader names nobody. Null: it finds out by itself, and begins with whoever answered last. If
 * none has, or that server is down, the reader means the leader in the picture.
 */
export function defaultRequestReceiver({ clients, servers }: Frame, client: number): ServerId | null {
  const last = clients[client - 1]?.leader ?? null;
  if (last !== null && servers[last - 1].status !== 'crashed') return null;
  return leaderWhoseIndexesAreShown(servers, null)?.id ?? null;
}
