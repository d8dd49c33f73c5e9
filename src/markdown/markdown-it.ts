/** `raftarium/markdown-it`: figures for VitePress, Slidev and whatever else renders with markdown-it. */
import { FENCE_LANGUAGE, figureOfBlock, type HtmlElement } from './figure-block';
import type { PluginOptions } from './plugin-options';

interface Token {
  readonly info: string;
  readonly content: string;
  readonly map: readonly number[] | null;
}

/** Where tools name the file: VitePress, Slidev, Eleventy. */
interface Environment {
  readonly path?: string;
  readonly id?: string;
  readonly page?: { readonly inputPath?: string };
}

type Rule = (tokens: readonly Token[], index: number, options: unknown, env?: Environment, self?: unknown) => unknown;

/** Also escapes braces and line breaks, which template languages and later Markdown passes would interpret. */
const escaped = (text: string) => text.replace(/[&<>"{}\n]/g, (sign) => `&#${sign.charCodeAt(0)};`);

const attributesOf = ({ properties }: HtmlElement) =>
  Object.entries(properties)
    .map(([name, value]) => ` ${name}="${escaped(value)}"`)
    .join('');

function htmlOf(node: HtmlElement['children'][number]): string {
  if (node.type === 'text') return escaped(node.value);
  const { tagName, children } = node;
  const end = children.length === 0 ? ' />' : `>${children.map(htmlOf).join('')}</${tagName}>`;
  return `<${tagName}${attributesOf(node)}${end}`;
}

/** The first word, up to a [title], {options} or :a-flag of the tool. `raft.go` and `[raft.go]` name files. */
const languageOf = (info: string) =>
  info
    .trim()
    .replace(/^\{\s*\.?/, '')
    .split(/[\s[{}:,=]/)[0];

/** Slidev compiles each slide as a file of its own, with this ending. */
const SLIDEV_SLIDE = /__slidev_\d+\.md.*$/;

/** Turns each fenced block of the language `raft` into a figure. A faulty one fails the build. */
export default function markdownItRaftarium(md: { renderer: { rules: object } }, options?: PluginOptions): void {
  const rules = md.renderer.rules as { fence: Rule };
  const { fence } = rules;
  rules.fence = (tokens, index, settings, env, self) => {
    const { info, content, map } = tokens[index];
    if (languageOf(info) !== FENCE_LANGUAGE) return fence(tokens, index, settings, env, self);
    const path = env?.path ?? env?.id ?? env?.page?.inputPath;
    const block = { text: content, file: path?.replace(SLIDEV_SLIDE, ''), line: (map?.[0] ?? 0) + 1 };
    const { element, clicks } = figureOfBlock(block, options);
    if (SLIDEV_SLIDE.test(path ?? '')) {
      const fragments = '<span v-click data-raft-fragment></span>'.repeat(clicks);
      return `<component is="${element.tagName}"${attributesOf(element)}>${fragments}</component>\n`;
    }
    // Without `v-pre`, Vue takes the element for a component that it does not know.
    const html = htmlOf({ ...element, properties: { 'v-pre': '', ...element.properties } });
    // In a code group of VitePress a block has a [title], and its tabs switch between such wrappers.
    if (!/\[.*\]/.test(info)) return `${html}\n`;
    return `<div class="language-raft${/ active\b/.test(info) ? ' active' : ''}">${html}</div>\n`;
  };
}
