/**
 * Finds the HTML that Markdown tools generate for `raft` code blocks. The host page may change or remove a block at any
 * time, so we hide the block and add a figure after it instead of replacing it.
 */
import { parseLesson } from '../../engine/scenario-text/parse/parse-lesson';
import { slideOf } from '../../figure/slides';

/** Markdown tools mark a block's language on the `code` element, the `pre`, or a wrapper. */
const NAMED = '.raft, .language-raft, .lang-raft, [data-language="raft"], [data-lang="raft"]';
const NAMED_AROUND = '.language-raft, [data-language="raft"], .highlight.raft, .highlight-raft';

/**
 * Authors who know Mermaid put the class on a `<div>`. A post about Raft may use that class for anything, so such an
 * element counts only if its text is a scenario.
 */
const NAMED_LOOSELY = 'div.raft, p.raft, .raft > pre';

/** A first-line comment that identifies a block when the Markdown tool drops its language. */
const MARKED = /^\s*\/\/ *raft *(?:\n|$)/;

/** The wrappers that syntax highlighters put around a block. They have borders or backgrounds, so we hide them too. */
const WRAPPER =
  '.highlight, .highlight-raft, .highlighter-rouge, .sourceCode, .expressive-code, .slidev-code-wrapper, .theme-code-block, div.language-raft';

/**
 * VitePress finds its wrappers by position when it hydrates or switches tabs. Adding a sibling would break that, so the
 * figure goes inside the wrapper.
 */
const COUNTED = 'div.language-raft:has(> .lang)';

/** Line numbers, buttons and labels that highlighters add. */
const NOT_SOURCE = '.lineno, .linenos, .ln, .lnt, .line-number, .lang, button, script, style, raftarium-figure';

const LINE = 'div, p, li, tr, .line, .code-line, .token-line, [data-line]';

const isLineNumbers = (node: Node) => /^[\d\s]*$/.test(node.textContent ?? '');

const isElement = (node: Node): node is Element => node.nodeType === Node.ELEMENT_NODE;

/** Copy buttons that aren't `<button>` elements. */
const COPY_BUTTON = '[role="button"], [class*="copy" i], [class*="clipboard" i]';

const hasOwnText = (parent: Node) =>
  [...parent.childNodes].some((node) => node.nodeType === Node.TEXT_NODE && node.textContent?.trim());

/**
 * Whether the page's theme added this element to a code block. That covers copy buttons and any `<div>` next to bare
 * text, since a highlighter that uses a `<div>` for a line uses one for every line.
 */
function isAddedByTheme(element: Element, source: Element): boolean {
  if (element.matches(COPY_BUTTON) && element.querySelector('code') === null) return true;
  return element.localName === 'div' && element.parentNode === source && hasOwnText(source);
}

/** The text as its author typed it. */
function textOf(source: Element): string {
  let text = '';
  /** Whether a line element just ended, so that a newline is needed unless the next text starts with one. */
  let hasEnded = false;
  const write = (part: string) => {
    if (part === '') return;
    text += hasEnded && !part.startsWith('\n') ? `\n${part}` : part;
    hasEnded = false;
  };
  const read = (node: Node) => {
    if (node.nodeType === Node.TEXT_NODE) return write(node.textContent ?? '');
    if (!isElement(node) || node.matches(NOT_SOURCE) || isAddedByTheme(node, source)) return;
    if (node.localName === 'br') return write('\n');
    if (node.matches('td:not(:last-child)') && isLineNumbers(node)) return;
    const isLine = node.matches(LINE);
    if (isLine && hasEnded) write('\n');
    const start = text.length;
    node.childNodes.forEach(read);
    if (isLine) hasEnded = text.length === start || !text.endsWith('\n');
  };
  source.childNodes.forEach(read);
  return text
    .replaceAll('\u00a0', ' ')
    .replace(/^\s*\n/, '')
    .trimEnd();
}

/**
 * A block's first `code` element, or the block itself if it has none. reveal.js adds a copy of the code for each group
 * of highlighted lines.
 */
const codeIn = (block: Element) => [...block.children].find(({ localName }) => localName === 'code') ?? block;

/** The source text of a `<raftarium-figure>`. If a table adds line numbers, the source is in the last `pre`. */
export const sourceTextOf = (figure: Element): string =>
  figure.getAttribute('text') ?? textOf([...figure.querySelectorAll('pre')].at(-1) ?? figure);

const warned = new WeakSet<Element>();

