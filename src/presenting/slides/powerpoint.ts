/** Exports a lecture as a PowerPoint file, with images for the diagrams and editable text for the rest. */
import { toBase64 } from '@exodus/bytes/base64.js';
import PptxGenJS from 'pptxgenjs';
import type { Sentence } from '../../engine/scenario-text';
import { withNoBreakSpaces } from '../../steps/attached-numbers';
import { indentedTextOf, withoutMarkup } from '../../tools/algorithm/listing-rows';
import {
  answeredQuestionOf,
  listItemsOf,
  printedSentenceOf,
  runningTitleOf,
  type SlideStep,
  stepNeedsFullWidth,
} from '../plan/lecture-plan';
import { fittedText } from './fit-text';
import { withValidXml } from './valid-pptx';

export interface DeckSlide {
  readonly step: SlideStep;
  /** Printed as plain text, because PowerPoint's own count would differ from the handout's. */
  readonly number: string;
  /** Null for a text slide. */
  readonly picture: { readonly png: Uint8Array; readonly description: string } | null;
  /** The public URL of the slide's interactive version, if there is one. */
  readonly url: string | null;
}

export interface DeckOptions {
  readonly title: string;
  readonly language: string;
  readonly withNotes: boolean;
  readonly linkLabel: string;
}

/** In inches, on a slide of 13.33 by 7.5. The pictures have the proportions of `.slide-picture--bare`. */
const TITLE = { x: 0.6, y: 0.3, w: 12.1, h: 0.7 };
const LAYOUTS = {
  words: { title: { x: 1.2, y: 0.9, w: 10.9, h: 1.4 }, body: { x: 1.2, y: 2.5, w: 10.9, h: 4.4 }, picture: null },
  poll: { title: { ...TITLE, x: 1.2, w: 10.9 }, body: { x: 1.2, y: 1.1, w: 10.9, h: 5.7 }, picture: null },
  beside: { title: TITLE, body: { x: 8, y: 1.1, w: 4.8, h: 5.7 }, picture: { x: 0.5, y: 1.1, w: 7.2, h: 5.9 } },
  above: { title: TITLE, body: { x: 0.6, y: 5.7, w: 12.1, h: 1.4 }, picture: { x: 1.55, y: 1.1, w: 10.24, h: 4.48 } },
} as const;

const COLORS = { ink: '16191D', quiet: '555C66', wrong: 'B3261E' };

const HEADING = { fontSize: 44, color: COLORS.ink } as const;
const PART_NAME = { fontSize: 24, color: COLORS.quiet, valign: 'bottom' } as const;

/** XML can't hold most control characters. */
const printable = (text: string) => text.replace(/(?![\n\t])[\p{Cc}\p{Cs}\ufffe\uffff]/gu, '');

/** pptxgenjs treats every line break as the end of a paragraph, and every bullet as the start of one. */
function paragraphOf({ spans }: Sentence, { bullet, ...style }: PptxGenJS.TextPropsOptions): PptxGenJS.TextProps[] {
  return spans.map(({ text, bold, italic }, i) => ({
    text: withNoBreakSpaces(printable(text)),
    options: {
      bold,
      italic,
      paraSpaceAfter: 10,
      ...style,
      ...(bullet && i === 0 && { bullet }),
      breakLine: i === spans.length - 1,
    },
  }));
}

