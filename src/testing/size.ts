/** How much a reader downloads before a page can be used, by the manifests beside a build. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { START } from '../build/embeds.ts';
import { BY_FIELD, EMBEDS, inLanguage, LANGUAGES, OTHER_PAGES, PAGES, USUAL_IN_EMBEDS } from '../build/loads.ts';
import { filesOf, type Manifest, withNeeds } from '../build/manifest.ts';

/** In bytes, gzip; fonts as they are. `page`: all others. Embeds are counted with their HTML and, for Raft, the heaviest file of scenarios. */
const LIMITS: Readonly<Record<string, number>> = {
  home: 130_000,
  page: 200_000,
  'an embed': 100_000,
  'another protocol': 100_000,
  element: 3_000,
  fonts: 120_000,
};

/** How many files a page may begin with, before those of a single chapter, question or protocol. */
const FILES = 15;

/**
 * The files of the heaviest first load, in one language.
 *
 * @param sizeOf the weight of a file of the build
 */
export function firstLoad(
  manifest: Manifest,
  entry: string,
  loaded: readonly string[],
  sizeOf: (file: string) => number,
): ReadonlySet<string> {
  const weightOf = (files: Iterable<string>) => [...files].reduce((sum, file) => sum + sizeOf(file), 0);
  const heavier = <Files extends Iterable<string>>(most: Files, next: Files) =>
    weightOf(next) > weightOf(most) ? next : most;
  const filesIn = (language: string): ReadonlySet<string> => {
    const files = new Set(filesOf(manifest, entry));
    for (const one of inLanguage(loaded, language)) {
      const pattern = new RegExp(`^${one.replaceAll('.', String.raw`\.`).replaceAll('*', '[^/]+')}$`);
      const sources = Object.keys(manifest.sources).filter((source) => pattern.test(source));
      const choices = (sources.length > 0 ? sources : [one]).map((source) => [...filesOf(manifest, source)]);
      for (const file of choices.map((choice) => choice.filter((file) => !files.has(file))).reduce(heavier))
        files.add(file);
    }
    return files;
  };
  return LANGUAGES.map(filesIn).reduce(heavier);
}

/** The scripts that need themselves through others: they may run before what they need. */
export const inCircles = ({ needs }: Manifest): readonly string[] =>
  Object.keys(needs).filter((file) => withNeeds(needs, needs[file]).has(file));

const kilobytes = (bytes: number) => `${(bytes / 1000).toFixed(1)} kB`;

export async function main(): Promise<number> {
  const folder = 'dist';
  if (!existsSync(join(folder, 'sw.js'))) {
    process.stderr.write('There is no build: run `npm run build` first.\n');
    return 1;
  }
  const read = (name: string): Manifest => JSON.parse(readFileSync(join(folder, '.vite', name), 'utf8'));
  const [page, embed] = [read('page.json'), read('embed.json')];
  const sizes = new Map<string, number>();
  const sizeOf = (file: string) => {
    const size = sizes.get(file) ?? gzipSync(readFileSync(join(folder, file)), { level: 9 }).length;
    sizes.set(file, size);
    return size;
  };
  const fonts = readdirSync(join(folder, 'assets')).filter((name) => name.endsWith('.woff2'));
  const runs = readdirSync(join(folder, 'embed')).flatMap((name) => (name.startsWith('runs-') ? `embed/${name}` : []));
  const weigh = (manifest: Manifest, entry: string, loaded: readonly string[]) => {
    const files = (some: readonly string[]) => [...firstLoad(manifest, entry, some, sizeOf)];
    return {
      size: files(loaded).reduce((sum, file) => sum + sizeOf(file), 0),
      count: files(loaded.filter((one) => !one.endsWith('/*'))).length,
    };
  };
  const linked = Object.entries(BY_FIELD).map(
    ([field, loaded]) => [`play, ${field}`, [...PAGES.play, ...loaded]] as const,
  );
  const loads = [
    ...Object.entries({ ...PAGES, ...OTHER_PAGES, ...Object.fromEntries(linked) }).map(([name, loaded]) => ({
      name,
      ...weigh(page, 'src/main.tsx', loaded),
      limit: LIMITS[name] ?? LIMITS.page,
    })),
    ...Object.entries(EMBEDS).map(([name, loaded]) => {
      const { size, count } = weigh(embed, 'src/embed/main.tsx', loaded);
      const run = loaded.includes(USUAL_IN_EMBEDS[0]) ? [Math.max(...runs.map(sizeOf))] : [];
      const beside = [sizeOf('embed.html'), sizeOf(START), ...run];
      return {
        name,
        size: beside.reduce((sum, one) => sum + one, size),
        count: count + beside.length,
        limit: LIMITS[name],
      };
    }),
    { name: 'embed.js', size: sizeOf('embed.js'), count: 1, limit: LIMITS.element },
    {
      name: 'fonts',
      size: fonts.reduce((sum, name) => sum + readFileSync(join(folder, 'assets', name)).length, 0),
      count: fonts.length,
      limit: LIMITS.fonts,
    },
  ];
  for (const { name, size, count, limit } of loads) {
    process.stdout.write(
      `${name.padEnd(21)} ${kilobytes(size).padStart(9)} of ${kilobytes(limit)}, ${count} of ${FILES} files\n`,
    );
  }
  const heavy = loads.filter(({ size, count, limit }) => size > limit || count > FILES).map(({ name }) => name);
  if (heavy.length > 0) process.stderr.write(`Heavier or in more files than it may be: ${heavy.join(', ')}.\n`);
  const circles = [page, embed].flatMap(inCircles);
  if (circles.length > 0) process.stderr.write(`These scripts need each other in a circle: ${circles.join(', ')}.\n`);
  return heavy.length + circles.length === 0 ? 0 : 1;
}
