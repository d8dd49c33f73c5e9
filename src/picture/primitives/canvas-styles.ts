/** The class that sets --term-fill, --term-line and --term-ink. Without a term there is no hue; after 8 the hues repeat. */
export function termColorClassName(term: number): string {
  return term >= 1 ? `term-${((term - 1) % 8) + 1}` : 'term-0';
}

/** A Path2D with the SVG path data that it was made from. */
export type CachedPath2D = Path2D & { readonly d: string };

const shapes = new Map<string, CachedPath2D>();

/**
 * Creates each path once and caches it.
 *
 * @param d as in SVG; the number of shapes and sizes is small, so the cache is too
 */
export function cachedPath2D(d: string): CachedPath2D {
  const shape = shapes.get(d) ?? Object.assign(new Path2D(d), { d });
  shapes.set(d, shape);
  return shape;
}
