/** `raftarium export DIR`: writes the page and the embed as files for any static host. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { EMBED_FILES, EMBED_INDEX_PAGE } from '../engine/share/embed-files';
import { defineCommand, parseCommandLine, printUsageError, UsageError } from './arguments';
import { writeExport } from './export-folder';
import { PACKAGE_ROOT } from './package-info';

const HELP = `
Writes the page and the embed to a folder that you can serve from any path on a static host.
It updates an earlier export, but stops if it would replace a file that you wrote or edited.

  raftarium export DIR [--site https://your.host/path/] [--embed] [--force]

  --embed       export only the files that embeds and figures need
  --force       also replace files that you wrote or edited
  --site URL    the public URL of the folder, which enables preview images for chapter and scenario links
`;

export const main = defineCommand('export', HELP, async (argv) => {
  const { flags, positionals } = parseCommandLine(argv, {
    site: { type: 'string' },
    embed: { type: 'boolean' },
    force: { type: 'boolean' },
  });
  const site = typeof flags.site === 'string' ? flags.site : null;
  if (positionals.length !== 1) throw new UsageError('specify one folder to write to');
  if (site !== null && !/^https?:\/\/[^\s?#]+$/.test(site)) {
    throw new UsageError(`--site must be a URL such as https://your.host/path/, not "${site}"`);
  }
  const [folder] = positionals;
  try {
    const files = flags.embed ? embedFiles(folder) : await siteFiles(site);
    const written = await writeExport(folder, files, flags.force === true);
    if (!written.ok) return printUsageError('export', written.error);
  } catch (error) {
    process.stderr.write(`export: ${error instanceof Error ? error.message : String(error)}\n`);
    return 1;
  }
  process.stdout.write(`The ${flags.embed ? 'embed' : 'page'} is in ${folder}\n`);
  return 0;
});

const BUILT = join(PACKAGE_ROOT, 'dist');

const builtFiles = (paths: readonly string[]) =>
  new Map<string, Buffer | string>(paths.map((path) => [path, readFileSync(join(BUILT, path))]));

function embedFiles(folder: string) {
  const files = builtFiles([...EMBED_FILES, ...JSON.parse(readFileSync(join(BUILT, 'embed-files.json'), 'utf8'))]);
  // An index page that's already there is the user's, or belongs to an export of the whole site.
  return existsSync(join(folder, 'index.html')) ? files : files.set('index.html', EMBED_INDEX_PAGE);
}

async function siteFiles(site: string | null) {
  const files = builtFiles(
    readdirSync(BUILT, { recursive: true, withFileTypes: true })
      .filter((item) => item.isFile())
      .map((item) => relative(BUILT, join(item.parentPath, item.name)).replaceAll('\\', '/')),
  );
  // Loaded on demand, because it includes all texts.
  const { linkPreviewPages } = await import('../build/link-preview-pages');
  const pictures = readdirSync(join(BUILT, 'preview')).map((name) => name.replace(/\.jpg$/, ''));
  for (const { path, text } of linkPreviewPages(site, new Set(pictures))) files.set(path, text);
  return files;
}
