/** Which code comes together: the bundler splits it by itself, into hundreds of files, and then some are joined. */
import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { build, type InlineConfig, type Plugin, type Rolldown } from 'vite';
import { joinFiles } from './join-files.ts';
import { type Loads, visitsOf } from './loads.ts';
import { filesOf, manifestOf } from './manifest.ts';

/** Styles are files of their own, which no script contains. */
const sizeOf = ({ code, moduleIds }: Rolldown.OutputChunk) =>
  gzipSync([code, ...moduleIds.flatMap((id) => (id.endsWith('.css') ? readFileSync(id, 'utf8') : []))].join('')).length;

/** Builds once and lets the bundler split the code, with the styles of all scripts in one file. */
async function splitByItself(config: InlineConfig): Promise<readonly Rolldown.OutputChunk[]> {
  const chunks: Rolldown.OutputChunk[] = [];
  // At the end, styles that several scripts share are in no chunk.
  const look: Plugin = {
    name: 'raftarium:look',
    generateBundle: {
      order: 'pre',
      handler: (_, files) => void chunks.push(...Object.values(files).filter((file) => file.type === 'chunk')),
    },
  };
  await build({
    ...config,
    configFile: false,
    logLevel: 'error',
    publicDir: false,
    plugins: [config.plugins, look],
    build: { ...config.build, write: false, cssCodeSplit: false },
  });
  return chunks;
}

/** The package is smaller where what is alike in the page and in embeds has the same name, because it packs files by name. */
function nameFor({ name, moduleIds }: Rolldown.OutputChunk): string {
  const [, folder] = /\/src\/(?:i18n|lessons)\/([\w/-]+)\/[\w.-]+$/.exec(moduleIds.at(-1) ?? '') ?? [];
  return folder === undefined ? name : `${folder.replaceAll('/', '-')}-${name}`;
}

/**
 * @param config of the build
 * @param entry the source that every visit needs
 * @param loads what a visit needs in addition
 * @param request how many needless bytes a visit may load instead of another file
 */
export async function splitting(
  config: InlineConfig,
  entry: string,
  loads: Loads,
  request: number,
): Promise<Rolldown.CodeSplittingOptions> {
  const chunks = await splitByItself(config);
  const manifest = manifestOf(chunks);
  const visits = Object.values(loads).flatMap((loaded) => {
    const all = visitsOf(manifest, [entry, ...loaded]);
    return all.map((sources) => ({
      likely: 1 / all.length,
      files: new Set(sources.flatMap((source) => [...filesOf(manifest, source)])),
    }));
  });
  const groups = chunks.map((chunk) => ({
    scripts: [chunk.fileName],
    size: sizeOf(chunk),
    hasStyles: chunk.moduleIds.some((id) => id.endsWith('.css')),
    visits: visits.map(({ likely, files }) => (files.has(chunk.fileName) ? likely : 0)),
  }));
  const nameOf = new Map<string, string>();
  const names: string[] = [];
  for (const { scripts } of joinFiles(groups, manifest.needs, request)) {
    const together = chunks.filter(({ fileName }) => scripts.includes(fileName));
    const largest = together.reduce((most, one) => (one.code.length > most.code.length ? one : most));
    const name = nameFor(largest);
    const alike = names.filter((other) => other === name).length;
    names.push(name);
    for (const id of together.flatMap(({ moduleIds }) => moduleIds)) nameOf.set(id, alike > 0 ? name + alike : name);
  }
  return {
    includeDependenciesRecursively: false,
    groups: [{ name: (id) => nameOf.get(id) ?? null, debugName: 'joined' }],
  };
}
