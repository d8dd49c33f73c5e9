/** A pool of SVG elements for messages, above the servers. Messages that look the same reuse them. */
import { termColorClassName } from '../canvas/canvas-styles';
import { isMessageDimmed } from '../scene/dimming';
import type { MessageGlyphPart, MessageGlyphShape } from '../scene/message-glyphs';
import type { MessageSprite } from '../scene/message-sprites';
import { crossPath, formatSvgPoint, selectionArcsPath } from '../scene/svg-paths';
import { messageText } from '../texts/message-text';
import { CachedAttributeWriter } from './cached-attribute-writer';
import type { StagePainterOptions } from './stage-types';

const SVG = 'http://www.w3.org/2000/svg';

/** The most unused elements to keep for each look. */
const MAX_POOLED_PER_GLYPH = 60;

interface Slot {
  readonly glyph: Element;
  /** Receives pointer events, and the focus while the message is reachable. */
  readonly hit: Element;
  readonly upright: readonly Upright[];
  /** The id of its glyph. */
  readonly id: string;
  readonly length: number;
  /** Created when first needed, because most messages are neither lost nor selected. */
  cross: Element | null;
  arcs: Element | null;
  /** The number of the last frame that used this slot. */
  stamp: number;
}

/** A part that stays upright around its own point. */
interface Upright {
  readonly element: Element;
  readonly x: number;
  readonly y: number;
}

export class SvgMessagePool {
  private readonly parent: Element;
  private readonly glyphs: Element;
  private readonly crosses: Element;
  private readonly used = new Map<number, Slot>();
  private readonly free = new Map<string, Slot[]>();
  private readonly writer = new CachedAttributeWriter();
  private settings: StagePainterOptions | null = null;
  private stamp = 0;

  constructor(parent: Element) {
    this.parent = parent;
    this.glyphs = child(parent, 'g', {});
    this.crosses = child(parent, 'g', { class: 'crosses' });
  }

  isIn(parent: Element): boolean {
    return this.parent === parent;
  }

  configure(settings: StagePainterOptions): void {
    this.settings = settings;
  }

  paint(marks: readonly MessageSprite[]): void {
    const { settings } = this;
    if (settings === null) return;
    this.stamp++;
    for (const mark of marks) {
      if (mark.state === 'wake' && mark.cross === null) continue;
      const slot = this.slotFor(mark);
      slot.stamp = this.stamp;
      this.fill(slot, mark, settings);
    }
    for (const [key, slot] of this.used) if (slot.stamp !== this.stamp) this.release(key, slot);
  }

  private slotFor({ key, glyph }: MessageSprite): Slot {
    const present = this.used.get(key);
    if (present !== undefined) {
      if (present.id === glyph.id) return present;
      this.release(key, present);
    }
    const slot = this.free.get(glyph.id)?.pop() ?? this.create(glyph);
    this.used.set(key, slot);
    this.writer.attribute(slot.glyph, 'data-message', String(key));
    return slot;
  }

  private release(key: number, slot: Slot): void {
    this.used.delete(key);
    this.hide(slot);
    if (slot.cross !== null) this.writer.attribute(slot.cross, 'display', 'none');
    const spare = this.free.get(slot.id) ?? [];
    this.free.set(slot.id, spare);
    if (spare.length < MAX_POOLED_PER_GLYPH) {
      spare.push(slot);
      return;
    }
    slot.glyph.remove();
    slot.cross?.remove();
  }

  private create({ id, length, parts }: MessageGlyphShape): Slot {
    const glyph = child(this.glyphs, 'g', {});
    const upright: Upright[] = [];
    for (const part of parts) {
      const element = createPart(glyph, part);
      const turns = part.shape === 'text' || (part.shape === 'path' && part.upright);
      if (turns) upright.push({ element, x: part.x, y: part.y });
    }
    const hit = child(glyph, 'circle', { class: 'hit', r: 16 });
    return { glyph, hit, upright, id, length, cross: null, arcs: null, stamp: 0 };
  }

  private fill(slot: Slot, mark: MessageSprite, settings: StagePainterOptions): void {
    const { writer } = this;
    this.fillCross(slot, mark);
    if (mark.state === 'wake') {
      this.hide(slot);
      return;
    }
    writer.attribute(slot.glyph, 'display', null);
    this.fillState(slot, mark, settings);
    writer.attribute(slot.glyph, 'transform', `translate(${mark.x} ${mark.y}) rotate(${mark.degrees})`);
    writer.attribute(slot.glyph, 'data-displaced', mark.displacedFrom ? formatSvgPoint(mark.displacedFrom) : null);
    for (const { element, x, y } of slot.upright) {
      writer.attribute(element, 'transform', `translate(${x} ${y}) rotate(${-mark.degrees})`);
    }
  }

