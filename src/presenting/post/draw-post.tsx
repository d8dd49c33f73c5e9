/**
 * Draws a post as SVG, either as one picture with numbered steps or as the frames of a video. Both are cropped to their
 * content.
 */
import type { ReactNode } from 'react';
import type { SentenceSpan } from '../../engine/scenario-text';
import type { FilmFrames } from '../../figure/draw-animation';
import {
  around,
  captionAt,
  classesOf,
  type Drawing,
  fileOf,
  layOut,
  lineAt,
  linesOf,
  viewsOf,
  warningLookOf,
} from '../../figure/draw-stills';
import type { Box } from '../../picture/primitives/geometry';
import { directionOf } from '../../ui/text-direction';
import { altTextOf, framesOfPost, labelsOf, openingOf, type Post, type PostStill, stillsOfPost } from './post-stills';

/** The width of one step's picture. It's small because posts are read on phones too. */
const WIDTH = { alone: 520, paired: 440 };
/** Extra room for a lost entry, which falls out of its row and gets a label. Any room that isn't used is cropped. */
const HARM_ROOM = 110;
/** With more steps than this, the picture has two columns. */
const MAX_IN_ONE_COLUMN = 3;
/** The room for “2 / 6” at the right of an animation's title. */
const COUNTER = { width: 72, height: 25 };
const SAMPLE_MS = 200;
const MARGIN = 20;
const GAP = 32;
const INDENT = 30;
const SERIF = "'Source Serif 4', 'Raftarium Arrows', 'Noto Serif CJK SC', 'Songti SC', SimSun, serif";
const VOICE = { font: 18, leading: 25 };
/** How much wider captions are than `linesOf` estimates, because it assumes smaller and narrower type. */
const VOICE_WIDTH = 1.24;

/** A piece of the drawing. Blocks are stacked vertically. */
interface Block {
  readonly height: number;
  readonly drawn: ReactNode;
}

const NOTHING: Block = { height: 0, drawn: null };
const space = (height: number): Block => ({ height, drawn: null });
const moved = (x: number, y: number, drawn: ReactNode) => <g transform={`translate(${x} ${y})`}>{drawn}</g>;

const stacked = (blocks: readonly Block[]): Block =>
  blocks.reduce(
    (above, { height, drawn }) => ({
      height: above.height + height,
      drawn: [above.drawn, drawn && moved(0, above.height, drawn)],
    }),
    NOTHING,
  );

/** Without our fonts, captions aren't set in a serif, because its fallbacks vary too much in width. */
function wordsOf(spans: readonly SentenceSpan[], width: number, fontFaces: string, color = 'var(--ink)'): Block {
  const text = spans.map((span) => span.text).join('');
  const isBold = spans.flatMap((span) => Array<boolean>(span.text.length).fill(span.bold === true));
  const placement = directionOf(text) === 'rtl' && { x: width, direction: 'rtl' };
  let end = 0;
  const lines = linesOf(text, width / VOICE_WIDTH).map((line, row) => {
    const start = text.indexOf(line, end);
    end = start + line.length;
    const cuts = isBold.flatMap((bold, i) =>
      i === start || (i > start && i < end && bold !== isBold[i - 1]) ? i : [],
    );
    const y = VOICE.font + row * VOICE.leading;
    return (
      <text key={y} y={y} fontSize={VOICE.font} fill={color} {...placement}>
        {cuts.map((cut, i) => (
          <tspan key={cut} fontWeight={isBold[cut] ? 600 : 400}>
            {text.slice(cut, cuts[i + 1] ?? end)}
          </tspan>
        ))}
      </text>
    );
  });
  return { height: lines.length * VOICE.leading, drawn: fontFaces ? <g fontFamily={SERIF}>{lines}</g> : lines };
}

function labelOf(text: string, width: number, font: number, look: 'strong' | 'fault' | 'quiet'): Block {
  const leading = Math.round(font * 1.4);
  const lines = linesOf(text, (width * 15) / font);
  const drawn = captionAt(0, font, width, lines, { font, look, leading });
  return { height: lines.length * leading, drawn };
}

