/**
 * Renders marks as SVG text, without a browser. Styles become attributes, because Inkscape, LaTeX, and PowerPoint
 * support neither custom properties nor modern selectors.
 */
import { isValidElement, type ReactNode } from 'react';
import type { Mark } from '../picture/marks/mark-types';
import { estimateTextWidth } from '../picture/primitives/geometry';
import { colorsOf, declarationsIn, STAGE_CSS, withoutComments } from './stage-styles';

type Style = Readonly<Record<string, string>>;

/** An element, reduced to what a selector can match. */
interface Place {
  readonly tag: string;
  readonly classes: readonly string[];
  readonly parent: Place | null;
  /** The tags and classes from the root down. Elements with the same path match the same rules. */
  readonly path: string;
}

interface Rule {
  /** The selector's compound selectors and `>` combinators, from right to left. */
  readonly parts: readonly string[];
  readonly style: Style;
}

/** Expands `:is()`, so that `a :is(b, c)` becomes `a b` and `a c`. */
function spelledOut(selector: string): string[] {
  const [, before, choices, after] = /^(.*?):is\(([^()]*)\)(.*)$/s.exec(selector) ?? [];
  if (choices === undefined) return [selector.trim()];
  return choices.split(',').flatMap((choice) => spelledOut(before + choice.trim() + after));
}

/**
 * The rules that use only tags and classes, least specific first. The others mostly concern interaction and page
 * layout, which don't apply to a file.
 */
