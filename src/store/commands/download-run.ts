/** Downloads the run, or the trace simulated so far. */

import { createAnyTraceExporter } from '../../engine/protocols/export-any-trace';
import { qualifiedScenarioName } from '../../engine/protocols/scenario-name';
import { serializeAnyRun } from '../../engine/protocols/serialize-any-run';
import { forAudience, hasSpeakerNotes } from '../../engine/share/for-audience';
import { formatLinkTime } from '../../engine/share/link-time-format';
import { downloadBlob } from '../../ui/download';
import type { AppStore } from '..';
import { nextTurn } from '../next-turn';

/** How much virtual time to export before checking the real clock, in microseconds. */
const SLICE = 20_000;
/** How long an export can work before it yields to the page, in real milliseconds. */
const MAX_SLICE_MS = 16;
/** An export that takes longer than this many real milliseconds shows its progress and a cancel button. */
const PROGRESS_DELAY_MS = 1000;
/** How often the progress updates, in real milliseconds. */
const PROGRESS_INTERVAL_MS = 200;

let isSaving = false;

export function downloadRun(store: AppStore, withNotes = false): void {
  const { run } = store.getState().session;
  const omitsNotes = !withNotes && hasSpeakerNotes(run);
  // The file format has no field for the play head's time, so it goes in the file name.
  downloadRunFile(
    store,
    new Blob([serializeAnyRun(omitsNotes ? forAudience(run) : run)], { type: 'application/json' }),
    `${formatLinkTime(store.time())}ms.run.json`,
    omitsNotes,
  );
}

/** Exports one trace at a time. The page stays usable, and `setSaving(null)` cancels. */
export async function downloadTrace(store: AppStore): Promise<void> {
  if (isSaving) return;
  isSaving = true;
  try {
    const blob = await writeTrace(store);
    if (blob !== null) downloadRunFile(store, blob, 'trace.jsonl');
  } catch {
    store.notify({ type: 'notSaved' });
  } finally {
    isSaving = false;
    store.setSaving(null);
  }
}

/** Exports the simulated part of the run in short slices. Returns null if the user cancels. */
async function writeTrace(store: AppStore): Promise<Blob | null> {
  const { trace } = store.getState().session;
  const until = trace.horizon;
  const parts: Blob[] = [];
  const lines: string[] = [];
  const write = createAnyTraceExporter(trace.run, (line) => lines.push(`${line}\n`));
  const started = store.now();
  let reportedAt = Number.NEGATIVE_INFINITY;
  let time = 0;
  for (;;) {
    const pieceStarted = store.now();
    do {
      time = Math.min(until, time + SLICE);
      write(time);
    } while (time < until && store.now() - pieceStarted < MAX_SLICE_MS);
    // The browser may store a Blob outside the heap.
    parts.push(new Blob(lines.splice(0)));
    if (time >= until) return new Blob(parts, { type: 'application/jsonl' });
    await nextTurn();
    if (reportedAt > 0 && store.getState().view.saving === null) return null;
    const now = store.now();
    if (now - started < PROGRESS_DELAY_MS || now - reportedAt < PROGRESS_INTERVAL_MS) continue;
    reportedAt = now;
    store.setSaving(time / until);
  }
}

/** Downloads a file that's named after the current run, and shows a notice. */
export function downloadRunFile(store: AppStore, blob: Blob, ending: string, omitsNotes = false): void {
  const { run, scenario } = store.getState().session;
  const subject = scenario ?? qualifiedScenarioName(run.protocol, `seed-${run.seed}`);
  const name = `raftarium-${subject.replace('/', '-')}.${ending}`;
  downloadBlob(blob, name);
  store.notify({ type: 'saved', name, ...(omitsNotes && { omitsNotes }) });
}
