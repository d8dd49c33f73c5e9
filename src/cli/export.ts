/** `raftarium export DIR`: writes the page and the embed as files for any static host. */
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { EMBED_FILES, EMBED_INDEX_PAGE } from '../engine/share/embed-files';
import { parseCommandLine, printHelpIfAsked, printUsageError } from './arguments';
import { PACKAGE_ROOT } from './package-info';

const HELP = `
Writes the page and the embed to a folder that you can serve from any path on a static host.

  raftarium export DIR [--site https://your.host/path/] [--embed]

  --embed       export only the files that embeds and figures need
  --site URL    the public URL of the folder, which enables preview images for chapter and scenario links
`;

export async function main(argv: string[]): Promise<number> {
  if (printHelpIfAsked(argv, HELP)) return 0;
  const read = parseCommandLine(argv, { site: { type: 'string' }, embed: { type: 'boolean' } });
  if (!read.ok) return printUsageError('export', read.error);
  const { flags, positionals } = read.value;
  const site = typeof flags.site === 'string' ? flags.site : null;
  if (positionals.length !== 1) return printUsageError('export', 'specify one folder to write to');
  if (site !== null && !/^https?:\/\/[^\s?#]+$/.test(site)) {
    return printUsageError('export', `--site must be a URL such as https://your.host/path/, not "${site}"`);
  }
  const [folder] = positionals;
  try {
    const isOther = existsSync(folder) && readdirSync(folder).length > 0 && !existsSync(join(folder, 'embed-deck.js'));
    if (isOther) return printUsageError('export', `${folder} contains other files; choose a new folder`);
    if (flags.embed) writeEmbed(folder);
    else await write(folder, site);
  } catch (error) {
    process.stderr.write(`export: ${error instanceof Error ? error.message : String(error)}\n`);
    return 1;
  }
  process.stdout.write(`The ${flags.embed ? 'embed' : 'page'} is in ${folder}\n`);
  return 0;
}

function writeEmbed(folder: string): void {
  const built = join(PACKAGE_ROOT, 'dist');
  const names = [...EMBED_FILES, ...JSON.parse(readFileSync(join(built, 'embed-files.json'), 'utf8'))];
  for (const name of names) cpSync(join(built, name), join(folder, name));
  // If a full site was exported here before, keep its index page.
  if (!existsSync(join(folder, 'index.html'))) writeFileSync(join(folder, 'index.html'), EMBED_INDEX_PAGE);
}

async function write(folder: string, site: string | null): Promise<void> {
  cpSync(join(PACKAGE_ROOT, 'dist'), folder, { recursive: true });
  // Loaded on demand, because it includes all texts.
  const { linkPreviewPages } = await import('../build/link-preview-pages');
  const pictures = readdirSync(join(folder, 'preview')).map((name) => name.replace(/\.jpg$/, ''));
  for (const { path, text } of linkPreviewPages(site, new Set(pictures))) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
}
