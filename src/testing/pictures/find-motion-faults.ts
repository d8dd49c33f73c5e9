/** Plays an animation of the stage frame by frame, and finds what a reader couldn't follow. */
import { boxOfMark } from '../../picture/marks/mark-box';
import { type EntryMark, LAYER, type Mark } from '../../picture/marks/mark-types';
import { boxAround, boxesOverlap, distance, estimateTextWidth, type Size } from '../../picture/primitives/geometry';

/** Returns the marks at a time in an animation, given in real milliseconds, in order from back to front. */
export type Film = (elapsed: number) => readonly Mark[];

const FRAME_MS = 1000 / 60;
/** A mark with less opacity than this is fading in or out. */
const VISIBLE = 0.25;
/** A mark that moves more than this many pixels at once has jumped. */
const JUMP = 10;

const visibleByKey = (marks: readonly Mark[], least = VISIBLE) =>
  new Map(marks.filter(({ opacity }) => opacity >= least).map((mark) => [mark.key, mark]));

/** Returns one sentence for each problem. */
export function findMotionFaults(film: Film, duration: number, size: Size): string[] {
  const faults = new Set<string>();
  const last = visibleByKey(film(duration));
  let before = visibleByKey(film(0));
  const first = before;
  // Two runs number their messages alike, so a key can name an arrow between other servers.
  const isOfOtherArrow = ({ key }: Mark) => {
    const [from, to] = [first, last].map((marks) => marks.get(/^arrow \d+/.exec(key)?.[0] ?? ''));
    return from?.type === 'path' && to?.type === 'path' && JSON.stringify(from.ways) !== JSON.stringify(to.ways);
  };
  const lasting = [...before.values()].filter((mark) => saysTheSame(mark, last.get(mark.key)) && !isOfOtherArrow(mark));
  const atRest = new Set([...before.values(), ...last.values()].map(standingOf));
  const seen = new Map(before);
  const [missed, covered, changed] = [new Set<string>(), new Set<string>(), new Set<string>()];
  for (let elapsed = FRAME_MS; elapsed < duration + FRAME_MS; elapsed += FRAME_MS) {
    const marks = film(elapsed);
    const now = visibleByKey(marks);
    for (const { key } of lasting.filter(({ key }) => !isPresent(key, now, marks))) {
      if (isUnderMessage(key, marks, seen)) covered.add(key);
      else if (!hasNoRoom(key, marks, first)) missed.add(key);
    }
    for (const mark of marks) if (mark.type === 'server' && !atRest.has(standingOf(mark))) changed.add(String(mark.id));
    for (const [key, mark] of now) {
      const earlier = before.get(key);
      if (
        earlier !== undefined &&
        saysTheSame(earlier, mark) &&
        jumps(film, [elapsed - FRAME_MS, earlier], [elapsed, mark])
      )
        faults.add(`${key} jumps`);
    }
    for (const label of unreadableCommands(marks, size)) faults.add(`${label} travels, but cannot be read`);
    before = now;
    for (const [key, mark] of now) seen.set(key, mark);
  }
  // A server that was down during the animation, or changed its role or term, may lose its timer, tally, and labels.
  const isOfChanged = (key: string) =>
    changed.has(
      /^(?:timer|lease|tally|state|standing|value|waits|commitIndex|leading row|row name) (\d+)/.exec(key)?.[1] ?? '',
    );
  const vanished = [...missed].filter((key) => !isOfChanged(key) && !covered.has(key));
  return [...vanished.map((key) => `${key} is in both stills, but not between them`), ...faults];
}

/**
 * A text still counts as present if it has moved to another line, or if a server's tally or change label has replaced
 * its caption, or a client's result its request.
 */
