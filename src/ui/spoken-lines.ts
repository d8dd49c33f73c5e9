/**
 * What isn't part of a caption's text: its controls, anything hidden, and anything that's announced by other means. A
 * glossary term stays, because it's a `span`.
 */
const UNSPOKEN =
  'button:not([data-in-sentence]), select, textarea, svg, [hidden], [aria-hidden=true], [role=status], [role=alert], [data-unspoken]';
const BLOCKS = 'p, div, section, li, tr, br, h1, h2, h3, [data-lines] > *';

const isElement = (node: Node): node is Element => node.nodeType === node.ELEMENT_NODE;

function textOf(node: Node): string {
  if (!isElement(node)) return node.nodeType === node.TEXT_NODE ? (node.textContent ?? '') : '';
  if (node.matches(UNSPOKEN)) return '';
  const text = textInside(node);
  return node.matches(BLOCKS) ? `\n${text}\n` : text;
}

const textInside = (element: Element): string => [...element.childNodes].map(textOf).join('');

/** An element's paragraphs as plain text. */
export const spokenLinesOf = (element: Element): string[] =>
  textInside(element)
    .split('\n')
    .map((line) => line.replaceAll('\u2060', '').replaceAll(/\s+/g, ' ').trim())
    .filter(Boolean);