/** A block's scenario text, or null if it isn't a `raft` block that should become a figure. */
function scenarioIn(block: Element): string | null {
  const code = codeIn(block);
  const isNamed =
    !block.matches('div, p') && (block.matches(NAMED) || code.matches(NAMED) || block.closest(NAMED_AROUND) !== null);
  const isLoose = block.matches(NAMED_LOOSELY);
  if (!isNamed && !isLoose && !/\/\/\s*raft/.test(code.textContent)) return null;
  if (block.parentElement?.closest('pre, raftarium-figure, [contenteditable="true"]')) return null;
  if (isLineNumbers(code) || block.querySelector('pre') !== null) return null;
  const text = textOf(code);
  if (isNamed || MARKED.test(text) || (isLoose && parseLesson(text).ok)) return text;
  if (isLoose && !warned.has(block) && text.includes('\n'))
    console.warn('Raftarium: This isn’t drawn as a figure. Put a scenario in <pre class="raft">.', block);
  warned.add(block);
  return null;
}

/** Whether a node has no visible content other than the block. */
function holdsOnly(block: Element, node: Node): boolean {
  if (node === block || node.nodeType === Node.COMMENT_NODE) return true;
  if (!isElement(node)) return node.textContent?.trim() === '';
  if (node.matches('img, svg, video, iframe, canvas, input')) return false;
  if (node.matches('raftarium-figure:not([data-raft-added])')) return false;
  if (node.matches(NOT_SOURCE) || (node.matches('td') && isLineNumbers(node))) return true;
  return [...node.childNodes].every((child) => holdsOnly(block, child));
}

/** The outermost wrapper that contains nothing but this block, or else the block itself. */
function frameOf(block: Element): Element {
  const wrapper = (inner: Element) => inner.parentElement?.closest(WRAPPER);
  let frame = block;
  for (let at = wrapper(block); at && !at.matches(COUNTED) && holdsOnly(block, at); at = wrapper(at)) frame = at;
  return frame;
}

/** A hidden block keeps its place, so that links to its id lead to the figure. */
export const BLOCK_CSS = `
  [data-raft-source] {
    position: absolute !important; visibility: hidden !important; overflow: hidden !important;
    width: 0 !important; height: 0 !important; min-height: 0 !important; padding: 0 !important; border: 0 !important;
  }
  [data-raft-added][data-raft-waiting] { display: block; margin-block: 1.5em; height: var(--reserved-height, 400px); }
  ${COUNTED}:not(.blocks > *) { display: contents !important; }
  ${COUNTED} > :is(.lang, button, .line-numbers-wrapper) { display: none !important; }
  .blocks > .language-raft > raftarium-figure { margin: 0; padding: 20px 24px; }`;

const figureOfBlock = new WeakMap<Element, Element>();

function setAttribute(element: Element, name: string, value: string): void {
  if (element.getAttribute(name) !== value) element.setAttribute(name, value);
}

/**
 * Creates the figure for a block. If the author gave the block a height and it isn't on a slide, the figure reserves
 * the same height so that the page doesn't shift.
 */
function createFigureFor(block: HTMLElement): Element {
  const figure = document.createElement('raftarium-figure');
  if (block.matches('.raft[lang]')) figure.lang = block.lang;
  if (block.style.height !== '' && block.offsetHeight > 0 && slideOf(block) === null) {
    const { marginTop, marginBottom } = getComputedStyle(block);
    Object.assign(figure.style, { marginTop, marginBottom });
    figure.style.setProperty('--reserved-height', `${block.offsetHeight}px`);
    figure.toggleAttribute('data-raft-reserved');
  }
  return figure;
}

/** Adds a figure for each `raft` code block and removes figures whose block is gone. Safe to call repeatedly. */
export function showFencedBlocks(root: ParentNode): void {
  const stale = new Set(root.querySelectorAll('[data-raft-source], [data-raft-added]'));
  for (const block of root.querySelectorAll<HTMLElement>(
    `pre, marp-pre, ${NAMED_LOOSELY}, table:is(${NAMED}), :is(${NAMED_AROUND}, .highlight) table`,
  )) {
    const text = scenarioIn(block);
    if (text === null) continue;
    const frame = frameOf(block);
    const next = frame.nextElementSibling;
    // If the page cloned the block, as reveal.js does for PDF export, it cloned the figure too, so reuse that.
    const copy = next !== null && stale.has(next) && next.getAttribute('text') === text ? next : null;
    const known = figureOfBlock.get(block);
    const figure = known && stale.has(known) ? known : (copy ?? createFigureFor(block));
    figureOfBlock.set(block, figure);
    setAttribute(figure, 'text', text);
    setAttribute(figure, 'data-raft-added', frame.id || block.id);
    setAttribute(frame, 'data-raft-source', '');
    setAttribute(frame, 'translate', 'no');
    if (next !== figure) frame.after(figure);
    stale.delete(frame);
    stale.delete(figure);
  }
  for (const left of stale) {
    if (left.hasAttribute('data-raft-added')) left.remove();
    else left.removeAttribute('data-raft-source');
  }
}
