/**
 * Version 7 of the link format: the compiler's version and where each action comes from, followed by the run in version
 * 1, 2, 3, or 6. FROZEN like version 1.
 */
import { ACTION_SOURCES, type RecordedAction, type Run } from '../sim';
import { naturalNumberCodec } from './bit-codecs';
import { BitReader, BitWriter } from './bit-stream';
import { RUN_LIMITS } from './run-limits';

export const MOVES_LINK_VERSION = 7;

const SOURCES = [undefined, ...ACTION_SOURCES];
const count = naturalNumberCodec(1);
const HEADER_BYTES = 4;

/** Writes the version, the compiler's version, the length of the marks in two bytes, the marks, and the run's bytes. */
export function withMoves({ actions, compiler = 0 }: Run, run: readonly number[]): number[] {
  const out = new BitWriter();
  // An action takes one bit to say whether it joins a move, and one more unless its source differs from the last one's.
  const marked = actions.slice(0, actions.findLastIndex(({ by, joins }) => by || joins) + 1);
  count.write(out, marked.length);
  for (const [i, { by, joins }] of marked.entries()) {
    out.bit(joins === true);
    out.bit(by !== marked[i - 1]?.by);
    if (by !== marked[i - 1]?.by) out.bits(SOURCES.indexOf(by), 2);
  }
  const marks = out.end();
  return [MOVES_LINK_VERSION, compiler, marks.length >> 8, marks.length & 0xff, ...marks, ...run];
}

/** The inverse of `withMoves`: the run's bytes, and a function that marks that run. Null if the bytes are damaged. */
export function splitMoves(bytes: readonly number[]): { run: readonly number[]; mark(run: Run): Run } | null {
  const end = HEADER_BYTES + bytes[2] * 256 + bytes[3];
  if (!(end < bytes.length)) return null;
  const from = new BitReader(bytes.slice(HEADER_BYTES, end));
  const marks: Pick<RecordedAction, 'by' | 'joins'>[] = [];
  const length = Math.min(count.read(from), RUN_LIMITS.actions);
  while (marks.length < length && from.fault === null) {
    const joins = from.bit();
    const by = from.bit() ? SOURCES[from.bits(2)] : marks.at(-1)?.by;
    marks.push({ ...(by && { by }), ...(joins && { joins }) });
  }
  from.end();
  const mark = (run: Run) => ({
    ...run,
    actions: run.actions.map((recorded, i) => ({ ...recorded, ...marks[i] })),
    ...(bytes[1] > 0 && { compiler: bytes[1] }),
  });
  return from.fault === null ? { run: bytes.slice(end), mark } : null;
}
