import { clamp } from '../../engine/utils';
import { estimateTextWidth, type Size } from '../primitives/geometry';

interface Cell extends Size {
  readonly termText: string;
  readonly termNumber: string;
  readonly label: string;
}

interface CellText {
  readonly text: string;
  readonly font: number;
  readonly x: number;
  readonly y: number;
  readonly isTerm: boolean;
}

/** A lower cell has its term before its command. */
export const TWO_LINES = 30;
/** The beginning of a command is a riddle in a narrower cell. */
const MIN_WIDTH_FOR_ELLIPSIS = 80;

/** The least width of a cell that shows a term and a command whole. Either may be empty. */
export function cellWidthFor(term: string, label: string, height: number): number {
  const lines = height >= TWO_LINES ? [term, label] : [`${term} ${label}`.trim()];
  return Math.ceil(Math.max(...lines.map((line) => estimateTextWidth(line, 12))) + 6.5);
}

/** The term above the command; in a low cell before it; and alone where the command has no room. */
export function cellTexts({ width, height, termText, termNumber, label: whole }: Cell): CellText[] {
  const room = width - 6;
  const fontFor = (text: string, most: number, space = room) =>
    Math.floor(clamp((space * 12) / Math.max(1, estimateTextWidth(text, 12)), 12, most));
  const centred = (text: string, font: number, isTerm: boolean, x = 0) => ({ text, font, x, y: font * 0.35, isTerm });
  const fits = (text: string, space = room) => estimateTextWidth(text, 12) <= space;
  // Where a request has its number, that matters more than its command.
  const label = fits(whole) ? whole : (/ (#\d+)$/.exec(whole)?.[1] ?? whole);
  if (termNumber === '') {
    const font = fontFor(label, clamp(height * 0.5, 12, 18));
    return [centred(fitText(label, room, font), font, false)];
  }
  if (label !== '' && height >= TWO_LINES && (fits(label) || width >= MIN_WIDTH_FOR_ELLIPSIS)) {
    const font = fontFor(label, clamp(height * 0.36, 12, 18));
    const term = fits(termText) ? termText : termNumber;
    return [
      { text: term, font: height >= 44 ? fontFor(term, 13) : 12, x: 0, y: -height * 0.12, isTerm: true },
      { text: fitText(label, room, font), font, x: 0, y: height * 0.04 + font * 0.78, isTerm: false },
    ];
  }
  const before = estimateTextWidth(`${termNumber} `, 12);
  if (label === '' || !fits(label, room - before))
    return [centred(termNumber, fontFor(termNumber, clamp(height * 0.45, 13, 20)), true)];
  const font = fontFor(label, 14, room - before);
  return [
    centred(termNumber, 12, true, -estimateTextWidth(label, font) / 2 - 1),
    centred(label, font, false, before / 2),
  ];
}

/** A text that is too wide ends in an ellipsis. */
export function fitText(text: string, width: number, font: number): string {
  if (estimateTextWidth(text, font) <= width) return text;
  const chars = [...text];
  while (chars.length > 1 && estimateTextWidth(`${chars.join('')}…`, font) > width) chars.pop();
  return `${chars.join('')}…`;
}
