/** This module writes SVG as a standalone file, or draws it on a canvas. */
import type { Drawing } from '../../figure/draw-stills';

const XML = 'http://www.w3.org/2000/svg';

/** An SVG file of a given size, with a background and no external resources. */
export function standaloneSvgText(
  width: number,
  height: number,
  background: string,
  parts: readonly Element[],
): string {
  const root = createSvgElement('svg', { xmlns: XML, width, height, viewBox: `0 0 ${width} ${height}` });
  root.append(createSvgElement('rect', { width, height, fill: background }), ...parts);
  return new XMLSerializer().serializeToString(root);
}

export function createSvgElement(
  name: string,
  attributes: Readonly<Record<string, string | number>>,
  text = '',
): SVGElement {
  const made = document.createElementNS(XML, name);
  for (const [key, value] of Object.entries(attributes)) made.setAttribute(key, String(value));
  made.textContent = text;
  return made;
}

export const svgDataUrl = (text: string): string => `data:image/svg+xml;charset=utf-8,${encodeURIComponent(text)}`;

/** Draws an SVG file on a canvas, at the size of the canvas. */
export async function drawSvgOnCanvas(text: string, canvas: HTMLCanvasElement): Promise<void> {
  const image = new Image();
  image.src = svgDataUrl(text);
  await image.decode();
  canvas.getContext('2d')?.drawImage(image, 0, 0, canvas.width, canvas.height);
}

/** Draws an SVG file on a new canvas. For print and slides, use a larger scale. */
export async function canvasOfSvg(text: string, width: number, height: number, scale: number) {
  const canvas = Object.assign(document.createElement('canvas'), { width: width * scale, height: height * scale });
  await drawSvgOnCanvas(text, canvas);
  return canvas;
}

export async function svgToPng(text: string, width: number, height: number, scale: number): Promise<Blob | null> {
  const canvas = await canvasOfSvg(text, width, height, scale);
  return new Promise((done) => canvas.toBlob(done, 'image/png'));
}

/** Stays within Safari's limit on canvas size. */
const MAX_PIXELS = 16_000_000;

export const sharpPngOf = ({ svg, width, height }: Drawing): Promise<Blob | null> =>
  svgToPng(svg, width, height, Math.min(2, Math.sqrt(MAX_PIXELS / width / height)));
