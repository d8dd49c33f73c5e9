/** `raftarium/markdown-it`, the figure plugin for VitePress, Slidev, and other tools that use markdown-it. */
import { FENCE_LANGUAGE, figureOfBlock, type HtmlElement } from './figure-block';
import type { PluginOptions } from './plugin-options';

interface Token {
  readonly info: string;
  readonly content: string;
  readonly map: readonly number[] | null;
}

/** The fields in which VitePress, Slidev, and Eleventy pass the file's path, in that order. */
interface Environment {
  readonly path?: string;
  readonly id?: string;
  readonly page?: { readonly inputPath?: string };
}

type Rule = (tokens: readonly Token[], index: number, options: unknown, env?: Environment, self?: unknown) => unknown;

/**
 * Escapes HTML, as well as braces and line breaks, which template languages and later Markdown passes would interpret.
 */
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

/**
 * A fence's language, which is its first word, up to any [title], {options}, or :flag. `raft.go` and `[raft.go]` are
 * file names, and don't count as `raft`.
 */
const languageOf = (info: string) =>
  info
    .trim()
    .replace(/^\{\s*\.?/, '')
    .split(/[\s[{}:,=]/)[0];

/** Matches the suffix that Slidev adds when it compiles each slide as a separate file. */
const SLIDEV_SLIDE = /__slidev_\d+\.md.*$/;

/** Turns each fenced block in the `raft` language into a figure. An invalid one fails the build. */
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
    // Without `v-pre`, Vue would treat the element as an unknown component.
    const html = htmlOf({ ...element, properties: { 'v-pre': '', ...element.properties } });
    // In a VitePress code group, each block has a [title], and the tabs switch between wrappers like this one.
    if (!/\[.*\]/.test(info)) return `${html}\n`;
    return `<div class="language-raft${/ active\b/.test(info) ? ' active' : ''}">${html}</div>\n`;
  };
}
