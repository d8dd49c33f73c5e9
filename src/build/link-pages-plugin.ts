import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { type Plugin, runnerImport } from 'vite';

/**
 * Writes the small pages that shared links to chapters, scenarios, and questions point to, and the home page in each
 * language.
 *
 * @param site the site's URL. With it, the pages get preview images, oEmbed, and a sitemap.
 */
export const linkPagesPlugin = (site: string | null): Plugin => ({
  name: 'raftarium:link-pages',
  apply: 'build',
  writeBundle: {
    sequential: true,
    async handler({ dir = 'dist' }) {
      // Imported late, because it loads all tours and chapters, and every test run reads the Vite configuration.
      const { module } = await runnerImport<typeof import('./link-preview-pages')>(
        './src/build/link-preview-pages.ts',
        {
          configFile: false,
        },
      );
      const pictures = new Set(readdirSync(join(dir, 'preview')).map((name) => name.replace(/\.jpg$/, '')));
      const pages = [
        ...module.linkPreviewPages(site, pictures),
        ...module.localizedHomePages(readFileSync(join(dir, 'index.html'), 'utf8'), site),
      ];
      for (const { path, text } of pages) {
        mkdirSync(dirname(join(dir, path)), { recursive: true });
        writeFileSync(join(dir, path), text);
      }
    },
  },
});
