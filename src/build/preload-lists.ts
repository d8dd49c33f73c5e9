/**
 * Shortens the list of files that Vite preloads for each `import()`. Hashed names barely compress, and most of a list
 * names chunks that the page already has.
 */
import type { Plugin, Rolldown } from 'vite';

type Chunk = Pick<Rolldown.OutputChunk, 'fileName' | 'name' | 'isEntry' | 'imports' | 'viteMetadata'>;

/**
 * The scripts that are worth preloading when the chunk `host` imports the chunk `target`.
 *
 * @param files the target and all the scripts that it imports, directly or not
 */
export function filesToPreload(chunks: readonly Chunk[], host: string, target: string, files: readonly string[]) {
  const chunkOf = (file: string) => chunks.find(({ fileName }) => fileName === file);
  // `index.html` itself requests the entry and the app, with their imports.
  const first = chunks.filter(({ isEntry, name }) => isEntry || name === 'app').map(({ fileName }) => fileName);
  const requested = new Set([host, ...first]);
  for (const file of requested) for (const imported of chunkOf(file)?.imports ?? []) requested.add(imported);
  const missing = files.filter((file) => !requested.has(file));
  // The import fetches its target right away, unless it has to wait for a style sheet.
  const waits = missing.some((file) => chunkOf(file)?.viteMetadata?.importedCss.size);
  return missing.filter((file) => waits || file !== target);
}

export function preloadListsPlugin(): Plugin {
  let chunks: readonly Chunk[] = [];
  return {
    name: 'raftarium:preload-lists',
    apply: 'build',
    config: () => ({
      build: {
        modulePreload: {
          resolveDependencies: (target, files, { hostId, hostType }) =>
            hostType === 'html' ? files : filesToPreload(chunks, hostId, target, files),
        },
      },
    }),
    generateBundle: {
      order: 'pre',
      handler(_, bundle) {
        chunks = Object.values(bundle).filter((file) => file.type === 'chunk');
      },
    },
  };
}
