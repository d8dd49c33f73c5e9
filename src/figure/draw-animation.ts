/** Draws a film as one SVG file that plays without scripts. */
import type { ReactNode } from 'react';
import { roundToTenth, type Size } from '../picture/primitives/geometry';
import { type Drawing, type DrawingOptions, fileOfTree } from './draw-stills';
import { animatedTreeOf } from './smil';
import { type SvgElement, type SvgNode, svgTree } from './svg-markup';
import { addFrame, finishTracks, type Track } from './svg-tracks';

/** Frames of the same size that end in a pause, such as those from `drawFilm`. */
export interface FilmFrames extends Size {
  readonly count: number;
  readonly frameMs: number;
  /** The frame to show where the animation doesn't play. */
  readonly poster: number;
  /** The title and the description, for screen readers. */
  readonly name: string;
  readonly described: readonly string[];
  /** Whether the nth frame is the same as the one before it. */
  isRepeat(n: number): boolean;
  /** The nth frame, with the classes of its `<svg>` element. */
  contentOf(n: number): { readonly drawn: ReactNode; readonly classes: readonly string[] };
}

/** The `frameMs` of a film for an animation. The viewer interpolates between frames, so the motion is smoother. */
export const ANIMATION_FRAME_MS = 80;

/** How long to work before letting the page show the progress. */
const SLICE_MS = 50;

/**
 * The poster is the default, so it's what office apps and readers who prefer reduced motion get. As in
 * `svgMarkup`, `:is()` hides the rules from LibreOffice.
 */
const PLAYS =
  '@media screen and (prefers-reduced-motion:no-preference){:is(#film){display:inline}:is(#still){display:none}}';

/**
 * For a post, pass `drawFilm(post, ANIMATION_FRAME_MS, '')`. Returns null if it's canceled.
 *
 * @param progress receives the progress, from 0 to 1, and returns false to cancel
 */
export async function drawAnimation(
  film: FilmFrames,
  progress: (part: number) => boolean,
  { theme = 'auto', hasBackground }: Partial<Pick<DrawingOptions, 'theme' | 'hasBackground'>> = {},
): Promise<Drawing | null> {
  const tracks: Track[] = [];
  const known = new Map();
  let still: readonly SvgNode[] = [];
  let reported = performance.now();
  for (let from = 0, to = 1; from < film.count; from = to++) {
    while (to < film.count && film.isRepeat(to)) to++;
    const { drawn, classes } = film.contentOf(from);
    const nodes = svgTree(drawn, { classes, drawn: known });
    if (from <= film.poster) still = nodes;
    addFrame(tracks, nodes.map(withDashedRims), from, to);
    if (performance.now() - reported < SLICE_MS) continue;
    if (!progress(to / film.count)) return null;
    await new Promise((done) => setTimeout(done));
    reported = performance.now();
  }
  finishTracks(tracks);
  const tree: SvgElement[] = [
    { tag: 'style', attributes: {}, children: [PLAYS] },
    { tag: 'g', attributes: { id: 'still' }, children: still },
    { tag: 'g', attributes: { id: 'film', display: 'none' }, children: animatedTreeOf(tracks, film) },
  ];
  return progress(1) ? fileOfTree(tree, film, { theme, hasBackground }) : null;
}

/** A timer's arc can't be interpolated, but the length of a circle's dash changes at a steady rate. */
function withDashedRims(node: SvgNode): SvgNode {
  if (typeof node === 'string') return node;
  const { tag, mark, attributes } = node;
  if (mark !== undefined && mark.type !== 'rim') return node;
  if (mark === undefined || tag !== 'path') return { ...node, children: node.children.map(withDashedRims) };
  const r = roundToTenth(mark.r - mark.thickness / 2);
  const length = 2 * Math.PI * r;
  const circle = {
    r: `${r}`,
    transform: 'rotate(-90)',
    fill: 'none',
    stroke: attributes.fill,
    'stroke-width': `${roundToTenth(mark.thickness)}`,
    'stroke-dasharray': `${Math.ceil(length)}`,
    'stroke-dashoffset': `${roundToTenth(Math.ceil(length) - length * mark.fraction)}`,
  };
  return { tag: 'circle', attributes: circle, children: [] };
}
