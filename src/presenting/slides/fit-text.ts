/**
 * Shrinks text to fit its box on a slide. PowerPoint's own autofit would only do that once somebody edits the text.
 */
import type PptxGenJS from 'pptxgenjs';
import { estimateTextWidth } from '../../picture/primitives/geometry';

type Runs = readonly PptxGenJS.TextProps[];

/** In inches. */
interface Box {
  readonly w: number;
  readonly h: number;
}

/** In points, as are all other sizes here. */
const INCH = 72;
const PADDING = { x: 14.4, y: 7.2 };
const BULLET_INDENT = 27;
/** As a share of the font size. The slide master also puts a fifth of a line before each paragraph. */
const LINE = { height: 1.2, before: 0.24 };
/** How much wider a slide's font may be than ours. */
const WIDER = { regular: 1.05, bold: 1.13 };
const LEAST_SCALE = 0.3;

/** A line can break after a space, and around any CJK character. */
const WORDS = /\n|[\u2e80-\uffef]|[^ \n\u2e80-\uffef]+ *| +/g;

function heightOfParagraph(runs: Runs, width: number): number {
  const { fontSize = 18, paraSpaceAfter = 0, bullet } = runs[0].options ?? {};
  const room = width - (bullet ? BULLET_INDENT : 0);
  let [lines, used, breaks] = [1, 0, 0];
  for (const { text = '', options } of runs) {
    for (const word of text.match(WORDS) ?? []) {
      if (word === '\n') {
        [used, breaks] = [0, breaks + 1];
        continue;
      }
      const length = estimateTextWidth(word, fontSize) * WIDER[options?.bold ? 'bold' : 'regular'];
      if (used > 0 && used + length > room) [lines, used] = [lines + 1, 0];
      lines += Math.floor((used + length) / room);
      used = (used + length) % room;
    }
  }
  return (lines + breaks) * LINE.height * fontSize + (breaks + 1) * (LINE.before * fontSize + paraSpaceAfter);
}

function heightOf(runs: Runs, width: number): number {
  const paragraphs: PptxGenJS.TextProps[][] = [];
  for (const [i, run] of runs.entries()) {
    if (i === 0 || runs[i - 1].options?.breakLine) paragraphs.push([]);
    paragraphs[paragraphs.length - 1].push(run);
  }
  return paragraphs.reduce((sum, paragraph) => sum + heightOfParagraph(paragraph, width), 0);
}

const scaled = (runs: Runs, scale: number): PptxGenJS.TextProps[] =>
  runs.map(({ text, options: { fontSize = 18, paraSpaceAfter = 0, ...options } = {} }) => ({
    text,
    options: {
      ...options,
      fontSize: Math.round(fontSize * scale),
      // The gaps between paragraphs give way faster than the letters.
      paraSpaceAfter: Math.floor(paraSpaceAfter * scale ** 4),
    },
  }));

/** The text at its own size, or else at the largest size that fits. */
export function fittedText(runs: Runs, { w, h }: Box): PptxGenJS.TextProps[] {
  let scale = 1;
  while (scale > LEAST_SCALE && heightOf(scaled(runs, scale), w * INCH - PADDING.x) > h * INCH - PADDING.y)
    scale -= 0.02;
  return scaled(runs, scale);
}
