/** A run as text for a URL: version, run and checksum, in base64url. */

import { isAsUpgraded, upgradeRun } from '../../upgrade/runs';
import type { RecordedAction, Run } from '../sim';
import { errorResult, memoize, okResult, type Result } from '../utils';
import { uint32Codec } from './bit-codecs';
import { BitReader, BitWriter, golombLength } from './bit-stream';
import { runLinkErrorMessage } from './link-errors';
import { actionBitCodec, LINK_FORMAT_VERSION, runConfigBitCodec, serverCountCodec } from './link-format-v1';
import { BOOKMARKS_LINK_VERSION, readBookmarks, writeBookmarks } from './link-format-v2';
import { COMPACT_LINK_VERSION, decodeCompactLink, encodeCompactLink, MAX_COMPACT_LINK_BYTES } from './link-format-v3';
import { SCENARIO_LINK_VERSION, splitScenarioText, withScenarioText } from './link-format-v6';
import { MOVES_LINK_VERSION, splitMoves, withMoves } from './link-format-v7';
import { RUN_LIMITS } from './run-limits';
import { crc16, fromBase64Url, toBase64Url } from './text-encoding';
import { validateRunWithBookmarks } from './validate-bookmarks';

const MILLISECOND = 1000;
const ORDER_BITS = 5;

/**
 * Returns base64url text without padding: about five characters per action, fewer for long runs. Servers within a
 * partition group are sorted; everything else is preserved. It's cached, because the page asks for it repeatedly.
 */
export const encodeRun = memoize(shortestOf);

/** The fewest actions for which the adaptive coder is tried. With fewer, it has too little to learn from. */
const LEARNED_FROM = 10;

function shortestOf(run: Run): string {
  const plain = writePlain(run);
  const isLearned = run.actions.length >= LEARNED_FROM && plain.length <= MAX_COMPACT_LINK_BYTES;
  const learned = isLearned ? [COMPACT_LINK_VERSION, ...encodeCompactLink(run)] : plain;
  const shorter = learned.length < plain.length ? learned : plain;
  const whole = run.text === undefined ? shorter : withScenarioText(run.text, shorter);
  const bytes = isAsUpgraded(run) ? whole : withMoves(run, whole);
  const sum = crc16(bytes);
  return toBase64Url([...bytes, sum >> 8, sum & 0xff]);
}

function writePlain(run: Run): number[] {
  const out = new BitWriter();
  out.bits(run.bookmarks === undefined ? LINK_FORMAT_VERSION : BOOKMARKS_LINK_VERSION, 8);
  uint32Codec.write(out, run.seed);
  const { servers: count, ...rest } = run.config;
  serverCountCodec.write(out, count);
  runConfigBitCodec.write(out, rest);
  writeActions(out, run.actions);
  if (run.bookmarks !== undefined) writeBookmarks(out, run.bookmarks);
  return out.end();
}

/** Reads the run of a link, or says in one sentence what is wrong. Never throws. */
export function decodeRun(text: string): Result<Run> {
  if (text.length > RUN_LIMITS.link) return errorResult(runLinkErrorMessage('tooLong'));
  const bytes = fromBase64Url(text);
  if (bytes === null) return errorResult(runLinkErrorMessage(/^[\w-]*$/.test(text) ? 'damaged' : 'notALink'));
  const sum = bytes.splice(-2);
  if (bytes.length === 0 || crc16(bytes) !== sum[0] * 256 + sum[1]) return errorResult(runLinkErrorMessage('damaged'));
  // All versions start with their number and end with this checksum.
  const moves = bytes[0] === MOVES_LINK_VERSION ? splitMoves(bytes) : { run: bytes, mark: upgradeRun<Run> };
  if (moves === null) return errorResult(runLinkErrorMessage('damaged'));
  const run = readWithText(moves.run);
  return run.ok ? okResult(moves.mark(run.value)) : run;
}

function readWithText(bytes: readonly number[]): Result<Run> {
  if (bytes[0] !== SCENARIO_LINK_VERSION) return readBytes(bytes, {});
  const parts = splitScenarioText(bytes);
  return parts === null ? errorResult(runLinkErrorMessage('damaged')) : readBytes(parts.run, { text: parts.text });
}

function readBytes(bytes: readonly number[], typed: Pick<Run, 'text'>): Result<Run> {
  if (bytes[0] < LINK_FORMAT_VERSION) return errorResult(runLinkErrorMessage('damaged'));
  if (bytes[0] > COMPACT_LINK_VERSION) return errorResult(runLinkErrorMessage('newer'));
  const { run, fault } = bytes[0] === COMPACT_LINK_VERSION ? decodeCompactLink(bytes.slice(1)) : readPlain(bytes);
  return fault === null ? validateRunWithBookmarks({ ...run, ...typed }) : errorResult(runLinkErrorMessage(fault));
}

function readPlain(bytes: readonly number[]): { readonly run: Run; readonly fault: BitReader['fault'] } {
  const from = new BitReader(bytes);
  const isMarked = from.bits(8) === BOOKMARKS_LINK_VERSION;
  const seed = uint32Codec.read(from);
  const count = serverCountCodec.read(from);
  const rest = runConfigBitCodec.read(from);
  const actions = readActions(from);
  const marks = isMarked ? { bookmarks: readBookmarks(from) } : {};
  from.end();
  return { run: { version: 1, seed, config: { servers: count, ...rest }, actions, ...marks }, fault: from.fault };
}

/**
 * Writes the number of actions, then each action with the time since the previous one. It picks the unit and the Golomb
 * order that give the shortest result.
 */
function writeActions(out: BitWriter, actions: readonly RecordedAction[]): void {
  out.golomb(actions.length, 4);
  if (actions.length === 0) return;
  const whole = actions.every(({ at }) => at % MILLISECOND === 0);
  const unit = whole ? MILLISECOND : 1;
  const gaps = actions.map(({ at }, i) => (i === 0 ? at / unit : (at - actions[i - 1].at) / unit - 1));
  const order = bestOrder(gaps);
  out.bit(whole);
  out.bits(order, ORDER_BITS);
  actions.forEach((recorded, i) => {
    out.golomb(gaps[i], order);
    actionBitCodec.write(out, recorded.action);
  });
}

function readActions(from: BitReader): RecordedAction[] {
  const actions: RecordedAction[] = [];
  const count = from.golomb(4);
  if (count === 0) return actions;
  if (count > RUN_LIMITS.actions) from.fail('damaged');
  const unit = from.bit() ? MILLISECOND : 1;
  const order = from.bits(ORDER_BITS);
  let at = -unit;
  while (actions.length < count && from.fault === null) {
    at += (from.golomb(order) + 1) * unit;
    actions.push({ at, action: actionBitCodec.read(from) });
  }
  return actions;
}

/** The order of the Golomb code that needs the fewest bits for these numbers. */
function bestOrder(numbers: readonly number[]): number {
  let best = 0;
  let fewest = Number.POSITIVE_INFINITY;
  for (let order = 0; order < 2 ** ORDER_BITS; order++) {
    const length = numbers.reduce((sum, number) => sum + golombLength(number, order), 0);
    if (length >= fewest) continue;
    best = order;
    fewest = length;
  }
  return best;
}