function rulesOf(css: string): Rule[] {
  const plain = withoutComments(css).replace(/@media[^{]*\{(?:[^{}]*\{[^{}]*\})*\s*\}/g, '');
  const rules = [...plain.matchAll(/([^{};]+)\{([^{}]*)\}/g)].flatMap(([, selectors, block]) =>
    selectors
      .split(/,(?![^(]*\))/)
      .flatMap(spelledOut)
      .filter((selector) => !/[:[*]/.test(selector))
      .map((selector) => ({ parts: (selector.match(/>|[^\s>]+/g) ?? []).toReversed(), style: declarationsIn(block) })),
  );
  const weight = ({ parts }: Rule) =>
    parts.reduce((sum, part) => sum + 10 * (part.split('.').length - 1) + (/^\w/.test(part) ? 1 : 0), 0);
  return rules.sort((a, b) => weight(a) - weight(b));
}

function matches([part, ...rest]: readonly string[], place: Place | null): boolean {
  if (place === null) return false;
  const [tag, ...classes] = part.split('.');
  if ((tag !== '' && tag !== place.tag) || !classes.every((name) => place.classes.includes(name))) return false;
  if (rest[0] === '>') return matches(rest.slice(1), place.parent);
  for (let above = place.parent; rest.length > 0 && above !== null; above = above.parent)
    if (matches(rest, above)) return true;
  return rest.length === 0;
}

/** Resolves `var()` to a value, or to the name of one of the theme's colors. */
function resolved(value: string, variables: Style): string {
  const [, name, fallback] = /^var\((--[\w-]+)(?:,\s*(.*))?\)$/.exec(value) ?? [];
  if (name === undefined) return value;
  const next = variables[name] ?? fallback;
  return next === undefined ? name : resolved(next, variables);
}

export const escapeXml = (text: string): string =>
  text.replace(/[&<>"]/g, (sign) => `&#${sign.charCodeAt(0)};`).replace(/[^\P{Cc}\n\t]|[\ufffe\uffff]/gu, '\ufffd');

const PAINTED = /^(?:fill|stroke|opacity|paint-order|text-anchor|font-(?:size|weight|style))/;
/** Attributes that are left out of the file. They include `class`, which Preact adds beside `className`. */
const PAGE_ONLY = /^(?:aria-|data-|role$|tabindex$|class$)/i;

const CAMEL_CASE = /^(?:viewBox|textLength|lengthAdjust)$/;

const attributeOf = (prop: string) => (CAMEL_CASE.test(prop) ? prop : prop.replace(/[A-Z]/g, '-$&').toLowerCase());

function kebab(props: object): Record<string, string> {
  const attributes: Record<string, string> = {};
  for (const [name, value] of Object.entries(props))
    if (value != null && !PAGE_ONLY.test(name)) attributes[attributeOf(name)] = String(value);
  return attributes;
}

/** Attributes that fix a text to the width that the layout assumed, whatever font the viewer has. */
function lengthOf(words: ReactNode, style: Style): Style {
  const size = Number.parseFloat(style['font-size']);
  if (typeof words !== 'string' || words.length < 4 || Number.isNaN(size)) return {};
  return { textLength: estimateTextWidth(words, size).toFixed(1), lengthAdjust: 'spacingAndGlyphs' };
}

/** `auto` is light unless the viewer prefers a dark theme. */
export type DrawingTheme = 'auto' | 'light' | 'dark';

/** An element with its styles as attributes. A color of the theme is still a name, such as `--ink`. */
export interface SvgElement {
  readonly tag: string;
  readonly attributes: Style;
  readonly children: readonly SvgNode[];
  /** The React key of the element, or of the component that drew it. */
  readonly key?: string | null;
  /** The mark that the element is part of. */
  readonly mark?: Mark;
}

export type SvgNode = SvgElement | string;

const parsedRules = new Map<string, { readonly rules: readonly Rule[]; readonly byPath: Map<string, Style> }>();

interface TreeOptions {
  /** The classes of the `<svg>` element. */
  readonly classes: readonly string[];
  /** Styles to apply besides the stage's. */
  readonly css?: string;
  /** Whether the file embeds the font that the layout assumes, so that its texts can keep their natural widths. */
  readonly hasFont?: boolean;
  /**
   * What each memoized component drew last, by its parent's path and its mark's key. With the same map for every frame
   * of a film, most marks are drawn once.
   */
  readonly drawn?: Map<string, Map<string | undefined, { readonly props: Props; readonly nodes: SvgNode[] }>>;
}

interface Props {
  readonly children?: ReactNode;
  readonly className?: string;
  readonly style?: object;
  readonly mark?: Mark;
}

/** Renders the content of an `<svg>`. Its components must be plain functions without hooks. */
export function svgTree(content: ReactNode, { classes, css = '', hasFont, drawn }: TreeOptions): SvgNode[] {
  const { rules, byPath } = parsedRules.get(css) ?? { rules: rulesOf(STAGE_CSS + css), byPath: new Map() };
  parsedRules.set(css, { rules, byPath });
  const styleAt = (place: Place): Style => {
    if (!byPath.has(place.path))
      byPath.set(place.path, Object.assign({}, ...rules.map(({ parts, style }) => matches(parts, place) && style)));
    return byPath.get(place.path);
  };

  const render = (node: ReactNode, parent: Place, inherited: Style, owner?: string | null, mark?: Mark): SvgNode[] => {
    if (Array.isArray(node)) {
      // `flatMap` is slower, and an animation does this for every mark of every frame.
      const nodes: SvgNode[] = [];
      for (const child of node) nodes.push(...render(child, parent, inherited, owner, mark));
      return nodes;
    }
    if (!isValidElement<Props>(node)) return typeof node === 'string' || typeof node === 'number' ? [`${node}`] : [];
    const key = node.key ?? owner;
    // `memo` keeps its component under `type`.
    const { type: tag = node.type, compare } = node.type as {
      type?: unknown;
      compare?: (a: Props, b: Props) => boolean;
    };
    if (typeof tag === 'function') {
      if (compare && drawn?.has(parent.path) === false) drawn.set(parent.path, new Map());
      const siblings = compare && drawn?.get(parent.path);
      const last = siblings?.get(node.props.mark?.key);
      if (last && compare?.(last.props, node.props)) return last.nodes;
      const nodes = render(tag(node.props), parent, inherited, key, node.props.mark ?? mark);
      siblings?.set(node.props.mark?.key, { props: node.props, nodes });
      return nodes;
    }
    const { children, className = '', style: inline = {}, ...props } = node.props;
    if (typeof tag !== 'string') return render(children, parent, inherited, key, mark);
    const place = { tag, classes: className.split(' '), parent, path: `${parent.path}>${tag} ${className}` };
    const style = { ...styleAt(place), ...kebab(inline) };
    if (style.visibility === 'hidden' || place.classes.includes('hit')) return [];
    const variables = { ...inherited };
    const attributes = kebab(props);
    for (const name in style) {
      if (name.startsWith('--')) variables[name] = style[name];
      else if (PAINTED.test(name)) attributes[name] = style[name];
    }
    for (const name in attributes) attributes[name] = resolved(attributes[name], variables);
    if (tag === 'text' && !hasFont && !attributes.textLength) Object.assign(attributes, lengthOf(children, attributes));
    return [{ tag, attributes, children: render(children, place, variables, null, mark), key, mark }];
  };

  return render(content, { tag: 'svg', classes, parent: null, path: classes.join(' ') }, {});
}

/** Writes a tree as text, in the theme's colors. */
export function svgMarkup(tree: readonly SvgNode[], theme: DrawingTheme): string {
  const colors = colorsOf(theme === 'dark' ? 'dark' : 'light');
  const dark = colorsOf('dark');
  const darkRules = new Set<string>();

  const attributesOf = (attributes: Style) => {
    const switches: string[] = [];
    const written = Object.entries(attributes).map(([name, value]) => {
      if (theme === 'auto' && Object.hasOwn(dark, value) && value.startsWith('--')) {
        switches.push(name + value);
        // Wrap the selector in `:is()`, because LibreOffice applies the rules of any `@media` but skips a selector that
        // it doesn't know.
        darkRules.add(`:is(.${name}${value}){${name}:${dark[value]}}`);
      }
      const plain = value.startsWith('--') ? colors[value] : value;
      return plain === undefined ? '' : ` ${name}="${escapeXml(plain)}"`;
    });
    return written.join('') + (switches.length > 0 ? ` class="${switches.join(' ')}"` : '');
  };

  const write = (node: SvgNode): string => {
    if (typeof node === 'string') return escapeXml(node);
    const start = `<${node.tag}${attributesOf(node.attributes)}`;
    const inside = node.children.map(write).join('');
    return inside === '' ? `${start}/>` : `${start}>${inside}</${node.tag}>`;
  };

  const markup = tree.map(write).join('');
  return theme === 'auto'
    ? `<style>@media (prefers-color-scheme:dark){${[...darkRules].join('')}}</style>${markup}`
    : markup;
}
