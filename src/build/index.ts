/** What a build adds to the page: a single-file version, pages for link previews, and the service worker. */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { type Plugin, runnerImport } from 'vite';
import { draw, writeFirstFrame } from './first-frame.ts';
import { singleFile } from './single-file.ts';
import { writeServiceWorker } from './write-service-worker.ts';

export { embeds } from './embeds.ts';
export { fewerFiles } from './fewer-files.ts';
export { manifest } from './manifest.ts';
export { ownCode } from './own-code.ts';
export { scenarioData } from './scenario-files.ts';
export { compileAhead, LIGHT, namesIn, SITE, TARGET, treeshake } from './target.ts';

export function besideThePage(): Plugin {
  let folder = 'dist';
  let written = false;
  return {
    name: 'raftarium:beside-the-page',
    apply: 'build',
    configResolved(config) {
      folder = config.build.outDir;
    },
    // This hook also runs after a failed build.
    writeBundle() {
      written = true;
    },
    async closeBundle() {
      if (!written) return;
      const drawn = draw();
      writeFileSync(join(folder, 'raftarium.html'), await singleFile());
      await writeFirstFrame(folder, await drawn);
      await writePreviews(folder, process.env.RAFTARIUM_SITE || null);
      await writeServiceWorker(folder);
    },
  };
}

/** @param site the address of the site, for absolute links; null if unknown */
async function writePreviews(folder: string, site: string | null): Promise<void> {
  // Loaded only here, because it imports all lessons, and every test run reads this configuration.
  const { module } = await runnerImport<typeof import('./previews')>('./src/build/previews.ts', { configFile: false });
  const pictures = readdirSync(join(folder, 'preview')).map((name) => name.replace(/\.jpg$/, ''));
  const first = readFileSync(join(folder, 'index.html'), 'utf8');
  for (const { path, text } of [...module.previewPages(site, new Set(pictures)), ...module.firstPages(first, site)]) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
}
