/** Finds some of the problems that would make PowerPoint offer to repair a file. */
import { posix } from 'node:path';
import { strFromU8, unzipSync } from 'fflate';

export const partsOfDeck = (pptx: Uint8Array): Record<string, string> =>
  Object.fromEntries(Object.entries(unzipSync(pptx)).map(([name, bytes]) => [name, strFromU8(bytes)]));

export function faultsOfDeck(parts: Record<string, string>): string[] {
  const found = (xml: string, pattern: RegExp) => [...xml.matchAll(pattern)].map(([, one]) => one);
  const missing = (names: readonly string[]) => names.filter((name) => !(name in parts)).map((name) => `no ${name}`);
  return Object.entries(parts).flatMap(([name, xml]) => {
    if (name === '[Content_Types].xml') return missing(found(xml, /PartName="\/([^"]+)"/g));
    if (name.endsWith('.rels')) {
      const targets = found(xml, /Target="([^"]+)"(?![^>]*External)/g);
      return missing(targets.map((target) => posix.join(posix.dirname(name), '..', target)));
    }
    const paragraphs = name.endsWith('.xml') ? found(xml, /<a:p>(.*?)<\/a:p>/gs) : [];
    return paragraphs.filter((one) => one.lastIndexOf('<a:pPr') > 0).map(() => `late properties in ${name}`);
  });
}
