/** On paper a figure is all its steps with their sentences, dark on light. */
import type { StageTexts } from '../../picture/stage/stage-types';
import type { TextStep } from '../steps/scenario-steps';
import { drawEachStill } from './draw-stills';
import { stillOfFigure, wordsOf } from './figure-content';

/** Width by height of what a slide leaves below its heading. */
const SLIDE_ASPECT = 2;

/** As many columns as make the pictures on a slide largest. `picture`: width by height of one. */
function columnsFor(count: number, picture: number): number {
  const widthWith = (columns: number) => Math.min(SLIDE_ASPECT / columns, picture / Math.ceil(count / columns));
  return Array.from({ length: count }, (_, i) => i + 1).reduce((a, b) => (widthWith(b) > widthWith(a) ? b : a));
}

/** Draws steps into a box. It does without React, which need not have rendered by the time the browser prints. */
export function drawSheet(box: HTMLElement, shown: readonly TextStep[], all: readonly TextStep[], texts: StageTexts) {
  const drawings = drawEachStill(
    shown.map((step) => stillOfFigure(step, all)),
    { texts, theme: 'light' },
  );
  const { width, height } = drawings[0];
  box.style.setProperty('--columns', String(columnsFor(shown.length, width / (height * 1.25))));
  box.style.setProperty('--width', `${width}px`);
  box.replaceChildren(
    ...drawings.map(({ svg }, i) => {
      const panel = box.ownerDocument.createElement('div');
      panel.innerHTML = svg;
      panel.appendChild(box.ownerDocument.createElement('p')).textContent = wordsOf(shown[i]);
      return panel;
    }),
  );
}

/** Calls `fill` when a page is about to be printed, and `empty` afterwards. Returns a function that ends it. */
export function whilePrinting(page: Window, fill: () => void, empty: () => void): () => void {
  const paper = page.matchMedia('print');
  const listening = new AbortController();
  const follow = () => (paper.matches ? fill() : empty());
  page.addEventListener('beforeprint', fill, listening);
  page.addEventListener('afterprint', follow, listening);
  paper.addEventListener('change', follow, listening);
  if (paper.matches) fill();
  return () => listening.abort();
}
