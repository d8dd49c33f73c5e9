/** `raftarium/remark`: figures for Docusaurus, Astro, Starlight and MDX. */
import { FENCE_LANGUAGE, figureOfBlock } from './figure-block';
import type { PluginOptions } from './plugin-options';

interface MarkdownNode {
  type: string;
  lang?: string | null;
  value?: string;
  data?: unknown;
  children?: MarkdownNode[];
  position?: { start: { line: number } };
}

/** Turns each fenced block in the `raft` language into a figure. An invalid one fails the build. */
export default function remarkRaftarium(options?: PluginOptions) {
  return function transform(tree: MarkdownNode, file?: { readonly path?: string }): void {
    const siblings = tree.children ?? [];
    for (const [i, node] of siblings.entries()) {
      transform(node, file);
      if (node.type !== 'code' || node.lang !== FENCE_LANGUAGE) continue;
      const block = { text: node.value ?? '', file: file?.path, line: node.position?.start.line ?? 0 };
      const { tagName, properties, children } = figureOfBlock(block, options).element;
      const data = { hName: tagName, hProperties: properties, hChildren: children };
      siblings[i] = { type: 'paragraph', children: [], position: node.position, data };
    }
  };
}
