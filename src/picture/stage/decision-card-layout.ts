/** The card beside a server that states its decision: the outcome, the reason, and a ballot strip for counts. */
import type { DecisionView, QuorumCount } from '../../engine/trace/decision-evidence';
import type { DecisionCardTexts } from '../../i18n/en/core/decision-cards';
import { type Box, estimateTextWidth, type Point, type Size } from '../primitives/geometry';
import type { LabelPlacer } from '../primitives/label-placer';
import type { ViolationLocation } from './decision-to-show';
import {
  MIN_VOTE_DOT_RADIUS_FOR_DIGIT,
  MIN_VOTE_DOT_RADIUS_FOR_NAME,
  type VoteTallyShape,
  voteTallyShape,
} from './vote-tally-layout';

export interface DecisionSummary {
  readonly look: DecisionView['answer'] | 'broken';
  readonly title: string;
  /** Empty if there is none. */
  readonly reason: string;
  readonly count: QuorumCount | null;
}

type Part = 'title' | 'strip' | 'reason';

export interface DecisionCardLayout extends DecisionSummary {
  readonly box: Box;
  readonly font: number;
  readonly strip: VoteTallyShape | null;
  /** The left middle of each part that is shown, relative to the box. */
  readonly parts: readonly (Point & { readonly part: Part; readonly text: string })[];
}

export function decisionSummaryOf(decision: DecisionView, texts: DecisionCardTexts): DecisionSummary {
  const { question, answer, evidence, asker } = decision;
  // In Zab, a vote may be passed on by a third server.
  const other = question.type === 'vote' ? question.candidate : asker;
  // A check or a cross answers a request, and says nothing else.
  const isAnswer = !['overwrite', 'commit', 'stepDown', 'read', 'compact'].includes(question.type);
  return {
    look: isAnswer ? answer : 'open',
    title: texts.decided(decision),
    reason: evidence === null ? '' : texts.reason(evidence, other),
    count: evidence?.type === 'count' && question.type !== 'adopt' ? evidence : null,
  };
}

export function violationSummaryOf(
  { property, servers, index, election }: ViolationLocation,
  texts: DecisionCardTexts,
): DecisionSummary {
  const shared = { look: 'broken', count: null } as const;
  if (election === null) {
    return { ...shared, title: texts.broken(property), reason: index === 0 ? '' : texts.brokenEntry(servers, index) };
  }
  const reason = election.voters.length === 0 ? '' : texts.votedForBoth(election.voters);
  return { ...shared, title: texts.twoLeaders(election.term), reason };
}

interface CardShape {
  readonly lines: readonly (readonly Part[])[];
  /** Longer texts wrap, in font sizes. */
  readonly width?: number;
  /** The radius of pips that are too small for names. */
  readonly pip?: number;
  /** A penalty in pixels, added to the distance from the anchor. */
  readonly cost: number;
}

const STACKED: CardShape['lines'] = [['title'], ['strip'], ['reason']];

const SHAPES: readonly CardShape[] = [
  { lines: [['title'], ['strip', 'reason']], cost: 0 },
  { lines: [['title', 'strip', 'reason']], cost: 45 },
  { lines: STACKED, cost: 90 },
  { lines: STACKED, width: 13, cost: 110 },
  { lines: STACKED, width: 10, cost: 170 },
  { lines: STACKED, width: 7.6, cost: 240 },
  // Only where anything larger would cover other marks.
  { lines: [['title'], ['reason']], cost: 600 },
  { lines: [['title'], ['reason']], width: 9, cost: 700 },
  { lines: [['title'], ['strip']], width: 7.6, cost: 1000 },
  { lines: [['title'], ['strip']], width: 7, pip: 4.5, cost: 1100 },
  { lines: [['title']], cost: 1200 },
  { lines: [['title']], width: 9.5, cost: 1300 },
  { lines: [['title']], width: 7.6, cost: 1400 },
];

/** The layout penalty for using the smallest font, in pixels of distance. */
const SMALLEST_FONT_PENALTY = 150;

/** What the box of a card may cover without hiding it, in square pixels. */
const ROUND_CORNER_AREA = 12;

