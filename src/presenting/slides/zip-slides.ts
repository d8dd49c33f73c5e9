import { type ZipEntry, zipFiles } from '../../engine/share/zip';
import type { Language } from '../../i18n';
import sans from '../../ui/fonts/source-sans-3.woff2?url';
import serif from '../../ui/fonts/source-serif-4.woff2?url';
import type { LecturePlan } from '../plan/lecture-plan';
import { revealDeckHtml, slideImageName } from './reveal-deck';

/** The pictures alone, in the order of the slides. */
export const zipSlideImages = (pictures: readonly Uint8Array[]): Uint8Array =>
  zipFiles(pictures.map((picture, i) => [slideImageName(i).replace('pictures/', ''), picture]));

interface Deck {
  readonly zip: Uint8Array;
  /** Whether the deck has live embeds. Their code is fetched from the site, which may be unreachable. */
  readonly isLive: boolean;
}

/** A reveal.js deck that works without a network. Rejects if reveal.js cannot be loaded. */
export async function zipRevealDeck(
  plan: LecturePlan,
  pictures: readonly Uint8Array[],
  language: Language,
): Promise<Deck> {
  const [live, { default: reveal }, { default: style }, { default: notes }, { default: revealLicense }, license] =
    await Promise.all([
      loadLive().catch(() => null),
      import('../../../node_modules/reveal.js/dist/reveal.js?raw'),
      import('../../../node_modules/reveal.js/dist/reveal.css?raw'),
      import('../../../node_modules/reveal.js/dist/plugin/notes.js?raw'),
      import('../../../node_modules/reveal.js/LICENSE?raw'),
      import('../../../LICENSE?raw'),
    ]);
  const files: readonly ZipEntry[] = [
    ['index.html', revealDeckHtml(plan, language, live !== null)],
    ...pictures.map((picture, i) => [slideImageName(i), picture] as const),
    ['LICENSE', license.default],
    ['reveal/reveal.js', reveal],
    ['reveal/reveal.css', style],
    ['reveal/notes.js', notes],
    ['reveal/LICENSE', revealLicense],
    ...(await loadFonts().catch(() => [])),
    ...(live ?? []),
  ];
  return { zip: zipFiles(files), isLive: live !== null };
}

/** Loads the fonts for the deck. If they're missing, it still works with the system's fonts. */
async function loadFonts(): Promise<readonly ZipEntry[]> {
  const bytesOf = async (address: string) => new Uint8Array(await (await fetch(address)).arrayBuffer());
  return [
    ['fonts/source-serif-4.woff2', await bytesOf(serif)],
    ['fonts/source-sans-3.woff2', await bytesOf(sans)],
    ['fonts/OFL.txt', (await import('../../ui/fonts/OFL.txt?raw')).default],
  ];
}

/** Loads the embed and all its files, so that it can run from the deck's folder. */
async function loadLive(): Promise<readonly ZipEntry[]> {
  const [{ default: styles }, page, names] = await Promise.all([
    import('./live.css?raw'),
    textOf('embed.html'),
    textOf('embed-files.json'),
  ]);
  // Workers are left out, because they don't run from `file://`.
  const chunks = JSON.parse(names).filter((name: string) => name.startsWith('embed/'));
  const files = ['embed-start.js', 'licences.txt', ...chunks].map(
    async (name: string) => [`raftarium/${name}`, await textOf(name)] as const,
  );
  return [
    ['raftarium/embed.html', page.replace('</head>', (end) => `  <link rel="stylesheet" href="live.css" />\n  ${end}`)],
    ['raftarium/live.css', styles],
    ...(await Promise.all(files)),
  ];
}

async function textOf(name: string): Promise<string> {
  const response = await fetch(name);
  if (!response.ok) throw new Error(`${name} is missing.`);
  return response.text();
}
