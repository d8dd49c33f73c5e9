/** Fixes the invalid XML that pptxgenjs writes, which would make PowerPoint offer to repair the file. */
import { strFromU8, strToU8, unzipSync, type Zippable, zipSync } from 'fflate';

const PARAGRAPH = /<a:p>.*?<\/a:p>/gs;
const PROPERTIES = /<a:pPr\b[^>]*?(?:\/>|>.*?<\/a:pPr>)/gs;
const OVERRIDE = /<Override [^>]*?PartName="\/([^"]+)"[^>]*\/>/g;

/** pptxgenjs repeats a paragraph's properties before each text run, but they're only allowed at the start. */
const withFirstPropertiesOnly = (paragraph: string) =>
  paragraph.replace(PROPERTIES, (properties, at) => (at === '<a:p>'.length ? properties : ''));

/**
 * Removes the repeated paragraph properties and the bullet size, which is just the default but in a form that the
 * schema doesn't allow.
 */
const mended = (xml: string) =>
  xml.replace(PARAGRAPH, withFirstPropertiesOnly).replaceAll('<a:buSzPct val="100000"/>', '');

/**
 * Repairs a file. `notesMasterIdLst` stays in the wrong place, because pptxgenjs's source warns that PowerPoint needs
 * it there.
 */
export function withValidXml(pptx: Uint8Array): Uint8Array {
  const parts = unzipSync(pptx);
  const zip: Zippable = {};
  for (const [name, bytes] of Object.entries(parts)) {
    if (name.endsWith('/')) continue;
    // pptxgenjs declares a slide master for each slide, but writes only one.
    if (name === '[Content_Types].xml')
      zip[name] = strToU8(strFromU8(bytes).replace(OVERRIDE, (override, part) => (part in parts ? override : '')));
    else if (name.endsWith('.xml')) zip[name] = strToU8(mended(strFromU8(bytes)));
    else zip[name] = [bytes, { level: 0 }];
  }
  return zipSync(zip);
}
