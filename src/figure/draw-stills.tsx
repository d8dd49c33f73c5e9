/** Draws still pictures of the stage as SVG files, cropped to their content and without a heading or footer. */

import type { ReactNode } from 'react';
import type { Violation } from '../engine/invariants/safety-property';
import { rulesOffUntil } from '../engine/trace/rules-off';
import { splitToFit } from '../picture/marks/fit-text';
import { textMark } from '../picture/marks/label';
import { MarkView } from '../picture/marks/MarkView';
import { boxOfMark } from '../picture/marks/mark-box';
import type { Mark, TextMark } from '../picture/marks/mark-types';
import { type Box, boxAround, estimateTextWidth, type Size } from '../picture/primitives/geometry';
import { describeInLines } from '../picture/stage/describe-marks';
import { heightOfFootnotes } from '../picture/stage/points/footnotes';
import { stagePicture } from '../picture/stage/stage-picture';
import type { StageTexts } from '../picture/stage/stage-types';
import type { StageAnimation, StageMoment } from '../picture/stage/stage-view';
import { directionOf } from '../ui/text-direction';
import { stageHeightOf, USUAL_WIDTH } from './figure-content';
import { type DrawingTheme, escapeXml, type SvgNode, svgMarkup, svgTree } from './svg-markup';

export interface Still extends StageMoment {
  readonly broken: Violation<string> | null;
  /**
   * The caption below the picture. Outside a video, nothing is dimmed without one, because nothing would explain why.
   */
  readonly sentence?: string;
  /** A warning shown above the picture. */
  readonly warning?: string;
  /** In a video, the state of the animation from the previous still. */
  readonly animation?: StageAnimation | null;
}

export interface DrawingOptions {
  readonly texts: StageTexts;
  readonly theme: DrawingTheme;
  /** The width available for the layout, in pixels. The picture may need less. */
  readonly width?: number;
  /** The height available for the layout. By default, it depends on the cluster. */
  readonly height?: number;
  /** Names the picture for screen readers. */
  readonly title?: string | null;
  /**
   * Whether to draw a background. The `auto` theme always gets one, since the page around it may not change its theme.
   */
  readonly hasBackground?: boolean;
  /** The `@font-face` rules for our own fonts, with the font data embedded. Only browsers use them. */
  readonly fontFaces?: string;
}

export interface Drawing {
  readonly svg: string;
  readonly width: number;
  readonly height: number;
}

/** LibreOffice and PowerPoint only try the first font. Most systems have Arial or a substitute with the same widths. */
const FONTS = "Arial, 'Liberation Sans', Helvetica, 'Noto Sans CJK SC', 'PingFang SC', sans-serif";
const OWN_FONTS = `'Source Sans 3', 'Raftarium Arrows', ${FONTS}`;
const MARGIN = 6;
const SENTENCE = { font: 15, leading: 21, gap: 26 };

/** Arial is a little wider than the font that the layout assumes. */
const WIDER = 1.08;

/** Sites' names and round trips often reach the edge of the picture, where Arial would be cut off. */
const isAtEdge = (mark: Mark): mark is TextMark => mark.type === 'text' && /site|trips/.test(mark.key);
const boxesOf = (mark: Mark): Box[] =>
  mark.type === 'path'
    ? (mark.pieces ?? []).flat().map((point) => boxAround(point, 12))
    : [boxOfMark(isAtEdge(mark) ? { ...mark, font: mark.font * WIDER ** 2 } : mark) ?? []].flat();

export function around(boxes: readonly Box[], margin = MARGIN): Box {
  const x = Math.floor(Math.min(...boxes.map((box) => box.x))) - margin;
  const y = Math.floor(Math.min(...boxes.map((box) => box.y))) - margin;
  const right = Math.ceil(Math.max(...boxes.map((box) => box.x + box.width))) + margin;
  const bottom = Math.ceil(Math.max(...boxes.map((box) => box.y + box.height))) + margin;
  return { x, y, width: right - x, height: bottom - y };
}

