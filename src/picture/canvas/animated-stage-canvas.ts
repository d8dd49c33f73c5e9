/** Draws the moving marks of the stage on a canvas, exactly as the style sheet would paint their SVG. */
import type { Box } from '../scene/geometry';
import type { MessageGlyphPart } from '../scene/message-glyphs';
import type { MessageSprite } from '../scene/message-sprites';
import { crossPath, diskPath, diskTopPath, selectionArcsPath } from '../scene/svg-paths';
import { type CanvasStyle, type CanvasStyles, termColorClassName } from './canvas-styles';
import type { Context2D } from './offscreen-canvas';

const CROSS = crossPath(7);

export class AnimatedStageCanvas {
  /** The opacity of what is drawn next. */
  alpha = 1;
  private readonly context: Context2D;
  private readonly styles: CanvasStyles;
  private readonly paths = new Map<string, Path2D>();
  private empty = true;

  constructor(context: Context2D, looks: CanvasStyles) {
    this.context = context;
    this.styles = looks;
  }

  /** Clears the canvas for a new frame. `scale` is canvas pixels per stage pixel. */
  begin(scale: number): void {
    this.clear();
    this.empty = false;
    this.context.setTransform(scale, 0, 0, scale, 0, 0);
  }

  clear(): void {
    if (this.empty) return;
    const { context } = this;
    context.setTransform(1, 0, 0, 1, 0, 0);
    context.clearRect(0, 0, context.canvas.width, context.canvas.height);
    this.empty = true;
  }

  /** Draws a path in stage coordinates, in the style of an SVG path with this class. */
  path(look: string, d: string): void {
    // These paths are different in each frame, so caching them would waste memory.
    if (d !== '') this.draw(new Path2D(d), this.styles.of('', look));
  }

  /** The remaining part of a server's timer. */
  timer(x: number, y: number, d: string, look: string, width: number, dash: readonly number[], inner: string): void {
    const { context } = this;
    const style = this.styles.of(look, inner);
    if (style === null) return;
    context.save();
    context.translate(x, y);
    this.draw(new Path2D(d), { ...style, width, dash });
    context.restore();
  }

  /** A disk, `w` pixels to each side, filled as far as its write is done. */
  disk(x: number, y: number, w: number, fill: string): void {
    const { context } = this;
    context.save();
    context.translate(x, y);
    this.draw(this.circle(w * 1.4), this.styles.of('', 'badge-halo'));
    this.draw(this.known(diskPath(w)), this.styles.of('', 'disk-body'));
    this.draw(new Path2D(fill), this.styles.of('', 'disk-fill'));
    this.draw(this.known(diskTopPath(w)), this.styles.of('', 'disk-body'));
    context.restore();
  }

  /** Clears a box, so that the SVG mark below it stays visible. */
  uncover({ x, y, width, height }: Box): void {
    const { context } = this;
    context.globalCompositeOperation = 'destination-out';
    context.beginPath();
    context.roundRect(x, y, width, height, Math.min(width, height) / 2);
    context.fill();
    context.globalCompositeOperation = 'source-over';
  }

  message(mark: MessageSprite, selected: boolean): void {
    const { context } = this;
    const { glyph, state, degrees, cross } = mark;
    if (state !== 'wake') {
      const group = `message hue-${glyph.hue} is-${state}${selected ? ' is-selected' : ''}`;
      const turn = (degrees * Math.PI) / 180;
      context.save();
      context.translate(mark.x, mark.y);
      if (selected)
        this.draw(this.known(selectionArcsPath(Math.max(19, glyph.length * 0.62))), this.styles.of(group, 'arcs'));
      context.rotate(turn);
      for (const part of glyph.parts) this.part(part, group, turn);
      context.restore();
    }
    if (cross !== null) this.cross(cross.x, cross.y, state === 'doomed');
  }

  private cross(x: number, y: number, isAhead: boolean): void {
    const group = isAhead ? 'is-ahead' : '';
    const { context } = this;
    context.save();
    context.translate(x, y);
    for (const inner of ['cross-halo', 'cross']) this.draw(this.known(CROSS), this.styles.of(group, inner));
    context.restore();
  }

  private part(part: MessageGlyphPart, group: string, turn: number): void {
    const { context } = this;
    context.save();
    context.translate(part.x, part.y);
    const style = this.styles.of(group, classOf(part));
    switch (part.shape) {
      case 'path':
        if (part.upright) context.rotate(-turn);
        this.draw(this.known(part.d), style);
        break;
      case 'circle':
        this.draw(this.circle(part.radius), style);
        break;
      case 'cell':
        this.draw(this.cell(part.size), style);
        break;
      case 'text':
        context.rotate(-turn);
        this.text(part.text, part.size, style);
        break;
    }
    context.restore();
  }

  private draw(path: Path2D, style: CanvasStyle | null): void {
    if (style === null) return;
    const { context } = this;
    if (style.fill !== null && style.fillAlpha > 0) {
      context.globalAlpha = style.fillAlpha * this.alpha;
      context.fillStyle = style.fill;
      context.fill(path);
    }
    if (style.stroke !== null && style.width > 0) {
      context.globalAlpha = style.strokeAlpha * this.alpha;
      context.strokeStyle = style.stroke;
      context.lineWidth = style.width;
      context.lineCap = style.cap;
      context.lineJoin = style.join;
      context.setLineDash(style.dash as number[]);
      context.stroke(path);
    }
    context.globalAlpha = 1;
  }

  private text(text: string, size: number, style: CanvasStyle | null): void {
    if (style === null) return;
    const { context } = this;
    context.globalAlpha = style.fillAlpha * this.alpha;
    context.fillStyle = style.fill ?? 'transparent';
    context.font = `${style.weight} ${size}px ${style.family}`;
    context.textAlign = 'center';
    context.fillText(text, 0, size * 0.345);
    context.globalAlpha = 1;
  }

  /** There are few glyph shapes, and every frame uses them. */
  private known(d: string): Path2D {
    return this.remember(d, () => new Path2D(d));
  }

  private circle(radius: number): Path2D {
    return this.remember(`circle ${radius}`, () => {
      const path = new Path2D();
      path.arc(0, 0, radius, 0, 2 * Math.PI);
      return path;
    });
  }

  private cell(size: number): Path2D {
    return this.remember(`cell ${size}`, () => {
      const path = new Path2D();
      path.roundRect(-size / 2, -size / 2, size, size, 2.5);
      return path;
    });
  }

  private remember(name: string, make: () => Path2D): Path2D {
    let path = this.paths.get(name);
    if (path === undefined) {
      path = make();
      this.paths.set(name, path);
    }
    return path;
  }
}

function classOf(part: MessageGlyphPart): string {
  switch (part.shape) {
    case 'path':
    case 'circle':
      return `glyph-${part.part}`;
    case 'cell':
      return `glyph-cell ${termColorClassName(part.term)}`;
    case 'text':
      return `glyph-number ${part.term === null ? 'is-count' : termColorClassName(part.term)}`;
  }
}
