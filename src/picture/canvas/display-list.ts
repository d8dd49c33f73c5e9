/**
 * Records the calls on a canvas as numbers. Sending them to a worker costs next to nothing, and drawing, which is most
 * of the work, happens there.
 */
import { type CachedPath2D, cachedPath2D } from './canvas-styles';
import { type AnyCanvas, directDrawingSurface } from './offscreen-canvas';

/** The canvas methods that pictures use. */
export type DrawingContext = Pick<
  CanvasRenderingContext2D,
  | 'save'
  | 'restore'
  | 'scale'
  | 'translate'
  | 'rotate'
  | 'beginPath'
  | 'moveTo'
  | 'lineTo'
  | 'rect'
  | 'roundRect'
  | 'arc'
  | 'clip'
  | 'fill'
  | 'stroke'
  | 'fillRect'
  | 'fillText'
  | 'setLineDash'
  | 'strokeStyle'
  | 'fillStyle'
  | 'lineWidth'
  | 'lineDashOffset'
  | 'globalAlpha'
  | 'font'
  | 'textAlign'
  | 'textBaseline'
>;

export interface DisplayList {
  /** In device pixels. */
  readonly width: number;
  readonly height: number;
  /** The code of each call, then its arguments. Texts are indexes into `words`. */
  readonly codes: Float64Array<ArrayBuffer>;
  readonly words: readonly string[];
}

const ASKED = {
  save: 0,
  restore: 1,
  scale: 2,
  translate: 3,
  rotate: 4,
  beginPath: 5,
  moveTo: 6,
  lineTo: 7,
  rect: 8,
  roundRect: 9,
  arc: 10,
  clip: 11,
  fill: 12,
  fillPath: 13,
  stroke: 14,
  strokePath: 15,
  fillRect: 16,
  fillText: 17,
  setLineDash: 18,
  strokeStyle: 19,
  fillStyle: 20,
  lineWidth: 21,
  lineDashOffset: 22,
  globalAlpha: 23,
  font: 24,
  textAlign: 25,
  textBaseline: 26,
} as const;

/** Records all calls. Only `globalAlpha` can be read. */
export class DisplayListRecorder implements DrawingContext {
  private readonly codes: number[] = [];
  private readonly places = new Map<string, number>();
  private alpha = 1;
  private readonly alphas: number[] = [];

  /** @param width, height device pixels */
  sketch(width: number, height: number): DisplayList {
    return { width, height, codes: Float64Array.from(this.codes), words: [...this.places.keys()] };
  }

  save(): void {
    this.alphas.push(this.alpha);
    this.codes.push(ASKED.save);
  }
  restore(): void {
    this.alpha = this.alphas.pop() ?? this.alpha;
    this.codes.push(ASKED.restore);
  }
  scale(x: number, y: number): void {
    this.codes.push(ASKED.scale, x, y);
  }
  translate(x: number, y: number): void {
    this.codes.push(ASKED.translate, x, y);
  }
  rotate(angle: number): void {
    this.codes.push(ASKED.rotate, angle);
  }
  beginPath(): void {
    this.codes.push(ASKED.beginPath);
  }
  moveTo(x: number, y: number): void {
    this.codes.push(ASKED.moveTo, x, y);
  }
  lineTo(x: number, y: number): void {
    this.codes.push(ASKED.lineTo, x, y);
  }
  rect(x: number, y: number, width: number, height: number): void {
    this.codes.push(ASKED.rect, x, y, width, height);
  }
  /** @param radius the same for all corners */
  roundRect(x: number, y: number, width: number, height: number, radius: unknown = 0): void {
    this.codes.push(ASKED.roundRect, x, y, width, height, Number(radius));
  }
  arc(x: number, y: number, radius: number, from: number, to: number): void {
    this.codes.push(ASKED.arc, x, y, radius, from, to);
  }
  clip(): void {
    this.codes.push(ASKED.clip);
  }
  /** @param path created by `cachedPath2D` */
  fill(path?: unknown): void {
    if (path === undefined) this.codes.push(ASKED.fill);
    else this.codes.push(ASKED.fillPath, this.place((path as CachedPath2D).d));
  }
  /** @param path created by `cachedPath2D` */
  stroke(path?: Path2D): void {
    if (path === undefined) this.codes.push(ASKED.stroke);
    else this.codes.push(ASKED.strokePath, this.place((path as CachedPath2D).d));
  }
  fillRect(x: number, y: number, width: number, height: number): void {
    this.codes.push(ASKED.fillRect, x, y, width, height);
  }
  fillText(text: string, x: number, y: number): void {
    this.codes.push(ASKED.fillText, this.place(text), x, y);
  }
  setLineDash(dash: Iterable<number>): void {
    const lengths = [...dash];
    this.codes.push(ASKED.setLineDash, lengths.length, ...lengths);
  }