/**
 * Wraps a caption. Lines can break at a space, unless a number follows it, before any Chinese character, and inside a
 * word that's too long for a line.
 */
export function linesOf(sentence: string, width: number): string[] {
  const lines: string[] = [];
  for (const paragraph of sentence.match(/.+/g) ?? []) {
    lines.push('');
    const words = paragraph.split(/(?<= )(?!\d)|(?=\p{sc=Han})/u);
    for (const word of words.flatMap((one) => splitToFit(one, width / WIDER, SENTENCE.font))) {
      if (lines.at(-1) !== '' && estimateTextWidth((lines.at(-1) + word).trim(), SENTENCE.font) * WIDER > width)
        lines.push('');
      lines[lines.length - 1] += word;
    }
  }
  return lines.map((line) => line.trim());
}

/** A line of text outside the stage. `y` is its baseline. */
export function lineAt(x: number, y: number, text: string, style?: Partial<TextMark>): TextMark {
  const font = style?.font ?? SENTENCE.font;
  return { ...textMark({ key: `line ${x} ${y}`, text, look: 'plain' }, x, y - font * 0.34, font, 'start'), ...style };
}

/** A warning is red only if something is wrong. An impossible start alone isn't. */
export const warningLookOf = ({ broken, trace, time }: Still) =>
  broken || rulesOffUntil(trace.run, time).length > 0 ? 'fault' : 'quiet';

/** @param y the baseline of the last line */
function warningAt(x: number, y: number, still: Still, width: number): TextMark[] {
  const look = warningLookOf(still);
  const lines = linesOf(still.warning ?? '', (width - 2 * MARGIN) / WIDER);
  return lines.map((line, i) => lineAt(x + MARGIN, y - (lines.length - 1 - i) * SENTENCE.leading, line, { look }));
}

/** @param moreHeight the height to add to a figure's usual height */
export function layOut(still: Still, { texts, width = USUAL_WIDTH, height: given }: DrawingOptions, moreHeight = 0) {
  const below = heightOfFootnotes(still.view.room?.labels ?? [], width);
  const height = given ?? stageHeightOf(still.trace.run.config.servers, still.view.arrangement) + below + moreHeight;
  // With sites, a step keeps its labels even without its caption, because they say how long its write took.
  const isTold = still.sentence || still.animation !== undefined || still.trace.run.config.sites;
  const { subject } = still.view;
  const view = isTold
    ? still.view
    : { ...still.view, subject: subject && { untold: subject.untold, points: subject.points }, isUncaptioned: true };
  const drawn = { ...still, view };
  const { marks, cuts } = stagePicture(drawn, still.animation ?? null, {
    size: { width, height },
    texts,
    broken: still.broken,
  });
  const boxes = [...marks.flatMap(boxesOf), ...cuts.flatMap(({ a, b }) => [boxAround(a, 4), boxAround(b, 4)])];
  const { x, y } = around(boxes);
  const warning = warningAt(x, y - MARGIN, still, width);
  // Bold Arial is wider still.
  const room = warning.flatMap(boxesOf).map((box) => ({ ...box, width: box.width * WIDER * WIDER }));
  return { still: drawn, marks, warning, box: around([...boxes, ...room]) };
}

type Panel = ReturnType<typeof layOut>;

/** Stacks the stills in one picture. */
export const drawStills = (stills: readonly Still[], options: DrawingOptions): Drawing =>
  drawPanels(panelsOf(stills, options), options);

/** Draws each still as its own picture. They're all cropped alike, so that nothing moves from one slide to the next. */
export const drawEachStill = (stills: readonly Still[], options: DrawingOptions): Drawing[] =>
  panelsOf(stills, options).map((panel) => drawPanels([panel], options));

const heightOfLines = (count: number) => count * SENTENCE.leading + (count > 0 ? MARGIN : 0);

function panelsOf(stills: readonly Still[], options: DrawingOptions): Panel[] {
  const panels = stills.map((still) => layOut(still, options));
  const boxes = panels.map(({ box }) => box);
  const box = around(boxes, 0);
  return panels.map((panel) => ({ ...panel, box }));
}

