/** Reads recordings in short slices, so that the page stays responsive. The open run is replaced only at the end. */
import { createMistakeSearch, type FoundMistake } from '../../diagnose/causes';
import {
  createRecordingDecoder,
  MAX_RECORDING_BYTES,
  type RecordingDecoder,
  traceOfRecording,
} from '../../diagnose/recordings';
import { createSafetyMonitor } from '../../engine/invariants/safety-monitor';
import { type Decoder, decoderFor } from '../../engine/share/decode-text';
import { extendTrace } from '../../engine/trace/trace-operations';
import type { Trace } from '../../engine/trace/trace-types';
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

interface LoadedRecording {
  readonly trace: Trace;
  readonly mistakes: readonly FoundMistake[];
}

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
async function read(store: AppStore, file: Blob, name: string | null): Promise<LoadedRecording | null> {
  const progress = new ImportProgressReporter(store, name);
  const decoder = createRecordingDecoder();
  if (!(await decodeFile(decoder, file, progress))) return null;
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
    if (!(await progress.rest(READING_SHARE + (1 - READING_SHARE) * (next / steps.length)))) return null;
  }
  extendTrace(trace, trace.source.end);
  return { trace, mistakes: search.end() };
}

/** Feeds the file to the decoder. Returns false only if the user canceled, because errors are reported later. */
async function decodeFile(decoder: RecordingDecoder, file: Blob, progress: ImportProgressReporter): Promise<boolean> {
  let text: Decoder | null = null;
  for (let at = 0; at < file.size; at += CHUNK_BYTES) {
    const bytes = new Uint8Array(await file.slice(at, at + CHUNK_BYTES).arrayBuffer());
    text ??= decoderFor(bytes);
    if (decoder.feed(text.decode(bytes, { stream: true })) !== null) return true;
    if (!(await progress.rest(READING_SHARE * (at / file.size)))) return false;
  }
  decoder.feed(text?.decode() ?? '');
  return true;
}

/** Paces a long import. Its `rest` method yields to the page, reports progress, and returns whether to continue. */
export class ImportProgressReporter {
  private readonly store: AppStore;
  private readonly name: string | null;
  private readonly started: number;
  private pieceStarted: number;
  private reportedAt = Number.NEGATIVE_INFINITY;

  constructor(store: AppStore, name: string | null) {
    this.store = store;
    this.name = name;
    this.started = store.now();
    this.pieceStarted = this.started;
  }

  async rest(share: number): Promise<boolean> {
    const { store, name } = this;
    if (store.now() - this.pieceStarted < SLICE_MS) return true;
    await yieldToPage();
    if (this.reportedAt > 0 && store.getState().view.reading === null) return false;
    const now = store.now();
    this.pieceStarted = now;
    if (now - this.started < PROGRESS_DELAY_MS || now - this.reportedAt < PROGRESS_INTERVAL_MS) return true;
    this.reportedAt = now;
    store.setReading({ name, share });
    return true;
  }
}

/** Yields with a timer, which lets frames and input through, unlike a chain of posted messages. */
function yieldToPage(): Promise<void> {
  return new Promise((done) => setTimeout(done, 0));
}