/** The width of the check or cross before the title, in font sizes. */
export const DECISION_ICON_WIDTH_EM = 1.1;

/**
 * Takes the free place nearest to `anchor`, in the shape that fits best there, with no text smaller than `least`.
 * Null if the picture is too small for any.
 */
export function placeDecisionCard(
  verdict: DecisionSummary,
  space: LabelPlacer,
  anchor: Point,
  font: number,
  least = 12,
): DecisionCardLayout | null {
  let best: { card: DecisionCardLayout; cost: number } | null = null;
  for (const size of new Set([font, Math.max(least, Math.floor(font * 0.8))])) {
    for (const shape of SHAPES) {
      const penalty = shape.cost + (size === font ? 0 : SMALLEST_FONT_PENALTY);
      if (best !== null && penalty >= best.cost) break;
      const { width, height, ...card } = layoutCard(verdict, shape, size, least);
      const { box, cost } = space.near({ width, height }, anchor, Infinity, (best?.cost ?? Infinity) - penalty);
      if (space.coveredBy(box) <= ROUND_CORNER_AREA && (best === null || cost + penalty < best.cost))
        best = { card: { ...verdict, ...card, box }, cost: cost + penalty };
    }
  }
  if (best !== null) space.take(best.card.box);
  return best?.card ?? null;
}

/** Breaks a text between its clauses, and then between its words. A number stays with the word before it. */
function wrapText(text: string, width: number, font: number): string[] {
  const fits = (line: string) => estimateTextWidth(line.trim(), font) <= width;
  if (fits(text)) return [text];
  return (text.match(/[^,:，：]+.?/g) ?? []).flatMap((clause) => {
    const lines: string[] = [];
    for (const word of clause.match(/\S+(?: \d\S*)? ?/g) ?? []) {
      if (lines.length > 0 && fits(lines.at(-1) + word)) lines[lines.length - 1] += word;
      else lines.push(word);
    }
    return lines.map((line) => line.trim());
  });
}

function layoutCard({ title, reason, count, look }: DecisionSummary, shape: CardShape, font: number, least: number) {
  const strip =
    count &&
    voteTallyShape(
      count.rows,
      shape.pip ?? ((font > least + 1 ? MIN_VOTE_DOT_RADIUS_FOR_NAME : MIN_VOTE_DOT_RADIUS_FOR_DIGIT) * least) / 12,
      least,
    );
  const sign = look === 'open' ? 0 : font * DECISION_ICON_WIDTH_EM;
  const texts: Record<Part, string> = { title, strip: '', reason };
  const lines = shape.lines.flatMap((line) => {
    if (shape.width === undefined) return [line.map((part) => ({ part, text: texts[part] }))];
    const [part] = line;
    const room = shape.width * font - (part === 'title' ? sign : 0);
    return wrapText(texts[part], room, font).map((text) => [{ part, text }]);
  });
  const sizeOf = ({ part, text }: { part: Part; text: string }): Size | null => {
    if (part === 'strip') return strip && { width: strip.width, height: strip.height + 4 };
    const width = estimateTextWidth(text, font);
    return text === '' ? null : { width: part === 'title' ? sign + width * 1.02 : width, height: font * 1.25 };
  };
  const pad = { x: font * 0.55, y: font * 0.24 };
  const parts: DecisionCardLayout['parts'][number][] = [];
  let [right, top] = [0, pad.y];
  for (const line of lines) {
    const height = Math.max(...line.map((part) => sizeOf(part)?.height ?? 0));
    let x = pad.x;
    for (const part of line) {
      const size = sizeOf(part);
      if (size === null) continue;
      // A drawn file has the viewer's font, whose bold letters may be a tenth wider.
      if (x > pad.x && parts.at(-1)?.part === 'title') x *= 1.08;
      parts.push({ ...part, x, y: top + height / 2 });
      x += size.width + pad.x;
    }
    right = Math.max(right, x);
    top += height;
  }
  return { width: Math.ceil(right), height: Math.ceil(top + pad.y), font, strip, parts };
}
