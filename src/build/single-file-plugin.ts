import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import react from '@vitejs/plugin-react';
import type { Plugin, Rollup } from 'vite';
import { SITE_URL_DEFINE } from './build-options.ts';
import { scriptText, viteBuildInMemory } from './bundle-script.ts';
import { singleFileCsp, withCspMeta } from './content-security-policy.ts';
import { buildEmbedScript } from './embed-plugin.ts';
import { licenses } from './licenses.ts';
import { sandboxedFrameHtml, USER_CODE_FRAME_RELAY_SCRIPT } from './user-code-frame-plugin.ts';

const THREAD = /new Worker\(new URL\('(\.\/[\w-]+\.ts)', import\.meta\.url\), \{ type: 'module' \}\)/;

/**
 * Inlines worker scripts, because a page opened as a file cannot load them. The bundled code tries a blob, then a data
 * URL. If neither is allowed, the constructor throws.
 */
function inlineWorkers(): Plugin {
  return {
    name: 'raftarium:inline-workers',
    enforce: 'pre',
    transform(code, id) {
      const source = /\/src\/.+\.ts$/.test(id) ? THREAD.exec(code)?.[1] : undefined;
      if (source === undefined) return null;
      return `import WithinThread from '${source}?worker&inline';\n${code.replace(THREAD, () => 'new WithinThread()')}`;
    },
  };
}

/** Removes the font preloads, because the fonts are data URLs in the style sheet. */
const withoutFontPreloads: Plugin = {
  name: 'raftarium:without-font-preloads',
  transformIndexHtml: { order: 'pre', handler: (html) => html.replace(/\s*<link rel="preload"[^>]*>/g, '') },
};

/** Adds `raftarium.html` to the build. */
export const singleFilePlugin = (): Plugin => ({
  name: 'raftarium:single-file',
  apply: 'build',
  async writeBundle({ dir = 'dist' }) {
    writeFileSync(
      join(dir, 'raftarium.html'),
      `${await buildSingleFile()}<!--\n${licenses().replaceAll('--', '==')}-->\n`,
    );
  },
});

/**
 * Builds the whole page as one HTML file that works from `file://` and requests nothing. It is a separate build,
 * because it includes all dynamic imports.
 */
async function buildSingleFile(): Promise<string> {
  const output = await viteBuildInMemory({
    define: SITE_URL_DEFINE,
    mode: 'single',
    plugins: [inlineWorkers(), withoutFontPreloads, react()],
    worker: { format: 'iife' },
    build: {
      modulePreload: false,
      cssCodeSplit: false,
      assetsInlineLimit: Number.POSITIVE_INFINITY,
      rolldownOptions: {
        input: 'index.html',
        treeshake: { manualPureFunctions: ['Blur2', 'bisector', 'shuffler'] },
        output: { codeSplitting: false },
      },
    },
  });
  const code = await buildEmbedScript('old-browser.js');
  return inlineIntoSingleFile(output.map(partOf), code, await sandboxedFrameHtml());
}

export interface BundledFile {
  readonly name: string;
  readonly text: string;
}

const partOf = (item: Rollup.OutputChunk | Rollup.OutputAsset): BundledFile => ({
  name: item.fileName,
  text: item.type === 'chunk' ? item.code : Buffer.from(item.source).toString(),
});

/**
 * The page with its scripts and styles inline, and a policy that blocks everything else. Throws if a file would
 * be left out.
 *
 * @param first runs before the page, and shows a message in old browsers
 * @param frame the frame in which readers' code runs
 */
export function inlineIntoSingleFile(parts: readonly BundledFile[], first: string, frame = ''): string {
  const only = (ending: string) => {
    const found = parts.filter(({ name }) => name.endsWith(ending));
    if (found.length !== 1) throw new Error(`one ${ending} is expected, there are ${found.map(({ name }) => name)}`);
    return found[0].text;
  };
  const scripts = [first, only('.js')].map(scriptText);
  const style = `<style>${only('.css').replaceAll('</style', '<\\/style')}</style>`;
  const page = only('.html')
    .replace(/\s*<script\s+(?:type="module"|defer)[^>]*><\/script>/g, '')
    .replace(
      /\s*<link (?:vite-ignore )?rel="(?:stylesheet|manifest|apple-touch-icon|modulepreload|alternate)"[^>]*>/g,
      '',
    )
    // Remove the links to other pages, which aren't in the file.
    .replace(/\s*<p><a href="\.\/[^>]*>[^<]*<\/a><\/p>/g, '')
    .replace(
      '</head>',
      () => `${style}\n<script>${scripts[0]}</script>\n<script type="module">${scripts[1]}</script>\n</head>`,
    );
  const outside = /(?:src|href)="\.[^"]*"/.exec(page)?.[0];
  if (outside !== undefined || parts.length > 3) throw new Error(`the single file asks for ${outside ?? 'more files'}`);
  const whole = page.replace(/<\/body>\s*<\/html>\s*$/, (end) => `<template id="own-code">${frame}</template>${end}`);
  return withCspMeta(whole, singleFileCsp([...scripts, USER_CODE_FRAME_RELAY_SCRIPT]));
}
