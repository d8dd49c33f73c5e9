/** The theme colors to read for a canvas, which can't use CSS custom properties. */

const NAMES = {
  ink: '--ink',
  soft: '--ink-2',
  rule: '--rule',
  surface: '--surface',
  fault: '--fault',
  edge: '--edge',
} as const;

export interface TermColors {
  readonly deep: string;
  readonly fill: string;
  readonly line: string;
  readonly ink: string;
}

export type CanvasPalette = Readonly<Record<keyof typeof NAMES, string>> & {
  readonly font: string;
  readonly terms: readonly TermColors[];
  /** The colors for term 0, which has no hue. */
  readonly noTerm: TermColors;
};

/** Reads the theme's colors at an element. Call this again when the theme changes. */
export function readCanvasPalette(element: Element): CanvasPalette {
  const style = getComputedStyle(element);
  const read = (name: string) => style.getPropertyValue(name).trim();
  const named = Object.fromEntries(Object.entries(NAMES).map(([key, name]) => [key, read(name)]));
  const terms = Array.from({ length: 8 }, (_, i) => ({
    deep: read(`--term-${i + 1}-deep`),
    fill: read(`--term-${i + 1}-fill`),
    line: read(`--term-${i + 1}-line`),
    ink: read(`--term-${i + 1}-ink`),
  }));
  return {
    ...(named as Record<keyof typeof NAMES, string>),
    font: style.fontFamily,
    terms,
    noTerm: { deep: named.soft, fill: read('--lane'), line: named.edge, ink: named.soft },
  };
}

export function termColors(palette: CanvasPalette, term: number): TermColors {
  return term < 1 ? palette.noTerm : palette.terms[(term - 1) % palette.terms.length];
}
