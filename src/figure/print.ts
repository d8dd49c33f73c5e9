/** Prints a figure as all of its steps with their captions, in dark ink on a light background. */

import type { StageTexts } from '../picture/stage/stage-types';
import type { TextStep } from '../steps/scenario-steps';
import { directionOf } from '../ui/text-direction';
import { drawEachStill } from './draw-stills';
import { stillOfFigure, wordsOf } from './figure-content';
import { figureRootOf } from './figure-styles';

/** The aspect ratio of the space below a slide's heading. */
const SLIDE_ASPECT = 2;

/** The number of columns that makes the pictures on a slide largest. `picture` is the aspect ratio of one picture. */
function columnsFor(count: number, picture: number): number {
  const widthWith = (columns: number) => Math.min(SLIDE_ASPECT / columns, picture / Math.ceil(count / columns));
  return Array.from({ length: count }, (_, i) => i + 1).reduce((a, b) => (widthWith(b) > widthWith(a) ? b : a));
}

const unescaped = (xml: string) => xml.replace(/&#(\d+);/g, (_, code) => String.fromCharCode(code));

/** Builds the elements of our own SVG text, because Trusted Types blocks `innerHTML` and `DOMParser`. */
function appendSvg(box: Element, svg: string): void {
  let parent = box;
  for (const [part, name, attributes] of svg.trim().matchAll(/<(\w+)([^>]*)>|<\/\w+>|[^<]+/g)) {
    if (part.startsWith('</')) parent = parent.parentElement as Element;
    else if (name === undefined) parent.append(unescaped(part));
    else {
      const element = parent.appendChild(box.ownerDocument.createElementNS('http://www.w3.org/2000/svg', name));
      for (const [, key, value] of attributes.matchAll(/(\S+)="([^"]*)"/g)) element.setAttribute(key, unescaped(value));
      if (!part.endsWith('/>')) parent = element;
    }
  }
}

/** Draws steps into a box. It doesn't use React, which may not have rendered by the time the browser prints. */
export function drawSheet(box: HTMLElement, shown: readonly TextStep[], all: readonly TextStep[], texts: StageTexts) {
  const drawings = drawEachStill(
    shown.map((step) => stillOfFigure(step, all, texts)),
    { texts, theme: 'light' },
  );
  const { width, height } = drawings[0];
  box.style.setProperty('--columns', String(columnsFor(shown.length, width / (height * 1.25))));
  box.style.setProperty('--width', `${width}px`);
  box.replaceChildren(
    ...drawings.map(({ svg }, i) => {
      const panel = box.ownerDocument.createElement('div');
      appendSvg(panel, svg);
      const caption = wordsOf(shown[i]);
      Object.assign(panel.appendChild(box.ownerDocument.createElement('p')), {
        textContent: caption,
        dir: directionOf(caption),
      });
      return panel;
    }),
  );
}

/** With more steps than this, one slide is unreadable. */
const MOST_ON_A_SLIDE = 4;

/**
 * The steps for a slide that is printed on one page: its first multiple-choice question if it has one, or else the last
 * few.
 */
export function stepsForOnePage(steps: readonly TextStep[]): readonly TextStep[] {
  const question = steps.find((step) => step.question?.options.length);
  return question === undefined ? steps.slice(-MOST_ON_A_SLIDE) : [question];
}

/** A copy of a slide as it looks now. Its figures become plain elements, so that no script starts them again. */
function stillCopyOf(slide: Element): Element {
  const copy = slide.cloneNode(true) as Element;
  const copies = copy.querySelectorAll('raftarium-figure');
  for (const [i, { shadowRoot }] of slide.querySelectorAll('raftarium-figure').entries()) {
    const still = slide.ownerDocument.createElement('div');
    still.dataset.raftSlide = '';
    figureRootOf(still).append(...[...(shadowRoot?.children ?? [])].map((child) => child.cloneNode(true)));
    copies[i].replaceWith(still);
  }
  for (const source of copy.querySelectorAll('[data-raft-source], script')) source.remove();
  return copy;
}

/** Marp prints each slide only once, so during printing this inserts a copy of the slide for each step but the last. */
export function printPageForEachStep(host: Element, steps: readonly TextStep[], draw: (step: TextStep) => void): void {
  const slide = host.closest('svg[data-marpit-svg]');
  if (slide === null) return;
  for (const step of steps) {
    draw(step);
    if (step === steps.at(-1)) return;
    const copy = stillCopyOf(slide);
    slide.before(copy);
    host.ownerDocument.defaultView?.addEventListener('afterprint', () => copy.remove(), { once: true });
  }
}

/**
 * Calls `fill` before a page is printed and `empty` afterward. Returns a function that stops listening. `hasPages` is
 * false if a tool is only taking screenshots of the page with its print styles.
 */
export function whilePrinting(page: Window, fill: (hasPages: boolean) => void, empty: () => void): () => void {
  const paper = page.matchMedia('print');
  const listening = new AbortController();
  let isPrinting = false;
  const follow = ({ type }: Event) => {
    if (isPrinting && type !== 'afterprint') return;
    isPrinting = type === 'beforeprint';
    if (isPrinting || paper.matches) fill(isPrinting);
    else empty();
  };
  page.addEventListener('beforeprint', follow, listening);
  page.addEventListener('afterprint', follow, listening);
  paper.addEventListener('change', follow, listening);
  if (paper.matches) fill(false);
  return () => listening.abort();
}