  private fillCross(slot: Slot, { cross, state }: MessageSprite): void {
    const { writer } = this;
    if (cross === null) {
      if (slot.cross !== null) writer.attribute(slot.cross, 'display', 'none');
      return;
    }
    slot.cross ??= createCross(this.crosses);
    writer.attribute(slot.cross, 'display', null);
    writer.attribute(slot.cross, 'class', state === 'doomed' ? 'is-ahead' : null);
    writer.attribute(slot.cross, 'transform', `translate(${cross.x} ${cross.y})`);
  }

  private fillState(slot: Slot, mark: MessageSprite, settings: StagePainterOptions): void {
    const { writer } = this;
    const { key, state, glyph } = mark;
    const { selection, paused, lit } = settings;
    const selected = selection?.type === 'message' && selection.key === key;
    // A button for the keyboard while paused, otherwise not focusable.
    const reachable = paused && isReachable(mark);
    if (slot.arcs === null && (selected || reachable)) {
      const d = selectionArcsPath(Math.max(19, slot.length * 0.62));
      slot.arcs = child(slot.glyph, 'path', { class: 'arcs', d });
    }
    const faint = isMessageDimmed(mark, lit, selection?.type === 'message' ? selection.key : -1);
    const looks = `${selected ? ' is-selected' : ''}${faint ? ' is-faint' : ''}`;
    writer.attribute(slot.glyph, 'class', `message hue-${glyph.hue} is-${state}${looks}`);
    this.label(slot, reachable ? describe(mark, settings) : null);
  }

  /** Removes the name too, because some browsers read out hidden parts of a picture that have one. */
  private hide(slot: Slot): void {
    this.writer.attribute(slot.glyph, 'display', 'none');
    this.label(slot, null);
  }

  /** With a name, the message is a button for keyboards and screen readers. */
  private label({ hit }: Slot, name: string | null): void {
    this.writer.attribute(hit, 'role', name === null ? null : 'button');
    this.writer.attribute(hit, 'tabindex', name === null ? null : '0');
    this.writer.attribute(hit, 'aria-label', name);
  }
}

function isReachable({ state }: MessageSprite): boolean {
  return state === 'flying' || state === 'doomed' || state === 'held';
}

function describe({ message, glyph, state }: MessageSprite, { texts }: StagePainterOptions): string {
  return messageText(texts, message.message, { mark: glyph.kind, terms: message.terms }, state === 'doomed');
}

function createCross(parent: Element): Element {
  const cross = child(parent, 'g', {});
  child(cross, 'path', { class: 'cross-halo', d: crossPath(7) });
  child(cross, 'path', { class: 'cross', d: crossPath(7) });
  return cross;
}

function createPart(parent: Element, part: MessageGlyphPart): Element {
  const { x, y } = part;
  switch (part.shape) {
    case 'path':
      return child(parent, 'path', { class: `glyph-${part.part}`, d: part.d, transform: `translate(${x} ${y})` });
    case 'circle':
      return child(parent, 'circle', { class: `glyph-${part.part}`, cx: x, cy: y, r: part.radius });
    case 'cell': {
      const [left, top] = [x - part.size / 2, y - part.size / 2];
      const box = { x: left, y: top, width: part.size, height: part.size, rx: 2.5 };
      return child(parent, 'rect', { class: `glyph-cell ${termColorClassName(part.term)}`, ...box });
    }
    case 'text': {
      const tint = part.term === null ? 'is-count' : termColorClassName(part.term);
      const attributes = {
        class: `glyph-number ${tint}`,
        'aria-hidden': 'true',
        y: part.size * 0.345,
        'font-size': part.size,
      };
      const text = child(parent, 'text', { ...attributes, transform: `translate(${x} ${y})` });
      text.textContent = part.text;
      return text;
    }
  }
}

function child(parent: Element, name: string, attributes: Readonly<Record<string, string | number>>): Element {
  const element = parent.ownerDocument.createElementNS(SVG, name);
  for (const [key, value] of Object.entries(attributes)) element.setAttribute(key, String(value));
  parent.append(element);
  return element;
}
