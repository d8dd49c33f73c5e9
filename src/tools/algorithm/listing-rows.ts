/** The pseudocode in one language, for the pane, for print, and as plain text. */
import { articleSectionOf } from '../../content/listing-links';
import { type AnyLine, flatten } from '../../engine/listing/interpreter';
import { LISTING } from '../../engine/listing/listing';
import type { ListingTexts } from '../../i18n';

export interface ListingRow {
  readonly line: AnyLine;
  readonly depth: number;
  /** The line number, or "+" for a line added by turning a rule off, so that other lines keep their numbers. */
  readonly number: string;
  /** The line's text, with keywords between asterisks. */
  readonly text: string;
  /** The correct line, if a rule switch has replaced it. */
  readonly replaced: string | undefined;
  readonly reason: string | undefined;
  /** The anchor of the article's section about this line. */
  readonly section: string | undefined;
}

const NUMBERS = new Map(flatten(LISTING).map(({ line }, i) => [line.id, String(i + 1)]));

const daggerOf = ({ isChoice }: AnyLine) => (isChoice ? '\u00a0†' : '');

/** The rows of each block, starting with its heading. */
export function listingBlocks(texts: ListingTexts, listing = LISTING): ListingRow[][] {
  const { lines, reasons }: Record<'lines' | 'reasons', Record<string, string>> = texts;
  return listing.map((heading) =>
    flatten([heading]).map(({ line, depth }) => ({
      line,
      depth,
      number: NUMBERS.get(line.id) ?? '+',
      text: lines[line.variant ?? line.id] + daggerOf(line),
      replaced: line.variant && lines[line.id] + daggerOf(line),
      reason: reasons[line.id],
      section: articleSectionOf(line.id, heading.id),
    })),
  );
}

/** The rows of some lines, in the listing's order, with the heading of each one's block. */
export function excerptRows(texts: ListingTexts, lines: readonly string[], listing = LISTING): ListingRow[] {
  return listingBlocks(texts, listing).flatMap(([heading, ...body]) => {
    const chosen = body.filter(({ line }) => lines.includes(line.id));
    return chosen.length === 0 ? [] : [heading, ...chosen];
  });
}

export const withoutMarkup = (text: string): string => text.replaceAll('*', '').replaceAll('\u00a0', ' ');

/** A row as indented plain text for slides. The indent is wide because the slides' font has narrow spaces. */
export const indentedTextOf = ({ depth, text }: ListingRow): string => '      '.repeat(depth) + text;

export function listingAsText(texts: ListingTexts): string {
  const blocks = listingBlocks(texts).map((rows) =>
    rows.flatMap(({ depth, text, reason }) =>
      [...(reason ? [`// ${reason}`] : []), text].map((one) => '    '.repeat(depth) + one),
    ),
  );
  const notation = [texts.notation, ...[...texts.conventions, texts.choice].map((one) => `- ${one}`)];
  return withoutMarkup(`${[[texts.title], ...blocks, notation].map((lines) => lines.join('\n')).join('\n\n')}\n`);
}
