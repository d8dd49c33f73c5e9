/**
 * Writes tracks as SVG's own animation elements (SMIL), which play even in an `<img>`. Each runs only while its value
 * changes, because a viewer redraws the image for as long as any is running.
 *
 * The elements' own attributes show the last frame, so nothing runs during the final pause. The loop has to restart
 * there, because WebKit never undoes an animation that's still running when it's given its next start.
 */
import type { SvgElement } from './svg-markup';
import { type FrameSpan, type Held, NEUTRAL, NUMBER, type Track } from './svg-tracks';

/** The ID of the element that loops, from whose start all others count their time. */
const CLOCK = 't';

/** A value that holds for this many frames ends an animation. A shorter hold is cheaper to write as part of it. */
const LONG_HOLD = 12;

/** How far an interpolated value may be from the frame's own. */
const toleranceOf = (name: string, value: string) =>
  name === 'opacity' ? 0.08 : value.startsWith('scale') ? 0.03 : name === 'stroke-dashoffset' ? 1 : 0.3;

interface Keyframe {
  readonly frame: number;
  readonly value: string;
}

const element = (tag: string, attributes: SvgElement['attributes']): SvgElement => ({ tag, attributes, children: [] });

const short = (value: number, digits: number) => `${Number(value.toFixed(digits))}`;

/** Most of a file is these lists, so they leave out leading zeros. */
const listOf = (values: readonly string[]) => values.join(';').replace(/\b0\./g, '.');

export function animatedTreeOf(tracks: readonly Track[], { count, frameMs }: Record<'count' | 'frameMs', number>) {
  const seconds = (frames: number) => `${short((frames * frameMs) / 1000, 3)}s`;
  let busyUntil = 0;
  const timingOf = ({ from, to }: FrameSpan) => {
    busyUntil = Math.max(busyUntil, to);
    return { begin: `${CLOCK}.begin+${seconds(from)}`, dur: seconds(to - from) };
  };

  const animationOf = (name: string, run: readonly Held[]): SvgElement => {
    const span = { from: run[0].from, to: run[run.length - 1].to };
    // `set` can't change a transform.
    if (run.length === 1 && name !== 'transform')
      return element('set', { attributeName: name, to: run[0].value, ...timingOf(span) });
    const keyframes = keyframesOf(run, toleranceOf(name, run[0].value));
    const values = keyframes.map(({ value }) => value.replace(/^\w+\(|\)$/g, ''));
    const length = span.to - span.from;
    const keyTimes = keyframes.map(({ frame }) => short((frame - span.from) / length, `${length}`.length + 1));
    return element(name === 'transform' ? 'animateTransform' : 'animate', {
      attributeName: name,
      ...(name === 'transform' && { type: run[0].value.split('(')[0] }),
      ...timingOf(span),
      values: listOf(values),
      ...(keyframes.length > 2 && { keyTimes: listOf(keyTimes) }),
    });
  };

  const write = (track: Track, parentShown: readonly FrameSpan[]): SvgElement => {
    const attributes = { ...track.element.attributes };
    const animations: SvgElement[] = [];
    const isInLastFrame = track.shown.at(-1)?.to === count;
    if (framesIn(track.shown) < framesIn(parentShown)) {
      if (!isInLastFrame) attributes.display = 'none';
      const to = isInLastFrame ? 'none' : 'inline';
      for (const span of isInLastFrame ? gapsBefore(track.shown) : track.shown)
        animations.push(element('set', { attributeName: 'display', to, ...timingOf(span) }));
    }
    for (const [name, series] of track.values) {
      const usual = ((isInLastFrame ? undefined : series.find(isLong)) ?? series[series.length - 1]).value;
      attributes[name] = usual;
      if (usual === NEUTRAL[name]) delete attributes[name];
      for (const run of runsOf(series, count))
        if (run.length > 1 || run[0].value !== usual) animations.push(animationOf(name, run));
    }
    const { tag, children } = track.element;
    const inside = tag === 'text' ? children : track.children.map((child) => write(child, track.shown));
    return { tag, attributes, children: [...inside, ...animations] };
  };

  const written = tracks.map((track) => write(track, [{ from: 0, to: count }]));
  const rest = (count - busyUntil) / 2;
  const loop = { begin: `0s;${CLOCK}.end+${seconds(rest)}`, dur: seconds(count - rest) };
  return [element('set', { id: CLOCK, attributeName: 'opacity', to: '1', ...loop }), ...written];
}

const framesIn = (spans: readonly FrameSpan[]) => spans.reduce((sum, { from, to }) => sum + to - from, 0);

const gapsBefore = (spans: readonly FrameSpan[]): FrameSpan[] =>
  spans.map(({ from }, i) => ({ from: spans[i - 1]?.to ?? 0, to: from })).filter(({ from, to }) => from < to);

const isLong = ({ from, to }: FrameSpan) => to - from >= LONG_HOLD;

/** Splits a series where its element is out of sight, around each long hold, and before the final pause. */
function runsOf(series: readonly Held[], count: number): Held[][] {
  const runs: Held[][] = [];
  for (const [i, held] of series.entries()) {
    const before = series[i - 1];
    if (before?.to === held.from && !isLong(before) && !isLong(held) && held.to < count)
      runs[runs.length - 1].push(held);
    else runs.push([held]);
  }
  return runs;
}

/** Keeps only the frames at which the value stops changing linearly. */
function keyframesOf(run: readonly Held[], tolerance: number): Keyframe[] {
  const points = run.flatMap(({ from, to, value }, i) => {
    const numbers = (value.match(NUMBER) ?? []).map(Number);
    const frames = new Set([from, i === run.length - 1 ? to : to - 1]);
    return [...frames].map((frame) => ({ frame, value, numbers }));
  });
  const isStraight = (first: number, last: number) => {
    const [a, b] = [points[first], points[last]];
    return points.slice(first + 1, last).every(({ frame, numbers }) => {
      const share = (frame - a.frame) / (b.frame - a.frame);
      return numbers.every((n, k) => Math.abs(a.numbers[k] + (b.numbers[k] - a.numbers[k]) * share - n) <= tolerance);
    });
  };
  const kept = [0];
  for (let i = 2; i < points.length; i++) if (!isStraight(kept[kept.length - 1], i)) kept.push(i - 1);
  return [...kept, points.length - 1].map((i) => points[i]);
}
