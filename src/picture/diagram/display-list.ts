/**
 * Records the calls on a canvas as numbers. Sending them to a worker costs next to nothing, and drawing, which is most
 * of the work, happens there.
 */
import { type CachedPath2D, cachedPath2D } from '../primitives/canvas-styles';
import { type AnyCanvas, directDrawingSurface } from '../timeline/offscreen-canvas';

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
  /** The size of the canvas, in device pixels. */
  readonly width: number;
  readonly height: number;
  /** Each call's opcode, followed by its arguments. A string argument is stored as an index into `words`. */
  readonly codes: Float64Array<ArrayBuffer>;
  readonly words: readonly string[];
}

const OPCODES = {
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

/**
 * A drawing context that records calls instead of drawing. `globalAlpha` is the only property that can be read back.
 */
export class DisplayListRecorder implements DrawingContext {
  private readonly codes: number[] = [];
  private readonly places = new Map<string, number>();
  private alpha = 1;
  private readonly alphas: number[] = [];

  /** Returns the recorded calls as a display list. The size is in device pixels. */
  sketch(width: number, height: number): DisplayList {
    return { width, height, codes: Float64Array.from(this.codes), words: [...this.places.keys()] };
  }

  save(): void {
    this.alphas.push(this.alpha);
    this.codes.push(OPCODES.save);
  }
  restore(): void {
    this.alpha = this.alphas.pop() ?? this.alpha;
    this.codes.push(OPCODES.restore);
  }
  scale(x: number, y: number): void {
    this.codes.push(OPCODES.scale, x, y);
  }
  translate(x: number, y: number): void {
    this.codes.push(OPCODES.translate, x, y);
  }
  rotate(angle: number): void {
    this.codes.push(OPCODES.rotate, angle);
  }
  beginPath(): void {
    this.codes.push(OPCODES.beginPath);
  }
  moveTo(x: number, y: number): void {
    this.codes.push(OPCODES.moveTo, x, y);
  }
  lineTo(x: number, y: number): void {
    this.codes.push(OPCODES.lineTo, x, y);
  }
  rect(x: number, y: number, width: number, height: number): void {
    this.codes.push(OPCODES.rect, x, y, width, height);
  }
  /** @param radius the same for all corners */
  roundRect(x: number, y: number, width: number, height: number, radius: unknown = 0): void {
    this.codes.push(OPCODES.roundRect, x, y, width, height, Number(radius));
  }
  arc(x: number, y: number, radius: number, from: number, to: number): void {
    this.codes.push(OPCODES.arc, x, y, radius, from, to);
  }
  clip(): void {
    this.codes.push(OPCODES.clip);
  }
  /** @param path created by `cachedPath2D` */
  fill(path?: unknown): void {
    if (path === undefined) this.codes.push(OPCODES.fill);
    else this.codes.push(OPCODES.fillPath, this.place((path as CachedPath2D).d));
  }
  /** @param path created by `cachedPath2D` */
  stroke(path?: Path2D): void {
    if (path === undefined) this.codes.push(OPCODES.stroke);
    else this.codes.push(OPCODES.strokePath, this.place((path as CachedPath2D).d));
  }
  fillRect(x: number, y: number, width: number, height: number): void {
    this.codes.push(OPCODES.fillRect, x, y, width, height);
  }
  fillText(text: string, x: number, y: number): void {
    this.codes.push(OPCODES.fillText, this.place(text), x, y);
  }
  setLineDash(dash: Iterable<number>): void {
    const lengths = [...dash];
    this.codes.push(OPCODES.setLineDash, lengths.length, ...lengths);
  }

  set strokeStyle(color: string) {
    this.codes.push(OPCODES.strokeStyle, this.place(color));
  }
  set fillStyle(color: string) {
    this.codes.push(OPCODES.fillStyle, this.place(color));
  }
  set lineWidth(width: number) {
    this.codes.push(OPCODES.lineWidth, width);
  }
  set lineDashOffset(offset: number) {
    this.codes.push(OPCODES.lineDashOffset, offset);
  }
  get globalAlpha(): number {
    return this.alpha;
  }
  set globalAlpha(alpha: number) {
    this.alpha = alpha;
    this.codes.push(OPCODES.globalAlpha, alpha);
  }
  set font(font: string) {
    this.codes.push(OPCODES.font, this.place(font));
  }
  set textAlign(align: CanvasTextAlign) {
    this.codes.push(OPCODES.textAlign, this.place(align));
  }
  set textBaseline(baseline: CanvasTextBaseline) {
    this.codes.push(OPCODES.textBaseline, this.place(baseline));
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

function replay(pen: DrawingContext, { codes, words }: DisplayList): void {
  let i = 0;
  const next = () => codes[i++];
  const word = () => words[codes[i++]];
  while (i < codes.length) {
    switch (next()) {
      case OPCODES.save:
        pen.save();
        break;
      case OPCODES.restore:
        pen.restore();
        break;
      case OPCODES.scale:
        pen.scale(next(), next());
        break;
      case OPCODES.translate:
        pen.translate(next(), next());
        break;
      case OPCODES.rotate:
        pen.rotate(next());
        break;
      case OPCODES.beginPath:
        pen.beginPath();
        break;
      case OPCODES.moveTo:
        pen.moveTo(next(), next());
        break;
      case OPCODES.lineTo:
        pen.lineTo(next(), next());
        break;
      case OPCODES.rect:
        pen.rect(next(), next(), next(), next());
        break;
      case OPCODES.roundRect:
        pen.roundRect(next(), next(), next(), next(), next());
        break;
      case OPCODES.arc:
        pen.arc(next(), next(), next(), next(), next());
        break;
      case OPCODES.clip:
        pen.clip();
        break;
      case OPCODES.fill:
        pen.fill();
        break;
      case OPCODES.fillPath:
        pen.fill(cachedPath2D(word()));
        break;
      case OPCODES.stroke:
        pen.stroke();
        break;
      case OPCODES.strokePath:
        pen.stroke(cachedPath2D(word()));
        break;
      case OPCODES.fillRect:
        pen.fillRect(next(), next(), next(), next());
        break;
      case OPCODES.fillText:
        pen.fillText(word(), next(), next());
        break;
      case OPCODES.setLineDash:
        pen.setLineDash(Array.from({ length: next() }, next));
        break;
      case OPCODES.strokeStyle:
        pen.strokeStyle = word();
        break;
      case OPCODES.fillStyle:
        pen.fillStyle = word();
        break;
      case OPCODES.lineWidth:
        pen.lineWidth = next();
        break;
      case OPCODES.lineDashOffset:
        pen.lineDashOffset = next();
        break;
      case OPCODES.globalAlpha:
        pen.globalAlpha = next();
        break;
      case OPCODES.font:
        pen.font = word();
        break;
      case OPCODES.textAlign:
        pen.textAlign = word() as CanvasTextAlign;
        break;
      case OPCODES.textBaseline:
        pen.textBaseline = word() as CanvasTextBaseline;
        break;
    }
  }
}