function isPresent(key: string, visible: ReadonlyMap<string, Mark>, marks: readonly Mark[]): boolean {
  if (visible.has(key)) return true;
  const [name] = key.split(' @');
  const server = /^(?:state|standing) (\d+)/.exec(key)?.[1];
  const result = name.startsWith('request ') ? visible.get(name.replace('request', 'result')) : undefined;
  return (
    (result?.type === 'text' && result.look === 'strong') ||
    [...visible.keys()].some((other) => other.split(' @')[0] === name) ||
    marks.some((mark) => new RegExp(`^(tally|change \\w+) ${server} `).test(mark.key))
  );
}

/** Whether a message is passing over this text, in which case the text may be hidden. */
function isUnderMessage(key: string, marks: readonly Mark[], places: ReadonlyMap<string, Mark>): boolean {
  const word = marks.find((mark) => mark.key === key) ?? places.get(key);
  const box = word?.type === 'text' ? boxOfMark(word) : null;
  const covers = marks.flatMap((mark) => (mark.layer === LAYER.messages ? (boxOfMark(mark) ?? []) : []));
  return box !== null && covers.some((cover) => boxesOverlap(box, cover));
}

const standingOf = (mark: Mark) =>
  mark.type === 'server' ? `${mark.id} ${mark.status} ${mark.look} ${mark.term}` : '';

/** The text of a label or a message, or how many entries a bar stands for. */
const contentOf = (mark: Mark) =>
  mark.type === 'text' ? mark.text : mark.type === 'pill' ? mark.lines.join() : mark.type === 'entry' ? mark.count : '';

const saysTheSame = (one: Mark, other: Mark | undefined): boolean =>
  other !== undefined && contentOf(one) === contentOf(other);

/** Whether this is an index or term label while the log's columns are moving, in which case it may be hidden. */
function hasNoRoom(key: string, marks: readonly Mark[], first: ReadonlyMap<string, Mark>): boolean {
  const hasMoved = (mark: Mark) => mark.key.startsWith('cell ') && (first.get(mark.key) ?? mark).x !== mark.x;
  return /^(term cell|index) /.test(key) && marks.some(hasMoved);
}

/** Distinguishes a jump from fast motion, by halving the interval until either the distance or the time is tiny. */
function jumps(film: Film, [from, start]: readonly [number, Mark], [to, end]: readonly [number, Mark]): boolean {
  if (distance(start, end) <= JUMP) return false;
  if (to - from < 0.001) return true;
  const at = (from + to) / 2;
  const middle = film(at).find(({ key }) => key === start.key);
  if (middle === undefined || middle.opacity < VISIBLE) return false;
  return distance(start, middle) > distance(middle, end)
    ? jumps(film, [from, start], [at, middle])
    : jumps(film, [at, middle], [to, end]);
}

/**
 * The labels of traveling entries that can't be read. Copies of an entry start on top of each other, so it's enough
 * that one of them is legible.
 */
function unreadableCommands(marks: readonly Mark[], size: Size): string[] {
  const entries = marks.filter((mark) => mark.type === 'entry').filter(({ opacity }) => opacity > 0.5);
  const isLegible = (mark: EntryMark, i: number) => {
    const width = estimateTextWidth(mark.label, mark.font);
    if (width > mark.width) return false;
    const box = boxAround(mark, width * 0.8, mark.font * 0.5);
    const isInside = box.x >= 0 && box.y >= 0 && box.x + box.width <= size.width && box.y + box.height <= size.height;
    // Paths cross in the ring layout, so one entry may pass over another, but must not travel along on top of it.
    const passes = (over: EntryMark) => over.look === 'traveling' && Math.abs(over.y - mark.y) > 2 && over.x !== mark.x;
    const covers = (over: EntryMark) =>
      over.label !== mark.label && !passes(over) && boxesOverlap(box, boxAround(over, over.width, over.height));
    return isInside && !entries.slice(i + 1).some(covers);
  };
  const traveling = entries.flatMap((mark) =>
    mark.look === 'traveling' && mark.label !== '' && mark.opacity > 0.9 ? mark.label : [],
  );
  return [...new Set(traveling)].filter(
    (label) => !entries.some((mark, i) => mark.label === label && isLegible(mark, i)),
  );
}