function wordsOf(step: SlideStep, lang: string): PptxGenJS.TextProps[] {
  const lineOf = (text: string, style: PptxGenJS.TextPropsOptions) =>
    paragraphOf({ text, spans: [{ text }] }, { lang, ...style });
  if (step.isList || step.isCode) {
    const bullet = step.isNumbered ? { type: 'number' as const } : true;
    const style = { fontSize: step.isCode ? 16 : 22, ...(step.isList ? { bullet } : { paraSpaceAfter: 0 }) };
    return listItemsOf(step.sentence).flatMap((line) => paragraphOf(line, { lang, ...style }));
  }
  const length = [step.sentence.text, step.asks?.text, step.lines].join().replace(/\p{sc=Han}/gu, '  ').length;
  const isLong = length > 220 || step.ruleCode !== undefined;
  const besidePicture = isLong || stepNeedsFullWidth(step) ? 20 : 26;
  const fontSize = step.heading !== undefined ? (isLong ? 24 : 28) : step.hasNoCluster ? 40 : besidePicture;
  const sentence = paragraphOf(step.heading === undefined ? printedSentenceOf(step) : step.sentence, {
    lang,
    fontSize,
  });
  const answered = answeredQuestionOf(step);
  const question = answered ?? step.asks;
  const color = step.played === undefined ? COLORS.ink : COLORS.wrong;
  const poll = [
    ...(question ? paragraphOf(question, { lang, fontSize: fontSize - 4, bold: true }) : []),
    ...(step.lines ?? []).flatMap((line) => lineOf(line, { fontSize: fontSize - 4, color })),
  ];
  const code = (step.ruleCode ?? []).flatMap(({ rows }, _, all) =>
    rows.flatMap((row) =>
      lineOf(withoutMarkup(indentedTextOf(row)), { fontSize: all.length > 1 ? 14 : 20, paraSpaceAfter: 0 }),
    ),
  );
  return answered ? [...poll, ...sentence] : [...sentence, ...poll, ...code];
}

function layoutOf(step: SlideStep, hasPicture: boolean): keyof typeof LAYOUTS {
  if (hasPicture) return stepNeedsFullWidth(step) ? 'above' : 'beside';
  return step.heading === undefined ? 'poll' : 'words';
}

const dataUrlOf = (png: Uint8Array) => `image/png;base64,${toBase64(png)}`;

export async function powerPointOf(slides: readonly DeckSlide[], options: DeckOptions): Promise<Uint8Array> {
  const deck = new PptxGenJS();
  Object.assign(deck, { layout: 'LAYOUT_WIDE', title: printable(options.title), author: '', company: '', subject: '' });
  for (const [name, { title, body }] of Object.entries(LAYOUTS)) {
    const [heading, text] = name === 'words' ? [HEADING, 'top' as const] : [PART_NAME, 'middle' as const];
    deck.defineSlideMaster({
      title: name,
      objects: [
        {
          placeholder: {
            options: { name: 'title', type: 'title', ...title, ...heading, align: 'left', valign: 'bottom' },
            text: '',
          },
        },
        {
          placeholder: {
            options: { name: 'body', type: 'body', ...body, color: COLORS.ink, valign: text },
            text: '',
          },
        },
      ],
    });
  }
  for (const { step, number, picture, url } of slides) {
    const layout = layoutOf(step, picture !== null);
    const lang = step.voice?.language ?? options.language;
    const slide = deck.addSlide({ masterName: layout });
    const title = {
      text: printable(step.heading ?? runningTitleOf(step) ?? options.title),
      options: { lang, fontSize: (layout === 'words' ? HEADING : PART_NAME).fontSize },
    };
    slide.addText(fittedText([title], LAYOUTS[layout].title), { placeholder: 'title' });
    slide.addText(fittedText(wordsOf(step, lang), LAYOUTS[layout].body), { placeholder: 'body' });
    // A heading such as "The rule" doesn't say which part it belongs to, so add the part's title above it.
    if (step.inPart && step.heading !== undefined && step.heading !== step.inPart.title)
      slide.addText(printable(step.inPart.title), { ...TITLE, ...PART_NAME, x: LAYOUTS.words.title.x, lang });
    if (picture !== null)
      slide.addImage({
        data: dataUrlOf(picture.png),
        altText: printable(picture.description),
        ...LAYOUTS[layout].picture,
      });
    slide.addText(number, { x: 12.1, y: 6.95, w: 0.8, h: 0.35, fontSize: 12, color: COLORS.quiet });
    if (options.withNotes && step.notes) slide.addNotes(printable(step.notes));
    if (url === null) continue;
    slide.addText([{ text: options.linkLabel, options: { hyperlink: { url }, lang } }], {
      x: 8,
      y: 6.95,
      w: 4,
      h: 0.35,
      fontSize: 12,
    });
  }
  return withValidXml((await deck.write({ outputType: 'uint8array' })) as Uint8Array);
}
