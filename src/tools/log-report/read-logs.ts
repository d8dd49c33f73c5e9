/** Reads log files locally, in short slices so that the page stays responsive, and opens parts of them on stage. */

import {
  buildLogReport,
  createArchiveUnpacker,
  type EvidenceLines,
  type LogFilePosition,
  LogFileReader,
  type LogReport,
  type QuotedLogLine,
  QuotedLogLineReader,
  type RaftGroupReport,
  recordingAroundLine,
} from '../../diagnose/logs';
import { traceOfRecording } from '../../diagnose/recordings';
import { createSafetyMonitor } from '../../engine/invariants/safety-monitor';
import { extendTrace } from '../../engine/trace/trace-operations';
import type { AppStore } from '../../store';
import { paceImport } from '../files/import-recording';

/** How many bytes to read at once. Processing them takes a few milliseconds. */
const CHUNK_BYTES = 1 << 17;

/** Reads the files into a report, or returns null if the user canceled. */
export async function readLogFiles(store: AppStore, files: readonly File[]): Promise<LogReport | null> {
  const reader = new LogFileReader();
  const rest = paceImport(store, files[0]?.name || null);
  const size = files.reduce((sum, file) => sum + file.size, 1);
  let done = 0;
  try {
    for (const file of files) {
      const unpacker = createArchiveUnpacker(file.name, reader);
      for (let at = 0; at < file.size; at += CHUNK_BYTES) {
        unpacker.push(new Uint8Array(await file.slice(at, at + CHUNK_BYTES).arrayBuffer()), false);
        if (!(await rest((done + at) / size))) return null;
      }
      unpacker.push(new Uint8Array(0), true);
      done += file.size;
    }
  } finally {
    store.setReading(null);
  }
  return buildLogReport(reader);
}

/** Reads the lines that a finding is based on. Their files may be in archives. */
export async function readQuotedLines(files: readonly File[], proof: EvidenceLines): Promise<readonly QuotedLogLine[]> {
  const found = new QuotedLogLineReader(proof);
  for (const file of files) {
    const unpacker = createArchiveUnpacker(file.name, found);
    for (let at = 0; at < file.size && !found.isDone; at += CHUNK_BYTES) {
      unpacker.push(new Uint8Array(await file.slice(at, at + CHUNK_BYTES).arrayBuffer()), false);
    }
    if (found.isDone) break;
    unpacker.push(new Uint8Array(0), true);
  }
  return found.lines;
}

/**
 * Opens the seconds around a finding (or the whole log) on the stage, paused at the finding. Returns whether the logs
 * contain enough for that.
 */
export function showFindingOnStage(
  store: AppStore,
  group: RaftGroupReport,
  spot: LogFilePosition,
  name: string,
  isWhole = false,
): boolean {
  const excerpt = recordingAroundLine(group, spot, isWhole);
  if (excerpt === null || !excerpt.decoded.ok) return false;
  // The recording's log entries are partly guessed, so check safety only if the report already proved a violation.
  const monitor = group.broken.length > 0 ? createSafetyMonitor : undefined;
  const trace = traceOfRecording(excerpt.decoded.recording, 'logs', name || null, monitor, excerpt.blindSpots);
  extendTrace(trace, trace.source.end);
  store.openRecording(trace);
  store.seek(Math.min(excerpt.at, trace.source.end));
  return true;
}
