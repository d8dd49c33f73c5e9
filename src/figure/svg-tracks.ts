/** Follows each element through the frames of a film. */
import { groupBy, memoize } from '../engine/utils';
import type { SvgElement, SvgNode } from './svg-markup';

/** The frames from `from` up to, but not including, `to`. */
export interface FrameSpan {
  readonly from: number;
  to: number;
}

/** An attribute's value, for as long as it stays the same. */
export interface Held extends FrameSpan {
  readonly value: string;
}

export interface Track {
  readonly identity: string;
  /** The element as it first appeared. */
  readonly element: SvgElement;
  /** The element as it last appeared. */
  latest?: SvgElement;
  readonly shown: FrameSpan[];
  /** Set while the element stays the same. Its values and children have been recorded only up to this frame. */
  unchangedSince?: number | undefined;
  /** The values of each attribute that can change gradually. */
  readonly values: Map<string, Held[]>;
  /** From back to front. */
  readonly children: Track[];
}

const GRADUAL = new Set(
  'x y r rx width height d transform opacity font-size textLength stroke-width stroke-dasharray stroke-dashoffset'.split(
    ' ',
  ),
);

export const NUMBER = /-?\d*\.?\d+(?:e[-+]?\d+)?/g;

/** Marks leave these attributes out while they have no effect. */
export const NEUTRAL: Readonly<Record<string, string>> = { opacity: '1', transform: 'translate(0 0)' };

/**
 * Two elements share a track if they have the same key and differ only in numbers. Anything else, such as another color
 * or word, is a separate element that takes its turn.
 */
const identityOf = memoize(({ tag, key, children, attributes: own }: SvgElement): string => {
  const attributes = { ...NEUTRAL, ...own };
  let identity = `${tag} ${key} ${tag === 'text' ? JSON.stringify(children) : ''}`;
  for (const name in attributes)
    identity += ` ${name}=${GRADUAL.has(name) ? attributes[name].replace(NUMBER, '') : attributes[name]}`;
  return identity;
});

/** Lets the values and children of an element that hasn't changed last as long as the element has. */
function catchUp(track: Track): void {
  const { shown, values, children, unchangedSince } = track;
  if (unchangedSince === undefined) return;
  const { to } = shown[shown.length - 1];
  for (const series of values.values()) series[series.length - 1].to = to;
  for (const child of children) {
    const span = child.shown[child.shown.length - 1];
    if (span.to !== unchangedSince) continue;
    span.to = to;
    child.unchangedSince ??= unchangedSince;
  }
  track.unchangedSince = undefined;
}

/** Completes the tracks after their last frame. */
export function finishTracks(tracks: readonly Track[]): void {
  for (const track of tracks) {
    catchUp(track);
    finishTracks(track.children);
  }
}

/** Records a frame that lasts from `from` to `to`. Frames must be added in order. */
export function addFrame(tracks: Track[], nodes: readonly SvgNode[], from: number, to: number): void {
  const elements = nodes.filter((node) => typeof node !== 'string');
  const identities = elements.map(identityOf);
  const continued = continuedTracks(tracks, identities, from);
  let place = -1;
  for (const [i, element] of elements.entries()) {
    const identity = identities[i];
    // A track that's out of sight can be used again, if that keeps the elements in order.
    const next = continued[i] ?? continued.find((track, k) => k >= i && track !== undefined);
    const end = next === undefined ? tracks.length : tracks.indexOf(next, place + 1);
    const found = continued[i] ? end : tracks.findIndex((one, k) => k > place && k < end && one.identity === identity);
    place = found === -1 ? place + 1 : found;
    if (found === -1) tracks.splice(place, 0, { identity, element, shown: [], values: new Map(), children: [] });
    const track = tracks[place];
    const { shown, values, children } = track;
    const span = shown.at(-1);
    if (track.latest === element && span?.to === from) {
      span.to = to;
      track.unchangedSince ??= from;
      continue;
    }
    catchUp(track);
    track.latest = element;
    if (span?.to === from) span.to = to;
    else shown.push({ from, to });
    for (const [name, value] of Object.entries({ ...NEUTRAL, ...element.attributes })) {
      if (!GRADUAL.has(name)) continue;
      const series = values.get(name) ?? [];
      const last = series.at(-1);
      if (last?.to === from && last.value === value) last.to = to;
      else series.push({ from, to, value });
      values.set(name, series);
    }
    if (element.tag !== 'text') addFrame(children, element.children, from, to);
  }
}

/**
 * For each element, the track of the previous frame that it continues, if any. SVG can't reorder elements, so one that
 * has moved in front of another needs a new track. This keeps as many as possible.
 */
function continuedTracks(tracks: readonly Track[], identities: readonly string[], frame: number) {
  const live = tracks.filter(({ shown }) => shown.at(-1)?.to === frame);
  if (live.length === identities.length && live.every(({ identity }, i) => identity === identities[i])) return live;
  const places = groupBy([...live.keys()], (place) => live[place].identity);
  // The last link of the best chain of each length, as in the usual search for a longest increasing subsequence.
  const ends: Link[] = [];
  for (const [i, identity] of identities.entries()) {
    const place = places.get(identity)?.shift();
    if (place === undefined) continue;
    const length = ends.findLastIndex((end) => end.place < place) + 1;
    ends[length] = { i, place, before: ends[length - 1] };
  }
  const continued = Array<Track | undefined>(identities.length).fill(undefined);
  for (let link = ends.at(-1); link; link = link.before) continued[link.i] = live[link.place];
  return continued;
}

interface Link {
  readonly i: number;
  readonly place: number;
  readonly before?: Link;
}
