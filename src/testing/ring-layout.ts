import { type Size, TAU } from '../picture/primitives/geometry';
import type { ServerPlaces } from '../picture/stage/server-places';

/** Servers on a ring that fills a box, for the tests of what is drawn between them. */
export function ringLayout(servers: number, size: Size): ServerPlaces {
  const r = Math.min(size.width, size.height) / 16;
  const center = { x: size.width / 2, y: size.height / 2 };
  const reach = Math.min(center.x, center.y) - 2 * r;
  const places = Array.from({ length: servers }, (_, i) => {
    const angle = (i / servers - 0.25) * TAU;
    return { x: center.x + reach * Math.cos(angle), y: center.y + reach * Math.sin(angle) };
  });
  return { size, r, center, places };
}
