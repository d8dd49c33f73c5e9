/** The class that sets a term's colors, such as `--term-fill`. Term 0 has no hue, and the hues repeat after term 8. */
export function termColorClassName(term: number): string {
  return term >= 1 ? `term-${((term - 1) % 8) + 1}` : 'term-0';
}

/** A Path2D with the SVG path data that it was made from. */
export type CachedPath2D = Path2D & { readonly d: string };

const shapes = new Map<string, CachedPath2D>();

/**
 * Creates each path once and caches it.
 *
 * @param d SVG path data. There are only a few shapes and sizes, so the cache stays small.
 */
export function cachedPath2D(d: string): CachedPath2D {
  const shape = shapes.get(d) ?? Object.assign(new Path2D(d), { d });
  shapes.set(d, shape);
  return shape;
}
