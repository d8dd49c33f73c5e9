/** Copies drawings with their styles in attributes, for files and other pages. */

/** The CSS properties that pictures need, with their initial values. */
const INITIAL: Readonly<Record<string, string>> = {
  fill: 'rgb(0, 0, 0)',
  'fill-opacity': '1',
  stroke: 'none',
  'stroke-width': '1px',
  'stroke-dasharray': 'none',
  'stroke-dashoffset': '0px',
  'stroke-linecap': 'butt',
  'stroke-linejoin': 'miter',
  'stroke-opacity': '1',
  'paint-order': 'normal',
  'font-family': '',
  'font-size': '',
  'font-weight': '400',
  'text-anchor': 'start',
  'dominant-baseline': 'auto',
};

/** Attributes that matter only on the page. */
const PAGE_ONLY_ATTRIBUTES = /^(class|style|tabindex|role|aria-.*|data-.*)$/i;

/**
 * Clones an element with its styles as attributes, leaving out the values that it would inherit.
 *
 * @param inherited the styles that the clone will inherit from its parent
 */
export function cloneWithInlineStyles(source: Element, inherited: Readonly<Record<string, string>> = INITIAL): Element {
  const copy = source.cloneNode(false) as Element;
  const style = getComputedStyle(source);
  for (const { name } of [...copy.attributes]) if (PAGE_ONLY_ATTRIBUTES.test(name)) copy.removeAttribute(name);
  const own: Record<string, string> = {};
  for (const name of Object.keys(INITIAL)) {
    own[name] = style.getPropertyValue(name);
    if (own[name] !== '' && own[name] !== inherited[name]) copy.setAttribute(name, own[name]);
    else copy.removeAttribute(name);
  }
  // Opacity is not inherited.
  const opacity = style.getPropertyValue('opacity');
  if (opacity !== '1' && opacity !== '') copy.setAttribute('opacity', opacity);
  // The style sheet may set transforms and radii.
  const { transform } = style;
  const isTurned = transform !== undefined && transform !== '' && transform !== 'none';
  if (isTurned && !source.hasAttribute('transform')) copy.setAttribute('transform', transform);
  const radius = style.getPropertyValue('r');
  if (source.tagName === 'circle' && radius !== '') copy.setAttribute('r', radius);
  if (source.tagName === 'text' && source.childElementCount === 0) keepWidth(source as SVGTextElement, copy);
  for (const child of source.childNodes) {
    if (child.nodeType === Node.ELEMENT_NODE && isAway(child as Element)) continue;
    copy.append(
      child.nodeType === Node.ELEMENT_NODE ? cloneWithInlineStyles(child as Element, own) : child.cloneNode(),
    );
  }
  return copy;
}

/** Locks the text's width, because it may be shown in a font that's wider or narrower. */
function keepWidth(text: SVGTextElement, copy: Element): void {
  const width = text.getComputedTextLength?.() ?? 0;
  if (width < 1) return;
  copy.setAttribute('textLength', width.toFixed(1));
  copy.setAttribute('lengthAdjust', 'spacingAndGlyphs');
}

/** Whether the element is on the page but invisible. */
function isAway(element: Element): boolean {
  const { display, visibility, opacity } = getComputedStyle(element);
  return display === 'none' || visibility === 'hidden' || opacity === '0';
}
