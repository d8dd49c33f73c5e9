/** Saves the results of the latest experiments in the browser's storage, if available, within limits. */
import { isRecord } from '../../engine/utils';
import { type Experiment, experimentSeriesOf, LEFT_OUT_REASONS, type TrialOutcome } from '../../lab';
import { type StorageArea, storedJson } from '../../store/browser-storage';
import { labAddress } from './lab-address';

const stored = storedJson('raftarium.lab', readAll, 1);
/** The maximum number of saved experiments, and of characters in total. */
const MAX_SAVED = 4;
const CHARACTERS = 2_000_000;

/** One experiment's results, identified by its URL. Each series is saved up to its first missing trial. */
interface SavedResult {
  readonly address: string;
  /** Each trial's value and time. -1 means that it didn't finish, and -2 and below are the `LEFT_OUT_REASONS`. */
  readonly lines: readonly (readonly number[])[];
}

/** Saves the results of an experiment, dropping older ones if necessary. Never throws. */
export function saveExperimentResults(
  store: StorageArea,
  experiment: Experiment,
  results: readonly (readonly TrialOutcome[])[],
): void {
  const address = labAddress(experiment);
  const saved = stored.load(store).find((kept) => kept.address === address)?.lines ?? [];
  const lines = results.map((outcomes, i) => {
    const line = contiguousTrialOutcomes(outcomes).flatMap(({ value, at, leftOut }) => [
      value ?? (leftOut ? -2 - LEFT_OUT_REASONS.indexOf(leftOut) : -1),
      at,
    ]);
    // Another tab may have run more trials. They're deterministic, so the longer series includes the shorter one.
    return saved[i]?.length > line.length ? saved[i] : line;
  });
  write(store, { address, lines });
}

export const clearExperimentResults = (store: StorageArea, experiment: Experiment): void =>
  write(store, { address: labAddress(experiment), lines: [] });

function write(store: StorageArea, { address, lines }: SavedResult): void {
  const others = stored.load(store).filter((kept) => kept.address !== address);
  const all = [{ address, lines }, ...others].slice(0, MAX_SAVED);
  for (let count = all.length; count >= 1; count--) {
    const kept = all.slice(0, count);
    // If storage is full, the next iteration tries to save fewer experiments.
    if (JSON.stringify(kept).length <= CHARACTERS && stored.update(() => ({ kept }), store)) return;
  }
}

/** The saved results of an experiment; null if there are none. */
export function loadExperimentResults(store: StorageArea, experiment: Experiment): TrialOutcome[][] | null {
  const address = labAddress(experiment);
  const kept = stored.load(store).find((one) => one.address === address);
  if (kept === undefined) return null;
  const results = experimentSeriesOf(experiment).map(({ index, trials }) =>
    unpacked(kept.lines[index] ?? []).slice(0, trials),
  );
  return results.some((outcomes) => outcomes.length > 0) ? results : null;
}

/** The outcomes up to the first missing trial. */
export function contiguousTrialOutcomes(outcomes: readonly (TrialOutcome | undefined)[]): TrialOutcome[] {
  const found: TrialOutcome[] = [];
  for (let trial = 0; outcomes[trial] !== undefined; trial++) found.push(outcomes[trial] as TrialOutcome);
  return found;
}

function unpacked(numbers: readonly number[]): TrialOutcome[] {
  const outcomes: TrialOutcome[] = [];
  for (let i = 0; i + 1 < numbers.length; i += 2) {
    const [value, at] = [numbers[i], numbers[i + 1]];
    const leftOut = LEFT_OUT_REASONS[-2 - value];
    outcomes.push({ trial: i / 2, value: value < 0 ? null : value, at, ...(leftOut && { leftOut }) });
  }
  return outcomes;
}

function readAll(saved: unknown): SavedResult[] {
  return isRecord(saved) && Array.isArray(saved.kept) ? saved.kept.filter(isSavedResult) : [];
}

function isSavedResult(value: unknown): value is SavedResult {
  const isNumbers = (line: unknown) => Array.isArray(line) && line.every((number) => Number.isFinite(number));
  return (
    isRecord(value) && typeof value.address === 'string' && Array.isArray(value.lines) && value.lines.every(isNumbers)
  );
}
