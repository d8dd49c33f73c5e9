/** Saves the results of the latest experiments in the browser's storage, if available, within limits. */
import { type Experiment, experimentSeriesOf, type TrialOutcome } from '../../lab';
import { labAddress } from './lab-address';

type ResultStorage = Pick<Storage, 'getItem' | 'setItem'>;

const KEY = 'raftarium.lab';
const VERSION = 1;
/** The maximum number of saved experiments, and of characters in total. */
const MAX_SAVED = 4;
const CHARACTERS = 2_000_000;

/** One experiment's results, identified by its URL. Each series is saved up to its first missing trial. */
interface SavedResult {
  readonly address: string;
  /** Each trial's value and time. A value of -1 means that the measured event never happened. */
  readonly lines: readonly (readonly number[])[];
}

/** Saves the results of an experiment, dropping older ones if necessary. Never throws. */
export function saveExperimentResults(
  store: ResultStorage | null,
  experiment: Experiment,
  results: readonly (readonly TrialOutcome[])[],
): void {
  const address = labAddress(experiment);
  const saved = readAll(store).find((kept) => kept.address === address)?.lines ?? [];
  const lines = results.map((outcomes, i) => {
    const line = contiguousTrialOutcomes(outcomes).flatMap(({ value, at }) => [packed(value), at]);
    // Another tab may have run more trials. They're deterministic, so the longer series includes the shorter one.
    return saved[i]?.length > line.length ? saved[i] : line;
  });
  write(store, { address, lines });
}

export const clearExperimentResults = (store: ResultStorage | null, experiment: Experiment): void =>
  write(store, { address: labAddress(experiment), lines: [] });

function write(store: ResultStorage | null, { address, lines }: SavedResult): void {
  const all = [{ address, lines }, ...readAll(store).filter((kept) => kept.address !== address)].slice(0, MAX_SAVED);
  for (let count = all.length; count >= 1; count--) {
    const text = JSON.stringify({ version: VERSION, kept: all.slice(0, count) });
    if (text.length > CHARACTERS) continue;
    try {
      store?.setItem(KEY, text);
      return;
    } catch {
      // Storage is full: retry with fewer experiments.
    }
  }
}

/** The saved results of an experiment; null if there are none. */
export function loadExperimentResults(store: ResultStorage | null, experiment: Experiment): TrialOutcome[][] | null {
  const address = labAddress(experiment);
  const kept = readAll(store).find((one) => one.address === address);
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

const packed = (value: number | null): number => (value === null ? -1 : value);

function unpacked(numbers: readonly number[]): TrialOutcome[] {
  const outcomes: TrialOutcome[] = [];
  for (let i = 0; i + 1 < numbers.length; i += 2) {
    const [value, at] = [numbers[i], numbers[i + 1]];
    outcomes.push({ trial: i / 2, value: value < 0 ? null : value, at });
  }
  return outcomes;
}

function readAll(store: ResultStorage | null): SavedResult[] {
  try {
    const read: unknown = JSON.parse(store?.getItem(KEY) ?? 'null');
    if (typeof read !== 'object' || read === null || !('version' in read) || read.version !== VERSION) return [];
    const list: unknown = 'kept' in read ? read.kept : [];
    return Array.isArray(list) ? list.filter(isSavedResult) : [];
  } catch {
    return [];
  }
}

function isSavedResult(value: unknown): value is SavedResult {
  if (typeof value !== 'object' || value === null || !('address' in value) || !('lines' in value)) return false;
  const { address, lines } = value;
  const isNumbers = (line: unknown) => Array.isArray(line) && line.every((number) => Number.isFinite(number));
  return typeof address === 'string' && Array.isArray(lines) && lines.every(isNumbers);
}
