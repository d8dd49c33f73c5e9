/** The styles of marks on a canvas, which cannot use style sheets. */
export interface CanvasStyle {
  /** Null if not filled. */
  readonly fill: string | null;
  readonly fillAlpha: number;
  readonly stroke: string | null;
  readonly strokeAlpha: number;
  readonly width: number;
  readonly dash: readonly number[];
  readonly cap: CanvasLineCap;
  readonly join: CanvasLineJoin;
  /** A CSS font without a size, for `font(size)`. */
  readonly weight: string;
  readonly family: string;
}

export interface CanvasStyles {
  /** The style of a mark with class `inner` in a group with class `outer`; null if not known yet. */
  of(outer: string, inner: string): CanvasStyle | null;
}

/** Styles by name, as the page sends them to a worker. */
export type NamedCanvasStyles = readonly (readonly [name: string, style: CanvasStyle])[];

export const canvasStyleKey = (outer: string, inner: string): string => `${outer}|${inner}`;

/** The styles received from the page. Missing ones are noted, and their marks are left out until they arrive. */
export class ReceivedCanvasStyles implements CanvasStyles {
  private readonly known = new Map<string, CanvasStyle>();
  private wanted = new Set<string>();

  of(outer: string, inner: string): CanvasStyle | null {
    const name = canvasStyleKey(outer, inner);
    const style = this.known.get(name);
    if (style === undefined) this.wanted.add(name);
    return style ?? null;
  }

  addStyles(looks: NamedCanvasStyles): void {
    for (const [name, style] of looks) this.known.set(name, style);
  }

  /** The missing styles since the last call. */
  missing(): string[] {
    const names = [...this.wanted];
    this.wanted.clear();
    return names;
  }
}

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
