/** Turns a part of the page into an SVG file, with its pictures, its text, and its backgrounds where the reader sees them. */
import type { Drawing } from '../../figure/draw-stills';
import { cloneWithInlineStyles } from '../../picture/primitives/inline-styles';
import { elementScale } from '../../ui/css-zoom-rect-patch';
import { createSvgElement, standaloneSvgText } from './svg-file';

const MARGIN = 20;

interface ElementDrawingOptions {
  /** A selector for the elements to leave out. */
  readonly without?: string;
  /** What to draw first, such as the shapes of a canvas. */
  readonly under?: readonly Element[];
  /** A paragraph to put below the element. */
  readonly caption: string;
  /** The `@font-face` rules to include. */
  readonly fontFaces?: string;
}

export function drawingOfElement(root: HTMLElement, options: ElementDrawingOptions): Drawing {
  const { without, under = [], caption, fontFaces } = options;
  const scale = elementScale(root);
  const origin = root.getBoundingClientRect();
  const boxOf = (rect: DOMRect) => ({
    x: (rect.left - origin.left) / scale,
    y: (rect.top - origin.top) / scale,
    width: rect.width / scale,
    height: rect.height / scale,
  });
  const draw = (node: Node, right: number): Element[] => {
    if (node instanceof Text) return linesOf(node).map(({ text, rect }) => textAt(text, boxOf(rect), node));
    if (!(node instanceof Element) || node.matches(without ? `.unseen, ${without}` : '.unseen')) return [];
    const box = boxOf(node.getBoundingClientRect());
    if (node instanceof SVGSVGElement) {
      const viewBox = node.getAttribute('viewBox') ?? `0 0 ${box.width} ${box.height}`;
      const picture = createSvgElement('svg', { ...box, viewBox, overflow: 'visible' });
      picture.append(...[...node.children].map((child) => cloneWithInlineStyles(child)));
      return [picture];
    }
    const { backgroundColor: fill, overflow } = getComputedStyle(node);
    const width = Math.min(box.width, right - box.x);
    const background =
      fill === 'rgba(0, 0, 0, 0)' || width <= 0 ? [] : [createSvgElement('rect', { ...box, width, fill })];
    const end = overflow === 'hidden' ? box.x + width : right;
    return [...background, ...[...node.childNodes].flatMap((child) => draw(child, end))];
  };
  const { width, height } = boxOf(origin);
  const group = createSvgElement('g', { transform: `translate(${MARGIN} ${MARGIN})` });
  group.append(...under, ...draw(root, width));
  // The caption is on the page for a moment, so that the browser breaks its lines in any language.
  const note = Object.assign(document.createElement('p'), { textContent: caption, className: 'quiet' });
  note.style.cssText = `position: absolute; margin: 0; font-size: 13px; width: ${width}px`;
  root.append(note);
  const place = boxOf(note.getBoundingClientRect());
  const below = createSvgElement('g', { transform: `translate(${-place.x} ${height + 12 - place.y})` });
  below.append(...draw(note, place.x + width));
  note.remove();
  group.append(below);
  const size = { width: Math.ceil(width + 2 * MARGIN), height: Math.ceil(height + 12 + place.height + 2 * MARGIN) };
  const surface = getComputedStyle(root).getPropertyValue('--surface');
  return {
    ...size,
    svg: standaloneSvgText(size.width, size.height, surface, [createSvgElement('style', {}, fontFaces), group]),
  };
}

/** The lines that the browser has broken a text into. */
function linesOf(node: Text): { text: string; rect: DOMRect }[] {
  const range = document.createRange();
  const select = (from: number, to: number) => {
    range.setStart(node, from);
    range.setEnd(node, to);
    return range.getBoundingClientRect();
  };
  const lines: { from: number; to: number; bottom: number }[] = [];
  for (const { index, 0: letter } of node.data.matchAll(/\S/gu)) {
    const { top, bottom, width } = select(index, index + letter.length);
    const line = lines.at(-1);
    if (line !== undefined && (top + bottom) / 2 < line.bottom) line.to = index + letter.length;
    else if (width > 0) lines.push({ from: index, to: index + letter.length, bottom });
  }
  return lines.map(({ from, to }) => ({ text: node.data.slice(from, to), rect: select(from, to) }));
}

function textAt(text: string, { x, y, width, height }: Record<'x' | 'y' | 'width' | 'height', number>, node: Text) {
  const { color, fontFamily, fontSize, fontWeight } = getComputedStyle(node.parentElement!);
  const font = { 'font-family': fontFamily, 'font-size': fontSize, 'font-weight': fontWeight };
  // The file may be shown in a wider or narrower font.
  const fit = { textLength: width, lengthAdjust: 'spacingAndGlyphs' };
  return createSvgElement('text', { x, y: y + height / 2, dy: '0.35em', fill: color, ...font, ...fit }, text);
}