const warningOf = (still: PostStill, width: number) => labelOf(still.warning ?? '', width, 14, warningLookOf(still));

/** The width between the margins, or less if the post's maximum width demands it. */
const limited = (width: number, post: Post) => Math.min(width, (post.width ?? Infinity) - 2 * MARGIN);

const laidOut = (still: PostStill, post: Post, width: number) =>
  layOut(
    { ...still, warning: undefined },
    { texts: labelsOf(post), theme: 'light', width: limited(width, post) },
    still.view.arrangement === 'rows' ? HARM_ROOM : 0,
  );

/** The part of the stage inside `box`, centered in `width`. It may reach into the margins, and shrinks to fit them. */
function stageOf({ marks }: ReturnType<typeof layOut>, box: Box, width: number): Block {
  const drawn = moved(Math.round((width - box.width) / 2) - box.x, -box.y, viewsOf(marks));
  const scale = Math.floor((100 * (width + 2 * MARGIN)) / box.width) / 100;
  if (scale >= 1) return { height: box.height, drawn };
  const shrunk = <g transform={`scale(${scale})`}>{drawn}</g>;
  return { height: Math.ceil(box.height * scale), drawn: moved(Math.round((width * (1 - scale)) / 2), 0, shrunk) };
}

function sheetOf({ drawn, height }: Block, width: number, still: PostStill, post: Post, fontFaces: string) {
  const size = { width: width + 2 * MARGIN, height: Math.ceil(height) + 2 * MARGIN };
  const options = {
    texts: labelsOf(post),
    theme: post.theme === 'dark' ? 'dark' : 'light',
    hasBackground: true,
    title: post.part.title,
    fontFaces,
  } as const;
  return fileOf(moved(MARGIN, MARGIN, drawn), { ...size, still }, options);
}

/** Draws the numbered steps between the part's opening and its rule. A single step is drawn as just its picture. */
export function drawNumberedPicture(post: Post, fontFaces: string): Drawing {
  const stills = stillsOfPost(post);
  const last = stills[stills.length - 1];
  const columns = stills.length > MAX_IN_ONE_COLUMN && post.width === undefined ? 2 : 1;
  const panels = stills.map((still) => laidOut(still, post, columns > 1 ? WIDTH.paired : WIDTH.alone));
  if (stills.length === 1) {
    const [{ box }] = panels;
    const width = limited(box.width, post);
    return sheetOf(stacked([warningOf(last, width), stageOf(panels[0], box, width)]), width, last, post, fontFaces);
  }
  const column = limited(Math.max(WIDTH.paired, ...panels.map(({ box }) => box.width)), post);
  const width = columns * column + (columns - 1) * GAP;
  const heads = stills.map((still, i): Block => {
    const words = stacked([wordsOf(still.spans, column - INDENT, fontFaces), warningOf(still, column - INDENT)]);
    const number = viewsOf([lineAt(0, VOICE.font, String(i + 1), { font: 20, look: 'strong' })]);
    return { height: Math.max(VOICE.leading, words.height), drawn: [number, moved(INDENT, 0, words.drawn)] };
  });
  // Crop a scene's steps equally at the sides, and a row's steps equally at the top, so that the servers line up.
  const boxOf = (i: number, row: readonly number[]): Box => {
    const alike = (j: number) =>
      stills[j].trace === stills[i].trace && stills[j].view.arrangement === stills[i].view.arrangement;
    const { x, width } = around(
      panels.flatMap(({ box }, j) => (alike(j) ? box : [])),
      0,
    );
    const inRow = row.filter(alike).map((j) => panels[j].box);
    return { ...around(inRow, 0), x, width };
  };
  const { title, rule: closing } = post.part;
  const opening = openingOf(post);
  const rule = <rect width={width} height={1} fill="var(--rule)" />;
  const divider = stacked([space(16), { height: 16, drawn: rule }]);
  const rows = Array.from({ length: Math.ceil(stills.length / columns) }, (_, n): Block => {
    const row = [...stills.keys()].slice(n * columns, (n + 1) * columns);
    const height = Math.max(...row.map((i) => heads[i].height)) + 8;
    const cells = row.map((i) => stacked([{ ...heads[i], height }, stageOf(panels[i], boxOf(i, row), column)]));
    const drawn = cells.map((cell, i) => moved(i * (column + GAP), 0, cell.drawn));
    const isTop = n === 0 && title === '' && opening === '';
    return stacked([isTop ? NOTHING : divider, { height: Math.max(...cells.map((cell) => cell.height)), drawn }]);
  });
  const picture = stacked([
    labelOf(title, width, 26, 'strong'),
    wordsOf([{ text: opening }], width, fontFaces, 'var(--ink-2)'),
    ...rows,
    ...(closing === '' ? [] : [divider, wordsOf([{ text: closing, bold: true }], width, fontFaces)]),
  ]);
  return sheetOf(picture, width, last, post, fontFaces);
}