export const viewsOf = (marks: readonly Mark[]) => marks.map((mark) => <MarkView key={mark.key} mark={mark} />);

/**
 * An author's caption, in its own direction. `y` is the first baseline. Right-to-left lines are placed by their middles,
 * because viewers disagree about which end is their start.
 */
export function captionAt(
  x: number,
  y: number,
  width: number,
  lines: readonly string[],
  {
    font = SENTENCE.font,
    leading = SENTENCE.leading,
    ...style
  }: Partial<TextMark> & { readonly leading?: number } = {},
): ReactNode {
  const marks = lines.map((line, i) => lineAt(x, y + i * leading, line, { font, ...style }));
  if (directionOf(lines.join(' ')) === 'ltr') return viewsOf(marks);
  const atRight = (mark: TextMark): Mark => ({
    ...mark,
    x: x + width - estimateTextWidth(mark.text, font) / 2,
    anchor: 'middle',
  });
  return <g direction="rtl">{viewsOf(marks.map(atRight))}</g>;
}

function drawPanels(panels: readonly Panel[], options: DrawingOptions): Drawing {
  const { width } = panels[0].box;
  let height = -SENTENCE.gap;
  const drawn = panels.map(({ still, marks, warning, box }) => {
    const top = height + SENTENCE.gap;
    const lines = linesOf(still.sentence ?? '', width - 2 * MARGIN);
    height = top + box.height + heightOfLines(lines.length);
    const heading = warning.map(({ text, look }, i) =>
      lineAt(box.x + MARGIN, box.y + (i + 1) * SENTENCE.leading, text, { look }),
    );
    return (
      <g key={top} transform={`translate(${-box.x} ${top - box.y})`}>
        {viewsOf(marks)}
        {viewsOf(heading)}
        {captionAt(box.x + MARGIN, box.y + box.height + SENTENCE.font, width - 2 * MARGIN, lines)}
      </g>
    );
  });
  return fileOf(drawn, { width, height, still: panels[panels.length - 1].still }, options);
}

/** Wraps a drawing as an SVG file, with a description of `still` for screen readers. */
export function fileOf(
  drawn: ReactNode,
  { width, height, still }: Size & Pick<Panel, 'still'>,
  { texts, ...options }: DrawingOptions,
): Drawing {
  const described = describeInLines(still, { texts, broken: still.broken });
  return svgFileOf(drawn, { width, height, name: texts.name, described, classes: classesOf(still) }, options);
}

export const classesOf = ({ view }: Still) => ['stage-svg', `is-${view.arrangement}`];

interface FileContents extends Size {
  /** The title to use if the options have none. */
  readonly name: string;
  readonly described: readonly string[];
  readonly classes: readonly string[];
  readonly css?: string;
}

type FileOptions = Omit<DrawingOptions, 'texts'>;

export function svgFileOf(drawn: ReactNode, { classes, css, ...file }: FileContents, options: FileOptions): Drawing {
  return fileOfTree(svgTree(drawn, { classes, css, hasFont: Boolean(options.fontFaces) }), file, options);
}

export function fileOfTree(
  tree: readonly SvgNode[],
  { width, height, name, described }: Omit<FileContents, 'classes' | 'css'>,
  { theme, title, hasBackground, fontFaces }: FileOptions,
): Drawing {
  const background = <rect width={width} height={height} rx={theme === 'auto' ? 6 : 0} fill="var(--surface)" />;
  const behind = svgTree((hasBackground || theme === 'auto') && background, { classes: [] });
  const svg = [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}" role="img" font-family="${fontFaces ? OWN_FONTS : FONTS}" direction="ltr">`,
    ...(fontFaces ? [`<style>${escapeXml(fontFaces)}</style>`] : []),
    `<title>${escapeXml(title ?? name)}</title>`,
    `<desc>${escapeXml(described.join('\n'))}</desc>`,
    svgMarkup([...behind, ...tree], theme),
    '</svg>\n',
  ];
  return { svg: svg.join('\n'), width, height };
}
