/** Where clients stand. In a story with a wall, each stands on the side of the server that it asks. */
import { mean, range } from 'd3';
import type { ServerId } from '../../engine/cluster-model';
import type { AnyRun } from '../../engine/sim';
import type { Point } from '../primitives/geometry';

export interface ClientSide {
  readonly asked: ServerId;
  readonly servers: readonly ServerId[];
}

/** Each client goes by its first request while there is a wall, or else by its last. Null: they have no sides. */
export function sidesOfClients({ actions }: AnyRun, clients: readonly number[], count: number): ClientSide[] | null {
  const walls = actions.flatMap(({ at, action }) => (action.type === 'partition' ? { at, ...action } : []));
  if (walls.length === 0 || clients.length === 0 || clients.length > 2) return null;
  const sides = clients.flatMap((id) => {
    const requests = actions.flatMap(({ at, action }) =>
      action.type === 'clientRequest' && action.client === id && action.to !== null ? { at, to: action.to } : [],
    );
    const request = requests.find(({ at }) => at >= walls[0].at) ?? requests.at(-1);
    if (request === undefined || request.to > count) return [];
    const { groups } = walls.findLast(({ at }) => at <= request.at) ?? walls[0];
    const groupOf = (server: ServerId) => groups.findIndex((group) => group.includes(server));
    return { asked: request.to, servers: range(1, count + 1).filter((one) => groupOf(one) === groupOf(request.to)) };
  });
  return sides.length === clients.length ? sides : null;
}

export interface Corner {
  readonly isLeft: boolean;
  readonly isTop: boolean;
}

/** @param directions of the servers, from the centre of their ring */
export function cornersOf(sides: readonly ClientSide[], directions: readonly Point[]): Corner[] {
  const corners: Corner[] = [];
  for (const { asked, servers } of sides) {
    const towards = (axis: 'x' | 'y') => mean(servers, (id) => directions[id - 1][axis]) ?? 0;
    const isTop = towards('y') < 0.01;
    const isLeft = towards('x') + directions[asked - 1].x / 20 < 0.01;
    const isTaken = corners.some((other) => other.isLeft === isLeft && other.isTop === isTop);
    corners.push({ isLeft: isLeft !== isTaken, isTop });
  }
  return corners;
}
