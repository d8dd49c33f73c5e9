/**
 * Finds out how the style sheet paints a mark, for the canvas. Each style is read once from a hidden element and cached
 * until the theme changes. So SVG and canvas always match, and colours are defined once.
 */
import { type CanvasStyle, type CanvasStyles, canvasStyleKey, type NamedCanvasStyles } from '../canvas/canvas-styles';

const SVG = 'http://www.w3.org/2000/svg';

export class ComputedStyleCache implements CanvasStyles {
  private readonly svg: SVGSVGElement;
  private readonly known = new Map<string, CanvasStyle>();
  private theme = '';

  constructor(svg: SVGSVGElement) {
    this.svg = svg;
  }

  /** Reads all known styles again if the theme has changed since the last call. */
  refresh(): void {
    const theme = String(document.documentElement.dataset.theme);
    if (theme === this.theme) return;
    this.theme = theme;
    const names = [...this.known.keys()];
    this.known.clear();
    this.ask(names);
  }

  /** The style of a mark with class `inner` in a group with class `outer`. */
  of(outer: string, inner: string): CanvasStyle {
    const name = canvasStyleKey(outer, inner);
    const style = this.known.get(name);
    if (style !== undefined) return style;
    this.ask([name]);
    return this.known.get(name) as CanvasStyle;
  }

  /** The styles with these names, for the drawing worker. */
  stylesNamed(names: readonly string[]): NamedCanvasStyles {
    this.refresh();
    this.ask(names.filter((name) => !this.known.has(name)));
    return names.map((name) => [name, this.known.get(name) as CanvasStyle]);
  }

  /** All styles requested so far, in the current theme. */
  requestedStyles(): NamedCanvasStyles {
    const names = [...this.known.keys()];
    this.known.clear();
    return this.stylesNamed(names);
  }

  /** Reads all styles at once, so that the browser computes styles only once. */
  private ask(names: readonly string[]): void {
    if (names.length === 0) return;
    const root = document.createElementNS(SVG, 'g');
    const marks = names.map((name) => {
      const [outer, inner] = name.split('|');
      const group = document.createElementNS(SVG, 'g');
      const mark = document.createElementNS(SVG, 'path');
      group.setAttribute('class', outer);
      mark.setAttribute('class', inner);
      group.append(mark);
      root.append(group);
      return mark;
    });
    this.svg.append(root);
    marks.forEach((mark, i) => {
      this.known.set(names[i], read(getComputedStyle(mark)));
    });
    root.remove();
  }
}

function read(style: CSSStyleDeclaration): CanvasStyle {
  const opacity = numberOf(style.opacity, 1);
  return {
    fill: paintOf(style.fill),
    fillAlpha: opacity * numberOf(style.fillOpacity, 1),
    stroke: paintOf(style.stroke),
    strokeAlpha: opacity * numberOf(style.strokeOpacity, 1),
    width: numberOf(style.strokeWidth, 1),
    dash:
      style.strokeDasharray === 'none' ? [] : style.strokeDasharray.split(/[\s,]+/).map((part) => numberOf(part, 0)),
    cap: (style.strokeLinecap || 'butt') as CanvasLineCap,
    join: (style.strokeLinejoin || 'miter') as CanvasLineJoin,
    weight: style.fontWeight || '400',
    family: style.fontFamily || 'sans-serif',
  };
}

const paintOf = (value: string): string | null => (value === '' || value === 'none' ? null : value);

function numberOf(text: string, otherwise: number): number {
  const value = Number.parseFloat(text);
  return Number.isNaN(value) ? otherwise : value;
}
