/** Builds the article, `book.html`, in every language, along with the script that plays its figures. */
import type { Plugin } from 'vite';
import { bundleScript } from './bundle-script.ts';
import { siteCsp, withCspMeta } from './content-security-policy.ts';
import { ON_PREACT } from './figure-plugin.ts';
import type { BuildOutputFile } from './html-meta-tags.ts';
import { runRenderer } from './run-renderer.ts';

const figuresScript = () => bundleScript('src/site/article/figures-script.ts', undefined, [ON_PREACT]);

async function articlePages(...paths: string[]) {
  const [pages, script] = await Promise.all([
    runRenderer<BuildOutputFile[]>('src/build/article-child-process.ts', ...paths),
    bundleScript('src/site/article/page-script.ts'),
  ]);
  return pages.map(({ path, text }) => ({
    path,
    text: withCspMeta(
      text.replace('</head>', () => `<script>${script}</script>\n</head>`),
      siteCsp([script]),
    ),
  }));
}

export const articlePlugin = (): Plugin => ({
  name: 'raftarium:article',
  configureServer(server) {
    server.middlewares.use((request, response, next) => {
      const name = /^\/(book\.(?:js|[\w.]*html))(\?|$)/.exec(request.url ?? '')?.[1];
      if (name === undefined) return next();
      const isScript = name.endsWith('.js');
      response.setHeader('Content-Type', isScript ? 'text/javascript' : 'text/html');
      const file = isScript ? figuresScript() : articlePages(name).then((pages) => pages.at(0)?.text);
      file.then((text) => (text === undefined ? next() : response.end(text)), next);
    });
  },
  async generateBundle(_, bundle) {
    const [source, pages] = await Promise.all([figuresScript(), articlePages()]);
    this.emitFile({ type: 'asset', fileName: 'book.js', source });
    // The styles name fonts by their source paths, which only the development server serves.
    const builtFont = (path: string) =>
      Object.values(bundle).find((file) => file.type === 'asset' && file.originalFileNames.includes(path.slice(1)))
        ?.fileName ?? this.error(`The build doesn't contain ${path}.`);
    for (const { path, text } of pages)
      this.emitFile({
        type: 'asset',
        fileName: path,
        source: text.replace(/\/src\/ui\/fonts\/[\w-]+\.woff2/g, builtFont),
      });
  },
});
