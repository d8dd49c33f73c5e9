/**
 * Version 3 of the link format, which uses the tables of version 1 but keeps long runs short. Round times take fewer
 * bits, message numbers are relative to a prediction, and all bits go through an adaptive coder. It's used only when it
 * makes the link shorter. FROZEN like version 1.
 */
import type { Action, Microseconds, RecordedAction, Run, SingleGroupAction } from '../sim';
import { ArithmeticDecoder, ArithmeticEncoder } from './arithmetic-coder';
import { uint32Codec } from './bit-codecs';
import type { BitReader } from './bit-stream';
import { actionBitCodec as actionCodec, runConfigBitCodec, serverCountCodec } from './link-format-v1';
import { readBookmarks, writeBookmarks } from './link-format-v2';
import { RUN_LIMITS } from './run-limits';

export const COMPACT_LINK_VERSION = 3;
/** Maximum length in bytes. Longer links are rejected, because adaptive decoding is slow. */
export const MAX_COMPACT_LINK_BYTES = 16_000;

/** The adaptive coder's contexts. A time's last nonzero digit uses `DIGIT` plus its number of trailing zeros. */
const HEAD = 0;
const ACTION = 1;
const INSTANT = 2;
const DIGIT = 3;

const ZEROS_MOST = 7;
const ZEROS_BITS = 3;
const DIGIT_BITS = 4;

/** Encodes everything after the version number. */
export function encodeCompactLink(run: Run): number[] {
  const out = new ArithmeticEncoder();
  const { servers: count, ...rest } = run.config;
  out.enter(HEAD);
  uint32Codec.write(out, run.seed);
  serverCountCodec.write(out, count);
  runConfigBitCodec.write(out, rest);
  out.bit(run.bookmarks !== undefined);
  out.golomb(run.actions.length, 4);
  const guess = new Guess();
  let last = -1;
  for (const { at, action } of run.actions) {
    writeInstant(out, last, at);
    out.enter(ACTION);
    actionCodec.write(
      out,
      withMessage(action, (message) => toNatural(message - guess.at(at))),
    );
    withMessage(action, (message) => guess.learn(at, message));
    last = at;
  }
  out.enter(HEAD);
  if (run.bookmarks !== undefined) writeBookmarks(out, run.bookmarks);
  return out.end();
}

/** Decodes a run. Instead of throwing, it returns the error in `fault`. */
export function decodeCompactLink(bytes: readonly number[]): { readonly run: Run; readonly fault: BitReader['fault'] } {
  const from = new ArithmeticDecoder(bytes);
  if (bytes.length > MAX_COMPACT_LINK_BYTES) from.fail('damaged');
  from.enter(HEAD);
  const seed = uint32Codec.read(from);
  const count = serverCountCodec.read(from);
  const rest = runConfigBitCodec.read(from);
  const isMarked = from.bit();
  const actions = readActions(from);
  from.enter(HEAD);
  const marks = isMarked ? { bookmarks: readBookmarks(from) } : {};
  from.end();
  return { run: { version: 1, seed, config: { servers: count, ...rest }, actions, ...marks }, fault: from.fault };
}

function readActions(from: ArithmeticDecoder): RecordedAction[] {
  const actions: RecordedAction[] = [];
  const count = from.golomb(4);
  if (count > RUN_LIMITS.actions) from.fail('damaged');
  const guess = new Guess();
  let at = -1;
  while (actions.length < count && from.fault === null) {
    at = readInstant(from, at);
    from.enter(ACTION);
    const action = withMessage(actionCodec.read(from), (rest) => guess.at(at) + toWhole(rest));
    withMessage(action, (message) => guess.learn(at, message));
    actions.push({ at, action });
  }
  return actions;
}

/**
 * Writes a time in three parts: its number of trailing zeros, the digits before its last nonzero digit (as a difference
 * from `last`), and that digit.
 */
function writeInstant(out: ArithmeticEncoder, last: Microseconds, at: Microseconds): void {
  let zeros = 0;
  while (zeros < ZEROS_MOST && at % 10 ** (zeros + 1) === 0) zeros++;
  const unit = 10 ** zeros;
  out.enter(INSTANT);
  out.bits(zeros, ZEROS_BITS);
  out.golomb(Math.floor(at / unit / 10) - Math.floor(last / unit / 10), 0);
  out.enter(DIGIT + zeros);
  out.bits((at / unit) % 10, DIGIT_BITS);
}

function readInstant(from: ArithmeticDecoder, last: Microseconds): Microseconds {
  from.enter(INSTANT);
  const zeros = from.bits(ZEROS_BITS);
  const unit = 10 ** zeros;
  const tens = from.golomb(0) + Math.floor(last / unit / 10);
  from.enter(DIGIT + zeros);
  return (10 * tens + from.bits(DIGIT_BITS)) * unit;
}

/** Predicts message numbers, assuming that they keep growing at about the same rate. */
class Guess {
  private time: Microseconds = 0;
  private message = 0;

  at(time: Microseconds): number {
    return this.time === 0 ? 0 : Math.floor((this.message / this.time) * time);
  }

  learn(time: Microseconds, message: number): number {
    this.time = time;
    this.message = message;
    return message;
  }
}

/** The action with its message number changed, in any group. */
function withMessage<A extends Action | SingleGroupAction>(action: A, change: (message: number) => number): A {
  if (action.type === 'inGroup') return { ...action, action: withMessage(action.action, change) };
  return 'message' in action ? { ...action, message: change(action.message) } : action;
}

/** Zigzag encoding, which maps integers to nonnegative ones, starting with those near zero, and back. */
const toNatural = (whole: number): number => (whole < 0 ? -2 * whole - 1 : 2 * whole);
const toWhole = (natural: number): number => (natural % 2 === 1 ? -(natural + 1) / 2 : natural / 2);