/** The frames of a video or an animated SVG, which are all the same size. Each is drawn on demand. */
export function drawFilm(post: Post, frameMs: number, fontFaces: string) {
  const frames = framesOfPost(post, frameMs);
  // A few frames a second are enough to find the box that holds all moving marks.
  const samples = new Set(
    frames.filter(({ animation }, n) => animation === null || n % Math.ceil(SAMPLE_MS / frameMs) === 0),
  );
  const sampled = new Map([...samples].map((one) => [one, laidOut(one, post, WIDTH.alone)]));
  const boxes = [...sampled.values()].map((one) => one.box);
  const box = around(boxes, 0);
  const width = limited(Math.max(WIDTH.paired, box.width), post);
  const held = [...new Set(frames.filter(({ animation }) => animation === null))];
  const tallest = (blockOf: (still: PostStill) => Block) => {
    const height = Math.max(...held.map((still) => blockOf(still).height));
    return (still: PostStill) => ({ ...blockOf(still), height });
  };
  const { length } = post.steps;
  const title = labelOf(post.part.title, width - (length > 1 ? COUNTER.width : 0), 18, 'strong');
  const headOf = ({ place }: PostStill): Block => {
    if (length === 1) return title;
    const counter = lineAt(width, 18, `${place + 1} / ${length}`, { key: 'counter', look: 'quiet', anchor: 'end' });
    return { height: Math.max(title.height, COUNTER.height), drawn: [title.drawn, place >= 0 && viewsOf([counter])] };
  };
  const poster = post.steps.findIndex(({ isPoster }) => isPoster);
  const [warning, words] = [
    tallest((one) => warningOf(one, width)),
    tallest(({ spans }) => wordsOf(spans, width, fontFaces)),
  ];
  const blockOf = (still: PostStill) =>
    stacked([
      headOf(still),
      warning(still),
      stageOf(sampled.get(still) ?? laidOut(still, post, WIDTH.alone), box, width),
      space(8),
      words(still),
    ]);
  const draw = (still: PostStill) => sheetOf(blockOf(still), width, still, post, fontFaces);
  let drawn = { still: frames[0], ...draw(frames[0]) };
  const frame = (n: number) => {
    if (frames[n] !== drawn.still) drawn = { still: frames[n], ...draw(frames[n]) };
    return drawn.svg;
  };
  const film: FilmFrames = {
    width: drawn.width,
    height: drawn.height,
    count: frames.length,
    frameMs,
    poster: frames.findLastIndex(({ place }) => poster < 0 || place === poster),
    name: post.part.title || labelsOf(post).name,
    described: [altTextOf(post)],
    isRepeat: (n) => frames[n] === frames[n - 1],
    contentOf: (n) => ({ drawn: moved(MARGIN, MARGIN, blockOf(frames[n]).drawn), classes: classesOf(frames[n]) }),
  };
  return { ...film, frame };
}