  set strokeStyle(color: string) {
    this.codes.push(ASKED.strokeStyle, this.place(color));
  }
  set fillStyle(color: string) {
    this.codes.push(ASKED.fillStyle, this.place(color));
  }
  set lineWidth(width: number) {
    this.codes.push(ASKED.lineWidth, width);
  }
  set lineDashOffset(offset: number) {
    this.codes.push(ASKED.lineDashOffset, offset);
  }
  get globalAlpha(): number {
    return this.alpha;
  }
  set globalAlpha(alpha: number) {
    this.alpha = alpha;
    this.codes.push(ASKED.globalAlpha, alpha);
  }
  set font(font: string) {
    this.codes.push(ASKED.font, this.place(font));
  }
  set textAlign(align: CanvasTextAlign) {
    this.codes.push(ASKED.textAlign, this.place(align));
  }
  set textBaseline(baseline: CanvasTextBaseline) {
    this.codes.push(ASKED.textBaseline, this.place(baseline));
  }

  private place(word: string): number {
    const known = this.places.get(word);
    if (known !== undefined) return known;
    this.places.set(word, this.places.size);
    return this.places.size - 1;
  }
}

/** Draws the display list on a canvas, replacing its content. */
export function drawDisplayList(canvas: AnyCanvas, sketch: DisplayList): void {
  directDrawingSurface(canvas)(sketch, (pen) => replay(pen, sketch));
}

/** Repeats the recorded calls. */
function replay(pen: DrawingContext, { codes, words }: DisplayList): void {
  let i = 0;
  const next = () => codes[i++];
  const word = () => words[codes[i++]];
  while (i < codes.length) {
    switch (next()) {
      case ASKED.save:
        pen.save();
        break;
      case ASKED.restore:
        pen.restore();
        break;
      case ASKED.scale:
        pen.scale(next(), next());
        break;
      case ASKED.translate:
        pen.translate(next(), next());
        break;
      case ASKED.rotate:
        pen.rotate(next());
        break;
      case ASKED.beginPath:
        pen.beginPath();
        break;
      case ASKED.moveTo:
        pen.moveTo(next(), next());
        break;
      case ASKED.lineTo:
        pen.lineTo(next(), next());
        break;
      case ASKED.rect:
        pen.rect(next(), next(), next(), next());
        break;
      case ASKED.roundRect:
        pen.roundRect(next(), next(), next(), next(), next());
        break;
      case ASKED.arc:
        pen.arc(next(), next(), next(), next(), next());
        break;
      case ASKED.clip:
        pen.clip();
        break;
      case ASKED.fill:
        pen.fill();
        break;
      case ASKED.fillPath:
        pen.fill(cachedPath2D(word()));
        break;
      case ASKED.stroke:
        pen.stroke();
        break;
      case ASKED.strokePath:
        pen.stroke(cachedPath2D(word()));
        break;
      case ASKED.fillRect:
        pen.fillRect(next(), next(), next(), next());
        break;
      case ASKED.fillText:
        pen.fillText(word(), next(), next());
        break;
      case ASKED.setLineDash:
        pen.setLineDash(Array.from({ length: next() }, next));
        break;
      case ASKED.strokeStyle:
        pen.strokeStyle = word();
        break;
      case ASKED.fillStyle:
        pen.fillStyle = word();
        break;
      case ASKED.lineWidth:
        pen.lineWidth = next();
        break;
      case ASKED.lineDashOffset:
        pen.lineDashOffset = next();
        break;
      case ASKED.globalAlpha:
        pen.globalAlpha = next();
        break;
      case ASKED.font:
        pen.font = word();
        break;
      case ASKED.textAlign:
        pen.textAlign = word() as CanvasTextAlign;
        break;
      case ASKED.textBaseline:
        pen.textBaseline = word() as CanvasTextBaseline;
        break;
    }
  }
}
