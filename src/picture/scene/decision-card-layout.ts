/** The card beside a server that states its decision: the outcome, the reason, and a ballot strip for counts. */
import type { DecisionView, QuorumCount } from '../../engine/trace/decision-evidence';
import type { DecisionCardTexts } from '../../i18n/en/core/decision-cards';
import type { ViolationLocation } from './decision-to-show';
import { type Box, estimateTextWidth, type Point, type Size } from './geometry';
import type { LabelPlacer } from './label-placer';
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

/** A title, and a reason of two clauses, can stand on two lines. */
type Part = 'title' | 'titleStart' | 'titleEnd' | 'strip' | 'reason' | 'firstClause' | 'secondClause';

export const isDecisionCardTitlePart = (part: Part): boolean => part.startsWith('title');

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
  return {
    look: answer,
    title: texts.decided(decision),
    reason: evidence === null ? '' : texts.reason(evidence, other),
    count: evidence?.type === 'count' ? evidence : null,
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

type Lines = readonly (readonly Part[])[];

/** The line layouts of a card. `cost` is a penalty in pixels, added to the distance from the anchor. */
const SHAPES: readonly { readonly lines: Lines; readonly cost: number }[] = [
  { lines: [['title'], ['strip', 'reason']], cost: 0 },
  { lines: [['title', 'strip', 'reason']], cost: 45 },
  { lines: [['title'], ['strip'], ['reason']], cost: 90 },
  { lines: [['title'], ['strip'], ['firstClause'], ['secondClause']], cost: 110 },
  // Only where anything larger would cover other marks.
  { lines: [['title'], ['reason']], cost: 600 },
  { lines: [['title']], cost: 1200 },
  { lines: [['titleStart'], ['titleEnd']], cost: 1300 },
];

/** The layout penalty for using the smallest font, in pixels of distance. */
const SMALLEST_FONT_PENALTY = 150;

/** The width of the check or cross before the title, in font sizes. */
export const DECISION_ICON_WIDTH_EM = 1.1;

/** Takes the free place nearest to `anchor`, in the shape that fits best there, with no text smaller than `least`. */
export function placeDecisionCard(
  verdict: DecisionSummary,
  space: LabelPlacer,
  anchor: Point,
  font: number,
  least = 12,
): DecisionCardLayout {
  const tried = [...new Set([font, Math.max(least, Math.floor(font * 0.8))])].flatMap((size, smaller) =>
    SHAPES.map((shape) => {
      const { width, height, ...card } = layoutCard(verdict, shape.lines, size, least);
      const { box, cost } = space.near({ width, height }, anchor);
      return { card: { ...verdict, ...card, box }, cost: cost + shape.cost + smaller * SMALLEST_FONT_PENALTY };
    }),
  );
  const { card } = tried.reduce((best, one) => (one.cost < best.cost ? one : best));
  space.take(card.box);
  return card;
}

function layoutCard({ title, reason, count, look }: DecisionSummary, lines: Lines, font: number, least: number) {
  const strip =
    count &&
    voteTallyShape(
      count.rows,
      ((font > least + 1 ? MIN_VOTE_DOT_RADIUS_FOR_NAME : MIN_VOTE_DOT_RADIUS_FOR_DIGIT) * least) / 12,
      least,
    );
  const sign = look === 'open' ? 0 : font * DECISION_ICON_WIDTH_EM;
  const [, firstClause = reason, secondClause = ''] = /^(.+?(?:[,:] |[，：]))(.+)$/.exec(reason) ?? [];
  const half = Math.max(0, title.lastIndexOf(' ', title.length * 0.6)) || Math.ceil(title.length / 2);
  const [titleStart, titleEnd] = [title.slice(0, half), title.slice(half).trim()];
  const texts: Record<Part, string> = { title, titleStart, titleEnd, strip: '', reason, firstClause, secondClause };
  const sizeOf = (part: Part): Size | null => {
    if (part === 'strip') return strip && { width: strip.width, height: strip.height + 4 };
    const width = isDecisionCardTitlePart(part)
      ? sign + estimateTextWidth(texts[part], font) * 1.02
      : estimateTextWidth(texts[part], font);
    return texts[part] === '' ? null : { width, height: font * 1.25 };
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
      parts.push({ part, text: texts[part], x, y: top + height / 2 });
      x += size.width + pad.x;
    }
    right = Math.max(right, x);
    top += height;
  }
  return { width: Math.ceil(right), height: Math.ceil(top + pad.y), font, strip, parts };
}
