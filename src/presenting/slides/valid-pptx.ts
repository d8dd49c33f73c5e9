/** Mends what pptxgenjs writes against the standard, for which PowerPoint offers to repair a file. */
import { strFromU8, strToU8, unzipSync, type Zippable, zipSync } from 'fflate';

const PARAGRAPH = /<a:p>.*?<\/a:p>/gs;
const PROPERTIES = /<a:pPr\b[^>]*?(?:\/>|>.*?<\/a:pPr>)/gs;
const OVERRIDE = /<Override [^>]*?PartName="\/([^"]+)"[^>]*\/>/g;

/** It writes a paragraph's properties before each of its runs, but they may only stand first. */
const withFirstPropertiesOnly = (paragraph: string) =>
  paragraph.replace(PROPERTIES, (properties, at) => (at === '<a:p>'.length ? properties : ''));

/** The size of its bullets is the default, in a form that the standard's schema does not know. */
const mended = (xml: string) =>
  xml.replace(PARAGRAPH, withFirstPropertiesOnly).replaceAll('<a:buSzPct val="100000"/>', '');

/** `notesMasterIdLst` stays in its wrong place: the library's source warns that PowerPoint needs it there. */
export function withValidXml(pptx: Uint8Array): Uint8Array {
  const parts = unzipSync(pptx);
  const zip: Zippable = {};
  for (const [name, bytes] of Object.entries(parts)) {
    if (name.endsWith('/')) continue;
    // It declares a slide master for each slide, but writes only one.
    if (name === '[Content_Types].xml')
      zip[name] = strToU8(strFromU8(bytes).replace(OVERRIDE, (override, part) => (part in parts ? override : '')));
    else if (name.endsWith('.xml')) zip[name] = strToU8(mended(strFromU8(bytes)));
    else zip[name] = [bytes, { level: 0 }];
  }
  return zipSync(zip);
}
