/** Reads recordings in short slices, so that the page stays responsive. The open run is replaced only at the end. */
import { createMistakeSearch } from '../../diagnose/causes';
import { MAX_RECORDING_BYTES, RecordingDecoder, traceOfRecording } from '../../diagnose/recordings';
import { createSafetyMonitor } from '../../engine/invariants/safety-monitor';
import { type Decoder, decoderFor } from '../../engine/share/decode-text';
import { extendTrace } from '../../engine/trace/trace-operations';
import { areRecordedNamesUsable } from '../../i18n/server-display-names';
import { type AppStore, lastActionOutcomeTime } from '../../store';

/** How many bytes to read at once. Processing them takes a few milliseconds. */
const CHUNK_BYTES = 1 << 17;
/** The longest slice, in real milliseconds. */
const SLICE_MS = 10;
/**
 * How long an import runs before it shows its progress and a Cancel button, and how often that updates, in real
 * milliseconds.
 */
const PROGRESS_DELAY_MS = 400;
const PROGRESS_INTERVAL_MS = 150;
/** The share of the total progress that goes to reading. The rest goes to building the trace. */
const READING_SHARE = 0.7;
/** How many of a recording's steps to process between checks of the clock. */
const STEPS_PER_CLOCK_CHECK = 200;

let isReading = false;

/**
 * Opens a recording, or shows a notice with the error. Returns whether it was opened. Does nothing while another
 * recording is being read.
 */
export async function importRecording(store: AppStore, file: Blob, name: string | null): Promise<boolean> {
  if (isReading) return false;
  if (file.size > MAX_RECORDING_BYTES) return refuse(store, name, 'tooLong');
  isReading = true;
  try {
    const opened = await read(store, file, name);
    if (opened !== null) store.openRecording(opened.trace, opened.mistakes, lastActionOutcomeTime(opened.trace));
    return opened !== null;
  } catch {
    return refuse(store, name, 'unreadable');
  } finally {
    isReading = false;
    store.setReading(null);
  }
}

function refuse(store: AppStore, name: string | null, problem: 'tooLong' | 'unreadable'): false {
  store.notify({ type: 'notRecorded', name, problem });
  return false;
}

/** Reads the whole trace. Returns null if the user canceled, or after showing a notice with the error. */
async function read(store: AppStore, file: Blob, name: string | null) {
  const rest = paceImport(store, name);
  const decoder = new RecordingDecoder();
  if (!(await decodeFile(decoder, file, rest))) return null;
  const decoded = decoder.end();
  if (!decoded.ok) {
    store.notify({ type: 'notRecorded', name, problem: decoded.problem });
    return null;
  }
  const { steps, nodes, unproven } = decoded.recording;
  const trace = traceOfRecording(decoded.recording, 'trace', name, (start) => createSafetyMonitor(start, unproven));
  const search = createMistakeSearch(decoded.recording, areRecordedNamesUsable(nodes) ? nodes : []);
  for (let next = STEPS_PER_CLOCK_CHECK; next < steps.length; next += STEPS_PER_CLOCK_CHECK) {
    extendTrace(trace, steps[next].at);
    search.advance(steps[next].at);
    if (!(await rest(READING_SHARE + (1 - READING_SHARE) * (next / steps.length)))) return null;
  }
  extendTrace(trace, trace.source.end);
  return { trace, mistakes: search.end() };
}

/** Feeds the file to the decoder. Returns false only if the user canceled, because errors are reported later. */
async function decodeFile(
  decoder: RecordingDecoder,
  file: Blob,
  rest: ReturnType<typeof paceImport>,
): Promise<boolean> {
  let text: Decoder | null = null;
  for (let at = 0; at < file.size; at += CHUNK_BYTES) {
    const bytes = new Uint8Array(await file.slice(at, at + CHUNK_BYTES).arrayBuffer());
    text ??= decoderFor(bytes);
    if (decoder.feed(text.decode(bytes, { stream: true })) !== null) return true;
    if (!(await rest(READING_SHARE * (at / file.size)))) return false;
  }
  decoder.feed(text?.decode() ?? '');
  return true;
}

/** Paces a long import. The function that it returns yields to the page, reports progress, and says whether to go on. */
export function paceImport(store: AppStore, name: string | null) {
  const started = store.now();
  let pieceStarted = started;
  let reportedAt = Number.NEGATIVE_INFINITY;
  return async (share: number): Promise<boolean> => {
    if (store.now() - pieceStarted < SLICE_MS) return true;
    // A timer lets frames and input through, unlike a chain of posted messages.
    await new Promise((done) => setTimeout(done));
    if (reportedAt > 0 && store.getState().view.reading === null) return false;
    const now = store.now();
    pieceStarted = now;
    if (now - started < PROGRESS_DELAY_MS || now - reportedAt < PROGRESS_INTERVAL_MS) return true;
    reportedAt = now;
    store.setReading({ name, share });
    return true;
  };
}
