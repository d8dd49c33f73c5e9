/** Builds `figure.js`, and the sample blog post that uses it. */
import { readFileSync } from 'node:fs';
import { marked } from 'marked';
import type { Plugin } from 'vite';
import { PREACT_ALIAS } from './build-options.ts';
import { bundleScript } from './bundle-script.ts';
import { COMPILE_HINT } from './compile-hint.ts';
import { ARTICLE_CSP, withCspMeta } from './content-security-policy.ts';
import { serveGenerated } from './serve-generated.ts';

/** Builds with Preact. CSS splitting is off, or the script would inject component styles into the host page. */
export const ON_PREACT: Plugin = {
  name: 'raftarium:figure-script',
  config: () => ({ resolve: { alias: PREACT_ALIAS }, build: { cssCodeSplit: false } }),
};

/** A figure's shadow root only has the sheets that it imports as text, so any other sheet would be silently lost. */
const REQUIRE_INLINED_STYLES: Plugin = {
  name: 'raftarium:figure-styles',
  generateBundle() {
    const ids = [...this.getModuleIds()];
    const lost = ids.find((id) => id.endsWith('.css') && !ids.includes(`${id}?inline`));
    if (lost) this.error(`A figure imports ${lost}. Add it to STAGE_CSS in src/figure/stage-styles.ts.`);
  },
};

/** By default, each top-level `const` becomes a `var`, which leaves the script larger. */
const KEEP_CONSTANTS: Plugin = {
  name: 'raftarium:figure-constants',
  config: () => ({ build: { rolldownOptions: { output: { topLevelVar: false } } } }),
};

const NOT_LOADED = '\0not-loaded';

/**
 * A figure never loads another protocol or calls a kit's `loadMonitor`. If the bundler followed those imports, it would
 * wrap every module that they reach in a lazy initializer, which adds 2 kB.
 */
const SKIP_LAZY_IMPORTS: Plugin = {
  name: 'raftarium:figure-imports',
  resolveDynamicImport: (_source, importer) => (importer?.includes('/src/engine/protocols/') ? NOT_LOADED : null),
  load: (id) => (id === NOT_LOADED ? "throw new Error('A figure loads no code.');" : null),
};

const NOTICE =
  '/*! Raftarium (MIT), with Preact (MIT) and D3 (ISC). Their notices are in licences.txt of the same build. */';

async function figureScript(): Promise<string> {
  const plugins = [ON_PREACT, REQUIRE_INLINED_STYLES, KEEP_CONSTANTS, SKIP_LAZY_IMPORTS];
  const code = await bundleScript('src/embed/figure/figure-script.ts', undefined, plugins);
  return `${COMPILE_HINT}${NOTICE}\n${code}`;
}

/**
 * Builds the sample blog post as any author would publish it, from Markdown, with its own style sheet and `figure.js`.
 */
function articlePage(source: string, language: string): string {
  const markdown = readFileSync(source, 'utf8');
  const page = `<!doctype html>
<html lang="${language}">
  <head>
    <meta charset="utf-8" />
    <meta name="viewport" content="width=device-width, initial-scale=1" />
    <title>${/^# (.*)/.exec(markdown)?.[1]}</title>
    <link rel="icon" href="icon.svg" />
    <link rel="stylesheet" href="article.css" />
    <script src="figure.js"></script>
  </head>
  <body>
    <main>${marked.parse(markdown, { async: false })}</main>
  </body>
</html>
`;
  return withCspMeta(page, ARTICLE_CSP);
}

const FILES: Readonly<Record<string, () => string | Promise<string>>> = {
  'figure.js': figureScript,
  'article.html': () => articlePage('src/content/example-post/post.en.md', 'en'),
  'article.zh.html': () => articlePage('src/content/example-post/post.zh.md', 'zh-CN'),
};

export const figurePlugin = (): Plugin => ({
  name: 'raftarium:figure',
  configureServer(server) {
    serveGenerated(
      server,
      (name) => Object.hasOwn(FILES, name),
      (name) => FILES[name](),
    );
  },
  async generateBundle() {
    for (const [fileName, make] of Object.entries(FILES))
      this.emitFile({ type: 'asset', fileName, source: await make() });
  },
});
